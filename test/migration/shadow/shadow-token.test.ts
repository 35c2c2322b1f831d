/** A shadow with credentials shows the cluster only to those who have its token. */
import { existsSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { AdminClient } from '../../../src/client/admin-client.ts';
import { readKafkaClient } from '../../../src/config/kafka/kafka-client.ts';
import { defaultNode } from '../../../src/migration/shadow/shadow-config.ts';
import { newToken, tokenFile } from '../../../src/migration/shadow/shadow-token.ts';
import { until } from '../../e2e/until.ts';
import { FakeKafka } from './fake-kafka.ts';
import { quorate, servedShadow } from './served-shadow.ts';

const TOKEN = 'the-token';
const LOGIN = { mechanism: 'PLAIN', name: 'reader', password: 'secret' } as const;

test('a shadow makes a new token if it has credentials, and no protection of its own', () => {
  const node = defaultNode();
  const tokens = [
    newToken(node, { tls: null, sasl: LOGIN }),
    newToken(node, { tls: { certificateFile: 'reader.crt', keyFile: 'reader.key' }, sasl: null }),
  ];
  expect(tokens).toEqual(Array(2).fill(expect.stringMatching(/^[\w-]{32}$/)));
  expect(tokens[0]).not.toBe(tokens[1]);
  expect(newToken(node, { tls: { caFile: 'ca.crt' }, sasl: null })).toBeNull();
  const withAcls = { ...node, security: { ...node.security, authorizer: 'acls' } } as const;
  expect(newToken(withAcls, { tls: null, sasl: LOGIN })).toBeNull();
});

test('without the token, its console gives only the page, metrics and the status of probes', async () => {
  const { url } = await servedShadow(new FakeKafka(), '', '127.0.0.1', TOKEN);
  await until(async () => (await fetch(`${url}/readyz`)).ok, 'readiness');
  expect(await (await fetch(`${url}/api/topics?token=${TOKEN}`)).text()).toContain('orders');
  for (const path of ['topics', 'topics?token=', 'topics?token=another', 'acls', 'events', 'migration']) {
    const response = await fetch(`${url}/api/${path}`);
    expect([path, response.status, await response.text()]).toEqual([path, 403, expect.stringContaining('its token')]);
  }
  expect(await (await fetch(`${url}/metrics`)).text()).toContain('quorate_follows_kafka');
  const probe = await fetch(`${url}/api/ok-to-stop?id=2`);
  expect([probe.status, await probe.json()]).toEqual([200, { message: expect.stringContaining('its token') }]);
});

test('commands need the file with the token, which only its user can read, and which ends with the shadow', async () => {
  const { address } = await servedShadow(new FakeKafka(), '', '127.0.0.1', TOKEN);
  const refused = await quorate(address, 'topics list');
  expect([refused.exitCode, refused.out]).toEqual([5, '']);
  const file = tokenFile(defaultNode(), TOKEN);
  onTestFinished(() => file[Symbol.dispose]());
  expect([dirname(file.path), file.path].map((path) => statSync(path).mode & 0o077)).toEqual([0, 0]);
  const { sasl } = readKafkaClient(file.path, {});
  const admin = AdminClient.connect({ bootstrap: [address], ...(sasl && { sasl }) });
  onTestFinished(() => admin.close());
  expect((await admin.listTopics()).topics).toMatchObject([{ name: 'orders' }]);
  expect(await admin.checkHealth()).toMatchObject({ offlinePartitions: 0 });
  file[Symbol.dispose]();
  expect(existsSync(file.path)).toBe(false);
});
