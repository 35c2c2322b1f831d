/** Brokers without a process: they are registered and unfenced, so that replicas can be placed on them. */

import { must } from '../../src/base/assert.ts';
import { isFailure, QuorateError, succeeded } from '../../src/base/error.ts';
import { randomUuid } from '../../src/base/uuid.ts';
import type { AdminClient } from '../../src/client/admin-client.ts';
import { systemRandom } from '../../src/client/system-random.ts';
import { NEWEST_QUORATE_VERSION, QUORATE_VERSION } from '../../src/metadata/features.ts';
import type { BrokerDescription } from '../../src/schema/commands/commands.ts';
import { heartbeatCommand, registerCommand } from '../fixtures/records.ts';
import { until } from './until.ts';

/** Paper brokers send no heartbeats: they need a session that outlasts the test. */
export const PAPER_YAML = 'timers:\n  brokerSessionTimeoutMs: 3600000\n';
/** Higher than any offset: a paper broker never lags. */
export const HAS_SEEN_ALL = 2 ** 50;

/** Registers and unfences brokers 1001, 1002, … */
export async function registerPaperBrokers(
  admin: Pick<AdminClient, 'execute'>,
  clusterId: string,
  count: number,
): Promise<void> {
  for (let brokerId = 1001; brokerId <= 1000 + count; brokerId++) {
    const { brokerEpoch } = await admin.execute(
      registerCommand({
        clusterId,
        brokerId,
        incarnationId: randomUuid(systemRandom),
        listeners: [{ name: 'PLAINTEXT', host: 'localhost', port: 0, securityProtocol: 'PLAINTEXT' }],
        features: [
          { name: 'metadata.version', minVersion: 1, maxVersion: 25 },
          { name: 'quorate.native', minVersion: 1, maxVersion: 1 },
          { name: 'kraft.version', minVersion: 0, maxVersion: 1 },
          { name: QUORATE_VERSION, minVersion: 0, maxVersion: NEWEST_QUORATE_VERSION },
        ],
      }),
    );
    await admin.execute(heartbeatCommand({ brokerId, brokerEpoch, metadataEndOffset: HAS_SEEN_ALL }));
  }
}

/** Registers the Kafka brokers 101 to 103. They have no listener, so that the controllers connect to nothing. */
export async function registerKafkaBrokers(
  admin: AdminClient,
  clusterId: string,
): Promise<readonly BrokerDescription[]> {
  const features = [
    { name: 'metadata.version', minVersion: 7, maxVersion: 33 },
    { name: 'eligible.leader.replicas.version', minVersion: 0, maxVersion: 1 },
    { name: 'kraft.version', minVersion: 0, maxVersion: 1 },
  ];
  for (const brokerId of [101, 102, 103]) {
    const ids = { incarnationId: randomUuid(systemRandom), logDirs: [randomUuid(systemRandom)] };
    await admin.execute(registerCommand({ brokerKind: 'kafka', clusterId, brokerId, features, listeners: [], ...ids }));
  }
  return (await admin.describeBrokers()).brokers.map(succeeded);
}

/** Creates a topic on the cluster's first brokers, in one attempt. Throws the QuorateError if it is rejected. */
export async function createTopicOnce(
  admin: AdminClient,
  name: string,
  partitions: number,
  replicationFactor = 1,
): Promise<void> {
  const topic = { name, partitions, replicationFactor, assignments: null, configs: [] };
  const { topics } = await admin.createTopics([topic]);
  const result = topics[0]?.result;
  if (result === undefined) throw new Error(`no answer for ${name}`);
  if (isFailure(result)) throw new QuorateError(result.code, result.message);
}

/**
 * Like {@link createTopicOnce}, but if the leader may change: before another attempt, it checks whether the topic
 * exists.
 */
export async function createTopic(...wanted: Parameters<typeof createTopicOnce>): Promise<void> {
  const [admin, name] = wanted;
  for (;;) {
    try {
      return await createTopicOnce(...wanted);
    } catch (thrown) {
      if (!(thrown instanceof QuorateError) || thrown.code !== 'OUTCOME_UNKNOWN') throw thrown;
      const [found] = (await admin.describeTopics([{ name }])).topics;
      if (found !== undefined && !isFailure(found)) return;
    }
  }
}

/** Reports each new replica as in sync, as the partition's leader would, until the newest move job has ended. */
export async function finishMoveJob(admin: AdminClient): Promise<void> {
  await until(async () => {
    const { brokers } = await admin.describeBrokers();
    const epochs = new Map(brokers.flatMap((each) => (isFailure(each) ? [] : [[each.brokerId, each.brokerEpoch]])));
    const member = (brokerId: number) => ({ brokerId, brokerEpoch: must(epochs.get(brokerId), 'a registered broker') });
    for (const topic of (await admin.describeTopics()).topics) {
      if (isFailure(topic)) throw new QuorateError(topic.code, topic.message);
      for (const { partition, leader, leaderEpoch, partitionEpoch, replicas, addingReplicas } of topic.partitions) {
        if (addingReplicas.length === 0) continue;
        const newIsr = replicas.map(member);
        const partitions = [
          { partition, leaderEpoch, partitionEpoch, newIsr, leaderRecoveryState: 'RECOVERED' } as const,
        ];
        await admin.execute({
          kind: 'AlterPartition',
          ...member(leader),
          topics: [{ topicId: topic.topicId, partitions }],
        });
      }
    }
    return (await admin.execute({ kind: 'DescribeMoveJobs' })).jobs[0]?.state !== 'RUNNING';
  }, 'the move job to end');
}
