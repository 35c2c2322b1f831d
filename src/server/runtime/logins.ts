/** The logins of a port, and the check of user and password in HTTP requests (Basic authentication). */

import { setTimeout as after } from 'node:timers/promises';
import { NEEDS_CERTIFICATE_TOO } from '../../base/common-errors.ts';
import { QuorateError } from '../../base/error.ts';
import { isSaslMechanism } from '../../base/sasl.ts';
import type { NodeConfig, PortConfig } from '../../config/config.ts';
import { type ClientIdentity, withLogin } from '../../net/port/client-identity.ts';
import { authenticate } from '../../net/sasl/client-exchange.ts';
import type { Identity, SaslOutcome } from '../../net/sasl/exchange.ts';
import { KnownTokens, type TokenSource } from '../../net/sasl/known-tokens.ts';
import { type CredentialSource, KnownUsers, type NeedsOldPassword } from '../../net/sasl/known-users.ts';
import { tokenSigner } from '../../net/sasl/token-signer.ts';
import type { Authorizer } from '../access/authorizer.ts';
import type { LoggedIn } from '../http/request-senders.ts';
import { type LoginOptions, verifiedLoginOf } from '../kafka/sasl-session.ts';
import type { JavaLogins } from './java-logins.ts';

/**
 * The login options for each connection of a port, with the users from the configuration and from the
 * metadata. null: the port has no logins.
 */
export function loginOptionsOf(
  port: PortConfig,
  { timers, security: { tokenSecretKey } }: NodeConfig,
  authorizer: Authorizer | null,
  state: () => CredentialSource & TokenSource,
  java: Pick<JavaLogins, 'exchange'>,
  needsOldPassword?: NeedsOldPassword,
): ((before: ClientIdentity) => LoginOptions) | null {
  const { sasl } = port.security;
  if (sasl === null || authorizer === null) return null;
  const signToken = tokenSigner(tokenSecretKey);
  const tokens = signToken === null ? null : new KnownTokens(signToken, state);
  const users = new KnownUsers(sasl.users, sasl.controller, state, tokens, needsOldPassword);
  const mechanisms = [...sasl.mechanisms, ...(sasl.java?.mechanisms ?? [])];
  return (before) => {
    const { peer, certificateProblem, tls = null } = before;
    const address = peer.slice(0, peer.lastIndexOf(':'));
    const lacksCertificate = sasl.needsCertificate === true && certificateProblem !== null;
    return {
      mechanisms,
      exchange: (wanted, principal = null) => {
        const own = sasl.mechanisms.find((mechanism) => mechanism === wanted);
        return own === undefined ? java.exchange(port, wanted, { address, principal, tls }) : users.exchange(own);
      },
      callerOf: (verified) => authorizer.callerOf(withLogin(before, verified)),
      obstacle: lacksCertificate ? `${NEEDS_CERTIFICATE_TOO}${certificateProblem}` : undefined,
      failureDelayMs: timers.failedAuthenticationDelayMs,
      maxSessionMs: timers.maxReauthMs,
      maxSessionMsOf: sasl.maxReauthMs,
    };
  };
}

/**
 * Checks one login at a time. A check takes milliseconds on the threads that also write the log to disk. Clients that
 * try many passwords must not delay these writes. A login that waits for Java lets the others go on meanwhile.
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
  ): Promise<LoggedIn | null> {
    let endTurn = await this.#takeTurn();
    const withoutTurn: WithoutTurn = async (waiting) => {
      endTurn();
      const outcome = await waiting;
      endTurn = await this.#takeTurn();
      return outcome;
    };
    const result = await tryLogin(login, name, password, withoutTurn).finally(() => endTurn());
    if (!Array.isArray(result)) return result;
    failed(`User:${name} was rejected over HTTP: ${result.join('; ')}`);
    await after(login.failureDelayMs);
    return null;
  }

  /** Resolves with the function that ends the turn. */
  #takeTurn(): Promise<() => void> {
    return new Promise((begin) => {
      this.#last = this.#last.then(() => new Promise<void>((end) => begin(end)));
    });
  }
}

type WithoutTurn = (waiting: Promise<SaslOutcome>) => Promise<SaslOutcome>;

/** Returns the user's rights, or the reasons for the rejection. */
async function tryLogin(
  login: LoginOptions,
  name: string,
  password: string,
  withoutTurn: WithoutTurn,
): Promise<LoggedIn | string[]> {
  if (login.obstacle !== undefined) return [login.obstacle];
  const mechanisms = login.mechanisms.filter(isSaslMechanism);
  if (mechanisms.length === 0) return ['HTTP needs a password: add SCRAM-SHA-512 to the mechanisms of the listener'];
  const reasons = new Set<string>();
  for (const mechanism of mechanisms) {
    const exchange = login.exchange(mechanism);
    const accepted: Identity[] = [];
    try {
      await authenticate({ mechanism, name, password }, async (message) => {
        const next = exchange.next(message);
        const step = next instanceof Promise ? await withoutTurn(next) : next;
        if ('why' in step) throw new QuorateError('CLUSTER_AUTHORIZATION_FAILED', step.why);
        if (step.kind === 'accepted') accepted.push(step.identity);
        return step.bytes;
      });
      const [identity] = accepted;
      if (identity === undefined) continue;
      const verified = verifiedLoginOf(mechanism, identity);
      return { caller: login.callerOf(verified), isCurrent: verified.isCurrent };
    } catch (thrown) {
      if (!(thrown instanceof QuorateError)) throw thrown;
      reasons.add(thrown.message);
    }
  }
  return [...reasons];
}
