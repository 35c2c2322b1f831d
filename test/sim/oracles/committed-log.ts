/** A committed log for tests, with functions for its records, questions and answers. */

import { SeededRandom } from '../../../src/base/random.ts';
import { randomUuid, type Uuid } from '../../../src/base/uuid.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { MetadataRecord, PartitionChangeRecord, PartitionRecord } from '../../../src/metadata/records.ts';
import type { BrokerHeartbeatCommand, Reply } from '../../../src/schema/commands/commands.ts';
import type { CommandResult } from '../../../src/schema/descriptions.ts';
import {
  partitionChange as changeRecord,
  heartbeatCommand,
  partitionRecord,
  registerCommand,
  registerRecord,
} from '../../fixtures/records.ts';
import type { CompletedCommand, ReceivedCommand, RecordOracle } from './oracle.ts';

const random = new SeededRandom(1, 'record oracles');
export const uuid = (): Uuid => randomUuid(random);
export const TOPIC = uuid();
export const DIRECTORIES = [uuid(), uuid(), uuid(), uuid()];
export const INCARNATIONS = [uuid(), uuid(), uuid(), uuid()];

/** A committed log that a test writes, checked by some invariants. */
export class CommittedLog {
  readonly state = new MetadataState();
  readonly #oracles: readonly Partial<RecordOracle<unknown>>[];
  nowMs = 0;
  offset = 0;

  constructor(...oracles: Partial<RecordOracle<unknown>>[]) {
    this.#oracles = oracles;
  }

  /** Commits the records as one batch. */
  commit(...records: MetadataRecord[]): void {
    const unitStart = this.offset;
    for (const record of records) {
      const placed = { record, offset: this.offset, epoch: 1, appendTimeMs: this.nowMs, unitStart };
      for (const oracle of this.#oracles) oracle.before?.(placed, this.state);
      this.state.apply(record, this.offset++);
      for (const oracle of this.#oracles) oracle.after?.(placed, this.state);
    }
    for (const oracle of this.#oracles) oracle.unit?.(records, this.state);
  }

  /** Registers a broker and unfences it. */
  broker(id: number, rack = `rack-${id % 2}`): void {
    this.commit(register(id, this.offset, { rack }));
    this.commit(change(id, this.offset - 1, { fenced: false }));
  }

  unregistration(brokerId: number): MetadataRecord {
    return { kind: 'UnregisterBroker', brokerId, brokerEpoch: this.state.brokers.get(brokerId)?.brokerEpoch ?? -1 };
  }

  /** Creates brokers 1, 2 and 3, and a topic with one partition on them. */
  topic(partition: Partial<PartitionRecord> = {}): void {
    for (const id of [1, 2, 3]) this.broker(id);
    this.commit({ kind: 'Topic', name: 't', topicId: TOPIC }, newPartition(partition));
  }
}

export function register(
  id: number,
  epoch: number,
  others: { rack?: string; incarnation?: number; logDirs?: readonly Uuid[] } = {},
): MetadataRecord {
  return registerRecord({
    brokerId: id,
    incarnationId: INCARNATIONS[others.incarnation ?? id] as Uuid,
    brokerEpoch: epoch,
    rack: others.rack ?? null,
    logDirs: others.logDirs ?? [DIRECTORIES[id] as Uuid],
  });
}

export function change(
  brokerId: number,
  brokerEpoch: number,
  to: { fenced?: boolean; leaving?: true; logDirs?: readonly Uuid[] },
): MetadataRecord {
  return {
    kind: 'BrokerRegistrationChange',
    brokerId,
    brokerEpoch,
    fenced: to.fenced ?? null,
    inControlledShutdown: to.leaving ?? null,
    logDirs: to.logDirs ?? null,
    cordonedLogDirs: [],
  };
}

export function newPartition(others: Partial<PartitionRecord> = {}): PartitionRecord {
  const replicas = others.replicas ?? [1, 2, 3];
  return partitionRecord({
    topicId: TOPIC,
    replicas,
    directories: replicas.map((id) => DIRECTORIES[id] as Uuid),
    ...others,
  });
}

export function partitionChange(to: Partial<PartitionChangeRecord>): PartitionChangeRecord {
  return changeRecord({ topicId: TOPIC, ...to });
}

let asked = 0;
export function receivedCommand(command: ReceivedCommand['command'], receivedMs = 0, controller = 1): ReceivedCommand {
  return { number: ++asked, client: 201, controller, command, receivedMs };
}

export function completedCommand(
  from: ReceivedCommand,
  result: CommandResult,
  completedMs = from.receivedMs,
): CompletedCommand {
  return { ...from, result, completedMs };
}

/** A command that was answered at once. */
export function replied(command: ReceivedCommand['command'], reply: Reply, atMs = 0): CompletedCommand {
  return completedCommand(receivedCommand(command, atMs), { kind: 'reply', reply });
}

export function heartbeat(brokerId: number, brokerEpoch: number, metadataEndOffset: number): BrokerHeartbeatCommand {
  return heartbeatCommand({ brokerId, brokerEpoch, metadataEndOffset });
}

export function registration(
  id: number,
  incarnation = id,
): Extract<ReceivedCommand['command'], { kind: 'RegisterBroker' }> {
  return registerCommand({ clusterId: 'ours', brokerId: id, incarnationId: INCARNATIONS[incarnation] as Uuid });
}
