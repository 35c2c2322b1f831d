/**
 * Looks up the addresses of other machines with the system's resolver. A look-up cannot be cancelled, and if the name
 * server does not answer it blocks one of Node's few threads for many seconds. So:
 *
 * 1. There is one look-up at a time for each name, shared by all callers: one that hangs blocks one thread, not all of
 *    them.
 * 2. If a response is late, or the name service fails, the last response is used.
 * 3. IP addresses need no look-up.
 */
import { lookup } from 'node:dns/promises';
import { isIP, type LookupFunction } from 'node:net';
import { setTimeout as after } from 'node:timers/promises';
import { BoundedMap } from '../../base/collections/bounded-map.ts';
import { messageOf, QuorateError, systemCodeOf } from '../../base/error.ts';

/** All addresses of a name, in the system's order. Rejects with the system's error. */
export type AskSystem = (name: string) => Promise<readonly string[]>;

export interface NameLookupOptions {
  /** After this time the last response is used, milliseconds (default 20): less than a reconnect may take. */
  readonly timeoutMs?: number;
  /** Number of names that are looked up at once (default 256); further ones are refused. As many responses are kept. */
  readonly maxNames?: number;
}

export class NameLookups {
  readonly #ask: AskSystem;
  readonly #timeoutMs: number;
  readonly #maxNames: number;
  readonly #underWay = new Map<string, Promise<readonly string[]>>();
  /** The last answers. */
  readonly #known: BoundedMap<string, readonly string[]>;
  /** Why the last look-up has failed. It counts only for a name that has never had an address. */
  readonly #failed: BoundedMap<string, string>;

  constructor(ask: AskSystem = askSystem, { timeoutMs = 20, maxNames = 256 }: NameLookupOptions = {}) {
    this.#ask = ask;
    this.#timeoutMs = timeoutMs;
    this.#maxNames = maxNames;
    this.#known = new BoundedMap(maxNames);
    this.#failed = new BoundedMap(maxNames);
  }

  /**
   * Resolves with at least one address. Rejects with UNREACHABLE and the reason if there is none, with OVERLOADED if
   * too many names wait.
   */
  addressesOf(host: string): Promise<readonly string[]> {
    if (isIP(host) !== 0) return Promise.resolve([host]);
    const addresses = this.#underWay.get(host) ?? this.#begin(host);
    const known = this.#known.get(host);
    return known === undefined ? addresses : Promise.race([addresses, after(this.#timeoutMs, known, { ref: false })]);
  }

  /** Why a name that was asked for has never had an address; null: it has had one, or was not asked for. */
  problemOf(host: string): string | null {
    if (this.#known.get(host) !== undefined) return null;
    return this.#failed.get(host) ?? (this.#underWay.has(host) ? isLookedUp(host) : null);
  }

  #begin(host: string): Promise<readonly string[]> {
    if (this.#underWay.size >= this.#maxNames) {
      const why = `${this.#maxNames} name lookups are in progress already`;
      return Promise.reject(new QuorateError('OVERLOADED', `cannot look up ${host}: ${why}`));
    }
    const addresses = this.#lookUpOnce(host);
    // Prevents an unhandled rejection if the callers no longer wait.
    addresses.catch(() => {});
    this.#underWay.set(host, addresses);
    return addresses;
  }

  async #lookUpOnce(host: string): Promise<readonly string[]> {
    try {
      const addresses = await this.#ask(host);
      this.#known.set(host, addresses);
      return addresses;
    } catch (thrown) {
      const code = systemCodeOf(thrown);
      const known = this.#known.get(host);
      if (code === 'EAI_AGAIN' && known !== undefined) return known;
      const why = whyNone(host, code, thrown);
      this.#failed.set(host, why);
      throw new QuorateError('UNREACHABLE', why);
    } finally {
      this.#underWay.delete(host);
    }
  }
}

/** Gives the addresses of a host. */
export type Names = Pick<NameLookups, 'addressesOf'>;

/** The problem to report while a name is looked up. */
export function isLookedUp(host: string): string {
  return `the lookup of ${host} has not returned`;
}

/** Shared by all connections of this process, like its threads. */
export const nameLookups: NameLookups = new NameLookups();

/** The option `lookup` of a socket that tries all addresses of a name. */
export const lookUpForSocket: LookupFunction = (host, _options, done) => {
  nameLookups.addressesOf(host).then(
    (addresses) =>
      done(
        null,
        addresses.map((address) => ({ address, family: isIP(address) })),
      ),
    (error: Error) => done(error, []),
  );
};

async function askSystem(name: string): Promise<readonly string[]> {
  return (await lookup(name, { all: true })).map(({ address }) => address);
}

function whyNone(host: string, code: unknown, thrown: unknown): string {
  if (code === 'ENOTFOUND') return `the host name ${host} cannot be resolved; check the name and the DNS configuration`;
  return code === 'EAI_AGAIN' ? isLookedUp(host) : `the name ${host} has no address (${messageOf(thrown)})`;
}
