/**
 * Registered brokers by id, and the owner of each directory id. A registration is a value: changes replace it.
 *
 * Invariants:
 * 1. A directory id belongs to at most one registration.
 * 2. `usable` and `active` match the registrations (they are cached between changes, because placement needs them for
 *    every new topic).
 */
import type { Uuid } from '../base/uuid.ts';
import type { RegisteredBroker } from './records.ts';

/** The feature that native brokers register with. Kafka brokers do not have it. */
export const NATIVE_BROKER_FEATURE = 'quorate.native';

/** A registered broker, as the metadata has it now. */
export interface BrokerRegistration extends RegisteredBroker {
  /** The offset of the RegisterBroker record itself. A broker is unfenced only once it has applied this record. */
  readonly registrationOffset: number;
}

export type InactiveReason = 'unregistered' | 'fenced' | 'shutting-down';

/** null: the broker is active. */
export function whyInactive(
  broker: Pick<BrokerRegistration, 'fenced' | 'inControlledShutdown'> | undefined,
): InactiveReason | null {
  if (broker === undefined) return 'unregistered';
  if (broker.fenced) return 'fenced';
  return broker.inControlledShutdown ? 'shutting-down' : null;
}

/** Whether the broker's directories allow new replicas. */
export function acceptsNewReplicas({
  logDirs,
  cordonedLogDirs,
}: Pick<BrokerRegistration, 'logDirs' | 'cordonedLogDirs'>): boolean {
  return logDirs.length === 0 || logDirs.some((directory) => !cordonedLogDirs.includes(directory));
}

/** The protocol between this broker and the controller. */
export function brokerKindOf(registration: Pick<BrokerRegistration, 'features'>): 'native' | 'kafka' {
  return registration.features.some((feature) => feature.name === NATIVE_BROKER_FEATURE) ? 'native' : 'kafka';
}

/** Read access to the brokers, live or frozen. */
export type BrokersView = Pick<BrokerTable, 'size' | 'get' | 'all' | 'clusterKind'>;

export class BrokerTable {
  #registrations = new Map<number, BrokerRegistration>();
  readonly #directoryOwners = new Map<Uuid, number>();
  #sorted: readonly BrokerRegistration[] | null = null;
  #usable: readonly BrokerRegistration[] | null = null;
  #active: readonly BrokerRegistration[] | null = null;

  get size(): number {
    return this.#registrations.size;
  }

  get(brokerId: number): BrokerRegistration | undefined {
    return this.#registrations.get(brokerId);
  }

  /** In ascending order of id. */
  all(): readonly BrokerRegistration[] {
    this.#sorted ??= [...this.#registrations.values()].sort((a, b) => a.brokerId - b.brokerId);
    return this.#sorted;
  }

  /** Whether the broker is registered, not fenced and not in controlled shutdown. */
  isActive(brokerId: number): boolean {
    return whyInactive(this.#registrations.get(brokerId)) === null;
  }

  /**
   * Brokers for new replicas, by id: not in controlled shutdown, and not with all directories cordoned. Fenced ones are
   * included.
   */
  usable(): readonly BrokerRegistration[] {
    this.#usable ??= this.all().filter((broker) => !broker.inControlledShutdown && acceptsNewReplicas(broker));
    return this.#usable;
  }

  /** The active brokers, by id. */
  active(): readonly BrokerRegistration[] {
    this.#active ??= this.all().filter((broker) => whyInactive(broker) === null);
    return this.#active;
  }

  /** The broker that registered this directory as online. */
  ownerOf(directory: Uuid): number | undefined {
    return this.#directoryOwners.get(directory);
  }

  /** The kind of the cluster's brokers; null while none is registered. */
  clusterKind(): 'native' | 'kafka' | null {
    for (const registration of this.#registrations.values()) return brokerKindOf(registration);
    return null;
  }

  /** Adds or replaces a registration. */
  put(registration: BrokerRegistration): void {
    this.#dropDirectories(registration.brokerId);
    this.#registrations.set(registration.brokerId, registration);
    for (const directory of registration.logDirs) this.#directoryOwners.set(directory, registration.brokerId);
    this.#forgetDerived();
  }

  remove(brokerId: number): void {
    this.#dropDirectories(brokerId);
    this.#registrations.delete(brokerId);
    this.#forgetDerived();
  }

  /** A view that does not change with later writes. */
  freeze(): BrokersView {
    const copy = new BrokerTable();
    copy.#registrations = new Map(this.#registrations);
    return copy;
  }

  #dropDirectories(brokerId: number): void {
    for (const directory of this.#registrations.get(brokerId)?.logDirs ?? []) this.#directoryOwners.delete(directory);
  }

  #forgetDerived(): void {
    this.#sorted = null;
    this.#usable = null;
    this.#active = null;
  }
}
