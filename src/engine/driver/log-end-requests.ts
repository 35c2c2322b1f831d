/**
 * Sends the controller's requests for log ends and disk reports to the brokers, and holds unclean elections until the
 * log ends have arrived.
 */

import { LOG_END_TIMEOUT_MS } from '../../controller/partitions/log-end-elections.ts';
import type { Command } from '../../schema/commands/commands.ts';
import type { DriverContext } from './context.ts';
import type { Machine } from './machine.ts';

interface Dependencies extends Pick<DriverContext, 'clock' | 'guard' | 'options' | 'replicaLogs' | 'wake'> {
  readonly machine: () => Pick<Machine, 'active' | 'controller'>;
}

interface HeldElection {
  readonly isReady: () => boolean;
  readonly deadlineMs: number;
  readonly submit: () => void;
}

export class LogEndRequests {
  readonly #context: Dependencies;
  #held: readonly HeldElection[] = [];

  constructor(context: Dependencies) {
    this.#context = context;
  }

  get nextDeadlineMs(): number {
    return this.#held[0]?.deadlineMs ?? Number.POSITIVE_INFINITY;
  }

  /** Delays `submit` if the command is an election that needs log ends. False: it can be submitted at once. */
  hold(command: Command, submit: () => void): boolean {
    if (command.kind !== 'ElectLeaders' || command.electionType === 'PREFERRED') return false;
    const { clock, machine, options } = this.#context;
    if (this.#held.length >= options.limits.maxWaitingCommands) return false;
    const nowMs = clock.monotonicMs();
    const isReady = machine().controller.refreshLogEnds(nowMs);
    if (isReady === null) return false;
    this.#held = [...this.#held, { isReady, deadlineMs: nowMs + LOG_END_TIMEOUT_MS, submit }];
    return true;
  }

  /** Sends the requests that are due, and submits the elections that need not wait any longer. */
  run(): void {
    const { clock, guard, machine, replicaLogs, wake } = this.#context;
    if (replicaLogs === undefined) return;
    const { controller, active } = machine();
    for (const request of controller.takeLogEndRequests()) {
      replicaLogs.requestLogEnds(request, (results) =>
        guard(() => {
          controller.noteLogEnds(request, results, clock.monotonicMs());
          wake();
        }),
      );
    }
    for (const request of controller.takeDiskRequests(clock.monotonicMs())) {
      replicaLogs.requestDisks(request, (result) =>
        guard(() => {
          controller.noteDisks(request, result, clock.monotonicMs());
          wake();
        }),
      );
    }
    // This needs no timer, because the heartbeats of the brokers start turns.
    const broker = controller.takeSpaceRequest(clock.monotonicMs());
    if (broker !== null)
      replicaLogs.requestSpace(broker, (result) =>
        guard(() => controller.noteSpace(broker, result, clock.monotonicMs())),
      );
    if (this.#held.length === 0) return;
    const nowMs = clock.monotonicMs();
    this.#release(({ isReady, deadlineMs }) => !active.active || deadlineMs <= nowMs || isReady());
  }

  /** Submits all held elections, so that a controller that stops can respond to them. */
  releaseAll(): void {
    this.#release(() => true);
  }

  #release(isDue: (election: HeldElection) => boolean): void {
    const due = new Set(this.#held.filter(isDue));
    this.#held = this.#held.filter((election) => !due.has(election));
    for (const { submit } of due) submit();
  }
}
