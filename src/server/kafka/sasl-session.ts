/**
 * The login of a client on a connection (SASL).
 *
 * 1. Before the login, a client may only ask for the supported versions. Everything else is refused with an
 *    explanation.
 * 2. A refused client does not learn whether user, password or mechanism is wrong; only the log shows it. Its response
 *    is delayed, so that nobody can try many passwords. Only its own connection waits, and then ends.
 * 3. If sessions are limited, the client must log in again, as the same user with the same mechanism, or the connection
 *    ends.
 * 4. When a user is removed or gets another password, the user's connections end.
 * 5. A login that cannot be checked ends the connection with an error after which Kafka's clients try again.
 * 6. gRPC and frames have no second login, so there a connection ends with its session. Our clients and controllers
 *    open a new one before that.
 * 7. While the Java plug-in that checks its logins is down, a controller cannot do so. Its connection then stays for
 *    at most {@link PEER_GRACE_MS} after its session, so that the restart of a JVM costs no election.
 */

import { ERROR_NUMBERS } from '../../base/error.ts';
import { type ClientLogin, isJavaLogin, isSaslMechanism } from '../../base/sasl.ts';
import type { ApiName, ResponseFields } from '../../net/kafka/wire/apis.ts';
import type { VerifiedLogin } from '../../net/port/client-identity.ts';
import type { AsyncExchange, Identity, SaslOutcome } from '../../net/sasl/exchange.ts';
import type { Caller } from '../access/caller.ts';
import type { Handler } from './serving.ts';
import type { Turns } from './turns.ts';

/** The login rules of one port. */
export interface LoginOptions {
  readonly mechanisms: readonly string[];
  /** `principal`: who has logged in on this connection before. */
  exchange(mechanism: string, principal?: string | null): AsyncExchange;
  /** The rights of a user. */
  callerOf(verified: VerifiedLogin): Caller;
  /** Why this client may not log in at all. The client learns it. */
  readonly obstacle?: string | undefined;
  /** How long the response to a refused client is delayed. */
  readonly failureDelayMs: number;
  /** After this time a client must log in again; 0: never. */
  readonly maxSessionMs: number;
  /** The same for single mechanisms. */
  readonly maxSessionMsOf?: Readonly<Record<string, number>> | undefined;
}

export interface LoginEvents {
  /** Reports a refused client with its name and the reason, for the log. */
  readonly refused: (message: string) => void;
  /** Ends the connection for a bug. */
  readonly failed: (thrown: unknown) => void;
  readonly loggedIn: (principal: string) => void;
}

export const PEER_GRACE_MS: number = 5 * 60_000;
/** How long a controller has for its next login when the plug-in is back. Its own JVM may need a moment longer. */
export const PEER_RECOVERY_MS = 15_000;

const UNSUPPORTED_SASL_MECHANISM = 33;
const ILLEGAL_SASL_STATE = 34;
const SASL_AUTHENTICATION_FAILED = 58;

interface LoginError {
  readonly errorCode: number;
  readonly errorMessage: string;
}

/** Invariant 5. */
const NOT_CHECKED: LoginError = {
  errorCode: ERROR_NUMBERS.UNKNOWN_SERVER_ERROR,
  errorMessage: 'the controller cannot check these credentials now; try again, or see its log',
};

/** The result of a login. */
interface Session extends VerifiedLogin {
  readonly identity: Identity;
  readonly caller: Caller;
  /** On the monotonic clock; null: until the connection ends. */
  readonly endsAtMs: number | null;
}

export class SaslSession {
  readonly #login: LoginOptions;
  readonly #turns: Turns;
  /** The rights of the client without a login. */
  readonly #before: Caller;
  readonly #events: LoginEvents;
  /** `isBare`: its messages have no Kafka headers. */
  #exchange: { readonly mechanism: string; readonly of: AsyncExchange; readonly isBare: boolean } | null = null;
  #session: Session | null = null;
  #isOver = false;
  #isClosed = false;
  /** Who has continued with gRPC or frames; null: the connection still uses Kafka's protocol. */
  #switched: 'client' | 'peer' | null = null;
  /** When the plug-in for this login was last seen to be down. */
  #outageMs = Number.NEGATIVE_INFINITY;
  #stopWaiting: () => void = () => {};

  constructor(login: LoginOptions, before: Caller, turns: Turns, events: LoginEvents) {
    this.#login = login;
    this.#before = before;
    this.#turns = turns;
    this.#events = events;
  }

  get caller(): Caller {
    return this.#session?.caller ?? this.#before;
  }

  /** null: the client may not continue with gRPC, as with a delegation token. `isPeer`: it sends Raft's requests. */
  switchToGrpc(isPeer: boolean): VerifiedLogin | null {
    if (this.#session === null || this.isByToken || this.#hasEnded()) return null;
    this.#switched = isPeer ? 'peer' : 'client';
    return this.#session;
  }

  /** Call this regularly. False: the connection must end (invariants 4, 6 and 7). */
  checkLogin(): boolean {
    if (this.#session === null) return true;
    const { isCurrent, endsAtMs, identity } = this.#session;
    if (!isCurrent()) return false;
    if (this.#switched === null || endsAtMs === null) return true;
    const nowMs = this.#turns.nowMs();
    if (this.#switched === 'peer' && identity.java?.isPluginDown() === true) this.#outageMs = nowMs;
    return nowMs < endsAtMs || nowMs < Math.min(endsAtMs + PEER_GRACE_MS, this.#outageMs + PEER_RECOVERY_MS);
  }

  /** Whether the client has logged in with a delegation token. */
  get isByToken(): boolean {
    return this.#session?.login.isByToken ?? false;
  }

  /** Whether the client has chosen a mechanism, and its login has not ended yet. */
  get isLoggingIn(): boolean {
    return this.#exchange !== null;
  }

  /** 0: the exchange needs no more than any other request. */
  get maxMessageBytes(): number {
    return this.#exchange?.of.maxMessageBytes ?? 0;
  }

  /** Whether the client has logged in as this node does with `own`. */
  isLoggedInAs(own: ClientLogin): boolean {
    if (this.#session === null) return false;
    const { java, user } = this.#session.identity;
    return java?.isOwn ?? (!isJavaLogin(own) && user === own.name);
  }

  /** The client was refused: the connection ends after the response. */
  get isOver(): boolean {
    return this.#isOver;
  }

  /** The connection has ended, and no response is needed any more. */
  close(): void {
    this.#isClosed = true;
    this.#stopWaiting();
  }

  /** Whether the session has expired and the request is not a new login. */
  hasEndedFor(api: ApiName): boolean {
    return api !== 'SaslHandshake' && api !== 'SaslAuthenticate' && this.#hasEnded();
  }

  #hasEnded(): boolean {
    const endsAtMs = this.#session?.endsAtMs ?? null;
    return this.#session?.isCurrent() === false || (endsAtMs !== null && this.#turns.nowMs() >= endsAtMs);
  }

  choose(mechanism: string, version: number, respond: (fields: ResponseFields<'SaslHandshake'>) => void): void {
    const { mechanisms } = this.#login;
    const before = this.#session;
    if (before !== null && before.endsAtMs === null) {
      respond({ errorCode: ILLEGAL_SASL_STATE, mechanisms });
      return;
    }
    const fail = (errorCode: number, why: string): void =>
      this.#refuse(`a client ${why}`, () => respond({ errorCode, mechanisms }));
    if (!mechanisms.includes(mechanism)) {
      const chosen =
        isSaslMechanism(mechanism) || /^(GSSAPI|OAUTHBEARER)$/.test(mechanism) ? mechanism : 'an unknown mechanism';
      fail(UNSUPPORTED_SASL_MECHANISM, `requested ${chosen}, but this listener accepts only ${mechanisms.join(', ')}`);
    } else if (before !== null && before.login.mechanism !== mechanism) {
      fail(
        UNSUPPORTED_SASL_MECHANISM,
        `authenticated with ${before.login.mechanism}, and cannot re-authenticate with ${mechanism}`,
      );
    } else {
      const principal = before && principalOf(before.identity);
      this.#exchange = { mechanism, of: this.#login.exchange(mechanism, principal), isBare: version === 0 };
      respond({ errorCode: 0, mechanisms });
    }
  }

  /**
   * Whether the next frame is a message of the mechanism without a request around it: clients before Kafka 1.0 log in
   * this way.
   */
  get takesBareMessages(): boolean {
    return this.#exchange?.isBare === true;
  }

  /** null: the client is refused, and the connection ends. */
  takeBare(message: Uint8Array, respond: (message: Uint8Array | null) => void): void {
    this.take(message, ({ errorCode, authBytes }) => respond(errorCode === 0 ? authBytes : null));
  }

  take(message: Uint8Array, respond: (fields: ResponseFields<'SaslAuthenticate'>) => void): void {
    if (this.#exchange === null) {
      respond({ errorCode: ILLEGAL_SASL_STATE, errorMessage: 'no mechanism was chosen', authBytes: new Uint8Array() });
      return;
    }
    const { mechanism, of } = this.#exchange;
    const { obstacle } = this.#login;
    const step = obstacle === undefined ? of.next(message) : ({ kind: 'refused', user: null, why: obstacle } as const);
    if (step instanceof Promise)
      step.then((outcome) => this.#finishStep(mechanism, outcome, respond)).catch(this.#events.failed);
    else this.#finishStep(mechanism, step, respond);
  }

  #finishStep(
    mechanism: string,
    step: SaslOutcome,
    respond: (fields: ResponseFields<'SaslAuthenticate'>) => void,
  ): void {
    if (this.#isClosed) return;
    if (step.kind === 'challenge') {
      respond({ errorCode: 0, errorMessage: null, authBytes: step.bytes });
      return;
    }
    this.#exchange = null;
    const before = this.#session?.identity;
    const refuse = (who: string, why: string, error = refusalOf(mechanism, this.#login.obstacle)): void =>
      this.#refuse(`${who} failed to authenticate with ${mechanism}: ${why}`, () =>
        respond({ ...error, authBytes: new Uint8Array() }),
      );
    if (step.kind === 'failed') refuse('a client', step.why, NOT_CHECKED);
    else if (step.kind === 'refused') refuse(step.user === null ? 'a client' : `User:${step.user}`, step.why);
    else if (before !== undefined && principalOf(before) !== principalOf(step.identity))
      refuse(principalOf(step.identity), `the connection belongs to ${before.user}`);
    else {
      const lifetimeMs = this.#begin(mechanism, step.identity);
      respond({ errorCode: 0, errorMessage: null, authBytes: step.bytes, sessionLifetimeMs: lifetimeMs ?? 0 });
    }
  }

  /** Returns the duration of the session; null: until the connection ends. */
  #begin(mechanism: string, identity: Identity): number | null {
    const { validForMs } = identity;
    const maxSessionMs = this.#login.maxSessionMsOf?.[mechanism] ?? this.#login.maxSessionMs;
    const ends = [...(maxSessionMs > 0 ? [maxSessionMs] : []), ...(validForMs === null ? [] : [validForMs])];
    const lifetimeMs = ends.length === 0 ? null : Math.min(...ends, Number.MAX_SAFE_INTEGER);
    const endsAtMs = lifetimeMs === null ? null : this.#turns.nowMs() + lifetimeMs;
    const verified = verifiedLoginOf(mechanism, identity);
    this.#session = { ...verified, identity, caller: this.#login.callerOf(verified), endsAtMs };
    this.#events.loggedIn(principalOf(identity));
    return lifetimeMs;
  }

  #refuse(message: string, respond: () => void): void {
    this.#events.refused(message);
    this.#stopWaiting = this.#turns.after(this.#login.failureDelayMs, () => {
      this.#isOver = true;
      respond();
    });
  }
}

export function verifiedLoginOf(mechanism: string, identity: Identity): VerifiedLogin {
  const { user, byToken, java, password, isCurrent = () => true } = identity;
  const login = {
    mechanism,
    isByToken: byToken === true,
    ...(java && { principal: java.principal }),
    ...(password && { password }),
  };
  return { user, login, isCurrent };
}

function principalOf({ user, java }: Identity): string {
  return java?.principal.name ?? `User:${user}`;
}

function refusalOf(mechanism: string, obstacle: string | undefined): LoginError {
  const wrong = isSaslMechanism(mechanism)
    ? `the user or the password is wrong, or the user has no password for ${mechanism}`
    : `the credentials for ${mechanism} are not valid; the controller's log says why`;
  return { errorCode: SASL_AUTHENTICATION_FAILED, errorMessage: obstacle ?? wrong };
}

export const saslHandshake: Handler<'SaslHandshake'> = ({ body, apiVersion }, { sasl }, respond) => {
  if (sasl === null) respond({ errorCode: ILLEGAL_SASL_STATE, mechanisms: [] });
  else sasl.choose(body.mechanism, apiVersion, respond);
};

export const saslAuthenticate: Handler<'SaslAuthenticate'> = ({ body }, { sasl }, respond) => {
  const errorMessage = 'this listener does not accept passwords';
  if (sasl === null) respond({ errorCode: ILLEGAL_SASL_STATE, errorMessage, authBytes: new Uint8Array() });
  else sasl.take(body.authBytes, respond);
};
