/**
 * The interface between commands and the system. Tests replace it, to run any command in their own process and see its
 * output.
 */

import type { BrokerClientAccess } from '../client/broker-requests.ts';
import type { NodeHost } from '../node/node-host.ts';
import type { LineOptions } from './typed-lines.ts';

export interface CliIo extends NodeHost, BrokerClientAccess {
  /** Data: standard output. */
  out(text: string): void;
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
  /** Keeps SIGQUIT, SIGUSR1 and SIGUSR2 from ending the process. Left out: the command shares its process. */
  surviveDiagnosticSignals?(): void;
  /** Version of this package. */
  readonly version: string;
}
