/** Handles the frames of one connection: checks their size, and passes each to the login or to its request handler. */
import { ERROR_NUMBERS, QuorateError } from '../../base/error.ts';
import type { Account } from '../../net/budget/connection-budget.ts';
import { API_NAMES, APIS } from '../../net/kafka/wire/apis.ts';
import { apiKeyOf, encodeResponse, headerOf } from '../../net/kafka/wire/frames.ts';
import type { VerifiedLogin } from '../../net/port/client-identity.ts';
import { onCluster } from '../../schema/commands/needs.ts';
import type { Caller } from '../access/caller.ts';
import type { SendResponse } from './connection.ts';
import { serveFrame } from './dispatch.ts';
import { isOpen } from './refusals.ts';
import type { Context } from './serving.ts';

/** Logs the errors of one client. */
export interface ClientLog {
  /** `address:port` */
  readonly peer: string;
  /** Logs a rejected request, once for each address and `kind`. */
  readonly refuse: (kind: string, message: string) => void;
  /** Like `refuse`. Messages that differ only in numbers are of the same kind. */
  readonly refused: (message: string) => void;
  readonly loginFailed: (message: string) => void;
}

/** The largest request before and during a login: enough to log in, and to get an error message. */
const UNAUTHENTICATED_REQUEST_BYTES = 4096;
/** A broker accepts requests of 100 MiB by default, and forwards them. */
const MAX_DROPPED_BYTES = 128 * 1024 * 1024;
/** The key, the version and the correlation id. */
const HEADER_BYTES = 8;
const CLUSTER_ACTION = onCluster('CLUSTER_ACTION');

export class FrameHandler {
  readonly #context: Context;
  readonly #account: Account;
  readonly #maxRequestBytes: number;
  readonly #log: ClientLog;
  /** Of the frame that is read or served now, only the beginning is kept. */
  #isTooLarge = false;

  constructor(context: Context, account: Account, maxRequestBytes: number, log: ClientLog) {
    this.#context = context;
    this.#account = account;
    this.#maxRequestBytes = maxRequestBytes;
    this.#log = log;
  }

  /** Returns how many bytes of a frame of this size are needed, and logs it if it is too large. 0: none. */
  admit(bytes: number): number {
    const { caller, sasl } = this.#context;
    const isInLogin = caller?.isKnown === false || sasl?.isLoggingIn === true;
    const limit = isInLogin ? this.#maxLoginBytes() : this.#maxRequestBytes;
    this.#isTooLarge = bytes > limit;
    if (bytes > 0 && bytes <= limit) return bytes;
    this.#log.refuse('size', `a request has ${bytes} bytes, but only 1 to ${limit} are allowed`);
    return isInLogin || bytes <= 0 || bytes > MAX_DROPPED_BYTES ? 0 : HEADER_BYTES;
  }

  /** `sasl.server.max.receive.size` lowers the limit of every login, but raises only that for tickets and tokens. */
  #maxLoginBytes(): number {
    const { sasl } = this.#context;
    if (sasl === null) return UNAUTHENTICATED_REQUEST_BYTES;
    const configured = this.#account.maxLoginBytes;
    if (sasl.maxMessageBytes > UNAUTHENTICATED_REQUEST_BYTES) return configured ?? sasl.maxMessageBytes;
    return Math.min(UNAUTHENTICATED_REQUEST_BYTES, configured ?? UNAUTHENTICATED_REQUEST_BYTES);
  }

  /** Calls `respond` once. A frame that cannot be served gets null, which ends the connection. */
  serve(frame: Uint8Array, respond: SendResponse): void {
    const context = this.#context;
    const { sasl } = context;
    const done = (bytes: Uint8Array | null, servedFor?: Caller | null): void => {
      if (bytes !== null && servedFor !== undefined) this.#noteServed(apiKeyOf(frame), servedFor);
      respond(bytes, sasl?.isOver === true);
    };
    try {
      if (this.#isTooLarge) done(responseToTooLarge(frame));
      else if (sasl?.takesBareMessages === true) sasl.takeBare(frame, done);
      else serveFrame(frame, context, done);
    } catch (thrown) {
      if (!(thrown instanceof QuorateError)) throw thrown;
      this.#log.refuse(thrown.code, thrown.message);
      done(null);
    }
  }

  /** At a limit, the connections of members are closed last. So only a client that may act as a broker is one. */
  #noteServed(key: number, caller: Caller | null): void {
    const api = API_NAMES.get(key);
    if (this.#account.rank === 'member' || api === undefined || isOpen(api)) return;
    const isOfBroker = api === 'BrokerHeartbeat' || api === 'Fetch';
    const isMember = isOfBroker && (caller === null || (caller.canReadSecrets && caller.aclsAllow(CLUSTER_ACTION)));
    this.#account.notePermitted(isMember ? 'member' : 'client');
  }

  /** Calls `handOver` if the client's login is valid for gRPC too. Returns whether it is. */
  switchToGrpc(isPeer: boolean, handOver: (user: VerifiedLogin) => void): boolean {
    const user = this.#context.sasl?.switchToGrpc(isPeer) ?? null;
    if (user !== null) handOver(user);
    else this.#log.refused('a gRPC client must authenticate with a password; delegation tokens are not accepted');
    return user !== null;
  }
}

/**
 * An Envelope gets an error, because its broker's connection carries the requests of other clients too. null: it is
 * another request.
 */
function responseToTooLarge(beginning: Uint8Array): Uint8Array | null {
  const { apiKey, apiVersion, correlationId } = headerOf(beginning);
  if (apiKey !== APIS.Envelope.key) return null;
  return encodeResponse('Envelope', apiVersion, correlationId, { errorCode: ERROR_NUMBERS.INVALID_REQUEST });
}
