/** Makes Kafka brokers whose log ends exactly at a boundary of the leader's log, or one batch away from it. */
import type { Random } from '../../../src/base/random.ts';
import type { LogClient } from '../kafka/log-client.ts';
import { Actor } from './actor.ts';
import { pick } from './random-streams.ts';

/** How many earlier states of the broker's files are kept. */
const MAX_SAVED = 20;

export const BOUNDARIES = ['logStart', 'snapshotEnd', 'epochStart', 'stableEnd'] as const;
export const SIDES = ['before', 'at', 'after'] as const;

export class KafkaBoundaries extends Actor {
  #saved: readonly LogClient[] = [];

  /** Cuts the files of `current`, or of an earlier broker, at a random boundary; null: none of them reaches it. */
  pickClient(current: LogClient, random: Random): LogClient | null {
    const now = current.copyUpTo(current.logEnd);
    if (now !== null) this.#saved = [now, ...this.#saved].slice(0, MAX_SAVED);
    const [boundary, side] = [pick(random, BOUNDARIES), pick(random, SIDES)];
    const offset = this.#offsetOf(boundary);
    if (offset === 0) return null;
    for (const saved of this.#saved) {
      const ends = saved.batchEnds;
      const index = ends.indexOf(offset);
      const end = index < 0 ? undefined : ends[index + SIDES.indexOf(side) - 1];
      if (end === undefined) continue;
      this.world.counters.add(`kafka.${side}.${boundary}`);
      return saved.copyUpTo(end);
    }
    return null;
  }

  /** 0: there is no active controller, or its log has no such boundary. */
  #offsetOf(boundary: (typeof BOUNDARIES)[number]): number {
    const leader = [...this.world.nodes.values()].map(({ driver }) => driver?.inspect()).find((node) => node?.active);
    if (leader === undefined) return 0;
    const { raft, snapshot, stableOffset } = leader;
    const offsets = {
      logStart: raft.logStartOffset,
      snapshotEnd: snapshot?.id.offset ?? 0,
      epochStart: raft.epochStartOffset ?? 0,
      stableEnd: stableOffset,
    };
    return offsets[boundary];
  }
}
