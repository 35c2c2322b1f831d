/** One seed: a history, the loss of all controllers, a start from older metadata, and more history. */
import { copyState, PARTITIONS, partitionsOf } from './controllers.ts';
import { History, LATE_BROKER, type Violation } from './history.ts';
import { loseTailAfterReport } from './lost-tail.ts';
import { recoveredState, restoredState } from './saved-metadata.ts';
import { SingleController } from './single-controller.ts';

const STEPS_BEFORE = 60;
const STEPS_AFTER = 60;
/** In one of so many seeds, a broker crashes after its report. */
const CRASH_ONE_IN = 3;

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
}

export function runRestore(seed: number, trustIsr: boolean): RunResult {
  const run = new History(seed, new SingleController());
  const { cluster, random } = run;

  // A backup is from any moment. A surviving voter lags by little, and may have voted in later elections.
  const isRecovery = random.nextInt(2) === 0;
  const stepsMissed = random.nextInt(isRecovery ? STEPS_BEFORE / 4 : STEPS_BEFORE);
  run.steps(STEPS_BEFORE - stepsMissed);
  const saved = copyState(cluster.controllers.state, cluster.controllers.endOffset);
  const savedPartitions = partitionsOf(cluster.controllers);
  run.steps(stepsMissed);

  const acknowledgedBefore = cluster.countAcknowledged();
  const wasMovedAway = partitionsOf(cluster.controllers).some(({ partition, replicas }) =>
    replicas.every((id) => !savedPartitions[partition]?.replicas.includes(id)),
  );
  const hadUnknownBroker = cluster.brokers.some(
    (broker) => !saved.brokers.get(broker.id) && PARTITIONS.some((partition) => broker.log(partition).length > 0),
  );

  // Brokers that keep running still take messages, by their old metadata.
  for (const broker of cluster.brokers) broker.isConnected = false;
  const state = isRecovery ? recoveredState(saved, random.nextInt(5), trustIsr) : restoredState(saved, trustIsr);
  cluster.controllers = new SingleController(state);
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
  };
}
