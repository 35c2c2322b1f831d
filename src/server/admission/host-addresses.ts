/** Keeps the addresses of some hosts, so that no connection waits for a look-up. It looks up one name at a time. */
import { isIP } from 'node:net';
import { messageOf } from '../../base/error.ts';
import type { Names } from '../../net/channel/name-lookups.ts';
import { canonicalAddress } from './connection-limits.ts';

export interface HostEvents {
  /** A name has other addresses now. */
  readonly changed: () => void;
  /** The first look-up of a name has failed. */
  readonly failed: (problem: string) => void;
}

export class HostAddresses {
  readonly #names: Names;
  readonly #events: HostEvents;
  /** null: its first look-up has not ended. */
  #byName = new Map<string, readonly string[] | null>();
  readonly #due = new Set<string>();
  #isLookingUp = false;

  constructor(names: Names, events: HostEvents) {
    this.#names = names;
    this.#events = events;
  }

  /** Whether each name has been looked up, with or without success. */
  get isComplete(): boolean {
    return ![...this.#byName.values()].includes(null);
  }

  /** Empty if none is known. */
  addressesOf(host: string): readonly string[] {
    return isIP(host) === 0 ? (this.#byName.get(host) ?? []) : [canonicalAddress(host)];
  }

  /** Looks up the new names among these hosts, and forgets all others. */
  keepOnly(hosts: readonly string[]): void {
    const names = hosts.filter((host) => isIP(host) === 0);
    this.#byName = new Map(names.map((name) => [name, this.#byName.get(name) ?? null]));
    this.#lookUp((addresses) => addresses === null);
  }

  lookUpAll(): void {
    this.#lookUp(() => true);
  }

  lookUpUnknown(): void {
    this.#lookUp((addresses) => addresses?.length === 0);
  }

  #lookUp(isDue: (addresses: readonly string[] | null) => boolean): void {
    for (const [name, addresses] of this.#byName) if (isDue(addresses)) this.#due.add(name);
    if (!this.#isLookingUp) void this.#lookUpDue();
  }

  async #lookUpDue(): Promise<void> {
    this.#isLookingUp = true;
    for (const name of this.#due) {
      if (this.#byName.has(name)) await this.#lookUpOne(name);
      this.#due.delete(name);
    }
    this.#isLookingUp = false;
  }

  async #lookUpOne(name: string): Promise<void> {
    const found = await this.#names.addressesOf(name).catch((thrown: unknown) => {
      const known = this.#byName.get(name);
      if (known === null) this.#events.failed(messageOf(thrown));
      return known ?? [];
    });
    const [before, addresses] = [this.#byName.get(name), found.map(canonicalAddress)];
    if (before === undefined || before?.join() === addresses.join()) return;
    this.#byName.set(name, addresses);
    this.#events.changed();
  }
}
