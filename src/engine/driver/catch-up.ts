/**
 * Knows whether this node has caught up since its start. Until then its state is that of an old snapshot, or a part of
 * the history, and may have ACLs that were deleted long ago.
 *
 * Invariants:
 * 1. A node has caught up once it is the active controller, or has applied all that its first leader had committed.
 *    Its own high watermark does not show that, because it never exceeds its own log.
 */

import type { Offset } from '../../base/ids.ts';
import type { Lag } from '../../controller/access/client.ts';
import type { Raft } from '../../raft/raft.ts';

export class CatchUp {
  readonly #raft: Pick<Raft, 'firstLeaderHighWatermark' | 'hasLeader'>;
  #isDone = false;

  constructor(raft: Pick<Raft, 'firstLeaderHighWatermark' | 'hasLeader'>) {
    this.#raft = raft;
  }

  /** null: it has caught up. */
  get lag(): Lag | null {
    if (this.#isDone) return null;
    return this.#raft.hasLeader ? 'behind the leader' : 'no leader';
  }

  /** `appliedThrough`: the end of the committed records that the node has applied while it was not active. */
  update(isActive: boolean, appliedThrough: Offset): void {
    const target = this.#raft.firstLeaderHighWatermark;
    this.#isDone ||= isActive || (target !== null && appliedThrough >= target);
  }
}
