import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Cluster } from './cluster.ts';
import { createTopic } from './paper-broker.ts';
import { hasCaughtUp, startCluster } from './start-cluster.ts';
import { until } from './until.ts';

/** Small enough that a few topics cause a snapshot, and the log before it is deleted. */
const YAML = `limits:
  maxBatchBytes: 512 KiB
log:
  segmentBytes: 1 MiB
  preallocateBytes: 64 KiB
  snapshotIntervalRecords: 20000
  retentionBytes: 0
`;

test('a controller that was down while the log was trimmed gets a snapshot, and can lead with it', async () => {
  const { running, admin } = await startCluster({ brokers: 3, yaml: YAML });
  await createTopic(admin, 'first', 3, 3);
  const leader = await running.activeController(admin);
  const [away, other] = running.ids.filter((id) => id !== leader);
  if (away === undefined || other === undefined) throw new Error('three controllers');
  await running.kill(away);

  let topics = 1;
  while (logStart(running, leader) === 0 || logStart(running, other) === 0) {
    await createTopic(admin, `t-${topics++}`, 20_000, 3);
    if (topics % 3 === 0) await admin.deleteTopics([{ name: `t-${topics - 1}` }]);
    expect(topics, 'logs that are never cut').toBeLessThan(200);
  }
  const names = new Set((await admin.listTopics()).topics.map(({ name }) => name));

  running.start(away);
  await until(() => hasCaughtUp(admin, away), 'the one that was away to have caught up');
  expect(logStart(running, away)).toBeGreaterThan(0);

  // Now the quorum needs the restarted controller.
  await running.kill(leader);
  await createTopic(admin, 'without-the-old-leader', 3, 3);
  names.add('without-the-old-leader');
  await running.kill(other);
  running.start(leader);
  await createTopic(admin, 'last', 3, 3);
  names.add('last');
  expect(new Set((await admin.listTopics()).topics.map(({ name }) => name))).toEqual(names);

  // All controllers restart at once, each from its snapshot.
  running.start(other);
  await Promise.all(running.ids.map((id) => running.kill(id)));
  running.startAll();
  expect(new Set((await admin.listTopics()).topics.map(({ name }) => name))).toEqual(names);
  console.log(`${topics} topics; logs begin at ${running.ids.map((id) => logStart(running, id)).join(', ')}`);
});

/** The first offset of the log in a controller's directory. */
function logStart(cluster: Cluster, id: number): number {
  const names = readdirSync(join(cluster.controllerDir(id), '__cluster_metadata-0')).filter((name) =>
    name.endsWith('.log'),
  );
  return Math.min(...names.map((name) => Number(name.slice(0, 20))));
}
