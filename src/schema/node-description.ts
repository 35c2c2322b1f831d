/** What a node with a controller says about its own setup. */
import { bool, nodeId, optional, repeated, string } from './fields.ts';
import { type LimitUse, limitUse } from './machine-limits.ts';
import { message } from './message.ts';

/** A setting that a node runs with. */
export interface NodeSetting {
  readonly name: string;
  /** A placeholder if it may be a secret. */
  readonly value: string;
}

/** How a port of a controller is protected. */
export interface PortProtection {
  /** The name of a listener at this port. */
  readonly listener: string;
  readonly isEncrypted: boolean;
  /** Clients need a certificate or a password. */
  readonly needsLogin: boolean;
}

/** The setup of a running node. It contains no secrets. */
export interface NodeDescription {
  readonly nodeId: number;
  /** The release of Quorate. */
  readonly release: string;
  /** The releases of the system and of Node, the processors and the memory, for people. */
  readonly platform: string;
  readonly runsAsRoot: boolean;
  /** The controller's settings that have a value, with defaults, by paths such as `timers.fetchTimeoutMs`. */
  readonly settings: readonly NodeSetting[];
  /** The file of its Kafka broker; empty: the node runs none. */
  readonly brokerSettings: readonly NodeSetting[];
  readonly ports: readonly PortProtection[];
  /** The directories of the controller and the broker. */
  readonly dataDirs: readonly string[];
  /** The limits of its machine, at the last measurement. */
  readonly limits: readonly LimitUse[];
  /** Why it cannot always disconnect the clients of its broker; null: it can, or runs no broker. */
  readonly disconnectProblem: string | null;
  /** Its newest log lines in JSON, oldest first; empty unless they were requested. */
  readonly logLines: readonly string[];
}

export interface NodeQuery {
  /** Also returns the newest log lines. */
  readonly includeLog: boolean;
}

export type DescribeNode = (query: NodeQuery) => Promise<NodeDescription>;

export const nodeQuery = message<NodeQuery>({ includeLog: [1, bool] });

const settings = repeated(message<NodeSetting>({ name: [1, string], value: [2, string] }));

export const nodeDescription = message<NodeDescription>({
  nodeId: [1, nodeId],
  release: [2, string],
  platform: [3, string],
  runsAsRoot: [4, bool],
  settings: [5, settings],
  brokerSettings: [6, settings],
  ports: [
    7,
    repeated(message<PortProtection>({ listener: [1, string], isEncrypted: [2, bool], needsLogin: [3, bool] })),
  ],
  dataDirs: [8, repeated(string)],
  limits: [9, repeated(limitUse)],
  disconnectProblem: [10, optional(string)],
  logLines: [11, repeated(string)],
});
