/**
 * SCRAM (RFC 5802, 7677): the client proves that it knows a password, and the server that it knows the keys derived
 * from it, and neither sends them.
 *
 * 1. A user that does not exist is asked for a proof like any other, and refused at the end.
 * 2. Channel binding is not supported, because TLS ends at the port.
 * 3. A login succeeds only if the secret that it was challenged with is still the user's secret at the proof.
 */
import { createHash, createHmac, pbkdf2Sync, randomBytes, timingSafeEqual } from 'node:crypto';
import type { ScramMechanism } from '../../metadata/security/security-records.ts';
import { accepted, type Identity, type SaslExchange, type SaslStep, textOf } from './exchange.ts';
import { keysOf, SCRAM_HASHES, type ScramKeys } from './scram-keys.ts';

/** The keys against which a client's proof is checked. */
export interface ScramSecret extends ScramKeys {
  readonly salt: Uint8Array;
  readonly iterations: number;
}

/** The user behind a name, and its keys. */
export interface ScramUser extends Identity {
  readonly secret: ScramSecret;
}

/** Finds a user. `isToken`: the client says that the name is the id of a delegation token. null: there is none. */
export type FindScramUser = (name: string, mechanism: ScramMechanism, isToken: boolean) => ScramUser | null;

const FIRST = /^([ny],(?:a=([^,]*))?,)(n=([^,]+),r=([\x21-\x2b\x2d-\x7e]+)((?:,[A-Za-z]+=[^,]+)*))$/;
const FINAL = /^(c=([A-Za-z0-9+/=]+),r=([\x21-\x2b\x2d-\x7e]+)(?:,[A-Za-z]+=[^,]+)*),p=([A-Za-z0-9+/=]+)$/;
const TOKEN_EXTENSION = ',tokenauth=true';

/** The state after the client's first message. */
interface Challenge {
  readonly name: string;
  readonly isToken: boolean;
  readonly secret: ScramSecret;
  readonly secretVersion: string | undefined;
  readonly nonce: string;
  /** The client's first header, which must be repeated with the proof. */
  readonly header: string;
  readonly messages: string;
}

export class ScramExchange implements SaslExchange {
  readonly #mechanism: ScramMechanism;
  readonly #find: FindScramUser;
  readonly #serverNonce: string;
  #challenge: Challenge | null = null;

  /** `serverNonce`: random by default; tests choose their own. */
  constructor(mechanism: ScramMechanism, find: FindScramUser, serverNonce: string = newNonce()) {
    this.#mechanism = mechanism;
    this.#find = find;
    this.#serverNonce = serverNonce;
  }

  next(message: Uint8Array): SaslStep {
    const text = textOf(message) ?? '';
    return this.#challenge === null ? this.#ask(text) : this.#verify(text, this.#challenge);
  }

  #ask(text: string): SaslStep {
    const [, header = '', authorizedAs = '', bare = '', saslName = '', clientNonce = '', extensions = ''] =
      FIRST.exec(text) ?? [];
    const name = nameOf(saslName);
    if (name === null || name === '')
      return { kind: 'refused', user: null, why: `it sent an invalid first ${this.#mechanism} message` };
    if (authorizedAs !== '' && nameOf(authorizedAs) !== name)
      return { kind: 'refused', user: name, why: 'it wants to act as another user' };
    const isToken = `${extensions},`.includes(`${TOKEN_EXTENSION},`);
    const found = this.#find(name, this.#mechanism, isToken);
    const secret = found?.secret ?? secretOfUnknownUser(name, this.#mechanism);
    const secretVersion = found?.secretVersion;
    const nonce = clientNonce + this.#serverNonce;
    const first = `r=${nonce},s=${Buffer.from(secret.salt).toString('base64')},i=${secret.iterations}`;
    this.#challenge = { name, isToken, secret, secretVersion, nonce, header, messages: `${bare},${first}` };
    return { kind: 'challenge', bytes: Buffer.from(first) };
  }

  #verify(text: string, { name, isToken, secret, secretVersion, nonce, header, messages }: Challenge): SaslStep {
    const refused = (why: string): SaslStep => ({ kind: 'refused', user: name, why });
    const [, withoutProof = '', binding = '', repeated = '', proofText = ''] = FINAL.exec(text) ?? [];
    if (withoutProof === '') return refused(`it sent an invalid final ${this.#mechanism} message`);
    if (repeated !== nonce || Buffer.from(binding, 'base64').toString() !== header)
      return refused('its proof belongs to another exchange');
    const [hash] = SCRAM_HASHES[this.#mechanism];
    const authMessage = `${messages},${withoutProof}`;
    const proof = Buffer.from(proofText, 'base64');
    const signature = createHmac(hash, secret.storedKey).update(authMessage).digest();
    const isRight =
      proof.length === signature.length &&
      timingSafeEqual(createHash(hash).update(xor(proof, signature)).digest(), secret.storedKey);
    // Looked up again, because the client may have taken long (invariant 3).
    const found = this.#find(name, this.#mechanism, isToken);
    if (found === null) return refused(`there is no such user for ${this.#mechanism}`);
    if (!isRight) return refused('the password is wrong');
    if (found.secretVersion !== secretVersion) return refused('the password was changed during authentication');
    const serverFinal = `v=${createHmac(hash, secret.serverKey).update(authMessage).digest('base64')}`;
    const { secret: _, ...identity } = found;
    return accepted(Buffer.from(serverFinal), identity);
  }
}

/** null: the name contains an equals sign that is not part of an escape sequence. */
function nameOf(saslName: string): string | null {
  if (/=(?!2C|3D)/.test(saslName)) return null;
  return saslName.replaceAll('=2C', ',').replaceAll('=3D', '=');
}

export function newNonce(): string {
  return randomBytes(18).toString('base64url');
}

export function xor(a: Uint8Array, b: Uint8Array): Uint8Array {
  return a.map((byte, at) => byte ^ (b[at] ?? 0));
}

const UNKNOWN_USER_KEY = randomBytes(32);
const USUAL_ITERATIONS = 4_096;

/** The keys for a password in plain text. Takes some milliseconds. */
export function secretOf(mechanism: ScramMechanism, password: string): ScramSecret {
  const [hash, bytes] = SCRAM_HASHES[mechanism];
  const salt = randomBytes(32);
  const salted = pbkdf2Sync(password, salt, USUAL_ITERATIONS, bytes, hash);
  return { salt, iterations: USUAL_ITERATIONS, ...keysOf(mechanism, salted) };
}

/** Keys for a user that does not exist, with the same salt each time that name is tried. */
function secretOfUnknownUser(name: string, mechanism: ScramMechanism): ScramSecret {
  const [hash] = SCRAM_HASHES[mechanism];
  const made = (what: string): Uint8Array =>
    createHmac(hash, UNKNOWN_USER_KEY).update(`${what} ${mechanism} ${name}`).digest();
  const storedKey = made('key');
  return { salt: made('salt').subarray(0, 32), iterations: USUAL_ITERATIONS, storedKey, serverKey: storedKey };
}
