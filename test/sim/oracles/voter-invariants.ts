/** Invariants on changes of the voters. */

import type { NodeId } from '../../../src/base/ids.ts';
import type { Uuid } from '../../../src/base/uuid.ts';
import type { VoterChange } from '../../../src/raft/membership/voter-changes.ts';
import type { Voter, VoterSet } from '../../../src/raft/membership/voters.ts';
import type { RaftRequest } from '../../../src/raft/messages.ts';
import { decodeBatch } from '../../../src/schema/bytes/batch.ts';
import type { AnyControlRecord } from '../../../src/schema/bytes/control-records.ts';
import type { History, KnownBatch } from './history.ts';
import { CLOCK_MARGIN, type NodeView, Oracle, TURN_SLACK_MS } from './oracle.ts';

/**
 * In the committed log, voters are added and removed one at a time, a missing directory id is filled in once, and
 * endpoints may change. Each node counts the voters of the newest record in its log, committed or not.
 */
export class VoterChanges extends Oracle {
  readonly id = 'R11';
  readonly invariant = 'voters come and go one at a time, as the log says, and the disk of a voter stays the same';
  readonly #first: readonly NodeId[];
  readonly #directories = new Map<NodeId, Uuid>();
  readonly #seen = new Map<NodeId, VoterSet>();
  readonly #mayChange: boolean;
  readonly #history: History;
  /** The offset of the voters' record that each node was last seen to use. */
  readonly #found = new Map<NodeId, number | null>();
  #committed: readonly NodeId[];

  /** `mayChange`: an operator requests changes. */
  constructor(first: readonly NodeId[], mayChange: boolean, history: History) {
    super();
    this.#first = first;
    this.#committed = first;
    this.#mayChange = mayChange;
    this.#history = history;
  }

  /** The committed voters. */
  get committed(): readonly NodeId[] {
    return this.#committed;
  }

  /** Called when a control batch is committed. */
  written(batch: KnownBatch, records: readonly AnyControlRecord[]): void {
    for (const record of records) {
      if (record.kind !== 'Voters') continue;
      const ids = record.voters.map(({ id }) => id);
      const come = ids.filter((id) => !this.#committed.includes(id));
      const gone = this.#committed.filter((id) => !ids.includes(id));
      if (come.length + gone.length > 1)
        this.fail(`at [${batch.base}, ${batch.end}) [${come.join()}] come and [${gone.join()}] go at once`);
      this.#committed = ids;
    }
  }

  override afterEvent(node: NodeView): void {
    const { voters, votersOffset } = node.raft;
    if (this.#found.get(node.id) !== votersOffset) this.#find(node);
    if (this.#seen.get(node.id) === voters) return;
    this.#seen.set(node.id, voters);
    const ids = voters.map(({ id }) => id);
    const isWrong = !this.#mayChange && ids.join() !== this.#first.join();
    if (isWrong) this.fail(`node ${node.id} counts the voters ${ids.join()}; formatted are ${this.#first.join()}`);
    for (const { id, directoryId } of voters) {
      if (directoryId === null) continue;
      const known = this.#directories.get(id);
      if (known === undefined) this.#directories.set(id, directoryId);
      else if (known !== directoryId)
        this.fail(`node ${node.id} has ${directoryId} as disk of voter ${id}; it was ${known}`);
    }
  }

  /**
   * A voters' record is always the last of its batch. If it is not written yet, it is looked up again later. Voters
   * from a snapshot have no offset in the log.
   */
  #find(node: NodeView): void {
    const { voters, votersOffset } = node.raft;
    const epoch = votersOffset === null || votersOffset < 0 ? null : node.epochAt(votersOffset);
    const batch = epoch === null ? null : this.#history.find((votersOffset ?? 0) + 1, epoch);
    if (batch === null || batch.bytes.length === 0) return;
    this.#found.set(node.id, votersOffset);
    const decoded = decodeBatch(batch.bytes);
    const last = decoded.kind === 'control' ? decoded.records.at(-1) : undefined;
    if (last?.kind !== 'Voters') return;
    const named = last.voters.map(({ id }) => id).join();
    const counted = voters.map(({ id }) => id).join();
    if (named !== counted)
      this.fail(`node ${node.id} counts the voters ${counted}; its log names ${named} at ${votersOffset}`);
  }
}

/**
 * In fetch timeouts. After this time, a leader without a majority resigns, and a voter that was up to date may be
 * behind.
 */
const TIMEOUT_FACTOR = 1.5;

/** A leader as last seen, and what it can know of its followers. */
interface Term {
  readonly epoch: number;
  readonly incarnation: number;
  raft: NodeView['raft'];
  /**
   * Ends of its log, with their times, newest last. The first is older than the time limit, or is the start of the
   * term.
   */
  ends: { readonly sinceMs: number; readonly end: number }[];
  /** The largest fetch offset of each replica. */
  readonly asked: Map<string, number>;
  /** The time of the last request of each node. */
  readonly heard: Map<NodeId, number>;
}

export class ChangesInTurn extends Oracle<{ readonly now: () => number; readonly fetchTimeoutMs: number }> {
  readonly id = 'R11';
  readonly invariant =
    'voters change when the change before is committed, a majority is heard of, and who comes had all there was lately';
  readonly #timeoutMs = TIMEOUT_FACTOR * this.given.fetchTimeoutMs * CLOCK_MARGIN + TURN_SLACK_MS;
  readonly #terms = new Map<NodeId, Term>();

  override died(node: NodeId): void {
    this.#terms.delete(node);
  }

  override arrived(to: NodeId, request: RaftRequest): void {
    const term = this.#terms.get(to);
    if (term?.epoch !== request.epoch) return;
    if (request.kind === 'Fetch' || request.kind === 'FetchSnapshot')
      term.heard.set(request.replica.id, this.given.now());
    if (request.kind !== 'Fetch') return;
    const name = nameOf(request.replica);
    term.asked.set(name, Math.max(term.asked.get(name) ?? 0, request.fetchOffset));
  }

  override afterEvent(node: NodeView): void {
    const { raft, incarnation, id } = node;
    if (raft.role !== 'leader') {
      this.#terms.delete(id);
      return;
    }
    const term = this.#terms.get(id);
    if (term?.epoch !== raft.epoch || term.incarnation !== incarnation) {
      const ends = [{ sinceMs: this.given.now(), end: raft.logEndOffset }];
      this.#terms.set(id, { epoch: raft.epoch, incarnation, raft, ends, asked: new Map(), heard: new Map() });
      return;
    }
    if (term.raft.votersOffset !== raft.votersOffset) this.#changed(node, term);
    term.raft = raft;
    this.#noteEnd(term, raft.logEndOffset);
  }

  #changed({ id, raft }: NodeView, term: Term): void {
    const before = term.raft;
    const { highWatermark, epoch } = raft;
    if (highWatermark === null || (before.votersOffset ?? -1) >= highWatermark)
      this.fail(
        `node ${id} leads epoch ${epoch} and writes voters at ${raft.votersOffset}; those before were written at ` +
          `${before.votersOffset}, and what it knows to be committed is ${highWatermark}`,
      );
    const isHeard = (voter: NodeId): boolean =>
      voter === id || (term.heard.get(voter) ?? Number.NEGATIVE_INFINITY) >= this.given.now() - this.#timeoutMs;
    const silent = raft.voters.flatMap((voter) => (isHeard(voter.id) ? [] : [voter.id]));
    if (2 * silent.length >= raft.voters.length)
      this.fail(`node ${id} leads epoch ${epoch} and writes voters of whom [${silent.join()}] are silent`);
    const newcomers = raft.voters.filter((voter) => before.voters.every((old) => old.id !== voter.id));
    for (const newcomer of newcomers) this.#checkNewcomer(id, newcomer, term);
  }

  #checkNewcomer(leader: NodeId, newcomer: Voter, { ends, asked, epoch }: Term): void {
    const sinceMs = this.given.now() - this.#timeoutMs;
    const min = ends.findLast((past) => past.sinceMs <= sinceMs) ?? ends[0];
    const max = asked.get(nameOf(newcomer)) ?? -1;
    if (min !== undefined && max < min.end)
      this.fail(
        `node ${leader} leads epoch ${epoch} and gives node ${newcomer.id} a vote, which has asked for what comes after ` +
          `${max}; at ${min.sinceMs.toFixed(1)} ms the log ended at ${min.end}`,
      );
  }

  #noteEnd(term: Term, end: number): void {
    if (term.ends.at(-1)?.end === end) return;
    term.ends.push({ sinceMs: this.given.now(), end });
    const sinceMs = this.given.now() - this.#timeoutMs;
    const kept = term.ends.findLastIndex((past) => past.sinceMs <= sinceMs);
    if (kept > 0) term.ends = term.ends.slice(kept);
  }
}

function nameOf({ id, directoryId }: Pick<Voter, 'id' | 'directoryId'>): string {
  return `${id}/${directoryId}`;
}

/** Only operators remove voters, so a voter that the committed log drops was removed. */
export class RemovedVoters extends Oracle<{ readonly committed: () => readonly NodeId[] }> {
  readonly id = 'R24';
  readonly invariant = 'a removed voter gets no vote until it is added again';
  #voters = this.given.committed();
  readonly #removed = new Set<NodeId>();
  /** Nodes that an operator wants to add. Such a request may exist before the removal is committed, and wait for it. */
  readonly #wanted = new Set<NodeId>();

  /** A request of an operator has reached a controller. */
  changeAsked(change: VoterChange): void {
    if (change.kind === 'add') this.#wanted.add(change.voter.id);
  }

  /** Removals apply to a directory, and this node has a new one. */
  override formatted(node: NodeId): void {
    this.#removed.delete(node);
  }

  override afterEvent(): void {
    const voters = this.given.committed();
    if (voters === this.#voters) return;
    const before = this.#voters;
    this.#voters = voters;
    for (const id of voters) {
      if (this.#removed.delete(id) && !this.#wanted.delete(id))
        this.fail(`node ${id} votes again, and nobody has added it`);
    }
    for (const id of before) if (!voters.includes(id)) this.#removed.add(id);
  }
}
