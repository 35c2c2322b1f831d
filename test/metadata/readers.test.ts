import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { SeededRandom } from '../../src/base/random.ts';
import { randomUuid } from '../../src/base/uuid.ts';
import { brokerKindOf } from '../../src/metadata/brokers.ts';
import { CowMap } from '../../src/metadata/cow-map.ts';
import { effectiveTopicConfig, partitionsOf } from '../../src/metadata/image-readers.ts';
import { MetadataState } from '../../src/metadata/metadata-state.ts';
import type { RegisterBrokerRecord } from '../../src/metadata/records.ts';
import { RunMerge } from '../../src/metadata/run-merge.ts';
import { rowOf, Topic } from '../../src/metadata/topics.ts';
import { partitionsRecord, registerRecord } from '../fixtures/records.ts';
import { violations } from './invariants.ts';

const random = new SeededRandom(3);
const topicId = randomUuid(random);

function registration(brokerId: number, more: Partial<RegisterBrokerRecord> = {}): RegisterBrokerRecord {
  return registerRecord({
    brokerId,
    incarnationId: randomUuid(random),
    brokerEpoch: brokerId,
    features: [{ name: 'quorate.native', minVersion: 1, maxVersion: 1 }],
    fenced: false,
    ...more,
  });
}

function sample(): MetadataState {
  const state = new MetadataState();
  state.apply(registration(1), 1);
  state.apply(registration(2, { fenced: true }), 2);
  state.apply(registration(3, { inControlledShutdown: true }), 3);
  state.apply({ kind: 'Topic', name: 'a.b', topicId }, 4);
  state.apply(
    partitionsRecord({
      topicId,
      count: 3,
      replicas: Int32Array.of(1, 1, 1),
      directories: new Uint16Array(3),
      directoryIds: [randomUuid(random)],
    }),
    5,
  );
  return state;
}

describe('state readers', () => {
  test('distinguishes usable from active brokers when some are fenced or shutting down', () => {
    const { brokers } = sample();
    expect(brokers.all().map((broker) => broker.brokerId)).toEqual([1, 2, 3]);
    expect(brokers.usable().map((broker) => broker.brokerId)).toEqual([1, 2]);
    expect(brokers.active().map((broker) => broker.brokerId)).toEqual([1]);
    expect([1, 2, 3, 4].map((id) => brokers.isActive(id))).toEqual([true, false, false, false]);
  });

  test('derives the broker kind, native or Kafka, from the registered features', () => {
    const state = new MetadataState();
    expect(state.brokers.clusterKind()).toBe(null);
    state.apply(registration(1, { features: [] }), 0);
    expect(state.brokers.clusterKind()).toBe('kafka');
    expect(state.brokers.all().map(brokerKindOf)).toEqual(['kafka']);
    expect(sample().brokers.clusterKind()).toBe('native');
  });

  test('a broker registration remembers the offset of its record', () => {
    const state = new MetadataState();
    state.apply({ kind: 'BeginTransaction', name: null }, 6);
    state.apply(registration(4, { brokerEpoch: 6 }), 7);
    expect(state.brokers.get(4)?.registrationOffset).toBe(7);
  });

  test('topic names that differ only in "." and "_" collide until the topic is deleted', () => {
    const state = sample();
    expect(state.topics.collidingName('a_b')).toBe('a.b');
    expect(state.topics.collidingName('a.b')).toBe(null);
    expect(state.topics.collidingName('ab')).toBe(null);
    state.apply({ kind: 'RemoveTopic', topicId }, 8);
    expect(state.topics.collidingName('a_b')).toBe(null);
  });

  test('resolves a config from the topic first, then from the broker default', () => {
    const state = sample();
    expect(effectiveTopicConfig(state, 'a.b', 'k')).toBe(null);
    state.apply({ kind: 'Config', resourceType: 'BROKER', resourceName: '', name: 'k', value: '1' }, 8);
    expect(effectiveTopicConfig(state, 'a.b', 'k')).toBe('1');
    state.apply({ kind: 'Config', resourceType: 'TOPIC', resourceName: 'a.b', name: 'k', value: '2' }, 9);
    state.apply({ kind: 'Config', resourceType: 'BROKER', resourceName: '5', name: 'k', value: '3' }, 10);
    expect(effectiveTopicConfig(state, 'a.b', 'k')).toBe('2');
    state.apply({ kind: 'RemoveTopic', topicId }, 11);
    expect(state.configs.configsOf('TOPIC', 'a.b').size).toBe(0);
  });

  test('returns the range of partitions given by start and limit', () => {
    const state = sample();
    const topic = state.topics.byName('a.b');
    if (topic === undefined) throw new Error('no topic');
    expect(partitionsOf(state, topic, 1, 1).map((view) => view.partition)).toEqual([1]);
    expect(partitionsOf(state, topic).map((view) => view.leader)).toEqual([1, 1, 1]);
    expect([rowOf(topic, 2) >= 0, rowOf(topic, 3)]).toEqual([true, -1]);
  });

  test('the invariant check passes a valid state and names the invariant that a broken one violates', () => {
    const numbers = (state: MetadataState): string[] => [
      ...new Set(violations(state).map((what) => what.split(':')[0] ?? '')),
    ];
    expect(violations(sample())).toEqual([]);
    const broken = (breaks: (state: MetadataState) => void): string[] => {
      const state = sample();
      breaks(state);
      return numbers(state);
    };
    const value = sample().partitions.read(0);
    expect(broken((state) => state.partitions.write(0, { ...value, leader: 2 }))).toEqual(['M1', 'M2']);
    expect(broken((state) => state.apply({ kind: 'UnregisterBroker', brokerId: 1, brokerEpoch: 1 }, 9))).toEqual([
      'M2',
    ]);
    expect(broken((state) => state.partitions.write(0, { ...value, leader: -1, isr: 0, elr: 1 }))).toEqual(['M3']);
    expect(broken((state) => state.brokers.put({ ...state.brokers.all()[0], brokerId: 7 } as never))).toEqual(['M9']);
    expect(
      broken((state) =>
        state.topics.replace(new Topic('a.b', topicId, 0, 3, 0, [{ firstPartition: 1, firstRow: 0, count: 2 }])),
      ),
    ).toEqual(['M14']);
    expect(broken((state) => state.configs.set('TOPIC', 'none', 'k', 'v'))).toEqual(['M16']);
    expect(broken((state) => state.partitions.kill(0, 1))).toEqual(['M1', 'M21']);
  });
});

describe('copy-on-write map', () => {
  test('behaves like an ordinary map under random writes, while a frozen view stays unchanged', async () => {
    const writes = fc.array(fc.tuple(fc.string({ maxLength: 2 }), fc.option(fc.nat()), fc.boolean()), {
      maxLength: 80,
    });
    await fc.assert(
      fc.property(writes, (steps) => {
        const [map, plain] = [new CowMap<number>(), new Map<string, number>()];
        const frozen: [ReturnType<typeof map.freeze>, Map<string, number>][] = [];
        for (const [key, value, freezes] of steps) {
          if (freezes) frozen.push([map.freeze(), new Map(plain)]);
          if (value === null) expect(map.delete(key)).toBe(plain.delete(key));
          else map.set(key, value);
          if (value !== null) plain.set(key, value);
        }
        for (const [view, expected] of [...frozen, [map, plain] as const]) {
          expect(view.size).toBe(expected.size);
          expect([...view.values()].sort()).toEqual([...expected.values()].sort());
          for (const [key, value] of expected) expect(view.get(key)).toBe(value);
        }
      }),
    );
  });
});

describe('merge of sorted runs', () => {
  test('returns all items of random runs in order', async () => {
    await fc.assert(
      fc.property(fc.array(fc.array(fc.nat({ max: 50 })), { size: 'medium' }), (runs) => {
        const merge = new RunMerge<number>((item) => `${item}`.padStart(2, '0'));
        for (const run of runs) merge.add(run);
        const out: number[] = [];
        for (let item = merge.take(); item !== undefined; item = merge.take()) out.push(item);
        expect(out).toEqual(runs.flat().sort((a, b) => a - b));
      }),
    );
  });
});
