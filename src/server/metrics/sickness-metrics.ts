/** The metrics of sick brokers. Only the active controller knows them, so the others report 0. */
import type { SicknessStage, Symptom } from '../../schema/commands/sickness.ts';
import { SYMPTOM_TEXTS } from '../../schema/symptom-texts.ts';
import type { MetricTable } from './exposition.ts';
import { counter, gauge, type Scrape } from './scrape.ts';

const SYMPTOMS = Object.keys(SYMPTOM_TEXTS) as readonly Symptom[];
const STAGES: readonly SicknessStage[] = ['REPORTED', 'SIDELINED', 'RECOVERING'];

export const SICKNESS_METRICS = {
  quorate_brokers_sick: gauge(
    `Sick brokers, at the active controller; label stage: ${STAGES.map(label).join(', ')}; label symptom: ${SYMPTOMS.map(label).join(', ')}.`,
    ({ sickBrokers }) =>
      SYMPTOMS.flatMap((symptom) =>
        STAGES.map((stage) => {
          const { length } = sickBrokers.filter((sick) => sick.symptom === symptom && sick.stage === stage);
          return [{ symptom: label(symptom), stage: label(stage) }, length] as const;
        }),
      ),
  ),
  quorate_broker_sidelinings_total: counter(
    'How often this controller, as the active one, has sidelined a sick broker, which means moving its leaderships away.',
    ({ measures }) => measures.sidelinings,
  ),
} satisfies MetricTable<Scrape>;

function label(name: Symptom | SicknessStage): string {
  return name.toLowerCase().replaceAll('_', '-');
}
