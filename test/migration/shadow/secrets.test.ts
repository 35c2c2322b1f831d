import { once } from 'node:events';
import { connect } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { AdminClient } from '../../../src/client/admin-client.ts';
import { heartbeat } from '../../controller/requests.ts';
import { LogClient } from '../../sim/kafka/log-client.ts';
import { FakeKafka } from './fake-kafka.ts';
import { quorate, servedShadow } from './served-shadow.ts';

const KEY_PASSWORD = 'the-password-of-a-key';
const KEY = Buffer.from('the-key-of-alice'.repeat(2));
const SETTING = 'listener.name.a.ssl.key.password';
const PASSWORDS = `security:
  listeners:
    QUORATE:
      sasl:
        mechanisms: [PLAIN]
        users: [{ name: dashboard, password: dashboard-secret }, { name: guest, password: guest-secret }]
  roles:
    admin: ["User:admin"]
    readOnly: ["User:dashboard"]
`;

function kafkaWithSecrets(): FakeKafka {
  const kafka = new FakeKafka();
  const keys = { salt: KEY, storedKey: KEY, serverKey: KEY, iterations: 4096 };
  kafka.world.write([
    { kind: 'UserScramCredential', name: 'alice', mechanism: 'SCRAM-SHA-256', ...keys },
    { kind: 'Config', resourceType: 'BROKER', resourceName: '101', name: SETTING, value: KEY_PASSWORD },
  ]);
  return kafka;
}

test('a shadow shows no secret even to a reader who may do everything', async () => {
  const kafka = kafkaWithSecrets();
  // With all brokers fenced, nothing is asked of them.
  for (const { brokerId, brokerEpoch } of kafka.world.state.brokers.all())
    kafka.world.run(heartbeat(kafka.world, brokerId, { brokerEpoch, wantFence: true }));
  const { address, url } = await servedShadow(kafka);
  const paths = ['users', 'settings/brokers/101', 'brokers/101', 'log', 'snapshot'].map((path) => `/api/${path}`);
  const pages = await Promise.all([...paths, '/metrics'].map(async (path) => (await fetch(url + path)).text()));
  const lines = ['users list', 'configs describe --broker 101 --all', 'watch --from-beginning', 'watch'];
  const outcomes = await Promise.all(lines.map((line) => quorate(address, `${line} --json`)));
  const shown = JSON.stringify([pages, outcomes]);
  expect(shown).toContain('alice');
  expect(shown).toContain(SETTING);
  expect(outcomes.map(({ exitCode }) => exitCode)).toEqual([0, 0, 5, 5]);
  for (const secret of [KEY_PASSWORD, KEY.toString(), KEY.toString('base64'), KEY.toString('hex')])
    expect(shown).not.toContain(secret);
});

test("a shadow closes a connection that fetches in Kafka's protocol", async () => {
  const { address } = await servedShadow(kafkaWithSecrets());
  const request = new LogClient({
    brokerId: 9,
    clusterId: 'test-cluster',
    fetchVersion: 17,
    maxBytes: 1e6,
  }).nextRequest();
  const size = Buffer.alloc(4);
  size.writeInt32BE(request.length);
  const socket = connect({ host: '127.0.0.1', port: Number(address.split(':')[1]) });
  const received: Buffer[] = [];
  socket.on('data', (chunk: Buffer) => received.push(chunk)).write(Buffer.concat([size, request]));
  await once(socket, 'close');
  expect(received).toEqual([]);
});

test('a shadow with passwords serves only readers with a role', async () => {
  const { address, url, warnings } = await servedShadow(new FakeKafka(), PASSWORDS, '0.0.0.0');
  expect(warnings).toEqual([]);
  const statusFor = async (name: string): Promise<number> => {
    const headers = { Authorization: `Basic ${btoa(`${name}:${name}-secret`)}` };
    return (await fetch(`${url}/api/topics`, { headers })).status;
  };
  expect([await statusFor('dashboard'), await statusFor('guest'), await statusFor('nobody')]).toEqual([200, 403, 401]);
  const topicsFor = (name: string) => {
    const sasl = { mechanism: 'PLAIN', name, password: `${name}-secret` } as const;
    const admin = AdminClient.connect({ bootstrap: [address], sasl });
    onTestFinished(() => admin.close());
    return admin.listTopics();
  };
  expect((await topicsFor('dashboard')).topics).toHaveLength(1);
  await expect(topicsFor('guest')).rejects.toMatchObject({ code: 'CLUSTER_AUTHORIZATION_FAILED' });
  expect((await quorate(address, 'topics list')).exitCode).toBe(5);
});

test('a shadow without protection warns about each address that is not on loopback', async () => {
  expect((await servedShadow(new FakeKafka())).warnings).toEqual([]);
  const { warnings } = await servedShadow(new FakeKafka(), '', '0.0.0.0');
  const warning = { message: expect.stringContaining('every client that reaches this address may read') };
  expect(warnings).toMatchObject([warning, warning]);
});
