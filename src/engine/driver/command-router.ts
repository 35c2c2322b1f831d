/** Passes each command to the part of the driver that serves it in this node's role, or holds it for a moment. */

import { type Failure, failure } from '../../base/error.ts';
import type { Raft } from '../../raft/raft.ts';
import type { RaftStatus } from '../../raft/status.ts';
import { declarationOf, isRead } from '../../schema/commands/commands.ts';
import { notController, type Submitted } from './command-queue.ts';
import type { DriverContext } from './context.ts';
import { HeldCommands } from './held-commands.ts';
import { HeldElections } from './held-elections.ts';
import type { Machine } from './machine.ts';
import { type Done, failed } from './pending-replies.ts';
import type { StateReads } from './reads/state-reads.ts';

export const STOPPING: Failure = failure('SHUTTING_DOWN', 'this controller is stopping');

interface Dependencies
  extends Pick<DriverContext, 'clock' | 'isStopped' | 'leader' | 'options' | 'wake' | 'withinTurn'> {
  readonly raft: Pick<Raft, 'hasLeader'>;
  readonly machine: () => Pick<Machine, 'active' | 'controller' | 'guarded'>;
  readonly role: () => RaftStatus['role'];
  readonly isStopping: () => boolean;
}

export class CommandRouter {
  readonly #context: Dependencies;
  readonly #reads: Pick<StateReads, 'submit'>;
  readonly #held: HeldCommands;
  readonly #heldElections: HeldElections;

  constructor(context: Dependencies, reads: Pick<StateReads, 'submit'>) {
    this.#context = context;
    this.#reads = reads;
    this.#held = new HeldCommands(context.clock, context.options.limits.maxWaitingCommands);
    this.#heldElections = new HeldElections(context);
  }

  get nextDeadlineMs(): number {
    return Math.min(this.#held.nextDeadlineMs, this.#heldElections.nextDeadlineMs);
  }

  readonly submit = (submitted: Submitted): void => {
    const { isStopped, wake } = this.#context;
    if (!isStopped() && this.#heldElections.hold(submitted, () => this.#route(submitted))) wake();
    else this.#route(submitted);
  };

  /** Routes the commands that waited for a leader, if there is one now. */
  releaseCommands(): void {
    this.#held.run(this.#context.isStopping() || this.#context.raft.hasLeader, this.submit);
  }

  /** Routes the unclean elections that need not wait for the brokers any longer. */
  releaseElections(): void {
    this.#heldElections.run();
  }

  /** Routes all that is held, so that a controller that stops can respond to it. */
  releaseAll(): void {
    this.#held.run(true, this.submit);
    this.#heldElections.releaseAll();
  }

  #route(submitted: Submitted): void {
    const { isStopped, isStopping, leader, machine, raft, role, wake, withinTurn } = this.#context;
    const { command, client, parts } = submitted;
    // The client gets its result even when there are no more turns, and never within its own call.
    const done: Done = (result) => {
      const respond = (): void => submitted.done(result);
      withinTurn(respond, respond);
    };
    if (isStopped() || isStopping()) {
      done(failed(STOPPING, leader()));
    } else if (
      isRead(command) &&
      (command.consistency === 'local' ||
        (role() === 'follower' && declarationOf(command.kind).servedBy === 'any controller'))
    ) {
      this.#reads.submit({ command, client, done, parts });
      wake();
    } else if (role() !== 'leader') {
      const isReport = command.kind === 'ReportNode' && role() === 'follower';
      const reply = isReport ? machine().guarded.replyAsStandby(client, command) : null;
      if (reply !== null) done({ kind: 'reply', reply });
      else if (!raft.hasLeader && this.#held.hold(submitted)) wake();
      else done(failed(notController(leader()), leader()));
    } else {
      machine().active.submit({ command, client, done, parts });
      wake();
    }
  }
}
