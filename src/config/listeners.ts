/** Works out which addresses a controller binds, where others reach it, and which files protect its listeners. */
import { resolve } from 'node:path';
import { withPath } from '../base/file-reference.ts';
import type { Endpoint } from '../raft/membership/voters.ts';
import { type Address, addressText, isWildcardHost, parseAddress } from './address.ts';
import { type CertificateFiles, type ListenerSecurity, QUORATE, type SecurityConfig } from './config.ts';

/** Addresses as written, by listener name. */
export type ListenerAddresses = Readonly<Record<string, string>>;

export interface Listener {
  readonly name: string;
  /** The name in the file. It differs from `name` if another listener also serves as QUORATE. */
  readonly writtenAs: string;
  readonly bound: Address;
  /** The address for others; null: it binds all interfaces, and no address is advertised. */
  readonly reached: Address | null;
}

/**
 * QUORATE is first, then the others as written. If the file has no listener QUORATE, the first listener also serves as
 * QUORATE, because Kafka's files have only one address for each controller.
 */
export function listenersOf(listeners: ListenerAddresses, advertised: ListenerAddresses): readonly Listener[] {
  const written = Object.entries(listeners).flatMap(([name, text]) => {
    const bound = parseAddress(text);
    return bound === null ? [] : [{ name, writtenAs: name, bound }];
  });
  const main = written.find(({ name }) => name === QUORATE) ?? written[0];
  if (main === undefined) return [];
  const all = [{ ...main, name: QUORATE }, ...written.filter(({ name }) => name !== QUORATE)];
  const advertisedAddress = (name: string): Address | null => parseAddress(advertised[name] ?? '');
  return all.map((listener): Listener => {
    const { name, writtenAs, bound } = listener;
    const own = advertisedAddress(name) ?? advertisedAddress(writtenAs);
    if (own !== null || !isWildcardHost(bound.host)) return { ...listener, reached: own ?? bound };
    // Another listener on the same port may have an advertised address.
    const twin = all.find(
      (other) => addressText(other.bound) === addressText(bound) && advertisedAddress(other.name) !== null,
    );
    return { ...listener, reached: twin === undefined ? null : advertisedAddress(twin.name) };
  });
}

/** The address that each listener binds, or the one where others reach it. */
export function endpointsOf(listeners: readonly Listener[], which: 'bound' | 'reached'): readonly Endpoint[] {
  return listeners.map(({ name, bound, reached }) => ({ name, ...(which === 'bound' ? bound : (reached ?? bound)) }));
}

/** The addresses for Quorate's own clients, as `host:port`. */
export function quorateAddresses(endpoints: readonly Endpoint[]): string[] {
  return endpoints.filter(({ name }) => name === QUORATE).map(addressText);
}

/** The name that Kafka brokers use: the first one other than QUORATE, or else QUORATE. */
export function kafkaListenerName(endpoints: readonly Endpoint[]): string {
  return endpoints.find(({ name }) => name !== QUORATE)?.name ?? QUORATE;
}

/** The section `security` with the mapping rules of a port. Of the names of its listeners, the first counts. */
export function securityAt(security: SecurityConfig, [name = QUORATE]: readonly string[]): SecurityConfig {
  return { ...security, principalRules: security.rulesByListener?.[name] ?? security.principalRules };
}

/** Changes the protection of each listener. */
export function mapListeners(
  security: SecurityConfig,
  change: (listener: ListenerSecurity) => ListenerSecurity,
): SecurityConfig {
  const changed = Object.entries(security.listeners).map(([name, listener]) => [name, change(listener)] as const);
  return { ...security, listeners: { QUORATE: change(security.listeners.QUORATE), ...Object.fromEntries(changed) } };
}

/** Changes the name of each file that is given. */
export function mapFiles<T extends CertificateFiles>(files: T, change: (file: string) => string): T {
  const changed = (file: string | null): string | null => (file === null ? null : change(file));
  const { certificateFile, keyFile, caFile } = files;
  return { ...files, certificateFile: changed(certificateFile), keyFile: changed(keyFile), caFile: changed(caFile) };
}

/** Makes the paths absolute. `base` is the directory for relative ones. */
export function withPaths<T extends CertificateFiles>(files: T, base: string): T {
  return mapFiles(files, (file) => withPath(file, (path) => resolve(base, path)));
}
