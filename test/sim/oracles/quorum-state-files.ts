/** The invariant on the file that holds a node's epoch and vote. */
import type { NodeId } from '../../../src/base/ids.ts';
import type { DiskOp } from '../../../src/engine/storage/disk.ts';
import { QUORUM_STATE } from '../../../src/engine/storage/layout.ts';
import { type NodeView, Oracle, type Witness } from './oracle.ts';
import { type DurableQuorumState, quorumStateIn } from './quorum-state-on-disk.ts';

/** Checks every step of a write as if the power were lost after it, so no crash has to hit the right moment. */
export class QuorumStateFiles extends Oracle<{
  readonly witness: Witness;
  readonly view: (node: NodeId) => NodeView | null;
}> {
  readonly id = 'R29';
  readonly invariant =
    'after a crash at any step, the vote file holds a quorum state that the node had, and the node resumes it';

  override started({ id, raft }: NodeView): void {
    const file = this.given.witness.disk(id).names.file(QUORUM_STATE);
    if (file === undefined) return;
    const stored = quorumStateIn(file.volatile);
    // A sole voter begins the next epoch as it starts.
    if (raft.epoch < stored.epoch || (raft.epoch === stored.epoch && raft.votedId !== stored.votedId))
      this.fail(`node ${id} starts with ${textOf(raft)}; its file has ${textOf(stored)}`);
  }

  /** Called before the operation is carried out. */
  diskOp(node: NodeId, op: DiskOp): void {
    if (!changesQuorumStateFile(op)) return;
    const raft = this.given.view(node)?.raft;
    const { names } = this.given.witness.disk(node);
    if (raft === undefined || names.damaged) return;
    if (op.kind !== 'rename' || op.to !== QUORUM_STATE)
      this.fail(`node ${node} changes its vote file in place (${op.kind}), so a crash may leave no quorum state`);
    const next = names.file(op.from);
    if (next === undefined || !next.durable.holds(0, next.volatile.read(0, next.volatile.size)))
      this.fail(`node ${node} replaces its vote file by one that is not durable`);
    this.countCheck('R29: the vote file is replaced');
    const written = quorumStateIn(next.volatile);
    if (!canLeadTo(written, raft)) this.fail(`node ${node} writes ${textOf(written)}, but has ${textOf(raft)}`);
    const previous = names.file(QUORUM_STATE);
    const replaced = previous === undefined ? written : quorumStateIn(previous.volatile);
    if (!canLeadTo(replaced, written)) this.fail(`node ${node} replaces ${textOf(replaced)} by ${textOf(written)}`);
  }
}

function changesQuorumStateFile(op: DiskOp): boolean {
  if (op.kind === 'rename') return op.from === QUORUM_STATE || op.to === QUORUM_STATE;
  return op.kind !== 'flush' && op.path === QUORUM_STATE;
}

/** Whether a node can have `later` after `earlier`: the epoch never falls, and a vote stays for its epoch. */
function canLeadTo(earlier: DurableQuorumState, later: DurableQuorumState): boolean {
  if (earlier.epoch !== later.epoch) return earlier.epoch < later.epoch;
  return earlier.votedId === null || earlier.votedId === later.votedId;
}

function textOf({ epoch, votedId }: DurableQuorumState): string {
  return `${votedId === null ? 'no vote' : `a vote for ${votedId}`} in epoch ${epoch}`;
}
