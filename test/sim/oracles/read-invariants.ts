/** Invariants on how old the answer to a read may be. */

import type { ErrorCode } from '../../../src/base/error.ts';
import type { NodeId } from '../../../src/base/ids.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import type { VoterSet } from '../../../src/raft/membership/voters.ts';
import type { RaftRequest, RaftResponse } from '../../../src/raft/messages.ts';
import { isRead } from '../../../src/schema/commands/commands.ts';
import type { ClientLedger } from './client-ledger.ts';
import { type CompletedCommand, type NodeView, Oracle, RecordOracle } from './oracle.ts';

/** What a read that starts at a certain time must and must not show. */
export type Expectations = ReturnType<ClientLedger['expectations']>;

/**
 * Applies only if reads are confirmed by a round of the quorum. Otherwise, a replaced leader that does not know it yet
 * would answer from its old state, and also reject writes based on it.
 */
export class StrongReads extends Oracle<{ readonly ledger: ClientLedger; readonly readsAreProven: boolean }> {
  readonly id = 'C4';
  readonly invariant = 'an answer is never older than one that was given before it was asked for';

  /**
   * Compares a read's answer with the expectations at the time of the question. Topics deleted since then may be
   * missing.
   */
  checkRead(expected: Expectations, names: ReadonlySet<string>): void {
    if (!this.given.readsAreProven) return;
    for (const name of expected.present) {
      if (names.has(name) || !this.given.ledger.mustExist(name)) continue;
      this.fail(`a read does not show ${name}, which was acknowledged before the read was asked`);
    }
    for (const name of expected.absent) {
      if (names.has(name)) this.fail(`a read shows ${name}, which was deleted or refused before the read was asked`);
    }
  }

  /** The controller rejects an operation because it does not know the topic. */
  foundMissing(name: string): void {
    if (!this.given.readsAreProven || !this.given.ledger.mustExist(name)) return;
    this.fail(`${name} was created and never deleted, yet the controller does not know it`);
  }
}

/** How many questions of a follower are kept. More than one answer can need. */
const KEPT = 1_000;

/** The voters that a node counts, from a certain time on. */
interface EpochSpan {
  readonly sinceMs: number;
  readonly voters: VoterSet;
}

/** What is known of a leader from outside. */
interface Term {
  readonly incarnation: number;
  readonly epoch: number;
  /** Newest last. */
  readonly spans: EpochSpan[];
  /** The time of each replica's last fetch of this epoch. */
  readonly fetches: Map<NodeId, number>;
}

/** A follower's question for a read offset. */
interface Asked {
  readonly leader: NodeId;
  readonly epoch: number;
  readonly sentMs: number;
  /** When the question reached the leader; null: not yet. */
  arrivedMs: number | null;
  /** The confirmed offset in the leader's answer; null: no answer yet. */
  offset: number | null;
}

/** Errors that follow from the request, the load or the node's role. They say nothing about the state. */
const STATELESS: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  'NOT_CONTROLLER',
  'SHUTTING_DOWN',
  'OVERLOADED',
  'OUTCOME_UNKNOWN',
  'REQUEST_TIMED_OUT',
  'UNCOMMITTED_TAIL_FULL',
  'RECORD_TOO_LARGE',
  'INVALID_REQUEST',
]);

/**
 * Finds at once what C4 finds only if another leader has written something in the meantime. A leader confirms a
 * response by fetches of its followers, a follower by the leader's responses since the request arrived. This holds for
 * reads, dry runs, rejections and writes. Only heartbeats are exempt, because the next one soon follows.
 */
export class ProvenReads extends Oracle<{
  readonly now: () => number;
  readonly readsAreProven: boolean;
  /** A process on a copied directory may acknowledge a write, and oracles do not see its fetches. */
  readonly hasCopies?: boolean;
}> {
  readonly id = 'R19';
  readonly invariant =
    'a response that depends on the state is sent only when a majority has fetched since its request came';
  readonly #terms = new Map<NodeId, Term>();
  /** Answers of leaders in the current event. They are checked at its end, when the voters are known. */
  #reported: { readonly from: NodeId; readonly what: string; readonly arrivedMs: number }[] = [];
  /** Questions of each follower, oldest first. */
  readonly #asked = new Map<NodeId, Asked[]>();

  override died(node: NodeId): void {
    this.#terms.delete(node);
    this.#asked.delete(node);
  }

  override afterEvent({ id, incarnation, raft }: NodeView): void {
    // Answers of a node that does not lead are rejections.
    if (raft.role === 'leader') this.#leads(id, incarnation, raft.epoch, raft.voters);
    const reported = this.#reported;
    this.#reported = [];
    for (const { from, what, arrivedMs } of reported) {
      const unproven = this.#unproven(from, arrivedMs);
      if (unproven !== null) this.fail(`node ${from} has sent ${what}, ${unproven}`);
    }
  }

  #leads(id: NodeId, incarnation: number, epoch: number, voters: VoterSet): void {
    const sinceMs = this.given.now();
    const term = this.#terms.get(id);
    if (term?.epoch !== epoch || term.incarnation !== incarnation)
      this.#terms.set(id, { incarnation, epoch, spans: [{ sinceMs, voters }], fetches: new Map() });
    else if (term.spans.at(-1)?.voters !== voters) term.spans.push({ sinceMs, voters });
  }

  override request(from: NodeId, to: NodeId, request: RaftRequest): void {
    const term = this.#terms.get(to);
    if (request.kind === 'Fetch' && term?.epoch === request.epoch) term.fetches.set(from, this.given.now());
    if (request.kind !== 'ReadOffset') return;
    const asked = this.#asked.get(from) ?? [];
    this.#asked.set(from, asked);
    asked.push({ leader: to, epoch: request.epoch, sentMs: this.given.now(), arrivedMs: null, offset: null });
    if (asked.length > KEPT) asked.shift();
  }

  override arrived(to: NodeId, request: RaftRequest): void {
    if (request.kind !== 'ReadOffset') return;
    const asked = this.#newestOf(request.replica.id, to, request.epoch);
    if (asked !== undefined) asked.arrivedMs ??= this.given.now();
  }

  override response(from: NodeId, to: NodeId, response: RaftResponse): void {
    if (response.kind !== 'ReadOffset' || response.readOffset === null || !this.given.readsAreProven) return;
    const asked = this.#newestOf(to, from, response.epoch);
    if (asked === undefined || asked.arrivedMs === null) return;
    asked.offset = response.readOffset;
    this.#reported.push({ from, what: `a read offset to ${to}`, arrivedMs: asked.arrivedMs });
  }

  /** A controller responds to a request about the quorum. `error` is null on success. */
  quorumResponded(from: NodeId, request: string, arrivedMs: number, error: ErrorCode | null): void {
    if (!this.given.readsAreProven || (error !== null && STATELESS.has(error))) return;
    this.countCheck('R19: a response about the quorum is confirmed');
    this.#reported.push({ from, what: `${error ?? 'a result'} for ${request}`, arrivedMs });
  }

  #newestOf(follower: NodeId, leader: NodeId, epoch: number): Asked | undefined {
    return this.#asked.get(follower)?.findLast((asked) => asked.leader === leader && asked.epoch === epoch);
  }

  override completed({ controller, client, command, result, receivedMs }: CompletedCommand): void {
    if (!this.given.readsAreProven || command.kind === 'BrokerHeartbeat') return;
    if (result.kind === 'failed' && STATELESS.has(result.failure.code)) return;
    // The error of a read does not say whether a leader or a follower made it.
    if (isRead(command) ? command.consistency === 'local' || result.kind === 'failed' : this.given.hasCopies) return;
    const what = `node ${controller} has answered ${command.kind} of ${client}`;
    const readFrom = result.kind === 'reply' && isRead(result.reply) ? result.reply.readFrom : undefined;
    if (readFrom !== undefined) {
      const reported =
        this.#asked.get(controller)?.filter(({ sentMs, offset }) => sentMs >= receivedMs && offset !== null) ?? [];
      if (reported.some(({ offset }) => (offset ?? 0) <= readFrom.endOffset)) return;
      const offsets = reported.map(({ offset }) => offset).join();
      this.fail(
        `${what} as a follower, asked at ${receivedMs.toFixed(1)} ms, up to ${readFrom.endOffset}; ` +
          `since then its leader has told it [${offsets}]`,
      );
    }
    const unproven = this.#unproven(controller, receivedMs);
    if (unproven !== null) this.fail(`${what}, ${unproven}`);
  }

  /** Why the leader's knowledge is not confirmed to be newer than `receivedMs`, as text; null: it is. */
  #unproven(leader: NodeId, receivedMs: number): string | null {
    const term = this.#terms.get(leader);
    if (term === undefined) return 'and never led';
    const asked = (id: NodeId): boolean =>
      id === leader || (term.fetches.get(id) ?? Number.NEGATIVE_INFINITY) >= receivedMs;
    const isProven = term.spans.some(({ voters }, index) => {
      const isPast = (term.spans[index + 1]?.sinceMs ?? Number.POSITIVE_INFINITY) < receivedMs;
      return !isPast && 2 * voters.filter(({ id }) => asked(id)).length > voters.length;
    });
    if (isProven) return null;
    const voters = term.spans.at(-1)?.voters ?? [];
    const since = voters.flatMap(({ id }) => (id !== leader && asked(id) ? [id] : []));
    return (
      `asked at ${receivedMs.toFixed(1)} ms; of the other voters ${voters.map(({ id }) => id).join()} only ` +
      `[${since.join()}] have fetched since`
    );
  }
}

/** Finds at once what {@link StrongReads} finds only if a follower then answers from an old state. */
export class FreshReadOffsets extends Oracle<{ readonly committedEnd: () => number }> {
  readonly id = 'R27';
  readonly invariant =
    'a read offset is no older than its question: all that was committed before that came lies below it';
  /** The end of the committed log when each question reached its leader. */
  readonly #whenAsked = new WeakMap<RaftRequest, number>();

  override arrived(_to: NodeId, request: RaftRequest): void {
    if (request.kind === 'ReadOffset') this.#whenAsked.set(request, this.given.committedEnd());
  }

  override response(from: NodeId, to: NodeId, response: RaftResponse, asked: RaftRequest): void {
    if (response.kind !== 'ReadOffset' || response.readOffset === null) return;
    const committed = this.#whenAsked.get(asked) ?? 0;
    if (response.readOffset < committed)
      this.fail(
        `node ${from} has told ${to} to read from ${response.readOffset} on; ${committed} was committed when it was asked`,
      );
  }
}

/** The list of topics, valid from an offset on. */
interface Listing {
  readonly fromOffset: number;
  readonly text: string;
}

/** Records that change the list. */
const LISTED: ReadonlySet<MetadataRecord['kind']> = new Set(['Topic', 'RemoveTopic', 'Partition', 'Partitions']);

/** Local answers may be old. But each must show a state that existed, and none may be older than the previous one. */
export class LocalReads extends RecordOracle {
  readonly id = 'R20';
  readonly invariant = 'a local answer shows what was committed at the offset that it names, and no node goes back';
  /** Oldest first. */
  readonly #listings: Listing[] = [{ fromOffset: 0, text: '' }];
  /** The newest offset that each node has named since it started. */
  readonly #named = new Map<NodeId, number>();

  override unit(records: readonly MetadataRecord[], state: MetadataState): void {
    if (!records.some(({ kind }) => LISTED.has(kind))) return;
    const text = listingText(
      [...state.topics.all()].map(({ name, id, partitionCount }) => ({
        name,
        topicId: id,
        partitions: partitionCount,
      })),
    );
    if (this.#listings.at(-1)?.text !== text) this.#listings.push({ fromOffset: state.appliedEndOffset, text });
  }

  override died(node: NodeId): void {
    this.#named.delete(node);
  }

  override completed({ controller, client, command, result }: CompletedCommand): void {
    if (command.kind !== 'ListTopics' || command.consistency !== 'local' || result.kind !== 'reply') return;
    const { reply } = result;
    if (reply.kind !== 'ListTopics') return;
    const { readFrom } = reply;
    const what = `node ${controller} to ${client}`;
    if (readFrom === undefined) this.fail(`${what}: the answer does not say whose state it shows`);
    if (readFrom.nodeId !== controller) this.fail(`${what}: the answer says that it is of ${readFrom.nodeId}`);
    const { endOffset } = readFrom;
    const before = this.#named.get(controller) ?? 0;
    if (endOffset < before) this.fail(`${what}: an answer up to ${endOffset}, after one up to ${before}`);
    this.#named.set(controller, endOffset);
    const committed = this.#listings.findLast(({ fromOffset }) => fromOffset <= endOffset)?.text ?? '';
    const said = listingText(reply.topics);
    if (said !== committed)
      this.fail(`${what}: at ${endOffset} the topics are said to be [${said}]; committed are [${committed}]`);
  }
}

function listingText(
  topics: readonly { readonly name: string; readonly topicId: string; readonly partitions: number }[],
): string {
  return topics
    .map(({ name, topicId, partitions }) => `${name} ${topicId} ${partitions}`)
    .sort()
    .join();
}
