/**
 * Works out Kafka's limits for connections from a node's file and from the metadata. One that is not set is infinite.
 *
 * 1. A stored config of the node counts before the default of the cluster, and that before the file.
 * 2. A stored value that Kafka's controller would not apply is not used.
 */
import {
  ADDRESS_OVERRIDES,
  ADDRESS_RATE,
  keyOfListener,
  limitOf,
  MAX_CONNECTIONS,
  MAX_CREATION_RATE,
  MAX_PER_ADDRESS,
  parseOverrides,
} from '../../base/settings/connection-keys.ts';
import type { FileConnectionLimits } from '../../config/config.ts';
import type { EntityQuotas } from '../../metadata/entity-tables.ts';
import { canonicalHost } from '../../metadata/security/host-pattern.ts';

export const NO_LIMIT: number = Number.POSITIVE_INFINITY;

/** A limit for each address. */
export interface AddressLimit {
  readonly byDefault: number;
  readonly byHost: ReadonlyMap<string, number>;
}

/** The limits of one listener, or of all together. */
export interface SharedLimits {
  readonly connections: number;
  /** New connections per second. */
  readonly rate: number;
}

export interface ConnectionLimits {
  readonly perAddress: AddressLimit;
  readonly ratePerAddress: AddressLimit;
  readonly total: SharedLimits;
  readonly byListener: ReadonlyMap<string, SharedLimits>;
}

export interface LimitSources {
  readonly file: FileConnectionLimits;
  /** The configs of the node, and then the defaults of the cluster. */
  readonly stored: readonly ReadonlyMap<string, string>[];
  readonly quotas: Iterable<EntityQuotas>;
  readonly listeners: readonly string[];
}

const ANY_ADDRESS: AddressLimit = { byDefault: NO_LIMIT, byHost: new Map() };
const NOT_SHARED: SharedLimits = { connections: NO_LIMIT, rate: NO_LIMIT };
export const NO_LIMITS: ConnectionLimits = {
  perAddress: ANY_ADDRESS,
  ratePerAddress: ANY_ADDRESS,
  total: NOT_SHARED,
  byListener: new Map(),
};

/** `before`: the limits so far. Their list of addresses stays if the new one allows nobody, as in Kafka. */
export function connectionLimits(sources: LimitSources, before: ConnectionLimits): ConnectionLimits {
  const { file, quotas, listeners } = sources;
  return {
    perAddress: perAddressOf(sources) ?? before.perAddress,
    ratePerAddress: file.ignored.includes(ADDRESS_RATE) ? ANY_ADDRESS : ratesOf(quotas),
    total: sharedOf(sources, (key) => key),
    byListener: new Map(listeners.map((name) => [name, sharedOf(sources, (key) => keyOfListener(name, key))])),
  };
}

function storedValues({ file, stored }: LimitSources, key: string): readonly string[] {
  return file.ignored.includes(key) ? [] : stored.flatMap((values) => values.get(key) ?? []);
}

function numberOf(sources: LimitSources, key: string, minStored: number): number {
  const stored = storedValues(sources, key).flatMap((text) => limitOf(text, minStored) ?? []);
  return stored[0] ?? limitOf(sources.file.values[key]) ?? NO_LIMIT;
}

function sharedOf(sources: LimitSources, keyOf: (key: string) => string): SharedLimits {
  // Kafka accepts 0 only from the file (invariant 2).
  return {
    connections: numberOf(sources, keyOf(MAX_CONNECTIONS), 1),
    rate: numberOf(sources, keyOf(MAX_CREATION_RATE), 1),
  };
}

/** null: the limit is 0, and has no overrides. */
function perAddressOf(sources: LimitSources): AddressLimit | null {
  const byDefault = numberOf(sources, MAX_PER_ADDRESS, 0);
  const text = storedValues(sources, ADDRESS_OVERRIDES)[0] ?? sources.file.values[ADDRESS_OVERRIDES] ?? '';
  const byHost = parseOverrides(text).counts;
  return byDefault === 0 && byHost.size === 0 ? null : { byDefault, byHost };
}

function ratesOf(quotas: Iterable<EntityQuotas>): AddressLimit {
  let byDefault = NO_LIMIT;
  const byHost = new Map<string, number>();
  for (const { entity, values } of quotas) {
    const [rate, part] = [values.get(ADDRESS_RATE), entity[0]];
    if (rate === undefined || part?.type !== 'ip') continue;
    if (part.name === null) byDefault = Math.trunc(rate);
    else byHost.set(part.name, Math.trunc(rate));
  }
  return { byDefault, byHost };
}

export function hasAnyLimit({ perAddress, ratePerAddress, total, byListener }: ConnectionLimits): boolean {
  return (
    [perAddress, ratePerAddress].some(({ byDefault, byHost }) => byDefault < NO_LIMIT || byHost.size > 0) ||
    [total, ...byListener.values()].some(({ connections, rate }) => connections < NO_LIMIT || rate < NO_LIMIT)
  );
}

/** The names and addresses that have a limit of their own. */
export function hostsOf({ perAddress, ratePerAddress }: ConnectionLimits): readonly string[] {
  return [...perAddress.byHost.keys(), ...ratePerAddress.byHost.keys()];
}

/** Replaces each host by its address, and leaves out those without one. */
export function withAddresses(
  limits: ConnectionLimits,
  addressesOf: (host: string) => readonly string[],
): ConnectionLimits {
  const resolved = ({ byDefault, byHost }: AddressLimit): AddressLimit => {
    const byAddress = new Map<string, number>();
    for (const [host, limit] of byHost) {
      const addresses = addressesOf(host);
      // Kafka takes only one address of a name, and Java prefers IPv4.
      const address = addresses.find((each) => !each.includes(':')) ?? addresses[0];
      if (address !== undefined) byAddress.set(address, limit);
    }
    return { byDefault, byHost: byAddress };
  };
  return { ...limits, perAddress: resolved(limits.perAddress), ratePerAddress: resolved(limits.ratePerAddress) };
}

/** The one spelling of an address: without a zone, and in IPv4 if it is only mapped to IPv6. */
export function canonicalAddress(address: string): string {
  if (!address.includes(':')) return address;
  // This is how a port on all interfaces reports every IPv4 client.
  if (address.startsWith('::ffff:') && address.includes('.')) return address.slice('::ffff:'.length);
  return canonicalHost(address.replace(/%.*$/, ''));
}
