/**
 * A client's handshake in TLS 1.2. Unlike Node's client, it sends any bytes as a certificate, breaks its own messages,
 * and presents another certificate in a second handshake. It does not verify the server.
 */
import { createECDH, createHash, type KeyObject, randomBytes, sign } from 'node:crypto';
import { damaged, NOTHING, sized, uint, wrongLength } from '../generate/bytes.ts';
import type { Draw } from '../generate/draw.ts';
import { BROKEN_WAIT_MS, FRAMINGS, SOUND_WAIT_MS } from '../wire.ts';
import type { Chain } from './chains.ts';
import { CURVES, encodeHello, type Hello } from './client-hello.ts';
import { expand, RECORDS, type Records } from './records.ts';

const SENT = { ClientHello: 1, Certificate: 11, ClientKeyExchange: 16, CertificateVerify: 15, Finished: 20 } as const;
const RECEIVED = { hello: 2, keyExchange: 12, certificateRequest: 13, done: 14 } as const;
type SentName = keyof typeof SENT;

/** Sends other bytes instead of one message, and returns those that count for the handshake's hash. */
type Replace = (type: number, body: Buffer, records: Records) => Buffer;

export interface MessageBreak {
  readonly text: string;
  readonly message: SentName;
  readonly replace: Replace;
}

export interface HandshakePlan {
  readonly hello: Hello;
  readonly chain: Chain | null;
  readonly broken: MessageBreak | null;
}

function framed(type: number, body: Buffer): Buffer {
  return Buffer.concat([uint(1, type), sized(3, body)]);
}

export function drawMessageBreak(outer: Draw): MessageBreak {
  const draw = outer.fork();
  const message = draw.pick(Object.keys(SENT) as SentName[]);
  const after =
    (record: number, content: Buffer): Replace =>
    (type, body, records) => {
      records.send(record, content);
      return framed(type, body);
    };
  const [words, replace] = draw.entry<Replace>({
    'is left out': () => NOTHING,
    'is sent twice': (type, body) => Buffer.concat([framed(type, body), framed(type, body)]),
    'is empty': (type) => framed(type, NOTHING),
    'is damaged': (type, body) => framed(type, damaged(draw, body).bytes),
    'has another type': (_, body) => framed(draw.below(25), body),
    'has a wrong length': (type, body) => Buffer.concat([uint(1, type), uint(3, wrongLength(draw, body.length)), body]),
    'follows an alert': after(RECORDS.alert, Buffer.of(draw.pick([1, 2]), draw.pick([0, 41, 90, 100]))),
    'follows ChangeCipherSpec': after(RECORDS.changeCipher, uint(1, 1)),
    'follows data': after(RECORDS.data, draw.bytes(0, 20)),
    'follows an unknown record': after(24 + draw.below(3), draw.bytes(0, 20)),
  });
  return { text: `${message} ${words}`, message, replace };
}

function signature(key: KeyObject, transcript: Buffer): Buffer {
  if (key.asymmetricKeyType === 'ed25519')
    return Buffer.concat([uint(2, 0x0807), sized(2, sign(null, transcript, key))]);
  const scheme = key.asymmetricKeyType === 'rsa' ? 0x0401 : 0x0403;
  return Buffer.concat([uint(2, scheme), sized(2, sign('sha256', transcript, key))]);
}

/** Returns the content of the client's Finished, which a further handshake needs; null: the handshake has failed. */
export async function shakeHands(records: Records, plan: HandshakePlan, lastFinished: Buffer): Promise<Buffer | null> {
  const { hello, chain, broken } = plan;
  const waitMs = broken === null ? SOUND_WAIT_MS : BROKEN_WAIT_MS;
  let transcript = NOTHING;
  const send = (name: SentName, body: Buffer): void => {
    const bytes = broken?.message === name ? broken.replace(SENT[name], body, records) : framed(SENT[name], body);
    transcript = Buffer.concat([transcript, bytes]);
    if (bytes.length > 0) records.handshake.send(bytes);
  };

  const random = randomBytes(32);
  send('ClientHello', encodeHello(hello, random, lastFinished));
  const received = new Map<number | undefined, Buffer>();
  while (!received.has(RECEIVED.done)) {
    const message = await records.handshake.next(FRAMINGS.tlsHandshake, waitMs);
    if (message === null) return null;
    transcript = Buffer.concat([transcript, message]);
    received.set(message[0], message.subarray(4));
  }
  const serverRandom = received.get(RECEIVED.hello)?.subarray(2, 34);
  const share = received.get(RECEIVED.keyExchange);
  const curve = share && CURVES.get(share.readUInt16BE(1));
  if (serverRandom === undefined || share === undefined || curve === undefined) return null;

  const exchange = createECDH(curve);
  const isAsked = received.has(RECEIVED.certificateRequest);
  if (isAsked) send('Certificate', sized(3, ...(chain?.certificates ?? []).map((raw) => sized(3, raw))));
  send('ClientKeyExchange', sized(1, exchange.generateKeys()));
  if (isAsked && chain !== null) send('CertificateVerify', signature(chain.key, transcript));
  const secret = exchange.computeSecret(share.subarray(4, 4 + share.readUInt8(3)));
  const master = expand(secret, 'master secret', Buffer.concat([random, serverRandom]), 48);
  records.agree(master, random, serverRandom);
  records.send(RECORDS.changeCipher, uint(1, 1));
  const finished = expand(master, 'client finished', createHash('sha256').update(transcript).digest(), 12);
  send('Finished', finished);
  return (await records.handshake.next(FRAMINGS.tlsHandshake, waitMs)) === null ? null : finished;
}
