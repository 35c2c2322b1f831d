import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readReference } from '../../../../src/base/file-reference.ts';
import type { ListenerSecurity } from '../../../../src/config/config.ts';
import { storeConfigs } from '../../../../src/config/kafka/stored/stored-stores.ts';
import { parseConfig } from '../../../../src/config/load-config.ts';
import { scratchForAllTests } from '../../../fixtures/scratch.ts';
import { PemStores, trustText } from '../../../server/runtime/stores/pem-stores.ts';

const PREFIX = 'listener.name.controller.ssl.';
const dir = scratchForAllTests();
const stores = new PemStores(dir);
const [PEM, BINARY] = [stores.trustStore('current'), join(dir, 'store.jks')];
writeFileSync(BINARY, 'not PEM');

function listenerWith(values: Record<string, string>, without = /^$/): ListenerSecurity | undefined {
  const lines = [
    ...['process.roles=controller', 'node.id=1', 'controller.quorum.voters=1@127.0.0.1:9093', `log.dirs=${dir}`],
    ...['listeners=CONTROLLER://127.0.0.1:9093', 'controller.listener.names=CONTROLLER'],
    ...stores.nodeLines('/keys/node.pem').filter((line) => !without.test(line)),
  ];
  const host = { hostname: 'localhost', environment: { SECRET: 'from-a-variable' } };
  const { config } = parseConfig('server.properties', lines.join('\n'), host);
  const named = Object.entries(values).map(([key, value]) => [key.replace(/^(?!config)/, PREFIX), value] as const);
  const stored = storeConfigs('CONTROLLER', new Map(named));
  return config.withStoredStores?.({ name: 'CONTROLLER', security: config.security.listeners.QUORATE, stored });
}

test("takes only the stores of the listener itself from a node's configs", () => {
  const others = ['listener.name.external.ssl.keystore.location', `${PREFIX}client.auth`, 'config.providers'];
  expect(storeConfigs('CONTROLLER', new Map(others.map((name) => [name, 'x']))).size).toBe(0);
});

test('takes the keys that are not stored from the file', () => {
  expect(listenerWith({ 'truststore.location': PEM })).toMatchObject({ caFile: PEM, keyFile: '/keys/node.pem' });
});

test('replaces a placeholder only by a provider, which may be stored too', () => {
  const passwordOf = (values: Record<string, string>): string | null => {
    const listener = listenerWith({ 'keystore.type': 'JKS', 'keystore.location': BINARY, ...values });
    return readReference(listener?.keyFile ?? '').password;
  };
  const provider = {
    'config.providers': 'env',
    'config.providers.env.class': 'org.apache.kafka.common.config.provider.EnvVarConfigProvider',
  };
  expect(passwordOf({ ...provider, 'keystore.password': `\${env:SECRET}` })).toBe('from-a-variable');
  expect(passwordOf({ 'keystore.password': `\${SECRET}` })).toBe(`\${SECRET}`);
});

test.for([
  [{ 'truststore.location': PEM, 'truststore.type': 'JKS' }, 'truststore.type is not PEM, but the store is'],
  [{ 'truststore.location': BINARY }, 'truststore.type is PEM, but the store is not'],
  [{ 'truststore.password': 'secret' }, 'truststore.password cannot be used with the type PEM'],
  [{ 'truststore.certificates': trustText('other') }, 'cannot be used beside ssl.truststore.location'],
  [{ 'truststore.location': '' }, 'truststore.location is empty'],
  [{ 'keystore.type': 'JKS', 'keystore.location': BINARY }, 'needs ssl.keystore.password'],
] as const)('refuses stored values that Kafka does not load (%#)', ([values, message]) => {
  expect(() => listenerWith(values)).toThrow(message);
});

test('refuses a trust store for a listener that has none, as Kafka does', () => {
  expect(() => listenerWith({ 'truststore.location': PEM }, /truststore.location|client.auth/)).toThrow(
    'cannot be added',
  );
});
