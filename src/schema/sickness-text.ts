/** The words with which commands and the console name a sick broker. Pure. */
import { timeText } from '../base/text/time-text.ts';
import type { Sickness, SicknessStage } from './commands/sickness.ts';
import { SYMPTOM_TEXTS } from './symptom-texts.ts';

/** For the state of a broker in a list. */
export const STAGE_WORDS: Readonly<Record<SicknessStage, string>> = {
  REPORTED: 'sick',
  SIDELINED: 'sidelined',
  RECOVERING: 'recovering',
};

/** Whether the symptom lasts. A recovering broker works, and only waits for its return. */
export function hasSymptom(sickness: Sickness | null | undefined): boolean {
  return sickness?.stage === 'REPORTED' || sickness?.stage === 'SIDELINED';
}

/** Part of a sentence about the broker. */
export function symptomText({ stage, symptom }: Sickness): string {
  return stage === 'RECOVERING' ? `earlier: ${SYMPTOM_TEXTS[symptom]}` : SYMPTOM_TEXTS[symptom];
}

/** Continues "broker 3 …". For example "is sick and sidelined: its disk hangs". */
export function sicknessText(sickness: Sickness): string {
  if (sickness.stage === 'RECOVERING') return `is recovering (${symptomText(sickness)})`;
  const state = sickness.stage === 'SIDELINED' ? 'is sick and sidelined' : 'is sick, and its clients may be stuck';
  return `${state}: ${symptomText(sickness)}`;
}

/** Who saw what, what was done and what to fix, each with its label. */
export function sicknessDetails(sickness: Sickness): readonly (readonly [label: string, text: string])[] {
  return [
    ['Since', timeText(sickness.sinceTimestampMs)],
    ...sickness.seen.map((text) => ['Seen', text] as const),
    ['Done', sickness.done],
    ['To do', sickness.remedy],
  ];
}
