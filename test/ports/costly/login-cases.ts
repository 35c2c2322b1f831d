/** Logins that are large, many, or make Java allocate much. */
import { USER } from '../clients/sasl.ts';
import { damaged, wrongLength } from '../generate/bytes.ts';
import { authenticatorOf, kerberosMessage, withLength } from '../generate/kerberos.ts';
import { oauthMessage } from '../generate/oauth.ts';
import { type DrawPlan, type Plan, tls13Context } from './visit.ts';

/** In base64, that is nearly the most that a login may have. */
const MAX_CLAIM_LETTERS = 360_000;
const CONNECTIONS = [1, 10, 40];
const MIB = 2 ** 20;

function loginPlan(connections: number, text: string, mechanism: string, messageOf: (index: number) => Buffer): Plan {
  const context = tls13Context(null);
  return {
    text: `${mechanism}: ${text}`,
    protocol: 'SASL',
    connections,
    async run(visit, index) {
      const tls = await visit.secure(context);
      const next = tls && (await visit.beginLogin(tls.data, mechanism, messageOf(index)));
      // OAUTHBEARER refuses a token with a challenge.
      if (next !== null && (mechanism !== 'OAUTHBEARER' || next.length === 0)) visit.depths.add('got a response');
    },
  };
}

const CLAIMS: Readonly<Record<string, (letters: number) => string>> = {
  'one text': (letters) => `"${'x'.repeat(letters)}"`,
  'one number': (letters) => '7'.repeat(letters),
  'empty objects': (letters) => `[${'{},'.repeat(letters / 3)}0]`,
  'nested lists': (letters) => '['.repeat(letters / 2) + ']'.repeat(letters / 2),
  'many nested lists': (letters) => `[${'[[[[[[0]]]]]],'.repeat(letters / 14)}0]`,
};

const largeToken: DrawPlan = (draw) => {
  const [[words, claimOf], letters] = [draw.entry(CLAIMS), draw.pick([9_000, MAX_CLAIM_LETTERS])];
  const token = { further: claimOf(letters), isForged: draw.chance(0.5) };
  const text = `a ${token.isForged ? 'forged' : 'valid'} token with ${words} in ${letters} letters`;
  return loginPlan(draw.pick(CONNECTIONS), text, 'OAUTHBEARER', (index) => oauthMessage(`user-${index}`, token));
};

const oddTicket: DrawPlan = (draw) => {
  const usual = authenticatorOf(USER.name);
  const claiming = (length: number): readonly [string, Buffer] => [`the length ${length}`, withLength(usual, length)];
  const [words, authenticator] = draw.pick<() => readonly [string, Buffer]>([
    () => ['30,000 claims', authenticatorOf(USER.name, 30_000)],
    () => claiming(wrongLength(draw, usual.length)),
    // Some of these just fit into the heap, and some do not.
    () => claiming(draw.pick([60, 160, 250, 2000]) * MIB),
    () => claiming(draw.pick([60, 160, 250, 2000]) * MIB),
    () => {
      const { text, bytes } = damaged(draw, usual);
      return [text, bytes];
    },
  ])();
  return loginPlan(draw.pick(CONNECTIONS), `an authenticator with ${words}`, 'GSSAPI', () =>
    kerberosMessage(USER.name, authenticator),
  );
};

const longPassword: DrawPlan = (draw) => {
  const [mechanism, filler] = [draw.pick(['PLAIN', 'SCRAM-SHA-512']), draw.pick(['x', '=2C', '\u0301'])];
  const long = filler.repeat(draw.pick([1, 1_200]));
  const message = Buffer.from(mechanism === 'PLAIN' ? `\0${USER.name}\0${long}` : `n,,n=${long},r=nonce`);
  return loginPlan(draw.pick(CONNECTIONS), `a first message of ${message.length} bytes`, mechanism, () => message);
};

/** Logins that Java must accept. */
export function usualJavaLogins(): readonly Plan[] {
  return [
    loginPlan(1, 'a usual ticket', 'GSSAPI', () => kerberosMessage('alice')),
    loginPlan(1, 'a usual token', 'OAUTHBEARER', () => oauthMessage('alice')),
  ];
}

export const LOGIN_CASES: Readonly<Record<string, DrawPlan>> = {
  'a large token': largeToken,
  'a ticket': oddTicket,
  'a long password': longPassword,
};
