/** A Kafka node that catches up with the creation and the deletion of a topic at once keeps the topic's configs. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { snapshotPath } from '../../../src/engine/storage/layout.ts';
import { NodeDisk } from '../../../src/engine/storage/node-disk.ts';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { batchesOf, newestSnapshotId, readBesideKafka } from '../../../src/migration/follower/kafka-log.ts';
import { until } from '../../e2e/until.ts';
import { createTopic, newAdmin, withClient } from './kafka-client.ts';
import { MigratingCluster, STEP_MS } from './migrating-cluster.ts';
import { MIGRATION_TIMEOUT, VERSIONS } from './migration-fixture.ts';

const TOPIC = 'scratch';

function hasConfigInSnapshot(dir: string): boolean {
  const disk = new NodeDisk(dir);
  const id = newestSnapshotId(disk);
  return [...(id === null ? [] : batchesOf(disk, snapshotPath(id), false))]
    .flatMap((batch) => (batch.control ? [] : batch.records))
    .some((record) => record.name === 'ConfigRecord' && record.fields.resourceName === TOPIC);
}

describe.skipIf(kafkaProblem() !== null).for(VERSIONS)('the configs of a deleted topic on Kafka %s', (version) => {
  test('block nothing, until they make the voters differ', MIGRATION_TIMEOUT, async () => {
    const lines = ['metadata.log.max.snapshot.interval.ms=1000'];
    const cluster = await MigratingCluster.start({ version, quorum: 'static', separateBrokers: 1, lines });
    onTestFinished(() => cluster.destroy());
    const brokers = [cluster.brokers];
    const verdict = (): Promise<string> =>
      cluster.quorate('shadow', '--check', ...cluster.atControllers()).catch((failure: Error) => failure.message);
    const untilVerdict = (text: string): Promise<unknown> =>
      until(async () => (await verdict()).includes(text), `the verdict "${text}"`, STEP_MS);

    const late = (await cluster.leader()) === 1 ? 2 : 1;
    await cluster.stop(late, 'SIGKILL');
    await withClient(newAdmin(brokers), async (admin) => {
      const configs = [{ name: 'retention.ms', value: '1000' }];
      await admin.createTopics({ topics: [TOPIC], partitions: 1, replicas: 1, configs });
      await admin.deleteTopics({ topics: [TOPIC] });
    });
    await cluster.startKafka(late);
    const isKept = (): boolean => readBesideKafka(() => hasConfigInSnapshot(cluster.logDir(late)));
    await until(isKept, 'a snapshot with the config of the deleted topic', STEP_MS);
    await untilVerdict('Can move:    yes');
    expect(await cluster.quorate('adopt', '--rolling', '--dry-run', cluster.file(late))).toContain('would become');

    await createTopic(brokers, TOPIC, 1, 1);
    await untilVerdict(`the config retention.ms of topic ${TOPIC} is set in voter ${late}, but not in`);

    const tool = version.startsWith('3.') ? 'kafka.admin.ConfigCommand' : 'org.apache.kafka.tools.ConfigCommand';
    const alter = ['--bootstrap-server', cluster.brokers, '--alter', '--topic', TOPIC];
    await cluster.tool(tool, ...alter, '--add-config', 'retention.ms=604800000');
    await untilVerdict('Can move:    yes');
  });
});
