/**
 * Finds out who sends each request of one connection, by the password that the request contains (Basic, RFC 7617).
 *
 * Invariants:
 * 1. No request gets the identity of an earlier one with other credentials. A wrong password counts as none.
 * 2. A remembered password ends as soon as its user is removed or gets another one.
 * 3. A connection has one new password checked at a time, and an address a few. A wrong one keeps its turn for a while,
 *    even if the client has left. That limits how fast an address can guess.
 * 4. Guesses delay others little: connections with fewer wrong passwords come first, and a password that the connection
 *    has proved before is checked again in a turn of its principal.
 */
import type { Socket } from 'node:net';
import { accountOf } from '../../net/budget/connection-budget.ts';
import type { Caller } from '../access/caller.ts';
import type { FairTurns, TurnLimits } from './fair-turns.ts';
import type { HttpRequest } from './http-route.ts';

/** A user whose password was accepted. */
export interface LoggedIn {
  readonly caller: Caller;
  /** Whether that password is still valid. */
  readonly isCurrent: () => boolean;
}

/** null: no user has this password. */
export type Login = (name: string, password: string) => Promise<LoggedIn | null>;

/** Who sends a request. */
export interface Sender extends Pick<HttpRequest, 'login'> {
  /** null: everybody may do everything. */
  readonly caller: Caller | null;
  /** Whose share of the limits it uses: its principal, or else its address. */
  readonly owner: string;
  /** The same client, after another check of its password if one is due. */
  renew(): Promise<Sender>;
}

export const LOGIN_LIMITS: TurnLimits = { maxPerOwner: 4, max: 100 };
/** So an address gets 40 guesses a second, even without a delay for failed logins. */
const FAILED_TURN_MS = 100;
/** Deriving keys takes time, so a password is remembered. A Java plug-in does not report that one has changed. */
const PASSWORD_MEMORY_MS = 60_000;

export class RequestSenders {
  /** The sender of requests without a valid password. */
  readonly connected: Sender;
  readonly #socket: Socket;
  readonly #address: string;
  readonly #login: Login | null;
  readonly #turns: FairTurns;
  #last: { readonly credentials: string; readonly sender: Sender } | null = null;
  /** Settles when the earlier requests have their senders. */
  #earlier: Promise<unknown> = Promise.resolve();
  #failures = 0;

  /** `caller`: the client without a password. `login` null: there are no passwords. */
  constructor(socket: Socket, caller: Caller | null, login: Login | null, turns: FairTurns) {
    this.#socket = socket;
    this.#address = socket.remoteAddress ?? '';
    this.#login = login;
    this.#turns = turns;
    const hasCertificate = caller?.isKnown === true && !caller.isAnonymous;
    this.connected = Object.freeze({
      caller,
      login: hasCertificate ? { certificateOf: caller } : null,
      owner: accountOf(socket).owner,
      renew: async () => this.connected,
    });
  }

  get takesPasswords(): boolean {
    return this.#login !== null;
  }

  /** `authorization`: the header of the request. */
  async senderOf(authorization: string | undefined): Promise<Sender> {
    const login = this.#login;
    const credentials = /^Basic +([\w+/=-]+) *$/i.exec(authorization ?? '')?.[1];
    if (login === null || credentials === undefined) return this.connected;
    const identify = async (): Promise<Sender> => {
      const last = this.#last?.credentials === credentials ? this.#last.sender : null; // invariant 1
      const sender = await (last?.renew() ?? this.#check(login, credentials, this.#address));
      this.#last = { credentials, sender };
      return sender;
    };
    const sender = this.#earlier.then(identify, identify); // invariant 3
    this.#earlier = sender;
    return sender;
  }

  async #check(login: Login, credentials: string, owner: string): Promise<Sender> {
    const [name = '', ...rest] = Buffer.from(credentials, 'base64').toString().split(':');
    const password = rest.join(':');
    const user = await this.#inTurn(owner, () => login(name, password));
    const untilMs = performance.now() + PASSWORD_MEMORY_MS;
    // With a Java principal builder, the caller has no name before its first request.
    const principal = user === null ? this.#address : (user.caller.name ?? `User:${name}`);
    if (user !== null) accountOf(this.#socket).notePrincipal(principal);
    const isValid = (): boolean => performance.now() < untilMs && (user?.isCurrent() ?? true); // invariant 2
    const sender: Sender = Object.freeze({
      ...(user === null ? this.connected : { caller: user.caller, login: { name, password }, owner: principal }),
      renew: async () => (isValid() ? sender : this.#check(login, credentials, principal)),
    });
    return sender;
  }

  async #inTurn(owner: string, logIn: () => Promise<LoggedIn | null>): Promise<LoggedIn | null> {
    const endTurn = await this.#turns.take({ owner, rank: this.#failures, socket: this.#socket });
    const startMs = performance.now();
    let user: LoggedIn | null = null;
    try {
      user = await logIn();
      return user;
    } finally {
      if (user !== null) endTurn();
      else {
        this.#failures++;
        setTimeout(endTurn, Math.max(0, startMs + FAILED_TURN_MS - performance.now())).unref();
      }
    }
  }
}
