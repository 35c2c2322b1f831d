/** Password logins: the users of a port, and the check of user and password in HTTP requests (Basic authentication). */

import { setTimeout as after } from 'node:timers/promises';
import { QuorateError } from '../../base/error.ts';
import type { NodeConfig, PortConfig } from '../../config/config.ts';
import { authenticate } from '../../net/sasl/client-exchange.ts';
import { KnownTokens, type TokenSource } from '../../net/sasl/known-tokens.ts';
import { type CredentialSource, KnownUsers } from '../../net/sasl/known-users.ts';
import { tokenSigner } from '../../net/sasl/token-signer.ts';
import type { Authorizer } from '../access/authorizer.ts';
import type { Caller } from '../access/caller.ts';
import type { LoginOptions } from '../kafka/sasl-session.ts';

/**
 * The login options for each connection (`peer`) of a port, with the users from the configuration and from the
 * metadata. null: the port has no password logins.
 */
export function loginOptionsOf(
  { security: { sasl } }: PortConfig,
  { timers, security: { tokenSecretKey } }: NodeConfig,
  authorizer: Authorizer | null,
  state: () => CredentialSource & TokenSource,
): ((peer: string) => LoginOptions) | null {
  if (sasl === null || authorizer === null) return null;
  const signToken = tokenSigner(tokenSecretKey);
  const tokens = signToken === null ? null : new KnownTokens(signToken, state);
  const users = new KnownUsers(sasl.users, sasl.controller, state, tokens);
  return (peer) => ({
    mechanisms: sasl.mechanisms,
    exchange: (mechanism) => users.exchange(mechanism),
    callerOf: (user) => authorizer.callerOf({ peer, certificate: null, certificateProblem: null, user }),
    failureDelayMs: timers.failedAuthenticationDelayMs,
    maxSessionMs: timers.maxReauthMs,
  });
}

/**
 * Checks one login at a time. A check takes milliseconds on the threads that also write the log to disk. Clients that
 * try many passwords must not delay these writes.
 */
export class Logins {
  #last: Promise<unknown> = Promise.resolve();

  /**
   * Tries all mechanisms of the listener. If none accepts the password, returns null after the usual delay for failed
   * logins.
   */
  async login(
    login: LoginOptions,
    name: string,
    password: string,
    failed: (message: string) => void,
  ): Promise<Caller | null> {
    const checked = this.#last.then(() => tryLogin(login, name, password));
    this.#last = checked.catch(() => null);
    const reasons = await checked;
    if (reasons === null) return login.callerOf(name);
    failed(`User:${name} was rejected over HTTP: ${reasons.join('; ')}`);
    await after(login.failureDelayMs);
    return null;
  }
}

/** Returns the reasons for the rejection; null: the password is right. */
async function tryLogin(login: LoginOptions, name: string, password: string): Promise<readonly string[] | null> {
  const reasons = new Set<string>();
  for (const mechanism of login.mechanisms) {
    const exchange = login.exchange(mechanism);
    try {
      await authenticate({ mechanism, name, password }, async (message) => {
        const step = exchange.next(message);
        if (step.kind !== 'refused') return step.bytes;
        throw new QuorateError('CLUSTER_AUTHORIZATION_FAILED', step.why);
      });
      return null;
    } catch (thrown) {
      if (!(thrown instanceof QuorateError)) throw thrown;
      reasons.add(thrown.message);
    }
  }
  return [...reasons];
}
