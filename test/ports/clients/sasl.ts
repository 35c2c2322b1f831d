/** Logins with PLAIN and SCRAM, as the user without permissions, or as the super user with a wrong password. */
import { decodeResponse, encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import { sized } from '../generate/bytes.ts';
import type { Draw } from '../generate/draw.ts';
import { unlessMalformed } from '../generate/kafka-messages.ts';
import { brokenLoginText, proofsOf } from '../generate/scram.ts';
import { oddText, shown } from '../generate/values.ts';
import { BROKEN_WAIT_MS, FRAMINGS, SOUND_WAIT_MS, type Wire } from '../wire.ts';

export const USER = { name: 'bob', password: 'password-of-bob' } as const;
export type Mechanism = 'PLAIN' | 'SCRAM-SHA-256' | 'SCRAM-SHA-512';

const FLAWS = ['mechanism', 'first', 'first', 'last', 'user', 'user', 'no handshake', 'twice', 'early end'] as const;
const NONCE = 'nonceOfTheClient';

export interface Credentials {
  readonly name: string;
  readonly password: string;
}

/** Credentials that are nearly right. None of them is valid. */
export function wrongCredentials(draw: Draw): Credentials {
  const name = draw.pick(['admin', 'admin', 'node', 'unknown', '', '__proto__', oddText(draw)]);
  return { name, password: draw.pick([USER.password, '', 'admin-secret', 'undefined', oddText(draw)]) };
}

/** One login. It notes its steps while it runs, because they depend on the server's responses. */
export class Login {
  /** Whether it may end with the principal of the user without permissions. */
  readonly mayBeUser: boolean;
  readonly #draw: Draw;
  readonly #mechanism: Mechanism;
  readonly #flaw: (typeof FLAWS)[number] | null;
  readonly #credentials: Credentials;
  /** In version 0 of the handshake, the messages follow without a request around them. */
  readonly #isBare: boolean;

  constructor(draw: Draw, mechanisms: readonly Mechanism[], isBroken: boolean) {
    this.#draw = draw.fork();
    this.#mechanism = draw.pick(mechanisms);
    this.#flaw = isBroken ? draw.pick(FLAWS) : null;
    this.#credentials = this.#flaw === 'user' ? wrongCredentials(draw) : USER;
    this.#isBare = isBroken && draw.chance(0.15);
    this.mayBeUser = this.#flaw !== 'user';
  }

  /** Returns whether the server has accepted it. */
  async run(wire: Wire, steps: string[]): Promise<boolean> {
    const flaw = this.#flaw;
    const { name, password } = this.#credentials;
    const mechanism = this.#mechanism;
    if (flaw !== 'no handshake' && !(await this.#shakeHands(wire, steps))) return false;
    if (flaw === 'twice') await this.#shakeHands(wire, steps);
    if (mechanism === 'PLAIN') {
      if (flaw === 'early end') return false;
      const isBroken = flaw === 'first' || flaw === 'last';
      return (await this.#exchange(wire, steps, `\0${name}\0${password}`, isBroken)) !== null;
    }
    const first = `n=${name},r=${NONCE}`;
    const challenge = await this.#exchange(wire, steps, `n,,${first}`, flaw === 'first');
    const [, nonce, salt = '', count] = /^r=([^,]*),s=([^,]*),i=(\d+)/.exec(challenge ?? '') ?? [];
    if (nonce === undefined || flaw === 'early end') return false;
    const secret = { mechanism, password, salt: Buffer.from(salt, 'base64'), iterations: Number(count) };
    const last = `c=biws,r=${nonce}`;
    const { client } = proofsOf(secret, `${first},${challenge},${last}`);
    return (await this.#exchange(wire, steps, `${last},p=${client}`, flaw === 'last')) !== null;
  }

  async #shakeHands(wire: Wire, steps: string[]): Promise<boolean> {
    const others = ['GSSAPI', 'OAUTHBEARER', 'plain', oddText(this.#draw).slice(0, 10_000)];
    const mechanism = this.#flaw === 'mechanism' ? this.#draw.pick(others) : this.#mechanism;
    const version = this.#isBare ? 0 : 1;
    steps.push(`SaslHandshake v${version} for ${shown(mechanism)}`);
    const frame = await this.#ask(wire, encodeRequest('SaslHandshake', version, 1, 'ports', { mechanism }));
    const response = frame && unlessMalformed(() => decodeResponse('SaslHandshake', version, frame));
    // A client that goes on after a refused mechanism is one more case.
    return response !== null;
  }

  /** The server's next message; null: it has refused this one. */
  async #exchange(wire: Wire, steps: string[], message: string, isBroken: boolean): Promise<string | null> {
    const separator = this.#mechanism === 'PLAIN' ? '\0' : ',';
    const usual = { text: shown(message), bytes: Buffer.from(message) };
    const { text, bytes } = isBroken ? brokenLoginText(this.#draw, message, separator) : usual;
    const version = this.#draw.below(3);
    steps.push(`${this.#isBare ? 'a bare message' : `SaslAuthenticate v${version}`}: ${text}`);
    if (this.#isBare) return (await this.#ask(wire, bytes))?.toString() ?? null;
    const frame = await this.#ask(wire, encodeRequest('SaslAuthenticate', version, 2, 'ports', { authBytes: bytes }));
    const body = frame && unlessMalformed(() => decodeResponse('SaslAuthenticate', version, frame).body);
    return body?.errorCode === 0 ? Buffer.from(body.authBytes).toString() : null;
  }

  async #ask(wire: Wire, request: Uint8Array): Promise<Buffer | null> {
    wire.send(sized(4, request));
    const frame = await wire.next(FRAMINGS.kafka, this.#flaw === null ? SOUND_WAIT_MS : BROKEN_WAIT_MS);
    return frame?.subarray(4) ?? null;
  }
}
