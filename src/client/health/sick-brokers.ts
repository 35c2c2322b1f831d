/** The part of a cluster's health that is about sick brokers. Pure. */
import type { BrokerDescription } from '../../schema/commands/commands.ts';
import type { Sickness } from '../../schema/commands/sickness.ts';
import { hasSymptom, sicknessText } from '../../schema/sickness-text.ts';

export interface SickBrokerProblem {
  readonly code: 'broker-sick';
  /** The whole story. */
  readonly message: string;
  readonly brokerId: number;
  readonly sickness: Sickness;
}

export function sickProblems(brokers: readonly BrokerDescription[]): readonly SickBrokerProblem[] {
  return brokers.flatMap(({ brokerId, sickness }) => {
    if (sickness === undefined || !hasSymptom(sickness)) return [];
    const { seen, done, remedy } = sickness;
    const message = [`broker ${brokerId} ${sicknessText(sickness)}.`, ...seen, done, remedy].join(' ');
    return [{ code: 'broker-sick', message, brokerId, sickness }];
  });
}

export function recoveryRemarks(brokers: readonly BrokerDescription[]): readonly string[] {
  return brokers.flatMap(({ brokerId, sickness }) =>
    sickness?.stage === 'RECOVERING' ? [`broker ${brokerId} ${sicknessText(sickness)}. ${sickness.done}`] : [],
  );
}
