/** Responses about past changes, move jobs and stopping a broker, for the tests of the page. */
import type {
  Audit,
  BrokerReplica,
  ChangeResult,
  Healing,
  Job,
  JobPace,
  Jobs,
  Page,
  StopCheck,
} from '../../../src/server/console/api.ts';
import type { BrokerDisks } from '../../../src/server/console/kafka/kafka-api.ts';
import type { Route } from '../../../src/server/http/http-route.ts';
import { HOSTILE_NAMES, type MockCluster } from './mock-cluster.ts';

export function rebalanceResult(dryRun: boolean): ChangeResult {
  const command = 'quorate partitions rebalance';
  if (!dryRun) return { command, message: 'Job 1 has started.', jobId: 1 };
  const load = (replicas: number) => ({
    ...{ replicas, preferredLeaders: replicas / 2, bytes: replicas * 1e9 },
    ...{ writtenBytesPerSecond: replicas * 1e6, leaderBytesPerSecond: replicas * 5e5 },
  });
  const brokers = [101, 102].map((brokerId, at) => ({ brokerId, rack: null, before: load(8 * at), after: load(4) }));
  const notes = ['broker 103 is fenced, so it gets no replicas'];
  const worstTopicLines = [
    'Least even topic now: orders, with 0 to 4 preferred leaders and 0 to 8 replicas per broker.',
  ];
  const filled = (replicas: number) => ({ replicas, bytes: replicas * 1e9, usedPercent: 11 * replicas });
  const disks = [8, 0].map((replicas, at) => ({
    brokerId: 102,
    path: `/data/${at + 1}`,
    before: filled(replicas),
    after: filled(4),
  }));
  const plan = { id: 'shown', partitions: 4, copiedReplicas: 4, copiedBytes: 4e9, brokers, disks, notes };
  return { command, message: 'Replicas will be spread evenly.', plan: { ...plan, worstTopicLines } };
}

export function maintenanceResponses(
  cluster: MockCluster,
  get: (path: string, respond: () => unknown) => Route,
): readonly Route[] {
  const about = (command: string) => ({ asOf: cluster.asOf(), command: `quorate ${command}` });
  const { wallMs } = cluster.asOf();
  const client = { wallMs, principal: 'User:alice', address: '10.0.0.7:4711', isUncertain: false };
  const job: Job = {
    ...{ jobId: 1, type: 'DECOMMISSION', reason: 'decommission broker 103', brokerIds: [103], state: 'RUNNING' },
    ...{ throttleBytesPerSecond: 5e7, startTimestampMs: wallMs, endTimestampMs: 0, replicasLeft: 0, problems: [] },
    ...{ plannedMoves: 40, completedMoves: 12, skippedMoves: 0, moving: 4 },
    ...{ plannedBytes: 8e9, completedBytes: 2e9, skippedBytes: 0 },
  };
  const audit = (): Audit => ({
    ...about('audit'),
    entries: HOSTILE_NAMES.map((name) => ({
      ...client,
      command: 'DeleteTopics',
      resource: `topic ${name}`,
      detail: null,
    })),
    omitted: 3,
    sinceMs: wallMs - 86_400_000,
    warnings: ['the changes made by controller 4 are missing: it runs an older release, which keeps no audit log'],
  });
  const check = (): StopCheck => ({
    ...about('cluster ok-to-stop --id 103'),
    okToStop: false,
    reasons: ['2 partitions would be offline'],
    topics: ['shipments.created'],
  });
  const healing = (): Healing => ({
    ...about('jobs list'),
    status: {
      enabled: true,
      paused: false,
      waitReason: 'cannot replace the replicas of broker 103: job 1 is running',
      setting: true,
      override: null,
    },
    problem: null,
  });
  const items = HOSTILE_NAMES.map(
    (topic): BrokerReplica => ({
      ...{ topic, partition: 0, leader: 101, leaderEpoch: 1, trouble: 'underReplicated' },
      ...{ replicas: [101, 102, 103], isr: [101], adding: [102], removing: [103] },
    }),
  );
  const replicas = items
    .slice(1)
    .map(({ topic, partition }) => ({ topic, partition, bytes: 2e9, directory: '/data/1', movingTo: null }));
  const disks = (): BrokerDisks => ({
    asOf: cluster.asOf(),
    directories: [
      { path: '/data/1', hasFailed: false, replicas: 3, bytes: 6e9, volume: { totalBytes: 1e11, freeBytes: 4e10 } },
      { path: '/data/2', hasFailed: true, replicas: 0, bytes: 0, volume: null },
    ],
    replicas,
    largest: items.map((item, at) => ({ ...item, onDisk: replicas[at - 1] ?? null })).reverse(),
    problem: null,
  });
  return [
    get('/api/healing', healing),
    get('/api/replicas/:id', (): Page<BrokerReplica> => ({ ...about('topics describe'), total: items.length, items })),
    get('/api/kafka/disks/:id', disks),
    get('/api/audit', audit),
    get('/api/jobs', (): Jobs => ({ ...about('jobs list'), jobs: [job], decommissionedBrokerIds: [103] })),
    get('/api/job-pace', (): JobPace => ({ ...about('jobs follow'), jobId: 1, secondsLeft: 720 })),
    get('/api/stop-check/:id', check),
  ];
}
