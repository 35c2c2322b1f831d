/**
 * Gives grpc-js the addresses for a channel. Its own resolver treats hosts called `dns`, `unix` or `ipv4` as something
 * else, and looks names up again for each channel. So all our channels have their own scheme and use this resolver.
 */
import { type ChannelOptions, experimental, status as Status } from '@grpc/grpc-js';
import { messageOf } from '../../base/error.ts';
import { isLookedUp, type NameLookups } from './name-lookups.ts';

/** The target of a channel is `quorate:host:port`. */
export const SCHEME = 'quorate';
/** The channel option with the {@link Way}. */
export const WAY = 'quorate.way';

/** How one channel finds its address and opens its connection. */
export interface Way {
  readonly names: NameLookups;
  /** Aborts connections that are being opened. */
  readonly signal: AbortSignal;
  /** Why there is no address, or none yet; null: there is no such problem. */
  lastError: string | null;
}

class NameResolver implements experimental.Resolver {
  readonly #address: experimental.HostPort;
  readonly #listener: experimental.ResolverListener;
  readonly #way: Way;
  /** A new symbol for each resolution, so that outdated responses are ignored; null: none was requested yet. */
  #wanted: symbol | null = null;

  constructor(target: experimental.GrpcUri, listener: experimental.ResolverListener, options: ChannelOptions) {
    const address = experimental.splitHostPort(target.path);
    if (address === null) throw new TypeError(`${target.path} is not an address`);
    this.#address = address;
    this.#listener = listener;
    this.#way = options[WAY] as Way;
  }

  static getDefaultAuthority(target: experimental.GrpcUri): string {
    return target.path;
  }

  /** Resolves once: after a broken connection, a new channel is created. */
  updateResolution(): void {
    if (this.#wanted !== null) return;
    const wanted = Symbol();
    this.#wanted = wanted;
    const { host, port = 443 } = this.#address;
    const notify = (result: Parameters<experimental.ResolverListener>[0]): void => {
      if (this.#wanted === wanted) this.#listener(result, {}, null, '');
    };
    this.#way.lastError = isLookedUp(host);
    this.#way.names.addressesOf(host).then(
      (hosts) => {
        this.#way.lastError = null;
        notify(experimental.statusOrFromValue(hosts.map((one) => this.#endpoint(one, port))));
      },
      (error: unknown) => {
        const details = messageOf(error);
        this.#way.lastError = details;
        notify(experimental.statusOrFromError({ code: Status.UNAVAILABLE, details }));
      },
    );
  }

  destroy(): void {
    this.#wanted = null;
  }

  /** grpc-js passes these options to Node's socket unchanged, with the signal. */
  #endpoint(host: string, port: number): experimental.Endpoint {
    const address = { host, port, signal: this.#way.signal };
    return { addresses: [address] };
  }
}

experimental.registerResolver(SCHEME, NameResolver);
