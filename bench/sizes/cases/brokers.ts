/** Queries about brokers, and a broker's way out of the cluster and back. */
import { must } from '../../../src/base/assert.ts';
import { newUuid } from '../../../src/embedded/new-uuid.ts';
import type { RequestFields } from '../../../src/net/kafka/wire/apis.ts';
import { batches } from '../batches.ts';
import { about, type Case } from '../case.ts';
import { byTopic, type CopiedPartition } from '../cluster/metadata-copy.ts';
import { heartbeatOf, registrationOf } from '../cluster/mock-brokers.ts';
import type { SizedCluster } from '../cluster/sized-cluster.ts';
import { command } from '../command.ts';
import { change, exchange, type Fields, kafka, library, page } from '../interfaces.ts';
import { sumOf } from '../results.ts';
import { brokerCount, one, replicaCount, replicasOfBroker, totalOf } from './counts.ts';

const FENCES = { what: 'that fences', to: 'fenced' } as const;
const UNFENCES = { what: 'that unfences', from: 'fenced', to: 'lagging', afterwards: startHeartbeats } as const;
const REJOINS = {
  what: 'for all replicas of a broker',
  from: 'lagging',
  to: 'filled',
  afterwards: returnLeaderships,
} as const;
const ELECTS = { from: 'displaced', to: 'filled', afterwards: requirePreferredLeaders } as const;
const UNREGISTERS = { to: 'unregistered' } as const;
const REGISTERS = { from: 'unregistered', to: 'fenced', afterwards: keepEpoch } as const;
const BROKER_ENDPOINTS = 1;

/** A request about all partitions of a broker names each topic at most once for each partition. */
export function partitionLists(
  cluster: SizedCluster,
  partitions: readonly CopiedPartition[],
): readonly (readonly CopiedPartition[])[] {
  return batches(cluster, partitions, ({ topic }) => ({ bytes: topic.name.length + 90 }));
}

async function stopHeartbeats({ brokers, broker }: SizedCluster): Promise<{ readonly brokerId: number }> {
  await brokers.order({ kind: 'stop', brokerId: broker.id });
  return { brokerId: broker.id };
}

function startHeartbeats({ brokers, broker }: SizedCluster): Promise<void> {
  return brokers.startHeartbeats(broker);
}

function keepEpoch({ broker }: SizedCluster, [response]: readonly { readonly brokerEpoch: number }[]): void {
  broker.epoch = must(response, 'the broker has registered').brokerEpoch;
}

function displaced(cluster: SizedCluster): readonly CopiedPartition[] {
  return replicasOfBroker(cluster).filter(({ replicas, leader }) => leader !== replicas[0]);
}

function elections(cluster: SizedCluster): readonly RequestFields<'ElectLeaders'>[] {
  return partitionLists(cluster, displaced(cluster)).map((some) => ({
    topicPartitions: byTopic(some, ({ name }, own) => ({ topic: name, partitions: own.map(({ index }) => index) })),
  }));
}

/** Quorate does this by itself after some seconds. So an election may not be needed any more, and cannot be timed. */
async function returnLeaderships(cluster: SizedCluster): Promise<void> {
  await cluster.updateCopy();
  for (const request of elections(cluster)) await cluster.leader.connection.request('ElectLeaders', request);
  await requirePreferredLeaders(cluster);
}

async function requirePreferredLeaders(cluster: SizedCluster): Promise<void> {
  await cluster.updateCopy();
  const { length } = displaced(cluster);
  if (length > 0) throw new Error(`${length} partitions do not have their preferred leader`);
}

function libraryHeartbeat({ broker }: SizedCluster, wantFence: boolean): Fields<'BrokerHeartbeat'> {
  const { currentMetadataOffset: metadataEndOffset, ...fields } = heartbeatOf(broker);
  return { ...fields, metadataEndOffset, wantFence, offlineLogDirs: [] };
}

/** Each leader adds the broker to the ISRs of its partitions. */
function isrChanges(cluster: SizedCluster): readonly Fields<'AlterPartition'>[] {
  const { brokers, broker } = cluster;
  const lagging = replicasOfBroker(cluster).filter(({ isr }) => !isr.includes(broker.id));
  const changeOf = ({ index, isr, leaderEpoch, partitionEpoch }: CopiedPartition) => ({
    ...{ partition: index, leaderEpoch, partitionEpoch, leaderRecoveryState: 'RECOVERED' as const },
    newIsr: [...isr, broker.id].map((brokerId) => ({ brokerId, brokerEpoch: brokers.get(brokerId).epoch })),
  });
  return [...Map.groupBy(lagging, ({ leader }) => leader)].flatMap(([brokerId, own]) =>
    partitionLists(cluster, own).map((some) => ({
      brokerId,
      brokerEpoch: brokers.get(brokerId).epoch,
      topics: byTopic(some, ({ topicId }, partitions) => ({ topicId, partitions: partitions.map(changeOf) })),
    })),
  );
}

/** Each call gives every replica of the broker another directory. */
function assignments(cluster: SizedCluster): readonly Fields<'AssignReplicasToDirs'>[] {
  const { id: brokerId, epoch: brokerEpoch, disks } = cluster.broker;
  const shift = cluster.nextValue();
  return partitionLists(cluster, replicasOfBroker(cluster)).map((some) => ({
    brokerId,
    brokerEpoch,
    directories: disks.map(({ id }, at) => ({
      directoryId: id,
      topics: byTopic(
        some.filter((_, n) => (n + shift) % disks.length === at),
        ({ topicId }, own) => ({ topicId, partitions: own.map(({ index }) => index) }),
      ),
    })),
  }));
}

const controlledShutdown = exchange(
  'kafka',
  'BrokerHeartbeat',
  { what: 'until a controlled shutdown ends', to: 'shutDown' },
  async (cluster) => {
    const heartbeat = { ...heartbeatOf(cluster.broker), ...(await stopHeartbeats(cluster)), wantShutDown: true };
    return async () => {
      const responses = [await cluster.request('BrokerHeartbeat', heartbeat)];
      while (!responses.at(-1)?.shouldShutDown) responses.push(await cluster.request('BrokerHeartbeat', heartbeat));
      return () => responses;
    };
  },
);

const QUERIES: readonly Case[] = [
  library('DescribeBrokers', () => [{ brokerIds: null }], { expects: [brokerCount, ({ brokers }) => brokers.length] }),
  kafka('DescribeCluster', () => [{ endpointType: BROKER_ENDPOINTS }], {
    isBeyondKafka: true,
    expects: [brokerCount, ({ brokers }) => brokers.length],
  }),
  command('brokers list', { prints: ['127.0.0.1', brokerCount] }),
  command('brokers describe :broker', { prints: [':broker'] }),
  command('brokers explain :broker', { prints: [':broker'] }),
  command('brokers disks :broker', { prints: ['/data/disk-', ({ broker }) => broker.disks.length] }),
  page('/api/brokers', { expects: [brokerCount, totalOf] }),
  page('/api/brokers/:broker'),
  page('/api/explain/brokers/:broker'),
  page('/api/replicas/:broker', { expects: [replicaCount, totalOf] }),
  page('/api/kafka/disks/:broker', { needsOpenCluster: true }),
  library('DescribeLeaderships', ({ broker }) => [{ brokerIds: [broker.id] }]),
  library(
    'DescribeStopImpact',
    ({ brokers, broker }) => [
      {
        brokerIds: brokers.all.filter(({ rack }) => rack === broker.rack).map(({ id }) => id),
        brokerMinInsyncReplicas: 1,
      },
    ],
    { what: 'of a rack' },
  ),
  command('cluster ok-to-stop --id :broker'),
  page('/api/ok-to-stop?id=:broker'),
  page('/api/stop-check/:broker'),
  // It plans and checks each turn, and then says that mock brokers cannot be restarted.
  command('cluster restart --dry-run', { exitCode: 10, prints: ['Turn ', brokerCount] }),
];

const ELECTIONS: readonly Case[] = [
  kafka(
    'AlterPartitionReassignments',
    (cluster) =>
      partitionLists(cluster, replicasOfBroker(cluster)).map((some) => ({
        topics: byTopic(some, ({ name }, own) => ({
          name,
          partitions: own.map(({ index, replicas }) => ({
            partitionIndex: index,
            replicas: [...replicas.slice(1), ...replicas.slice(0, 1)],
          })),
        })),
      })),
    { what: 'that only reorders', to: 'displaced' },
  ),
  kafka('ElectLeaders', elections, { ...ELECTS, what: 'for the partitions of a broker' }),
  library('ElectLeaders', () => [{ electionType: 'PREFERRED' as const, partitions: null }], { ...ELECTS, what: 'all' }),
  command('partitions elect --type preferred --all --yes', ELECTS),
  change('elect-leaders', () => ({ topic: null, partition: null }), ELECTS),
];

/** Each group takes the broker out of the cluster, and back into its ISRs. */
const OUTAGES: readonly Case[] = [
  kafka(
    'BrokerHeartbeat',
    async (cluster) => [{ ...heartbeatOf(cluster.broker), ...(await stopHeartbeats(cluster)), wantFence: true }],
    FENCES,
  ),
  command('topics describe --under-replicated-partitions', { from: 'fenced', prints: ['Partition: ', replicaCount] }),
  command('cluster health', { from: 'fenced', exitCode: 10, prints: [':broker'] }),
  kafka('BrokerHeartbeat', ({ broker }) => [heartbeatOf(broker)], {
    ...UNFENCES,
    expects: [one, ({ isFenced }) => Number(!isFenced)],
  }),
  kafka(
    'AlterPartition',
    (cluster) =>
      isrChanges(cluster).map(({ topics, ...leader }) => ({
        ...leader,
        topics: topics.map(({ topicId, partitions }) => ({
          topicId,
          partitions: partitions.map(({ partition, leaderEpoch, partitionEpoch, newIsr }) => ({
            ...{ partitionIndex: partition, leaderEpoch, partitionEpoch },
            newIsrWithEpochs: newIsr,
          })),
        })),
      })),
    REJOINS,
  ),

  library(
    'BrokerHeartbeat',
    async (cluster) => [{ ...libraryHeartbeat(cluster, true), ...(await stopHeartbeats(cluster)) }],
    FENCES,
  ),
  library('BrokerHeartbeat', (cluster) => [libraryHeartbeat(cluster, false)], {
    ...UNFENCES,
    expects: [one, ({ isFenced }) => Number(!isFenced)],
  }),
  library('AlterPartition', isrChanges, REJOINS),

  kafka('UnregisterBroker', async (cluster) => [await stopHeartbeats(cluster)], UNREGISTERS),
  kafka(
    'BrokerRegistration',
    ({ broker, controllers, leader }) => [registrationOf(broker, controllers.clusterId, leader.connection)],
    REGISTERS,
  ),

  library('UnregisterBroker', async (cluster) => [await stopHeartbeats(cluster)], UNREGISTERS),
  library(
    'RegisterBroker',
    ({ broker: { id, rack, port, disks }, controllers, leader }) => [
      {
        ...{
          brokerKind: 'kafka' as const,
          brokerId: id,
          rack,
          clusterId: controllers.clusterId,
          previousBrokerEpoch: null,
        },
        incarnationId: newUuid(),
        listeners: [{ name: 'PLAINTEXT', host: '127.0.0.1', port, securityProtocol: 'PLAINTEXT' as const }],
        features: leader.connection.versions.supportedFeatures,
        logDirs: disks.map((disk) => disk.id),
      },
    ],
    REGISTERS,
  ),
  command('brokers unregister :broker --yes', { from: 'fenced', to: 'unregistered' }),

  controlledShutdown,
  kafka('UnregisterBroker', ({ broker }) => [{ brokerId: broker.id }], {
    ...UNREGISTERS,
    what: 'after its shutdown',
    from: 'shutDown',
  }),
];

const DEMOTIONS: readonly Case[] = [
  library(
    'DemoteBrokers',
    ({ broker }) => [{ brokerIds: [broker.id], force: false, reason: '', validateOnly: false }],
    { to: 'demoted' },
  ),
  library('PromoteBrokers', ({ broker }) => [{ brokerIds: [broker.id], validateOnly: false }], {
    from: 'demoted',
    to: 'filled',
  }),
  command('brokers demote :broker --yes', { to: 'demoted' }),
  command('brokers promote :broker', { from: 'demoted', to: 'filled' }),
  change('demote', ({ broker }) => ({ brokerId: broker.id, reason: '' }), { to: 'demoted' }),
  change('promote', ({ broker }) => ({ brokerId: broker.id }), { from: 'demoted', to: 'filled' }),
];

const ASSIGNED = { what: 'for all replicas of a broker' };
const DIRECTORIES: readonly Case[] = [
  library('AssignReplicasToDirs', assignments, ASSIGNED),
  kafka(
    'AssignReplicasToDirs',
    (cluster) =>
      assignments(cluster).map(({ directories, ...sender }) => ({
        ...sender,
        directories: directories.map(({ directoryId, topics }) => ({
          id: directoryId,
          topics: topics.map(({ topicId, partitions }) => ({
            topicId,
            partitions: partitions.map((partitionIndex) => ({ partitionIndex })),
          })),
        })),
      })),
    {
      ...ASSIGNED,
      expects: [
        replicaCount,
        ({ directories }) =>
          sumOf(
            directories.flatMap(({ topics }) => topics),
            ({ partitions }) => partitions.length,
          ),
      ],
    },
  ),
];

export const BROKERS: readonly Case[] = about(
  ['topics', 'brokers'],
  [...QUERIES, ...ELECTIONS, ...OUTAGES, ...DEMOTIONS, ...DIRECTORIES],
);
