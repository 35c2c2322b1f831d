/** Finds the topics that the restart of a controller's node interrupts, however healthy the cluster is. Pure. */
import { minimumInLog } from '../controller/configs/file-minimums.ts';
import { topicMinimum } from '../controller/configs/known-minimums.ts';
import { type BrokerMinimum, hasReplicaToSpare } from '../metadata/min-isr.ts';
import type { StateView } from '../metadata/state-view.ts';
import { rowOf, type Topic } from '../metadata/topics.ts';

export interface SpareFindings {
  /** The names of the topics that never have a replica to spare, in ascending order. */
  readonly withoutSpare: readonly string[];
  /** Topics with two replicas, for which that depends on a min.insync.replicas that is not known. */
  readonly undecided: readonly string[];
}

/** `minimums`: what the brokers have reported, if they were asked. It reads each partition at most once. */
export function findTopicsWithoutSpare(
  state: StateView,
  voterIds: readonly number[],
  minimums: readonly BrokerMinimum[],
): SpareFindings {
  const reported = new Map(minimums);
  const ofBrokers = state.brokers
    .all()
    .filter(({ fenced }) => !fenced)
    .map(({ brokerId }) => minimumInLog(state.configs, brokerId) ?? reported.get(brokerId));
  const known = ofBrokers.filter((value) => typeof value === 'number');
  const highest = Math.max(1, ...known);
  const [withoutSpare, undecided]: [string[], string[]] = [[], []];
  if (!voterIds.some((id) => state.brokers.get(id) !== undefined)) return { withoutSpare, undecided };
  for (const topic of state.topics.all()) {
    const replicas = fewestReplicas(state, topic, voterIds);
    const own = topicMinimum(state, topic.name);
    if (!hasReplicaToSpare(own ?? highest, replicas)) withoutSpare.push(topic.name);
    else if (replicas === 2 && own === null && known.length < ofBrokers.length) undecided.push(topic.name);
  }
  return { withoutSpare: withoutSpare.sort(), undecided: undecided.sort() };
}

/** Among the partitions with a replica on one of these brokers; infinite: there is none. */
function fewestReplicas({ partitions }: StateView, topic: Topic, brokerIds: readonly number[]): number {
  let fewest = Number.POSITIVE_INFINITY;
  for (let partition = 0; partition < topic.partitionCount; partition++) {
    const row = rowOf(topic, partition);
    const count = partitions.replicaCountOf(row);
    if (count < fewest && brokerIds.some((id) => partitions.isReplica(row, id))) fewest = count;
  }
  return fewest;
}
