/** One seed: a cluster with messages runs on Kafka's controllers, is adopted, handed back and adopted again. */
import { SeededRandom } from '../../../src/base/random.ts';
import { adoptNode } from '../../../src/migration/adoption/adopt-node.ts';
import { handBackNode } from '../../../src/migration/adoption/hand-back-node.ts';
import { adoptedNode } from '../../migration/kafka-files/kafka-log-files.ts';
import { PARTITIONS } from '../restore/controllers.ts';
import { History, type Violation } from '../restore/history.ts';
import { between, chance, pick } from '../world/random-streams.ts';
import { KafkaControllers } from './kafka-controllers.ts';
import { NODE_IDS, type Node, newNode } from './nodes.ts';
import { QuorateControllers } from './quorate-controllers.ts';

export type Step = 'adopt' | 'hand back' | 'adopt again';

export interface RunResult {
  readonly seed: number;
  readonly violation: Violation | null;
  /** The last step before the run ended; null: there was none. */
  readonly lastStep: Step | null;
  /** The number of messages that were acknowledged before the first step, and after each. */
  readonly acknowledged: readonly number[];
}

/** `afterStep` may damage the files of a node, to test the invariant. */
export function runAdoption(seed: number, afterStep?: (step: Step, node: Node) => void): RunResult {
  const random = new SeededRandom(seed, 'adoption');
  const nodes = NODE_IDS.map(newNode);
  let controllers: KafkaControllers | QuorateControllers = new KafkaControllers(nodes, random);
  const history = new History(seed, controllers);
  const { cluster } = history;
  history.steps(between(random, 20, 50));
  const acknowledged = [cluster.countAcknowledged()];
  let lastStep: Step | null = null;
  for (const step of ['adopt', 'hand back', 'adopt again'] as const) {
    if (history.violation !== null) break;
    lastStep = step;
    // On Kafka, this leaves records that only the leader has.
    if (chance(random, 0.5)) history.reassign(pick(random, PARTITIONS));
    controllers.stop();
    for (const node of nodes) {
      const config = adoptedNode(node.id);
      if (step === 'hand back') handBackNode(node, { ...config, hasVoters: true });
      else adoptNode(node, { node: config, random, wallMs: 0, checkStopped: () => {} });
      afterStep?.(step, node);
    }
    controllers =
      step === 'hand back'
        ? new KafkaControllers(nodes, random)
        : new QuorateControllers(nodes, random, afterStep !== undefined);
    cluster.controllers = controllers;
    // The broker without a controller may keep running, and take messages by its old metadata.
    for (const broker of cluster.brokers) {
      if (NODE_IDS.includes(broker.id)) broker.stop();
      else broker.isConnected = false;
    }
    // The manual requires that Kafka runs on all nodes before they are adopted again.
    if (controllers instanceof KafkaControllers) controllers.failOver(nodes);
    const before = cluster.countAcknowledged();
    if (chance(random, 0.7)) history.heal();
    history.steps(between(random, 10, 30));
    acknowledged.push(cluster.countAcknowledged() - before);
  }
  history.heal();
  return { seed, violation: history.violation, lastStep, acknowledged };
}
