/** Questions to the active controller whose answers take more than one step. They are answered one at a time, between other work. */
import type { Failure } from '../../../base/error.ts';
import type { Answer } from '../../../controller/answer-steps.ts';
import type { ReadCommand } from '../../../schema/commands/commands.ts';
import { CommandQueue, type WaitingCommand } from '../command-queue.ts';
import type { LongAnswer } from './long-answer.ts';

type Question = WaitingCommand<ReadCommand>;

export class LongQuestions extends CommandQueue<ReadCommand> {
  readonly #begin: (question: Question) => LongAnswer;
  /** The answer to the first question; null: it has not begun. */
  #answer: LongAnswer | null = null;

  constructor(maxWaiting: number, begin: (question: Question) => LongAnswer) {
    super(maxWaiting);
    this.#begin = begin;
  }

  /** Takes one step; false: there is nothing to do now. `mayBegin`: no transaction is open. */
  step(mayBegin: boolean, answered: (question: Question, result: Answer | Failure) => void): boolean {
    const question = this.peek();
    if (question === undefined || (this.#answer === null && !mayBegin)) return false;
    this.#answer ??= this.#begin(question);
    const result = this.#answer.step();
    if (result === null) return true;
    this.take();
    answered(question, result);
    return true;
  }

  /** An answer ends when its question leaves the queue, also after a timeout or with the leadership. */
  override take(): Question | undefined {
    this.#answer?.end();
    this.#answer = null;
    return super.take();
  }
}
