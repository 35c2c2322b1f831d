import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { ZERO_UUID } from '../../../../src/base/uuid.ts';
import { expandRecord } from '../../../../src/metadata/expand-record.ts';
import { QUORATE_VERSION } from '../../../../src/metadata/features.ts';
import { isKafkaKind } from '../../../../src/metadata/record-levels.ts';
import type { MetadataRecord, PartitionsRecord, SingleRecord } from '../../../../src/metadata/records.ts';
import { QUOTA_ENTITY_TYPES } from '../../../../src/metadata/security/security-records.ts';
import { metadataRecordOf } from '../../../../src/net/kafka/log/convert-records.ts';
import { readBatches } from '../../../../src/net/kafka/log/read-batches.ts';
import { convertBatch, convertWholeBatch } from '../../../../src/net/kafka/log/stored-batch.ts';
import { partitionsRecord, registerRecord, registrationChange } from '../../../fixtures/records.ts';
import { anyRecord, controlRecord } from '../../../schema/bytes/arbitraries.ts';
import { APPEND_TIME_MS, BASE_OFFSET, EPOCH, sealedControl, sealedRecords } from './sealed.ts';

/** `count` partitions of one topic. */
function partitions(count: number): PartitionsRecord {
  return partitionsRecord({
    topicId: ZERO_UUID,
    count,
    replicationFactor: 2,
    replicas: Int32Array.from({ length: 2 * count }, (_, i) => 1 + (i % 3)),
    directories: new Uint16Array(2 * count),
    directoryIds: [ZERO_UUID],
  });
}

/**
 * Normalizes a record to what Kafka's can express: they cannot distinguish an empty list of directories from no change,
 * and level 21 has no ELR. The parts of a quota's entity are read in one order, and directories that are missing as
 * unknown ones.
 */
function asKafkaHasIt(record: SingleRecord, metadataVersion: number): SingleRecord {
  if (!isKafkaKind(record.kind)) return { kind: 'NoOp' };
  const [hasElr, hasCordoned] = [metadataVersion >= 23, metadataVersion >= 30];
  if (record.kind === 'RegisterBroker' && !hasCordoned) return { ...record, cordonedLogDirs: [] };
  if (record.kind === 'BrokerRegistrationChange') {
    const logDirs = record.logDirs?.length === 0 ? null : record.logDirs;
    return { ...record, logDirs, cordonedLogDirs: hasCordoned ? record.cordonedLogDirs : null };
  }
  if (record.kind === 'Partition') {
    const directories = record.directories.length > 0 ? record.directories : record.replicas.map(() => ZERO_UUID);
    return { ...record, directories, ...(hasElr ? {} : { elr: [], lastKnownElr: [] }) };
  }
  if (record.kind === 'ClientQuota') {
    const entity = QUOTA_ENTITY_TYPES.map((type) => record.entity.find((part) => part.type === type));
    return { ...record, entity: entity.filter((part) => part !== undefined) };
  }
  if (record.kind === 'PartitionChange' && !hasElr) return { ...record, elr: null, lastKnownElr: null };
  return record;
}

const REGISTRATION = registerRecord({ incarnationId: ZERO_UUID, brokerEpoch: 2 });
const CHANGE = registrationChange({ brokerEpoch: 2 });

it.each([21, 25, 33])(
  'converts any records at metadata.version %i and keeps their offsets',
  async (metadataVersion) => {
    await fc.assert(
      fc.property(fc.array(anyRecord, { minLength: 1, maxLength: 4 }), (records) => {
        const converted = convertWholeBatch(sealedRecords(records, metadataVersion));
        const singles = records.flatMap(expandRecord);
        const baseOffset = BASE_OFFSET;
        expect(converted).toMatchObject({
          baseOffset,
          endOffset: baseOffset + singles.length,
          epoch: EPOCH,
          leftOut: [],
        });
        const [batch, ...others] = readBatches(converted.bytes);
        if (batch === undefined || batch.control) throw new Error('no records');
        expect(others).toEqual([]);
        expect(batch).toMatchObject({ baseOffset, epoch: EPOCH, appendTimeMs: APPEND_TIME_MS });
        expect(batch.records.map(metadataRecordOf)).toEqual(
          singles.map((record) => asKafkaHasIt(record, metadataVersion)),
        );
      }),
    );
  },
);

it('uses no record version newer than the metadata.version allows', () => {
  const versionsAt = (metadataVersion: number): unknown => {
    const cordoned = { ...CHANGE, logDirs: null, cordonedLogDirs: [ZERO_UUID] };
    const records = [REGISTRATION, partitions(1), { ...CHANGE, logDirs: [ZERO_UUID] }, cordoned];
    const [batch] = readBatches(convertWholeBatch(sealedRecords(records, metadataVersion)).bytes);
    return batch?.control === false ? batch.records.map(({ version }) => version) : null;
  };
  expect([17, 21, 22, 23, 29, 30, 33].map(versionsAt)).toEqual([
    [3, 1, 2, 0],
    [3, 1, 2, 0],
    [3, 1, 2, 0],
    [3, 2, 2, 0],
    [3, 2, 2, 0],
    [4, 2, 2, 3],
    [4, 2, 2, 3],
  ]);
});

it('converts any control records to a control batch', async () => {
  await fc.assert(
    fc.property(fc.array(controlRecord, { minLength: 1, maxLength: 3 }), (records) => {
      const [batch] = readBatches(convertWholeBatch(sealedControl(records)).bytes);
      if (batch?.control !== true) throw new Error('no control records');
      expect(batch.records.map(({ name }) => name.replace(/Record$|Message$/, ''))).toEqual(
        records.map(({ kind }) => kind),
      );
      const voters = batch.records.flatMap((record) => (record.name === 'VotersRecord' ? record.fields.voters : []));
      expect(voters.map(({ voterId, voterDirectoryId, endpoints }) => [voterId, voterDirectoryId, endpoints])).toEqual(
        records.flatMap((record) =>
          record.kind === 'Voters'
            ? record.voters.map((voter) => [voter.id, voter.directoryId ?? ZERO_UUID, voter.endpoints])
            : [],
        ),
      );
    }),
  );
});

it('converts thousands of partitions in several steps', () => {
  expect([...convertBatch(sealedRecords([partitions(1000)]))]).toHaveLength(5);
});

it('can replace a batch with one no-op record per offset', () => {
  const [batch] = readBatches(convertWholeBatch(sealedRecords([partitions(3), { kind: 'NoOp' }]), true).bytes);
  expect(batch).toMatchObject({ baseOffset: BASE_OFFSET, endOffset: BASE_OFFSET + 4 });
  expect(batch?.records.map(({ name }) => name)).toEqual(Array(4).fill('NoOpRecord'));
});

it('replaces a record whose string is too long for Kafka with a no-op, and reports why', () => {
  const config = { kind: 'Config', resourceType: 'TOPIC', resourceName: 'orders', name: 'notes' } as const;
  const records: MetadataRecord[] = [
    { ...config, value: 'x'.repeat(32_767) },
    { ...config, value: 'x'.repeat(32_768) },
    { kind: 'RemoveTopic', topicId: ZERO_UUID },
  ];
  const { bytes, leftOut } = convertWholeBatch(sealedRecords(records));
  const [batch] = readBatches(bytes);
  expect(batch?.records.map(({ name }) => name)).toEqual(['ConfigRecord', 'NoOpRecord', 'RemoveTopicRecord']);
  expect(leftOut).toEqual([
    'offset 5000000001: Config record, field value: a string has 32768 bytes, but at most 32767 are allowed',
  ]);
});

it('sends a no-op in place of a level of quorate.version, without a warning', () => {
  const other = { kind: 'FeatureLevel', name: 'group.version', level: 1 } as const;
  const converted = convertWholeBatch(sealedRecords([{ ...other, name: QUORATE_VERSION }, other]));
  const records = readBatches(converted.bytes).flatMap((batch) => (batch.control ? [] : batch.records));
  expect(records.map(metadataRecordOf)).toEqual([{ kind: 'NoOp' }, other]);
  expect(converted.leftOut).toEqual([]);
});
