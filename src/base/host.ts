import type { Random } from './random.ts';

/** What the work of a command needs of its process. Tests replace it. */
export interface Host {
  /** Writes one line of a note or a warning for the user, which ends with its line break: standard error. */
  err(text: string): void;
  readonly random: Random;
  /** Wall clock, milliseconds since 1970: to show how old something is. */
  wallMs(): number;
  /** Monotonic clock, milliseconds: to measure how long something takes. */
  monotonicMs(): number;
  /** Waits for `ms`, or until `over` is aborted. */
  pause(ms: number, over?: AbortSignal): Promise<void>;
  /**
   * Aborted when the user stops the program (Ctrl-C, SIGTERM, SIGHUP without nohup). A further Ctrl-C ends the process
   * at once.
   */
  readonly interrupted: AbortSignal;
}
