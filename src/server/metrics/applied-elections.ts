/**
 * Counts the elections of partition leaders that this node applies, as each of Kafka's controllers does. Those that it
 * replays at its start do not count, or each restart would raise the alerts for them again.
 */
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import type { ElectionCounts } from '../../metadata/state-parts.ts';
import type { NodeStatus } from '../../schema/descriptions.ts';

export class AppliedElections {
  readonly totals: ElectionCounts = { unclean: 0, fromElr: 0 };
  /** The live counts of the state; null: the node has not caught up. */
  #source: ReadonlyState['elections'] | null = null;
  #counted: ElectionCounts = { unclean: 0, fromElr: 0 };
  /** A busy follower may never have applied the newest high watermark. */
  #firstHighWatermark: number | null = null;

  get hasCaughtUp(): boolean {
    return this.#source !== null;
  }

  update({ elections }: ReadonlyState, status: Pick<NodeStatus, 'highWatermark' | 'appliedOffset' | 'leader'>): void {
    if (this.#source === null) {
      if (status.leader !== null) this.#firstHighWatermark ||= status.highWatermark;
      if (!this.#firstHighWatermark || status.appliedOffset < this.#firstHighWatermark) return;
      this.#counted = { ...elections };
    } else if (this.#source !== elections) this.#counted = { unclean: 0, fromElr: 0 };
    this.#source = elections;
    for (const kind of ['unclean', 'fromElr'] as const) {
      // An election that was rolled back is not counted again when the next leader commits it.
      const added = Math.max(0, elections[kind] - this.#counted[kind]);
      this.totals[kind] += added;
      this.#counted[kind] += added;
    }
  }
}
