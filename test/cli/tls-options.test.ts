import { expect, test } from 'vitest';
import { clientCredentials, clientTls } from '../../src/client/credentials.ts';

test('rejects a private key given in place of a file name, without printing it', () => {
  const tlsKey = '-----BEGIN PRIVATE KEY-----\nhunter2';
  expect(() => clientTls({ tlsCert: 'a.crt', tlsKey }, null)).toThrow(/need the path of a PEM file, not its content$/);
});

test('rejects certificate options together with --command-config', async () => {
  const both = { tlsCa: 'ca.crt', commandConfig: 'client.properties' };
  await expect(clientCredentials(both, null)).rejects.toThrow('--command-config cannot be used with --tls-ca');
});
