/** Says when the story of a sick broker has a new chapter, so that the log has each chapter once. */
import type { Sickness } from '../../schema/commands/commands.ts';
import type { ControllerContext } from '../context.ts';
import { isSidelined, type SickCase } from './sick-case.ts';

export interface SicknessNotice {
  readonly brokerId: number;
  /** null: the broker is well again. */
  readonly sickness: Sickness | null;
}

export class SicknessNotices {
  readonly #logged = new WeakMap<SickCase, string>();

  take({ sickness, state }: ControllerContext): readonly SicknessNotice[] {
    const notices: SicknessNotice[] = sickness.takeRecoveries().map((brokerId) => ({ brokerId, sickness: null }));
    for (const [brokerId, sick] of sickness.cases) {
      // Until the first pass has ended, it is not known what the controller does.
      if (sickness.caseOf(brokerId) === null || (isSidelined(sick) && sick.dependents === null)) continue;
      const isFenced = state.brokers.get(brokerId)?.fenced === true;
      const chapter = [sick.finding.symptom, sick.stage, sick.restraint, sick.isEnded, isFenced].join();
      if (this.#logged.get(sick) === chapter) continue;
      this.#logged.set(sick, chapter);
      notices.push({ brokerId, sickness: sickness.of(brokerId) });
    }
    return notices;
  }
}
