import type { Host } from '../base/host.ts';
import type { LogLevel } from '../base/log.ts';
import type { AdminAccess } from '../client/admin.ts';
import type { ServingProbe } from '../client/is-serving.ts';
import type { VoterAccess } from '../migration/stand-in/ask-voters.ts';
import type { StandInOptions } from '../migration/stand-in/start-stand-in.ts';
import type { NodeLogger } from '../server/runtime/logger.ts';
import type { RunningController as NodeController, StartOptions } from '../server/runtime/start-controller.ts';

/** What a node needs of its process, and the connections that it opens. Tests replace it. */
export interface NodeHost extends Host, AdminAccess, VoterAccess {
  /** The program and its arguments. Left out: the node shares its process, and cannot restart it. */
  readonly argv?: readonly string[];
  /** Lets the command that has started this node with `-daemon` return. */
  reportStarted?(): void;
  /** Whether one controller serves. Throws UNREACHABLE when it does not answer. */
  isServing(prompt: ServingProbe): Promise<boolean>;
  /** A logger for a node that runs in this process. */
  openLogger(node: { readonly nodeId: number; readonly log: { readonly level: LogLevel } }): Promise<NodeLogger>;
  /**
   * Reads messages of the parent process from standard input: `onLine` gets each line, `gone` is called once when the
   * parent has ended.
   */
  onParent(parent: { gone(): void; onLine(line: string): void }): void;
  startController(options: StartOptions): Promise<RunningController>;
  /** Starts a stand-in for Kafka's controller, which later becomes a controller. */
  startStandIn(options: StandInOptions): Promise<RunningController>;
}

/** The parts that commands need of a controller in this process. */
export type RunningController = Pick<
  NodeController,
  | 'address'
  | 'cutOff'
  | 'isReady'
  | 'haveAllVotersJoined'
  | 'noteBrokerEnded'
  | 'registrationOf'
  | 'reportAccess'
  | 'stop'
  | 'stopped'
>;
