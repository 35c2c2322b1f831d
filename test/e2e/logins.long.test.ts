/** Three controllers and a broker with passwords, while logins end or fail. */
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import type { SaslUser } from '../../src/base/sasl.ts';
import { AdminClient } from '../../src/client/admin-client.ts';
import { BrokerClient } from '../../src/client/broker-client.ts';
import { ChannelTls } from '../../src/net/channel/channel-tls.ts';
import { GREETINGS } from '../../src/net/port/detect-protocol.ts';
import { Cluster, STEADY_LEADER } from './cluster.ts';
import { createTopicOnce, registerPaperBrokers } from './paper-broker.ts';
import { until } from './until.ts';

const NODE: SaslUser = { mechanism: 'SCRAM-SHA-256', name: 'node', password: 'of nodes' };
const SESSION_MS = 4_000;

async function start(
  timers: string,
): Promise<{ cluster: Cluster; admin: AdminClient; broker: BrokerClient; leader: string }> {
  const listener = { protocol: 'plaintext', sasl: { mechanisms: ['PLAIN', 'SCRAM-SHA-256'], controller: NODE } };
  const security = JSON.stringify({ listeners: { QUORATE: listener }, superUsers: ['User:node'] });
  const yaml = `timers:\n${STEADY_LEADER}  ${timers}\nsecurity: ${security}\n`;
  const cluster = await Cluster.create({ controllers: 3, yaml });
  const common = { bootstrap: cluster.bootstrap, sasl: NODE };
  const admin = AdminClient.connect({ ...common, timeoutMs: 60_000, unreachableAfterMs: 60_000 });
  const listeners = [{ name: 'PLAINTEXT', host: 'localhost', port: 0, securityProtocol: 'PLAINTEXT' }] as const;
  const broker = new BrokerClient({ ...common, brokerId: 101, listeners, heartbeatIntervalMs: 300 });
  onTestFinished(async ({ task }) => {
    if (task.result?.state === 'fail') console.error(cluster.logTails());
    await Promise.all([broker.close(), admin.close()]);
    await cluster.destroy();
  });
  cluster.startAll();
  await until(async () => {
    const { voters } = await admin.describeQuorum();
    return voters.every(({ logEndOffset }) => (logEndOffset ?? 0) > 0);
  }, 'all voters');
  await broker.start();
  await broker.ready();
  const leader = must(cluster.bootstrap[(await cluster.activeController(admin)) - 1], 'there is no leader');
  return { cluster, admin, broker, leader };
}

/** Returns the function that finds the lines of an event that the controllers have logged from now on. */
function watchLogs(cluster: Cluster): (event: string) => readonly string[] {
  const read = (id: number): string => readFileSync(cluster.logFile(id), 'utf8');
  const starts = cluster.ids.map((id) => read(id).length);
  return (event) =>
    cluster.ids
      .flatMap((id, at) => read(id).slice(starts[at]).split('\n'))
      .filter((line) => line.includes(`"${event}"`));
}

async function logIn(address: string, user: SaslUser, signal: AbortSignal) {
  return (await new ChannelTls(null, user).open(address, signal, () => {})).socket;
}

test('the end of logins closes connections, but causes no election, no fencing and no failed command', async () => {
  const { cluster, admin, broker, leader } = await start('maxReauthMs: 8000');
  const logged = watchLogs(cluster);
  let isOver = false;
  // All other connections are older, so their logins end first.
  const outliveLogin = async (greeting: string): Promise<void> => {
    const socket = await logIn(leader, NODE, AbortSignal.timeout(60_000));
    const startMs = performance.now();
    socket.resume().write(greeting);
    await once(socket, 'close');
    // A silent connection is closed after 30 s anyway.
    expect(performance.now() - startMs).toBeLessThan(25_000);
  };
  const create = async (prefix: string): Promise<void> => {
    for (let count = 0; !isOver; count++) await createTopicOnce(admin, `${prefix}-${count}`, 1);
  };
  await Promise.all([
    ...['a', 'b', 'c'].map(create),
    Promise.all([GREETINGS.peer, GREETINGS.client].map(outliveLogin)).finally(() => {
      isOver = true;
    }),
  ]);
  await createTopicOnce(admin, 'last', 1);
  await until(() => Boolean(broker.metadata?.topic('last')), 'the broker to come back');
  expect(['peer-unreachable', 'role-changed', 'broker-fenced'].flatMap(logged)).toEqual([]);
});

test('a thousand bad logins change no fencing, no election and no health verdict', async () => {
  const { cluster, admin, leader } = await start(`brokerSessionTimeoutMs: ${SESSION_MS}`);
  const logged = watchLogs(cluster);
  const errors: string[] = [];
  const tryPasswords = async (mechanism: SaslUser['mechanism']): Promise<void> => {
    while (errors.length < 1_000 || logged('broker-fenced').length === 0) {
      const end = new AbortController();
      await logIn(leader, { ...NODE, mechanism, password: 'wrong' }, end.signal).then(
        () => errors.push('accepted'),
        ({ code }) => errors.push(code),
      );
      end.abort();
    }
  };
  // This broker sends only one heartbeat.
  await registerPaperBrokers(admin, cluster.clusterId, 1);
  await Promise.all(
    Array.from({ length: 50 }, (_, index) => tryPasswords(index % 5 === 0 ? 'SCRAM-SHA-256' : 'PLAIN')),
  );
  expect(new Set(errors)).toEqual(new Set(['CLUSTER_AUTHORIZATION_FAILED']));
  const fenced = logged('broker-fenced').map((line) => JSON.parse(line));
  expect(fenced).toMatchObject([{ brokerId: 1001 }]);
  expect(fenced[0].tookMs).toBeLessThan(2 * SESSION_MS);
  expect(logged('role-changed')).toEqual([]);
  await admin.unregisterBroker(1001);
  const file = join(cluster.dir, 'client.properties');
  const login = [`mechanism=${NODE.mechanism}`, `username=${NODE.name}`, `password=${NODE.password}`];
  writeFileSync(file, ['security.protocol=SASL_PLAINTEXT', ...login.map((line) => `sasl.${line}`)].join('\n'));
  const at = ['--bootstrap-controller', cluster.bootstrap.join(), '--command-config', file];
  expect(await cluster.quorate('cluster', 'health', ...at)).toMatch(/Healthy: +yes/);
});
