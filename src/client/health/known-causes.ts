/**
 * Finds the node that explains a problem. Pure. A broker that is sick, or has its turn in a restart, is fenced, its
 * replicas fall behind, and its node's voter may fall silent. These are marked, so that only the cause is printed.
 */
import type { BrokerDescription, CheckHealthReply } from '../../schema/commands/commands.ts';
import type { Symptom } from '../../schema/commands/sickness.ts';
import { hasSymptom } from '../../schema/sickness-text.ts';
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

/** Added to a problem that a sick broker or a restarting node explains. */
export interface CausedBy {
  /** The id of that node. */
  readonly causedBy?: number;
}

export class KnownCauses {
  readonly #brokers: readonly BrokerDescription[];
  /** By node: whether its controller is affected too. */
  readonly #nodes = new Map<number, boolean>();

  constructor(brokers: readonly BrokerDescription[], restartingIds: readonly number[]) {
    this.#brokers = brokers;
    for (const { brokerId, sickness } of brokers)
      if (sickness !== undefined && hasSymptom(sickness))
        this.#nodes.set(brokerId, SYMPTOMS_OF_NODE.includes(sickness.symptom));
    for (const nodeId of restartingIds) this.#nodes.set(nodeId, true);
  }

  ofBroker(brokerId: number): CausedBy {
    return this.#nodes.has(brokerId) ? { causedBy: brokerId } : {};
  }

  /** Why these voters are silent or behind. Each of them must have a cause. */
  ofLag(voters: readonly Pick<VoterCondition, 'id'>[]): CausedBy {
    const isExplained = voters.every(({ id }) => this.#nodes.get(id) === true);
    return isExplained && voters[0] !== undefined ? { causedBy: voters[0].id } : {};
  }

  /** Why replicas are out of sync, unless another broker or a failed directory could be the cause too. */
  ofMissingReplicas({ failedDirectories }: CheckHealthReply): CausedBy {
    const causedBy = this.#brokers.find(({ brokerId }) => this.#nodes.has(brokerId))?.brokerId;
    const isAnotherAway = this.#brokers.some(
      ({ brokerId, fenced, inControlledShutdown }) => (fenced || inControlledShutdown) && !this.#nodes.has(brokerId),
    );
    return causedBy === undefined || isAnotherAway || failedDirectories.length > 0 ? {} : { causedBy };
  }
}
