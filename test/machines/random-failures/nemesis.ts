/** Carries out a schedule on the machines, and counts what it did. */
import { pause } from '../../e2e/until.ts';
import { type NodesByRole, nodesByRole } from './faults.ts';
import type { Injector } from './injector.ts';
import type { NodeEvents } from './node-events.ts';
import type { Operator } from './operator.ts';
import type { Episode, Operation, Schedule } from './schedule.ts';

export class Nemesis {
  /** Those that succeeded. */
  readonly operations: Operation['kind'][] = [];
  readonly #injector: Injector;
  readonly #events: NodeEvents;
  readonly #operator: Operator;

  constructor(injector: Injector, events: NodeEvents, operator: Operator) {
    this.#injector = injector;
    this.#events = events;
    this.#operator = operator;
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
    await Promise.all([this.#operate(operation, nodes), ...faults.map((fault) => this.#injector.run(fault, nodes))]);
    if (operation?.kind === 'demote') await this.#operator.promote(({ demotion }) => demotion !== undefined);
  }

  async #operate(operation: Operation | null, nodes: NodesByRole): Promise<void> {
    if (operation !== null && (await this.#operator.tryOperation(operation, nodes)))
      this.operations.push(operation.kind);
  }
}
