/**
 * Changes of the metadata. Each uses new names, and leaves the metadata as large as it was. An election may interrupt
 * any of them, so all can be repeated.
 */
import { must } from '../../src/base/assert.ts';
import { errorOf, type Failure, isFailure } from '../../src/base/error.ts';
import { MAX_KEPT_TOPICS } from '../../src/base/settings/kept-topics.ts';
import type { AdminClient } from '../../src/client/admin-client.ts';
import { waitFor } from './wait.ts';

export const LASTING_TOPIC = 'lasting';
export const MOVED_TOPIC = 'moved';
const TOPICS_PER_ROUND = 200;
const KEPT_TOPICS = 2 * TOPICS_PER_ROUND;

function succeeded<T extends object>(result: T | undefined): Exclude<T, Failure> {
  const found = must(result, 'each item has a result');
  if (isFailure(found)) throw errorOf(found);
  return found as Exclude<T, Failure>;
}

export async function createTopics(admin: AdminClient, names: readonly string[], partitions: number): Promise<void> {
  const configs = [{ name: 'retention.ms', value: '3600000' }];
  const { topics } = await admin.createTopics(
    names.map((name) => ({ name, partitions, replicationFactor: 2, configs })),
  );
  for (const { result } of topics)
    if (isFailure(result) && result.code !== 'TOPIC_ALREADY_EXISTS') throw errorOf(result);
}

/** The default would be reached only after a hundred rounds. */
export async function limitKeptTopics(admin: AdminClient): Promise<void> {
  const configs = [{ name: MAX_KEPT_TOPICS, operation: 'SET', value: `${KEPT_TOPICS}` } as const];
  const { resources } = await admin.incrementalAlterConfigs([{ resourceType: 'BROKER', resourceName: '', configs }], {
    skipBrokerCheck: true,
  });
  for (const { failure } of resources) if (failure !== null) throw errorOf(failure);
}

export async function churnTopics(admin: AdminClient, round: number): Promise<void> {
  const names = Array.from({ length: TOPICS_PER_ROUND }, (_, index) => `topic-${round}-${index}`);
  await createTopics(admin, names, 2 + (round % 5));
  await admin.deleteTopics(names.map((name) => ({ name })));
}

export async function churnUser(admin: AdminClient, round: number): Promise<void> {
  const name = `user-${round}`;
  const acl = {
    principal: `User:${name}`,
    host: '*',
    resourceType: 'TOPIC',
    resourceName: `topic-${round}-`,
    patternType: 'PREFIXED',
    operation: 'READ',
    permissionType: 'ALLOW',
  } as const;
  const setQuota = (value: number | null): Promise<unknown> =>
    admin.alterClientQuotas([
      { entity: [{ type: 'user', name }], changes: [{ key: 'controller_mutation_rate', value }] },
    ]);
  await Promise.all([admin.setPassword(name, `password-${round}`), admin.createAcls([acl]), setQuota(1_000)]);
  await Promise.all([admin.setPassword(name, null), admin.deleteAcls([acl]), setQuota(null)]);
}

/** Reports all replicas as in sync, as the leaders would. Returns whether they were in sync already. */
export async function expandIsrs(admin: AdminClient): Promise<boolean> {
  const [{ brokers }, { topics }] = await Promise.all([
    admin.describeBrokers(),
    admin.describeTopics([{ name: LASTING_TOPIC }, { name: MOVED_TOPIC }]),
  ]);
  const members = brokers
    .map((each) => succeeded(each))
    .map(({ brokerId, brokerEpoch }) => ({ brokerId, brokerEpoch }));
  const lagging = topics
    .map((each) => succeeded(each))
    .map(({ topicId, partitions }) => ({
      topicId,
      partitions: partitions.filter(({ isr, replicas }) => isr.length < replicas.length),
    }));
  const requests = lagging.flatMap(({ topicId, partitions: all }) =>
    members.flatMap((member) => {
      const partitions = all
        .filter(({ leader }) => leader === member.brokerId)
        .map(({ partition, leaderEpoch, partitionEpoch, replicas }) => ({
          partition,
          leaderEpoch,
          partitionEpoch,
          newIsr: members.filter(({ brokerId }) => replicas.includes(brokerId)),
          leaderRecoveryState: 'RECOVERED' as const,
        }));
      const command = { kind: 'AlterPartition', ...member, topics: [{ topicId, partitions }] } as const;
      return partitions.length === 0 ? [] : [admin.execute(command)];
    }),
  );
  await Promise.all(requests);
  return lagging.every(({ partitions }) => partitions.length === 0);
}

/** Runs a job that replaces a replica of each partition. Returns the job's id. */
export async function moveReplicas(admin: AdminClient, brokerIds: readonly number[]): Promise<number> {
  const newestJob = async () => (await admin.execute({ kind: 'DescribeMoveJobs' })).jobs[0];
  if ((await newestJob())?.state !== 'RUNNING') {
    const { partitions } = succeeded((await admin.describeTopics([{ name: MOVED_TOPIC }])).topics[0]);
    const moves = partitions.map(({ partition, replicas: from }) => {
      const to = [...from.slice(1), ...brokerIds.filter((id) => !from.includes(id))];
      return { topic: MOVED_TOPIC, partition, from, to, bytes: 0 };
    });
    await admin.execute({
      kind: 'StartMoveJob',
      type: 'REBALANCE',
      brokerIds: [],
      moves,
      reason: 'a long life',
      throttleBytesPerSecond: 1_000_000,
      validateOnly: false,
    });
  }
  await waitFor(async () => (await expandIsrs(admin)) && (await newestJob())?.state !== 'RUNNING', 'the job to end');
  return must(await newestJob(), 'a job has run').jobId;
}
