/**
 * As which client each broker has last registered or sent a heartbeat to this controller. The log does not have that,
 * so a controller knows it only of the brokers that it has served while it was active.
 */

import type { StoredPassword } from '../../base/sasl-login.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import type { Client } from '../access/client.ts';

export class BrokerClients {
  readonly #state: Pick<ReadonlyState, 'brokers'>;
  readonly #byBroker = new Map<number, Client>();

  constructor(state: Pick<ReadonlyState, 'brokers'>) {
    this.#state = state;
  }

  /** `client` null: everybody may do everything on its listener. */
  note(brokerId: number, client: Client | null): void {
    if (client === null) this.#byBroker.delete(brokerId);
    else this.#byBroker.set(brokerId, client);
  }

  /** Those of the registered brokers, by id. */
  known(): readonly (readonly [brokerId: number, client: Client])[] {
    return [...this.#byBroker].filter(([brokerId]) => this.#state.brokers.get(brokerId) !== undefined);
  }

  /** The password that a broker has logged in with, if its user no longer has it; otherwise null. */
  oldPasswordOf(brokerId: number): StoredPassword | null {
    const password = this.#byBroker.get(brokerId)?.password;
    return password?.isOld() === true ? password : null;
  }

  /** Whether a registered broker has logged in as this user before the password changed. */
  needsOldPassword(user: string, mechanism: string): boolean {
    return this.known().some(([brokerId]) => {
      const old = this.oldPasswordOf(brokerId);
      return old?.user === user && old.mechanism === mechanism;
    });
  }
}
