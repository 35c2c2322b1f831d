/** Handshakes and records that keep the rules of TLS, and take the node much longer than usual ones. */
import { randomBytes } from 'node:crypto';
import { encode, TAGS } from '../../../src/net/tls/der.ts';
import { type Holder, issue, type KeyType, keyFor, oid, sequence } from '../../net/tls/any-certificate.ts';
import { NOTHING, sized, uint } from '../generate/bytes.ts';
import type { Chain } from '../tls/chains.ts';
import { encodeHello, type Hello, usualHello } from '../tls/client-hello.ts';
import { MAX_CONTENT_BYTES, RECORDS, TLS_1_2 } from '../tls/records.ts';
import type { Tls13 } from '../tls/tls13.ts';
import { Wire } from '../wire.ts';
import { type DrawPlan, PING, type Plan, tls13Context, usualContext } from './visit.ts';

/** The work of checking a signature grows with the exponent. OpenSSL allows any with a modulus of this size. */
function longExponentKey(): Buffer {
  const number = (first: number): Buffer => encode(TAGS.integer, Buffer.of(0, first), Buffer.alloc(383, 0xfd));
  const algorithm = sequence(oid('1.2.840.113549.1.1.1'), encode(0x05));
  return sequence(algorithm, encode(0x03, uint(1, 0), sequence(number(0xff), number(0xfe))));
}

const AUTHORITIES: Readonly<Record<string, { readonly type: KeyType; readonly keyBytes?: Buffer }>> = {
  'P-521': { type: 'P-521' },
  'RSA 3072': { type: 'RSA 3072' },
  'RSA 3072 with an exponent as long': { type: 'RSA 3072', keyBytes: longExponentKey() },
};

/** A chain of the client's own making, which no node trusts. */
function ownChain(length: number, { type, keyBytes }: (typeof AUTHORITIES)[string]): Chain {
  const holderAt = (at: number): Holder => ({
    name: [[['CN', `link ${at}`]]],
    key: keyFor(at === 0 ? 'P-256' : type, 'ports own chain'),
  });
  const certificates = Array.from({ length }, (_, at) => {
    const content = { ...holderAt(at), isAuthority: at > 0, hasKeyIds: false, ...(at > 0 && keyBytes && { keyBytes }) };
    return issue(content, holderAt(at + 1)).raw;
  });
  return { text: '', certificates, key: holderAt(0).key.privateKey, mayBeValid: false, isSound: false };
}

const longChain: DrawPlan = (draw) => {
  const [length, [keys, authority]] = [draw.pick([5, 12, 24, 70, 70]), draw.entry(AUTHORITIES)];
  const isHttp = draw.chance(0.25);
  const chain = ownChain(length, authority);
  const context = tls13Context(chain);
  return {
    text: `a chain of ${length} certificates with ${keys}${isHttp ? ', at the HTTP port' : ''}`,
    protocol: 'TLS',
    connections: draw.pick([1, 4, 20]),
    async run(visit) {
      const tls = await visit.secure(context, isHttp ? 'http/1.1' : null);
      if (tls === null) return;
      tls.data.send(PING);
      await visit.awaitResponse(tls.data);
    },
  };
};

const manyHandshakes: DrawPlan = (draw) => {
  const group = draw.pick(['X25519', 'P-384', 'P-521', 'X448', 'ffdhe3072', 'ffdhe8192', 'X25519MLKEM768']);
  const context = tls13Context(null, group);
  return {
    text: `a handshake with ${group}`,
    protocol: 'TLS',
    connections: group === 'ffdhe8192' ? 5 : draw.pick([20, 100]),
    async run(visit) {
      const tls = await visit.secure(context);
      if (tls === null) return;
      tls.data.send(PING);
      await visit.awaitResponse(tls.data);
    },
  };
};

const numbers = (count: number): number[] => Array.from({ length: count }, (_, at) => 0x2000 + at);

const LARGE_HELLOS: Readonly<Record<string, (usual: Hello) => Partial<Hello>>> = {
  '30,000 suites': ({ suites }) => ({ suites: [...numbers(30_000), ...suites] }),
  '15,000 extensions': ({ extensions }) => ({
    extensions: [...extensions, ...numbers(15_000).map((id) => [id, NOTHING] as const)],
  }),
  '30,000 protocols': ({ extensions }) => ({
    extensions: [...extensions, [16, sized(2, Buffer.alloc(60_000, '\x01x'))]],
  }),
};

const largeHello: DrawPlan = (draw) => {
  const [words, change] = draw.entry(LARGE_HELLOS);
  const size = draw.pick([MAX_CONTENT_BYTES, 4]);
  const usual = usualHello(null);
  const body = encodeHello({ ...usual, ...change(usual) }, randomBytes(32), NOTHING);
  const message = Buffer.concat([uint(1, 1), sized(3, body)]);
  const records = Array.from({ length: Math.ceil(message.length / size) }, (_, at) =>
    Buffer.concat([uint(1, RECORDS.handshake), TLS_1_2, sized(2, message.subarray(at * size, (at + 1) * size))]),
  );
  const bytes = Buffer.concat(records);
  return {
    text: `a ClientHello with ${words}, in records of ${size} bytes`,
    protocol: 'TLS',
    connections: draw.pick([1, 20, 100]),
    async run(visit) {
      const socket = await visit.connect();
      if (socket === null) return;
      const wire = Wire.of(socket);
      wire.send(bytes);
      await wire.until(() => wire.bytes.length > 0);
    },
  };
};

const USER_CANCELED = Buffer.of(1, 90);

/** Each makes the record with this number. */
const REPEATED: Readonly<Record<string, (tls: Tls13, at: number) => Buffer>> = {
  KeyUpdate: (tls) => tls.keyUpdate(false),
  'KeyUpdate, which asks for one': (tls) => tls.keyUpdate(true),
  'KeyUpdate and one byte of a request': (tls, at) => (at % 2 === 0 ? tls.keyUpdate(true) : pingByte(tls, at >> 1)),
  'one byte of a request': (tls, at) => pingByte(tls, at),
  'one byte of a request, padded': (tls, at) => pingByte(tls, at, 200),
  'an empty record': (tls) => tls.record(RECORDS.data, NOTHING),
  'a warning': (tls) => tls.record(RECORDS.alert, USER_CANCELED),
};

function pingByte(tls: Tls13, at: number, paddingBytes = 0): Buffer {
  return tls.record(RECORDS.data, PING.subarray(at % PING.length, (at % PING.length) + 1), paddingBytes);
}

const repeatedRecords: DrawPlan = (draw) => {
  const [words, record] = draw.entry(REPEATED);
  const [connections, total] = [draw.pick([1, 20, 20]), draw.pick([2_000, 60_000, 60_000])];
  // The records end with a whole request.
  const count = 2 * PING.length * Math.ceil(total / connections / (2 * PING.length));
  const context = usualContext(draw, draw.chance(0.3));
  // The records take long to make, and should arrive at the same time.
  const allMade = Promise.withResolvers<void>();
  let made = 0;
  return {
    text: `${count} records of TLS 1.3: ${words}`,
    protocol: 'TLS',
    connections,
    async run(visit) {
      const tls = await visit.secure(context);
      const records = tls && [...Array.from({ length: count }, (_, at) => record(tls, at)), tls.records(PING)];
      const bytes = Buffer.concat(records ?? []);
      visit.extendCase();
      if (++made === connections) allMade.resolve();
      await allMade.promise;
      if (tls === null) return;
      visit.write(bytes);
      await visit.awaitResponse(tls.data);
    },
  };
};

/** What the node must accept. It also shows that the suite's own records are sound. */
export function usualKeyUpdate(): Plan {
  const context = tls13Context(null);
  return {
    text: 'a request after one KeyUpdate',
    protocol: 'TLS',
    connections: 1,
    async run(visit) {
      const tls = await visit.secure(context);
      if (tls === null) return;
      visit.write(tls.keyUpdate(false));
      tls.data.send(PING);
      await visit.awaitResponse(tls.data);
    },
  };
}

export const TLS_CASES: Readonly<Record<string, DrawPlan>> = {
  'a long chain': longChain,
  'many handshakes': manyHandshakes,
  'a large ClientHello': largeHello,
  'repeated records': repeatedRecords,
};
