/**
 * The interface between commands and the system. Tests replace it, to run any command in their own process and see its
 * output.
 */
import type { LogLevel } from '../base/log.ts';
import type { Random } from '../base/random.ts';
import type { ServingProbe } from '../client/is-serving.ts';
import type { BrokerThread } from '../server/brokers/broker-thread.ts';
import type { VoterQuery, VoterResponse } from '../server/join/stand-in/ask-voters.ts';
import type { StandInOptions } from '../server/join/stand-in/start-stand-in.ts';
import type { NodeLogger } from '../server/node/logger.ts';
import type { RunningController as NodeController, StartOptions } from '../server/node/start-controller.ts';
import type { Admin, OpenAdminOptions } from './connection/admin.ts';
import type { LineOptions } from './typed-lines.ts';

export interface CliIo {
  /** Data: standard output. */
  out(text: string): void;
  /** Everything else: standard error. */
  err(text: string): void;
  /** Asks the user at the terminal a question; null: there is no terminal. */
  readonly ask: ((prompt: string) => Promise<string>) | null;
  /** Changes that cannot be undone must be confirmed, even by scripts: QUORATE_CONFIRM is `always`. */
  readonly mustConfirm: boolean;
  /** Width of the terminal in characters; null: standard output is not a terminal. */
  columns(): number | null;
  /** The lines that the user types, or that come from a pipe. */
  readLines(options: LineOptions): AsyncIterable<string>;
  /** The output goes to a terminal, and the user has not turned off colours. */
  readonly color: boolean;
  readonly random: Random;
  /** Version of this package. */
  readonly version: string;
  /** Wall clock, milliseconds since 1970: to show how old something is. */
  wallMs(): number;
  /** Monotonic clock, milliseconds: to measure how long something takes. */
  monotonicMs(): number;
  /** Waits for `ms`, or until `over` is aborted. */
  pause(ms: number, over?: AbortSignal): Promise<void>;
  openAdmin(options: OpenAdminOptions): Promise<Admin>;
  /** Sends requests to Kafka's brokers. It does not keep the process alive. */
  openBrokers(): Promise<Pick<BrokerThread, 'ask'>>;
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
  /** Asks Kafka's controllers whether they accept this node. */
  askVoters(query: VoterQuery): Promise<readonly VoterResponse[]>;
  /**
   * Aborted when the user stops the program (Ctrl-C, SIGTERM, SIGHUP without nohup). A second signal ends the process
   * at once.
   */
  readonly interrupted: AbortSignal;
}

/** The parts that commands need of a controller in this process. */
export type RunningController = Pick<
  NodeController,
  'address' | 'cutOff' | 'isReady' | 'haveAllVotersJoined' | 'noteBrokerEnded' | 'registrationOf' | 'stop' | 'stopped'
>;
