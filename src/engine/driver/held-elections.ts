/** Holds unclean elections until the brokers have reported their log ends. */

import { LOG_END_TIMEOUT_MS } from '../../controller/partitions/log-end-elections.ts';
import type { Submitted } from './command-queue.ts';
import type { DriverContext } from './context.ts';
import type { Machine } from './machine.ts';

interface Dependencies extends Pick<DriverContext, 'clock' | 'options'> {
  readonly machine: () => Pick<Machine, 'active' | 'controller' | 'guarded'>;
}

interface HeldElection {
  readonly isReady: () => boolean;
  readonly deadlineMs: number;
  readonly submit: () => void;
}

export class HeldElections {
  readonly #context: Dependencies;
  #held: readonly HeldElection[] = [];

  constructor(context: Dependencies) {
    this.#context = context;
  }

  get nextDeadlineMs(): number {
    return this.#held[0]?.deadlineMs ?? Number.POSITIVE_INFINITY;
  }

  /** Delays `submit` if the command is an election that needs log ends. False: it can be submitted at once. */
  hold({ command, client }: Submitted, submit: () => void): boolean {
    if (command.kind !== 'ElectLeaders' || command.electionType === 'PREFERRED') return false;
    const { clock, machine, options } = this.#context;
    if (this.#held.length >= options.limits.maxWaitingCommands) return false;
    // A client without the right must not make the controller ask the brokers.
    if (!machine().guarded.mightRun(client, command)) return false;
    const nowMs = clock.monotonicMs();
    const isReady = machine().controller.refreshLogEnds(nowMs);
    if (isReady === null) return false;
    this.#held = [...this.#held, { isReady, deadlineMs: nowMs + LOG_END_TIMEOUT_MS, submit }];
    return true;
  }

  /** Submits the elections that need not wait any longer. */
  run(): void {
    if (this.#held.length === 0) return;
    const { clock, machine } = this.#context;
    const { active } = machine();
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
