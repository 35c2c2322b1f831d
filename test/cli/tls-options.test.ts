import { expect, test } from 'vitest';
import { clientCredentials, clientTls } from '../../src/cli/connection/tls-options.ts';

test('tls options: a key in place of its file: refused without showing it', () => {
  const tlsKey = '-----BEGIN PRIVATE KEY-----\nhunter2';
  expect(() => clientTls({ tlsCert: 'a.crt', tlsKey }, null)).toThrow(/need the path of a PEM file, not its content$/);
});

test('--command-config: says all of it, so certificates beside it are refused', async () => {
  const both = { tlsCa: 'ca.crt', commandConfig: 'client.properties' };
  await expect(clientCredentials(both, null)).rejects.toThrow('--command-config cannot be used with --tls-ca');
});
