/** Carries out the effects of the active controller, and passes their results back. */
import { assertNever } from '../../base/assert.ts';
import type { ControllerWithoutHandlers } from '../../controller/access/guarded-controller.ts';
import {
  type BetterLeader,
  type ControllerEffect,
  HandOverLimit,
  type SicknessNotice,
  type StopRequest,
} from '../../controller/effects.ts';
import type { Raft } from '../../raft/raft.ts';
import type { DriverContext } from './context.ts';

interface Dependencies
  extends Pick<DriverContext, 'clock' | 'guard' | 'replicaLogs' | 'report' | 'runEffects' | 'wake'> {
  readonly raft: Pick<Raft, 'transferLeadership'>;
}

export class ControllerEffects {
  readonly #context: Dependencies;
  readonly #handOvers = new HandOverLimit();
  #stopRequest: StopRequest | null = null;

  constructor(context: Dependencies) {
    this.#context = context;
  }

  run(controller: ControllerWithoutHandlers): void {
    for (const effect of controller.takeEffects(this.#context.clock.monotonicMs())) this.#perform(effect, controller);
  }

  /** The server makes this check, because it needs the client's rules. */
  takeStopRequest(): StopRequest | null {
    const request = this.#stopRequest;
    this.#stopRequest = null;
    return request;
  }

  #perform(effect: ControllerEffect, controller: ControllerWithoutHandlers): void {
    const { clock, guard, replicaLogs, report } = this.#context;
    switch (effect.kind) {
      case 'logHealingWait':
        report('info', 'healing-waits', { reason: effect.reason });
        return;
      case 'logGrace':
        report('warn', 'broker-awaited', { ...effect.grace });
        return;
      case 'logSickness':
        this.#logSickness(effect.notice);
        return;
      case 'transferLeadership':
        this.#transferLeadership(effect.to);
        return;
      case 'requestLogEnds':
        replicaLogs?.requestLogEnds(effect.request, (results) =>
          this.#noteAndWake((nowMs) => controller.noteLogEnds(effect.request, results, nowMs)),
        );
        return;
      case 'requestDisks':
        replicaLogs?.requestDisks(effect.request, (result) =>
          this.#noteAndWake((nowMs) => controller.noteDisks(effect.request, result, nowMs)),
        );
        return;
      case 'requestSpace':
        replicaLogs?.requestSpace(effect.broker, (result) =>
          guard(() => controller.noteSpace(effect.broker, result, clock.monotonicMs())),
        );
        return;
      case 'checkStop':
        this.#stopRequest = effect.request;
        return;
      default:
        assertNever(effect);
    }
  }

  #noteAndWake(note: (nowMs: number) => void): void {
    const { clock, guard, wake } = this.#context;
    guard(() => {
      note(clock.monotonicMs());
      wake();
    });
  }

  #logSickness({ brokerId, sickness }: SicknessNotice): void {
    const { report } = this.#context;
    if (sickness === null) report('info', 'broker-well', { brokerId });
    else if (sickness.stage === 'RECOVERING') report('info', 'broker-recovering', { brokerId, done: sickness.done });
    else report('warn', 'broker-sick', { brokerId, ...sickness });
  }

  #transferLeadership({ nodeId, cutOffIds }: BetterLeader): void {
    const { clock, raft, report, runEffects } = this.#context;
    const nowMs = clock.monotonicMs();
    this.#handOvers.noteNeed(nowMs);
    if (!this.#handOvers.permits(nowMs)) return;
    // A voter that is behind for a moment is asked again at the next effect.
    if (raft.transferLeadership(nodeId, false, nowMs).kind === 'transfer') {
      this.#handOvers.noteHandOver(nowMs);
      report('warn', 'broker-cut-off', { brokerId: cutOffIds[0], brokerIds: cutOffIds, nextLeaderId: nodeId });
    }
    runEffects();
  }
}
