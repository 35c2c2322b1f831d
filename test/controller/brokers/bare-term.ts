/**
 * The context of an active controller, for tests that call one of its parts directly. Unlike in `World`, no periodic
 * work runs, and the test writes the records itself. So it can set up any state, and leave a decision unwritten.
 */
import { must } from '../../../src/base/assert.ts';
import type { BrokerEvidence } from '../../../src/base/brokers/broker-evidence.ts';
import { SeededRandom } from '../../../src/base/random.ts';
import type { Uuid } from '../../../src/base/uuid.ts';
import { brokerHeartbeat } from '../../../src/controller/brokers/broker-heartbeat.ts';
import type * as quorum from '../../../src/controller/context.ts';
import { partitionAt } from '../../../src/controller/lookups.ts';
import type { ControllerContext, Decision } from '../../../src/controller/operations/context.ts';
import type { SicknessView } from '../../../src/controller/operations-view.ts';
import type { ControllerOptions } from '../../../src/controller/options.ts';
import type { Now, Outcome, TickOutcome } from '../../../src/controller/outcome.ts';
import type { BrokerRegistration } from '../../../src/metadata/brokers.ts';
import { NATIVE_BROKER_FEATURE } from '../../../src/metadata/brokers.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import {
  type BrokerRegistrationChangeRecord,
  type FeatureRange,
  type MetadataRecord,
  type PartitionRecord,
  totalOffsetSpan,
} from '../../../src/metadata/records.ts';
import type { BrokerHeartbeatCommand } from '../../../src/schema/commands/commands.ts';
import { partitionRecord, registerRecord, registrationChange } from '../../fixtures/records.ts';
import { brokerEpochOf, heartbeat, kafkaFeatures, named } from '../requests.ts';
import { termContext } from '../term-context.ts';
import { activeWorld } from '../world.ts';

export const SESSION_MS = 9_000;

const ALL_WELL: SicknessView = {
  sidelinedIds: [],
  isSidelined: () => false,
  showsSymptom: () => false,
  of: () => null,
  isHeldFenced: () => false,
  hangs: () => false,
  describeGate: () => null,
  reports: { hasResponded: () => false },
  noteHeartbeat: () => {},
  noteArrival: () => {},
  notePromotion: () => {},
};

export class BareTerm {
  readonly state: MetadataState;
  readonly context: ControllerContext;
  nowMs = 1_000_000;
  endOffset: number;

  constructor(brokerIds: readonly number[] = [1, 2, 3], settings: Partial<ControllerOptions> = {}) {
    const { state, options, crashes, endOffset } = activeWorld(settings);
    this.state = state;
    this.endOffset = endOffset;
    this.context = termContext({ state, options, crashes, random: new SeededRandom(1, 'controller') }, this.nowMs);
    for (const brokerId of brokerIds) this.register(brokerId);
  }

  get now(): Now {
    return { monotonicMs: this.nowMs, wallMs: 1_700_000_000_000 + this.nowMs };
  }

  get decision(): Decision {
    return { now: this.now, nextOffset: this.endOffset, author: null, ...this.context };
  }

  write(...records: readonly MetadataRecord[]): void {
    for (const record of records) {
      if (record.kind === 'RemoveTopic') this.context.deletions.note(record.topicId, this.endOffset, this.now);
      this.state.apply(record, this.endOffset);
      this.endOffset += totalOffsetSpan([record]);
    }
  }

  /** Writes the records, and returns the reply or the failure. */
  perform(outcome: Outcome | TickOutcome): unknown {
    if (outcome.kind === 'failed') return outcome.failure;
    for (const records of outcome.kind === 'records' ? [outcome.records] : outcome.steps) this.write(...records);
    return outcome.kind === 'records' ? outcome.reply : outcome.reply();
  }

  /** An unfenced Kafka broker. */
  register(brokerId: number, logDirs: readonly Uuid[] = [named(`disk of ${brokerId}`)]): void {
    this.write(
      registerRecord({ brokerId, brokerEpoch: this.endOffset, fenced: false, features: kafkaFeatures(), logDirs }),
    );
  }

  unregister(brokerId: number): void {
    this.write({ kind: 'UnregisterBroker', brokerId, brokerEpoch: brokerEpochOf(this, brokerId) });
  }

  fence(brokerId: number): void {
    this.change(brokerId, { fenced: true });
  }

  /** By default for the whole cluster. */
  configure(name: string, value: string, resourceName = ''): void {
    this.write({ kind: 'Config', resourceType: 'BROKER', resourceName, name, value });
  }

  create(name: string, partitions: readonly Partial<PartitionRecord>[] = [{}], topicId = named(name)): void {
    this.write({ kind: 'Topic', name, topicId });
    this.write(...partitions.map((fields, partition) => partitionRecord({ topicId, partition, ...fields })));
  }

  createAndDelete(name: string, partitions: readonly Partial<PartitionRecord>[] = [{}]): void {
    this.create(name, partitions);
    this.write({ kind: 'RemoveTopic', topicId: named(name) });
  }

  registerNative(brokerId: number, features: readonly FeatureRange[] = []): void {
    const native = { name: NATIVE_BROKER_FEATURE, minVersion: 0, maxVersion: 1 };
    this.write(
      registerRecord({ brokerId, brokerEpoch: this.endOffset, fenced: false, features: [native, ...features] }),
    );
  }

  change(brokerId: number, fields: Partial<BrokerRegistrationChangeRecord>): void {
    this.write(registrationChange({ brokerId, brokerEpoch: brokerEpochOf(this, brokerId), ...fields }));
  }

  broker(brokerId: number): BrokerRegistration {
    return must(this.state.brokers.get(brokerId), 'the broker is registered');
  }

  partitionsOf(name: string): readonly PartitionRecord[] {
    const topic = must(this.state.topics.byName(name), 'the topic exists');
    return Array.from({ length: topic.partitionCount }, (_, at) => partitionAt(this.state, topic, topic.rowOf(at)));
  }

  /** The context of a decision or a query, in which all brokers are well, except for what `sickness` says. */
  view(sickness: Partial<SicknessView> = {}): quorum.Decision & quorum.QueryContext {
    return { ...this.decision, isActive: true, sickness: { ...ALL_WELL, ...sickness } };
  }

  /** Returns the reply. */
  beat(brokerId: number, fields: Partial<BrokerHeartbeatCommand> = {}): unknown {
    return this.perform(brokerHeartbeat(this.decision, heartbeat(this, brokerId, fields)));
  }

  note(evidence: BrokerEvidence): void {
    this.context.crashes.note(evidence, this.state.brokers, this.endOffset, this.nowMs);
  }

  /** Its supervisor reports that the broker's process has ended. */
  endProcess(brokerId: number): void {
    this.note({ kind: 'processEnded', brokerId, directories: this.broker(brokerId).logDirs });
  }
}
