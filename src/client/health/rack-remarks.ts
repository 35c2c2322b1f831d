/** Says what would not survive the loss of a rack. Nothing has failed yet, so this is no problem. Pure. */
import { assertNever } from '../../base/assert.ts';
import { counted, firstNames } from '../../base/text/sentences.ts';
import { brokerKindOf } from '../../metadata/brokers.ts';
import { majorityOf } from '../../raft/majority.ts';
import type { BrokerDescription, CheckHealthReply } from '../../schema/commands/commands.ts';
import type { ControllerRack, RackRisk } from '../../schema/commands/rack-risk.ts';

const MAX_NAMED = 5;
const MAX_EXAMPLES = 3;
const REBALANCE = 'quorate partitions rebalance';

export function rackRemarks(
  brokers: readonly BrokerDescription[],
  voterIds: readonly number[],
  { rackRisks = [], controllerRacks = [] }: Pick<CheckHealthReply, 'rackRisks' | 'controllerRacks'>,
): string[] {
  if (new Set(brokers.map(({ rack }) => rack)).size < 2) return [];
  const rackless = brokers.flatMap(({ brokerId, rack }) => (rack === null ? String(brokerId) : []));
  if (rackless.length === 0) return [...quorumRemarks(brokers, controllerRacks, voterIds), ...rackRisks.map(riskText)];
  const cause = `broker ${firstNames(rackless, MAX_NAMED)} has no rack, but others do`;
  return [`what would survive the loss of a rack is not known: ${cause}; set broker.rack`];
}

/**
 * A voter is in the rack that it names, or in that of the Kafka broker with its id. The ids of native brokers say
 * nothing about their nodes. null: it is not known.
 */
export function rackOfVoter(
  id: number,
  brokers: readonly BrokerDescription[],
  named: readonly ControllerRack[],
): string | null {
  const node =
    named.find(({ nodeId }) => nodeId === id) ??
    brokers.find((broker) => broker.brokerId === id && brokerKindOf(broker) === 'kafka');
  return node?.rack ?? null;
}

function quorumRemarks(
  brokers: readonly BrokerDescription[],
  named: readonly ControllerRack[],
  voterIds: readonly number[],
): string[] {
  const voters = voterIds.flatMap((id) => {
    const rack = rackOfVoter(id, brokers, named);
    return rack === null ? [] : { id, rack };
  });
  return [...new Set(voters.map(({ rack }) => rack))].flatMap((rack) => {
    const lost = voters.flatMap((voter) => (voter.rack === rack ? voter.id : []));
    if (voterIds.length - lost.length >= majorityOf(voterIds.length)) return [];
    const cause = `it has ${lost.length} of ${counted(voterIds.length, 'voter')} (${lost.join(', ')})`;
    const remedy =
      'spread the voters over three racks, with fewer than half in each (quorate quorum add-controller, then remove-controller)';
    return `the quorum would not survive the loss of rack ${rack}: ${cause}; ${remedy}`;
  });
}

function riskText(risk: RackRisk): string {
  const { racks, offlinePartitions, underMinIsrPartitions, examples } = risk;
  const count = offlinePartitions + underMinIsrPartitions;
  const named = examples.slice(0, MAX_EXAMPLES);
  const which = `${counted(count, 'partition')} (${named.join(', ')}${count > named.length ? ', …' : ''})`;
  const harms = [
    ...(offlinePartitions > 0 ? [`${offlinePartitions} would be offline`] : []),
    ...(underMinIsrPartitions > 0 ? [`${underMinIsrPartitions} would be under min ISR`] : []),
  ].join(', and ');
  if (racks.length === 1)
    return `${which} would not survive the loss of rack ${racks[0]}: ${harms}; ${remedyText(risk)}`;
  // The counts are sums over all these racks, so no single loss needs to hit every partition.
  const cause = `each of ${which} depends on one of the racks ${firstNames(racks, MAX_NAMED)}`;
  return `${cause}: without their own rack, ${harms}; ${remedyText(risk)}`;
}

function remedyText({ remedy, replicationFactor }: RackRisk): string {
  switch (remedy) {
    case 'REBALANCE':
      return `run ${REBALANCE}`;
    case 'MORE_REPLICAS':
      return `run quorate topics alter --topic NAME --replication-factor ${replicationFactor}, then ${REBALANCE}`;
    case 'MORE_RACKS':
      return 'too few brokers are in other racks, so add one in a new rack, and check again';
    default:
      return assertNever(remedy);
  }
}
