/**
 * `clients KIND PORT…` keeps these ports busy from 100 addresses of the loopback, until it gets SIGTERM. None of its
 * clients has a trusted certificate. At the end, it prints how many connections it has made.
 */
import { generateKeyPairSync } from 'node:crypto';
import { connect, type Socket } from 'node:net';
import { constants, setPriority } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { createSecureContext, type SecureContext } from 'node:tls';
import { must } from '../../src/base/assert.ts';
import { encode } from '../../src/net/tls/der.ts';
import { type Content, extension, type Holder, issue, keyFor, sequence } from '../../test/net/tls/any-certificate.ts';
import { PING } from '../../test/ports/costly/visit.ts';
import { RECORDS } from '../../test/ports/tls/records.ts';
import { SUITE, Tls13 } from '../../test/ports/tls/tls13.ts';

const ADDRESSES = 100;
const KEY_UPDATES = 3_000;
/** A client gives up after so long, as the controller does. */
const TIMEOUT_MS = 10_000;
const GAP_MS = 100;

/** Of all keys that OpenSSL accepts, this kind takes the longest to check a signature, for its size. */
const SLOW_KEY = generateKeyPairSync('ec', { namedCurve: 'sect571r1' }).publicKey.export({
  type: 'spki',
  format: 'der',
});
const dnsName = (name: string): Buffer => encode(0x82, Buffer.from(name));
const times = (count: number, bytes: Buffer): Buffer => Buffer.concat(Array.from({ length: count }, () => bytes));
/** OpenSSL compares each name of a certificate with each constraint of the authorities above it. */
const MANY_NAMES = extension('2.5.29.17', sequence(times(5_000, dnsName('a'))));
const constraints = (count: number): Buffer =>
  extension('2.5.29.30', sequence(encode(0xa1, times(count, sequence(dnsName('b'))))));

function withChain(length: number, contentAt: (at: number) => Partial<Content>): SecureContext {
  const key = keyFor('P-256', 'flood');
  const holderAt = (at: number): Holder => ({ name: [[['CN', `link ${at}`]]], key });
  const chain = Array.from({ length }, (_, at) =>
    issue({ ...holderAt(at), isAuthority: at > 0, hasKeyIds: false, ...contentAt(at) }, holderAt(at + 1)),
  );
  const pem = key.privateKey.export({ type: 'pkcs8', format: 'pem' });
  return createSecureContext({ ciphers: SUITE, cert: chain.join(''), key: pem });
}

const slowKeys = (at: number): Partial<Content> => (at === 0 ? {} : { keyBytes: SLOW_KEY });
const WITHOUT_CHAIN = createSecureContext({ ciphers: SUITE });
const repeated = (record: (at: number) => Buffer): Buffer =>
  Buffer.concat(Array.from({ length: KEY_UPDATES }, (_, at) => record(at)));
const ping = (tls: Tls13): Buffer => tls.records(PING);
const pingByte = (tls: Tls13, at: number): Buffer => tls.record(RECORDS.data, PING.subarray(at, at + 1));

/** How a client shakes hands, and what it sends then. */
type Visit = readonly [SecureContext, (tls: Tls13) => Buffer];

const HANDSHAKES: readonly Visit[] = [
  [withChain(75, slowKeys), ping],
  [withChain(10, slowKeys), ping],
  [withChain(10, (at) => ({ ...slowKeys(at), extensions: [at === 0 ? MANY_NAMES : constraints(200)] })), ping],
  // This one stays just below the limit for name constraints.
  [
    withChain(10, (at) => ({
      ...slowKeys(at),
      extensions: [[MANY_NAMES], [constraints(140)], [constraints(140)]][at] ?? [],
    })),
    ping,
  ],
];

const WITH_KEY_UPDATES: readonly Visit[] = [
  [WITHOUT_CHAIN, (tls) => Buffer.concat([repeated(() => tls.keyUpdate(true)), ping(tls)])],
  // Now and then a byte of a request, so that the connection is not closed for its key updates.
  [
    WITHOUT_CHAIN,
    (tls) =>
      Buffer.concat([
        repeated((at) => (at % 1000 === 0 ? pingByte(tls, at / 1000) : tls.keyUpdate(true))),
        tls.records(PING.subarray(KEY_UPDATES / 1000)),
      ]),
  ],
];

const [kind, ...ports] = process.argv.slice(2);
const visits = kind === 'handshakes' ? HANDSHAKES : WITH_KEY_UPDATES;
// A key update costs its sender more than the controller. On a real network, that time would be another machine's.
if (visits === WITH_KEY_UPDATES) setPriority(constants.priority.PRIORITY_BELOW_NORMAL);

async function visit(socket: Socket, count: number): Promise<void> {
  const [context, bytesFor] = must(visits[count % visits.length], 'there are visits');
  // The controller resets many of these connections.
  socket.on('error', () => socket.destroy()).setTimeout(TIMEOUT_MS, () => socket.destroy());
  const tls = await Tls13.open(socket, context, null);
  if (tls !== null && socket.writable) {
    socket.write(bytesFor(tls));
    await tls.data.until(() => tls.data.bytes.length > 0);
  }
  socket.destroy();
}

let connections = 0;
process.once('SIGTERM', () => {
  console.log(connections);
  process.exit();
});
await Promise.all(
  ports.flatMap((port) =>
    Array.from({ length: ADDRESSES }, async (_, host) => {
      for (let count = host; ; count++, connections++) {
        await visit(connect({ host: '127.0.0.1', port: Number(port), localAddress: `127.0.1.${host + 1}` }), count);
        await sleep(GAP_MS);
      }
    }),
  ),
);
