/** Kafka commits records that break the rules of Quorate's own log. Every node reads them, and reaches one state. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { epoch, offset } from '../../../src/base/ids.ts';
import { ZERO_UUID } from '../../../src/base/uuid.ts';
import { formatDirectory } from '../../../src/engine/storage/format.ts';
import { snapshotPath } from '../../../src/engine/storage/layout.ts';
import { replayDirectory } from '../../../src/engine/storage/replayed-directory.ts';
import { imageHash } from '../../../src/metadata/image-hash.ts';
import { type PartitionView, partitionsOf } from '../../../src/metadata/image-readers.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { PartitionChangeRecord, PartitionRecord, SingleRecord } from '../../../src/metadata/records.ts';
import type { ReplayedLog } from '../../../src/migration/follower/kafka-replayer.ts';
import { adoptionRequest } from '../../../src/migration/kafka-files/kafka-adoption.ts';
import { readKafkaLog, readKafkaMetadata, splitKafkaLog } from '../../../src/migration/kafka-files/kafka-metadata.ts';
import { recordEncoder } from '../../../src/net/kafka/log/records.ts';
import { WireWriter } from '../../../src/net/kafka/wire/writer.ts';
import { MemoryDisk } from '../../engine/storage/memory-disk.ts';
import { bytesOf, type RecordValue, snapshot, uuidOf } from '../follower/core/kafka-messages.ts';
import { write } from './kafka-files.ts';
import { adoptedNode, LEVEL, writeKafkaFiles } from './kafka-log-files.ts';

const topicId = uuidOf(7);
const TOPIC: SingleRecord = { kind: 'Topic', name: 'orders', topicId };
const CLEAR_ELR: SingleRecord = { kind: 'ClearElr', topicName: '' };
const FORTY = Array.from({ length: 40 }, (_, n) => n + 1);

function partition(fields: Partial<PartitionRecord>): PartitionRecord {
  const replicas = fields.replicas ?? [4];
  return {
    ...{ kind: 'Partition', topicId, partition: 0, replicas, isr: replicas, leader: replicas[0] ?? -1 },
    ...{ leaderEpoch: 0, partitionEpoch: 0, leaderRecoveryState: 'RECOVERED', elr: [], lastKnownElr: [] },
    ...{ addingReplicas: [], removingReplicas: [], directories: replicas.map(() => ZERO_UUID), ...fields },
  };
}

function change(fields: Partial<PartitionChangeRecord>): PartitionChangeRecord {
  return {
    ...{ kind: 'PartitionChange', topicId, partition: 0, replicas: null, isr: null, leader: null, elr: null },
    ...{ lastKnownElr: null, addingReplicas: null, removingReplicas: null, leaderRecoveryState: null },
    ...{ directories: null, ...fields },
  };
}

/** Kafka's files with this log. `covered`: the records of a snapshot, and the offset at which it ends. */
function kafkaFiles(log: readonly SingleRecord[], covered?: readonly [SingleRecord[], number]): MemoryDisk {
  const disk = new MemoryDisk();
  const entries = log.map((record) => ({ epoch: 1, record }));
  writeKafkaFiles(disk, 1, entries);
  if (covered === undefined) return disk;
  const [records, end] = covered;
  const values = records.map(
    (record): RecordValue =>
      (writer) =>
        recordEncoder(33)(writer, record),
  );
  write(disk, snapshotPath({ offset: offset(end), epoch: epoch(1) }), bytesOf(snapshot(end, 1, values).batches));
  return disk;
}

/** The state of Quorate's controller after the conversion. `committed`: what a stand-in has applied. */
function adopted(kafka: MemoryDisk, committed: ReplayedLog | null = null): MetadataState {
  const disk = new MemoryDisk();
  const { found, base } = splitKafkaLog(kafka, committed, false);
  formatDirectory(disk, adoptionRequest(kafka, found, adoptedNode(1), { directoryId: uuidOf(9), wallMs: 1, base }));
  return replayDirectory(disk).state;
}

/** The state, which must be the same for a take-over at any offset and for a stopped node. */
function stateAfter(...records: readonly SingleRecord[]): MetadataState {
  const log = [LEVEL, ...records];
  const kafka = kafkaFiles(log);
  const { state } = readKafkaMetadata(kafka);
  for (let end = 0; end <= log.length; end++) {
    const committed = end === 0 ? null : readKafkaLog(kafkaFiles(log.slice(0, end)));
    expect(imageHash(adopted(kafka, committed)), `committed up to ${end}`).toEqual(imageHash(state));
  }
  return state;
}

function partitionsIn(state: MetadataState): PartitionView[] {
  return partitionsOf(state, must(state.topics.byId(topicId), 'the topic exists'));
}

function problemAfter(...records: readonly SingleRecord[]): string | undefined {
  return readKafkaLog(kafkaFiles([LEVEL, ...records])).unusable?.problem;
}

describe('a partition', () => {
  const MOVED = [TOPIC, partition({}), change({ replicas: [5], isr: [5], leader: 5, elr: [4] })];

  test('leaves a broker that is no replica out of its ELR', () => {
    expect(partitionsIn(stateAfter(...MOVED))).toMatchObject([{ replicas: [5], isr: [5], leader: 5, elr: [] }]);
  });

  test("has Kafka's epoch after that ELR is cleared or changed", () => {
    expect(partitionsIn(stateAfter(...MOVED, CLEAR_ELR))).toMatchObject([{ partitionEpoch: 2 }]);
    expect(partitionsIn(stateAfter(...MOVED, CLEAR_ELR, CLEAR_ELR))).toMatchObject([{ partitionEpoch: 2 }]);
    expect(partitionsIn(stateAfter(...MOVED, change({ elr: [] })))).toMatchObject([{ partitionEpoch: 2 }]);
  });

  test('has the same state from a snapshot as from the log, whatever lists Kafka has written', async () => {
    const brokers = fc.array(fc.integer({ min: 1, max: 5 }), { maxLength: 4 });
    const maybe = <T>(value: fc.Arbitrary<T>): fc.Arbitrary<T | null> => fc.option(value, { freq: 2 });
    const changes = fc.record({
      replicas: maybe(brokers.map((ids) => [...ids, 1])),
      isr: maybe(brokers),
      elr: maybe(brokers),
    });
    await fc.assert(
      fc.property(fc.array(maybe(changes), { maxLength: 6 }), fc.nat(6), (steps, cut) => {
        const first = partition({ replicas: [1, 2] });
        const log = [TOPIC, first, ...steps.map((step) => (step === null ? CLEAR_ELR : change(step)))];
        // What Kafka's snapshot has after the first steps.
        let { replicas, isr, elr, partitionEpoch } = first;
        const covered = steps.slice(0, cut);
        for (const step of covered) {
          if (step !== null || elr.length > 0) partitionEpoch++;
          [replicas, isr, elr] = [step?.replicas ?? replicas, step?.isr ?? isr, step === null ? [] : (step.elr ?? elr)];
        }
        const records = [LEVEL, TOPIC, partition({ replicas, isr, elr, partitionEpoch, leader: 1 })];
        const withSnapshot = kafkaFiles([LEVEL, ...log], [records, 3 + covered.length]);
        expect(partitionsIn(adopted(withSnapshot))).toEqual(partitionsIn(stateAfter(...log)));
      }),
      { numRuns: 60 },
    );
  });

  test('keeps its directories by position if a change of replicas names none', () => {
    const directories = [uuidOf(1), uuidOf(2)];
    const state = stateAfter(TOPIC, partition({ replicas: [1, 2], directories }), change({ replicas: [2, 1] }));
    expect(partitionsIn(state)).toMatchObject([{ replicas: [2, 1], directories }]);
  });

  test('is read with a duplicate replica, and with a leader outside its ISR', () => {
    const state = stateAfter(TOPIC, partition({ replicas: [1, 2, 2], isr: [2, 9], leader: 1 }));
    expect(partitionsIn(state)).toMatchObject([{ replicas: [1, 2], isr: [1, 2], leader: 1 }]);
  });

  test('takes its leader from the ELR into the ISR, if Kafka has left the ISR empty', () => {
    const elected = [TOPIC, partition({ replicas: [1, 2], isr: [], elr: [1, 2], leader: -1 }), change({ leader: 1 })];
    expect(partitionsIn(stateAfter(...elected))).toMatchObject([{ leader: 1, isr: [1], elr: [2] }]);
  });

  test('may come before those with lower numbers, as in a migration from ZooKeeper', () => {
    const records = [2, 0, 3, 1].map((number) => partition({ partition: number, replicas: [10 + number] }));
    const state = stateAfter({ kind: 'BeginTransaction', name: null }, TOPIC, ...records, { kind: 'EndTransaction' });
    expect(partitionsIn(state).map(({ leader }) => leader)).toEqual([10, 11, 12, 13]);
  });

  test('is never made up', () => {
    expect(problemAfter(TOPIC, partition({ partition: 1 }))).toMatch(
      /offset 2 .*leaves out partition 0 of topic orders/,
    );
  });

  test('with more than 32 replicas is named with its offset and a cure, and is not adopted', () => {
    const log = [LEVEL, TOPIC, partition({}), change({ replicas: FORTY })];
    const message =
      "Kafka's record at offset 3 cannot be used: partition 0 of topic orders has 40 replicas, and Quorate supports " +
      '1 to 32. Reassign the partition, or delete the topic.';
    expect(() => readKafkaMetadata(kafkaFiles(log))).toThrow(message);
    const committed = readKafkaMetadata(kafkaFiles(log.slice(0, 3)));
    const before = imageHash(committed.state);
    expect(() => adopted(kafkaFiles(log), committed)).toThrow(message);
    expect([imageHash(committed.state), committed.translator.unusable]).toEqual([before, null]);
  });

  test('with more than 32 replicas is no obstacle once it is reassigned or deleted', () => {
    const wide = [TOPIC, partition({ replicas: FORTY }), change({ isr: [39, 40], leader: 40 })];
    expect(partitionsIn(stateAfter(...wide, change({ replicas: [38, 39, 40] })))).toMatchObject([
      { replicas: [38, 39, 40], isr: [39, 40], leader: 40, leaderEpoch: 1, partitionEpoch: 2 },
    ]);
    expect(stateAfter(...wide, { kind: 'RemoveTopic', topicId }).topics.size).toBe(0);
  });

  test('of an aborted transaction is no obstacle', () => {
    const begin: SingleRecord = { kind: 'BeginTransaction', name: null };
    const state = stateAfter(begin, TOPIC, partition({ replicas: FORTY }), { kind: 'AbortTransaction', reason: null });
    expect(state.topics.size).toBe(0);
  });
});

test('keeps two topics whose names collide, and the other name stays taken when one is deleted', () => {
  const both = [
    { kind: 'Topic', name: 'a.b', topicId },
    { kind: 'Topic', name: 'a_b', topicId: uuidOf(8) },
  ] as const;
  expect([...stateAfter(...both).topics.all()].map(({ name }) => name).sort()).toEqual(['a.b', 'a_b']);
  expect(stateAfter(...both, { kind: 'RemoveTopic', topicId }).topics.collidingName('a.b')).toBe('a_b');
});

test('drops the configs of a deleted topic in a snapshot, also if the name is used again later', () => {
  const stale: SingleRecord = { kind: 'Config', resourceType: 'TOPIC', resourceName: 'orders', name: 'a', value: '1' };
  const kafka = kafkaFiles([LEVEL, TOPIC, partition({})], [[LEVEL, stale], 1]);
  for (const state of [readKafkaMetadata(kafka).state, adopted(kafka)])
    expect([state.topics.size, [...state.configs.all()]]).toEqual([1, []]);
});

test('leaves -1 out of the last known ELR, and raises the epoch as a later ClearElr does in Kafka', () => {
  const offline = [TOPIC, partition({ isr: [], leader: -1 }), change({ leader: -1, lastKnownElr: [-1] })];
  for (const state of [stateAfter(...offline), stateAfter(...offline, CLEAR_ELR)])
    expect(partitionsOf(state, must(state.topics.byId(topicId), 'it exists'))).toMatchObject([
      { lastKnownElr: [], partitionEpoch: 2 },
    ]);
});

test('leaves brokers that are not replicas out of the lists of a reassignment', () => {
  const state = stateAfter(
    TOPIC,
    partition({ replicas: [4, 5] }),
    change({ addingReplicas: [5, 6], removingReplicas: [7] }),
  );
  expect(partitionsOf(state, must(state.topics.byId(topicId), 'it exists'))).toMatchObject([
    { addingReplicas: [5], removingReplicas: [] },
  ]);
});

test('ignores the removal of what does not exist, and a level of kraft.version', () => {
  const state = stateAfter(
    { kind: 'RemoveDelegationToken', tokenId: 'gone' },
    { kind: 'RemoveUserScramCredential', name: 'gone', mechanism: 'SCRAM-SHA-256' },
    { kind: 'RemoveAccessControlEntry', id: uuidOf(3) },
    { kind: 'UnregisterBroker', brokerId: 1, brokerEpoch: 1 },
    { kind: 'FeatureLevel', name: 'kraft.version', level: 1 },
  );
  expect(imageHash(state)).toEqual(imageHash(stateAfter()));
});

test('keeps an ACL that Kafka has under two ids until both are removed', () => {
  const acl = (id: number): SingleRecord => ({
    ...{ kind: 'AccessControlEntry', id: uuidOf(id), resourceType: 'TOPIC', resourceName: 'orders' },
    ...{ patternType: 'LITERAL', principal: 'User:a', host: '*', operation: 'READ', permissionType: 'DENY' },
  });
  const { acls } = stateAfter(acl(1), acl(2), { kind: 'RemoveAccessControlEntry', id: uuidOf(1) });
  expect(acls.index.of('User:a').flat()).toMatchObject([{ id: uuidOf(2) }]);
});

test.each([Number.POSITIVE_INFINITY, Number.NaN])('reads the quota %s as the highest number', (value) => {
  const entity = [{ type: 'user', name: 'a' }] as const;
  const state = stateAfter({ kind: 'ClientQuota', entity, key: 'request_percentage', value });
  expect([...state.clientQuotas.valuesOf(entity)]).toEqual([['request_percentage', Number.MAX_VALUE]]);
});

test('lets a token expire at the end of its lifetime at the latest', () => {
  const state = stateAfter({
    ...{ kind: 'DelegationToken', tokenId: 't', owner: 'User:a', requester: 'User:a', renewers: [] },
    ...{ issueTimestampMs: 1, expiryTimestampMs: 9, maxTimestampMs: 5 },
  });
  expect(state.delegationTokens.get('t')?.expiryTimestampMs).toBe(5);
});

test.each([-1, -(2 ** 63) + 2 ** 41])('takes a token whose expiry has overflowed to %d as expired', (time) => {
  const token: SingleRecord = {
    ...{ kind: 'DelegationToken', tokenId: 't', owner: 'User:a', requester: 'User:a', renewers: [] },
    ...{ issueTimestampMs: 1, expiryTimestampMs: 2, maxTimestampMs: 5 },
  };
  // Quorate cannot write such a time. It is followed by the token's id and the tags, which take three bytes.
  const overflowed: RecordValue = (writer) => {
    const whole = new WireWriter();
    recordEncoder(33)(whole, token);
    const bytes = Buffer.from(whole.finish());
    bytes.writeBigInt64BE(BigInt(time), bytes.length - 3 - 8);
    for (const byte of new Int8Array(bytes)) writer.int8(byte);
  };
  const kafka = kafkaFiles([LEVEL, token]);
  const values = [(writer: WireWriter) => recordEncoder(33)(writer, LEVEL), overflowed];
  write(kafka, snapshotPath({ offset: offset(2), epoch: epoch(1) }), bytesOf(snapshot(2, 1, values).batches));
  expect(adopted(kafka).delegationTokens.get('t')).toMatchObject({ expiryTimestampMs: 0, maxTimestampMs: 5 });
});

test('names a metadata.version that is too new until it is lowered', () => {
  const raise: SingleRecord = { kind: 'FeatureLevel', name: 'metadata.version', level: 999 };
  expect(problemAfter(raise, TOPIC)).toMatch(/offset 1 .*sets metadata.version to 999/);
  expect(stateAfter(raise, TOPIC, LEVEL).topics.size).toBe(1);
});

test('names a registration that it cannot hold until the broker is unregistered', () => {
  const register: SingleRecord = {
    ...{ kind: 'RegisterBroker', brokerId: -5, brokerEpoch: 1, incarnationId: uuidOf(1), listeners: [], features: [] },
    ...{ rack: null, fenced: true, inControlledShutdown: false, logDirs: [], cordonedLogDirs: [] },
  };
  expect(readKafkaLog(kafkaFiles([LEVEL, register])).unusable?.cure).toBe('unregister broker -5 with kafka-cluster');
  expect(stateAfter(register, { kind: 'UnregisterBroker', brokerId: -5, brokerEpoch: 1 }).brokers.all()).toEqual([]);
});
