/** Carries out the effects of the active controller, and passes their results back. */
import { assertNever } from '../../base/assert.ts';
import type { ControllerWithoutHandlers } from '../../controller/access/guarded-controller.ts';
import type { ControllerEffect, SicknessNotice, StopRequest } from '../../controller/effects.ts';
import type { DriverContext } from './context.ts';

type Dependencies = Pick<DriverContext, 'clock' | 'guard' | 'replicaLogs' | 'report' | 'wake'>;

export class ControllerEffects {
  readonly #context: Dependencies;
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

  #logSickness({ brokerId, sickness, isCutOff }: SicknessNotice): void {
    const { report } = this.#context;
    if (isCutOff) report('warn', 'broker-cut-off', { brokerId });
    if (sickness === null) report('info', 'broker-well', { brokerId });
    else if (sickness.stage === 'RECOVERING') report('info', 'broker-recovering', { brokerId, done: sickness.done });
    else report('warn', 'broker-sick', { brokerId, ...sickness });
  }
}
