/** Replies that are about brokers or the cluster, and name topics only as examples. */
import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { isFailure } from '../../../src/base/error.ts';
import { authorizeCommand } from '../../../src/controller/access/authorize-command.ts';
import type {
  BrokerDescription,
  CheckHealthReply,
  Command,
  DescribeBrokersReply,
  DescribeMoveJobsReply,
  ExplainReply,
  Reply,
} from '../../../src/schema/commands/commands.ts';
import type { DiskSpace } from '../../../src/schema/commands/disk-space.ts';
import { diskSpace } from '../../fixtures/disks.ts';
import { startBroker, topic } from '../requests.ts';
import { activeWorld } from '../world.ts';
import { allow, client } from './clients.ts';

const HIDDEN = '(a hidden partition)';
const world = activeWorld();
startBroker(world, 1);
world.run({ kind: 'CreateAcls', acls: [allow('ALTER', null), allow('DESCRIBE', 'orders')], validateOnly: false });
const topics = ['orders', 'salaries'].map((name) => topic(name, { replicationFactor: 1 }));
world.run({ kind: 'CreateTopics', topics, validateOnly: false });

function asSeenByAlice<R extends Reply>(command: Command, reply: R): R {
  const part = authorizeCommand(
    client('alice'),
    { acls: world.state.acls, topics: world.state.topics, lag: null },
    command,
  );
  if (isFailure(part)) throw new Error(part.message);
  return part.completion()(reply);
}

test("a broker's description names no hidden topic, and keeps its addresses", () => {
  const command: Command = { kind: 'DescribeBrokers', brokerIds: null };
  const reply = world.run(command).reply as DescribeBrokersReply;
  const withDeadCopy = (name: string): DiskSpace => ({
    ...diskSpace(50),
    directories: diskSpace(50).directories.map((one) => ({ ...one, deadCopies: { count: 1, names: [name] } })),
  });
  const broker: BrokerDescription = {
    ...(reply.brokers[0] as BrokerDescription),
    rack: 'salaries-1',
    fencedReason: 'it does not copy salaries-0 and orders-0',
    strayPartitions: { count: 2, names: ['orders-3', 'salaries-3'] },
    diskSpace: withDeadCopy('salaries-4'),
  };
  expect(asSeenByAlice(command, { ...reply, brokers: [broker] }).brokers).toEqual([
    {
      ...broker,
      fencedReason: `it does not copy ${HIDDEN} and orders-0`,
      strayPartitions: { count: 2, names: ['orders-3', HIDDEN] },
      diskSpace: withDeadCopy(HIDDEN),
    },
  ]);
});

test("a broker's explanation names no hidden topic, also beside a partition that is refused", () => {
  const reply = world.run({ kind: 'Explain', brokerIds: [1], partitions: [] }).reply as ExplainReply;
  const brokers = reply.brokers.map((broker) => ({ ...broker, reason: 'salaries-0 and orders-0 wait for it' }));
  for (const partitions of [[], [{ topic: 'salaries', partition: 0 }]]) {
    const seen = asSeenByAlice({ kind: 'Explain', brokerIds: [1], partitions }, { ...reply, brokers });
    expect(seen.brokers).toMatchObject([{ reason: `${HIDDEN} and orders-0 wait for it` }]);
    expect(seen.partitions).toMatchObject(partitions.map(() => ({ code: 'TOPIC_AUTHORIZATION_FAILED' })));
  }
});

test('a hidden topic that prevents an early fail-over is counted, but not named', () => {
  const command: Command = { kind: 'Explain', brokerIds: [1], partitions: [] };
  const reply = world.run(command).reply as ExplainReply;
  const closers = [{ closer: 'NOT_IDEMPOTENT', topicCount: 2, topics: ['orders', 'salaries'] }] as const;
  const earlyFailover = { state: 'closed', isReading: false, closers } as const;
  const brokers = reply.brokers.map((broker) => ({ ...broker, earlyFailover }));
  expect(asSeenByAlice(command, { ...reply, brokers }).brokers).toMatchObject([
    { earlyFailover: { state: 'closed', closers: [{ topicCount: 2, topics: ['orders'] }] } },
  ]);
});

test('a health check keeps the risks of racks, without their hidden examples', () => {
  const reply = world.run({ kind: 'CheckHealth' }).reply as CheckHealthReply;
  const counts = { replicationFactor: 3, racks: ['a'], offlinePartitions: 2, underMinIsrPartitions: 0 };
  const risk = { ...counts, remedy: 'REBALANCE', examples: ['orders-0', 'salaries-0'] } as const;
  expect(asSeenByAlice({ kind: 'CheckHealth' }, { ...reply, rackRisks: [risk] }).rackRisks).toEqual([
    { ...risk, examples: ['orders-0', HIDDEN] },
  ]);
});

test('the reason why healing waits names no hidden topic, not even in a command', () => {
  const command: Command = { kind: 'DescribeMoveJobs' };
  const reply = world.run(command).reply as DescribeMoveJobsReply;
  const seen = (name: string): unknown => {
    const waitReason = `${name}-0 is offline: quorate partitions elect --topic ${name} --partition 0`;
    return asSeenByAlice(command, { ...reply, healing: { ...must(reply.healing, 'it is active'), waitReason } }).healing
      ?.waitReason;
  };
  expect(seen('salaries')).toBe(
    `${HIDDEN} is offline: quorate partitions elect --topic (a hidden topic) --partition 0`,
  );
  expect(seen('orders')).toBe('orders-0 is offline: quorate partitions elect --topic orders --partition 0');
});
