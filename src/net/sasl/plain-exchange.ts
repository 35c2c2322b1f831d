/** PLAIN (RFC 4616): one message with the user's name and password. */
import { createHash, timingSafeEqual } from 'node:crypto';
import { accepted, type SaslExchange, type SaslStep, textOf } from './exchange.ts';

/** `passwordsOf` returns the passwords that a user may send: none if the user does not exist. */
export function plainExchange(passwordsOf: (user: string) => readonly string[]): SaslExchange {
  const next = (message: Uint8Array): SaslStep => {
    const parts = textOf(message)?.split('\0') ?? [];
    const [authorizedAs, user, password] = parts;
    if (parts.length !== 3 || authorizedAs === undefined || user === undefined || password === undefined)
      return { kind: 'refused', user: null, why: 'it sent an invalid PLAIN message' };
    const refused = (why: string): SaslStep => ({ kind: 'refused', user, why });
    if (user === '' || password === '') return refused('the user name or the password is empty');
    const wanted = passwordsOf(user);
    // Always compared, so that the response time does not reveal whether the user exists.
    const isRight = (wanted.length === 0 ? [''] : wanted).some((each) => isSameSecret(password, each));
    if (wanted.length === 0) return refused('there is no such user for PLAIN');
    if (!isRight) return refused('the password is wrong');
    if (authorizedAs !== '' && authorizedAs !== user) return refused('it wants to act as another user');
    return accepted(new Uint8Array(), { user, validForMs: null });
  };
  return { next };
}

/** Takes the same time wherever the two differ. */
export function isSameSecret(a: string, b: string): boolean {
  const digest = (text: string): Buffer => createHash('sha256').update(text).digest();
  return timingSafeEqual(digest(a), digest(b));
}

/** The message of a client. */
export function plainMessage(user: string, password: string): Uint8Array {
  return new TextEncoder().encode(`\0${user}\0${password}`);
}
