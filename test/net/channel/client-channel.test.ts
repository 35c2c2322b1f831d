import { type AddressInfo, createServer } from 'node:net';
import type { ClientDuplexStream } from '@grpc/grpc-js';
import { afterEach, expect, test, vi } from 'vitest';
import { ChannelTls } from '../../../src/net/channel/channel-tls.ts';
import { ClientChannel } from '../../../src/net/channel/client-channel.ts';
import { NameLookups } from '../../../src/net/channel/name-lookups.ts';
import { RAFT_SERVICE } from '../../../src/net/channel/service-definitions.ts';
import { until } from '../../e2e/until.ts';
import { connectingSockets, DeafListener } from '../../server/grpc/deaf-listener.ts';
import { ResettingPeer } from '../../server/grpc/resetting-peer.ts';

const cleanUps: (() => unknown)[] = [];

afterEach(async () => {
  vi.unstubAllEnvs();
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
});

/** A stream whose errors may be ignored. */
function streamOf(channel: ClientChannel): ClientDuplexStream<Buffer, Buffer> {
  return channel.duplex(RAFT_SERVICE.Fetch).on('error', () => {});
}

/** Two streams to a server that has answered on both. */
async function connected(): Promise<{
  readonly peer: ResettingPeer;
  readonly channel: ClientChannel;
  readonly streams: readonly [ClientDuplexStream<Buffer, Buffer>, ClientDuplexStream<Buffer, Buffer>];
}> {
  const peer = await ResettingPeer.start();
  cleanUps.push(() => peer.close());
  const channel = new ClientChannel(peer.address, new ChannelTls(null), {});
  cleanUps.push(() => channel.close());
  const open = async (): Promise<ClientDuplexStream<Buffer, Buffer>> => {
    const stream = streamOf(channel);
    await new Promise((resolve) => stream.once('data', resolve));
    return stream;
  };
  return { peer, channel, streams: [await open(), await open()] };
}

/** Like a process that resumes after a pause, writes to a stream whose reset it has not read yet. */
function writeToOneThatHasEnded(peer: ResettingPeer, stream: ClientDuplexStream<Buffer, Buffer>): Promise<void> {
  return new Promise((resolve) => {
    // Writes from a timer, so that the write goes out after the next read.
    setTimeout(() => {
      peer.resetFirst();
      stream.write(Buffer.alloc(100));
      resolve();
    }, 0);
  });
}

test('survives when the error handler of one stream cancels another', async () => {
  const { peer, streams } = await connected();
  const [first, second] = streams;
  const ends = streams.map((stream) => new Promise<Error>((resolve) => stream.once('error', resolve)));
  first.once('error', () => second.cancel());
  await writeToOneThatHasEnded(peer, first);
  expect((await Promise.all(ends)).map(({ message }) => message)).toEqual([
    '1 CANCELLED: Call cancelled',
    '1 CANCELLED: Cancelled on client',
  ]);
});

test('survives when the error handler of a stream closes the connection', async () => {
  const { peer, channel, streams } = await connected();
  const ended = new Promise<Error>((resolve) => streams[1].once('error', resolve));
  streams[0].once('error', () => channel.close());
  await writeToOneThatHasEnded(peer, streams[0]);
  expect((await ended).message).toBe('1 CANCELLED: Cancelled on client');
});

test.each(['dns', 'unix', 'ipv4', 'ipv6', 'controller-1'])('connects to a host called %s', async (host) => {
  const peer = await ResettingPeer.start();
  cleanUps.push(() => peer.close());
  const names = new NameLookups(async (name) => (name === host ? ['127.0.0.1'] : []));
  const address = peer.address.replace('127.0.0.1', host);
  const channel = new ClientChannel(address, new ChannelTls(null), {}, names);
  cleanUps.push(() => channel.close());
  const stream = streamOf(channel);
  expect(await new Promise((resolve) => stream.once('data', resolve))).toEqual(Buffer.from('A'));
});

test('fails a call to an unknown host name with a clear error', async () => {
  const names = new NameLookups(async () => {
    throw Object.assign(new Error('getaddrinfo ENOTFOUND nowhere'), { code: 'ENOTFOUND' });
  });
  const channel = new ClientChannel('nowhere:9093', new ChannelTls(null), {}, names);
  cleanUps.push(() => channel.close());
  const stream = streamOf(channel);
  const error = await new Promise<Error>((resolve) => stream.once('error', resolve));
  expect(error.message).toContain('the host name nowhere cannot be resolved');
});

test('ignores a proxy set in the environment', async () => {
  const proxy = createServer((socket) => socket.destroy());
  await new Promise<void>((resolve) => proxy.listen(0, '127.0.0.1', resolve));
  cleanUps.push(() => proxy.close());
  const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  for (const name of ['http_proxy', 'https_proxy', 'grpc_proxy']) vi.stubEnv(name, url);
  vi.stubEnv('no_proxy', '');
  vi.stubEnv('no_grpc_proxy', '');
  await connected();
});

test('leaves no socket open after giving up on a host that drops packets', async () => {
  const deaf = await DeafListener.start();
  cleanUps.push(() => deaf.close());
  await until(() => connectingSockets() > 0, 'the first connection to be dropped');
  const before = connectingSockets();
  const channels = Array.from({ length: 5 }, () => {
    const channel = new ClientChannel(`127.0.0.1:${deaf.port}`, new ChannelTls(null), {});
    channel.state(true);
    return channel;
  });
  await until(() => connectingSockets() === before + channels.length, 'connections to be on their way');
  for (const channel of channels) channel.close();
  await until(() => connectingSockets() === before, 'all of them to be given up');
});
