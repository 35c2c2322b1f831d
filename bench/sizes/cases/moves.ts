/** Reassignments, move jobs and healing. Mock brokers copy nothing, so each move lasts until it is cancelled. */
import { must } from '../../../src/base/assert.ts';
import { about, type Case } from '../case.ts';
import { bytesOf } from '../cluster/broker-responses.ts';
import { ADMIN } from '../cluster/leader.ts';
import { byTopic, type CopiedPartition } from '../cluster/metadata-copy.ts';
import type { SizedCluster } from '../cluster/sized-cluster.ts';
import { command } from '../command.ts';
import { change, type Fields, kafka, library, page, type Words } from '../interfaces.ts';
import { sumOf } from '../results.ts';
import { partitionLists } from './brokers.ts';
import { partitionCount, replicasOfBroker, totalOf } from './counts.ts';

const STARTS = { what: 'of all replicas of a broker', to: 'moving' } as const;
const CANCELS = { what: 'cancelled', from: 'moving', to: 'filled' } as const;
const DECOMMISSIONS = { to: 'decommissioning' } as const;
const IN_JOB = { from: 'decommissioning' } as const;
const CANCELS_JOB = { from: 'decommissioning', to: 'decommissioned' } as const;
const RECOMMISSIONS = { from: 'decommissioned', to: 'filled' } as const;
const JOB = { throttle: 0, ignoresRacks: false };
const THROTTLE = 10 * 1024 * 1024;

function toMove(cluster: SizedCluster): readonly CopiedPartition[] {
  return replicasOfBroker(cluster).filter(({ replicas }) => !replicas.includes(cluster.newBroker.id));
}

function moving({ copy }: SizedCluster): readonly CopiedPartition[] {
  return copy.partitionsWhere(({ isMoving }) => isMoving);
}

const movingCount = (cluster: SizedCluster): number => moving(cluster).length;

function targetOf({ broker, newBroker }: SizedCluster, { replicas }: CopiedPartition): readonly number[] {
  return replicas.map((id) => (id === broker.id ? newBroker.id : id));
}

type Reassignments = (cluster: SizedCluster) => readonly Fields<'AlterPartitionReassignments'>[];

/** `replicasOf` returns null to cancel a move. */
function reassignments(
  partitionsOf: typeof toMove,
  replicasOf: (cluster: SizedCluster, partition: CopiedPartition) => readonly number[] | null,
): Reassignments {
  return (cluster) =>
    partitionLists(cluster, partitionsOf(cluster)).map((some) => ({
      allowReplicationFactorChange: true,
      topics: byTopic(some, ({ name }, own) => ({
        name,
        partitions: own.map((one) => ({ partition: one.index, replicas: replicasOf(cluster, one) })),
      })),
    }));
}

const [starts, cancellations] = [reassignments(toMove, targetOf), reassignments(moving, () => null)];

function inKafkaProtocol(commands: Reassignments, details: typeof STARTS | typeof CANCELS): Case {
  return kafka(
    'AlterPartitionReassignments',
    (cluster) =>
      commands(cluster).map(({ topics }) => ({
        topics: topics.map(({ name, partitions }) => ({
          name,
          partitions: partitions.map(({ partition, replicas }) => ({ partitionIndex: partition, replicas })),
        })),
      })),
    details,
  );
}

function listed({ topics }: { readonly topics: readonly { readonly partitions: readonly unknown[] }[] }): number {
  return sumOf(topics, ({ partitions }) => partitions.length);
}

function writePlan(cluster: SizedCluster): Words {
  const { broker, newBroker } = cluster;
  const partitions = replicasOfBroker(cluster).map(({ topic, index, replicas, isMoving }) => ({
    topic: topic.name,
    partition: index,
    replicas: isMoving
      ? replicas.filter((id) => id !== broker.id)
      : replicas.map((id) => (id === broker.id ? newBroker.id : id)),
  }));
  return { file: cluster.controllers.write('plan.json', JSON.stringify({ version: 1, partitions })) };
}

function writeTopics({ controllers, content, brokers }: SizedCluster): Words {
  const topics = content.topics.map(({ name }) => ({ topic: name }));
  const file = controllers.write('topics.json', JSON.stringify({ version: 1, topics }));
  return { file, brokers: brokers.all.map(({ id }) => id).join() };
}

async function newestJob(cluster: SizedCluster): Promise<{ readonly jobId: number }> {
  const { jobs } = await cluster.client(ADMIN).execute({ kind: 'DescribeMoveJobs' });
  return { jobId: Math.max(...jobs.map(({ jobId }) => jobId)) };
}

const REASSIGNMENTS: readonly Case[] = [
  command('partitions reassign generate --topics-to-move-json-file :file --broker-list :brokers', {
    words: writeTopics,
    prints: ['"partition"', partitionCount],
  }),
  inKafkaProtocol(starts, STARTS),
  kafka('ListPartitionReassignments', () => [{}], { from: 'moving', expects: [movingCount, listed] }),
  library('ListPartitionReassignments', () => [{ topics: null }], { from: 'moving', expects: [movingCount, listed] }),
  command('partitions reassign list', { from: 'moving', prints: [':newBroker', movingCount] }),
  page('/api/moves', { from: 'moving', expects: [movingCount, totalOf] }),
  inKafkaProtocol(cancellations, CANCELS),
  library('AlterPartitionReassignments', starts, STARTS),
  library('AlterPartitionReassignments', cancellations, CANCELS),
  command('partitions reassign execute --reassignment-json-file :file --yes', { words: writePlan, to: 'moving' }),
  command('partitions reassign verify --reassignment-json-file :file', {
    words: writePlan,
    from: 'moving',
    exitCode: 10,
  }),
  command('partitions reassign cancel --all --yes', CANCELS),
  change(
    'move-partition',
    (cluster) => {
      const first = must(toMove(cluster)[0], 'the broker has replicas');
      return { topic: first.topic.name, partition: first.index, replicas: targetOf(cluster, first) };
    },
    { to: 'moving' },
  ),
];

const PLANS: readonly Case[] = [
  command('partitions rebalance --measure 0 --dry-run', { prints: [':newBroker'] }),
  change('rebalance', () => JOB, { isPreview: true }),
  command('topics alter --topic :topic --replication-factor 6 --measure 0 --dry-run'),
  change('set-replication-factor', ({ topic }) => ({ topic, factor: 6, ...JOB }), { isPreview: true }),
  command('brokers empty-disk :broker /data/disk-0 --dry-run'),
  command('cluster remove-node :broker --measure 0 --dry-run'),
];

const JOBS: readonly Case[] = [
  library(
    'StartMoveJob',
    (cluster) => [
      {
        ...{
          type: 'DECOMMISSION' as const,
          brokerIds: [cluster.broker.id],
          reason: '',
          throttleBytesPerSecond: 0,
          validateOnly: false,
        },
        moves: toMove(cluster).map((one) => ({
          ...{ topic: one.topic.name, partition: one.index, bytes: bytesOf(one) },
          ...{ from: one.replicas, to: targetOf(cluster, one) },
        })),
      },
    ],
    DECOMMISSIONS,
  ),
  library('DescribeMoveJobs', () => [{}], IN_JOB),
  library(
    'ThrottleMoveJob',
    async (cluster) => [{ ...(await newestJob(cluster)), throttleBytesPerSecond: THROTTLE, validateOnly: false }],
    IN_JOB,
  ),
  library('CancelMoveJob', async (cluster) => [{ ...(await newestJob(cluster)), validateOnly: false }], CANCELS_JOB),
  library('RecommissionBroker', ({ broker }) => [{ brokerId: broker.id, validateOnly: false }], RECOMMISSIONS),

  command('brokers decommission :broker --measure 0 --no-follow --yes', DECOMMISSIONS),
  command('jobs list', IN_JOB),
  command('jobs describe :jobId', { ...IN_JOB, words: newestJob }),
  command('jobs follow :jobId', { ...IN_JOB, words: newestJob, prints: ['\n'], isEndless: true, exitCode: 10 }),
  command(`jobs throttle :jobId ${THROTTLE}`, { ...IN_JOB, words: newestJob }),
  command('jobs cancel :jobId --yes', { ...CANCELS_JOB, words: newestJob }),
  command('brokers recommission :broker', RECOMMISSIONS),

  change('decommission', ({ broker }) => ({ brokerId: broker.id, ...JOB }), DECOMMISSIONS),
  page('/api/jobs', IN_JOB),
  page('/api/job-pace', IN_JOB),
  change('cancel-job', newestJob, CANCELS_JOB),
  change('recommission', ({ broker }) => ({ brokerId: broker.id }), RECOMMISSIONS),
];

const HEALING: readonly Case[] = [
  command('healing on --yes', { to: 'healing' }),
  command('healing status', { from: 'healing' }),
  page('/api/healing', { from: 'healing' }),
  change('pause-healing', () => ({ paused: true }), { from: 'healing' }),
  command('healing off --yes', { from: 'healing', to: 'filled' }),
  change('switch-healing', () => ({ enabled: true }), { to: 'healing' }),
  command('healing reset --yes', { from: 'healing', to: 'filled' }),
];

export const MOVES: readonly Case[] = [
  ...about(['topics', 'brokers'], [...PLANS, ...REASSIGNMENTS, ...JOBS]),
  ...about(['brokers'], HEALING),
];
