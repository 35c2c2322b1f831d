/**
 * The context of a decision, for tests that call one module. Nothing happens by itself: a test sets each record, report
 * and millisecond. `reporting-nodes.ts` runs the whole controller instead.
 */

import { must } from '../../../../src/base/assert.ts';
import { ONE_UUID } from '../../../../src/base/uuid.ts';
import type { ControllerContext, Decision } from '../../../../src/controller/operations/context.ts';
import type { SickBrokers } from '../../../../src/controller/operations/sickness/sick-brokers.ts';
import type { SickCase } from '../../../../src/controller/operations/sickness/sick-case.ts';
import type { Finding } from '../../../../src/controller/operations/sickness/symptoms.ts';
import type { WatchReport } from '../../../../src/controller/operations/sickness/watch-report.ts';
import { type ControllerOptions, resolveControllerOptions } from '../../../../src/controller/options.ts';
import type { Now } from '../../../../src/controller/outcome.ts';
import type { BrokerRegistration } from '../../../../src/metadata/brokers.ts';
import { MetadataState } from '../../../../src/metadata/metadata-state.ts';
import { type MetadataRecord, type PartitionRecord, totalOffsetSpan } from '../../../../src/metadata/records.ts';
import { partitionRecord, registerRecord, registrationChange } from '../../../fixtures/records.ts';
import { kafkaFeatures, named } from '../../requests.ts';
import { termContext } from '../../term-context.ts';
import { append, report } from './evidence.ts';

export interface SickSceneOptions extends Partial<ControllerOptions> {
  /** How many Kafka brokers there are, from id 1 on. */
  readonly size?: number;
  /** The controller has just become active, and has heard from no broker. */
  readonly isNew?: boolean;
  /** One letter for each broker. Left out: they have no racks. */
  readonly racks?: string;
}

export class SickScene {
  readonly state = new MetadataState({ undo: true, chunkBits: 4 });
  readonly context: ControllerContext;
  readonly sickness: SickBrokers;
  /** Brokers that send neither heartbeats nor fetches while time passes. */
  readonly silent = new Set<number>();
  nowMs = 100_000;
  endOffset = 0;

  /** `partitions`: of the topic t, by default on brokers 1, 2 and 3 and led by the first. The minimum is 2. */
  constructor(
    partitions: readonly Partial<PartitionRecord>[] = [],
    { size = 3, isNew = false, racks, ...given }: SickSceneOptions = {},
  ) {
    const { state } = this;
    const options = resolveControllerOptions({ clusterId: 'test', minInsyncReplicas: 2, ...given });
    this.context = termContext({ state, options }, isNew ? this.nowMs : 0);
    this.sickness = this.context.sickness;
    this.write(...options.bootstrapRecords);
    for (let brokerId = 1; brokerId <= size; brokerId++) this.register(brokerId, 0, racks?.[brokerId - 1]);
    this.addTopic('t', partitions);
    if (!isNew) this.pass(0);
  }

  get now(): Now {
    return { monotonicMs: this.nowMs, wallMs: 1_700_000_000_000 + this.nowMs };
  }

  get decision(): Decision {
    return { now: this.now, nextOffset: this.endOffset, author: null, ...this.context };
  }

  /** For example "2: 2,3": the leader and the ISR of each partition. */
  get layout(): readonly string[] {
    const { partitions } = this.state;
    return Array.from({ length: partitions.rowEnd }, (_, row) => row)
      .filter((row) => partitions.isLive(row))
      .map((row) => {
        const isr = partitions.replicasOf(row).filter((id) => partitions.isInIsr(row, id));
        return `${partitions.leaderOf(row)}: ${isr.toSorted().join()}`;
      });
  }

  broker(brokerId: number): BrokerRegistration {
    return must(this.state.brokers.get(brokerId), 'the broker is registered');
  }

  caseOf(brokerId: number): SickCase {
    return must(this.sickness.caseOf(brokerId), 'the broker is sick');
  }

  write(...records: readonly MetadataRecord[]): void {
    for (const record of records) {
      this.state.apply(record, this.endOffset);
      this.endOffset += totalOffsetSpan([record]);
    }
  }

  register(brokerId: number, brokerEpoch: number, rack: string | null = null): void {
    this.write(registerRecord({ brokerId, brokerEpoch, rack, fenced: false, features: kafkaFeatures() }));
  }

  addTopic(name: string, partitions: readonly Partial<PartitionRecord>[]): void {
    const topicId = name === 't' ? ONE_UUID : named(name);
    this.write(
      { kind: 'Topic', name, topicId },
      ...partitions.map((fields, partition) => partitionRecord({ topicId, partition, ...fields })),
    );
  }

  setConfig(name: string, value: string): void {
    this.write({ kind: 'Config', resourceType: 'BROKER', resourceName: '', name, value });
  }

  /** Changes no partition. */
  fence(brokerId: number): void {
    this.write(registrationChange({ brokerId, fenced: true }));
  }

  /** Its node has seen the process end. */
  crash(brokerId: number): void {
    const { context, state, nowMs } = this;
    this.write(registrationChange({ brokerId, logDirs: [named('disk')] }));
    context.crashes.activate(state.brokers, nowMs);
    context.crashes.note(
      { kind: 'processEnded', brokerId, directories: [named('disk')] },
      state.brokers,
      this.endOffset,
      nowMs,
    );
    context.crashes.takeCrash(nowMs);
  }

  beginShutdown(brokerId: number): void {
    this.write(registrationChange({ brokerId, inControlledShutdown: true }));
  }

  /** At the end of this time, each broker that is not silent sends a heartbeat. */
  pass(ms: number): void {
    this.nowMs += ms;
    for (const { brokerId } of this.state.brokers.all())
      if (!this.silent.has(brokerId)) this.context.sessions.touch(brokerId, this.nowMs);
  }

  /** The reports arrive together, and are examined. */
  examine(...reports: readonly WatchReport[]): void {
    this.store(...reports);
    this.sickness.examine(this.now);
  }

  /** The reports become known, but no case changes. */
  store(...reports: readonly WatchReport[]): void {
    for (const each of reports) this.sickness.reports.note(each, 1_000, this.nowMs);
  }

  /** Sidelines a broker with this finding, which holds until the next examination. Its node can lock clients out. */
  sideline(found: Finding): SickCase {
    this.examine(report(found.brokerId, { disks: [append(3_000)] }));
    this.store(report(found.brokerId, { canLockOut: true }));
    const sick = this.caseOf(found.brokerId);
    // Any symptom of a recovering broker counts at once.
    sick.treat({ stage: 'RECOVERING', stayWellMs: 5_000 });
    sick.update(found, 1, this.now);
    return sick;
  }
}
