/** The arithmetic of SCRAM for both sides, and ways to break the text of a login. */
import { createHash, createHmac, pbkdf2Sync } from 'node:crypto';
import { SCRAM_HASHES, type ScramHash } from '../../../src/net/sasl/scram-keys.ts';
import { type Described, damaged } from './bytes.ts';
import type { Draw } from './draw.ts';
import { oddText, shown } from './values.ts';

export interface Secret {
  readonly mechanism: ScramHash;
  readonly password: string;
  readonly salt: Buffer;
  readonly iterations: number;
}

const saltedPasswords = new Map<string, Buffer>();

/** The proofs of the client and of the server for the messages so far, in base64. */
export function proofsOf(secret: Secret, messages: string): { readonly client: string; readonly server: string } {
  const { mechanism, password, salt, iterations } = secret;
  const [hash, length] = SCRAM_HASHES[mechanism];
  const id = JSON.stringify(secret);
  const salted = saltedPasswords.get(id) ?? pbkdf2Sync(password, salt, iterations, length, hash);
  saltedPasswords.set(id, salted);
  const mac = (key: Buffer, text: string): Buffer => createHmac(hash, key).update(text).digest();
  const clientKey = mac(salted, 'Client Key');
  const signature = mac(createHash(hash).update(clientKey).digest(), messages);
  const client = Buffer.from(clientKey.map((byte, at) => byte ^ (signature[at] ?? 0))).toString('base64');
  return { client, server: mac(mac(salted, 'Server Key'), messages).toString('base64') };
}

const FURTHER_PARTS = ['a=admin', 'n=admin', 'admin', 'tokenauth=true', 'm=x', 'p=tls-unique', 'y', 'e=other-error'];
const ODD_VALUES = ['admin', '=', '=2', '=2C', '0', '1', '999999999', 'AA==', 'x'.repeat(600_000)];

/** A message of PLAIN or SCRAM with one wrong part. */
export function brokenLoginText(draw: Draw, message: string, separator: string): Described {
  const parts = message.split(separator);
  const at = draw.below(parts.length);
  const key = /^\w=/.exec(parts[at] ?? '')?.[0] ?? '';
  if (draw.chance(0.15)) return damaged(draw, Buffer.from(message));
  const changed = draw.pick([
    parts.toSpliced(at, 1),
    parts.toSpliced(at, 0, parts[at] ?? ''),
    parts.toSpliced(at + 1, 0, draw.pick(FURTHER_PARTS)),
    parts.with(at, draw.pick(FURTHER_PARTS)),
    parts.with(at, key + draw.pick(ODD_VALUES)),
    parts.with(at, key + oddText(draw)),
    parts.toReversed(),
  ]);
  return { text: shown(changed.join(separator)), bytes: Buffer.from(changed.join(separator)) };
}
