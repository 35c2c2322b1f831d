import { expect, test } from 'vitest';
import { SeededRandom } from '../../../src/base/random.ts';
import { ONE_UUID, randomUuid, type Uuid, ZERO_UUID } from '../../../src/base/uuid.ts';
import { ReplayError } from '../../../src/metadata/apply/replay-error.ts';
import { imageHash } from '../../../src/metadata/image-hash.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type {
  MetadataRecord,
  PartitionChangeRecord,
  PartitionChangesRecord,
  PartitionRecord,
  PartitionsRecord,
  RegisterBrokerRecord,
} from '../../../src/metadata/records.ts';
import {
  partitionChange,
  partitionRecord,
  partitionsRecord,
  registerRecord,
  registrationChange,
} from '../../fixtures/records.ts';
import { describeState } from '../describe-state.ts';

const random = new SeededRandom(7);
const [T1, T2, D1, D2, I1, I2] = Array.from({ length: 6 }, () => randomUuid(random)) as [
  Uuid,
  Uuid,
  Uuid,
  Uuid,
  Uuid,
  Uuid,
];

const broker: RegisterBrokerRecord = registerRecord({ incarnationId: I1, fenced: false, logDirs: [D1] });
const partition: PartitionRecord = partitionRecord({
  topicId: T1,
  isr: [1, 2],
  leader: 1,
  directories: [D1, ZERO_UUID, ZERO_UUID],
});
const change: PartitionChangeRecord = partitionChange({ topicId: T1 });
const bulk: PartitionsRecord = partitionsRecord({
  topicId: T1,
  firstPartition: 1,
  count: 2,
  replicationFactor: 2,
  replicas: Int32Array.of(1, 2, 2, 1),
  directories: Uint16Array.of(0, 0, 0, 0),
  directoryIds: [ZERO_UUID],
});
const bulkChange: PartitionChangesRecord = {
  kind: 'PartitionChanges',
  topicIds: [T1],
  topicCounts: Uint32Array.of(1),
  partitions: Int32Array.of(0),
  leaders: Int32Array.of(-1),
  isr: null,
  recovery: null,
};

function sample(): MetadataState {
  const state = new MetadataState({ undo: true });
  const records: MetadataRecord[] = [
    { ...broker, brokerEpoch: 0, fenced: true },
    { ...broker, brokerEpoch: 1 },
    { kind: 'Topic', name: 'a.b', topicId: T1 },
    partition,
    { kind: 'ProducerIds', brokerId: 1, brokerEpoch: 1, nextProducerId: 1_000 },
  ];
  for (const [offset, record] of records.entries()) state.apply(record, offset);
  return state;
}

const refused: readonly (readonly [name: string, record: MetadataRecord, reason: string])[] = [
  ['a registration with a negative broker id', { ...broker, brokerId: -1 }, 'broker id'],
  ['a registration with an older broker epoch', { ...broker, brokerEpoch: 0 }, 'go back'],
  ['a second incarnation with the same broker epoch', { ...broker, brokerEpoch: 1, incarnationId: I2 }, 'incarnations'],
  ["a registration with another broker's directory", { ...broker, brokerId: 2, brokerEpoch: 5 }, 'belongs to broker 1'],
  ['a registration that lists a directory twice', { ...broker, brokerEpoch: 5, logDirs: [D2, D2] }, 'twice'],
  ['a registration with a reserved directory id', { ...broker, brokerEpoch: 5, logDirs: [ONE_UUID] }, 'reserved'],
  ['unregistering an unknown broker', { kind: 'UnregisterBroker', brokerId: 9, brokerEpoch: 1 }, 'not registered'],
  [
    'unregistering a broker with the wrong epoch',
    { kind: 'UnregisterBroker', brokerId: 1, brokerEpoch: 0 },
    'epoch is 1',
  ],
  ['a registration change with the wrong epoch', registrationChange({ brokerEpoch: 7, fenced: true }), 'epoch is 1'],
  ['a topic whose name exists', { kind: 'Topic', name: 'a.b', topicId: T2 }, 'exists'],
  ['a topic whose id exists', { kind: 'Topic', name: 'b', topicId: T1 }, 'taken'],
  ['removing an unknown topic', { kind: 'RemoveTopic', topicId: T2 }, 'no topic'],
  ['a partition of an unknown topic', { ...partition, topicId: T2, partition: 0 }, 'no such topic'],
  ['a partition with a negative number', { ...partition, partition: -1 }, 'next partition'],
  ['a partition that skips millions', { ...partition, partition: 2 ** 31 - 1 }, 'next partition'],
  ['a partition with too few directories', { ...partition, partition: 1, directories: [D1] }, 'directories'],
  ['a partition with a duplicate replica', { ...partition, partition: 1, replicas: [1, 1, 2] }, 'twice'],
  [
    'a partition without replicas',
    { ...partition, partition: 1, replicas: [], isr: [], directories: [], leader: -1 },
    '1 to 32',
  ],
  ['a partition with a non-replica in its ISR', { ...partition, partition: 1, isr: [1, 9] }, 'ISR'],
  ['a partition with a non-replica in its ELR', { ...partition, partition: 1, elr: [9] }, 'ELR'],
  ['a partition whose leader is not in the ISR', { ...partition, partition: 1, leader: 3 }, 'not in the ISR'],
  ['a change of an unknown partition', { ...change, partition: 1, leader: -1 }, 'has 1 partitions'],
  ['a change that puts a non-replica in the ISR', { ...change, isr: [1, 9] }, 'ISR'],
  ['a change that drops the leader from the ISR', { ...change, isr: [2] }, 'not in the ISR'],
  ['a change that drops the leader from the replicas', { ...change, replicas: [2, 3] }, 'not in the ISR'],
  ['a change with too many directories', { ...change, directories: [D1, D1, D1, D1] }, 'directories'],
  ['bulk partitions of an unknown topic', { ...bulk, topicId: T2 }, 'no such topic'],
  ['bulk partitions that leave a gap', { ...bulk, firstPartition: 2 }, 'next partition'],
  ['bulk partitions with a short column', { ...bulk, leaders: Int32Array.of(1) }, 'column'],
  ['bulk partitions with too few replicas', { ...bulk, replicas: Int32Array.of(1, 2) }, 'replicas'],
  ['bulk partitions with a duplicate replica', { ...bulk, replicas: Int32Array.of(1, 2, 2, 2) }, 'partition 2'],
  [
    'bulk partitions with a directory index out of range',
    { ...bulk, directories: Uint16Array.of(0, 0, 0, 1) },
    'dictionary',
  ],
  [
    'bulk partitions with wrong ISR counts',
    { ...bulk, isr: { counts: Uint8Array.of(1, 1), brokers: Int32Array.of(1) } },
    'ISR members',
  ],
  [
    'bulk partitions with a non-replica in an ISR',
    { ...bulk, isr: { counts: Uint8Array.of(1, 1), brokers: Int32Array.of(1, 3) } },
    'ISR',
  ],
  ['bulk partitions with a leader outside the ISR', { ...bulk, leaders: Int32Array.of(1, 3) }, 'leader 3'],
  ['bulk partitions with a negative epoch', { ...bulk, leaderEpochs: Int32Array.of(0, -1) }, 'epochs'],
  [
    'an empty bulk record',
    { ...bulk, count: 0, replicas: new Int32Array(0), directories: new Uint16Array(0) },
    'partition count 0',
  ],
  ['a bulk change of an unknown topic', { ...bulkChange, topicIds: [T2] }, 'no topic'],
  ['a bulk change of an unknown partition', { ...bulkChange, partitions: Int32Array.of(1) }, 'no partition 1'],
  ['a bulk change with wrong counts', { ...bulkChange, topicCounts: Uint32Array.of(2) }, 'changes'],
  ['a bulk change with a leader outside the ISR', { ...bulkChange, leaders: Int32Array.of(3) }, 'not in the ISR'],
  [
    'a bulk change that drops the leader from the ISR',
    { ...bulkChange, leaders: null, isr: { counts: Uint8Array.of(1), brokers: Int32Array.of(2) } },
    'not in the ISR',
  ],
  [
    'a bulk change that puts a non-replica in the ISR',
    { ...bulkChange, isr: { counts: Uint8Array.of(1), brokers: Int32Array.of(9) } },
    'not a replica',
  ],
  [
    'a bulk change with a partition in two groups',
    {
      ...bulkChange,
      topicIds: [T1, T1],
      topicCounts: Uint32Array.of(1, 1),
      partitions: Int32Array.of(0, 0),
      leaders: Int32Array.of(-1, -1),
    },
    'twice',
  ],
  [
    'a bulk change with a partition twice in a group',
    {
      ...bulkChange,
      topicCounts: Uint32Array.of(2),
      partitions: Int32Array.of(0, 0),
      leaders: Int32Array.of(-1, -1),
    },
    'ascending',
  ],
  [
    'a config of an unknown topic',
    { kind: 'Config', resourceType: 'TOPIC', resourceName: 'z', name: 'k', value: 'v' },
    'no topic',
  ],
  ['removing metadata.version', { kind: 'FeatureLevel', name: 'metadata.version', level: 0 }, 'not a valid level'],
  [
    'producer ids that go backwards',
    { kind: 'ProducerIds', brokerId: 1, brokerEpoch: 1, nextProducerId: 1_000 },
    'would go',
  ],
  ['the end of a transaction that has not begun', { kind: 'EndTransaction' }, 'no transaction'],
  ['the abort of a transaction that has not begun', { kind: 'AbortTransaction', reason: null }, 'no transaction'],
];

for (const [name, record, reason] of refused) {
  test(`rejects ${name} and leaves the state unchanged`, () => {
    const state = sample();
    const [dump, hash, undo] = [describeState(state), imageHash(state), state.undo.size];
    expect(() => state.apply(record, 77)).toThrow(ReplayError);
    expect(() => state.apply(record, 77)).toThrow(reason);
    expect(() => state.apply(record, 77)).toThrow(`${record.kind} record at offset 77`);
    expect(describeState(state)).toEqual(dump);
    expect(imageHash(state)).toEqual(hash);
    expect([state.undo.size, state.appliedEndOffset]).toEqual([undo, 5]);
  });
}

test('rejects a transaction that begins inside another', () => {
  const state = sample();
  state.apply({ kind: 'BeginTransaction', name: null }, 5);
  expect(() => state.apply({ kind: 'BeginTransaction', name: null }, 6)).toThrow('is still open');
  expect(() => state.freeze()).toThrow('inside a transaction');
});

test('rejects a record below the applied offset', () => {
  expect(() => sample().apply({ kind: 'NoOp' }, 4)).toThrow('applied already');
});
