/**
 * The connections of followers and clients to the brokers. One that is reset comes back at once, unless its broker
 * takes no new connections. Then it stays away until that fault has ended.
 */
import type { Truth } from './truth.ts';

/** Stands for all clients, in place of a broker's id. */
export const CLIENTS = 0;

export class BrokerConnections {
  readonly #truth: Truth;
  /** By broker: who has lost its connection to it; `all`: everybody. */
  readonly #lost = new Map<number, ReadonlySet<number> | 'all'>();

  constructor(truth: Truth) {
    this.#truth = truth;
  }

  exists(fromId: number, toId: number): boolean {
    const lost = this.#lost.get(toId);
    return lost !== 'all' && lost?.has(fromId) !== true;
  }

  reset(fromId: number, toId: number): void {
    const lost = this.#lost.get(toId) ?? [];
    if (lost !== 'all' && this.#truth.has(toId, 'noNewConnections')) this.#lost.set(toId, new Set([...lost, fromId]));
  }

  resetAllTo(toId: number): void {
    if (this.#truth.has(toId, 'noNewConnections')) this.#lost.set(toId, 'all');
  }

  /** The broker takes new connections again. */
  noteRepair(brokerId: number): void {
    this.#lost.delete(brokerId);
  }
}
