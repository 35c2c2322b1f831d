/**
 * As which client each broker has last registered or sent a heartbeat to this controller. The log does not have that,
 * so a controller knows it only of the brokers that it has served while it was active.
 */

import type { ProvedUser, StoredPassword } from '../../base/sasl-login.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import type { Client } from '../access/client.ts';

type Process = Pick<BrokerRegistration, 'brokerId' | 'incarnationId' | 'listeners'>;

export class BrokerClients {
  readonly #state: Pick<ReadonlyState, 'brokers'>;
  readonly #byBroker = new Map<number, Client>();
  /** The process that each of these clients has spoken for. */
  readonly #processes = new Map<number, Process>();
  /** All that a broker has ever logged in as. A request for thousands of other users need not look at each broker. */
  readonly #users = new Set<string>();

  constructor(state: Pick<ReadonlyState, 'brokers'>) {
    this.#state = state;
  }

  /** `client` null: everybody may do everything on its listener. */
  note(broker: Process, client: Client | null): void {
    this.#processes.set(broker.brokerId, broker);
    if (client?.password) this.#users.add(client.password.user);
    if (client === null) this.#byBroker.delete(broker.brokerId);
    else this.#byBroker.set(broker.brokerId, client);
  }

  /**
   * Whose password the process at these addresses has proved. null: nobody's. undefined: it has not been here yet. The
   * addresses count, because another client may have registered this id while another controller was active.
   */
  userOf(broker: Process): ProvedUser | null | undefined {
    const known = this.#processes.get(broker.brokerId);
    if (known?.incarnationId !== broker.incarnationId || addsAddress(known, broker)) return undefined;
    return this.#byBroker.get(broker.brokerId)?.provedUser ?? null;
  }

  /** Those of the registered brokers, by id. */
  known(): readonly (readonly [brokerId: number, client: Client])[] {
    return [...this.#byBroker].filter(([brokerId]) => this.#state.brokers.get(brokerId) !== undefined);
  }

  /** The passwords with which registered brokers have logged in as this user, by broker id. */
  passwordsOf(user: string): readonly (readonly [brokerId: number, password: StoredPassword])[] {
    if (!this.#users.has(user)) return [];
    return this.known().flatMap(([brokerId, { password }]) => (password?.user === user ? [[brokerId, password]] : []));
  }

  /** The password that a broker has logged in with, if its user no longer has it; otherwise null. */
  oldPasswordOf(brokerId: number): StoredPassword | null {
    const password = this.#byBroker.get(brokerId)?.password;
    return password?.isOld() === true ? password : null;
  }

  /** Whether a registered broker has logged in as this user before the password changed. */
  needsOldPassword(user: string, mechanism: string): boolean {
    return this.passwordsOf(user).some(([, password]) => password.mechanism === mechanism && password.isOld());
  }
}

export function addsAddress(before: Process, { listeners }: Process): boolean {
  return listeners.some(({ host, port }) => !before.listeners.some((old) => old.host === host && old.port === port));
}
