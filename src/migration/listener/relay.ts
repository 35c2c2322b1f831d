/**
 * Passes the requests of a node's own broker to Kafka's leader. To the broker, the stand-in is that leader.
 *
 * 1. Requests go only to the leader that the follower knows, only if Kafka runs there, and only in a version that it
 *    serves. Every fetch is rewritten (`relayed-fetch.ts`); all other frames pass unchanged.
 * 2. Only a fetch is sent twice. If another request may have arrived, the broker decides whether to repeat it.
 * 3. Each connection of the broker has its own to the leader, with one request at a time. It ends with the broker's.
 */

import type { Address } from '../../config/address.ts';
import type { PeerProgram } from '../../net/kafka/peer-program.ts';
import type { ResponseBody } from '../../net/kafka/wire/apis.ts';
import type { Request } from '../../net/kafka/wire/frames.ts';
import { WireError } from '../../net/kafka/wire/wire-error.ts';
import type { Turns } from '../../server/kafka/turns.ts';
import type { KafkaVoter } from '../follower/ports.ts';
import type { LinkFailure } from '../kafka-link.ts';
import { aliasedResponse, anonymousFetch, type FetchRequest, type RelayNode } from './relayed-fetch.ts';

export type ApiRanges = ResponseBody<'ApiVersions'>['apiKeys'];

/** An open connection to a controller, logged in as this node. */
export interface RelayLine {
  readonly program: PeerProgram;
  readonly apiKeys: ApiRanges;
  /** False: it has ended, or its login is about to end. */
  isUsable(): boolean;
  /** Calls back once, later. The frames have their headers. */
  exchange(frame: Uint8Array, done: (result: { readonly frame: Uint8Array } | LinkFailure) => void): void;
}

/** Opens a connection, and calls back once, later. The returned function ends it, whether it is open yet or not. */
export type OpenLine = (to: Address, done: (result: RelayLine | LinkFailure) => void) => () => void;

export interface RelayOptions extends RelayNode {
  readonly open: OpenLine;
  readonly turns: Turns;
  /** null: none is known. */
  leader(): KafkaVoter | null;
  /** Gets the versions of each leader that is reached. */
  reached(apiKeys: ApiRanges): void;
}

/** How a request ends. Exactly one of `done` and `noLeader` is called, unless the relay is closed first. */
export interface RelayOutcome {
  /** null: the broker must connect again. */
  done(frame: Uint8Array | null): void;
  /** No leader has responded. The request may have been carried out all the same. */
  noLeader(): void;
  /** A problem for the log. */
  problem(message: string): void;
}

/** How often a request that waits looks whether the leader has changed. */
const WATCH_MS = 20;
/** The pause before a leader is tried again that has failed. */
const RETRY_MS = 50;
/** How long a request waits for a leader. Brokers wait at least two seconds for a response. */
const LEADER_TIMEOUT_MS = 500;

interface Upstream {
  readonly leaderId: number;
  readonly close: () => void;
  /** null: it is being opened. */
  line: RelayLine | null;
}

interface Pending {
  readonly request: Request;
  /** For the leader. */
  readonly frame: Uint8Array;
  readonly outcome: RelayOutcome;
  readonly untilMs: number;
  isSent: boolean;
}

/** The relay for one connection of the broker. */
export class Relay {
  readonly #options: RelayOptions;
  #upstream: Upstream | null = null;
  #cancelTimer: () => void = () => {};

  constructor(options: RelayOptions) {
    this.#options = options;
  }

  /** `frame`: the bytes of `request`. The last request must have ended. */
  send(request: Request, frame: Uint8Array, outcome: RelayOutcome): void {
    const untilMs = this.#options.turns.nowMs() + LEADER_TIMEOUT_MS;
    const rewritten = isFetch(request) ? anonymousFetch(request) : frame;
    this.#attempt({ request, frame: rewritten, outcome, untilMs, isSent: false });
  }

  close(): void {
    this.#cancelTimer();
    this.#disconnect();
  }

  #attempt(pending: Pending): void {
    const leader = this.#options.leader();
    if (leader === null) {
      this.#retry(pending, WATCH_MS);
      return;
    }
    this.#watch(pending, leader.id);
    const upstream = this.#upstream;
    if (upstream?.leaderId === leader.id && upstream.line?.isUsable()) this.#exchange(pending, upstream, upstream.line);
    else this.#connect(pending, leader);
  }

  /** A leader that is frozen or cut off leaves its connections open. */
  #watch(pending: Pending, leaderId: number): void {
    this.#after(WATCH_MS, () => {
      const leader = this.#options.leader();
      if (leader === null ? !this.#isLate(pending) : leader.id === leaderId) this.#watch(pending, leaderId);
      else this.#fail(pending, 0);
    });
  }

  #connect(pending: Pending, { id, address }: KafkaVoter): void {
    this.#disconnect();
    const close = this.#options.open(address, (result) => {
      if (this.#upstream !== upstream) return;
      if ('failure' in result) {
        if (result.failure === 'rejected') pending.outcome.problem(result.message);
        this.#fail(pending);
      } else if (result.program === 'kafka') {
        upstream.line = result;
        this.#options.reached(result.apiKeys);
        this.#exchange(pending, upstream, result);
      } else this.#fail(pending);
    });
    const upstream: Upstream = { leaderId: id, close, line: null };
    this.#upstream = upstream;
  }

  #exchange(pending: Pending, upstream: Upstream, line: RelayLine): void {
    const { request, outcome } = pending;
    const range = line.apiKeys.find(({ apiKey }) => apiKey === request.apiKey);
    if (range === undefined || request.apiVersion < range.minVersion || request.apiVersion > range.maxVersion) {
      // On its next connection, the broker is offered the versions of this leader.
      this.#cancelTimer();
      outcome.done(null);
      return;
    }
    pending.isSent = true;
    line.exchange(pending.frame, (result) => {
      if (this.#upstream !== upstream) return;
      if ('failure' in result) {
        this.#fail(pending);
        return;
      }
      const frame = this.#forBroker(pending, result.frame, upstream.leaderId);
      if (frame === null) this.#retry(pending, RETRY_MS);
      else {
        this.#cancelTimer();
        outcome.done(frame);
      }
    });
  }

  /** null: the broker must not get it. */
  #forBroker({ request, outcome }: Pending, frame: Uint8Array, leaderId: number): Uint8Array | null {
    if (!isFetch(request)) return frame;
    try {
      return aliasedResponse(request, frame, leaderId, this.#options);
    } catch (thrown) {
      if (!(thrown instanceof WireError)) throw thrown;
      outcome.problem(`${request.api} at controller ${leaderId}: ${thrown.message}`);
      return null;
    }
  }

  #fail(pending: Pending, afterMs = RETRY_MS): void {
    this.#disconnect();
    this.#retry(pending, afterMs);
  }

  #retry(pending: Pending, afterMs: number): void {
    const mayRepeat = !pending.isSent || isFetch(pending.request);
    if (mayRepeat && !this.#isLate(pending)) {
      this.#after(afterMs, () => this.#attempt(pending));
      return;
    }
    this.#cancelTimer();
    pending.outcome.noLeader();
  }

  #isLate({ untilMs }: Pending): boolean {
    return this.#options.turns.nowMs() >= untilMs;
  }

  #after(ms: number, callback: () => void): void {
    this.#cancelTimer();
    this.#cancelTimer = this.#options.turns.after(ms, callback);
  }

  #disconnect(): void {
    const upstream = this.#upstream;
    this.#upstream = null;
    upstream?.close();
  }
}

function isFetch(request: Request): request is FetchRequest {
  return request.api === 'Fetch' || request.api === 'FetchSnapshot';
}
