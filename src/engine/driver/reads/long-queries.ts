/**
 * Queries to the active controller whose responses take more than one step. They are answered one at a time, between
 * other work.
 */
import type { Failure } from '../../../base/error.ts';
import type { ReadReply } from '../../../controller/query-steps.ts';
import type { ReadCommand } from '../../../schema/commands/commands.ts';
import { CommandQueue, type WaitingCommand } from '../command-queue.ts';
import type { RunningQuery } from './running-query.ts';

type Query = WaitingCommand<ReadCommand>;

export class LongQueries extends CommandQueue<ReadCommand> {
  readonly #begin: (query: Query) => RunningQuery;
  /** The response to the first query; null: it has not begun. */
  #running: RunningQuery | null = null;

  constructor(maxWaiting: number, begin: (query: Query) => RunningQuery) {
    super(maxWaiting);
    this.#begin = begin;
  }

  /** Takes one step; false: there is nothing to do now. `mayBegin`: no transaction is open. */
  step(mayBegin: boolean, onResult: (query: Query, result: ReadReply | Failure) => void): boolean {
    const query = this.peek();
    if (query === undefined || (this.#running === null && !mayBegin)) return false;
    this.#running ??= this.#begin(query);
    const result = this.#running.step();
    if (result === null) return true;
    this.take();
    onResult(query, result);
    return true;
  }

  /** A response ends when its query leaves the queue, also after a timeout or with the leadership. */
  override take(): Query | undefined {
    this.#running?.end();
    this.#running = null;
    return super.take();
  }
}
