/** The settings of a controller that Kafka's tools can read, and its log level, which they can change. */

/** A setting in the controller's own configuration, with Kafka's name. */
export interface OwnConfig {
  readonly name: string;
  readonly value: string;
  readonly isDefault: boolean;
}

export interface OwnNode {
  readonly configs: readonly OwnConfig[];
  /** Whether ACLs can be changed by Kafka's protocol. Kafka's controllers refuse that without an authorizer. */
  readonly takesAcls: boolean;
  /** In ascending order of severity, in lower case. */
  readonly logLevels: readonly string[];
  /** null: the level cannot be read or changed. */
  logLevel(): string | null;
  /** Drops log lines below this level, until the process ends or the level is set again. null: the configured one. */
  setLogLevel(level: string | null): void;
}
