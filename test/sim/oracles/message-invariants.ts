/** Invariants on messages: which must have an effect, and which must have none. */
import { compareOffsetAndEpoch, MAX_EPOCH, type NodeId, offset } from '../../../src/base/ids.ts';
import type { RaftRequest, RaftResponse } from '../../../src/raft/messages.ts';
import { differences } from '../report/differences.ts';
import { OUTSIDER_ID, UNKNOWN_NODE_ID } from '../scenario.ts';
import { type NodeView, Oracle } from './oracle.ts';

/** Everything in a node that a message could change. */
function fingerprint({ raft, state, stableOffset, active }: NodeView): string {
  const { role, epoch, leader, logEndOffset, highWatermark, generation, voters, epochStartOffset } = raft;
  const voterKeys = voters.map((voter) => `${voter.id}/${voter.directoryId}`).join();
  return [
    role,
    `epoch ${epoch}`,
    `leader ${leader?.id ?? 'none'}`,
    `end ${logEndOffset}, generation ${generation}`,
    `committed ${highWatermark}, stable ${stableOffset}, applied ${state.appliedEndOffset}`,
    `voters ${voterKeys}, start ${epochStartOffset}, active ${active}`,
  ].join('; ');
}

/** Watches messages that must have no effect. */
abstract class VoidMessages<More = unknown> extends Oracle<
  More & { readonly view: (node: NodeId) => NodeView | null }
> {
  protected changesNothing(node: NodeId, what: string, take: () => void): void {
    const before = this.given.view(node);
    take();
    const after = this.given.view(node);
    // An expired timer is handled together with any message.
    if (before === null || after === null || before.isDue) return;
    const [was, is] = [fingerprint(before), fingerprint(after)];
    if (was !== is) this.fail(`${what} took node ${node} from (${was}) to (${is})`);
  }
}

export class UnknownSenders extends VoidMessages<{ readonly clusterId: string }> {
  readonly id = 'R15';
  readonly invariant =
    'a request of another cluster, or one meant for another voter, changes nothing, and tells another cluster nothing';

  /** Returns true if the request came from a foreign cluster and was processed. */
  requestArrives(to: NodeId, request: RaftRequest, take: () => void): boolean {
    if (!this.#isForeign(to, request)) return false;
    this.changesNothing(to, `${request.kind} of cluster ${request.clusterId} from ${request.replica.id}`, take);
    return true;
  }

  override response(from: NodeId, to: NodeId, response: RaftResponse, asked: RaftRequest): void {
    if (to === UNKNOWN_NODE_ID && asked.replica.id !== OUTSIDER_ID && response.error === 'NONE') {
      this.fail(`node ${from} answers the ${response.kind} of an unknown node`);
    }
    if (response.error !== 'INCONSISTENT_CLUSTER_ID') return;
    if (response.leader !== null || response.epoch !== 0) {
      this.fail(`node ${from} tells another cluster of epoch ${response.epoch} and leader ${response.leader?.id}`);
    }
  }

  #isForeign(to: NodeId, request: RaftRequest): boolean {
    if (request.clusterId !== this.given.clusterId) return true;
    if (request.kind !== 'Vote' && request.kind !== 'BeginQuorumEpoch') return false;
    const { id, directoryId } = request.voter;
    const own = this.given.view(to)?.directoryId() ?? null;
    return id !== to || (directoryId !== null && own !== null && directoryId !== own);
  }
}

export class StaleResponses extends VoidMessages {
  readonly id = 'R16';
  readonly invariant = 'an answer of an older epoch, or to a question of an older epoch, changes nothing';

  /** Returns true if the answer was outdated. */
  responseArrives(to: NodeId, asked: RaftRequest, response: RaftResponse, take: () => void): boolean {
    const epoch = this.given.view(to)?.raft.epoch ?? null;
    if (epoch === null || (response.epoch >= epoch && asked.epoch >= epoch)) return false;
    const what = `an answer to ${asked.kind} of epoch ${asked.epoch}, itself of epoch ${response.epoch},`;
    this.changesNothing(to, what, take);
    return true;
  }
}

/**
 * Within this time after an answer of its leader, a follower cannot have a reason to believe that the leader is gone.
 */
const JUST_NOW_MS = 5;

/** Checks what messages of other processes can make a node do. */
export class ForeignEpochs extends Oracle<{
  readonly view: (node: NodeId) => NodeView | null;
  readonly now: () => number;
}> {
  readonly id = 'R25';
  readonly invariant =
    'while its leader lives, a node takes no epoch of a replica without a vote, and never the last one there is';
  readonly #served = new Map<NodeId, { readonly epoch: number; readonly atMs: number }>();
  /** The epoch in which each node last fetched as a follower. Answers to earlier requests tell it nothing. */
  readonly #fetchedIn = new Map<NodeId, number>();

  override afterEvent({ id, raft }: NodeView): void {
    if (raft.epoch >= MAX_EPOCH) this.fail(`node ${id} is in epoch ${raft.epoch}: there is none after it`);
  }

  /** Called when an answer reaches the node that asked. */
  onResponse(to: NodeId, { kind, error, epoch }: RaftResponse): void {
    if (kind === 'Fetch' && error === 'NONE' && this.#fetchedIn.get(to) === epoch)
      this.#served.set(to, { epoch, atMs: this.given.now() });
  }

  /** Returns true if the request was accepted although its sender may not decide anything. */
  requestArrives(to: NodeId, { epoch, replica, kind }: RaftRequest, take: () => void): boolean {
    const requester = this.given.view(replica.id)?.raft;
    if (kind === 'Fetch' && requester?.role === 'follower') this.#fetchedIn.set(replica.id, requester.epoch);
    const before = this.given.view(to)?.raft;
    if (before === undefined || before.voters.some(({ id }) => id === replica.id) || !this.#isLed(before, to))
      return false;
    take();
    const after = this.given.view(to)?.raft.epoch ?? before.epoch;
    if (after > before.epoch)
      this.fail(
        `a ${kind} of epoch ${epoch} from ${replica.id}, which has no vote, took node ${to} out of ${before.epoch}`,
      );
    return true;
  }

  #isLed({ role, epoch, leader }: NodeView['raft'], node: NodeId): boolean {
    if (role === 'leader') return true;
    const served = this.#served.get(node);
    const isServed = served?.epoch === epoch && this.given.now() - served.atMs <= JUST_NOW_MS;
    const leading = leader === null ? undefined : this.given.view(leader.id)?.raft;
    return role === 'follower' && isServed && leading?.role === 'leader' && leading.epoch === epoch;
  }
}

/** Answers that say nothing about the quorum of the node that asked, or about this voter. */
const IGNORED_ERRORS: readonly string[] = ['INCONSISTENT_CLUSTER_ID', 'INVALID_VOTER_KEY'];

/** The leader may have cancelled the request, so that the answer is too late. */
const MAX_IGNORED = 5;

/**
 * Checks that answers of other controllers have an effect. Votes count when an election is won. Pre-votes are never
 * visible in a log.
 */
export class ProcessedResponses extends Oracle<{ readonly view: (node: NodeId) => NodeView | null }> {
  readonly id = 'R28';
  readonly invariant =
    'no vote or pre-vote for a log behind the own one, a fetch is answered from where it asked, and a leader adopts a newer epoch';
  /** By leader and epoch. */
  readonly #ignored = new Map<string, number>();

  override response(from: NodeId, to: NodeId, response: RaftResponse, asked: RaftRequest): void {
    if (response.kind !== 'Vote' || asked.kind !== 'Vote' || !response.voteGranted) return;
    const raft = this.given.view(from)?.raft;
    if (raft === undefined) return;
    this.countCheck('R28: a vote or pre-vote is granted');
    const own = { offset: raft.logEndOffset, epoch: raft.logEndEpoch };
    const theirs = { offset: asked.lastOffset, epoch: asked.lastOffsetEpoch };
    if (compareOffsetAndEpoch(theirs, own) < 0)
      this.fail(
        `node ${from}, with a log to ${own.offset}@${own.epoch}, would have ${to} lead, with one to ${theirs.offset}@${theirs.epoch}`,
      );
  }

  /** Watches the processing of an answer. Returns true if the answer was accepted. */
  responseArrives(to: NodeId, asked: RaftRequest, response: RaftResponse, take: () => void): boolean {
    if (response.kind === 'Fetch' && asked.kind === 'Fetch' && response.content.kind === 'batches') {
      let next = asked.fetchOffset;
      for (const { baseOffset, endOffset } of response.content.batches) {
        if (baseOffset !== next) this.fail(`node ${to} fetches from ${next}, and is sent the batch at ${baseOffset}`);
        next = offset(endOffset);
      }
    }
    const before = this.given.view(to)?.raft;
    const isLeaders = asked.kind === 'BeginQuorumEpoch' && before?.role === 'leader' && asked.epoch === before.epoch;
    if (!isLeaders || response.epoch <= before.epoch || IGNORED_ERRORS.includes(response.error)) return false;
    take();
    const after = this.given.view(to)?.raft;
    if (after?.role !== 'leader' || after.epoch !== before.epoch) return true;
    const key = `${to}@${before.epoch}`;
    const ignored = (this.#ignored.get(key) ?? 0) + 1;
    this.#ignored.set(key, ignored);
    if (ignored > MAX_IGNORED)
      this.fail(`node ${to} goes on leading epoch ${before.epoch} after ${ignored} answers of newer epochs`);
    return true;
  }
}

/** A comparison costs as much as the codec itself, so only one in five messages is compared. */
const LOOKED_AT = 5;

/** For connections of clients. Messages between controllers are compared with their logs. */
export class CodecRoundTrip extends Oracle {
  readonly id = 'X1';
  readonly invariant = 'what arrives is what was sent';

  #messages = 0;

  carried(sent: unknown, received: unknown): void {
    if (++this.#messages % LOOKED_AT !== 0) return;
    const found = differences(sent, received, ['the sender', 'the receiver']);
    if (found.length > 0) this.fail(found.join('; '));
  }
}
