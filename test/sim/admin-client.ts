/**
 * The operator's client. It runs the scenario's operations, several at a time. Each is retried until the outcome is
 * known or the time limit ends, and the ledger gets the result. "Certainly not applied" and "unknown" are different
 * results.
 */

import { type Failure, failure, isFailure } from '../../src/base/error.ts';
import { ZERO_UUID } from '../../src/base/uuid.ts';
import type { QuorumChangeDone } from '../../src/engine/driver/ports.ts';
import type { Command, CreatedTopic, Reply } from '../../src/schema/commands/commands.ts';
import type { CommandResult, LeaderAddress } from '../../src/schema/descriptions.ts';
import type { CallerIdentity } from '../../src/server/access/requester.ts';
import { type AdminOp, commandOf, isShared, largeTopics, type PassingOp } from './admin-commands.ts';
import { TRIED } from './admin-op-schema.ts';
import { adminOpCommand, isAdminOp } from './admin-ops.ts';
import { LibraryClient, TIMEOUT_MS } from './library-client.ts';
import type { Expectations, StrongReads } from './oracles/read-invariants.ts';
import { CLIENT_ID, type ClientOp } from './scenario.ts';
import { Client } from './world/actor.ts';
import { simEndpoint } from './world/network.ts';
import { pick, uniform } from './world/random-streams.ts';
import { CONNECTION_REFUSED, type RpcConnection } from './world/rpc.ts';
import { isRecovering, type WrongIsr, wrongIsrCommand } from './wrong-requests.ts';

/** Time limit for an attempt. After it, the outcome is unknown. */
const ATTEMPT_MS = 6_000;
const RETRY_MS = 60;
/**
 * The pause before a retry doubles at most this often. Otherwise, most of a run would be requests to controllers that
 * cannot answer.
 */
const MAX_DOUBLINGS = 4;

/** The result of an attempt. */
type Attempt =
  | { readonly kind: 'reply'; readonly reply: Reply }
  /** The command was certainly not applied. */
  | { readonly kind: 'notApplied'; readonly failure: Failure }
  | { readonly kind: 'unknown' };

/** An operation in progress. */
interface Running {
  readonly op: Exclude<AdminOp, PassingOp>;
  readonly command: Command;
  readonly giveUpMs: number;
  /** An earlier attempt may have been applied. */
  inDoubt: boolean;
  tries: number;
  readonly expected: Expectations;
}

export class AdminClient extends Client {
  readonly #ledger = this.world.oracles.clientLedger;
  readonly #reads = this.world.oracles.strongReads;
  /** The committed state. */
  readonly #state = this.world.oracles.replay.state;
  /** Runs operations through the logic of AdminClient; null: this class sends them itself, by its own rules. */
  readonly #library = this.world.scenario.config.throughAdminClient
    ? new LibraryClient(this.world, CLIENT_ID, 'client library')
    : null;
  readonly #connections = new Map<number, RpcConnection>();
  readonly #lost = new Map<number, Set<(reason: string) => void>>();
  /**
   * Invalid ISR changes for recovering partitions. They wait because no partition was recovering when they were due.
   */
  readonly #forRecovering: WrongIsr[] = [];
  #leader: number | null = null;
  #knowsLeader = false;
  /** The newest known epoch. */
  #leaderEpoch = 0;
  #running = 0;

  /** From now on, send operations to this controller, without the library, which would have to find it first. */
  turnTo(controller: number): void {
    this.#leader = controller;
    this.#knowsLeader = true;
  }

  /** Number of operations without an outcome. */
  get running(): number {
    return this.#running;
  }

  get waitsForRecovering(): boolean {
    return this.#forRecovering.length > 0;
  }

  start(op: AdminOp): void {
    const { timeline, counters } = this.world;
    counters.add(`op.${op.kind}`);
    if (op.kind === 'describeQuorum') {
      this.#connection(this.#target()).describeQuorum((result) =>
        counters.add(isFailure(result) ? 'op.failed' : 'op.ok'),
      );
      return;
    }
    if (op.kind === 'listEverywhere') {
      this.#listEverywhere();
      return;
    }
    if (op.kind === 'askEverywhere') {
      this.#askEverywhere(op);
      return;
    }
    if (op.kind === 'changeVoters' || op.kind === 'transferLeader') {
      this.#changeQuorum(op);
      return;
    }
    if (op.kind === 'wrongIsr') {
      if (op.flaw === 'recovering' && this.#askRecovering(op)) return;
      const command = wrongIsrCommand(op, this.#state);
      if (command === null) counters.add('op.wrongIsr.nowhere');
      else this.sendOnce(op.kind, command);
      if (op.flaw === 'recovering') this.#forRecovering.push(op);
      return;
    }
    if (op.kind === 'largeTopics') {
      this.sendOnce(op.kind, largeTopics(op));
      return;
    }
    if (isAdminOp(op)) {
      const command = adminOpCommand(op, this.#state);
      const who = op.kind === 'token' ? { name: op.who, isAnonymous: false, isSuper: false } : undefined;
      if (command !== null) this.sendOnce(op.kind, command, who);
      return;
    }
    const begun = this.#begin(op);
    if (begun === null) return;
    this.#running++;
    const running: Running = {
      op: begun,
      command: commandOf(begun, this.#state),
      giveUpMs: timeline.nowMs + TIMEOUT_MS,
      inDoubt: false,
      tries: 0,
      expected: this.#ledger.expectations(),
    };
    this.#attempt(running);
  }

  /** Asks each controller once. If one says that another one leads, its answer is accepted. */
  #listEverywhere(): void {
    const { controllers, counters } = this.world;
    const expected = this.#ledger.expectations();
    for (const target of controllers) {
      this.#connection(target).call({ kind: 'ListTopics' }, (result) => {
        const attempt = this.#read(result);
        counters.add(`op.listEverywhere.${attempt.kind}`);
        if (attempt.kind === 'reply') checkListed(this.#reads, expected, attempt.reply);
      });
    }
  }

  /** Oracles check the responses. */
  #askEverywhere({ atMs, about }: Extract<PassingOp, { kind: 'askEverywhere' }>): void {
    const { controllers, directories, counters } = this.world;
    const count = (): void => counters.add('op.askEverywhere.response');
    const shape = { partitions: 1, replicationFactor: 1, minInsyncReplicas: 0, unclean: false };
    const read = adminOpCommand({ kind: 'ask', atMs, about }, this.#state);
    const dryRun = commandOf({ kind: 'tryTopic', atMs, name: TRIED, ...shape }, this.#state);
    for (const id of controllers) {
      const connection = this.#connection(id);
      if (read !== null) connection.call(read, count);
      connection.call(dryRun, count);
      connection.describeQuorum(count);
      connection.changeVoters({ kind: 'remove', id, directoryId: directories.get(id) ?? ZERO_UUID }, count, true);
      connection.transferLeadership(null, count, true);
    }
  }

  /** Sends the change once. The voters show whether it was made. */
  #changeQuorum(op: Extract<PassingOp, { kind: 'changeVoters' | 'transferLeader' }>): void {
    const { counters, directories } = this.world;
    const count = (outcome: string): void => counters.add(`op.${op.kind}.${outcome}`);
    const connection = this.#connection(this.#target());
    if (op.kind === 'transferLeader') {
      connection.transferLeadership(op.node, (result) => count(isFailure(result) ? result.code : 'ok'));
      return;
    }
    const { node: id, change, isUnheardOf } = op;
    const directoryId = directories.get(id);
    if (directoryId === undefined) return;
    const voter = { id, directoryId, endpoints: [this.world.addresses.of(id)], kraftVersion: { min: 0, max: 1 } };
    const done: QuorumChangeDone = (problem) => count(problem === null ? 'ok' : problem.code);
    const named = isUnheardOf ? ZERO_UUID : directoryId;
    connection.changeVoters(
      change === 'add' ? { kind: 'add', voter } : { kind: 'remove', id, directoryId: named },
      done,
    );
  }

  /** Called when a partition's leader is recovering, or when a replica comes back while it is. */
  noteRecovery(): void {
    const [op] = this.#forRecovering;
    if (op !== undefined && this.#askRecovering(op)) this.#forRecovering.shift();
  }

  /** Returns false if there is no recovering partition for which the change can be requested. */
  #askRecovering(op: WrongIsr): boolean {
    const command = wrongIsrCommand(op, this.#state, isRecovering);
    if (command === null) return false;
    this.world.counters.add('op.wrongIsr.whileRecovering');
    this.sendOnce(op.kind, command);
    return true;
  }

  /** Sends a command once. Oracles check its effect. */
  sendOnce(name: ClientOp['kind'], command: Command, who?: CallerIdentity): void {
    const count = ({ kind }: CommandResult): void => this.world.counters.add(`op.${name}.${kind}`);
    this.#connection(this.#target()).call(command, count, who);
  }

  /** Records the start in the ledger. Returns the parts that do not break the ledger's rules; null: none. */
  #begin(op: Running['op']): Running['op'] | null {
    switch (op.kind) {
      case 'createTopic':
        for (const { name, partitions } of own([op, ...op.also])) this.#ledger.creating(name, partitions);
        return op;
      case 'deleteTopic': {
        const [name, ...also] = [op.name, ...op.also].filter((each) => isShared(each) || this.#canDelete(each));
        if (name === undefined) return null;
        for (const each of [name, ...also]) if (!isShared(each)) this.#ledger.deleting(each);
        return { ...op, name, also };
      }
      case 'createPartitions': {
        const [first, ...also] = [op, ...op.also].filter((growth) => isShared(growth.name) || this.#canGrow(growth));
        if (first === undefined) return null;
        for (const { name } of own([first, ...also])) this.#ledger.growing(name);
        return { ...op, name: first.name, count: first.count, also };
      }
      default:
        return op;
    }
  }

  #canDelete(name: string): boolean {
    const historyOf = this.#ledger.topics.get(name);
    return historyOf?.created === 'done' && historyOf.deleted === 'none';
  }

  #canGrow({ name, count }: { readonly name: string; readonly count: number }): boolean {
    const historyOf = this.#ledger.topics.get(name);
    return historyOf?.created === 'done' && !historyOf.growthInDoubt && count > historyOf.partitions;
  }

  #attempt(running: Running): void {
    const { timeline } = this.world;
    const anywhere = 'anywhere' in running.op && running.op.anywhere && running.tries === 0;
    const target = anywhere ? pick(this.random, this.world.controllers) : this.#target();
    running.tries++;
    const isLocal = 'local' in running.op && running.op.local;
    if (this.#library !== null && !anywhere && !isLocal && !this.#knowsLeader) {
      this.#library.submit(running.command, (result) => this.#ended(running, result));
      return;
    }
    const connection = this.#connection(target);
    let settled = false;
    const settle = (attempt: Attempt): void => {
      if (settled) return;
      settled = true;
      timer.cancelled = true;
      losses?.delete(onLoss);
      // A controller chosen at random may be a former leader that does not know it. Followers answer reads, too.
      const isOfLeader = attempt.kind === 'reply' && !('readFrom' in attempt.reply);
      if (isOfLeader && !anywhere) this.#leader = target;
      this.#settled(running, attempt);
    };
    const onLoss = (reason: string): void =>
      settle(
        reason === CONNECTION_REFUSED
          ? { kind: 'notApplied', failure: failure('UNREACHABLE', reason) }
          : { kind: 'unknown' },
      );
    const losses = this.#lost.get(target);
    losses?.add(onLoss);
    const timer = timeline.after(ATTEMPT_MS, 'client.patience', this.process.nodeId, () => settle({ kind: 'unknown' }));
    connection.call(running.command, (result) => settle(this.#read(result)));
  }

  /** The library retries by itself, so this is the final result. */
  #ended(running: Running, result: Reply | Failure): void {
    if (!isFailure(result)) {
      this.#done(running, result);
      return;
    }
    this.world.counters.add(`client.${result.code}`);
    if (result.code === 'OUTCOME_UNKNOWN') running.inDoubt = true;
    if (result.code !== 'BROKER_ID_NOT_REGISTERED') this.#gaveUp(running);
    else {
      this.#running--;
      this.world.counters.add(`op.refused.${result.code}`);
    }
  }

  #read(result: CommandResult): Attempt {
    if (result.kind === 'reply') return { kind: 'reply', reply: result.reply };
    const { failure, leader } = result;
    this.world.counters.add(`client.${failure.code}`);
    if (failure.code === 'OUTCOME_UNKNOWN') return { kind: 'unknown' };
    if (failure.code === 'NOT_CONTROLLER') this.#redirected(leader);
    return { kind: 'notApplied', failure };
  }

  /** Ignores redirections from controllers with an older epoch. */
  #redirected(leader: LeaderAddress | null): void {
    if (leader !== null && leader.epoch < this.#leaderEpoch) return;
    this.#leader = idOf(leader, this.world.controllers);
    this.#leaderEpoch = leader?.epoch ?? this.#leaderEpoch;
  }

  #settled(running: Running, attempt: Attempt): void {
    const { timeline, counters } = this.world;
    if (attempt.kind === 'reply') {
      this.#done(running, attempt.reply);
      return;
    }
    if (attempt.kind === 'notApplied' && attempt.failure.code === 'BROKER_ID_NOT_REGISTERED') {
      this.#running--;
      counters.add(`op.refused.${attempt.failure.code}`);
      return;
    }
    if (attempt.kind === 'unknown') running.inDoubt = true;
    if (attempt.kind === 'unknown' || attempt.failure.code !== 'NOT_CONTROLLER') this.#leader = null;
    if (timeline.nowMs >= running.giveUpMs) {
      this.#gaveUp(running);
      return;
    }
    const pauseMs = RETRY_MS * 2 ** Math.min(running.tries - 1, MAX_DOUBLINGS);
    timeline.after(uniform(this.random, 0.5, 1.5) * pauseMs, 'client.retry', this.process.nodeId, () =>
      this.#attempt(running),
    );
  }

  #done(running: Running, reply: Reply): void {
    this.#learn(running, reply);
    this.#running--;
    this.world.counters.add('op.ok');
  }

  /** Passes a reply to the ledger. */
  #learn({ op, expected, inDoubt }: Running, reply: Reply): void {
    switch (reply.kind) {
      case 'CreateTopics':
        if (op.kind !== 'createTopic') break;
        for (const { name, result } of own(reply.topics)) this.#learnCreation(name, result, inDoubt);
        break;
      case 'DeleteTopics':
        for (const { name, failure } of reply.topics)
          if (name !== null && !isShared(name)) this.#learnDeletion(name, failure, inDoubt);
        break;
      case 'CreatePartitions':
        if (op.kind !== 'createPartitions') break;
        for (const { name, count } of own([op, ...op.also])) {
          const result = reply.topics.find((topic) => topic.name === name);
          if (result !== undefined) this.#learnGrowth(name, count, result.failure);
        }
        break;
      case 'ListTopics':
        if (op.kind === 'listTopics' && op.local) this.world.counters.add('op.listTopics.local');
        else checkListed(this.#reads, expected, reply);
        break;
      case 'DescribeTopics': {
        if (op.kind !== 'describeTopic') break;
        const found = new Set(reply.topics.flatMap((topic) => (isFailure(topic) ? [] : [topic.name])));
        const asked = [op.name, ...op.also];
        const only = (names: readonly string[]): string[] => names.filter((name) => asked.includes(name));
        this.#reads.checkRead({ present: only(expected.present), absent: only(expected.absent) }, found);
        break;
      }
      default:
        break;
    }
  }

  #learnCreation(name: string, result: CreatedTopic | Failure, inDoubt: boolean): void {
    const { counters } = this.world;
    if (!isFailure(result)) this.#ledger.created(name, result.topicId);
    else if (result.code === 'TOPIC_ALREADY_EXISTS') {
      if (!inDoubt) this.#ledger.foundTaken(name);
      this.#ledger.created(name, null);
    } else {
      counters.add(`op.refused.${result.code}`);
      if (!inDoubt) this.#ledger.createRefused(name);
    }
  }

  #learnDeletion(name: string, why: Failure | null, inDoubt: boolean): void {
    const { counters } = this.world;
    if (why === null) {
      this.#ledger.deleted(name);
      return;
    }
    counters.add(`op.refused.${why.code}`);
    if (!why.code.startsWith('UNKNOWN_TOPIC')) {
      if (!inDoubt) this.#ledger.deleteRefused(name);
    } else if (inDoubt) this.#ledger.deleted(name);
    else {
      this.#ledger.deleteRefused(name);
      this.#reads.foundMissing(name);
    }
  }

  #learnGrowth(name: string, count: number, why: Failure | null): void {
    const { counters } = this.world;
    if (why === null) {
      this.#ledger.grown(name, count);
      return;
    }
    counters.add(`op.refused.${why.code}`);
    if (why.code.startsWith('UNKNOWN_TOPIC')) this.#reads.foundMissing(name);
  }

  #gaveUp({ op, inDoubt }: Running): void {
    const { counters } = this.world;
    this.#running--;
    counters.add(inDoubt ? 'op.unknown' : 'op.failed');
    if (inDoubt) return;
    if (op.kind === 'createTopic') for (const { name } of own([op, ...op.also])) this.#ledger.createRefused(name);
    if (op.kind === 'deleteTopic')
      for (const name of [op.name, ...op.also]) if (!isShared(name)) this.#ledger.deleteRefused(name);
  }

  #target(): number {
    return this.#leader ?? pick(this.random, this.world.controllers);
  }

  #connection(to: number): RpcConnection {
    const open = this.#connections.get(to);
    if (open !== undefined) return open;
    const waiting = new Set<(reason: string) => void>();
    const connection = this.world.rpc.connect(this.process, to, (reason) => {
      this.#connections.delete(to);
      if (this.#leader === to) this.#leader = null;
      for (const onLoss of [...waiting]) onLoss(reason);
    });
    this.#connections.set(to, connection);
    this.#lost.set(to, waiting);
    return connection;
  }
}

function checkListed(reads: StrongReads, expected: Expectations, reply: Reply): void {
  if (reply.kind === 'ListTopics') reads.checkRead(expected, new Set(reply.topics.map((topic) => topic.name)));
}

function idOf(leader: LeaderAddress | null, controllers: readonly number[]): number | null {
  const host = leader?.endpoints[0]?.host;
  return controllers.find((id) => simEndpoint(id).host === host) ?? null;
}

/** The topics that the ledger tracks. */
function own<T extends { readonly name: string }>(topics: readonly T[]): T[] {
  return topics.filter(({ name }) => !isShared(name));
}
