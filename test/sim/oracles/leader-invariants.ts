/** Invariants on epochs and votes, and on who leads the quorum. */
import type { NodeId } from '../../../src/base/ids.ts';
import type { Uuid } from '../../../src/base/uuid.ts';
import type { FetchRequest, RaftRequest, RaftResponse } from '../../../src/raft/messages.ts';
import { TWIN_ID } from '../scenario.ts';
import { type NodeView, Oracle, type Witness } from './oracle.ts';
import { durableQuorumState } from './quorum-state-on-disk.ts';

export class OneLeaderPerEpoch extends Oracle<{ readonly now: () => number }> {
  readonly id = 'R1';
  readonly invariant = 'one leader per epoch, ever';
  readonly #leaders = new Map<number, { readonly id: NodeId; readonly sinceMs: number }>();

  /** The node that was seen as leader of an epoch; null: none. */
  leaderOf(epoch: number): NodeId | null {
    return this.#leaders.get(epoch)?.id ?? null;
  }

  /** The newest epoch with a known leader; 0: none. */
  get newestEpoch(): number {
    return Math.max(0, ...this.#leaders.keys());
  }

  /** When a leader of the epoch was first seen. */
  ledSinceMs(epoch: number): number {
    return this.#leaders.get(epoch)?.sinceMs ?? 0;
  }

  override afterEvent(node: NodeView): void {
    if (node.raft.role !== 'leader') return;
    const { epoch } = node.raft;
    const leader = this.#leaders.get(epoch);
    if (leader === undefined) this.#leaders.set(epoch, { id: node.id, sinceMs: this.given.now() });
    else if (leader.id !== node.id) this.fail(`node ${node.id} leads epoch ${epoch}, which node ${leader.id} has led`);
  }
}

export class OneVotePerEpoch extends Oracle<Witness> {
  readonly id = 'R2';
  readonly invariant =
    'one granted candidate per voter and epoch, ever, over restarts; none before it is on disk, none where the epoch is ' +
    'known to have a leader; a majority for each leader';
  readonly #votes = new Map<string, NodeId>();
  /** The leader that each node knows, and its epoch. */
  readonly #known = new Map<NodeId, { readonly epoch: number; readonly leader: NodeId | null }>();
  /** Votes that were requested while the voter knew no leader. */
  readonly #free = new Set<string>();
  /** The newest epoch that each node was seen to lead. */
  readonly #led = new Map<NodeId, number>();

  /** A candidate has voted for itself. */
  override request(from: NodeId, _to: NodeId, request: RaftRequest): void {
    if (request.kind === 'Vote' && !request.preVote) this.#vote(from, from, request.epoch, from);
  }

  override arrived(to: NodeId, request: RaftRequest): void {
    if (request.kind !== 'Vote' || request.preVote) return;
    const known = this.#known.get(to);
    if (known?.epoch === request.epoch && known.leader !== null) return;
    this.#free.add(`${to}/${request.epoch}/${request.replica.id}`);
  }

  /** A second process of a replica is a separate candidate, with the same id. */
  override response(from: NodeId, to: NodeId, response: RaftResponse, { replica: { id } }: RaftRequest): void {
    if (response.kind !== 'Vote' || response.preVote || !response.voteGranted) return;
    const { epoch } = response;
    const known = this.#known.get(from);
    if (known !== undefined && to !== TWIN_ID && !this.#free.has(`${from}/${epoch}/${id}`))
      this.fail(`node ${from} votes for ${to} in epoch ${epoch}, of which it knows that node ${known.leader} leads`);
    this.#vote(from, to, epoch, id);
  }

  override started(node: NodeView): void {
    this.#learn(node);
  }

  override afterEvent(node: NodeView): void {
    this.#learn(node);
    const { role, epoch, voters } = node.raft;
    if (role !== 'leader' || this.#led.get(node.id) === epoch) return;
    this.#led.set(node.id, epoch);
    this.#vote(node.id, node.id, epoch, node.id);
    const votes = voters.filter(({ id }) => this.#votes.get(`${id}/${epoch}`) === node.id);
    if (votes.length * 2 <= voters.length)
      this.fail(`node ${node.id} leads epoch ${epoch} by the votes of ${votes.map(({ id }) => id).join(', ')} alone`);
  }

  #learn({ id, raft: { epoch, leader } }: NodeView): void {
    const known = this.#known.get(id);
    const leaderId = leader?.id ?? null;
    if (known?.epoch !== epoch || known.leader !== leaderId) this.#known.set(id, { epoch, leader: leaderId });
  }

  /** `written` is the id of the candidate in the quorum state. */
  #vote(voter: NodeId, candidate: NodeId, epoch: number, written: NodeId): void {
    const key = `${voter}/${epoch}`;
    const before = this.#votes.get(key);
    if (before === candidate) return;
    if (before !== undefined)
      this.fail(`node ${voter} voted for ${candidate} in epoch ${epoch}, and for ${before} before`);
    this.#votes.set(key, candidate);
    const quorumState = durableQuorumState(this.given, voter);
    if (quorumState.epoch > epoch || (quorumState.epoch === epoch && quorumState.votedId === written)) return;
    // Data that was damaged later had been durable before.
    if (this.given.disk(voter).names.damaged) return;
    this.fail(
      `node ${voter} votes for ${candidate} in epoch ${epoch}; its disk holds a vote for ${quorumState.votedId} in epoch ${quorumState.epoch}`,
    );
  }
}

export class DurableEpochs extends Oracle<Witness> {
  readonly id = 'R3';
  readonly invariant = "epochs never fall, and no message carries an epoch above its sender's durable one";
  /** For each node, the highest epoch that is known to be durable, and the highest that it sent. */
  readonly #durable = new Map<NodeId, number>();
  readonly #said = new Map<NodeId, number>();
  readonly #seen = new Map<NodeId, { readonly incarnation: number; readonly epoch: number }>();

  override request(from: NodeId, _to: NodeId, request: RaftRequest): void {
    this.#check(from, request.epoch, request.kind);
  }

  override response(from: NodeId, _to: NodeId, response: RaftResponse): void {
    this.#check(from, response.epoch, `answer to ${response.kind}`);
  }

  override formatted(node: NodeId): void {
    this.#said.delete(node);
  }

  override started(node: NodeView): void {
    this.#durable.delete(node.id);
    const said = this.#said.get(node.id) ?? 0;
    if (node.raft.epoch < said)
      this.fail(`node ${node.id} starts in epoch ${node.raft.epoch}, having spoken in ${said}`);
  }

  override afterEvent(node: NodeView): void {
    const seen = this.#seen.get(node.id);
    const { epoch } = node.raft;
    if (seen !== undefined && seen.incarnation === node.incarnation) {
      if (epoch === seen.epoch) return;
      if (epoch < seen.epoch) this.fail(`node ${node.id} went from epoch ${seen.epoch} to ${epoch}`);
    }
    this.#seen.set(node.id, { incarnation: node.incarnation, epoch });
  }

  #check(from: NodeId, epoch: number, what: string): void {
    if (epoch > (this.#said.get(from) ?? 0)) this.#said.set(from, epoch);
    if (epoch <= (this.#durable.get(from) ?? 0)) return;
    const durable = durableQuorumState(this.given, from).epoch;
    this.#durable.set(from, durable);
    // Data that was damaged later had been durable before.
    if (epoch > durable && !this.given.disk(from).names.damaged)
      this.fail(`node ${from} sends ${what} of epoch ${epoch}; its disk holds epoch ${durable}`);
  }
}

export class LeaderCompleteness extends Oracle<Witness> {
  readonly id = 'R5';
  readonly invariant = 'a new leader holds everything that was ever committed in epochs before its own';
  readonly #checked = new Set<number>();

  override afterEvent(node: NodeView): void {
    const { role, epoch, logEndOffset } = node.raft;
    if (role !== 'leader' || this.#checked.has(epoch)) return;
    this.#checked.add(epoch);
    // Votes may arrive late. Then a newer epoch may have a leader, whose commits this one need not have.
    let last = this.given.history.lastCommitted;
    while (last !== null && last.epoch > epoch) last = last.before;
    if (last === null) return;
    const own = logEndOffset < last.end ? null : node.epochAt(last.end - 1);
    if (own !== last.epoch) {
      this.fail(
        `node ${node.id} leads epoch ${epoch} with a log to ${logEndOffset} (epoch ${own} at ${last.end - 1}); ` +
          `committed is ${last.end}@${last.epoch}`,
      );
    }
  }
}

/** What a leader can know of its followers. */
interface Term {
  readonly epoch: number;
  readonly incarnation: number;
  /** As last seen. */
  leader: NodeView;
  /** The term has ended, so further messages do not count. */
  isOver: boolean;
  /** The disk of each voter's first fetch. No other disk counts under its id. */
  readonly disks: Map<NodeId, string>;
  /** The process of each voter that was served. Another process may be rejected. */
  readonly processes: Map<NodeId, Uuid | null>;
  /** The last end of the log that each voter acknowledged; null: unknown whether it counts. */
  readonly ends: Map<NodeId, number | null>;
  /**
   * Acknowledgements that arrived in the current event. After a pause, the leader may have resigned before processing
   * them.
   */
  readonly arriving: Map<NodeId, number | null>;
}

export class Succession extends Oracle {
  readonly id = 'R18';
  readonly invariant =
    'who ends an epoch names all other voters to follow it, those first who have vouched for the most';
  readonly #terms = new Map<NodeId, Term>();
  readonly #mayBeNamed: ReadonlySet<NodeId>;

  /** `mayBeNamed`: nodes that an operator wants as leaders, however far behind they are. */
  constructor(mayBeNamed: ReadonlySet<NodeId> = new Set()) {
    super();
    this.#mayBeNamed = mayBeNamed;
  }

  override died(node: NodeId): void {
    this.#terms.delete(node);
  }

  override afterEvent(node: NodeView): void {
    const { role, epoch } = node.raft;
    const term = this.#terms.get(node.id);
    if (term !== undefined && term.epoch === epoch && term.incarnation === node.incarnation) {
      for (const [id, end] of term.arriving) term.ends.set(id, role === 'leader' ? end : null);
      term.arriving.clear();
      if (role === 'leader') term.leader = node;
      else term.isOver = true;
    } else if (role === 'leader') {
      const { incarnation } = node;
      const nothing = { isOver: false, disks: new Map(), processes: new Map(), ends: new Map(), arriving: new Map() };
      this.#terms.set(node.id, { epoch, incarnation, leader: node, ...nothing });
    } else if (term !== undefined) this.#terms.delete(node.id);
  }

  override arrived(to: NodeId, request: RaftRequest): void {
    const term = this.#terms.get(to);
    if (request.kind !== 'Fetch' || term === undefined || term.isOver || term.epoch !== request.epoch) return;
    const { id, directoryId } = request.replica;
    const voter = term.leader.raft.voters.find((each) => each.id === id);
    const disk = voter?.directoryId ?? term.disks.get(id) ?? directoryId;
    term.disks.set(id, disk);
    if (disk !== directoryId) return;
    const isServed = (term.processes.get(id) ?? request.incarnationId) === request.incarnationId;
    const counts = isServed ? isOnLog(term.leader, request) : null;
    if (counts !== false) term.arriving.set(id, counts === null ? null : request.fetchOffset);
  }

  override response(from: NodeId, _to: NodeId, response: RaftResponse, asked: RaftRequest): void {
    const term = this.#terms.get(from);
    if (asked.kind !== 'Fetch' || response.error !== 'NONE' || term?.epoch !== asked.epoch) return;
    term.processes.set(asked.replica.id, asked.incarnationId);
  }

  override request(from: NodeId, _to: NodeId, request: RaftRequest): void {
    const term = this.#terms.get(from);
    if (request.kind !== 'EndQuorumEpoch' || term === undefined || term.epoch !== request.epoch) return;
    const named = request.preferredCandidates.map(({ id }) => id);
    const others = term.leader.raft.voters.map(({ id }) => id).filter((id) => id !== from);
    if (named.length !== others.length || others.some((id) => !named.includes(id)))
      this.fail(`node ${from} names [${named.join()}]; the other voters are [${others.join()}]`);
    const ranked = this.#mayBeNamed.has(named[0] ?? -1) ? named.slice(1) : named;
    const known = ranked.flatMap((id) => {
      const end = term.arriving.has(id) ? null : term.ends.get(id);
      return end === null ? [] : [{ id, end: end ?? -1 }];
    });
    const at = known.findIndex(({ end }, index) => end > (known[index - 1]?.end ?? Number.POSITIVE_INFINITY));
    const [early, late] = [known[at - 1], known[at]];
    if (early !== undefined && late !== undefined)
      this.fail(
        `node ${from} ends epoch ${request.epoch} and names ${early.id}, which has vouched for ${early.end}, ` +
          `before ${late.id} with ${late.end}`,
      );
  }
}

/** Whether the acknowledged position is on the leader's own log; null: it is before the start of that log. */
function isOnLog(leader: NodeView, { fetchOffset, lastFetchedEpoch }: FetchRequest): boolean | null {
  if (fetchOffset === 0) return true;
  if (fetchOffset <= leader.raft.logStartOffset) return null;
  return leader.epochAt(fetchOffset - 1) === lastFetchedEpoch;
}
