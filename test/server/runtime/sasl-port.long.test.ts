/** Which gRPC clients can connect to a port that accepts certificates, passwords, or both. */
import { rmSync } from 'node:fs';
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test } from 'vitest';
import { QuorateError } from '../../../src/base/error.ts';
import type { SaslUser } from '../../../src/base/sasl.ts';
import { AdminClient, type AdminClientOptions } from '../../../src/client/admin-client.ts';
import { BrokerClient } from '../../../src/client/broker-client.ts';
import { isServing } from '../../../src/client/is-serving.ts';
import type { NodeLogger } from '../../../src/server/runtime/logger.ts';
import { type RunningController, startController } from '../../../src/server/runtime/start-controller.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { KEYS_TIMEOUT_MS, TestCertificates } from '../../net/tls/test-certificates.ts';
import { formattedNode } from './formatted-node.ts';

const ALICE: SaslUser = { mechanism: 'PLAIN', name: 'alice', password: 'of alice' };
const CONTROLLER: SaslUser = { mechanism: 'SCRAM-SHA-512', name: 'controller', password: 'of controllers' };

let certificates: TestCertificates;
let running: RunningController | null = null;
let dir = '';
let events: string[] = [];
beforeAll(async () => {
  certificates = await TestCertificates.create();
}, KEYS_TIMEOUT_MS);
afterAll(() => certificates.remove());
afterEach(async () => {
  await running?.stop('a test');
  rmSync(dir, { recursive: true, force: true, maxRetries: 5 });
});

async function start(protocol: 'plaintext' | 'tls' | 'mtls'): Promise<number> {
  events = [];
  const [port = 0] = await freePorts(1);
  const files = protocol === 'plaintext' ? {} : await certificates.files('controller-1');
  const sasl = { mechanisms: ['PLAIN', 'SCRAM-SHA-512'], controller: CONTROLLER, users: [{ ...ALICE }] };
  for (const user of sasl.users) Reflect.deleteProperty(user, 'mechanism');
  const roles = {
    controller: ['User:controller', 'User:controller-1'],
    broker: ['User:broker'],
    admin: ['User:alice'],
    readOnly: ['User:bob'],
  };
  const security = { listeners: { QUORATE: { protocol, ...files, sasl } }, roles };
  const node = formattedNode([port], { yaml: `security: ${JSON.stringify(security)}\n` });
  dir = node.dir;
  const logger: NodeLogger = { log: (_level, event) => void events.push(event), setEpochSource: () => {} };
  running = await startController({ config: node.config, logger });
  const tls = protocol === 'plaintext' ? null : { caFile: certificates.path('ca.crt') };
  // Probes have neither certificate nor password.
  await until(() => isServing({ address: `127.0.0.1:${port}`, timeoutMs: 10_000, tls }), 'the controller to serve');
  return port;
}

/** Returns `true`, or the reason for the rejection. */
async function comesIn(port: number, shown: Pick<AdminClientOptions, 'tls' | 'sasl'>): Promise<true | string> {
  const admin = AdminClient.connect({ bootstrap: [`127.0.0.1:${port}`], unreachableAfterMs: 3_600_000, ...shown });
  try {
    await admin.listTopics();
    return true;
  } catch (thrown) {
    return thrown instanceof QuorateError ? `${thrown.code} ${thrown.message}` : String(thrown);
  } finally {
    await admin.close();
  }
}

test('a plaintext port admits clients only with a password, by each mechanism', async () => {
  const port = await start('plaintext');
  expect(await comesIn(port, { sasl: ALICE })).toBe(true);
  expect(await comesIn(port, { sasl: CONTROLLER })).toBe(true);
  expect(await comesIn(port, {})).toContain('it is not authenticated');
  // The rejection comes at once, before any other error.
  expect(await comesIn(port, { sasl: { ...ALICE, password: 'guessed' } })).toMatch(
    /^CLUSTER_AUTHORIZATION_FAILED 127\.0\.0\.1:\d+: authentication refused: the user or the password is wrong/,
  );
  expect(events).toContain('authentication-failed');
  expect(events).not.toContain('listener-open');
});

test('a broker with a wrong password reports a failed login, not an outage', async () => {
  const port = await start('plaintext');
  const problem = await new Promise<string>((resolve) => {
    const broker = new BrokerClient({
      brokerId: 1,
      clusterId: 'not known',
      bootstrap: [`127.0.0.1:${port}`],
      listeners: [{ name: 'PLAINTEXT', host: 'localhost', port: 0, securityProtocol: 'PLAINTEXT' }],
      sasl: { ...ALICE, password: 'guessed' },
      onTrouble: ({ code, message }) => {
        resolve(`${code} ${message}`);
        void broker.close();
      },
    });
    broker.start().catch(() => {});
  });
  expect(problem).toMatch(
    /^CLUSTER_AUTHORIZATION_FAILED controller at 127\.0\.0\.1:\d+: authentication refused: the user or/,
  );
});

test('accepts the password that a broker already logs in with, and still refuses another', async () => {
  const port = await start('plaintext');
  const bootstrap = [`127.0.0.1:${port}`];
  const sasl: SaslUser = { mechanism: 'SCRAM-SHA-512', name: 'broker', password: 'first' };
  const listeners = [{ name: 'PLAINTEXT', host: 'localhost', port: 1, securityProtocol: 'PLAINTEXT' }] as const;
  const admin = AdminClient.connect({ bootstrap, sasl: ALICE });
  const broker = new BrokerClient({ brokerId: 1, bootstrap, listeners, sasl });
  onTestFinished(async () => void (await Promise.all([admin.close(), broker.close()])));
  await admin.setPassword('broker', 'first');
  await broker.start();
  await admin.setPassword('broker', 'first');
  await expect(admin.setPassword('broker', 'second')).rejects.toThrow('would be fenced at the next fail-over');
  expect(await comesIn(port, { sasl })).toBe(true);
});

test("keeps the connections of a broker's user after a new password, until the broker has logged in with it", async () => {
  const port = await start('plaintext');
  const bootstrap = [`127.0.0.1:${port}`];
  const login = (password: string): SaslUser => ({ mechanism: 'SCRAM-SHA-512', name: 'broker', password });
  const listeners = [{ name: 'PLAINTEXT', host: 'localhost', port: 1, securityProtocol: 'PLAINTEXT' }] as const;
  const admin = AdminClient.connect({ bootstrap, sasl: ALICE });
  const sameUser = AdminClient.connect({ bootstrap, sasl: login('first'), unreachableAfterMs: 2_000 });
  const before = new BrokerClient({ brokerId: 1, bootstrap, listeners, sasl: login('first') });
  const after = new BrokerClient({ brokerId: 1, bootstrap, listeners, sasl: login('second') });
  onTestFinished(async () => void (await Promise.all([admin, sameUser, before, after].map((each) => each.close()))));
  await admin.setPassword('broker', 'first');
  await before.start();
  await before.ready();
  await sameUser.listTopics();

  await expect(admin.setPassword('broker', null)).rejects.toThrow('broker 1 authenticates as broker');
  await expect(admin.setPassword('broker', 'second')).rejects.toThrow('would be fenced at the next fail-over');
  const configs = [{ name: 'quorate.accepted.risks', operation: 'SET', value: 'lock-out' }] as const;
  const resources = [{ resourceType: 'BROKER', resourceName: '', configs }] as const;
  await admin.execute({ kind: 'IncrementalAlterConfigs', resources, validateOnly: false });
  await admin.setPassword('broker', 'second');
  await sameUser.listTopics();
  expect(await comesIn(port, { sasl: login('first') })).toContain('password is wrong');
  // A clean stop needs heartbeats that are accepted.
  expect(await before.shutdown()).toEqual({ clean: true });

  await after.start();
  await expect(sameUser.listTopics()).rejects.toThrow(/authenticate again|the user or the password is wrong/);
});

test('a TLS port does not accept a certificate in place of a password', async () => {
  const port = await start('tls');
  const caFile = certificates.path('ca.crt');
  expect(await comesIn(port, { tls: { caFile }, sasl: ALICE })).toBe(true);
  expect(await comesIn(port, { tls: await certificates.files('bob') })).toContain('it is not authenticated');
});

test('an mTLS port requires either a certificate or a password', async () => {
  const port = await start('mtls');
  const caFile = certificates.path('ca.crt');
  expect(await comesIn(port, { tls: await certificates.files('bob') })).toBe(true);
  expect(await comesIn(port, { tls: { caFile }, sasl: ALICE })).toBe(true);
  expect(await comesIn(port, { tls: { caFile } })).toContain('it presented no certificate');
});

test.each(['given another password', 'removed'])('closes the open connections of a user that is %s', async (change) => {
  const port = await start('plaintext');
  // The clients of the changed user report its rejection only when they give up.
  const connect = (sasl: SaslUser, unreachableAfterMs = 2_000): AdminClient =>
    AdminClient.connect({ bootstrap: [`127.0.0.1:${port}`], unreachableAfterMs, sasl });
  const admin = connect(ALICE, 3_600_000);
  const bob: SaslUser = { mechanism: 'SCRAM-SHA-512', name: 'bob', password: 'of bob' };
  await admin.setPassword('bob', bob.password);
  const client = connect(bob);
  const follower = connect(bob);
  try {
    await client.listTopics();
    const records = follower.follow()[Symbol.asyncIterator]();
    await records.next();
    const readToEnd = async (): Promise<void> => {
      while ((await records.next()).done !== true);
    };
    // The stream may end before the response to the change arrives.
    await Promise.all([
      expect(readToEnd()).rejects.toThrow(/authenticate again|the user or the password is wrong/),
      admin.setPassword('bob', change === 'removed' ? null : 'new'),
    ]);
    await expect(client.listTopics()).rejects.toThrow(/authenticate again|the user or the password is wrong/);
    await admin.listTopics();
  } finally {
    await Promise.all([admin, client, follower].map((each) => each.close()));
  }
});
