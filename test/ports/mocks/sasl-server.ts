/** The server's side of a login at a mock. It accepts every client, and knows the password of one user. */
import type { ScramHash } from '../../../src/net/sasl/scram-keys.ts';
import { USER } from '../clients/sasl.ts';
import { brokenLoginText, proofsOf } from '../generate/scram.ts';
import type { Conduct } from './conduct.ts';

const SECRET = { password: USER.password, salt: Buffer.from('salt of the mock'), iterations: 4096 } as const;

export class SaslServer {
  /** Whether the login has ended without the proof that the mock knows the password. */
  hasWithheldProof = false;
  #mechanism = 'PLAIN';
  /** The first two messages of SCRAM; null: the client has not sent its first. */
  #opening: string | null = null;

  begin(mechanism: string): void {
    this.#mechanism = mechanism;
    this.#opening = null;
  }

  /** The server's next message. */
  step(message: string, conduct: Conduct): Buffer {
    const usual = this.#usualStep(message, conduct);
    if (this.#mechanism === 'PLAIN' || !conduct.tryBreak('SASL', 0.4)) return Buffer.from(usual);
    const { bytes } = brokenLoginText(conduct.draw, usual, ',');
    // Decoders of base64 skip what they do not know, and the last letters carry bits that do not count.
    const letters = (text: string): string =>
      text
        .replaceAll('-', '+')
        .replaceAll('_', '/')
        .replace(/[^\w+/]/g, '');
    this.hasWithheldProof = usual.startsWith('v=') && !letters(bytes.toString()).includes(letters(usual).slice(1, -1));
    return bytes;
  }

  #usualStep(message: string, conduct: Conduct): string {
    if (this.#mechanism !== 'PLAIN' && this.#opening === null) {
      const nonce = /,r=([^,]*)/.exec(message)?.[1];
      const challenge = `r=${nonce}mock,s=${SECRET.salt.toString('base64')},i=${SECRET.iterations}`;
      this.#opening = `${message.slice('n,,'.length)},${challenge}`;
      return challenge;
    }
    conduct.depths.add('logged in');
    if (this.#mechanism === 'PLAIN') return '';
    const secret = { ...SECRET, mechanism: this.#mechanism as ScramHash };
    return `v=${proofsOf(secret, `${this.#opening},${message.split(',p=')[0]}`).server}`;
  }
}
