/** gRPC's standard health service. The service "" stands for the whole server. */
import type { ServerWritableStream } from '@grpc/grpc-js';
import { status as Status } from '@grpc/grpc-js';
import { QuorateError } from '../../base/error.ts';
import { type BoundUse, Limiter } from '../../base/limiter.ts';
import { MAX_KEPT_REQUEST_BYTES } from '../../net/channel/options.ts';
import { type FailedCall, failedCall, presentable } from '../../net/channel/status.ts';
import { asBuffer } from '../../net/channel/stream-writer.ts';
import { healthCheckRequest, healthCheckResponse } from '../../schema/health-check.ts';
import { failureOf, refuse } from '../../schema/refuse.ts';

type Watcher = ServerWritableStream<Buffer, Buffer>;

export class Health {
  readonly #serving = new Map<string, boolean>();
  readonly #watchers = new Map<Watcher, string>();
  readonly #limiter: Limiter;

  constructor(services: readonly string[], maxWatchers: number) {
    this.#limiter = new Limiter('health_watchers', maxWatchers);
    for (const service of ['', ...services]) this.#serving.set(service, true);
  }

  limitUse(): BoundUse {
    return this.#limiter.use(this.#watchers.size);
  }

  /** Sets whether a service (or "", the whole server) is ready, and notifies the watchers if that has changed. */
  set(service: string, serving: boolean): void {
    if (this.#serving.get(service) === serving) return;
    this.#serving.set(service, serving);
    for (const [watcher, watched] of this.#watchers) {
      if (watched === service) watcher.write(this.#responseFor(service));
    }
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

  watch(call: Watcher): void {
    if (!this.#limiter.tryAdmit(this.#watchers.size))
      throw new QuorateError('OVERLOADED', `the limit of ${this.#limiter.limit} health watchers is reached`);
    const { length } = call.request;
    if (length > MAX_KEPT_REQUEST_BYTES)
      refuse(`a request to watch has ${length} bytes, at most ${MAX_KEPT_REQUEST_BYTES} are allowed`);
    const { service } = healthCheckRequest.decode(call.request);
    this.#watchers.set(call, service);
    call.on('cancelled', () => this.#watchers.delete(call));
    call.on('close', () => this.#watchers.delete(call));
    call.write(this.#responseFor(service));
  }

  /** Ends every watch. */
  close(): void {
    for (const watcher of this.#watchers.keys()) watcher.end();
    this.#watchers.clear();
  }

  #responseFor(service: string): Buffer {
    const serving = this.#serving.get(service);
    const known = serving === true ? 'SERVING' : 'NOT_SERVING';
    return asBuffer(healthCheckResponse.encode({ status: serving === undefined ? 'SERVICE_UNKNOWN' : known }));
  }
}
