/**
 * Helps isolated observers to return. An observer may have got into an epoch that the quorum has not reached: through
 * an unknown candidate, or while it was still a voter. Epochs never decrease, so it cannot follow a leader of the
 * present epoch. One request from it does not unseat the leader (invariant 2 of `claims.ts`). But if such requests
 * continue, the leader goes beyond that epoch, by an ordinary election. The same helps a controller of Kafka that is
 * left over from a migration, and the brokers that have taken its epoch.
 */
import { sometimes } from '../../base/coverage.ts';
import type { Epoch } from '../../base/ids.ts';
import type { Core } from '../core.ts';
import { because } from '../role-change-reason.ts';
import { Streak } from '../streak.ts';
import { blankQuorumState, enterUnattached } from '../transitions.ts';

/** How long such requests must continue. An unknown node cannot disturb the quorum more often than that. */
const TIMEOUT_MS = 10_000;
/** An isolated node asks one controller after the other. */
const MAX_GAP_MS = 5_000;

export class IsolatedReplicas {
  readonly #streak = new Streak(MAX_GAP_MS);
  #epoch: Epoch | null = null;
  #lastMs = 0;

  /** Notes that a request of a newer epoch was rejected. */
  note(epoch: Epoch, nowMs: number): void {
    this.#lastMs = nowMs;
    if (this.#streak.note(nowMs) >= TIMEOUT_MS) this.#epoch = epoch;
  }

  /** Returns the epoch to go beyond, once, but not within the event that brought the request. */
  take(nowMs: number): Epoch | null {
    if (this.#epoch === null || nowMs <= this.#lastMs) return null;
    const epoch = this.#epoch;
    this.#epoch = null;
    this.#streak.end();
    return epoch;
  }
}

/** Ends this leadership to let an isolated replica return. Returns whether it ended. */
export function maybeResignForIsolated(core: Core): boolean {
  const epoch = core.isolated.take(core.nowMs);
  if (epoch === null || epoch <= core.epoch) return false;
  sometimes('raft: leader goes beyond the epoch of a stranded replica');
  const why = `a replica is stuck in the newer epoch ${epoch}`;
  enterUnattached(core, blankQuorumState(epoch), because('higher-epoch', why));
  return true;
}
