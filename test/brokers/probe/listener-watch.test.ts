import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { HELD_AFTER_MS } from '../../../src/base/brokers/broker-evidence.ts';
import { ListenerWatch } from '../../../src/brokers/probe/listener-watch.ts';
import { until } from '../../e2e/until.ts';

/** A listener that is watched, and has held the connection for long enough. */
async function watchedListener() {
  const sockets: Socket[] = [];
  const server = createServer((socket) => sockets.push(socket)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const seen: string[] = [];
  const watch = new ListenerWatch(({ kind }) => seen.push(kind));
  onTestFinished(() => {
    watch.close();
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  const listeners = [{ name: 'A', host: '127.0.0.1', port, securityProtocol: 'SSL' } as const];
  watch.update([{ brokerId: 1, brokerEpoch: 7, listeners }]);
  await until(() => seen.length > 0 && sockets.length > 0, 'the connection');
  const heldMs = performance.now() + HELD_AFTER_MS;
  await until(() => performance.now() > heldMs, 'the connection to count as held');
  return { server, socket: sockets[0] as Socket, seen, watch };
}

test('reports a refusal when the listener and its connections close', async () => {
  const { server, socket, seen } = await watchedListener();
  server.close();
  socket.destroy();
  await until(() => seen.length >= 3, 'the refusal');
  expect(seen).toEqual(['listenerAccepted', 'listenerClosed', 'listenerRefused']);
});

test('connects again after a reset', async () => {
  const { socket, seen } = await watchedListener();
  socket.resetAndDestroy();
  await until(() => seen.length >= 3, 'the second connection');
  expect(seen).toEqual(['listenerAccepted', 'listenerClosed', 'listenerAccepted']);
});

test('sends nothing, and closes its connection when the broker is no longer active', async () => {
  const { socket, seen, watch } = await watchedListener();
  watch.update([]);
  await once(socket.resume(), 'close');
  expect([socket.bytesRead, seen]).toEqual([0, ['listenerAccepted']]);
});

test('reports the refusal of a later listener while a proxy holds the connection to the first', async () => {
  const sockets: Socket[][] = [[], []];
  const servers = sockets.map((own) => createServer((socket) => own.push(socket)).listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const [proxy = 0, direct = 0] = servers.map((server) => (server.address() as AddressInfo).port);
  const seen: string[] = [];
  const watch = new ListenerWatch(({ kind, address }) => seen.push(`${kind} ${address}`));
  onTestFinished(() => {
    watch.close();
    for (const server of servers) server.close();
    for (const socket of sockets.flat()) socket.destroy();
  });
  const listeners = [proxy, proxy, direct].map(
    (port, index) => ({ name: `L${index}`, host: '127.0.0.1', port, securityProtocol: 'SSL' }) as const,
  );
  watch.update([{ brokerId: 1, brokerEpoch: 7, listeners }]);
  await until(() => seen.length >= 2 && sockets.every((own) => own.length > 0), 'both connections');
  const heldMs = performance.now() + HELD_AFTER_MS;
  await until(() => performance.now() > heldMs, 'the connections to count as held');
  servers[1]?.close();
  sockets[1]?.[0]?.destroy();
  await until(() => seen.length >= 4, 'the refusal');
  expect(seen.slice(2)).toEqual([`listenerClosed 127.0.0.1:${direct}`, `listenerRefused 127.0.0.1:${direct}`]);
  expect(sockets[0]).toHaveLength(1);
});
