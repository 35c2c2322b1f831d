/** Operations on the cluster as a whole: its health, its quorum, its features, and all of its metadata. */
import { must } from '../../../src/base/assert.ts';
import { about, type Case } from '../case.ts';
import { DESCRIBE_QUORUM } from '../cluster/leader.ts';
import { LogReader } from '../cluster/log-reader.ts';
import type { SizedCluster } from '../cluster/sized-cluster.ts';
import { command } from '../command.ts';
import { change, exchange, fetchConsole, kafka, library, method, page } from '../interfaces.ts';
import { brokerCount, one, partitionCount, topicCount } from './counts.ts';

const NEW_LEADER = { endsLeadership: true, afterwards: (cluster: SizedCluster) => cluster.untilWritable() } as const;
/** Kafka's number. */
const SAFE_DOWNGRADE = 2;
const ELR = 'eligible.leader.replicas.version';
const ELR_OFF = { what: 'that turns ELR off', to: 'withoutElr' } as const;
const ELR_ON = { what: 'that turns ELR on', from: 'withoutElr', to: 'filled' } as const;

function leaderAddress({ controllers, leader }: SizedCluster): string {
  return must(controllers.addresses[leader.id - 1], 'the leader has an address');
}

const firstFetch = exchange<number>(
  'kafka',
  'Fetch',
  { what: 'and FetchSnapshot of a new broker', expects: [one, (bytes) => Math.sign(bytes)] },
  ({ leader }) =>
    async () => {
      let bytes = 0;
      const addBatch = ({ length }: Buffer): void => {
        bytes += length;
      };
      await new LogReader({ startSnapshot: () => {}, addBatch }).catchUp(leader);
      return () => [bytes];
    },
);

const follow = method(
  'follow',
  async (admin, { leader }) => {
    let topics = 0;
    for await (const { offset, record, fromSnapshot } of admin.follow({ fromBeginning: true })) {
      if (record.kind === 'Topic') topics++;
      if (!fromSnapshot && offset >= leader.highWatermark - 1) break;
    }
    return topics;
  },
  { what: 'from the beginning', expects: [topicCount, (topics) => topics] },
);

const firstEvent = exchange('console', '/api/events', {}, (cluster) => async () => {
  const reader = must((await fetchConsole(cluster, '/api/events')).body, 'events have a body').getReader();
  const { value } = await reader.read();
  await reader.cancel();
  return () => (value === undefined ? [] : [value]);
});

export const CLUSTER: readonly Case[] = [
  firstFetch,
  follow,
  command('watch --from-beginning', { isEndless: true, prints: [' Topic ', topicCount] }),
  method('snapshot', async (admin) => [...(await admin.snapshot()).bytes].length),
  page('/api/snapshot'),
  page('/api/log'),
  page('/api/log?text=no-such-text'),
  page('/api/overview'),
  page('/metrics'),
  command('cluster health'),
  // It finds fault with a cluster that runs on one machine.
  command('doctor --cluster', { exitCode: 10, prints: ['share the host'] }),
  command('audit'),
  page('/api/audit'),
  method('describeAuditLog', (admin, cluster) => admin.describeAuditLog(leaderAddress(cluster))),
  ...about(
    ['topics', 'brokers'],
    [
      library('CheckHealth', () => [{}], { expects: [partitionCount, ({ partitions }) => partitions] }),
      firstEvent,
      kafka(
        'UpdateFeatures',
        () => [{ featureUpdates: [{ feature: ELR, maxVersionLevel: 0, upgradeType: SAFE_DOWNGRADE }] }],
        ELR_OFF,
      ),
      kafka('UpdateFeatures', () => [{ featureUpdates: [{ feature: ELR, maxVersionLevel: 1 }] }], ELR_ON),
      library(
        'UpdateFeatures',
        () => [
          {
            updates: [{ feature: ELR, maxVersionLevel: 0, upgradeType: 'SAFE_DOWNGRADE' as const }],
            validateOnly: false,
          },
        ],
        ELR_OFF,
      ),
      command(`features upgrade --feature ${ELR}=1 --yes`, ELR_ON),
      command(`features downgrade --feature ${ELR}=0 --yes`, ELR_OFF),
      change('set-feature', () => ({ feature: ELR, level: 1 }), ELR_ON),
      method('transferLeadership', (admin) => admin.transferLeadership(), NEW_LEADER),
      command('quorum transfer-leader', NEW_LEADER),
      change('transfer-leadership', () => ({ to: null }), NEW_LEADER),
    ],
  ),
  ...about(
    ['brokers'],
    [
      kafka('DescribeQuorum', () => [DESCRIBE_QUORUM]),
      method('describeQuorum', (admin) => admin.describeQuorum()),
      command('quorum describe'),
      page('/api/quorum'),
      method('describeCluster', (admin) => admin.describeCluster()),
      method('describeNode', (admin, cluster) => admin.describeNode(leaderAddress(cluster), { includeLog: true })),
      library('DescribeFeatures', () => [{}]),
      command('features describe'),
      page('/api/features'),
      library('DescribeListeners', () => [{}]),
      library('DescribeRestart', () => [{}]),
      kafka(
        'AllocateProducerIds',
        ({ brokers }) => brokers.all.map(({ id, epoch }) => ({ brokerId: id, brokerEpoch: epoch })),
        {
          what: 'of each broker',
          expects: [brokerCount, one],
        },
      ),
      library(
        'AllocateProducerIds',
        ({ brokers }) => brokers.all.map(({ id, epoch }) => ({ brokerId: id, brokerEpoch: epoch })),
        {
          what: 'of each broker',
        },
      ),
    ],
  ),
];
