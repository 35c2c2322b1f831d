/**
 * Who a client says it is, before anything is checked. This only lets a user who has logged in before pass the slow
 * logins of others at the same address.
 */
import { createHash } from 'node:crypto';

/**
 * A short text that is the same for all logins of a user. `message` is the first one of a login. Users of Kerberos
 * all get the same text, because their name is encrypted. Their logins need no server.
 */
export function claimedUser(mechanism: string, message: Uint8Array): string {
  const name = nameIn(mechanism, Buffer.from(message).toString('latin1'));
  return createHash('sha256')
    .update(name ?? '')
    .digest('base64');
}

function nameIn(mechanism: string, message: string): string | undefined {
  if (mechanism === 'PLAIN') return message.split('\0', 2)[1];
  if (mechanism.startsWith('SCRAM-')) return message.split(',', 3)[2];
  if (mechanism !== 'OAUTHBEARER') return undefined;
  const [, token = ''] = /auth=\w+ +([\w.~+/=-]+)/.exec(message) ?? [];
  const claims = Buffer.from(token.split('.', 2)[1] ?? '', 'base64url').toString('latin1');
  // A token that is no JWT has no readable subject.
  return /"sub"\s*:\s*"([^"]*)"/.exec(claims)?.[1] ?? token;
}
