/** What clients without a login, and users without permissions, do to wear a controller down. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { gzipSync } from 'node:zlib';
import { ADMIN_SERVICE, HEALTH_SERVICE } from '../../../src/net/channel/service-definitions.ts';
import { encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import { GREETINGS } from '../../../src/net/port/detect-protocol.ts';
import { authenticateOn } from '../../../src/net/sasl/authenticate-socket.ts';
import { encodeCommandFrame } from '../../../src/schema/command-frames.ts';
import { pause } from '../../e2e/until.ts';
import { issue, keyFor } from '../../net/tls/any-certificate.ts';
import { USER } from '../../ports/clients/sasl.ts';
import { keyPem } from '../../ports/tls/chains.ts';
import { cancellation, http2Frame, OPENING, request } from '../../server/grpc/raw-http2.ts';

/** The ports of one controller of this run, on the loopback. */
export interface Target {
  readonly sasl: number;
  readonly ssl: number;
  readonly http: number;
}

export interface Flood {
  /** How many clients do this at the same time. */
  readonly clients: number;
  /** Settles when its connection has ended. Then the client begins again. */
  run(target: Target): Promise<void>;
}

const HOST = '127.0.0.1';
const MIB = 1024 * 1024;
const COMMANDS_FRAME = 5;
const END_STREAM = 1;
/** After this long, a client that only holds resources takes new ones. */
const HOLD_MS = 20_000;

function times<T>(count: number, make: (index: number) => T): readonly T[] {
  return Array.from({ length: count }, (_, index) => make(index));
}

function behindLength(bytes: Uint8Array, between: readonly number[] = []): Buffer {
  const length = Buffer.alloc(4);
  length.writeUInt32BE(bytes.length);
  return Buffer.concat([length, Buffer.from(between), bytes]);
}

async function open(port: number): Promise<Socket> {
  // The controller's honest clients have the same address.
  const socket = connect(port, HOST).on('error', () => socket.destroy());
  await once(socket, 'connect');
  return socket;
}

async function openAsUser({ sasl }: Target): Promise<Socket> {
  const socket = await open(sasl);
  await authenticateOn(socket, { mechanism: 'PLAIN', ...USER });
  return socket;
}

function ended(socket: Socket): Promise<void> {
  const timer = setTimeout(() => socket.destroy(), HOLD_MS);
  return new Promise<void>((resolve) => (socket.closed ? resolve() : socket.once('close', () => resolve()))).finally(
    () => clearTimeout(timer),
  );
}

function hold(socket: Socket, bytes: Uint8Array | string): Promise<void> {
  socket.resume().write(bytes);
  return ended(socket);
}

/** Writes as fast as the controller reads. `reads`: the client takes its responses. */
function repeat(socket: Socket, next: () => Uint8Array | string, reads = true): Promise<void> {
  if (reads) socket.resume();
  const write = (): void => void (socket.destroyed || socket.write(next(), () => setImmediate(write)));
  write();
  return ended(socket);
}

/** `framesOf` makes the frames of one new stream. */
function repeatStreams(socket: Socket, framesOf: (stream: number) => readonly Buffer[]): Promise<void> {
  let stream = -1;
  socket.write(OPENING);
  const nextStream = (): number => {
    stream += 2;
    return stream;
  };
  return repeat(socket, () => Buffer.concat(times(500, () => framesOf(nextStream())).flat()));
}

const NO_BYTES = new Uint8Array();
const VERSIONS = behindLength(
  encodeRequest('ApiVersions', 0, 1, 'flood', { clientSoftwareName: '', clientSoftwareVersion: '' }),
);
const SCRAM_USERS = behindLength(
  encodeRequest('AlterUserScramCredentials', 0, 1, 'flood', {
    deletions: [],
    upsertions: times(400_000, (n) => ({
      name: n.toString(36),
      mechanism: 2,
      iterations: 4096,
      salt: NO_BYTES,
      saltedPassword: NO_BYTES,
    })),
  }),
);
const TOPICS = behindLength(
  encodeRequest('CreateTopics', 7, 1, 'flood', {
    topics: times(900, (n) => ({
      name: `t${n}`,
      numPartitions: 1,
      replicationFactor: 1,
      assignments: [],
      configs: [],
    })),
    timeoutMs: 1000,
  }),
);
const ALL_TOPICS = behindLength(encodeRequest('Metadata', 12, 1, 'flood', { topics: null }));
const TOKEN = behindLength(
  encodeRequest('CreateDelegationToken', 2, 1, 'flood', {
    ownerPrincipalType: null,
    ownerPrincipalName: null,
    renewers: [],
    maxLifetimeMs: -1,
  }),
);
const COMMANDS = Buffer.concat(
  times(2000, (n) => {
    const frame = encodeCommandFrame(
      n,
      n % 2 === 0 ? { kind: 'ListTopics' } : { kind: 'DeleteTopics', topics: [{ name: 'x' }] },
    );
    return behindLength(frame, [COMMANDS_FRAME]);
  }),
);
const PINGS = Buffer.concat(times(3000, () => http2Frame('PING', 0, Buffer.alloc(8))));
const EMPTY_MESSAGE = Buffer.alloc(5);
const COMPRESSED = Buffer.concat([Buffer.of(1), behindLength(gzipSync(Buffer.alloc(15 * MIB)))]);
const KEY = keyFor('P-256', 'flood');
const SELF_SIGNED = { key: keyPem(KEY.privateKey), cert: String(issue({ name: [[['CN', 'admin']]], key: KEY })) };

function scrape(name: string, password: string): string {
  const credentials = Buffer.from(`${name}:${password}`).toString('base64');
  return `GET /metrics HTTP/1.1\r\nHost: localhost\r\nAuthorization: Basic ${credentials}\r\n\r\n`;
}

export const FLOODS: Readonly<Record<string, Flood>> = {
  'idle connections': { clients: 2500, run: async ({ sasl }) => hold(await open(sasl), VERSIONS) },
  'idle HTTP connections': { clients: 550, run: async ({ http }) => hold(await open(http), 'GET /livez HTTP/1.1\r\n') },
  'requests before a login': { clients: 4, run: async ({ sasl }) => repeat(await open(sasl), () => VERSIONS) },
  'HTTP/2 before a login': {
    clients: 8,
    run: async ({ sasl }) =>
      repeatStreams(await open(sasl), (id) => [request(id, '/', 'text/plain'), cancellation(id)]),
  },
  'self-signed certificates': {
    clients: 8,
    async run({ ssl }) {
      const socket = connectTls({ socket: await open(ssl), ...SELF_SIGNED, rejectUnauthorized: false });
      await once(socket, 'secureConnect');
      socket.destroy();
    },
  },
  'wrong passwords': {
    clients: 50,
    async run({ sasl }) {
      const socket = await open(sasl);
      const guess = { mechanism: 'PLAIN', name: `user-${Math.random()}`, password: 'guess' } as const;
      await authenticateOn(socket, guess).finally(() => socket.destroy());
    },
  },
  'wrong HTTP passwords': {
    clients: 10,
    async run({ http }) {
      await hold(await open(http), times(12, () => scrape('admin', String(Math.random()))).join(''));
    },
  },
  'denied scrapes': {
    clients: 4,
    run: async ({ http }) => hold(await open(http), scrape(USER.name, USER.password).repeat(15)),
  },
  "a user's idle connections": { clients: 2500, run: async (target) => hold(await openAsUser(target), VERSIONS) },
  'unfinished requests': {
    clients: 16,
    run: async (target) => hold(await openAsUser(target), SCRAM_USERS.subarray(0, -1)),
  },
  'large requests': { clients: 2, run: async (target) => repeat(await openAsUser(target), () => SCRAM_USERS) },
  'denied topics': { clients: 4, run: async (target) => repeat(await openAsUser(target), () => TOPICS) },
  'lists of topics': { clients: 4, run: async (target) => repeat(await openAsUser(target), () => ALL_TOPICS) },
  'delegation tokens': { clients: 4, run: async (target) => repeat(await openAsUser(target), () => TOKEN) },
  'pipelined commands': {
    clients: 8,
    async run(target) {
      const socket = await openAsUser(target);
      socket.write(GREETINGS.client);
      await repeat(socket, () => COMMANDS, Math.random() < 0.5);
    },
  },
  'idle command streams': {
    clients: 12,
    async run(target) {
      const streams = times(1000, (n) => request(2 * n + 1, ADMIN_SERVICE.Commands.path));
      await hold(await openAsUser(target), Buffer.concat([OPENING, ...streams]));
    },
  },
  'cancelled calls': {
    clients: 2,
    run: async (target) =>
      repeatStreams(await openAsUser(target), (id) => [request(id, ADMIN_SERVICE.ListTopics.path), cancellation(id)]),
  },
  'unary calls': {
    clients: 2,
    run: async (target) =>
      repeatStreams(await openAsUser(target), (id) => [
        request(id, (id % 4 === 1 ? ADMIN_SERVICE.ListTopics : HEALTH_SERVICE.Watch).path),
        http2Frame('DATA', id, EMPTY_MESSAGE, END_STREAM),
      ]),
  },
  'compressed messages': {
    clients: 2,
    async run(target) {
      const socket = await openAsUser(target);
      const call = (id: number): readonly Buffer[] => [
        request(id, ADMIN_SERVICE.CreateTopics.path, 'application/grpc', { 'grpc-encoding': 'gzip' }),
        http2Frame('DATA', id, COMPRESSED, END_STREAM),
      ];
      socket.resume().write(Buffer.concat([OPENING, ...times(4, (n) => call(2 * n + 1)).flat()]));
      await pause(1000);
      socket.destroy();
    },
  },
  pings: {
    clients: 2,
    async run(target) {
      const socket = await openAsUser(target);
      socket.write(OPENING);
      await repeat(socket, () => PINGS);
    },
  },
};
