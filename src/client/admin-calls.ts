/** Carries the requests of an AdminClient: it runs `AdminCore` on real connections, and makes the single calls. */

import { concatenated } from '../base/bytes.ts';
import {
  type ErrorCode,
  errorOf,
  type Failure,
  failure,
  isFailure,
  QuorateError,
  throwFailure,
} from '../base/error.ts';
import type { BoundUse } from '../base/limiter.ts';
import { withUpgradeAdvice } from '../schema/command-frames.ts';
import type { CommandResult } from '../schema/descriptions.ts';
import { type ConsoleUser, encodeContext } from '../schema/request-context.ts';
import { AdminConnection } from './admin-connection.ts';
import type { ExecuteOptions } from './call-options.ts';
import { ClientSecurity, type SecurityOptions } from './client-tls.ts';
import { readAddress } from './core/address.ts';
import { AdminCore } from './core/admin-core.ts';
import type {
  AdminEffect,
  AdminEvent,
  AdminReplies,
  AdminReply,
  AdminRequest,
  AdminResult,
} from './core/admin-events.ts';
import type { AdminCoreOptions, ResolvedAdminCoreOptions } from './core/admin-options.ts';
import { type LinkNumber, lostLink } from './core/controller-link.ts';
import { CoreLoop } from './core-loop.ts';
import { encodedOrFailure, readOrFailure } from './encoded.ts';
import type { FollowSource } from './follow/follow-records.ts';
import { DESCRIBE_CLUSTER, isQuorumRequest, lostOrRefused, quorumCall, type SingleCall } from './single-calls.ts';
import { systemRandom } from './system-random.ts';
import { unresolvedNames } from './unresolved-names.ts';

const SAME_EVERYWHERE: ReadonlySet<ErrorCode> = new Set<ErrorCode>(['INVALID_REQUEST', 'MESSAGE_TOO_LARGE']);

/** What a client says about itself with each request. */
interface ContextOptions {
  readonly systemUser?: string;
  readonly clusterId?: string;
}

interface Waiting {
  readonly kind: AdminRequest['kind'];
  /** null: the request has ended. */
  promise: { resolve(reply: never): void; reject(error: QuorateError): void } | null;
}

export class AdminCalls {
  readonly #core: AdminCore;
  readonly #security: ClientSecurity;
  readonly #loop = new CoreLoop<AdminEvent, AdminEffect>(
    () => this.#core,
    (effect) => this.#run(effect),
    'without pauses',
  );
  readonly #connections = new Map<LinkNumber, AdminConnection>();
  readonly #waiting = new Map<number, Waiting>();
  readonly #closing = new AbortController();
  /** What this client says about itself; null: nothing. */
  readonly #context: Uint8Array | null;
  #lastNumber = 0;

  /**
   * `onProblem` is called for problems that make no request fail. `consoleUser`: on whose behalf a controller sends the
   * requests. Throws INVALID_ARGUMENT.
   */
  constructor(
    { systemUser, clusterId, ...options }: AdminCoreOptions & SecurityOptions & ContextOptions,
    onProblem: (problem: Failure) => void,
    consoleUser: ConsoleUser | null = null,
  ) {
    this.#context =
      systemUser === undefined && clusterId === undefined && consoleUser === null
        ? null
        : encodeContext({ systemUser: systemUser ?? null, consoleUser, clusterId: clusterId ?? null });
    this.#core = new AdminCore(options, systemRandom);
    this.#security = new ClientSecurity(options, onProblem);
  }

  get options(): ResolvedAdminCoreOptions {
    return this.#core.options;
  }

  /** Aborted by {@link close}. */
  get closing(): AbortSignal {
    return this.#closing.signal;
  }

  limitUse(): BoundUse {
    return this.#core.limitUse();
  }

  /** Sends the request to the active controller. */
  submit<K extends AdminRequest['kind']>(request: AdminRequest, options: ExecuteOptions): Promise<AdminReplies[K]> {
    const number = ++this.#lastNumber;
    return new Promise<AdminReplies[K]>((resolve, reject) => {
      this.#waiting.set(number, { kind: request.kind, promise: { resolve, reject } });
      this.#loop.post({ kind: 'submit', number, request, timeoutMs: options.timeoutMs ?? null });
    });
  }

  /** Asks the controller at `address`, or else the known ones until one responds. */
  async askAny<T extends object>(
    call: SingleCall<T>,
    options: ExecuteOptions & { readonly address?: string },
  ): Promise<T> {
    const timeoutMs = Math.min(
      options.timeoutMs ?? this.#core.options.timeoutMs,
      this.#core.options.unreachableAfterMs,
    );
    if (options.address !== undefined) readAddress(options.address);
    const addresses = options.address === undefined ? this.#core.addresses : [options.address];
    const problems: string[] = [];
    let refusal: Failure | null = null;
    for (const address of addresses) {
      const response = await this.ask(call, address, timeoutMs);
      if (!isFailure(response)) return response;
      // A closed client stops here, and so does an error that every controller would return.
      if (this.#closing.signal.aborted || SAME_EVERYWHERE.has(response.code)) throw errorOf(response);
      // A controller that has just started may not know a new password yet.
      if (response.code === 'CLUSTER_AUTHORIZATION_FAILED') refusal ??= response;
      problems.push(`${address}: ${response.message}`);
    }
    throwFailure(refusal);
    const why = problems.join('; ');
    const silent = options.address === undefined ? `no controller answers (${why})` : why;
    throw new QuorateError('UNREACHABLE', unresolvedNames(addresses) ?? silent);
  }

  /** Asks one controller. */
  async ask<T>(call: SingleCall<T>, address: string, timeoutMs: number): Promise<T | Failure> {
    const { askController } = await import('./ask-controller.ts');
    return askController(call, address, this.#security.channels, timeoutMs, this.#closing.signal);
  }

  followSource(): FollowSource {
    const { bootstrap, connectTimeoutMs, unreachableAfterMs, retryBackoffMs, retryBackoffMaxMs } = this.#core.options;
    return {
      tls: this.#security.channels,
      addresses: () => [...new Set([...bootstrap, ...this.#core.addresses])],
      describe: (address) => this.ask(DESCRIBE_CLUSTER, address, connectTimeoutMs),
      unreachableAfterMs,
      retryBackoffMs,
      retryBackoffMaxMs,
    };
  }

  close(): void {
    this.#closing.abort();
    this.#security.close();
    this.#loop.post({ kind: 'close' });
  }

  #run(effect: AdminEffect): void {
    switch (effect.kind) {
      case 'openLink':
        this.#open(effect.link, effect.address);
        break;
      case 'closeLink':
        this.#connections.get(effect.link)?.close();
        this.#connections.delete(effect.link);
        break;
      case 'send':
        this.#send(effect.link, effect.number, effect.request);
        break;
      case 'settle':
        this.#settle(effect.number, effect.result);
        break;
    }
  }

  /** The core knows only that no connection came about. */
  #withCause(why: Failure): Failure {
    const unresolved = why.code === 'UNREACHABLE' ? unresolvedNames(this.#core.addresses) : null;
    return unresolved === null ? why : failure('UNREACHABLE', unresolved);
  }

  #settle(number: number, result: AdminReply | Failure): void {
    const waiting = this.#waiting.get(number);
    if (waiting === undefined) return;
    this.#waiting.delete(number);
    if (isFailure(result)) waiting.promise?.reject(errorOf(withUpgradeAdvice(waiting.kind, this.#withCause(result))));
    else waiting.promise?.resolve(result as never);
    // A Map's former tables keep its deleted entries until a full garbage collection. They must not keep large replies.
    waiting.promise = null;
  }

  #open(link: LinkNumber, address: string): void {
    const events = {
      open: () => {
        if (this.#context !== null) this.#connections.get(link)?.sendContext(this.#context);
        this.#loop.post({ kind: 'linkOpen', link });
      },
      expiring: () => this.#loop.post({ kind: 'linkExpiring', link }),
      lost: (why: Failure, isForeign: boolean) => this.#loop.post(lostLink(link, why, isForeign)),
      onResult: (number: number, result: CommandResult) => this.#loop.post({ kind: 'answer', link, number, result }),
    };
    const { maxRequestBytes } = this.#core.options;
    this.#connections.set(link, new AdminConnection(address, this.#security.channels, events, maxRequestBytes));
  }

  #send(link: LinkNumber, number: number, request: AdminRequest): void {
    const connection = this.#connections.get(link);
    if (!isQuorumRequest(request)) {
      connection?.send(number, request);
      return;
    }
    const response = (result: AdminResult): void => this.#loop.post({ kind: 'answer', link, number, result });
    const call = encodedOrFailure(request.kind, () => quorumCall(request));
    if (isFailure(call)) {
      response({ kind: 'failed', failure: call, leader: null });
      return;
    }
    const sent = this.#context === null ? call.bytes : concatenated([call.bytes, this.#context]);
    void connection?.call(call.method, sent, this.#core.options.silenceTimeoutMs, (bytes) => {
      if ('failure' in bytes) {
        response({ kind: 'failed', ...lostOrRefused(request, bytes) });
        return;
      }
      const reply = readOrFailure(request.kind, () => call.read(bytes));
      response(isFailure(reply) ? { kind: 'failed', failure: reply, leader: null } : { kind: 'reply', reply });
    });
  }
}
