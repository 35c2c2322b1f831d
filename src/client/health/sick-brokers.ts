/**
 * The part of a cluster's health that is about sick brokers. Pure. A sick broker causes other problems: it is fenced,
 * its replicas fall behind, and its node's voter may fall silent. They are marked, so that an operator reads only the
 * cause.
 */
import type { BrokerDescription, CheckHealthReply } from '../../schema/commands/commands.ts';
import type { Sickness, Symptom } from '../../schema/commands/sickness.ts';
import { hasSymptom, sicknessText } from '../../schema/sickness-text.ts';
import type { VoterCondition } from './voter-states.ts';

/** These concern the node's disk or network, which its controller needs too. */
const SYMPTOMS_OF_NODE: readonly Symptom[] = [
  'DISK_HUNG',
  'DISK_SLOW',
  'LOST',
  'UNREACHABLE',
  'LINK_BROKEN',
  'LINK_SLOW',
];

export interface SickBrokerProblem {
  readonly code: 'broker-sick';
  /** The whole story. */
  readonly message: string;
  readonly brokerId: number;
  readonly sickness: Sickness;
}

/** Added to a problem that a sick broker explains. */
export interface CausedBy {
  /** The id of that broker. */
  readonly causedBy?: number;
}

export class SickBrokers {
  readonly #brokers: readonly BrokerDescription[];
  readonly #sick = new Map<number, Sickness>();

  constructor(brokers: readonly BrokerDescription[]) {
    this.#brokers = brokers;
    for (const { brokerId, sickness } of brokers)
      if (sickness !== undefined && hasSymptom(sickness)) this.#sick.set(brokerId, sickness);
  }

  problems(): readonly SickBrokerProblem[] {
    return [...this.#sick].map(([brokerId, sickness]) => {
      const { seen, done, remedy } = sickness;
      const message = [`broker ${brokerId} ${sicknessText(sickness)}.`, ...seen, done, remedy].join(' ');
      return { code: 'broker-sick', message, brokerId, sickness };
    });
  }

  causeOfFencing(brokerId: number): CausedBy {
    return this.#sick.has(brokerId) ? { causedBy: brokerId } : {};
  }

  /** Why these voters are silent or behind. Each of them must have a cause. */
  causeOfLag(voters: readonly Pick<VoterCondition, 'id'>[]): CausedBy {
    const isExplained = voters.every(({ id }) => SYMPTOMS_OF_NODE.some((one) => one === this.#sick.get(id)?.symptom));
    return isExplained && voters[0] !== undefined ? { causedBy: voters[0].id } : {};
  }

  /** Why replicas are out of sync, unless another broker or a failed directory could be the cause too. */
  causeOfMissingReplicas({ failedDirectories }: CheckHealthReply): CausedBy {
    const [causedBy] = this.#sick.keys();
    const isAnotherAway = this.#brokers.some(
      ({ brokerId, fenced, inControlledShutdown }) => (fenced || inControlledShutdown) && !this.#sick.has(brokerId),
    );
    return causedBy === undefined || isAnotherAway || failedDirectories.length > 0 ? {} : { causedBy };
  }
}

export function recoveryRemarks(brokers: readonly BrokerDescription[]): readonly string[] {
  return brokers.flatMap(({ brokerId, sickness }) =>
    sickness?.stage === 'RECOVERING' ? [`broker ${brokerId} ${sicknessText(sickness)}. ${sickness.done}`] : [],
  );
}
