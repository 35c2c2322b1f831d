/** A server that responds in Kafka's protocol as a test tells it to. */
import { once } from 'node:events';
import type { AddressInfo, Server, Socket } from 'node:net';
import { onTestFinished } from 'vitest';
import { DESCRIBE_PRODUCERS } from '../../src/brokers/probe/ping-connection.ts';
import type { Address } from '../../src/config/address.ts';
import {
  isFlexible,
  KNOWN_APIS,
  type KnownApiName,
  type RequestBody,
  type ResponseFields,
} from '../../src/net/kafka/wire/apis.ts';
import { encodeResponse } from '../../src/net/kafka/wire/frames.ts';
import { WireReader } from '../../src/net/kafka/wire/reader.ts';
import { coderOf } from '../../src/net/kafka/wire/struct-coder.ts';
import { probeResponse } from '../node/watch/pinged-broker.ts';

/** A handler that returns null leaves the request without a response. */
export type Handlers = { readonly [A in KnownApiName]?: (request: RequestBody<A>) => ResponseFields<A> | null };

const NAMES = Object.keys(KNOWN_APIS) as KnownApiName[];
const PRODUCE = { apiKey: 0, minVersion: 3, maxVersion: 11 };
const API_KEYS = NAMES.map((name) => {
  const { key, versions } = KNOWN_APIS[name];
  return { apiKey: key, minVersion: versions[0], maxVersion: versions[1] };
});

export const AS_CONTROLLER: Handlers = { ApiVersions: () => ({ errorCode: 0, apiKeys: API_KEYS }) };

/** The listener for connections. As Kafka does, it closes a connection after a request that it does not serve. */
export function mockBroker(own: Handlers = {}): (socket: Socket) => void {
  const handlers: Handlers = { ApiVersions: () => ({ errorCode: 0, apiKeys: [PRODUCE, ...API_KEYS] }), ...own };
  return (socket) => {
    let received = Buffer.alloc(0);
    socket.on('error', () => socket.destroy());
    socket.on('data', (chunk: Buffer) => {
      received = Buffer.concat([received, chunk]);
      while (!socket.destroyed && received.length >= 6) {
        const api = NAMES.find((name) => KNOWN_APIS[name].key === received.readInt16BE(4));
        const isProbe = received.readInt16BE(4) === DESCRIBE_PRODUCERS;
        if (!isProbe && (api === undefined || handlers[api] === undefined)) return void socket.destroy();
        const end = 4 + received.readInt32BE();
        if (received.length < end) return;
        if (api === undefined) socket.write(probeResponse(received));
        else respond(socket, api, new WireReader(received.subarray(6, end)), handlers);
        received = received.subarray(end);
      }
    });
  };
}

function respond<A extends KnownApiName>(socket: Socket, api: A, reader: WireReader, handlers: Handlers): void {
  const [version, correlationId] = [reader.int16(), reader.int32()];
  reader.skip(reader.int16() + Number(isFlexible(api, version)));
  const { request, flexible } = KNOWN_APIS[api];
  const body = coderOf(request, version, flexible ?? Number.POSITIVE_INFINITY).read(reader) as RequestBody<A>;
  const response = handlers[api]?.(body) ?? null;
  if (response === null) return;
  const frame = encodeResponse(api, version, correlationId, response);
  const size = Buffer.alloc(4);
  size.writeInt32BE(frame.length);
  socket.write(Buffer.concat([size, frame]));
}

/** Listens on loopback until the test ends. */
export async function listening(server: Server): Promise<Address> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
}
