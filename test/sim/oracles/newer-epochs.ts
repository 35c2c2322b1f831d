/** The invariant on messages of a newer epoch. */
import { MAX_EPOCH, type NodeId } from '../../../src/base/ids.ts';
import type { RaftRequest, RaftResponse } from '../../../src/raft/messages.ts';
import { type NodeView, Oracle } from './oracle.ts';

/** A node remembers only so many cancelled requests. In this time it cannot have cancelled that many. */
const REMEMBERED_MS = 200;
/** These errors come from another cluster or another disk. */
const FOREIGN: readonly string[] = ['INCONSISTENT_CLUSTER_ID', 'INVALID_VOTER_KEY'];

/** Covers responses, and the requests of voters that elect or announce a leader. Fetches never raise an epoch. */
export class NewerEpochs extends Oracle<{
  readonly view: (node: NodeId) => NodeView | null;
  readonly now: () => number;
  readonly clusterId: string;
  /** Whether the node may have stopped handling messages, because it shuts down or its disk has failed. */
  readonly mayHaveStopped: (node: NodeId) => boolean;
}> {
  readonly id = 'R30';
  readonly invariant = 'a node that hears of a newer epoch from its quorum adopts it at once, in every role';
  readonly #sentMs = new WeakMap<RaftRequest, number>();
  /** The epoch of each node after its last event. Most messages need no closer look. */
  readonly #epochs = new Map<NodeId, number>();
  /** What each node has heard in the current event. */
  readonly #heard = new Map<NodeId, { readonly epoch: number; readonly what: string }>();

  override died(node: NodeId): void {
    this.#epochs.delete(node);
    this.#heard.delete(node);
  }

  override request(_from: NodeId, _to: NodeId, request: RaftRequest): void {
    this.#sentMs.set(request, this.given.now());
  }

  override arrived(to: NodeId, request: RaftRequest): void {
    const node = this.#nodeBehind(to, request.epoch);
    if (node === null || request.clusterId !== this.given.clusterId || !isBinding(node, request)) return;
    this.#hear(node, request.epoch, `${request.kind} of voter ${request.replica.id}`);
  }

  override responseArrived(to: NodeId, asked: RaftRequest, response: RaftResponse): void {
    const node = this.#nodeBehind(to, response.epoch);
    if (node === null || asked.epoch !== node.raft.epoch || FOREIGN.includes(response.error)) return;
    const ageMs = this.given.now() - (this.#sentMs.get(asked) ?? Number.NEGATIVE_INFINITY);
    if (ageMs <= REMEMBERED_MS) this.#hear(node, response.epoch, `a response to ${asked.kind}`);
  }

  override afterEvent({ id, raft }: NodeView): void {
    this.#epochs.set(id, raft.epoch);
    const heard = this.#heard.get(id);
    if (heard === undefined) return;
    this.#heard.delete(id);
    if (this.given.mayHaveStopped(id)) return;
    this.countCheck('R30: a node hears of a newer epoch');
    if (raft.epoch < heard.epoch) this.fail(`node ${id} stays in epoch ${raft.epoch} after ${heard.what}`);
  }

  /** The node, if it runs and `epoch` is newer than its own. Epochs near the last one are rightly ignored. */
  #nodeBehind(id: NodeId, epoch: number): NodeView | null {
    if (epoch <= (this.#epochs.get(id) ?? 0) || epoch > MAX_EPOCH / 2) return null;
    const node = this.given.view(id);
    return node !== null && node.raft.epoch < epoch ? node : null;
  }

  #hear({ id, raft }: NodeView, epoch: number, message: string): void {
    this.#heard.set(id, { epoch, what: `${message} with epoch ${epoch}, which it got as ${raft.role}` });
  }
}

/** Whether a request is valid, comes from another voter, and is meant for this node. */
function isBinding(node: NodeView, request: RaftRequest): boolean {
  const { kind, replica } = request;
  if (kind !== 'Vote' && kind !== 'BeginQuorumEpoch' && kind !== 'EndQuorumEpoch') return false;
  if (kind === 'Vote' && request.lastOffsetEpoch >= request.epoch + (request.preVote ? 1 : 0)) return false;
  const sender = node.raft.voters.find(({ id }) => id === replica.id && id !== node.id);
  if (sender === undefined || (sender.directoryId ?? replica.directoryId) !== replica.directoryId) return false;
  if (kind === 'EndQuorumEpoch') return true;
  const { id, directoryId } = request.voter;
  return id === node.id && (directoryId === null || directoryId === node.directoryId());
}
