/**
 * Helps isolated replicas to return. A replica may have got into an epoch that the quorum has not reached, such as a
 * voter that campaigned while it was removed. Epochs never decrease, so it cannot follow a leader of the present epoch.
 * One request from it does not unseat the leader (invariant 2 of `claims.ts`). But if such requests continue, the
 * leader goes beyond that epoch, by an ordinary election. The same helps a controller of Kafka that is left over from
 * a migration.
 *
 * Invariants:
 * 1. The leader does that only for a replica that the log names, as a voter or a removed one. It only reports any other
 *    node, so that no unknown node can change its role.
 */
import { sometimes } from '../../base/coverage.ts';
import type { Epoch } from '../../base/ids.ts';
import type { Core } from '../core.ts';
import type { EpochSeen } from '../events.ts';
import { matches, type ReplicaKey, voterWithId } from '../membership/voters.ts';
import { because } from '../role-change-reason.ts';
import { Streak } from '../streak.ts';
import { blankQuorumState, enterUnattached } from '../transitions.ts';

/** How long such requests must continue. A replica cannot disturb the quorum more often than that. */
const TIMEOUT_MS = 10_000;
/** An isolated node asks one controller after the other. */
const MAX_GAP_MS = 5_000;

const STUCK =
  'it is in a newer epoch than the quorum, so it cannot follow the leader. If it is a broker of this cluster, stop it, ' +
  'and delete the file quorum-state in its copy of the metadata. If it is a controller of this cluster, run quorate storage repair there';

export class IsolatedReplicas {
  readonly #streak = new Streak(MAX_GAP_MS);
  readonly #streakOfUnknown = new Streak(MAX_GAP_MS);
  #epoch: Epoch | null = null;
  #lastMs = 0;

  /** Notes that a request of a newer epoch was rejected. */
  note(epoch: Epoch, nowMs: number): void {
    this.#lastMs = nowMs;
    if (this.#streak.note(nowMs) >= TIMEOUT_MS) this.#epoch = epoch;
  }

  /** The same for a node that the log does not name. Returns whether such requests have lasted. */
  noteUnknown(nowMs: number): boolean {
    return this.#streakOfUnknown.note(nowMs) >= TIMEOUT_MS;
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

/** At a leader: notes that it has rejected a request of a newer epoch (invariant 1). */
export function noteNewerEpoch(core: Core, replica: ReplicaKey, epoch: Epoch): void {
  if (core.role.kind !== 'leader' || epoch <= core.epoch) return;
  const named = [...core.voters, ...core.log.history.removed];
  if (replica.directoryId !== null && named.some((key) => matches(key, replica))) core.isolated.note(epoch, core.nowMs);
  else if (core.isolated.noteUnknown(core.nowMs))
    core.outbox.emit({ kind: 'refusedReplica', replica, clusterId: core.options.clusterId, why: STUCK });
}

/** The same for Kafka's protocol, where only a voter that is left over from a migration counts as named. */
export function noteEpochOfKafka(core: Core, { id, epoch, isLeftOver }: EpochSeen): void {
  const directoryId = isLeftOver ? (voterWithId(core.voters, id)?.directoryId ?? null) : null;
  noteNewerEpoch(core, { id, directoryId }, epoch);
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
