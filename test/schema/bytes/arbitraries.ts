/** Arbitrary records of every kind, derived from their declarations. */
import * as fc from 'fast-check';
import { type Uuid, uuidFromBytes, ZERO_UUID } from '../../../src/base/uuid.ts';
import type { MetadataRecord, PartitionChangesRecord, PartitionsRecord } from '../../../src/metadata/records.ts';
import type { ReplicaKey, Voter } from '../../../src/raft/membership/voters.ts';
import type { AnyControlRecord } from '../../../src/schema/bytes/control-records.ts';
import { RECORDS } from '../../../src/schema/bytes/metadata-records.ts';
import { type ProtoType, protoFields } from '../../../src/schema/proto-type.ts';

const kind = <K extends string>(name: K): fc.Arbitrary<K> => fc.constant(name);
const maybe = <T>(arbitrary: fc.Arbitrary<T>): fc.Arbitrary<T | null> => fc.option(arbitrary, { nil: null });

const anyUuid: fc.Arbitrary<Uuid> = fc
  .uint8Array({ minLength: 16, maxLength: 16 })
  .map((bytes) => uuidFromBytes(bytes));
const anyText = fc.string({ unit: 'grapheme', maxLength: 40 });
const smallId = fc.integer({ min: 0, max: 200 });
const anyId = fc.oneof(smallId, fc.integer({ min: 0, max: 0x7fff_ffff }));
const anySafe = fc.maxSafeNat();
const anyPort = fc.integer({ min: 0, max: 65535 });

/** Kafka's records have only 16 bits for the levels of features. */
const FEATURE_LEVELS: readonly string[] = ['level', 'minVersion', 'maxVersion'];
const anyFeatureLevel = fc.integer({ min: 0, max: 0x7fff });

function anyValue(type: ProtoType): fc.Arbitrary<unknown> {
  switch (type.kind) {
    case 'string':
      return anyText;
    case 'bool':
      return fc.boolean();
    case 'double':
      return fc.double({ noNaN: true });
    case 'bytes':
      return fc.uint8Array({ maxLength: 64 });
    case 'uuid':
      return anyUuid;
    case 'integer':
      return fc.oneof(smallId, fc.integer({ min: type.min, max: type.max }));
    case 'enum':
      return fc.constantFrom(...Object.keys(type.numbers));
    case 'message':
      return anyMessage(type);
    case 'repeated':
      return fc.array(anyValue(type.inner), { maxLength: 5 });
    case 'absentAs':
      return fc.option(anyValue(type.inner), { nil: type.none });
    case 'mapped':
      return anyValue(type.inner).map((value) => type.read(value, 'a field'));
    case 'messageOnly':
      throw new Error('a record cannot have this type');
  }
}

function anyMessage(message: ProtoType): fc.Arbitrary<object> {
  const fields = protoFields(message).map(({ name, type }) => {
    return [name, FEATURE_LEVELS.includes(name) ? anyFeatureLevel : anyValue(type)];
  });
  return fc.record(Object.fromEntries(fields));
}

function int32s(length: number, min = 0): fc.Arbitrary<Int32Array> {
  const value = fc.oneof(fc.integer({ min, max: 60 }), fc.integer({ min, max: 0x7fff_ffff }));
  return fc.array(value, { minLength: length, maxLength: length }).map((values) => Int32Array.from(values));
}

function flags(length: number, values: readonly number[]): fc.Arbitrary<Uint8Array> {
  return fc
    .array(fc.constantFrom(...values), { minLength: length, maxLength: length })
    .map((chosen) => Uint8Array.from(chosen));
}

function isrs(length: number): fc.Arbitrary<{ counts: Uint8Array; brokers: Int32Array }> {
  return flags(length, [0, 1, 2, 3]).chain((counts) =>
    int32s(counts.reduce((sum, count) => sum + count, 0)).map((brokers) => ({ counts, brokers })),
  );
}

export const partitions: fc.Arbitrary<PartitionsRecord> = fc
  .tuple(fc.integer({ min: 1, max: 20 }), fc.integer({ min: 1, max: 4 }), fc.integer({ min: 1, max: 4 }))
  .chain(([count, replicationFactor, dictionary]) =>
    fc.record({
      kind: kind('Partitions'),
      topicId: anyUuid,
      firstPartition: fc.integer({ min: 0, max: 0x7fff_ff00 }),
      count: fc.constant(count),
      replicationFactor: fc.constant(replicationFactor),
      replicas: int32s(count * replicationFactor),
      directories: fc
        .array(fc.integer({ min: 0, max: dictionary - 1 }), {
          minLength: count * replicationFactor,
          maxLength: count * replicationFactor,
        })
        .map((values) => Uint16Array.from(values)),
      directoryIds: fc.array(anyUuid, { minLength: dictionary, maxLength: dictionary }),
      isr: maybe(isrs(count)),
      leaders: maybe(int32s(count, -1)),
      leaderEpochs: maybe(int32s(count)),
      partitionEpochs: maybe(int32s(count)),
      recovering: maybe(flags(count, [0, 1])),
    }),
  );

export const partitionChanges: fc.Arbitrary<PartitionChangesRecord> = fc
  .array(
    fc.tuple(
      anyUuid,
      fc.uniqueArray(fc.oneof(smallId, anyId), { minLength: 1, maxLength: 6 }).map((all) => all.sort((a, b) => a - b)),
    ),
    { minLength: 1, maxLength: 4 },
  )
  .chain((topics) => {
    const partitionsOf = topics.flatMap(([, numbers]) => numbers);
    return fc.record({
      kind: kind('PartitionChanges'),
      topicIds: fc.constant(topics.map(([id]) => id)),
      topicCounts: fc.constant(Uint32Array.from(topics.map(([, numbers]) => numbers.length))),
      partitions: fc.constant(Int32Array.from(partitionsOf)),
      leaders: maybe(int32s(partitionsOf.length, -2)),
      isr: maybe(isrs(partitionsOf.length)),
      recovery: maybe(flags(partitionsOf.length, [0, 1, 255])),
    });
  });

export const singleRecord: fc.Arbitrary<MetadataRecord> = fc
  .constantFrom(...Object.entries(RECORDS))
  .chain(([name, [, { proto }]]) => anyMessage(proto).map((content) => ({ kind: name, ...content }) as MetadataRecord));

export const anyRecord: fc.Arbitrary<MetadataRecord> = fc.oneof(
  { weight: 4, arbitrary: singleRecord },
  { weight: 1, arbitrary: partitions },
  { weight: 1, arbitrary: partitionChanges },
);

const directoryId = maybe(anyUuid.filter((id) => id !== ZERO_UUID));
const replicaKey: fc.Arbitrary<ReplicaKey> = fc.record({ id: anyId, directoryId });
export const voter: fc.Arbitrary<Voter> = fc.record({
  id: anyId,
  directoryId,
  endpoints: fc.array(fc.record({ name: anyText, host: anyText, port: anyPort }), { maxLength: 3 }),
  kraftVersion: fc.record({ min: smallId, max: smallId }),
});

export const controlRecord: fc.Arbitrary<AnyControlRecord> = fc.oneof(
  fc.record({
    kind: kind('LeaderChange'),
    leaderId: anyId,
    voters: fc.array(replicaKey, { maxLength: 4 }),
    grantingVoters: fc.array(replicaKey, { maxLength: 4 }),
  }),
  fc.record({ kind: kind('KRaftVersion'), kraftVersion: smallId }),
  fc.record({
    kind: kind('Voters'),
    voters: fc.array(voter, { maxLength: 4 }),
    removed: fc.array(replicaKey, { maxLength: 3 }),
  }),
  fc.record({
    kind: kind('SnapshotHeader'),
    lastContainedLogTimestampMs: anySafe,
    endOffset: anySafe,
    clusterId: fc.option(fc.string({ minLength: 1 })),
  }),
  fc.record({ kind: kind('SnapshotFooter') }),
);
