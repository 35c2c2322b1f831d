import { describe, expect, test } from 'vitest';
import type { ConfigWrite, RetentionContext } from '../../../src/controller/losses/retention-changes.ts';
import { RetentionChanges } from '../../../src/controller/losses/retention-changes.ts';
import { changeSettings, createTopics, startKafkaBroker, topic } from '../requests.ts';
import { activeWorld, type World } from '../world.ts';

const [HOUR, DAY, WEEK, MONTH] = ['3600000', '86400000', '604800000', '2592000000'];
type Files = Readonly<Record<number, Readonly<Record<string, string>>>>;

/** Two of Kafka's brokers, the topic `orders` with a retention of its own, and `logs` without one. */
function cluster(files: Files = { 1: {}, 2: {} }): RetentionContext & { readonly world: World } {
  const world = activeWorld();
  for (const id of [1, 2]) startKafkaBroker(world, id);
  const configs = [{ name: 'retention.ms', value: MONTH }];
  createTopics(world, [topic('orders', { replicationFactor: 1, configs }), topic('logs', { replicationFactor: 1 })]);
  const fileDefaults = {
    get: ({ brokerId }: { readonly brokerId: number }) => {
      const file = files[brokerId];
      return file === undefined ? 'it has not reported' : new Map(Object.entries(file));
    },
  };
  return { world, state: world.state, fileDefaults };
}

function ofTopic(resourceName: string, name: string, value: string | null): ConfigWrite {
  return { resourceType: 'TOPIC', resourceName, name, value };
}

function ofBroker(resourceName: string, name: string, value: string | null): ConfigWrite {
  return { resourceType: 'BROKER', resourceName, name, value };
}

function changesOf(context: RetentionContext, ...writes: readonly ConfigWrite[]): readonly object[] {
  const changes = new RetentionChanges(context, writes);
  return [...changes.candidates()].flatMap((name) => changes.ofTopic(name).map((one) => ({ ...one, topic: name })));
}

describe("a topic's own config", () => {
  test('is compared with its old value', () => {
    const change = { topic: 'orders', config: 'retention.ms', before: MONTH, brokerId: null, assumed: null };
    expect(changesOf(cluster(), ofTopic('orders', 'retention.ms', HOUR))).toEqual([
      { ...change, after: HOUR, isShorter: true },
    ]);
    expect(changesOf(cluster(), ofTopic('orders', 'retention.ms', '-1'))).toEqual([
      { ...change, after: '-1', isShorter: false },
    ]);
  });

  test('is shorter if it sets the first limit on the size', () => {
    expect(changesOf(cluster(), ofTopic('logs', 'retention.bytes', '1024'))).toMatchObject([
      { config: 'retention.bytes', before: '-1', after: '1024', isShorter: true },
    ]);
  });

  test("gives way to the value in the brokers' files when it is deleted", () => {
    const file = { 'log.retention.ms': DAY };
    expect(changesOf(cluster({ 1: file, 2: file }), ofTopic('orders', 'retention.ms', null))).toMatchObject([
      { before: MONTH, after: DAY, isShorter: true, brokerId: null, assumed: null },
    ]);
  });

  test('changes nothing if the effective value stays the same', () => {
    const writes = [
      ofTopic('logs', 'retention.ms', ` +${WEEK}`),
      ofTopic('logs', 'retention.bytes', '-5'),
      ofTopic('logs', 'cleanup.policy', 'delete, delete'),
      ofTopic('logs', 'segment.ms', '1'),
    ];
    expect(changesOf(cluster(), ...writes)).toEqual([]);
  });

  test('is reported for the broker on which it is shorter, if the brokers differ', () => {
    const files = { 1: { 'log.retention.ms': HOUR }, 2: { 'log.retention.ms': MONTH } };
    expect(changesOf(cluster(files), ofTopic('logs', 'retention.ms', DAY))).toMatchObject([
      { before: MONTH, after: DAY, isShorter: true, brokerId: 2 },
    ]);
  });

  test('is marked as assumed while no broker has reported its file', () => {
    expect(changesOf(cluster({}), ofTopic('logs', 'retention.ms', WEEK))).toMatchObject([{ assumed: 'before' }]);
    expect(changesOf(cluster({}), ofTopic('orders', 'retention.ms', null))).toMatchObject([{ assumed: 'after' }]);
    expect(changesOf(cluster({ 2: {} }), ofTopic('logs', 'retention.ms', WEEK))).toEqual([]);
  });

  test('is found without a look at the other topics', () => {
    const context = cluster();
    context.world.state.topics.all = () => expect.unreachable('all topics were read');
    const writes = [ofTopic('orders', 'retention.ms', HOUR), ofBroker('', 'num.io.threads', '16')];
    expect(changesOf(context, ...writes)).toHaveLength(1);
  });
});

describe("a brokers' default", () => {
  test('changes only the topics without a value of their own', () => {
    expect(changesOf(cluster(), ofBroker('', 'log.retention.ms', HOUR))).toMatchObject([
      { topic: 'logs', before: WEEK, after: HOUR, isShorter: true, brokerId: null },
    ]);
    expect(changesOf(cluster(), ofBroker('', 'log.cleanup.policy', 'delete,compact'))).toMatchObject([
      { config: 'cleanup.policy', before: 'delete', after: 'compact,delete', isShorter: false },
      { config: 'cleanup.policy' },
    ]);
  });

  test('of one broker counts, and hides the default of all brokers there', () => {
    const context = cluster();
    expect(changesOf(context, ofBroker('2', 'log.retention.ms', HOUR))).toMatchObject([{ topic: 'logs', brokerId: 2 }]);
    for (const resourceName of ['1', '2'])
      changeSettings(context.world, { resourceType: 'BROKER', resourceName }, { 'log.retention.ms': DAY });
    expect(changesOf(context, ofBroker('', 'log.retention.ms', HOUR))).toEqual([]);
  });

  test("is combined with a topic's config in the same request", () => {
    const writes = [ofBroker('', 'log.retention.ms', DAY), ofTopic('orders', 'retention.ms', null)];
    expect(new RetentionChanges(cluster(), writes).ofTopic('orders')).toMatchObject([{ before: MONTH, after: DAY }]);
  });
});

test('a retention does not apply to a topic that is only compacted', () => {
  const changes = new RetentionChanges(cluster(), [ofTopic('orders', 'cleanup.policy', 'compact')]);
  expect(['orders', 'logs'].map((topic) => changes.applies(topic, 'retention.ms'))).toEqual([false, true]);
  expect(['orders', 'logs'].map((topic) => changes.applies(topic, 'delete.retention.ms'))).toEqual([true, false]);
});
