/** The client's side of a SASL login. */
import { createHmac, timingSafeEqual } from 'node:crypto';
import { QuorateError } from '../../base/error.ts';
import type { SaslUser } from '../../base/sasl.ts';
import type { ScramMechanism } from '../../metadata/security/security-records.ts';
import { textOf } from './exchange.ts';
import { plainMessage } from './plain-exchange.ts';
import { newNonce, xor } from './scram-exchange.ts';
import { keysOf, SCRAM_HASHES, salted } from './scram-keys.ts';

/** Sends a message and returns the server's response. Rejects if the server refuses the client. */
export type Ask = (message: Uint8Array) => Promise<Uint8Array>;

/**
 * Resolves after a successful login. Rejects with a QuorateError, also if the server cannot prove that it knows the
 * user.
 */
export async function authenticate({ mechanism, name, password }: SaslUser, ask: Ask): Promise<void> {
  if (mechanism === 'PLAIN') await ask(plainMessage(name, password));
  else await proveByScram(mechanism, name, password, ask);
}

/** Kafka stores no passwords with more iterations. */
const MAX_ITERATIONS = 16_384;
const HEADER = 'n,,';

async function proveByScram(mechanism: ScramMechanism, name: string, password: string, ask: Ask): Promise<void> {
  const clientNonce = newNonce();
  const [hash] = SCRAM_HASHES[mechanism];
  const signed = (key: Uint8Array, text: string): Buffer => createHmac(hash, key).update(text).digest();
  const bare = `n=${name.replaceAll('=', '=3D').replaceAll(',', '=2C')},r=${clientNonce}`;
  const first = textOf(await ask(Buffer.from(HEADER + bare))) ?? '';
  const [, nonce = '', salt = '', count = ''] = /^r=([^,]+),s=([^,]+),i=(\d{1,9})(?:,|$)/.exec(first) ?? [];
  const iterations = Number(count);
  if (!nonce.startsWith(clientNonce) || nonce === clientNonce || !(iterations >= 1 && iterations <= MAX_ITERATIONS))
    throw unknownServer(`its response is not a valid ${mechanism} message`);
  const key = await salted(mechanism, password, Buffer.from(salt, 'base64'), iterations);
  const withoutProof = `c=${Buffer.from(HEADER).toString('base64')},r=${nonce}`;
  const authMessage = `${bare},${first},${withoutProof}`;
  const { storedKey, serverKey } = keysOf(mechanism, key);
  const proof = xor(signed(key, 'Client Key'), signed(storedKey, authMessage));
  const last = textOf(await ask(Buffer.from(`${withoutProof},p=${Buffer.from(proof).toString('base64')}`))) ?? '';
  const shown = Buffer.from(/^v=([^,]+)/.exec(last)?.[1] ?? '', 'base64');
  const expected = signed(serverKey, authMessage);
  if (shown.length !== expected.length || !timingSafeEqual(shown, expected))
    throw unknownServer('it could not prove that it knows the password');
}

function unknownServer(why: string): QuorateError {
  return new QuorateError('CLUSTER_AUTHORIZATION_FAILED', `the other side is not a controller of this cluster: ${why}`);
}
