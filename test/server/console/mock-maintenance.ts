/** Responses about past changes, move jobs and stopping a broker, for the tests of the page. */
import type { Audit, Job, Jobs, StopCheck } from '../../../src/server/console/api.ts';
import type { Route } from '../../../src/server/http/http-route.ts';
import { HOSTILE_NAMES, type MockCluster } from './mock-cluster.ts';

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
  return [
    get('/api/audit', audit),
    get('/api/jobs', (): Jobs => ({ ...about('jobs list'), jobs: [job], decommissionedBrokerIds: [103] })),
    get('/api/stop-check/:id', check),
  ];
}
