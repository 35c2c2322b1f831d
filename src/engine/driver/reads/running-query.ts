/**
 * Answers queries in steps. A short response is made at once from the newest state. A long one is made from a frozen
 * state between other work, and sent part by part to the client's connection, so that it is never in memory as a whole.
 */
import type { Failure } from '../../../base/error.ts';
import type { GuardedController } from '../../../controller/access/guarded-controller.ts';
import type { Now } from '../../../controller/outcome.ts';
import { joinReplies, type QuerySteps, type ReadReply } from '../../../controller/query-steps.ts';
import type { MetadataState } from '../../../metadata/metadata-state.ts';
import type { FrozenState } from '../../../metadata/state-view.ts';
import type { ReadCommand } from '../../../schema/commands/commands.ts';
import type { Submitted } from '../command-queue.ts';
import type { ReplyParts } from '../ports.ts';

/** Number of steps for a response that is made at once: a few milliseconds. */
const SHORT = 4;

export type Query = Omit<Submitted<ReadCommand>, 'done'>;

/** The response, if a few steps are enough for it; null: it is a long one. */
export function runShortQuery(
  controller: Pick<GuardedController, 'ask'>,
  { client, command }: Query,
  now: Now,
): ReadReply | Failure | null {
  const steps = controller.ask(client, command, now);
  const parts: ReadReply[] = [];
  for (let taken = 0; taken <= SHORT; taken++) {
    const next = steps.next();
    if (next.done === true) return next.value ?? joinReplies(parts);
    if (next.value !== null) parts.push(next.value);
  }
  return null;
}

export class RunningQuery {
  readonly #frozen: FrozenState;
  readonly #steps: QuerySteps;
  readonly #receiver: ReplyParts | null;
  /** Parts that were not given to the receiver: the last one, or all if there is no receiver. */
  #parts: ReadReply[] = [];

  /** Call this between batches and outside of transactions. */
  constructor(
    controller: Pick<GuardedController, 'ask'>,
    state: Pick<MetadataState, 'freeze'>,
    { client, command, parts: receiver }: Query,
    now: Now,
  ) {
    this.#frozen = state.freeze();
    this.#steps = controller.ask(client, command, now, this.#frozen);
    this.#receiver = receiver;
    receiver?.begin();
  }

  /** The response shows the records below this offset. */
  get stateEndOffset(): number {
    return this.#frozen.appliedEndOffset;
  }

  /** Takes one step. Returns the response once it is complete: with a receiver, only the last part. */
  step(): ReadReply | Failure | null {
    const next = this.#steps.next();
    if (next.done === true) return next.value ?? joinReplies(this.#parts);
    if (next.value === null) return null;
    if (this.#receiver !== null) for (const part of this.#parts.splice(0)) this.#receiver.add(part);
    this.#parts.push(next.value);
    return null;
  }

  /** Call this when the response is complete or no longer wanted. */
  end(): void {
    this.#frozen.release();
  }
}
