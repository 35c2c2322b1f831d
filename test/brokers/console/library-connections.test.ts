/** The console's client gives the same verdicts on a broker's certificate as all other clients. */
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { createServer } from 'node:tls';
import { apiVersionsV3 } from '@platformatic/kafka/apis';
import { expect, onTestFinished, test } from 'vitest';
import { LibraryConnections } from '../../../src/brokers/console/library-connections.ts';
import { type Content, issue } from '../../net/tls/any-certificate.ts';
import { type Chain, NODE, nodeWith, ROOT, read, rootWith } from '../../net/tls/test-chains.ts';
import { LONG_USAGE } from '../../net/tls/test-extensions.ts';

const HERE: Partial<Content> = { hosts: ['127.0.0.1'] };
const EXPIRED = [issue({ ...NODE, ...HERE, period: 'past' })];

/** `sent` if the broker gets any byte, and otherwise why the client has failed. */
async function outcomeWith(chain: Chain, trusted: Chain): Promise<string> {
  const { context } = read(nodeWith({}), trusted);
  let hasReceived = false;
  const server = createServer({ ...context, cert: chain.join(''), ca: '' }, (socket) => {
    socket.on('error', () => socket.destroy());
    socket.once('data', () => {
      hasReceived = true;
      socket.destroy();
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const broker = { id: 1, host: '127.0.0.1', port: (server.address() as AddressInfo).port };
  const connections = new LibraryConnections([broker], { tls: { context, checkHostName: true } });
  const failure = await connections.ask(broker, apiVersionsV3, 'test', '1').then(
    () => 'a response',
    ({ cause }: Error) => String(cause),
  );
  await connections.close();
  return hasReceived ? 'sent' : failure;
}

test.each<[string, Chain, Chain]>([
  ['a usual certificate', nodeWith(HERE), rootWith({})],
  ['an expired certificate that is itself trusted', EXPIRED, EXPIRED],
  [
    'a very long key usage in a copy of the root',
    [...nodeWith(HERE), issue({ ...ROOT, extensions: [LONG_USAGE] })],
    rootWith({}),
  ],
])('talks to a broker with %s', async (_, chain, trusted) => {
  expect(await outcomeWith(chain, trusted)).toBe('sent');
});

test.each<[string, Chain, Chain]>([
  ['is not from a trusted certificate authority', [issue({ ...NODE, ...HERE })], rootWith({})],
  ['does not name 127.0.0.1', nodeWith({}), rootWith({})],
  ['such as MD5', nodeWith({ ...HERE, hash: 'md5' }), rootWith({})],
])('sends nothing to a broker, and says: %s', async (problem, chain, trusted) => {
  expect(await outcomeWith(chain, trusted)).toContain(problem);
});

test('sends nothing to a broker whose certificate is signed by an entry that is no authority', async () => {
  const signer = rootWith({ isAuthority: undefined, usages: ['keyCertSign'] });
  const namesake = issue({ ...ROOT, key: NODE.key });
  expect(await outcomeWith([...nodeWith(HERE), ...signer], signer)).toContain('the server is not trusted');
  expect(await outcomeWith(nodeWith(HERE), [...signer, namesake])).toContain('the server is not trusted');
});
