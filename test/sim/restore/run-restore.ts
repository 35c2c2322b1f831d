/** One seed: a history, the loss of all controllers, a start from older metadata, and more history. */
import { SeededRandom } from '../../../src/base/random.ts';
import { createTopics, topic } from '../../controller/requests.ts';
import type { Broker } from './broker.ts';
import { Cluster } from './cluster.ts';
import { copyState, PARTITIONS, partitionsOf, restoreController, startController, TOPIC } from './controllers.ts';

const STEPS_BEFORE = 60;
const STEPS_AFTER = 60;
const STEP_MS = 500;
const MAX_HEALING_STEPS = 60;
/** It is not among the first brokers, so the saved metadata may not know it. */
const LATE_BROKER = 4;

export interface Violation {
  readonly kind: 'lost-before-restore' | 'lost-after-restore' | 'no-leader';
  readonly details: string;
}

export interface RunResult {
  readonly seed: number;
  readonly violation: Violation | null;
  readonly acknowledgedBefore: number;
  readonly acknowledgedAfter: number;
  /** When the controllers were lost, a partition had none of its saved replicas left. */
  readonly wasMovedAway: boolean;
  /** A broker that the saved metadata does not know had messages. */
  readonly hadUnknownBroker: boolean;
}

export function runRestore(seed: number, trustIsr: boolean): RunResult {
  const run = new Run(seed);
  const { cluster, random } = run;
  const countAcknowledged = (): number => cluster.acknowledged.reduce((sum, { size }) => sum + size, 0);

  // A backup is from any moment. A surviving voter lags by little, and may have voted in later elections.
  const isRecovery = random.nextInt(2) === 0;
  const stepsMissed = random.nextInt(isRecovery ? STEPS_BEFORE / 4 : STEPS_BEFORE);
  run.steps(STEPS_BEFORE - stepsMissed);
  const saved = copyState(cluster.world.state, cluster.world.endOffset);
  const savedPartitions = partitionsOf(cluster.world);
  run.steps(stepsMissed);

  const acknowledgedBefore = countAcknowledged();
  const wasMovedAway = partitionsOf(cluster.world).some(({ partition, replicas }) =>
    replicas.every((id) => !savedPartitions[partition]?.replicas.includes(id)),
  );
  const hadUnknownBroker = cluster.brokers.some(
    (broker) => !saved.brokers.get(broker.id) && PARTITIONS.some((partition) => broker.log(partition).length > 0),
  );

  // Brokers that keep running still take messages, by their old metadata.
  for (const broker of cluster.brokers) broker.isConnected = false;
  cluster.replaceController(restoreController(saved, isRecovery ? random.nextInt(5) : 0, trustIsr));
  run.isRestored = true;
  // No controller can wait for a broker that it has never heard of. So that one is back before the last report.
  if (hadUnknownBroker) run.lastToReport = 1 + random.nextInt(LATE_BROKER - 1);
  run.steps(STEPS_AFTER);
  run.heal();
  const acknowledgedAfter = countAcknowledged() - acknowledgedBefore;
  return { seed, violation: run.violation, acknowledgedBefore, acknowledgedAfter, wasMovedAway, hadUnknownBroker };
}

class Run {
  readonly cluster = new Cluster();
  readonly random: SeededRandom;
  isRestored = false;
  /** This broker does not report before the late broker has registered. */
  lastToReport: number | null = null;
  /** The first one. */
  violation: Violation | null = null;
  #step = 0;
  readonly #lateBrokerStep: number;

  constructor(seed: number) {
    this.random = new SeededRandom(seed, 'restore');
    this.#lateBrokerStep = this.random.nextInt(STEPS_BEFORE / 2);
    for (const broker of this.cluster.brokers) if (broker.id !== LATE_BROKER) this.cluster.connect(broker);
    const count = 1 + this.random.nextInt(3);
    const assignments = PARTITIONS.map((partition) => ({ partition, replicas: this.#pickReplicas(count) }));
    createTopics(this.cluster.world, [topic(TOPIC, { assignments })]);
  }

  steps(count: number): void {
    for (let done = 0; done < count && this.violation === null; done++) {
      this.#act();
      this.#finishStep();
    }
  }

  /** All brokers come back and report. Then every partition must get a leader. */
  heal(): void {
    const { cluster } = this;
    for (let done = 0; done < MAX_HEALING_STEPS && this.violation === null; done++) {
      for (const broker of cluster.brokers) {
        broker.failsToReport = false;
        cluster.connect(broker);
      }
      this.#finishStep();
      const isBack = cluster.brokers.every(({ isConnected }) => isConnected);
      if (isBack && partitionsOf(cluster.world).every(({ leader }) => leader >= 0)) return;
    }
    this.violation ??= { kind: 'no-leader', details: JSON.stringify(partitionsOf(cluster.world)) };
  }

  #act(): void {
    const { cluster, random } = this;
    const { world } = cluster;
    const broker = cluster.brokers[random.nextInt(cluster.brokers.length)] as Broker;
    const partition = random.nextInt(PARTITIONS.length);
    const roll = random.nextInt(100);
    const fetchSize = (): number => [0, 1, 100, 100][random.nextInt(4)] ?? 0;
    if (roll < 32) for (const each of PARTITIONS) cluster.produce(each, fetchSize);
    else if (roll < 52) for (const each of PARTITIONS) cluster.alterIsr(each);
    else if (roll < 74) {
      if (broker.id !== LATE_BROKER || this.#step >= this.#lateBrokerStep) cluster.connect(broker);
    } else if (roll < 79) broker.stop();
    else if (roll < 91) {
      const replicas = this.#pickReplicas(1 + random.nextInt(3));
      const topics = [{ name: TOPIC, partitions: [{ partition, replicas }] }];
      world.run({ kind: 'AlterPartitionReassignments', topics, allowReplicationFactorChange: true });
    } else if (roll < 94) world.run({ kind: 'ElectLeaders', electionType: 'PREFERRED', partitions: null });
    else if (roll < 97) broker.failsToReport = this.isRestored && !broker.failsToReport;
    else cluster.replaceController(startController(world.state, world.endOffset, world.nowMs));
  }

  #finishStep(): void {
    const { cluster } = this;
    const isLateBrokerBack = cluster.world.state.brokers.get(LATE_BROKER) !== undefined;
    cluster.advance(
      STEP_MS,
      ({ id, failsToReport }) => !failsToReport && (isLateBrokerBack || id !== this.lastToReport),
    );
    const lost = cluster.findLostMessage();
    const kind = this.isRestored ? 'lost-after-restore' : 'lost-before-restore';
    if (lost !== null) this.violation = { kind, details: `step ${this.#step}: ${lost}` };
    this.#step++;
  }

  #pickReplicas(count: number): readonly number[] {
    const ids = this.cluster.world.state.brokers.all().map(({ brokerId }) => brokerId);
    return Array.from({ length: count }).flatMap(() => ids.splice(this.random.nextInt(ids.length), 1));
  }
}
