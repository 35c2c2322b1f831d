/** Invariants on a single node: its state is valid, and its queues, retries and waiting times are bounded. */

import type { NodeId } from '../../../src/base/ids.ts';
import type { RaftRequest, RaftResponse } from '../../../src/raft/messages.ts';
import { isRead } from '../../../src/schema/commands/commands.ts';
import type { ScenarioConfig } from '../scenario.ts';
import {
  CLOCK_MARGIN,
  type CompletedCommand,
  type NodeView,
  Oracle,
  type ReceivedCommand,
  TURN_SLACK_MS,
} from './oracle.ts';

/** Checks the state of single nodes. It must be valid whatever happened. */
export class LegalState extends Oracle {
  readonly id = 'R13';
  readonly invariant = 'a node is in a role that its state fits';
  readonly #seen = new Map<NodeId, NodeView['raft']>();

  override died(node: NodeId): void {
    this.#seen.delete(node);
  }

  override afterEvent(node: NodeView): void {
    const { raft, state, stableOffset, active } = node;
    const wrong = (what: string): never => this.fail(`node ${node.id} (${raft.role}, epoch ${raft.epoch}): ${what}`);
    if (raft.durableEndOffset > raft.logEndOffset)
      wrong(`durable up to ${raft.durableEndOffset} of ${raft.logEndOffset}`);
    if ((raft.highWatermark ?? 0) > raft.logEndOffset)
      wrong(`committed up to ${raft.highWatermark} of ${raft.logEndOffset}`);
    if (stableOffset > Math.max(raft.highWatermark ?? 0, this.#seen.get(node.id)?.highWatermark ?? 0)) {
      wrong(`stable up to ${stableOffset}, committed up to ${raft.highWatermark}`);
    }
    if (active && raft.role !== 'leader') wrong('it is the active controller');
    if (!active && state.appliedEndOffset > stableOffset)
      wrong(`applied ${state.appliedEndOffset}, above ${stableOffset}`);
    if (active && state.appliedEndOffset > raft.logEndOffset)
      wrong(`applied ${state.appliedEndOffset} of ${raft.logEndOffset}`);
    this.#checkRole(node, wrong);
    if (raft.highWatermark !== null) this.#seen.set(node.id, raft);
  }

  #checkRole({ id, raft }: NodeView, wrong: (what: string) => never): void {
    const { role, leader } = raft;
    if (role === 'leader' && leader?.id !== id) wrong(`it names ${leader?.id} as leader`);
    if (role === 'leader' && raft.epochStartOffset === null) wrong('it does not know where its epoch starts');
    if (role === 'follower' && (leader === null || leader.id === id)) wrong(`it follows ${leader?.id}`);
    const isCampaigning =
      role === 'candidate' || role === 'prospective' || role === 'unattached' || role === 'resigned';
    if (isCampaigning && leader !== null) wrong(`it names ${leader.id} as leader`);
    // A removed voter may still be needed until it knows that its removal is committed.
    const isGone = !raft.isVoter && (raft.votersOffset ?? -1) < (raft.highWatermark ?? 0);
    if ((role === 'candidate' || role === 'leader') && isGone) wrong('it is no voter');
  }
}

/** Check after every eighth event. That is enough to notice unlimited growth. */
const ONCE_IN = 8;
/**
 * Limits for replies, and for messages that wait for a write of the quorum state. Far above what the clients of a run
 * can cause.
 */
const MAX_REPLIES = 2_000;
const MAX_HELD = 500;
/** Streams of one follower. It may have left some whose end is still delayed by the network. */
const STREAMS_EACH = 8;

export class BoundedQueues extends Oracle<ScenarioConfig> {
  readonly id = 'R17';
  readonly invariant = 'no queue of a node outgrows its limit';
  #events = 0;

  override afterEvent(node: NodeView): void {
    if (this.#events++ % ONCE_IN !== 0) return;
    const { voters, joiners, brokers, limits } = this.given;
    const controllers = voters + joiners;
    const { requests, held, parked, readOffsets, uncommittedBytes, commands, replies, reads, streams, undoEntries } =
      node.load();
    const check = (what: string, count: number, max: number): void => {
      if (count > max) this.fail(`node ${node.id} (${node.raft.role}) has ${count} ${what}; at most ${max} can be`);
    };
    // One request to each controller, and a follower's request for a read offset.
    check('requests of its own without an answer', requests, controllers + 1);
    check('messages that wait for the quorum state', held, MAX_HELD);
    // One for each controller, and one for each outside client that uses a controller's id.
    check('parked fetches', parked, 2 * controllers + 1);
    check('questions for a read offset', readOffsets, 2 * controllers + 1);
    check('uncommitted bytes', uncommittedBytes, limits.maxUncommittedBatches * limits.maxBatchBytes);
    check('waiting commands', commands, 2 * limits.maxWaitingCommands);
    check('replies that wait', replies, MAX_REPLIES);
    check('questions that wait', reads, limits.maxWaitingCommands);
    check('follow streams', streams, STREAMS_EACH * (brokers + 1));
    const isStandby = !node.active && node.state.openTransactionOffset === null;
    if (isStandby) check('undo entries', undoEntries, 0);
  }
}

/** Far more than a full queue can cause, but few enough to notice an endless loop. */
const MAX_EVENTS_PER_INSTANT = 20_000;

export class SameInstant extends Oracle<{ readonly now: () => number }> {
  readonly id = 'R17';
  readonly invariant = 'no node keeps itself busy without time passing';
  #instantMs = -1;
  #count = 0;

  override afterEvent(node: NodeView): void {
    const now = this.given.now();
    if (now !== this.#instantMs) {
      this.#instantMs = now;
      this.#count = 0;
    }
    if (++this.#count > MAX_EVENTS_PER_INSTANT) {
      this.fail(`${this.#count} events at one moment, the last at node ${node.id}`);
    }
  }
}

/**
 * With the shortest pause, a node sends a fifth of these requests in that time. Without a pause, it sends several times
 * as many.
 */
const MAX_FAILED_REQUESTS = 150;
const WITHIN_MS = 200;

/** Requests of one node to another since the last answer without an error. */
export class RetryBackoff extends Oracle<{ readonly now: () => number }> {
  readonly id = 'R26';
  readonly invariant = 'a controller whose request fails backs off before it retries';
  /** The times of the last requests, by both ids. */
  readonly #failedRequests = new Map<string, number[]>();

  override request(from: NodeId, to: NodeId, { kind }: RaftRequest): void {
    // These requests are triggered by clients.
    if (kind === 'ReadOffset') return;
    const key = `${from} ${to}`;
    const times = this.#failedRequests.get(key) ?? [];
    this.#failedRequests.set(key, times);
    times.push(this.given.now());
    if (times.length <= MAX_FAILED_REQUESTS) return;
    const takenMs = this.given.now() - (times.shift() ?? 0);
    if (takenMs < WITHIN_MS)
      this.fail(
        `node ${from} has asked ${to} ${MAX_FAILED_REQUESTS} times without success within ${takenMs.toFixed(1)} ms, and now sends a ${kind}`,
      );
  }

  override response(from: NodeId, to: NodeId, { error }: RaftResponse): void {
    if (error === 'NONE') this.#failedRequests.delete(`${to} ${from}`);
  }
}

/** Time for an election and a slow turn or two. A forgotten question is never answered, so this is enough. */
const RESPONSE_SLACK_MS = 1_000;

/** Questions that a controller has not answered yet. */
interface Pending {
  readonly open: Map<number, ReceivedCommand>;
  /** Since when it is known not to lead; null: it leads. */
  idleSinceMs: number | null;
}

/** Clients have their own time limits, so a missing answer would not be noticed there. */
export class PendingResponses extends Oracle<{ readonly now: () => number; readonly readTimeoutMs: number }> {
  readonly id = 'L2';
  readonly invariant =
    'a controller that does not lead answers commands soon, and reads as soon as it can; in the end no answer is owed';
  /** A follower may have to wait for the leader's committed records, and measures that time by its own clock. */
  readonly #readTimeoutMs = this.given.readTimeoutMs * CLOCK_MARGIN;
  readonly #pending = new Map<NodeId, Pending>();

  override asked(received: ReceivedCommand): void {
    const pending = this.#pending.get(received.controller) ?? { open: new Map(), idleSinceMs: null };
    this.#pending.set(received.controller, pending);
    pending.open.set(received.number, received);
  }

  override completed({ controller, number }: CompletedCommand): void {
    this.#pending.get(controller)?.open.delete(number);
  }

  override died(node: NodeId): void {
    this.#pending.delete(node);
  }

  override afterEvent(node: NodeView): void {
    const pending = this.#pending.get(node.id);
    if (pending === undefined) return;
    if (node.raft.role === 'leader') {
      pending.idleSinceMs = null;
      return;
    }
    pending.idleSinceMs ??= this.given.now();
    for (const received of pending.open.values()) {
      const sinceMs = Math.max(received.receivedMs, pending.idleSinceMs, node.pausedUntilMs);
      const timeoutMs = RESPONSE_SLACK_MS + (isRead(received.command) ? this.#readTimeoutMs : 0);
      if (this.given.now() - sinceMs > timeoutMs)
        this.#fail(received, `leads no more since ${pending.idleSinceMs.toFixed(1)} ms`);
    }
  }

  /** Called when everything has been healed for a while. */
  check(node: NodeView): void {
    const [oldest] = this.#pending.get(node.id)?.open.values() ?? [];
    if (oldest === undefined) return;
    const sinceMs = Math.max(oldest.receivedMs, node.pausedUntilMs);
    if (this.given.now() - sinceMs > RESPONSE_SLACK_MS) this.#fail(oldest, 'is healed');
  }

  #fail({ client, controller, command, receivedMs }: ReceivedCommand, how: string): never {
    this.fail(
      `${command.kind} of ${client}, asked at ${receivedMs.toFixed(1)} ms: node ${controller} ${how}, unanswered`,
    );
  }
}

interface Contacts {
  readonly epoch: number;
  readonly incarnation: number;
  /**
   * The offset of the voters that it counts, and since when it counts them. Its time limit starts again when they
   * change.
   */
  readonly votersOffset: number | null;
  readonly sinceMs: number;
  /** The time of the last fetch of each replica, voter or not. */
  readonly contacts: Map<NodeId, number>;
}

/**
 * Checks leaders during the whole run. A leader considers a majority alive when every member has fetched since the last
 * time. So with five or more voters, an early fetch of one can restart the time limit, and the leader may take up to
 * twice as long.
 */
export class CutOffLeaders extends Oracle<{ readonly now: () => number; readonly fetchTimeoutMs: number }> {
  readonly id = 'L8';
  readonly invariant = 'a leader that no majority has fetched from for two fetch timeouts has resigned';
  readonly #terms = new Map<NodeId, Contacts>();

  override inTransit(at: NodeId, fetch: RaftRequest): void {
    this.arrived(at, fetch);
  }

  override arrived(to: NodeId, request: RaftRequest): void {
    const term = this.#terms.get(to);
    const isFetch = request.kind === 'Fetch' || request.kind === 'FetchSnapshot';
    if (isFetch && term?.epoch === request.epoch) term.contacts.set(request.replica.id, this.given.now());
  }

  override died(node: NodeId): void {
    this.#terms.delete(node);
  }

  override afterEvent(node: NodeView): void {
    const { role, epoch, voters, votersOffset, timeoutFactor } = node.raft;
    if (role !== 'leader') {
      this.#terms.delete(node.id);
      return;
    }
    const others = Math.floor(voters.length / 2);
    if (others === 0) return;
    let term = this.#terms.get(node.id);
    if (term === undefined || term.epoch !== epoch || term.incarnation !== node.incarnation) {
      term = { epoch, incarnation: node.incarnation, votersOffset, sinceMs: this.given.now(), contacts: new Map() };
      this.#terms.set(node.id, term);
    } else if (term.votersOffset !== votersOffset) {
      term = { ...term, votersOffset, sinceMs: this.given.now() };
      this.#terms.set(node.id, term);
    }
    const timeouts = others === 1 && voters.length === 3 ? 2 : 3;
    const timeoutMs = timeouts * timeoutFactor * this.given.fetchTimeoutMs * CLOCK_MARGIN + TURN_SLACK_MS;
    const oldest = this.given.now() - timeoutMs;
    // It could do nothing during a pause.
    const sinceMs = Math.max(term.sinceMs, node.pausedUntilMs);
    if (sinceMs >= oldest) return;
    const times = voters.flatMap(({ id }) => (id === node.id ? [] : (term.contacts.get(id) ?? [])));
    if (times.filter((contactMs) => contactMs >= oldest).length >= others) return;
    const contacts = times.sort((a, b) => b - a);
    const aloneMs = this.given.now() - Math.max(contacts[others - 1] ?? 0, sinceMs);
    this.fail(`node ${node.id} leads epoch ${epoch}; no majority has fetched from it for ${aloneMs.toFixed(1)} ms`);
  }
}
