/** Invariants on brokers: how they register, are fenced and leave. */

import type { NodeId } from '../../../src/base/ids.ts';
import type { BrokerCommand } from '../../../src/client/core/broker-events.ts';
import type { BrokerRegistration } from '../../../src/metadata/brokers.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { MetadataRecord, RegisterBrokerRecord } from '../../../src/metadata/records.ts';
import type { BrokerHeartbeatCommand, RegisterBrokerCommand } from '../../../src/schema/commands/commands.ts';
import type { CrashEvidence } from './crash-evidence.ts';
import {
  allPartitions,
  type CompletedCommand,
  Oracle,
  type PlacedRecord,
  type ReceivedCommand,
  RecordOracle,
  Violation,
} from './oracle.ts';

/** The last accepted heartbeat of a broker: its controller, its time, and the broker's incarnation. */
interface Contact {
  readonly controller: number;
  readonly brokerEpoch: number;
  readonly receivedMs: number;
}

/** The current registration of a broker id, the controller that wrote it, and when it was committed. */
interface Successor {
  readonly brokerEpoch: number;
  readonly controller: number | null;
  readonly committedMs: number;
}

/** A heartbeat that asks for fencing or shutdown, and whose effect may still be committed. */
interface FenceRequest {
  readonly controller: number;
  readonly brokerEpoch: number;
  /** When it failed or its controller died; Infinity: it is still waiting. */
  endedMs: number;
}

/** How much slower than true time a controller's clock may run. */
const SLOWEST_CLOCK = 0.94;

/**
 * M10, and the part of M9 which says that a living incarnation is not replaced. Compares the committed log with the
 * brokers' messages.
 */
export class BrokerLifecycleOrder extends RecordOracle<{
  readonly now: () => number;
  readonly sessionMs: number;
  readonly leaderOf: (epoch: number) => number | null;
  readonly ledSinceMs: (epoch: number) => number;
  readonly isInTransaction: (controller: number) => boolean;
  readonly evidence: Pick<CrashEvidence, 'provesCrash'>;
}> {
  readonly id = 'M10';
  readonly invariant =
    'a broker is unfenced only when it has its registration, fenced only on evidence of a crash, after its session or at its request, and sent away only when nobody needs it';
  /** The highest offset that each incarnation reported as applied, by broker epoch. */
  readonly #applied = new Map<number, number>();
  readonly #contacts = new Map<number, Contact>();
  /** The latest heartbeats whose answer was "not fenced". */
  readonly #lifeSigns = new Map<number, Contact>();
  /** Heartbeats that arrived during a transaction, by number. That may be a fencing which was decided earlier. */
  readonly #duringTransaction = new Set<number>();
  readonly #newest = new Map<number, Successor>();
  /** By the number of the question. */
  readonly #fenceRequests = new Map<number, FenceRequest>();
  /** Incarnations that asked to shut down. */
  readonly #leaving = new Set<number>();
  /** Directories that each incarnation reported as lost. Without a directory, a broker cannot serve. */
  readonly #lost = new Map<number, ReadonlySet<string>>();
  readonly #previousEpochs = new Map<string, number | null>();
  /** By incarnation. */
  readonly #registrations = new Map<string, RegisterBrokerCommand>();
  /** Incarnations that were told to shut down, by broker epoch. */
  readonly #sentAway = new Set<number>();
  /** The offset at which an incarnation's shutdown was committed. */
  readonly #shutdowns = new Map<number, number>();
  /**
   * Incarnations that were fenced during their shutdown before the other brokers knew. This must not be the reason to
   * tell them to stop.
   */
  readonly #leftEarly = new Map<number, number>();

  readonly #dead = new Set<number>();

  override brokerDied(brokerEpoch: number): void {
    this.#dead.add(brokerEpoch);
  }

  override died(node: NodeId): void {
    for (const request of this.#fenceRequests.values())
      if (request.controller === node) request.endedMs = Math.min(request.endedMs, this.given.now());
  }

  override asked({ number, controller, command }: ReceivedCommand): void {
    if (command.kind === 'RegisterBroker') {
      this.#previousEpochs.set(command.incarnationId, command.previousBrokerEpoch);
      this.#registrations.set(command.incarnationId, command);
    }
    if (command.kind !== 'BrokerHeartbeat') return;
    if (this.given.isInTransaction(controller)) this.#duringTransaction.add(number);
    if (command.wantFence || command.wantShutDown)
      this.#fenceRequests.set(number, {
        controller,
        brokerEpoch: command.brokerEpoch,
        endedMs: Number.POSITIVE_INFINITY,
      });
    if (command.wantShutDown) this.#leaving.add(command.brokerEpoch);
    if (command.offlineLogDirs.length > 0) this.#lost.set(command.brokerEpoch, new Set(command.offlineLogDirs));
    const applied = this.#applied.get(command.brokerEpoch) ?? 0;
    this.#applied.set(command.brokerEpoch, Math.max(applied, command.metadataEndOffset));
  }

  override completed({ number, command, result, controller, receivedMs }: CompletedCommand): void {
    const request = this.#fenceRequests.get(number);
    // A reply follows the commit of the request's records.
    if (result.kind === 'reply') this.#fenceRequests.delete(number);
    else if (request !== undefined) request.endedMs = this.given.now();
    if (command.kind !== 'BrokerHeartbeat' || result.kind !== 'reply' || result.reply.kind !== 'BrokerHeartbeat')
      return;
    this.#checkIncarnation(command, controller, receivedMs);
    if (result.reply.shouldShutDown) this.#checkShutdownReply(command, controller, receivedMs);
    const contact = { controller, brokerEpoch: command.brokerEpoch, receivedMs };
    this.#contacts.set(command.brokerId, contact);
    if (!result.reply.isFenced && !this.#duringTransaction.has(number)) this.#lifeSigns.set(command.brokerId, contact);
  }

  override before({ record, epoch }: PlacedRecord, state: MetadataState): void {
    if (record.kind === 'RegisterBroker') {
      this.#checkContent(record);
      const existing = state.brokers.get(record.brokerId);
      if (existing !== undefined && existing.incarnationId !== record.incarnationId) {
        this.#checkReplacement(existing, record.incarnationId, epoch);
      }
    }
    if (record.kind !== 'BrokerRegistrationChange') return;
    const broker = state.brokers.get(record.brokerId);
    if (broker === undefined) return;
    if (record.fenced === false && broker.fenced) this.#checkUnfencing(broker);
    if (record.fenced === true && !broker.fenced) this.#checkFencing(broker, epoch, state);
    if (record.fenced === true && broker.inControlledShutdown && !this.#othersKnow(broker, state)) {
      if (!this.given.evidence.provesCrash(epoch, broker, this.#lastHeardMs(broker, epoch)))
        this.#leftEarly.set(broker.brokerEpoch, this.given.now());
    }
  }

  override after({ record, offset, epoch }: PlacedRecord): void {
    if (record.kind === 'RegisterBroker') {
      const controller = this.given.leaderOf(epoch);
      this.#newest.set(record.brokerId, { brokerEpoch: record.brokerEpoch, controller, committedMs: this.given.now() });
    }
    if (record.kind !== 'BrokerRegistrationChange' || record.inControlledShutdown !== true) return;
    if (!this.#shutdowns.has(record.brokerEpoch)) this.#shutdowns.set(record.brokerEpoch, offset + 1);
  }

  /**
   * A simulated broker always reports the same data. If a change of features rewrites its registration, lost
   * directories are left out.
   */
  #checkContent(record: RegisterBrokerRecord): void {
    const asked = this.#registrations.get(record.incarnationId);
    if (asked === undefined) return;
    const lost = this.#lost.get(record.brokerEpoch);
    const reported = ({ brokerId, rack, listeners, logDirs }: RegisterBrokerRecord | RegisterBrokerCommand): string =>
      JSON.stringify({ brokerId, rack, listeners, logDirs: logDirs.filter((directory) => !lost?.has(directory)) });
    if (reported(asked) === reported(record)) return;
    const invariant = 'a registration is what its broker said of itself';
    throw new Violation('M9', invariant, `asked for ${reported(asked)}; committed is ${reported(record)}`);
  }

  #checkUnfencing(broker: BrokerRegistration): void {
    this.countCheck('M10: a broker is unfenced');
    const applied = this.#applied.get(broker.brokerEpoch) ?? 0;
    if (applied > broker.registrationOffset) return;
    this.fail(
      `broker ${broker.brokerId} is unfenced; it has applied up to ${applied}, its registration is at ${broker.registrationOffset}`,
    );
  }

  /** Time passes between decision and commit, so the broker had been silent for less than this. */
  #checkFencing(broker: BrokerRegistration, epoch: number, state: MetadataState): void {
    const { brokerId, brokerEpoch, inControlledShutdown, logDirs } = broker;
    if (inControlledShutdown || this.#hasRequestedFencing(brokerEpoch, epoch)) return;
    const lost = this.#lost.get(brokerEpoch);
    if (lost !== undefined && logDirs.every((directory) => lost.has(directory))) return;
    const heardMs = this.#lastHeardMs(broker, epoch);
    const silentMs = this.given.now() - heardMs;
    this.countCheck('M10: a silent broker is fenced');
    if (silentMs >= this.given.sessionMs * SLOWEST_CLOCK) return;
    if (this.given.evidence.provesCrash(epoch, broker, heardMs, state.brokers.active())) return;
    this.fail(`broker ${brokerId} is fenced ${silentMs.toFixed(1)} ms into its session, without evidence of a crash`);
  }

  /** Whether the leader of this epoch may have acted on a request of the broker. */
  #hasRequestedFencing(brokerEpoch: number, epoch: number): boolean {
    const [leader, sinceMs] = [this.given.leaderOf(epoch), this.given.ledSinceMs(epoch)];
    return [...this.#fenceRequests.values()].some(
      (request) => request.brokerEpoch === brokerEpoch && request.controller === leader && request.endedMs >= sinceMs,
    );
  }

  /** The earliest time at which the broker's session may have begun at the leader of this epoch. */
  #lastHeardMs({ brokerId, brokerEpoch }: BrokerRegistration, epoch: number): number {
    const sign = this.#lifeSigns.get(brokerId);
    const isHeard = sign?.brokerEpoch === brokerEpoch && sign.controller === this.given.leaderOf(epoch);
    return Math.max(this.given.ledSinceMs(epoch), isHeard ? sign.receivedMs : 0);
  }

  /** A controller that has registered a newer incarnation must reject heartbeats of the older one. */
  #checkIncarnation({ brokerId, brokerEpoch }: BrokerHeartbeatCommand, controller: number, receivedMs: number): void {
    const newest = this.#newest.get(brokerId);
    if (newest === undefined || newest.controller !== controller || newest.committedMs > receivedMs) return;
    if (brokerEpoch >= newest.brokerEpoch) return;
    const what = `broker ${brokerId}, ${brokerEpoch}, is heard; ${newest.brokerEpoch} is registered since ${newest.committedMs.toFixed(1)} ms`;
    throw new Violation('M9', 'a broker is heard only as the incarnation that is registered', what);
  }

  #othersKnow(leaving: BrokerRegistration, state: MetadataState): boolean {
    const needed = this.#shutdowns.get(leaving.brokerEpoch) ?? 0;
    return state.brokers
      .active()
      .every(
        (broker) => broker.brokerId === leaving.brokerId || (this.#applied.get(broker.brokerEpoch) ?? 0) >= needed,
      );
  }

  /**
   * If the broker was fenced after this heartbeat arrived, the heartbeat caused that. Its session cannot have expired
   * before.
   */
  #checkShutdownReply(command: BrokerHeartbeatCommand, controller: number, receivedMs: number): void {
    this.#sentAway.add(command.brokerEpoch);
    const leftMs = this.#leftEarly.get(command.brokerEpoch);
    const last = this.#contacts.get(command.brokerId);
    if (leftMs === undefined || leftMs < receivedMs || last?.controller !== controller) return;
    const wasLive = leftMs - last.receivedMs < this.given.sessionMs * SLOWEST_CLOCK;
    if (wasLive && !this.#dead.has(last.brokerEpoch) && last.brokerEpoch === command.brokerEpoch) {
      this.fail(`broker ${command.brokerId} is told to go before all active brokers know of its shutdown`);
    }
  }

  #checkReplacement(existing: BrokerRegistration, newcomer: string, epoch: number): void {
    const contact = this.#contacts.get(existing.brokerId);
    if (contact === undefined || contact.brokerEpoch !== existing.brokerEpoch) return;
    // A controller that is elected again has forgotten earlier heartbeats.
    const isBySameController =
      contact.controller === this.given.leaderOf(epoch) && contact.receivedMs >= this.given.ledSinceMs(epoch);
    const silentMs = this.given.now() - contact.receivedMs;
    if (!isBySameController || silentMs >= this.given.sessionMs * SLOWEST_CLOCK) return;
    // A broker is told to stop after the commit, maybe together with later changes.
    const isSentAway =
      this.#sentAway.has(existing.brokerEpoch) || (existing.fenced && this.#leaving.has(existing.brokerEpoch));
    const isOver =
      existing.inControlledShutdown ||
      isSentAway ||
      (existing.fenced && this.#previousEpochs.get(newcomer) === existing.brokerEpoch);
    if (isOver || this.#dead.has(existing.brokerEpoch)) return;
    if (this.given.evidence.provesCrash(epoch, existing, contact.receivedMs)) return;
    throw new Violation(
      'M9',
      'another incarnation of a broker registers only when the one before is gone',
      `broker ${existing.brokerId} is registered as ${newcomer}; ${existing.incarnationId} was heard ${silentMs.toFixed(1)} ms ago`,
    );
  }
}

/** M11 for brokers, and the part of M14 on deleted topics: nothing of a removed broker or topic remains. */
export class Departures extends RecordOracle {
  readonly id = 'M11';
  readonly invariant = 'a broker that goes leads nothing from then on, and is in no ISR beside others';
  /** For the topic that is about to be deleted. */
  #rowsLeft = 0;
  #name = '';

  override before({ record }: PlacedRecord, { topics, partitions }: MetadataState): void {
    if (record.kind !== 'RemoveTopic') return;
    const topic = topics.byId(record.topicId);
    this.#name = topic?.name ?? '';
    this.#rowsLeft = partitions.liveRows - (topic?.partitionCount ?? 0);
  }

  override after({ record }: PlacedRecord, { topics, partitions, configs }: MetadataState): void {
    if (record.kind !== 'RemoveTopic') return;
    this.countCheck('M14: a topic goes');
    const left = [...configs.all()].filter(
      ({ resourceType, resourceName }) => resourceType === 'TOPIC' && resourceName === this.#name,
    );
    if (partitions.liveRows === this.#rowsLeft && left.length === 0 && topics.byName(this.#name) === undefined) return;
    const what = `${this.#name} is deleted; ${partitions.liveRows - this.#rowsLeft} partitions and ${left.length} lists of settings stay`;
    throw new Violation('M14', 'a topic goes with its partitions, its settings and its name', what);
  }

  override unit(records: readonly MetadataRecord[], state: MetadataState): void {
    for (const record of records) if (isDeparture(record)) this.#checkGone(record.brokerId, state);
  }

  #checkGone(broker: number, state: MetadataState): void {
    const { brokers, partitions } = state;
    const registration = brokers.get(broker);
    // The broker may have returned in the same transaction.
    if (registration !== undefined && !registration.fenced && !registration.inControlledShutdown) return;
    this.countCheck('M11: a broker goes');
    for (const { topic, partition, row } of allPartitions(state)) {
      const leads = partitions.leaderOf(row) === broker;
      const isr = partitions.isrOf(row);
      if (leads || (isr.includes(broker) && isr.length > 1))
        this.fail(`broker ${broker} has gone, and ${leads ? 'leads' : 'is in the ISR of'} ${topic.name}-${partition}`);
    }
  }
}

type Departure = Extract<MetadataRecord, { kind: 'BrokerRegistrationChange' | 'RegisterBroker' | 'UnregisterBroker' }>;

function isDeparture(record: MetadataRecord): record is Departure {
  if (record.kind === 'BrokerRegistrationChange') return record.fenced === true || record.inControlledShutdown === true;
  return record.kind === 'UnregisterBroker' || (record.kind === 'RegisterBroker' && record.fenced);
}

export class ForeignBrokers extends RecordOracle<{ readonly clusterId: string }> {
  readonly id = 'R15';
  readonly invariant = 'no broker of another cluster is ever registered';
  readonly #foreign = new Set<string>();

  override asked({ command }: ReceivedCommand): void {
    if (command.kind === 'RegisterBroker' && command.clusterId !== this.given.clusterId)
      this.#foreign.add(command.incarnationId);
  }

  override before({ record }: PlacedRecord): void {
    if (record.kind !== 'RegisterBroker' || !this.#foreign.has(record.incarnationId)) return;
    this.fail(`broker ${record.brokerId} is registered as ${record.incarnationId}, which belongs to another cluster`);
  }
}

/** Checks the brokers. Other invariants check how controllers react to heartbeats, and rely on these. */
export class CorrectHeartbeats extends Oracle<{ readonly givenTo: (client: NodeId) => number }> {
  readonly id = 'M10';
  readonly invariant = 'a broker claims to have applied only what it was given';

  /** `givenTo` returns the end of the log that a client's present process has received. */
  override brokerSent(broker: NodeId, command: BrokerCommand): void {
    if (command.kind !== 'BrokerHeartbeat') return;
    const given = this.given.givenTo(broker);
    if (command.metadataEndOffset > given)
      this.fail(`broker ${broker} says that it has applied up to ${command.metadataEndOffset}; it was given ${given}`);
  }
}
