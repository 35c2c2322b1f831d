/** Carries out a schedule on the machines, and counts what it did. */
import { pause } from '../../e2e/until.ts';
import { type Machines, NoJvmError } from '../machines.ts';
import { failuresOf, type NodesByRole, nodesByRole } from './faults.ts';
import type { NodeEvents } from './node-events.ts';
import type { Operator } from './operator.ts';
import type { Episode, Fault, FaultKind, Operation, Schedule } from './schedule.ts';

export interface Injected {
  readonly kind: FaultKind;
  /** In ISO format, as in the logs. */
  readonly time: string;
}

export class Nemesis {
  readonly faults: Injected[] = [];
  /** Those that succeeded. */
  readonly operations: Operation['kind'][] = [];
  readonly #machines: Machines;
  readonly #events: NodeEvents;
  readonly #operator: Operator;
  readonly #report: (line: string) => void;

  constructor(machines: Machines, events: NodeEvents, operator: Operator, report: (line: string) => void) {
    this.#machines = machines;
    this.#events = events;
    this.#operator = operator;
    this.#report = report;
  }

  /** Returns after `lengthMs` at the earliest. All faults are mended then. */
  async run(schedule: Schedule, lengthMs: number): Promise<void> {
    const startMs = performance.now();
    const untilMs = (atMs: number): Promise<void> => pause(Math.max(0, startMs + atMs - performance.now()));
    for (const episode of schedule) {
      await untilMs(episode.atMs);
      await this.#runEpisode(episode);
    }
    await untilMs(lengthMs);
  }

  async #runEpisode({ faults, operation, promotes }: Episode): Promise<void> {
    if (promotes) await this.#operator.promote(({ sickness }) => sickness?.stage === 'RECOVERING');
    const nodes = nodesByRole(this.#events.lastLeader());
    await Promise.all([this.#operate(operation, nodes), ...faults.map((fault) => this.#runFault(fault, nodes))]);
    if (operation?.kind === 'demote') await this.#operator.promote(({ demotion }) => demotion !== undefined);
  }

  async #operate(operation: Operation | null, nodes: NodesByRole): Promise<void> {
    if (operation !== null && (await this.#operator.tryOperation(operation, nodes)))
      this.operations.push(operation.kind);
  }

  async #runFault(fault: Fault, nodes: NodesByRole): Promise<void> {
    await pause(fault.afterMs);
    const failures = failuresOf(fault, nodes);
    const peer = fault.kind === 'cut-link' ? ` to node ${nodes[fault.peer]}` : '';
    const what = `${fault.kind} of node ${nodes[fault.role]} (${fault.role})${peer}`;
    const time = new Date().toISOString();
    try {
      for (const failure of failures) this.#machines.inject(failure);
    } catch (thrown) {
      if (!(thrown instanceof NoJvmError)) throw thrown;
      this.#report(`left out ${what}: ${thrown.message}`);
      return;
    }
    this.faults.push({ kind: fault.kind, time });
    this.#report(what);
    await pause(fault.lengthMs);
    for (const failure of failures) await this.#machines.mend(failure);
    this.#report(`mended ${what}`);
  }
}
