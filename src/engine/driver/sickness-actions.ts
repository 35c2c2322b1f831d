/** Does for sick brokers what is not a record: logs their stories, and hands over to a controller that reaches them. */
import type { ControllerCore } from '../../controller/controller.ts';
import type { Raft } from '../../raft/raft.ts';
import type { DriverContext } from './context.ts';

/** If several links are broken, no controller may reach all nodes. The leadership must not circle between them. */
const HAND_OVER_PAUSE_MS = 10_000;

export interface SicknessDependencies extends Pick<DriverContext, 'clock' | 'report' | 'runEffects'> {
  readonly raft: Pick<Raft, 'transferLeadership'>;
}

export class SicknessActions {
  readonly #context: SicknessDependencies;
  readonly #controller: Pick<ControllerCore, 'takeSicknessNotices' | 'betterLeader'>;
  #handOverNotBeforeMs = Number.NEGATIVE_INFINITY;

  constructor(context: SicknessDependencies, controller: ControllerCore) {
    this.#context = context;
    this.#controller = controller;
  }

  /** Call this after each unit of periodic work, unless a transaction is open. */
  run(): void {
    this.#log();
    this.#handOver();
  }

  #log(): void {
    const { report } = this.#context;
    for (const { brokerId, sickness } of this.#controller.takeSicknessNotices()) {
      if (sickness === null) report('info', 'broker-well', { brokerId });
      else if (sickness.stage === 'RECOVERING') report('info', 'broker-recovering', { brokerId, done: sickness.done });
      else report('warn', 'broker-sick', { brokerId, ...sickness });
    }
  }

  #handOver(): void {
    const { clock, raft, report, runEffects } = this.#context;
    const nowMs = clock.monotonicMs();
    const better = nowMs < this.#handOverNotBeforeMs ? null : this.#controller.betterLeader(nowMs);
    if (better === null) return;
    const result = raft.transferLeadership(better.nodeId, false, nowMs);
    // A voter that is behind for a moment is asked again after the next unit.
    if (result.kind === 'transfer') {
      this.#handOverNotBeforeMs = nowMs + HAND_OVER_PAUSE_MS;
      report('warn', 'broker-cut-off', { brokerId: better.cutOffId, nextLeaderId: better.nodeId });
    }
    runEffects();
  }
}
