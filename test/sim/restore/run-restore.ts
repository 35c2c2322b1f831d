/** One seed: a history, the loss of all controllers, a start from older metadata, and more history. */
import { named, topic } from '../../controller/requests.ts';
import type { Cluster } from './cluster.ts';
import { copyState, PARTITIONS, partitionsOf } from './controllers.ts';
import { History, LATE_BROKER, type Violation } from './history.ts';
import { loseTailAfterReport } from './lost-tail.ts';
import { RestoredController } from './restored-controller.ts';
import { afterRecovery, afterRestore } from './saved-metadata.ts';
import { SingleController } from './single-controller.ts';

const STEPS_BEFORE = 60;
const STEPS_AFTER = 60;
/** In one of so many seeds, a broker crashes after its report. */
const CRASH_ONE_IN = 3;
/** In one of so many seeds, a topic is newer than the saved metadata. */
const LATER_TOPIC_ONE_IN = 4;
/** In one of so many seeds, records are deleted. */
const DELETIONS_ONE_IN = 5;

export interface RunResult {
  readonly seed: number;
  readonly violation: Violation | null;
  /** The quorum was recovered from a surviving voter, not restored from a backup. */
  readonly isRecovery: boolean;
  readonly acknowledgedBefore: number;
  readonly acknowledgedAfter: number;
  /** When the controllers were lost, a partition had none of its saved replicas left. */
  readonly wasMovedAway: boolean;
  /** A broker that the saved metadata does not know had messages. */
  readonly hadUnknownBroker: boolean;
  /** A replica lost its tail between its report and the election. */
  readonly lostTail: boolean;
  /** A running broker got no metadata until it was restarted. */
  readonly wasHeldBack: boolean;
}

export function runRestore(seed: number, trustIsr: boolean): RunResult {
  const run = new History(seed, new SingleController());
  const { cluster, random } = run;
  if (seed % DELETIONS_ONE_IN === 0) run.deletions = ['records'];

  // A backup is from any moment. A surviving voter lags by little, and may have voted in later elections.
  const isRecovery = random.nextInt(2) === 0;
  const stepsMissed = random.nextInt(isRecovery ? STEPS_BEFORE / 4 : STEPS_BEFORE);
  run.steps(STEPS_BEFORE - stepsMissed);
  const saved = copyState(cluster.controllers.state, cluster.controllers.endOffset);
  const savedPartitions = partitionsOf(cluster.controllers);
  run.steps(stepsMissed);
  if (seed % LATER_TOPIC_ONE_IN === 0) createLaterTopic(cluster);

  const acknowledgedBefore = cluster.countAcknowledged();
  const wasMovedAway = partitionsOf(cluster.controllers).some(({ partition, replicas }) =>
    replicas.every((id) => !savedPartitions[partition]?.replicas.includes(id)),
  );
  const hadUnknownBroker = cluster.brokers.some(
    (broker) => !saved.brokers.get(broker.id) && PARTITIONS.some((partition) => broker.log(partition).length > 0),
  );

  // Brokers that keep running still take messages, by their old metadata.
  for (const broker of cluster.brokers) broker.isConnected = false;
  const directory = isRecovery ? afterRecovery(saved, random.nextInt(5), trustIsr) : afterRestore(saved, trustIsr);
  const restored = new RestoredController(directory);
  cluster.controllers = restored;
  // A running broker fetches even if the controller does not know it.
  for (const broker of cluster.brokers)
    if (broker.brokerEpoch >= 0 && !saved.brokers.get(broker.id)) restored.sendMetadata(broker);
  run.isRestored = true;
  // No controller can wait for a broker that it has never heard of. So that one is back before the last report.
  if (hadUnknownBroker) run.lastToReport = 1 + random.nextInt(LATE_BROKER - 1);
  const lostTail = seed % CRASH_ONE_IN === 0 && loseTailAfterReport(run);
  run.steps(STEPS_AFTER);
  run.heal();
  const acknowledgedAfter = cluster.countAcknowledged() - acknowledgedBefore;
  return {
    seed,
    violation: run.violation,
    isRecovery,
    acknowledgedBefore,
    acknowledgedAfter,
    wasMovedAway,
    hadUnknownBroker,
    lostTail,
    wasHeldBack: restored.restarts > 0,
  };
}

/** Creates a topic with a replica on one running broker. */
function createLaterTopic(cluster: Cluster): void {
  const { controllers, brokers } = cluster;
  const host = brokers.find(
    ({ id, isConnected }) => isConnected && controllers.state.brokers.get(id)?.fenced === false,
  );
  if (host === undefined) return;
  const assignments = [{ partition: 0, replicas: [host.id] }];
  controllers.run({ kind: 'CreateTopics', topics: [topic('later', { assignments })], validateOnly: false });
  controllers.serve([host], () => true);
  host.otherReplicas = [{ topic: 'later', topicId: named('later'), partition: 0 }];
}
