/** The checked configuration: frozen, complete, with all defaults. */

import type { NodeId } from '../base/ids.ts';
import type { LogLevel } from '../base/log.ts';
import type { Role } from '../base/roles.ts';
import type { NamedPassword, SaslMechanism, SaslUser } from '../base/sasl.ts';
import type { JavaTls } from '../base/tls/java-tls.ts';
import type { Endpoint } from '../raft/membership/voters.ts';
import type { Address } from './address.ts';
import type { Values } from './settings.ts';

/** The file that is read if no other one is named. */
export const DEFAULT_CONFIG_FILE = './cluster.yaml';
/** The environment variable with the default addresses for the command line. */
export const BOOTSTRAP_SERVER = 'QUORATE_BOOTSTRAP_SERVER';

/** The sections that a cluster and each of its nodes have. `settings.ts` explains their numbers and switches. */
export interface Sections {
  readonly quorum: {
    /** An observer asks to become a voter when it has caught up, unless an operator removed it. */
    readonly autoJoin: boolean;
  };
  /** Defaults for new topics, and rules for all topics. */
  readonly defaults: Values<'defaults'>;
  /** Times in milliseconds. */
  readonly timers: Values<'timers'>;
  /** Limits of everything that could grow, in bytes or items. */
  readonly limits: Values<'limits'>;
  /** Rules for all clients. Unlike Kafka's policy classes, they need no Java. */
  readonly policies: Values<'policies'> & {
    /** A regular expression that the whole name of a new topic must match; null: any name. */
    readonly topicNamePattern: string | null;
    /** Names of settings that no client may change. */
    readonly fixedSettings: readonly string[];
    /** Names of topics that no client may delete or empty. Each may end with a star. */
    readonly protectedTopics: readonly string[];
  };
  /** Whether and when the controller moves replicas by itself. */
  readonly healing: Values<'healing'>;
  readonly sickBrokers: Values<'sickBrokers'>;
  readonly backup: Values<'backup'> & {
    /** Where the controllers save backups on a schedule, as an absolute path; null: they save none. */
    readonly dir: string | null;
  };
  readonly groups: GroupRanges;
  /** Sizes of the metadata log, when to take snapshots, and the level of the process's log lines. */
  readonly log: Values<'log'> & { readonly level: LogLevel };
  readonly metrics: MetricsConfig;
  readonly console: Values<'console'> & {
    /** Further names under which the console is opened. One that begins with `*.` stands for all below that domain. */
    readonly hostNames: readonly string[];
  };
  readonly security: SecurityConfig;
}

/** The configuration of a whole cluster, from cluster.yaml or from one node's Kafka .properties file. */
export interface Config extends Sections {
  /** The file name as the user gave it, for messages. */
  readonly file: string;
  /** The cluster id, if the file contains it. Formatted directories always have it. */
  readonly clusterId: string | null;
  /** The node that a .properties file belongs to (`node.id`); null for cluster.yaml. */
  readonly nodeId: NodeId | null;
  /** The id of this process's controller, if its environment gives one and the file does not. */
  readonly ownNodeId: NodeId | null;
  /** Sorted by id. At least one, except for a .properties file that names none. */
  readonly controllers: readonly ControllerConfig[];
  /** More addresses at which to ask for the controllers (`controller.quorum.bootstrap.servers`). */
  readonly bootstrapServers: readonly Address[];
  /** The values of `--override`, if there are any, for reading the file again. Secret: never logged or printed. */
  readonly overrides?: readonly string[];
  /** Only for a Kafka file. It replaces no placeholder, so it starts no provider. */
  readonly hasKafkaKey?: (key: string) => boolean;
  /** Only for a Kafka file: the value of a key; null: it is not set, or only Java can read it. */
  readonly kafkaValue?: (key: string) => string | null;
  /** Only for a Kafka file. */
  readonly unobeyedSettings?: UnobeyedSettings;
  /** Left out: the file names none. They are read late, so that a wrong placeholder does not prevent a start. */
  readonly reporters?: () => readonly MetricsReporter[];
  /** Only for a Kafka file without a broker: Kafka's keys as they are written, without secrets. */
  readonly kafkaConfigs?: Readonly<Record<string, string>>;
  /** Only for a Kafka file: all its values as plug-ins get them. A function keeps secrets out of copies. */
  readonly kafkaOriginals?: () => Readonly<Record<string, string>>;
  /** Only for a Kafka file: a listener with the stores that are stored for it. Throws INVALID_ARGUMENT. */
  readonly withStoredStores?: (listener: StoredListener) => ListenerSecurity;
  /** The Java classes that check new topics and changes of configs. Left out: there are none. */
  readonly policyClasses?: { readonly topic?: string; readonly configs?: string };
  /** Only for a Kafka file that limits connections. */
  readonly connectionLimits?: FileConnectionLimits;
}

/** What a Kafka file says about the limits for connections. */
export interface FileConnectionLimits {
  /** By Kafka's key, as they are written. */
  readonly values: Readonly<Record<string, string>>;
  /** Those in `quorate.ignored.keys`. Their stored values are not used either. */
  readonly ignored: readonly string[];
}

/** A class of `metric.reporters`, or of `kafka.metrics.reporters`, whose classes read Yammer's registry. */
export interface MetricsReporter {
  readonly className: string;
  readonly isYammer: boolean;
}

/** One controller of the cluster. */
export interface ControllerConfig {
  readonly id: NodeId;
  /** The directory of its metadata log, as an absolute path; null: unknown (another node in a .properties file). */
  readonly dir: string | null;
  /** The address of the console, metrics and probes; null: they are not served. */
  readonly http: Address | null;
  /** The addresses that it binds, by name. One is named {@link QUORATE}. Several names may share an address. */
  readonly listeners: readonly Endpoint[];
  /** The addresses for others: `advertised` where it is given, or else the bound address of the listener. */
  readonly endpoints: readonly Endpoint[];
}

/** Allowed ranges for the settings of groups, like Kafka's `group.*`. Milliseconds. */
export type GroupRanges = Values<'groups'>;

export const METRICS_COMPAT = ['none', 'strimzi'] as const;

/** Settings of `/metrics`. */
export interface MetricsConfig {
  /** `strimzi`: add metrics with the names of Kafka's controllers, for Strimzi's dashboards and alerts. */
  readonly compat: (typeof METRICS_COMPAT)[number];
}

/**
 * The listener that other controllers, native brokers and the command line use. Every controller has an endpoint with
 * this name. The names of other endpoints can be chosen freely; Kafka brokers use them to find a controller.
 */
export const QUORATE = 'QUORATE';

export const LISTENER_PROTOCOLS = ['plaintext', 'tls', 'mtls'] as const;
export type ListenerProtocol = (typeof LISTENER_PROTOCOLS)[number];

/** PEM files, as absolute paths. In a listener's files, `{nodeId}` stands for the node's id. */
export interface CertificateFiles {
  readonly certificateFile: string | null;
  readonly keyFile: string | null;
  /** Secret: never logged or printed. */
  readonly keyPassword: string | null;
  readonly caFile: string | null;
  /** Only for a Kafka file. */
  readonly java?: JavaTls | undefined;
}

/** The protection of a listener, and the certificate that its node presents to other listeners. */
export interface ListenerSecurity extends CertificateFiles {
  readonly protocol: ListenerProtocol;
  /** Whether those who connect to this listener require its certificate to name the host. */
  readonly checkHostName: boolean;
  /** Logins; null: none. */
  readonly sasl: SaslConfig | null;
}

/** A listener of a Kafka file, and the configs for its stores in the cluster's metadata. */
export interface StoredListener {
  /** Its name in the file. */
  readonly name: string;
  /** What the file says. */
  readonly security: ListenerSecurity;
  readonly stored: ReadonlyMap<string, string>;
}

export function asksForCertificate({ protocol, sasl }: ListenerSecurity): boolean {
  return protocol === 'mtls' || sasl?.needsCertificate === true;
}

/** The logins of a listener, as in Kafka (SASL). */
export interface SaslConfig {
  /** The mechanisms that the controller checks by itself. Without `java` there is at least one. */
  readonly mechanisms: readonly SaslMechanism[];
  /**
   * The user as which this controller logs in to others. The listener accepts it too, by that mechanism only. null:
   * there are no others, it logs in by Java, or nodes do not use this listener.
   */
  readonly controller: SaslUser | null;
  /** Users for PLAIN. Users for SCRAM are in the cluster's metadata. */
  readonly users: readonly NamedPassword[];
  /** Only for a Kafka file: a client needs a trusted certificate before it may log in. */
  readonly needsCertificate?: true | undefined;
  /** Only for a Kafka file: by mechanism, what replaces `timers.maxReauthMs` here. */
  readonly maxReauthMs?: Readonly<Record<string, number>> | undefined;
  /** Only for a Kafka file: the logins that Kafka's classes check. */
  readonly java?: JavaMechanisms | undefined;
}

/** The mechanisms of a listener that need Java. */
export interface JavaMechanisms {
  /** The listener's name in the file. */
  readonly listener: string;
  readonly mechanisms: readonly string[];
  /** The one by which the nodes log in; null: none of them. */
  readonly ofNodes: string | null;
}

/** Certificate and login of the command-line tools. */
export interface ClientSecurityConfig extends CertificateFiles {
  readonly sasl: SaslUser | null;
}

/** Converts the subject of a certificate into a name. */
export interface PrincipalRule {
  /** A regular expression that the whole subject must match, such as `CN=x,OU=y,O=z`. */
  readonly subject: string;
  /** The name; `$1` stands for the first group of the expression. */
  readonly name: string;
  /** Converts the letters of the name. */
  readonly letterCase?: (typeof LETTER_CASES)[number] | undefined;
  /** Only for `ssl.principal.mapping.rules`: `subject` and `name` then mean what they mean in Kafka. */
  readonly kafka?: KafkaRuleState | undefined;
}

export interface KafkaRuleState {
  /** Why this rule, or another one of the same key, cannot be used. */
  readonly problem?: string | undefined;
  /** In spite of the problem, voters keep the names that earlier releases gave them. */
  readonly keepsVoters?: boolean | undefined;
  /** The key has no rules that Kafka could use, and this one stands in their place. */
  readonly isGuess?: boolean | undefined;
}

export const LETTER_CASES = ['lower', 'upper'] as const;

/** How rights are granted: by `roles` (with mtls or sasl), or by the ACLs in the cluster's metadata. */
export const AUTHORIZERS = ['roles', 'acls'] as const;
export type Authorizer = (typeof AUTHORIZERS)[number];

export interface SecurityConfig {
  /** By name. Listeners without an entry have the protection of QUORATE. */
  readonly listeners: { readonly QUORATE: ListenerSecurity; readonly [name: string]: ListenerSecurity };
  /** For command-line tools that use this configuration. */
  readonly client: ClientSecurityConfig;
  /**
   * The principals with each role, as `User:name`. `*` stands for any text. For brokers, `{brokerId}` stands for the id
   * of the only broker that the principal may act for.
   */
  readonly roles: Readonly<Record<Role, readonly string[]>>;
  /** The first matching rule gives the name. Without any rules, the common name is used. */
  readonly principalRules: readonly PrincipalRule[];
  /** Only for a Kafka file: what replaces `principalRules` on the listeners whose rules come from another key. */
  readonly rulesByListener?: Readonly<Record<string, readonly PrincipalRule[]>> | undefined;
  /** Rules then see a subject only as Java writes it. */
  readonly isKafkaFile?: boolean;
  /** The principal of clients that a listener does not authenticate: `Type:name`. */
  readonly anonymousPrincipal: string;
  /** Principals that have every role. */
  readonly superUsers: readonly string[];
  readonly authorizer: Authorizer;
  /**
   * The key for signing delegation tokens, the same for all brokers and controllers. Secret: never logged or printed.
   * null: there are no tokens.
   */
  readonly tokenSecretKey: string | null;
  /** With `acls`: every client may do everything to a resource without ACLs. */
  readonly allowEveryoneIfNoAclFound: boolean;
  /** Only for a Kafka file whose authorizer or principal builder must run in Java. */
  readonly plugins?: AccessPluginsConfig | undefined;
}

export interface AccessPluginsConfig {
  /** The class that decides in place of the built-in ACLs; null: none. */
  readonly authorizer: string | null;
  /** All listeners of the controller. */
  readonly listeners: readonly PluginListener[];
}

/** A listener, in Kafka's terms. */
export interface PluginListener {
  readonly name: string;
  /** Such as `SASL_SSL`. */
  readonly protocol: string;
  /** A class; null: principals have Kafka's usual names and format. */
  readonly principalBuilder: string | null;
}

/** Keys whose values are secret, at any depth of a configuration or a log line. */
export const SECRET_KEYS: readonly string[] = ['keyPassword', 'password', 'tokenSecretKey', 'overrides'];

/**
 * An address that a node binds. The port of QUORATE speaks gRPC and Kafka's protocol. Others are only for Kafka
 * brokers.
 */
export interface PortConfig extends Address {
  /** The listeners with this address. */
  readonly names: readonly string[];
  readonly security: ListenerSecurity;
}

/** The configuration of one node, taken from a {@link Config}. */
export interface NodeConfig extends Sections {
  readonly file: string;
  readonly clusterId: string | null;
  readonly nodeId: NodeId;
  /** Absolute path. */
  readonly dir: string;
  /** The addresses that this node binds, each once. The one of QUORATE is first. */
  readonly ports: readonly PortConfig[];
  /** The address of the console, metrics and probes, with the protection of QUORATE; null: they are not served. */
  readonly http: Address | null;
  /**
   * The names and addresses under which others reach this node. It publishes them in the log. QUORATE is among them.
   */
  readonly endpoints: readonly Endpoint[];
  /** The endpoint that Kafka brokers use: the first one of `controller.listener.names` in their files. */
  readonly kafkaListenerName: string;
  /** All controllers in the file, including this node. They are the first voters, and later help to find each other. */
  readonly controllers: readonly { readonly id: NodeId; readonly endpoints: readonly Endpoint[] }[];
  /** More addresses at which to look for controllers. */
  readonly bootstrapServers: readonly Address[];
  /** The values of `--override`, if there are any. Secret: never logged or printed. */
  readonly overrides?: readonly string[];
  /** Only for a Kafka file. It replaces no placeholder, so it starts no provider. */
  readonly hasKafkaKey?: (key: string) => boolean;
  /** Only for a Kafka file: the value of a key; null: it is not set, or only Java can read it. */
  readonly kafkaValue?: (key: string) => string | null;
  /** Only for a Kafka file. */
  readonly unobeyedSettings?: UnobeyedSettings;
  /** Left out: the file names none. They are read late, so that a wrong placeholder does not prevent a start. */
  readonly reporters?: () => readonly MetricsReporter[];
  /** Only for a Kafka file without a broker: Kafka's keys as they are written, without secrets. */
  readonly kafkaConfigs?: Readonly<Record<string, string>>;
  /** Only for a Kafka file: all its values as plug-ins get them. A function keeps secrets out of copies. */
  readonly kafkaOriginals?: () => Readonly<Record<string, string>>;
  /** Only for a Kafka file: a listener with the stores that are stored for it. Throws INVALID_ARGUMENT. */
  readonly withStoredStores?: (listener: StoredListener) => ListenerSecurity;
  /** The Java classes that check new topics and changes of configs. Left out: there are none. */
  readonly policyClasses?: { readonly topic?: string; readonly configs?: string };
  /** Only for a Kafka file that limits connections. */
  readonly connectionLimits?: FileConnectionLimits;
}

/**
 * Returns a line for each setting by which Kafka's controller would keep clients out, and Quorate's does not.
 * `javaOptions`: those of a running Kafka, in place of the ones in this process's variables.
 */
export type UnobeyedSettings = (javaOptions?: readonly string[]) => readonly string[];
