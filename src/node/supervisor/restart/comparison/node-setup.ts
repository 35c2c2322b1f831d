/**
 * How a node is set up, as plain data. It has secrets, so it only travels through a pipe to the node's own child. That
 * may be another release: change `PROTOCOL` in `restart-check.ts` with these types.
 */
import type { NamedPassword } from '../../../../base/sasl.ts';
import type { Address } from '../../../../config/address.ts';
import type { CertificateFiles } from '../../../../config/config.ts';
import type { TlsContext } from '../../../../net/tls/tls-context.ts';

export type Values = Readonly<Record<string, string>>;

export interface NodeSetup {
  /** Left out by release 0.9.0 and earlier ones, whose defaults allow more (`upgrade-rules.ts`). */
  readonly isClosedByDefault?: true;
  readonly nodeId: number;
  readonly roles: string;
  /** The settings as they are written. */
  readonly written: Values;
  /** The keys of a Kafka file, with placeholders replaced. */
  readonly values: Values;
  /** Directories are without links. */
  readonly metadataDir: string;
  /** Only the check of release 0.9.0 reads them, before a rollback. */
  readonly logDirs: readonly string[];
  readonly backupDir: string | null;
  /** The names of the files in Kafka's `libs`; null: KAFKA_HOME is not used. */
  readonly jars: readonly string[] | null;
  readonly http: Address | null;
  /** host:port at which it looks for the controllers. */
  readonly controllers: readonly string[];
  readonly listeners: readonly ListenerSetup[];
  readonly superUsers: readonly string[];
}

export interface ListenerSetup {
  readonly name: string;
  /** `brokers`: the inter-broker listener. Clients may use it too. */
  readonly serves: 'controllers' | 'brokers' | 'clients';
  /** null: the node only connects to such listeners. */
  readonly bound: Address | null;
  readonly advertised: Address | null;
  /** Kafka's name, such as SASL_SSL. */
  readonly protocol: string;
  readonly needsCertificate: boolean;
  /** null: it has no TLS, or only Java can read the stores. */
  readonly tls: Stores | null;
  /** Why the stores cannot be read; null: they can, or there are none. */
  readonly tlsProblem: string | null;
  /** The keys that keep Kafka from opening it: a store's wrong type, or a missing login module. */
  readonly faultyKeys: readonly string[];
  readonly mechanisms: readonly string[];
  /** The users that it accepts by PLAIN. */
  readonly users: readonly NamedPassword[];
  /** How this node logs in at the same listener of others; null: not by SASL. */
  readonly login: { readonly mechanism: string; readonly user: NamedPassword | null } | null;
  /** Who this node is there; null: it does not connect, or that is not known. */
  readonly principal: { readonly name: string; readonly isSuper: boolean } | null;
}

/** The certificates are PEM. */
export interface Stores {
  readonly files: CertificateFiles;
  readonly own: string;
  readonly trusted: string;
  /** With the private key. Release 0.7.0 and earlier ones do not send it. */
  readonly context?: TlsContext;
}

/** What a rule knows beside the two setups. */
export interface Circumstances {
  /** 0: it is not known. */
  readonly brokerCount: number;
  /** host:port of the voters, as the log has them. Empty for a node without a controller. */
  readonly voters: readonly string[];
}

/** What a rule has against a change. */
export interface Objection {
  /** `never`: it cannot be rolled. `risky`: the operator must accept it. */
  readonly kind: 'never' | 'risky' | 'warning';
  /** The setting, without the prefix of a listener. */
  readonly key: string;
  /** What would happen, and the safe procedure. */
  readonly text: string;
}

/** The listeners that both setups have, the old one first. */
export function keptListeners(old: NodeSetup, next: NodeSetup): readonly (readonly [ListenerSetup, ListenerSetup])[] {
  return old.listeners.flatMap((before) => {
    const after = next.listeners.find(({ name }) => name === before.name);
    return after === undefined ? [] : [[before, after] as const];
  });
}

export function never(key: string, what: string, procedure: string): Objection {
  return { kind: 'never', key, text: `${what}. ${procedure}` };
}

export function risky(key: string, what: string, procedure: string): Objection {
  return { kind: 'risky', key, text: `${what}. ${procedure}` };
}
