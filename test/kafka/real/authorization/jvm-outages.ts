/** Kills and pauses the JVMs of all controllers, while clients produce and try what they may and may not. */
import { expect } from 'vitest';
import { pause, until } from '../../../e2e/until.ts';
import { newProducer, send, withClient } from '../kafka-client.ts';
import type { MigratingCluster } from '../migrating-cluster.ts';
import { creation } from './requests.ts';
import { asAdmin, asKafkaClient, pluginJvmOf, type User } from './staff.ts';

const LOAD_INTERVAL_MS = 100;

export async function expectToOutliveOutages(cluster: MigratingCluster): Promise<void> {
  const brokers = cluster.brokers.split(',');
  const responses: string[] = [];
  const directFailures = new Set<string>();
  const create = async (user: User, address: string): Promise<void> => {
    const request = creation([`alice-by-${user}`], user === 'alice');
    const { topics } = await asKafkaClient(user, address, (to) => to.request('CreateTopics', request));
    const response = `${user} ${topics[0]?.errorCode} ${topics[0]?.errorMessage}`;
    responses.push(response);
    // If a controller refuses a forwarded request as a whole, the broker passes no message on.
    if (topics[0]?.errorCode === -1 && !brokers.includes(address)) directFailures.add(response);
  };
  const quorum = () => asAdmin('node', cluster.controllers, (admin) => admin.describeQuorum());
  const { leaderId, leaderEpoch } = await quorum();
  const logStarts = cluster.voterIds.map((id) => cluster.log(id).length);
  let isOver = false;
  const repeat = async (work: () => Promise<unknown>): Promise<void> => {
    while (!isOver) await Promise.all([work(), pause(LOAD_INTERVAL_MS)]);
  };
  const outages = async (): Promise<void> => {
    // A paused JVM is replaced only after more than a broker's session.
    for (const signal of ['SIGKILL', 'SIGSTOP'] as const) {
      const old = cluster.voterIds.map((id) => pluginJvmOf(cluster, id));
      for (const pid of old) process.kill(pid, signal);
      await until(() => cluster.voterIds.every((id) => !old.includes(pluginJvmOf(cluster, id))), 'new JVMs');
      await cluster.quorate('cluster', 'health', '--wait', '-c', cluster.file(1));
      const before = responses.length;
      await until(() => responses.slice(before).includes('alice 0 null'), 'an allowed request');
    }
  };
  const sasl = { mechanism: 'PLAIN', username: 'alice', password: 'alice' } as const;
  const targets = [...brokers.slice(0, 1), ...cluster.controllers.split(',')];
  await withClient(newProducer(brokers, { sasl }), (producer) =>
    Promise.all([
      repeat(() => send(producer, 'alice-orders', ['order'])),
      repeat(() => create('alice', cluster.address(leaderId, 'controller'))),
      ...targets.map((address) => repeat(() => create('eve', address))),
      outages().finally(() => {
        isOver = true;
      }),
    ]),
  );
  expect(new Set(responses.map((line) => line.split(' ', 2).join(' ')))).toEqual(
    new Set(['alice 0', 'alice -1', 'eve 29', 'eve 41', 'eve -1']),
  );
  expect(directFailures).not.toEqual(new Set());
  for (const line of directFailures) expect(line).toMatch(/TestPlugins|OpaAuthorizer/);
  const { topics } = await asAdmin('node', cluster.controllers, (admin) => admin.listTopics());
  expect(topics.map(({ name }) => name)).not.toContain('alice-by-eve');
  expect(await quorum()).toMatchObject({ leaderId, leaderEpoch });
  for (const [at, id] of cluster.voterIds.entries())
    expect(
      cluster
        .log(id)
        .slice(logStarts[at])
        .match(/"broker-fenced".*/g),
    ).toBeNull();
}
