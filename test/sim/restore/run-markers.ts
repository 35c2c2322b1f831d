/**
 * One seed: transactions are ending when all brokers stop, and the brokers return one after the other, in half of the
 * seeds after a restore. A coordinator that gets its log sends the markers that are due, and Kafka 4.3 drops a marker
 * for a partition without a leader.
 */

import { SeededRandom } from '../../../src/base/random.ts';
import type { LogEndRequest } from '../../../src/controller/partitions/log-end-reports.ts';
import type { LogEndResult } from '../../../src/metadata/partitions/log-end.ts';
import { topic } from '../../controller/requests.ts';
import { logTo } from '../../fixtures/reported-logs.ts';
import { allPartitions, Violation } from '../oracles/oracle.ts';
import { between, shuffled } from '../world/random-streams.ts';
import type { Broker } from './broker.ts';
import { Cluster } from './cluster.ts';
import { copyState } from './controllers.ts';
import { afterRestore } from './saved-metadata.ts';
import { SingleController, TIMEOUT } from './single-controller.ts';

const INVARIANTS = {
  P1: 'if all brokers start within ten seconds, no coordinator finds a partition without a leader',
  P2: 'when all brokers are back, every partition gets a leader',
} as const;

const TRANSACTION_STATE = '__transaction_state';
const STEP_MS = 250;
/** Longer than a session. */
const DOWN_MS = 3_000;
const START_WITHIN_MS = 10_000;
const END_MS = 20_000;

/** All replicas have the same messages. A broker that a restore has added as a replica has none. */
class ControllerOfEqualLogs extends SingleController {
  protected override requestLogEnds(request: LogEndRequest, broker: Broker | undefined): readonly LogEndResult[] {
    return request.partitions.map(({ topicId, partition }) => {
      if (broker === undefined) return TIMEOUT;
      const row = this.state.topics.byId(topicId)?.rowOf(partition) ?? -1;
      const isAdded = this.state.partitions.removingOf(row).includes(broker.id);
      return isAdded ? logTo(0) : logTo(100);
    });
  }
}

export interface MarkersResult {
  readonly violation: Violation | null;
  readonly isRestore: boolean;
  /** A coordinator's broker was back while a partition of another topic still had no leader. */
  readonly hadToWait: boolean;
}

export function runMarkers(seed: number): MarkersResult {
  const random = new SeededRandom(seed, 'markers');
  const cluster = stoppedCluster(random);
  const isRestore = seed % 2 === 0;
  if (isRestore) {
    const saved = copyState(cluster.controllers.state, cluster.controllers.endOffset);
    cluster.controllers = new ControllerOfEqualLogs(afterRestore(saved, false).state);
  } else cluster.advance(DOWN_MS, () => true);
  const startsMs = new Map(cluster.brokers.map((broker) => [broker, random.nextInt(START_WITHIN_MS)]));
  let hadToWait = false;
  const result = (violation: Violation | null): MarkersResult => ({ violation, isRestore, hadToWait });
  for (let nowMs = 0; nowMs < END_MS; nowMs += STEP_MS) {
    for (const [broker, startMs] of startsMs) if (nowMs >= startMs && !broker.isConnected) cluster.connect(broker);
    cluster.advance(STEP_MS, () => true);
    const { state, violation } = cluster.controllers;
    if (violation !== null) return result(violation);
    const all = allPartitions(state).map(({ topic: { name }, partition, row }) => ({
      name: `${name}-${partition}`,
      isLog: name === TRANSACTION_STATE,
      hasLeader: state.partitions.leaderOf(row) >= 0,
      isBack: state.partitions.replicasOf(row).some((id) => state.brokers.isActive(id)),
    }));
    if (all.every(({ hasLeader }) => hasLeader)) return result(null);
    const offline = all.find(({ isLog, hasLeader }) => !isLog && !hasLeader);
    if (offline === undefined) continue;
    hadToWait ||= all.some(({ isLog, isBack }) => isLog && isBack);
    const coordinator = all.find(({ isLog, hasLeader }) => isLog && hasLeader);
    if (coordinator !== undefined)
      return result(broken('P1', `after ${nowMs} ms, ${coordinator.name} drops a marker for ${offline.name}`));
  }
  return result(broken('P2', `a partition has no leader after ${END_MS} ms`));
}

function stoppedCluster(random: SeededRandom): Cluster {
  const cluster = new Cluster(new ControllerOfEqualLogs());
  for (const broker of cluster.brokers) cluster.connect(broker);
  const topics = shuffled(random, ['orders', 'payments', TRANSACTION_STATE]).map((name) =>
    topic(name, { partitions: between(random, 1, 4), replicationFactor: between(random, 1, 3) }),
  );
  cluster.controllers.run({ kind: 'CreateTopics', topics, validateOnly: false });
  for (const broker of cluster.brokers) broker.stop();
  return cluster;
}

function broken(id: keyof typeof INVARIANTS, what: string): Violation {
  return new Violation(id, INVARIANTS[id], what);
}
