/** Logs what changes while a node stands in: Kafka's leader, why none is followed, and what prevents the take-over. */
import type { Log } from '../../base/log.ts';
import type { FollowedQuorum } from '../follower/ports.ts';
import type { Obstacle } from '../verdict.ts';

/** An election takes less. */
const QUIET_MS = 3_000;
const REPEAT_MS = 30_000;

const NO_LEADER_HINT = '`quorate adopt --status` shows what runs on each node, and what to do';
const BLOCKED_HINT = 'Until then this node does not take over: do not stop the last Kafka controller';

export class StandInLog {
  readonly #quorum: FollowedQuorum;
  readonly #log: Log;
  /** The epoch whose leader was logged; null: it was lost since. */
  #followedEpoch: number | null = null;
  #warnAtMs: number;
  #obstacles = '';

  constructor(quorum: FollowedQuorum, log: Log, nowMs: number) {
    this.#quorum = quorum;
    this.#log = log;
    this.#warnAtMs = nowMs + QUIET_MS;
  }

  /** `isReady`: the stand-in follows a leader, and has caught up with it. */
  logChanges(isReady: boolean, obstacles: readonly Obstacle[], nowMs: number): void {
    const { leader, epoch, end, problem } = this.#quorum.status();
    if (isReady && leader !== null) {
      if (this.#followedEpoch !== epoch)
        this.#log('info', 'stand-in-follows', { leaderId: leader.id, endOffset: end.offset });
      this.#followedEpoch = epoch;
      this.#warnAtMs = nowMs + QUIET_MS;
    } else if (nowMs >= this.#warnAtMs && (leader === null || problem !== null)) {
      this.#log('warn', 'stand-in-has-no-leader', { problem: problem ?? 'no leader is known', hint: NO_LEADER_HINT });
      this.#followedEpoch = null;
      this.#warnAtMs = nowMs + REPEAT_MS;
    }
    this.#logObstacles(obstacles);
  }

  #logObstacles(obstacles: readonly Obstacle[]): void {
    const text = obstacles.map(({ problem }) => problem).join('\n');
    if (text === this.#obstacles) return;
    this.#obstacles = text;
    if (obstacles.length === 0) this.#log('info', 'take-over-unblocked', {});
    for (const obstacle of obstacles) this.#log('error', 'take-over-blocked', { ...obstacle, hint: BLOCKED_HINT });
  }
}
