/** Says when the story of a sick broker has a new chapter, so that the log has each chapter once. */
import type { Sickness } from '../../../schema/commands/commands.ts';
import type { ControllerContext } from '../context.ts';
import type { SickCase } from './sick-case.ts';

export interface SicknessNotice {
  readonly brokerId: number;
  /** null: the broker is well again. */
  readonly sickness: Sickness | null;
  /** True: other nodes reach the broker, but it does not reach this controller. */
  readonly isCutOff?: true;
}

export class SicknessNotices {
  readonly #logged = new WeakMap<SickCase, string>();

  take({ sickness, state }: ControllerContext): readonly SicknessNotice[] {
    const notices: SicknessNotice[] = sickness.takeRecoveries().map((brokerId) => ({ brokerId, sickness: null }));
    for (const [brokerId, sick] of sickness.cases) {
      if (sickness.caseOf(brokerId) === null || !sick.isAtRest) continue;
      // It has just woken up, and counts as recovering in a moment.
      if (sick.stage === 'SIDELINED' && !sick.hasSymptom && sick.stepBackReason === null) continue;
      const isFenced = state.brokers.get(brokerId)?.fenced === true;
      const { finding, treatment, isEnded, isLeftAlone, stepBackReason } = sick;
      const step = treatment.stage === 'REPORTED' ? treatment.restraint : treatment.stage;
      const chapter = [finding.symptom, step, isEnded, isFenced, isLeftAlone, stepBackReason].join();
      if (this.#logged.get(sick) === chapter) continue;
      this.#logged.set(sick, chapter);
      notices.push({ brokerId, sickness: sickness.of(brokerId), ...(step === 'CUT_OFF' && { isCutOff: true }) });
    }
    return notices;
  }
}
