/**
 * Commands that reach a controller during an election. They wait for its end, so that clients need not poll for the
 * leader.
 */
import type { Clock } from '../../base/clock.ts';
import { sometimes } from '../../base/coverage.ts';
import { CommandQueue, notController, type Submitted } from './command-queue.ts';
import { failed } from './pending-replies.ts';

/** Most elections take less. */
const TIMEOUT_MS = 200;

export class HeldCommands {
  readonly #clock: Clock;
  readonly #queue: CommandQueue;

  constructor(clock: Clock, maxWaitingCommands: number) {
    this.#clock = clock;
    this.#queue = new CommandQueue(maxWaitingCommands);
  }

  get nextDeadlineMs(): number {
    return this.#queue.nextDeadlineMs;
  }

  /** False: too many wait already. */
  hold({ command, client, done, parts }: Submitted): boolean {
    return this.#queue.offer({ command, client, deadlineMs: this.#clock.monotonicMs() + TIMEOUT_MS, done, parts });
  }

  /**
   * Submits all commands again when the election is over. Until then it refuses those that have waited for too long.
   */
  run(isOver: boolean, submit: (command: Submitted) => void): void {
    for (let next = this.#queue.peek(); next !== undefined; next = this.#queue.peek()) {
      if (!isOver && next.deadlineMs > this.#clock.monotonicMs()) return;
      this.#queue.take();
      sometimes(isOver ? 'driver: command held until a leader was known' : 'driver: election outlasted a command');
      if (isOver) submit(next);
      else next.done(failed(notController(null)));
    }
  }
}
