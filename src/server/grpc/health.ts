/** gRPC's standard health service. The service "" stands for the whole server. */
import type { ServerWritableStream } from '@grpc/grpc-js';
import { status as Status } from '@grpc/grpc-js';
import { FairLimiter } from '../../base/collections/fair-limiter.ts';
import { failure } from '../../base/error.ts';
import type { BoundUse } from '../../base/limiter.ts';
import { MAX_KEPT_REQUEST_BYTES } from '../../net/channel/options.ts';
import { type FailedCall, failedCall, presentable } from '../../net/channel/status.ts';
import { asBuffer } from '../../net/channel/stream-writer.ts';
import { healthCheckRequest, healthCheckResponse } from '../../schema/health-check.ts';
import { failureOf, refuse } from '../../schema/refuse.ts';

type Watcher = ServerWritableStream<Buffer, Buffer>;

interface Watch {
  readonly call: Watcher;
  readonly service: string;
}

export class Health {
  readonly #serving = new Map<string, boolean>();
  readonly #watches: FairLimiter<Watch>;

  constructor(services: readonly string[], maxWatchers: number) {
    this.#watches = new FairLimiter('health_watchers', maxWatchers, ({ call }) => this.#refuse(call));
    for (const service of ['', ...services]) this.#serving.set(service, true);
  }

  limitUse(): BoundUse {
    return this.#watches.use();
  }

  /** Sets whether a service (or "", the whole server) is ready, and notifies the watchers if that has changed. */
  set(service: string, serving: boolean): void {
    if (this.#serving.get(service) === serving) return;
    this.#serving.set(service, serving);
    for (const watch of this.#watches) if (watch.service === service) watch.call.write(this.#responseFor(service));
  }

  /** Reports that nothing is ready any more, so that load balancers switch to other nodes before connections close. */
  setAllNotServing(): void {
    for (const service of this.#serving.keys()) this.set(service, false);
  }

  /** The response to a request of `Check`, or the error with which that call ends. */
  responseTo(request: Buffer): Buffer | Pick<FailedCall, 'code' | 'details'> {
    try {
      const { service } = healthCheckRequest.decode(request);
      if (this.#serving.has(service)) return this.#responseFor(service);
      return { code: Status.NOT_FOUND, details: presentable(`service '${service.slice(0, 200)}' is not known`) };
    } catch (thrown) {
      return failedCall(failureOf(thrown));
    }
  }

  check(call: Watcher): void {
    const response = this.responseTo(call.request);
    if ('code' in response) call.emit('error', response);
    else {
      call.write(response);
      call.end();
    }
  }

  /** `owner`: the client's principal, or else its address. */
  watch(call: Watcher, owner: string): void {
    const { length } = call.request;
    if (length > MAX_KEPT_REQUEST_BYTES)
      refuse(`a request to watch has ${length} bytes, at most ${MAX_KEPT_REQUEST_BYTES} are allowed`);
    const { service } = healthCheckRequest.decode(call.request);
    const watch = { call, service };
    if (!this.#watches.tryAdd(owner, watch)) {
      this.#refuse(call);
      return;
    }
    call.on('cancelled', () => this.#watches.delete(watch));
    call.on('close', () => this.#watches.delete(watch));
    call.write(this.#responseFor(service));
  }

  /** Ends every watch. */
  close(): void {
    for (const { call } of this.#watches) call.end();
    this.#watches.clear();
  }

  #refuse(call: Watcher): void {
    const message = `the limit of ${this.#watches.limit} health watchers is reached`;
    call.emit('error', failedCall(failure('OVERLOADED', message)));
  }

  #responseFor(service: string): Buffer {
    const serving = this.#serving.get(service);
    const known = serving === true ? 'SERVING' : 'NOT_SERVING';
    return asBuffer(healthCheckResponse.encode({ status: serving === undefined ? 'SERVICE_UNKNOWN' : known }));
  }
}
