/**
 * M38, which every world checks: no record takes a leader from a partition without naming another, unless Kafka's
 * controller would do so at that time. Kafka's transaction coordinators drop the markers for such a partition.
 *
 * A record is checked when the active controller writes it. What Kafka's controller would know by then follows from the
 * requests that have reached the controllers. The sessions and findings of the product play no part.
 *
 * Native brokers have no transactions. They may also lose a leadership when they are fenced, which M10 checks.
 */
import type { Uuid } from '../../../src/base/uuid.ts';
import type { Driver } from '../../../src/engine/driver/driver.ts';
import type { BrokerRegistration } from '../../../src/metadata/brokers.ts';
import { singlesOf } from '../../../src/metadata/expand-record.ts';
import { effectiveTopicConfig, type PartitionView, partitionView } from '../../../src/metadata/image-readers.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import { isDirectoryOnline } from '../../../src/metadata/partitions/directory-table.ts';
import { type MetadataRecord, NO_LEADER, type PartitionChangeRecord } from '../../../src/metadata/records.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';
import { writableState } from '../../engine/driver/writable-state.ts';
import type { Counters } from '../counters.ts';
import { Violation } from './oracle.ts';

const INVARIANT = "no record takes a leader from a partition without naming another, unless Kafka's controller would";
/** Converting between clocks may lose the last bits. */
const ROUNDING_MS = 0.01;

/** What one process of a broker has asked for, at any controller. */
interface BrokerProcess {
  wantsShutdown: boolean;
  /** It has asked to be fenced, or a session of it has ended, and it has not been unfenced since. */
  isFencedOnKafka: boolean;
  readonly failedDirectories: Set<Uuid>;
}

/** What all controllers of a world share. */
export class LeaderRemovals {
  static readonly ID = 'M38';
  readonly #clock: { readonly nowMs: number };
  readonly counters: Counters;
  readonly #report: (violation: Violation) => void;
  readonly #processes = new Map<string, BrokerProcess>();

  constructor(clock: { readonly nowMs: number }, counters: Counters, report: (violation: Violation) => void) {
    this.#clock = clock;
    this.counters = counters;
    this.#report = report;
  }

  get nowMs(): number {
    return this.#clock.nowMs;
  }

  /** Watches the commands and records of a driver. Call the result each time that it logs `active-controller`. */
  watch(driver: Driver, sessionMs: number): () => void {
    const controller = new WatchedController(this, sessionMs, () => driver.status().active);
    const submit = driver.submit.bind(driver);
    driver.submit = (command, done, ...rest) => {
      const complete = controller.receive(command);
      const respond: typeof done = (result) => {
        complete(result.kind === 'reply' ? null : result.failure.code);
        done(result);
      };
      submit(command, respond, ...rest);
    };
    return () => controller.activate(writableState(driver));
  }

  processOf({ brokerId, brokerEpoch }: Pick<BrokerRegistration, 'brokerId' | 'brokerEpoch'>): BrokerProcess {
    const key = `${brokerId} ${brokerEpoch}`;
    const known = this.#processes.get(key) ?? {
      wantsShutdown: false,
      isFencedOnKafka: false,
      failedDirectories: new Set(),
    };
    this.#processes.set(key, known);
    return known;
  }

  fail(what: string): void {
    this.#report(new Violation(LeaderRemovals.ID, INVARIANT, `at ${Math.round(this.nowMs)} ms: ${what}`));
  }
}

/** A native broker has lost this partition, so the same unit must fence it. */
interface Unexplained {
  readonly record: PartitionChangeRecord;
  readonly what: string;
}

/** One process of a controller. */
export class WatchedController {
  readonly #world: LeaderRemovals;
  readonly #sessionMs: number;
  readonly #isActive: () => boolean;
  /** null: it has never been active. */
  #state: MetadataState | null = null;
  #activatedMs = 0;
  /** By broker: the arrival of its last heartbeat or registration that was accepted. */
  readonly #heardMs = new Map<number, number>();
  /** The registrations and unregistrations that may still be written. */
  readonly #open = new Set<Command>();
  readonly #unexplained = new Map<number, Unexplained>();

  constructor(world: LeaderRemovals, sessionMs: number, isActive: () => boolean) {
    this.#world = world;
    this.#sessionMs = sessionMs;
    this.#isActive = isActive;
  }

  /** As on Kafka, every session begins again. The active controller applies each record just before it writes it. */
  activate(state: MetadataState): void {
    this.#activatedMs = this.#world.nowMs;
    this.#unexplained.clear();
    if (state === this.#state) return;
    this.#state = state;
    const apply = state.apply.bind(state);
    state.apply = (record, offset) => {
      if (record.kind !== 'NoOp' && this.#isActive()) this.#checkRecord(record, state);
      apply(record, offset);
    };
  }

  /** A command arrives. Call the result with the code of its failure, or with null after a reply. */
  receive(command: Command): (errorCode: string | null) => void {
    const arrivedMs = this.#world.nowMs;
    this.#checkUnexplained();
    if (command.kind === 'RegisterBroker' || command.kind === 'UnregisterBroker') this.#open.add(command);
    if (command.kind === 'BrokerHeartbeat') {
      const process = this.#world.processOf(command);
      process.wantsShutdown ||= command.wantShutDown;
      process.isFencedOnKafka ||= command.wantFence;
      for (const directory of command.offlineLogDirs) process.failedDirectories.add(directory);
      if (this.#isActive() && this.#hasSessionEnded(command.brokerId)) process.isFencedOnKafka = true;
    }
    return (errorCode) => {
      if (errorCode !== 'OUTCOME_UNKNOWN') this.#open.delete(command);
      if (errorCode === null && (command.kind === 'BrokerHeartbeat' || command.kind === 'RegisterBroker'))
        this.#noteAccepted(command.brokerId, arrivedMs);
    };
  }

  /** A broker that is not fenced after a heartbeat is not fenced on Kafka either. */
  #noteAccepted(brokerId: number, arrivedMs: number): void {
    this.#heardMs.set(brokerId, Math.max(arrivedMs, this.#heardMs.get(brokerId) ?? 0));
    const broker = this.#state?.brokers.get(brokerId);
    if (broker?.fenced === false && this.#state?.openTransactionOffset === null && this.#isActive())
      this.#world.processOf(broker).isFencedOnKafka = false;
  }

  #checkRecord(written: MetadataRecord, state: MetadataState): void {
    if (written.kind === 'BrokerRegistrationChange' && written.fenced === true)
      this.#unexplained.delete(written.brokerId);
    if (written.kind !== 'PartitionChange' && written.kind !== 'PartitionChanges') return;
    for (const record of singlesOf(written))
      if (record.kind === 'PartitionChange' && record.leader === NO_LEADER) this.#checkRemoval(record, state);
  }

  #checkRemoval(record: PartitionChangeRecord, state: MetadataState): void {
    const topic = state.topics.byId(record.topicId);
    if (topic === undefined) return;
    const before = partitionView(state.partitions, topic.rowOf(record.partition), record.partition);
    const { leader, isr } = before;
    if (leader === NO_LEADER) return;
    this.#world.counters.add('invariant.M38: a partition loses its leader');
    const what = `${topic.name}-${record.partition} (ISR ${isr}) loses its leader ${leader}`;
    const replicas = record.replicas ?? before.replicas;
    const after = { ...before, replicas, directories: record.directories ?? before.directories };
    const mayBeUnclean = effectiveTopicConfig(state, topic.name, 'unclean.leader.election.enable') === 'true';
    const successor = candidatesOf(after, mayBeUnclean).find((id) => this.#canLead(id, after, state));
    if (successor !== undefined) this.#world.fail(`${what}, but Kafka would elect ${successor}`);
    const broker = state.brokers.get(leader);
    if (broker === undefined || !this.#hasReplica(broker, after) || this.#hasLeft(broker)) return;
    const why = `${what}, ${Math.round(this.#silentMs(leader))} ms into its session`;
    if (state.brokers.clusterKind() === 'kafka') this.#world.fail(why);
    else if (!broker.fenced) this.#unexplained.set(leader, { record, what: `${why}, and that is not fenced` });
  }

  /** Commands arrive between two batches. A unit that was rolled back has left its partition a leader. */
  #checkUnexplained(): void {
    const state = this.#state;
    if (this.#unexplained.size === 0 || state === null || state.openTransactionOffset !== null) return;
    for (const { record, what } of this.#isActive() ? this.#unexplained.values() : []) {
      const row = state.topics.byId(record.topicId)?.rowOf(record.partition);
      if (row !== undefined && state.partitions.leaderOf(row) === NO_LEADER) this.#world.fail(what);
    }
    this.#unexplained.clear();
  }

  #canLead(brokerId: number, partition: PartitionView, { brokers }: MetadataState): boolean {
    const broker = brokers.get(brokerId);
    return (
      broker !== undefined &&
      brokers.isActive(brokerId) &&
      this.#hasReplica(broker, partition) &&
      !this.#hasLeft(broker)
    );
  }

  /** Whether the broker is a replica, in a directory that has not failed. */
  #hasReplica(broker: BrokerRegistration, { replicas, directories }: PartitionView): boolean {
    const directory = directories[replicas.indexOf(broker.brokerId)];
    if (directory === undefined) return false;
    const { failedDirectories } = this.#world.processOf(broker);
    const online = broker.logDirs.filter((each) => !failedDirectories.has(each));
    if (online.length === 0 && broker.logDirs.length > 0) return false;
    const registersWithout = (command: Command): boolean =>
      command.kind === 'RegisterBroker' &&
      command.brokerId === broker.brokerId &&
      !isDirectoryOnline(command.logDirs, directory);
    return isDirectoryOnline(online, directory) && ![...this.#open].some(registersWithout);
  }

  /** A new process with the broker's id counts too: Kafka drops the markers for the dead one. */
  #hasLeft(broker: BrokerRegistration): boolean {
    const { wantsShutdown, isFencedOnKafka } = this.#world.processOf(broker);
    const removes = (command: Command): boolean =>
      (command.kind === 'UnregisterBroker' && command.brokerId === broker.brokerId) ||
      (command.kind === 'RegisterBroker' &&
        command.brokerId === broker.brokerId &&
        command.incarnationId !== broker.incarnationId);
    return wantsShutdown || isFencedOnKafka || this.#hasSessionEnded(broker.brokerId) || [...this.#open].some(removes);
  }

  #hasSessionEnded(brokerId: number): boolean {
    return this.#silentMs(brokerId) >= this.#sessionMs - ROUNDING_MS;
  }

  #silentMs(brokerId: number): number {
    return this.#world.nowMs - Math.max(this.#activatedMs, this.#heardMs.get(brokerId) ?? 0);
  }
}

/** The replicas that Kafka's controller tries in the record that removes the leader. */
function candidatesOf({ leader, replicas, isr, elr }: PartitionView, mayBeUnclean: boolean): readonly number[] {
  const others = (ids: readonly number[]): readonly number[] => ids.filter((id) => id !== leader);
  if (mayBeUnclean) return others(replicas);
  return others(isr).length > 0 ? others(isr) : elr;
}
