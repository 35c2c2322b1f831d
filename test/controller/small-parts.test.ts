import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { timeText } from '../../src/base/text/time-text.ts';
import { BatchBuilder } from '../../src/controller/batch-builder.ts';
import { BrokerSessions } from '../../src/controller/brokers/broker-sessions.ts';
import { nextBrokerState } from '../../src/controller/brokers/broker-state.ts';
import { brokersProblem, topicConfigProblem } from '../../src/controller/configs/topic-configs.ts';
import { resolveControllerOptions } from '../../src/controller/options.ts';
import { topicNameProblem } from '../../src/controller/topics/topic-name.ts';
import { expandRecord } from '../../src/metadata/expand-record.ts';
import { neededInSync } from '../../src/metadata/min-isr.ts';
import type { PartitionChangeRecord } from '../../src/metadata/records.ts';
import { partitionChange } from '../fixtures/records.ts';
import { named } from './requests.ts';

const calm = { wantFence: false, wantShutDown: false, mayUnfence: false, leadsPartitions: false, othersKnow: false };

test('a fenced broker changes state only when it has caught up or wants to shut down', () => {
  expect(nextBrokerState({ ...calm, state: 'FENCED' })).toBe('FENCED');
  expect(nextBrokerState({ ...calm, state: 'FENCED', mayUnfence: true })).toBe('UNFENCED');
  expect(nextBrokerState({ ...calm, state: 'FENCED', mayUnfence: true, wantFence: true })).toBe('FENCED');
  expect(nextBrokerState({ ...calm, state: 'FENCED', wantShutDown: true })).toBe('SHUTDOWN_NOW');
});

test('an unfenced broker that leads partitions shuts down in two steps', () => {
  expect(nextBrokerState({ ...calm, state: 'UNFENCED' })).toBe('UNFENCED');
  expect(nextBrokerState({ ...calm, state: 'UNFENCED', wantFence: true })).toBe('FENCED');
  expect(nextBrokerState({ ...calm, state: 'UNFENCED', wantFence: true, wantShutDown: true })).toBe('SHUTDOWN_NOW');
  expect(nextBrokerState({ ...calm, state: 'UNFENCED', wantShutDown: true })).toBe('SHUTDOWN_NOW');
  expect(nextBrokerState({ ...calm, state: 'UNFENCED', wantShutDown: true, leadsPartitions: true })).toBe(
    'CONTROLLED_SHUTDOWN',
  );
});

test('a controlled shutdown ends when the broker leads nothing and the other brokers know it', () => {
  const state = 'CONTROLLED_SHUTDOWN' as const;
  expect(nextBrokerState({ ...calm, state })).toBe(state);
  expect(nextBrokerState({ ...calm, state, leadsPartitions: true, othersKnow: true })).toBe(state);
  expect(nextBrokerState({ ...calm, state, othersKnow: true })).toBe('SHUTDOWN_NOW');
});

test('orders broker sessions by their last heartbeat, oldest first', () => {
  const sessions = new BrokerSessions(100);
  sessions.inherit([1, 2, 3], 0);
  sessions.touch(1, 10);
  sessions.touch(3, 20);
  expect(sessions.nextSilent(() => true)).toEqual({ brokerId: 2, dueMs: 100 });
  expect(sessions.nextSilent((id) => id !== 2)).toEqual({ brokerId: 1, dueMs: 110 });
  expect(sessions.isLive(2, 99)).toBe(true);
  expect(sessions.isLive(2, 100)).toBe(false);
});

const change = (partition: number, topicName: string, fields: Partial<PartitionChangeRecord>): PartitionChangeRecord =>
  partitionChange({ topicId: named(topicName), partition, ...fields });
const limits = { maxBatchOffsets: 10_000, maxBatchBytes: 1_000_000 };

test('the batch builder writes a single change as a plain record', () => {
  const builder = new BatchBuilder(limits);
  builder.addChange(change(0, 't', { leader: -1 }));
  expect(builder.take()).toEqual([change(0, 't', { leader: -1 })]);
  expect(builder.isEmpty).toBe(true);
});

test('the batch builder preserves mixed changes and lists each topic once per record', async () => {
  const one = fc.record({
    topicName: fc.constantFrom('a', 'b', 'c'),
    isr: fc.option(fc.subarray([1, 2, 3], { minLength: 1 })),
    leader: fc.option(fc.integer({ min: -1, max: 3 })),
    leaderRecoveryState: fc.option(fc.constantFrom('RECOVERED' as const, 'RECOVERING' as const)),
    replicas: fc.option(fc.constant([1, 2]), { freq: 8 }),
  });
  await fc.assert(
    fc.property(fc.array(one, { maxLength: 150 }), fc.nat(), (given, shift) => {
      const builder = new BatchBuilder(limits);
      const changes = given
        .map(({ topicName, ...fields }, i) => change((i * 7 + shift) % 1009, topicName, fields))
        .filter((each) => each.isr !== null || each.leader !== null || each.leaderRecoveryState !== null);
      for (const each of changes) builder.addChange(each);
      const records = builder.take();
      const key = (each: { topicId: string; partition: number }): string => `${each.topicId} ${each.partition}`;
      const sorted = (all: readonly PartitionChangeRecord[]): unknown =>
        [...all].sort((a, b) => (key(a) < key(b) ? -1 : 1));
      const unfolded = records
        .flatMap((record) => expandRecord(record))
        .filter((record) => record.kind === 'PartitionChange');
      expect(sorted(unfolded)).toEqual(sorted(changes));
    }),
    { numRuns: 200 },
  );
});

describe('validation', () => {
  test('accepts and rejects the same topic names as Kafka', () => {
    for (const name of ['a', 'A-z_0.9', 'x'.repeat(249), '...']) expect(topicNameProblem(name)).toBeNull();
    for (const name of ['', '.', '..', 'x'.repeat(250), 'a b', 'ä', 'a/b'])
      expect(topicNameProblem(name)).not.toBeNull();
  });

  test('rejects invalid controller options', () => {
    expect(() => resolveControllerOptions({ clusterId: '' })).toThrow();
    expect(() => resolveControllerOptions({ clusterId: 'c', maxBatchOffsets: 10_001 })).toThrow();
    expect(() => resolveControllerOptions({ clusterId: 'c', brokerSessionTimeoutMs: 0 })).toThrow();
  });

  test('formats timestamps up to the year 2100 like Date.toISOString', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 4_102_444_800_000 }), (ms) => {
        expect(timeText(ms)).toBe(new Date(ms).toISOString());
      }),
    );
  });
});

test.each([
  ['kafka', '1048575', 'INVALID_CONFIG'],
  ['kafka', '1048576', undefined],
  ['native', '1000', undefined],
  [null, '1000', undefined],
] as const)('validates segment.bytes by the kind of broker (%s brokers, value %s)', (kind, value, code) => {
  expect(topicConfigProblem('segment.bytes', value)).toBeNull();
  expect(brokersProblem(kind, 'segment.bytes', value)?.code).toBe(code);
});

test.each([
  ['kafka', 2, 1, 1],
  ['kafka', 2, 3, 2],
  ['native', 2, 1, 2],
  [null, 2, 1, 2],
] as const)(
  'with broker kind %s, min.insync.replicas %i and replication factor %i, the minimum ISR is %i',
  (kind, minIsr, replicas, needed) => {
    expect(neededInSync({ clusterKind: () => kind }, minIsr, replicas)).toBe(needed);
  },
);
