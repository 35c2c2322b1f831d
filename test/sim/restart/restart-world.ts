/** The cluster of `../sickness`, with nodes that obey a rolling restart, and the production check before each stop. */
import { setImmediate as afterPromises } from 'node:timers/promises';
import { newestRestart, type RestartJob } from '../../../src/metadata/restart-job.ts';
import { serveRestartCheck } from '../../../src/server/runtime/restart-checks.ts';
import type { Violation } from '../oracles/oracle.ts';
import { SicknessWorld } from '../sickness/sickness-world.ts';
import type { SimNode } from '../world/node.ts';
import type { SimProcess } from '../world/process.ts';
import { RestartInvariants } from './invariants.ts';
import { SimNodeRun } from './node-run.ts';
import type { Mistake, RestartPlan } from './plan.ts';

export class RestartWorld {
  readonly plan: RestartPlan;
  readonly cluster: SicknessWorld;
  readonly invariants: RestartInvariants = new RestartInvariants(this);
  /** The newest run of each node. */
  readonly runs = new Map<number, SimNodeRun>();
  /** The operator has corrected the mistake at which the first job has failed. */
  isCorrected = false;
  /** The checks of a stop that have not ended, with their controllers' processes. */
  readonly #checks = new Map<Promise<void>, SimProcess>();

  constructor(plan: RestartPlan, print: (line: string) => void) {
    this.plan = plan;
    this.cluster = new SicknessWorld(plan, print, (process) => {
      const run = new SimNodeRun(this, process);
      this.runs.set(process.nodeId, run);
      return run;
    });
  }

  /** As it is committed. */
  get job(): RestartJob | null {
    return newestRestart(this.cluster.committed.state);
  }

  get violation(): Violation | null {
    return this.invariants.violation ?? this.cluster.violation;
  }

  /** Whether the node has this obstacle now. */
  has(nodeId: number, kind: 'brokenFile' | Mistake): boolean {
    const { obstacle } = this.plan;
    return this.job !== null && !this.isCorrected && obstacle.kind === kind && obstacle.node === nodeId;
  }

  /** A check continues right after the event that it has awaited. So promises do not change the order of events. */
  async playUntil(untilMs: number): Promise<void> {
    const { timeline, controllers } = this.cluster;
    for (const controller of controllers.values()) this.#serveCheck(controller);
    const end = timeline.at(untilMs, 'look', 0, () => {});
    do {
      for (const [check, process] of this.#checks) if (!process.alive) this.#checks.delete(check);
      if (this.#checks.size > 0) await afterPromises();
    } while (this.violation === null && timeline.step() !== end);
  }

  #serveCheck({ driver, process, clock, id, isStopping }: SimNode): void {
    if (driver === null || process === null || process.paused || isStopping) return;
    const check = serveRestartCheck(driver, {
      nowMs: () => clock.monotonicMs(),
      pause: (ms) => new Promise((done) => this.cluster.timeline.after(ms, 'pause', id, () => process.run(done))),
    });
    if (check === null) return;
    this.#checks.set(check, process);
    void check.then(() => this.#checks.delete(check));
  }
}
