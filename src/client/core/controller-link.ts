/**
 * Finds the active controller and keeps the connection to it. One link at a time leads to one address. A link is
 * *confirmed* once the active controller has answered a command on it.
 *
 * Owns: the known addresses, the newest hint, the backoff, the number of the open link.
 * Invariants:
 * 1. At most one link is open, and its number was never used before.
 * 2. An address is tried at once only after a new hint, at most twice in a row. All other attempts wait a random time
 *    that doubles with every round over the known addresses, so that a client without a controller does not cause load.
 * 3. A hint from an older epoch than one already seen is ignored: a former leader may still claim to lead.
 * 4. A node that knows no active controller is asked a few more times before the link is closed: it will probably know
 *    one soon, and new connections of all clients would only slow the election down.
 */
import { assert } from '../../base/assert.ts';
import { sometimes } from '../../base/coverage.ts';
import type { Failure } from '../../base/error.ts';
import type { Random } from '../../base/random.ts';
import { addressText } from '../../config/address.ts';
import type { LeaderAddress } from '../../schema/descriptions.ts';

/** Receives effects, so that a part of a core can add its kinds to the list of the whole core. */
export interface EffectSink<T> {
  push(...effects: readonly T[]): unknown;
}

/** Identifies a connection. Numbers increase, so that late events of a closed link are recognised. */
export type LinkNumber = number & { readonly __brand: 'LinkNumber' };

export type LinkEffect =
  /** Connects to `address` (`host:port`). Report `linkLost` if that fails or the connection breaks. */
  | { readonly kind: 'openLink'; readonly link: LinkNumber; readonly address: string }
  /** Closes the connection and everything on it. No more events may follow. */
  | { readonly kind: 'closeLink'; readonly link: LinkNumber };

/** The events for the end of a link. */
export type LostLink =
  /** The connection broke or could not be opened. */
  | { readonly kind: 'linkLost'; readonly link: LinkNumber; readonly reason: string }
  /** Connecting cannot work there with this client's settings. Nothing that was sent on the link was read. */
  | { readonly kind: 'linkForeign'; readonly link: LinkNumber; readonly failure: Failure }
  /** The controller refuses this client. Nothing that was sent on the link was read. */
  | { readonly kind: 'linkRefused'; readonly link: LinkNumber; readonly failure: Failure };

/** The event for the end of a connection: a controller that refuses the client is not lost. */
export function lostLink(link: LinkNumber, why: Failure, isForeign: boolean): LostLink {
  if (isForeign) return { kind: 'linkForeign', link, failure: why };
  if (why.code === 'CLUSTER_AUTHORIZATION_FAILED') return { kind: 'linkRefused', link, failure: why };
  return { kind: 'linkLost', link, reason: why.message };
}

export interface LinkTimes {
  /** The backoff of the first round; it doubles with each. Milliseconds. */
  readonly retryBackoffMs: number;
  /** The longest backoff. Milliseconds. */
  readonly retryBackoffMaxMs: number;
}

/** The longest pause after the backoff has doubled the given number of times. */
export function longestBackoffMs({ retryBackoffMs, retryBackoffMaxMs }: LinkTimes, doublings: number): number {
  return Math.min(retryBackoffMs * 2 ** Math.min(doublings, 20), retryBackoffMaxMs);
}

/** Half of the longest pause, plus a random time up to the other half. */
export function randomBackoffMs(times: LinkTimes, doublings: number, random: Random): number {
  const halfMs = longestBackoffMs(times, doublings) / 2;
  return halfMs + random.nextInt(Math.floor(halfMs) + 1);
}

type LinkState =
  | { readonly kind: 'idle' }
  | { readonly kind: 'waiting'; readonly address: string; readonly atMs: number }
  | { readonly kind: 'open'; readonly link: LinkNumber; readonly address: string; readonly confirmed: boolean };

/** Number of hints that are followed at once before the backoff applies to them too (invariant 2). */
const QUICK_HINTS = 2;
/** How often a node that knows no controller is asked again on the same link (invariant 4). */
const STAYS = 4;
/** Number of addresses that are kept from hints, in addition to the configured ones. */
const MAX_LEARNED = 32;
/** Clients that lose the same controller reconnect at random times within this period. */
const SPREAD_MS = 20;

export class ControllerLink {
  readonly #bootstrap: readonly string[];
  readonly #random: Random;
  readonly #times: LinkTimes;
  readonly #learned = new Set<string>();
  #state: LinkState = { kind: 'idle' };
  #lastLink = 0;
  /** Attempts since the active controller last answered. */
  #attempts = 0;
  #quickHints = 0;
  /** How often the node on the open link was asked again. */
  #stays = 0;
  /** Addresses not yet tried in this round. */
  #round: string[] = [];
  #hint: { readonly address: string; readonly epoch: number } | null = null;

  constructor(bootstrap: readonly string[], random: Random, times: LinkTimes) {
    assert(bootstrap.length > 0, 'a client needs at least one bootstrap address');
    this.#bootstrap = [...new Set(bootstrap)];
    this.#random = random;
    this.#times = times;
  }

  /** The open link, or null. */
  get open(): LinkNumber | null {
    return this.#state.kind === 'open' ? this.#state.link : null;
  }

  /** The open link if the active controller has answered on it, or null. */
  get confirmed(): LinkNumber | null {
    return this.#state.kind === 'open' && this.#state.confirmed ? this.#state.link : null;
  }

  /** The address of the open link, or null. */
  get address(): string | null {
    return this.#state.kind === 'open' ? this.#state.address : null;
  }

  get nextDeadlineMs(): number {
    return this.#state.kind === 'waiting' ? this.#state.atMs : Number.POSITIVE_INFINITY;
  }

  /** Every address this client would try. */
  get addresses(): readonly string[] {
    return [...new Set([...this.#bootstrap, ...this.#learned])];
  }

  /** Starts looking for the active controller, unless that is already happening. */
  want(nowMs: number, out: EffectSink<LinkEffect>): void {
    if (this.#state.kind === 'idle') this.#retry(null, nowMs);
    this.tick(nowMs, out);
  }

  /** Opens the link if it is due. Returns whether it did. */
  tick(nowMs: number, out: EffectSink<LinkEffect>): boolean {
    if (this.#state.kind !== 'waiting' || nowMs < this.#state.atMs) return false;
    const { address } = this.#state;
    const link = ++this.#lastLink as LinkNumber;
    this.#state = { kind: 'open', link, address, confirmed: false };
    this.#stays = 0;
    out.push({ kind: 'openLink', link, address });
    return true;
  }

  /** The active controller answered on the open link. Returns whether that is new. */
  confirm(link: LinkNumber): boolean {
    if (this.#state.kind !== 'open' || this.#state.link !== link || this.#state.confirmed) return false;
    this.#state = { ...this.#state, confirmed: true };
    this.#attempts = 0;
    this.#quickHints = 0;
    this.#stays = 0;
    this.#round = [];
    return true;
  }

  /** The link broke, or was closed after a silence. Late events of an older link are ignored. */
  lost(link: LinkNumber, nowMs: number, out: EffectSink<LinkEffect>): boolean {
    if (this.#state.kind !== 'open' || this.#state.link !== link) return false;
    const { address, confirmed } = this.#state;
    out.push({ kind: 'closeLink', link });
    if (this.#hint?.address === address) this.#hint = null;
    this.#retry(address, nowMs, confirmed);
    return true;
  }

  /**
   * The node on the open link knows no active controller. Returns the pause before it is asked again; null: ask another
   * node.
   */
  stay(link: LinkNumber): number | null {
    if (this.#state.kind !== 'open' || this.#state.link !== link || this.#stays >= STAYS) return null;
    sometimes('client: waits where no active controller is known');
    this.#stays++;
    this.#state = { ...this.#state, confirmed: false };
    return this.#backoffMs();
  }

  /** The node on the open link is not the active controller, and may name another one. */
  redirect(link: LinkNumber, leader: LeaderAddress | null, nowMs: number, out: EffectSink<LinkEffect>): boolean {
    if (this.#state.kind !== 'open' || this.#state.link !== link) return false;
    const { address } = this.#state;
    out.push({ kind: 'closeLink', link });
    this.#learn(leader);
    const hint = this.#hint;
    if (hint !== null && hint.address !== address && this.#quickHints < QUICK_HINTS) {
      sometimes('client: redirected to the active controller');
      this.#quickHints++;
      this.#attempts++;
      this.#state = { kind: 'waiting', address: hint.address, atMs: nowMs };
    } else {
      this.#retry(address, nowMs);
    }
    return true;
  }

  /** Closes the link and stops looking. */
  close(out: EffectSink<LinkEffect>): void {
    if (this.#state.kind === 'open') out.push({ kind: 'closeLink', link: this.#state.link });
    this.#state = { kind: 'idle' };
  }

  #learn(leader: LeaderAddress | null): void {
    const endpoint = leader?.endpoints.find(({ name }) => name === 'QUORATE') ?? leader?.endpoints[0];
    if (leader === null || endpoint === undefined) return;
    if (this.#hint !== null && leader.epoch < this.#hint.epoch) {
      sometimes('client: hint of an old epoch ignored');
      return;
    }
    const address = addressText(endpoint);
    this.#hint = { address, epoch: leader.epoch };
    if (this.#bootstrap.includes(address)) return;
    this.#learned.delete(address);
    this.#learned.add(address);
    for (const oldest of this.#learned) {
      if (this.#learned.size <= MAX_LEARNED) break;
      this.#learned.delete(oldest);
    }
  }

  #retry(failed: string | null, nowMs: number, wasConfirmed = false): void {
    const address = this.#pick(failed);
    let waitMs = 0;
    if (wasConfirmed) {
      this.#attempts = 0;
      this.#quickHints = 0;
      waitMs = this.#random.nextInt(SPREAD_MS + 1);
    } else if (this.#attempts > 0) {
      waitMs = this.#backoffMs();
    }
    this.#attempts++;
    this.#state = { kind: 'waiting', address, atMs: nowMs + waitMs };
  }

  /** Doubles with every round over the addresses. */
  #backoffMs(): number {
    const rounds = Math.floor(Math.max(0, this.#attempts - 1) / this.addresses.length);
    return randomBackoffMs(this.#times, rounds, this.#random);
  }

  /**
   * A random address that was not tried in this round. The one that failed last is chosen only if there is no other.
   */
  #pick(failed: string | null): string {
    if (this.#round.length === 0) this.#round = [...this.addresses];
    const others = this.#round.filter((address) => address !== failed);
    const choices = others.length > 0 ? others : this.addresses.filter((address) => address !== failed);
    const address = choices[this.#random.nextInt(Math.max(choices.length, 1))] ?? failed ?? '';
    this.#round = this.#round.filter((other) => other !== address && other !== failed);
    assert(address !== '', 'controller-link invariant 1: there is always an address to try');
    return address;
  }
}
