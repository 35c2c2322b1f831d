/** Invariants on the replicated log: what is equal, what is durable, and what is committed. */
import type { NodeId } from '../../../src/base/ids.ts';
import type { VoterSet } from '../../../src/raft/membership/voters.ts';
import type { RaftRequest } from '../../../src/raft/messages.ts';
import type { History } from './history.ts';
import type { LoggedBatch, Place } from './log-mirror.ts';
import { type NodeView, Oracle, type Witness } from './oracle.ts';

/** Also writes the history. Each node's {@link LogMirror} calls it. */
export class LogMatching extends Oracle<History> {
  readonly id = 'R4';
  readonly invariant = 'equal offset and epoch mean equal batches, and equal logs before them';

  written(node: NodeId, batch: LoggedBatch, before: Place | null): void {
    if (before !== null && (before.end !== batch.base || before.epoch > batch.epoch)) {
      this.fail(`node ${node} writes [${batch.base}, ${batch.end})@${batch.epoch} after ${before.end}@${before.epoch}`);
    }
    const other = this.given.note(batch, before);
    if (other !== null) {
      this.fail(
        `node ${node} writes [${batch.base}, ${batch.end})@${batch.epoch}; another node has [${other.base}, ${other.end})@${other.epoch} ` +
          `with other ${other.base === batch.base ? 'content or history' : 'bounds'}`,
      );
    }
  }
}

/** Also writes the ledger when a high watermark is first visible. It must run after {@link DurableMajority}. */
export class CommitLedger extends Oracle<Witness> {
  readonly id = 'R6';
  readonly invariant = 'what was once committed never changes: no other batch, no gap';
  readonly #seen = new Map<NodeId, number>();

  override died(node: NodeId): void {
    this.#seen.delete(node);
  }

  override afterEvent(node: NodeView): void {
    const { highWatermark } = node.raft;
    if (highWatermark === null || highWatermark === 0 || highWatermark === this.#seen.get(node.id)) return;
    this.#seen.set(node.id, highWatermark);
    const { history } = this.given;
    const epoch = node.epochAt(highWatermark - 1);
    if (highWatermark <= history.committedEnd) {
      const committed = history.committedAt(highWatermark);
      if (committed === null || committed.epoch !== epoch) {
        this.fail(
          `node ${node.id} has committed ${highWatermark}@${epoch}; the ledger has ` +
            (committed === null ? 'no batch that ends there' : `${committed.end}@${committed.epoch}`),
        );
      }
      return;
    }
    const last = epoch === null ? null : history.find(highWatermark, epoch);
    if (last === null)
      this.fail(`node ${node.id} has committed ${highWatermark}@${epoch}, which no disk was told to write`);
    const batches = history.extension(last);
    if (batches === null) {
      const end = history.lastCommitted;
      this.fail(
        `node ${node.id} has committed ${highWatermark}@${epoch}, which does not go on from ${end?.end}@${end?.epoch}`,
      );
    }
    history.commit(batches);
  }
}

export class DurableMajority extends Oracle<Witness> {
  readonly id = 'R7';
  readonly invariant = 'at each advance of the high watermark a majority of the voters has those bytes on durable disk';
  /** The voters that each node counted at the last check. */
  readonly #counted = new Map<NodeId, VoterSet>();

  override afterEvent(node: NodeView): void {
    const { highWatermark, voters } = node.raft;
    const before = this.#counted.get(node.id) ?? voters;
    this.#counted.set(node.id, voters);
    if (highWatermark === null || highWatermark <= this.given.history.committedEnd) return;
    // If the voters changed in the same event, the commit was counted with the old ones.
    if (this.#holdsMajority(node, voters) || this.#holdsMajority(node, before)) return;
    const places = voters.map(({ id }) => {
      const { names, mirror } = this.given.disk(id);
      return `${id}: ${mirror.durableEnd(names)}`;
    });
    const epoch = node.epochAt(highWatermark - 1);
    this.fail(
      `node ${node.id} (${node.raft.role}) has committed ${highWatermark}@${epoch}; durable ends are ${places.join(', ')}`,
    );
  }

  #holdsMajority(node: NodeView, voters: VoterSet): boolean {
    const highWatermark = node.raft.highWatermark ?? 0;
    const epoch = node.epochAt(highWatermark - 1);
    const durable = voters.filter(({ id }) => {
      const { names, mirror } = this.given.disk(id);
      // Data that was damaged later had been durable before.
      return (
        names.damaged || (mirror.durableEnd(names) >= highWatermark && mirror.epochEndingAt(highWatermark) === epoch)
      );
    });
    return 2 * durable.length > voters.length;
  }
}

export class HighWatermarkRises extends Oracle<Witness> {
  readonly id = 'R8';
  readonly invariant =
    'the high watermark never falls, neither of a living node nor of the newest leader, and no log is cut below it';
  readonly #seen = new Map<NodeId, number>();
  /** The newest epoch in which something was committed, or whose leader knows a high watermark. */
  #newestEpoch = 0;

  override died(node: NodeId): void {
    this.#seen.delete(node);
  }

  override afterEvent(node: NodeView): void {
    const before = this.#seen.get(node.id) ?? 0;
    const { highWatermark, logEndOffset, role, epoch } = node.raft;
    // A new leader does not know the high watermark until a record of its own epoch is committed.
    if (highWatermark !== null && highWatermark < before) {
      this.fail(`the high watermark of node ${node.id} (${role}) went from ${before} to ${highWatermark}`);
    }
    if (logEndOffset < before)
      this.fail(`node ${node.id} cut its log to ${logEndOffset}, below its high watermark ${before}`);
    if (highWatermark === null) return;
    if (highWatermark > before) this.#seen.set(node.id, highWatermark);
    const { committedEnd, lastCommitted } = this.given.history;
    // The leader of an older epoch may not know it yet. The leader of the newest one may have resigned in the same
    // event.
    this.#newestEpoch = Math.max(this.#newestEpoch, lastCommitted?.epoch ?? 0);
    if (role !== 'leader' || epoch < this.#newestEpoch) return;
    this.#newestEpoch = epoch;
    if (highWatermark < committedEnd) {
      this.fail(
        `node ${node.id} leads the newest epoch ${epoch} and has committed ${highWatermark}; ${committedEnd} was`,
      );
    }
  }
}

export class OwnEpochFirst extends Oracle {
  readonly id = 'R9';
  readonly invariant = "a leader's high watermark stands on a record of its own epoch";

  readonly #seen = new Map<NodeId, number>();

  override afterEvent(node: NodeView): void {
    const { role, epoch, highWatermark } = node.raft;
    if (role !== 'leader' || highWatermark === null) return;
    if (highWatermark === this.#seen.get(node.id)) return;
    this.#seen.set(node.id, highWatermark);
    const last = node.epochAt(highWatermark - 1);
    if (last !== epoch) {
      this.fail(
        `node ${node.id} leads epoch ${epoch} and reports ${highWatermark} as committed, which is of epoch ${last}`,
      );
    }
  }
}

export class AcknowledgedOffsets extends Oracle<Witness> {
  readonly id = 'R14';
  readonly invariant =
    'what a voter says it has is on its durable disk, and what is durable is there after any restart';
  /** The end of the log that each node last acknowledged, and has not truncated since. */
  readonly #acknowledged = new Map<NodeId, number>();
  /** The epoch at that end. */
  readonly #acknowledgedEpoch = new Map<NodeId, number>();
  /** The durable end of each node's log when it died. */
  readonly #left = new Map<NodeId, number>();

  override request(from: NodeId, _to: NodeId, request: RaftRequest): void {
    if (request.kind !== 'Fetch') return;
    const { names, mirror } = this.given.disk(from);
    const durable = mirror.durableEnd(names);
    if (request.fetchOffset > durable && !names.damaged) {
      this.fail(`node ${from} fetches from ${request.fetchOffset}; its disk holds durably only up to ${durable}`);
    }
    this.#acknowledged.set(from, request.fetchOffset);
    this.#acknowledgedEpoch.set(from, request.lastFetchedEpoch);
  }

  override died(node: NodeId): void {
    const { names, mirror } = this.given.disk(node);
    this.#left.set(node, mirror.durableEnd(names));
  }

  override formatted(node: NodeId): void {
    this.#left.delete(node);
    this.#acknowledged.delete(node);
  }

  override started(node: NodeView): void {
    const left = this.#left.get(node.id) ?? 0;
    if (node.raft.logEndOffset < left) {
      this.fail(`node ${node.id} starts with a log to ${node.raft.logEndOffset}; its disk held ${left} durably`);
    }
    const acknowledged = this.#acknowledged.get(node.id) ?? 0;
    // A snapshot of a later epoch shows that the old log had diverged. The node may have crashed while it installed it.
    const isReplaced = node.raft.logEndEpoch > (this.#acknowledgedEpoch.get(node.id) ?? 0);
    if (node.raft.logEndOffset < acknowledged && !isReplaced) {
      this.fail(`node ${node.id} starts with a log to ${node.raft.logEndOffset}; it had vouched for ${acknowledged}`);
    }
  }

  override afterEvent(node: NodeView): void {
    const acknowledged = this.#acknowledged.get(node.id);
    if (acknowledged !== undefined && node.raft.logEndOffset < acknowledged)
      this.#acknowledged.set(node.id, node.raft.logEndOffset);
  }
}
