/**
 * The login of a client on a connection with passwords (SASL).
 *
 * 1. Before the login, a client may only ask for the supported versions. Everything else is refused with an
 *    explanation.
 * 2. A refused client does not learn whether user, password or mechanism is wrong; only the log shows it. Its response
 *    is delayed, so that nobody can try many passwords. Only its own connection waits, and then ends.
 * 3. If sessions are limited, the client must log in again, as the same user with the same mechanism, or the connection
 *    ends.
 * 4. When a user is removed or gets another password, the user's connections end.
 */

import { isSaslMechanism, type SaslMechanism } from '../../base/sasl.ts';
import type { ApiName, ResponseFields } from '../../net/kafka/wire/apis.ts';
import type { Identity, SaslExchange } from '../../net/sasl/exchange.ts';
import type { Caller } from '../access/caller.ts';
import type { Handler } from './serving.ts';
import type { Turns } from './turns.ts';

/** The login rules of one port. */
export interface LoginOptions {
  readonly mechanisms: readonly SaslMechanism[];
  exchange(mechanism: SaslMechanism): SaslExchange;
  /** The rights of a user. */
  callerOf(user: string): Caller;
  /** How long the response to a refused client is delayed. */
  readonly failureDelayMs: number;
  /** After this time a client must log in again; 0: never. */
  readonly maxSessionMs: number;
}

const UNSUPPORTED_SASL_MECHANISM = 33;
const ILLEGAL_SASL_STATE = 34;
const SASL_AUTHENTICATION_FAILED = 58;

/** The result of a login. */
interface Session {
  readonly user: string;
  readonly caller: Caller;
  readonly mechanism: SaslMechanism;
  /** On the monotonic clock; null: until the connection ends. */
  readonly endsAtMs: number | null;
  readonly isByToken: boolean;
  readonly isCurrent: () => boolean;
}

/** The user of a connection that continues with gRPC. */
export interface UserInGrpc {
  /** Without `User:`. */
  readonly user: string;
  /** Whether the password is still valid. */
  readonly isCurrent: () => boolean;
}

export class SaslSession {
  readonly #login: LoginOptions;
  readonly #turns: Turns;
  /** The rights of the client without a login. */
  readonly #before: Caller;
  readonly #failed: (message: string) => void;
  /** `isBare`: its messages have no Kafka headers. */
  #exchange: { readonly mechanism: SaslMechanism; readonly of: SaslExchange; readonly isBare: boolean } | null = null;
  #session: Session | null = null;
  #isOver = false;
  #stopWaiting: () => void = () => {};

  /** `failed`: reports a refused client with its name and the reason, for the log. */
  constructor(login: LoginOptions, before: Caller, turns: Turns, failed: (message: string) => void) {
    this.#login = login;
    this.#before = before;
    this.#turns = turns;
    this.#failed = failed;
  }

  get caller(): Caller {
    return this.#session?.caller ?? this.#before;
  }

  /** null: the client may not continue with gRPC. Sessions do not expire there, so a token would not either. */
  get userInGrpc(): UserInGrpc | null {
    if (this.#session === null || this.#session.isByToken || this.#hasEnded()) return null;
    const { user, isCurrent } = this.#session;
    return { user, isCurrent };
  }

  /** False: the user was removed, or has a new password. */
  get isCurrent(): boolean {
    return this.#session?.isCurrent() !== false;
  }

  /** Whether the client has logged in with a delegation token. */
  get isByToken(): boolean {
    return this.#session?.isByToken ?? false;
  }

  /** The client was refused: the connection ends after the response. */
  get isOver(): boolean {
    return this.#isOver;
  }

  /** The connection has ended, and no response is needed any more. */
  close(): void {
    this.#stopWaiting();
  }

  /** Whether the session has expired and the request is not a new login. */
  hasEndedFor(api: ApiName): boolean {
    return api !== 'SaslHandshake' && api !== 'SaslAuthenticate' && this.#hasEnded();
  }

  #hasEnded(): boolean {
    const endsAtMs = this.#session?.endsAtMs ?? null;
    return !this.isCurrent || (endsAtMs !== null && this.#turns.nowMs() >= endsAtMs);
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
    if (!isSaslMechanism(mechanism) || !mechanisms.includes(mechanism)) {
      const chosen = isSaslMechanism(mechanism) ? mechanism : 'an unknown mechanism';
      fail(UNSUPPORTED_SASL_MECHANISM, `requested ${chosen}, but this listener accepts only ${mechanisms.join(', ')}`);
    } else if (before !== null && before.mechanism !== mechanism) {
      fail(
        UNSUPPORTED_SASL_MECHANISM,
        `logged in with ${before.mechanism}, and cannot re-authenticate with ${mechanism}`,
      );
    } else {
      this.#exchange = { mechanism, of: this.#login.exchange(mechanism), isBare: version === 0 };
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
    const step = of.next(message);
    if (step.kind === 'challenge') {
      respond({ errorCode: 0, errorMessage: null, authBytes: step.bytes });
      return;
    }
    this.#exchange = null;
    const before = this.#session;
    if (step.kind === 'refused' || (before !== null && before.user !== step.identity.user)) {
      const [who, why] =
        step.kind === 'refused'
          ? [step.user, step.why]
          : [step.identity.user, `the connection belongs to ${before?.user}`];
      const errorMessage = `the user or the password is wrong, or the user has no password for ${mechanism}`;
      this.#refuse(`${who === null ? 'a client' : `User:${who}`} failed to log in with ${mechanism}: ${why}`, () =>
        respond({ errorCode: SASL_AUTHENTICATION_FAILED, errorMessage, authBytes: new Uint8Array() }),
      );
      return;
    }
    const lifetimeMs = this.#begin(mechanism, step.identity);
    respond({ errorCode: 0, errorMessage: null, authBytes: step.bytes, sessionLifetimeMs: lifetimeMs ?? 0 });
  }

  /** Returns the duration of the session; null: until the connection ends. */
  #begin(mechanism: SaslMechanism, { user, validForMs, byToken, isCurrent = () => true }: Identity): number | null {
    const { maxSessionMs } = this.#login;
    const ends = [...(maxSessionMs > 0 ? [maxSessionMs] : []), ...(validForMs === null ? [] : [validForMs])];
    const lifetimeMs = ends.length === 0 ? null : Math.min(...ends);
    const endsAtMs = lifetimeMs === null ? null : this.#turns.nowMs() + lifetimeMs;
    const caller = this.#login.callerOf(user);
    this.#session = { user, caller, mechanism, endsAtMs, isByToken: byToken === true, isCurrent };
    return lifetimeMs;
  }

  #refuse(message: string, respond: () => void): void {
    this.#failed(message);
    this.#stopWaiting = this.#turns.after(this.#login.failureDelayMs, () => {
      this.#isOver = true;
      respond();
    });
  }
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
