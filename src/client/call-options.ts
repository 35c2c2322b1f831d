/** Options of single calls. */
import type { Consistency, Query } from '../schema/commands/commands.ts';

/** The options that all requests have. */
export interface ExecuteOptions {
  /** How long this command may take. Milliseconds. Default: the client's `timeoutMs`. */
  readonly timeoutMs?: number;
}

/** Options of methods that change something. */
export interface ChangeOptions extends ExecuteOptions {
  /** Check everything, change nothing. */
  readonly validateOnly?: boolean;
}

/** Options of methods that only read. */
export interface ReadOptions extends ExecuteOptions {
  /**
   * `linearizable` (default): the result shows every change that was acknowledged before the call. `local`: the first
   * controller that can be connected to answers from its own state, which may be old. That works without a leader, and
   * `readFrom` in the reply says which controller it was and how far it had applied the log.
   */
  readonly consistency?: Consistency;
}

/** The same option as a field of commands. */
export function queryOptionsOf({ consistency }: ReadOptions): Query {
  return consistency === undefined ? {} : { consistency };
}
