/** Commands that wait to be executed, limited in number, each with a deadline. */

import { Queue } from '../../base/collections/queue.ts';
import { sometimes } from '../../base/coverage.ts';
import { failure } from '../../base/error.ts';
import type { Client } from '../../controller/access/client.ts';
import type { Command } from '../../schema/commands/commands.ts';
import type { LeaderAddress } from '../../schema/descriptions.ts';
import { type Done, failed } from './pending-replies.ts';
import type { ReplyParts } from './ports.ts';

/** A command that has not been executed yet. */
export interface WaitingCommand<C extends Command = Command> extends Submitted<C> {
  readonly deadlineMs: number;
}

/** A command as it has arrived. */
export interface Submitted<C extends Command = Command> {
  readonly command: C;
  /** null: it may do everything. */
  readonly client: Client | null;
  readonly done: Done;
  /** Takes the parts of a long response; null: the response is sent as a whole. */
  readonly parts: ReplyParts | null;
}

export class CommandQueue<C extends Command = Command> {
  readonly #max: number;
  readonly #waiting = new Queue<WaitingCommand<C>>();

  constructor(maxWaitingCommands: number) {
    this.#max = maxWaitingCommands;
  }

  get size(): number {
    return this.#waiting.size;
  }

  get nextDeadlineMs(): number {
    return this.#waiting.first?.deadlineMs ?? Number.POSITIVE_INFINITY;
  }

  /** Adds a command; false: the queue is full. */
  offer(command: WaitingCommand<C>): boolean {
    if (this.size >= this.#max) return false;
    this.#waiting.push(command);
    return true;
  }

  /** Takes back the command that was taken last. Only those that `mayOvertake` come before it. */
  putBack(command: WaitingCommand<C>, mayOvertake: (command: C) => boolean): void {
    const waiting = Array.from({ length: this.size }, () => this.#waiting.shift() as WaitingCommand<C>);
    const { before = [], after = [] } = Object.groupBy(waiting, (each) =>
      mayOvertake(each.command) ? 'before' : 'after',
    );
    for (const each of [...before, command, ...after]) this.#waiting.push(each);
  }

  peek(): WaitingCommand<C> | undefined {
    return this.#waiting.first;
  }

  take(): WaitingCommand<C> | undefined {
    return this.#waiting.shift();
  }

  /** Answers the commands that have timed out: they were never begun. */
  expire(nowMs: number): void {
    for (let next = this.peek(); next !== undefined && next.deadlineMs <= nowMs; next = this.peek()) {
      this.take();
      sometimes('driver: command expired before its turn');
      next.done(
        failed(failure('REQUEST_TIMED_OUT', "the command timed out in the controller's queue; nothing was applied")),
      );
    }
  }

  /** Refuses all commands, because this node is not, or no longer, the active controller. */
  failAll(leader: LeaderAddress | null): void {
    for (let next = this.take(); next !== undefined; next = this.take()) {
      next.done(failed(notController(leader), leader));
    }
  }
}

/** The response of a node that is not the active controller. */
export function notController(leader: LeaderAddress | null): { code: 'NOT_CONTROLLER'; message: string } {
  const endpoint = leader?.endpoints[0];
  const at = endpoint === undefined ? '' : ` at ${endpoint.host}:${endpoint.port}`;
  const where =
    leader === null
      ? 'no active controller is known; try again in a moment'
      : `the active controller is node ${leader.id}${at}`;
  return { code: 'NOT_CONTROLLER', message: `this node is not the active controller: ${where}` };
}
