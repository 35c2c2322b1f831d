/**
 * Commands that reach a controller during an election. They wait for its end, so that clients need not poll for the
 * leader.
 */
import type { Clock } from '../../base/clock.ts';
import { sometimes } from '../../base/coverage.ts';
import type { Command } from '../../schema/commands/commands.ts';
import { CommandQueue, notController } from './command-queue.ts';
import { type Done, failed } from './pending-replies.ts';
import type { ControllerService, ReplyParts } from './ports.ts';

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
  hold(command: Command, done: Done, parts: ReplyParts | null): boolean {
    return this.#queue.offer({ command, deadlineMs: this.#clock.monotonicMs() + TIMEOUT_MS, done, parts });
  }

  /**
   * Submits all commands again when the election is over. Until then it refuses those that have waited for too long.
   */
  run(isOver: boolean, service: Pick<ControllerService, 'submit'>): void {
    for (let next = this.#queue.peek(); next !== undefined; next = this.#queue.peek()) {
      if (!isOver && next.deadlineMs > this.#clock.monotonicMs()) return;
      this.#queue.take();
      sometimes(isOver ? 'driver: command held until a leader was known' : 'driver: election outlasted a command');
      if (isOver) service.submit(next.command, next.done, undefined, next.parts ?? undefined);
      else next.done(failed(notController(null)));
    }
  }
}
