/**
 * Brokers and partitions in a state that a test describes, with the context that deciding functions take. A `World`
 * would need many commands to get there, and its periodic work would not let such a state last.
 */

import { must } from '../../../src/base/assert.ts';
import type { ControllerContext, Decision, QueryContext } from '../../../src/controller/context.ts';
import { partitionAt } from '../../../src/controller/lookups.ts';
import { OtherMovers } from '../../../src/controller/operations/healing/other-movers.ts';
import { SickBrokers } from '../../../src/controller/operations/sickness/sick-brokers.ts';
import { type ControllerOptions, resolveControllerOptions } from '../../../src/controller/options.ts';
import type { Outcome } from '../../../src/controller/outcome.ts';
import { AcceptableReplicas } from '../../../src/controller/partitions/acceptable-replicas.ts';
import { replicaLogs } from '../../../src/controller/partitions/log-end-choice.ts';
import { type BrokerRegistration, NATIVE_BROKER_FEATURE } from '../../../src/metadata/brokers.ts';
import { ELR_FEATURE } from '../../../src/metadata/features.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { LogEndFailure, LogEndResult, ReplicaLog } from '../../../src/metadata/partitions/log-end.ts';
import { MIN_EPOCH_INCREASE } from '../../../src/metadata/partitions/restored-partitions.ts';
import {
  type MetadataRecord,
  offsetSpan,
  type PartitionRecord,
  type RegisterBrokerRecord,
} from '../../../src/metadata/records.ts';
import type { Topic } from '../../../src/metadata/topics.ts';
import type { Sickness } from '../../../src/schema/commands/commands.ts';
import { partitionRecord, registerRecord } from '../../fixtures/records.ts';
import { logTo } from '../../fixtures/reported-logs.ts';
import { kafkaFeatures, named } from '../requests.ts';
import { termContext } from '../term-context.ts';

export type Fields = Partial<PartitionRecord>;
/** By broker. A number is an offset in epoch 0. */
export type LogEnds = Readonly<Record<number, number | LogEndResult>>;

/** Broker 1 led last, and all replicas that were complete have stopped uncleanly. This needs ELR. */
export const CRASHED: Fields = { leader: -1, isr: [], lastKnownElr: [1] };
/** Only broker 1 is known to be complete. */
export const LEADERLESS: Fields = { leader: -1, isr: [1] };
/** Before the restore, broker 1 led and broker 2 was in sync. */
export const RESTORED: Fields = {
  leader: -1,
  isr: [],
  lastKnownElr: [1, 2],
  leaderRecoveryState: 'RECOVERING',
  leaderEpoch: MIN_EPOCH_INCREASE,
};
export const NO_LOGIN: LogEndFailure = { reason: 'there is no login', isPermanent: true };
export const TIMED_OUT: LogEndFailure = { reason: 'it timed out', isPermanent: false };
export const UNCLEAN = { uncleanLeaderElection: true } as const;

/** Brokers 1 to 4 are well, unless a list names them. */
export interface Given
  extends Partial<
    Record<'fenced' | 'stopping' | 'unregistered' | 'failedDisk' | 'demoted' | 'sick' | 'sidelined', readonly number[]>
  > {
  /** Left out: the brokers are Kafka's, and can report their log ends. */
  readonly isNative?: boolean;
  readonly hasElr?: boolean;
  readonly options?: Partial<ControllerOptions>;
}

class GivenSickness extends SickBrokers {
  given: Given = {};

  override get sidelinedIds(): readonly number[] {
    return this.given.sidelined ?? [];
  }

  override isSidelined(brokerId: number): boolean {
    return this.sidelinedIds.includes(brokerId);
  }

  override of(brokerId: number): Sickness | null {
    if (!this.isSidelined(brokerId) && !this.given.sick?.includes(brokerId)) return null;
    const stage = this.isSidelined(brokerId) ? 'SIDELINED' : 'REPORTED';
    return { symptom: 'DISK_HUNG', stage, sinceTimestampMs: 0, seen: [], done: '', remedy: 'Check its disk.' };
  }
}

export class Scene {
  readonly state = new MetadataState({ chunkBits: 4 });
  readonly otherMovers = new OtherMovers(0);
  nowMs = 0;
  readonly #context: ControllerContext;
  readonly #given: Given;
  #endOffset = 0;

  /** The partitions belong to the topic `t`. By default, each is in sync on brokers 1, 2 and 3. */
  constructor(given: Given = {}, ...partitions: readonly Fields[]) {
    const { state } = this;
    const options = resolveControllerOptions({
      clusterId: 'c',
      requestsLogEnds: true,
      maxBatchOffsets: 64,
      ...given.options,
    });
    const context = termContext({ state, options, otherMovers: this.otherMovers });
    this.#context = { ...context, sickness: Object.assign(new GivenSickness(context, 0), { given }) };
    this.#given = given;
    if (given.hasElr) this.apply({ kind: 'FeatureLevel', name: ELR_FEATURE, level: 1 });
    for (const brokerId of [1, 2, 3, 4]) if (!given.unregistered?.includes(brokerId)) this.register(brokerId);
    for (const brokerId of given.demoted ?? [])
      this.apply({ kind: 'BrokerDemotion', brokerId, demotion: { by: 'OPERATOR', reason: '', sinceTimestampMs: 0 } });
    this.add('t', ...partitions);
  }

  get context(): Decision & QueryContext {
    const now = { monotonicMs: this.nowMs, wallMs: this.nowMs };
    return { ...this.#context, now, nextOffset: this.#endOffset, author: null, isActive: true };
  }

  apply(...records: readonly MetadataRecord[]): this {
    for (const record of records) {
      this.state.apply(record, this.#endOffset);
      this.#endOffset += offsetSpan(record);
    }
    return this;
  }

  /** Applies the records of an outcome, and returns its reply or failure. */
  perform(outcome: Outcome): unknown {
    if (outcome.kind === 'failed') return outcome.failure;
    for (const batch of outcome.kind === 'records' ? [outcome.records] : outcome.steps) this.apply(...batch);
    return outcome.kind === 'records' ? outcome.reply : outcome.reply();
  }

  register(brokerId: number, fields: Partial<RegisterBrokerRecord> = {}): this {
    const { fenced = [], stopping = [], failedDisk = [], isNative } = this.#given;
    return this.apply(
      registerRecord({
        brokerId,
        brokerEpoch: this.#endOffset,
        fenced: fenced.includes(brokerId),
        inControlledShutdown: stopping.includes(brokerId),
        logDirs: failedDisk.includes(brokerId) ? [named(`other disk of ${brokerId}`)] : [],
        features: isNative ? [{ name: NATIVE_BROKER_FEATURE, minVersion: 0, maxVersion: 1 }] : kafkaFeatures(),
        ...fields,
      }),
    );
  }

  /** Creates a topic, or adds partitions to it. */
  add(name: string, ...partitions: readonly Fields[]): this {
    const topicId = named(name);
    if (this.state.topics.byName(name) === undefined) this.apply({ kind: 'Topic', name, topicId });
    for (const fields of partitions) {
      const record = partitionRecord({ topicId, partition: this.topic(name).partitionCount, ...fields });
      this.apply({ ...record, directories: record.replicas.map((brokerId) => named(`disk of ${brokerId}`)) });
    }
    return this;
  }

  remove(name: string): this {
    return this.apply({ kind: 'RemoveTopic', topicId: named(name) });
  }

  /** These brokers report on the first partition of a topic. */
  report(ends: LogEnds, name = 't'): this {
    const { logEnds } = this.#context;
    for (const id of Object.keys(ends))
      logEnds.request(name, this.partition(name), this.broker(Number(id)), this.nowMs);
    this.respond(ends);
    return this;
  }

  /** Sends the queued requests for log ends, and returns their brokers. One that `ends` leaves out never responds. */
  respond(ends: LogEnds = {}): readonly number[] {
    const { logEnds } = this.#context;
    return logEnds.takeRequests().map((request) => {
      const end = ends[request.broker.brokerId];
      const result = typeof end === 'number' ? logTo(end) : end;
      if (result !== undefined)
        logEnds.complete(
          request,
          request.partitions.map(() => result),
          this.nowMs,
        );
      return request.broker.brokerId;
    });
  }

  broker(brokerId: number): BrokerRegistration {
    return must(this.state.brokers.get(brokerId), 'the broker is registered');
  }

  topic(name = 't'): Topic {
    return must(this.state.topics.byName(name), 'the topic exists');
  }

  partition(name = 't', index = 0): PartitionRecord {
    return partitionAt(this.state, this.topic(name), this.topic(name).rowOf(index));
  }

  logs(): readonly ReplicaLog[] {
    return replicaLogs(this.#context, this.partition(), new AcceptableReplicas(this.state, null).accepts);
  }
}

export function times(count: number, fields: Fields = {}): readonly Fields[] {
  return Array.from({ length: count }, () => fields);
}
