/** In Kafka's records, a value that is empty or zero means something else than one that is missing. */
import { expect, test } from 'vitest';
import { toKafka } from '../../../../src/net/kafka/log/convert-records.ts';
import { partitionChange } from '../../../fixtures/records.ts';

test.each([[[]], [null]])('distinguishes whether the eligible replicas are cleared or unchanged: %j', (value) => {
  const fields = toKafka('PartitionChange')(partitionChange({ elr: value, lastKnownElr: value }));
  expect(fields).toMatchObject({ eligibleLeaderReplicas: value, lastKnownElr: value });
});

test('distinguishes whether a quota is zero or removed', () => {
  const quota = { kind: 'ClientQuota', entity: [{ type: 'ip', name: null }], key: 'connection_creation_rate' } as const;
  const converted = [0, null].map((value) => toKafka('ClientQuota')({ ...quota, value }));
  expect(converted).toMatchObject([{ value: 0, remove: false }, { remove: true }]);
});
