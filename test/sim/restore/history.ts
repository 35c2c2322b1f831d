/** A random history of a cluster: messages, ISR changes, reassignments, restarts of brokers and fail-overs. */

import { ok } from 'node:assert';
import { SeededRandom } from '../../../src/base/random.ts';
import { ELR_FEATURE, METADATA_VERSION } from '../../../src/metadata/features.ts';
import { topic } from '../../controller/requests.ts';
import { between, chance, pick } from '../world/random-streams.ts';
import type { Broker } from './broker.ts';
import { Cluster } from './cluster.ts';
import { type Controllers, PARTITIONS, partitionsOf, TOPIC } from './controllers.ts';
import { SESSION_MS } from './single-controller.ts';

export const STEP_MS = 500;
const MAX_HEALING_STEPS = 60;
/** It is not among the first brokers, so older metadata may not know it. */
export const LATE_BROKER = 4;
/** It may start after at most this many steps. */
const LATE_BROKER_STEPS = 30;

export interface Violation {
  readonly kind: 'lost-message' | 'no-leader' | 'controller';
  readonly details: string;
}

export class History {
  readonly cluster: Cluster;
  readonly random: SeededRandom;
  isRestored = false;
  /** What deletes messages: DeleteRecords at the leader, or retention at any one replica. */
  deletions: readonly ('records' | 'retention')[] = [];
  /** This broker does not report before the late broker has registered. */
  lastToReport: number | null = null;
  /** The first one. */
  violation: Violation | null = null;
  #step = 0;
  readonly #lateBrokerStep: number;

  constructor(seed: number, controllers: Controllers) {
    this.cluster = new Cluster(controllers);
    this.random = new SeededRandom(seed, 'restore');
    this.#lateBrokerStep = this.random.nextInt(LATE_BROKER_STEPS);
    for (const broker of this.cluster.brokers) if (broker.id !== LATE_BROKER) this.cluster.connect(broker);
    const count = 1 + this.random.nextInt(3);
    const assignments = PARTITIONS.map((partition) => ({ partition, replicas: this.#pickReplicas(count) }));
    controllers.run({ kind: 'CreateTopics', topics: [topic(TOPIC, { assignments })], validateOnly: false });
  }

  steps(count: number): void {
    for (let done = 0; done < count && this.violation === null; done++) {
      this.#act();
      if (this.deletions.length > 0 && chance(this.random, 0.15)) this.#delete();
      this.#finishStep();
    }
  }

  /** Steps in which only time passes. */
  wait(count: number): void {
    for (let done = 0; done < count && this.violation === null; done++) this.#finishStep();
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
      if (isBack && partitionsOf(cluster.controllers).every(({ leader }) => leader >= 0)) return;
    }
    this.violation ??= { kind: 'no-leader', details: JSON.stringify(partitionsOf(cluster.controllers)) };
  }

  /** Starts to move a partition to random brokers. */
  reassign(partition: number): void {
    const replicas = this.#pickReplicas(1 + this.random.nextInt(3));
    const topics = [{ name: TOPIC, partitions: [{ partition, replicas }] }];
    this.cluster.controllers.run({ kind: 'AlterPartitionReassignments', topics, allowReplicationFactorChange: true });
  }

  enableElr(): void {
    const { cluster, random } = this;
    const { controllers } = cluster;
    const updates = [
      { feature: METADATA_VERSION, maxVersionLevel: 27, upgradeType: 'UPGRADE' },
      { feature: ELR_FEATURE, maxVersionLevel: 1, upgradeType: 'UPGRADE' },
    ] as const;
    controllers.run({ kind: 'UpdateFeatures', updates, validateOnly: false });
    ok(controllers.state.features.levelOf(ELR_FEATURE) === 1, 'the controller has rejected the feature');
    cluster.minIsr = between(random, 1, 2);
    const configs = [{ name: 'min.insync.replicas', operation: 'SET', value: `${cluster.minIsr}` }] as const;
    const resources = [{ resourceType: 'TOPIC', resourceName: TOPIC, configs }] as const;
    controllers.run({ kind: 'IncrementalAlterConfigs', resources, validateOnly: false });
  }

  /** A leader takes messages that not all followers copy, and stops. Its log may stay the longest. */
  leaveTail(): void {
    const { cluster, random } = this;
    const partition = pick(random, PARTITIONS);
    for (let left = between(random, 1, 10); left > 0; left--) cluster.produce(partition, () => pick(random, [0, 0, 1]));
    cluster.brokers.find((broker) => broker.leading(partition) !== null)?.stop();
    this.wait(SESSION_MS / STEP_MS + 1);
    for (let left = random.nextInt(4); left > 0; left--) cluster.produce(partition, () => Number.POSITIVE_INFINITY);
  }

  #act(): void {
    const { cluster, random } = this;
    const { controllers } = cluster;
    const broker = cluster.brokers[random.nextInt(cluster.brokers.length)] as Broker;
    const partition = random.nextInt(PARTITIONS.length);
    const roll = random.nextInt(100);
    const fetchSize = (): number => [0, 1, 100, 100][random.nextInt(4)] ?? 0;
    if (roll < 32) for (const each of PARTITIONS) cluster.produce(each, fetchSize);
    else if (roll < 52) for (const each of PARTITIONS) cluster.alterIsr(each);
    else if (roll < 74) {
      if (broker.id !== LATE_BROKER || this.#step >= this.#lateBrokerStep) cluster.connect(broker);
    } else if (roll < 79) broker.stop();
    else if (roll < 91) this.reassign(partition);
    else if (roll < 94) controllers.run({ kind: 'ElectLeaders', electionType: 'PREFERRED', partitions: null });
    else if (roll < 97) broker.failsToReport = this.isRestored && !broker.failsToReport;
    else controllers.failOver();
  }

  #delete(): void {
    const { cluster, random } = this;
    const partition = pick(random, PARTITIONS);
    const isRetention = pick(random, this.deletions) === 'retention';
    const broker = isRetention ? pick(random, cluster.brokers) : cluster.brokers.find((one) => one.leading(partition));
    if (broker?.isConnected) cluster.deleteMessages(broker, partition, pick(random, [0.5, 1]));
  }

  #finishStep(): void {
    const { cluster } = this;
    const isLateBrokerBack = cluster.controllers.state.brokers.get(LATE_BROKER) !== undefined;
    cluster.advance(
      STEP_MS,
      ({ id, failsToReport }) => !failsToReport && (isLateBrokerBack || id !== this.lastToReport),
    );
    const { violation } = cluster.controllers;
    if (violation !== null)
      this.violation = { kind: 'controller', details: `${violation.oracle}: ${violation.message}` };
    const lost = cluster.findLostMessage();
    if (lost !== null) this.violation = { kind: 'lost-message', details: `step ${this.#step}: ${lost}` };
    this.#step++;
  }

  #pickReplicas(count: number): readonly number[] {
    const ids = this.cluster.controllers.state.brokers.all().map(({ brokerId }) => brokerId);
    return Array.from({ length: count }).flatMap(() => ids.splice(this.random.nextInt(ids.length), 1));
  }
}
