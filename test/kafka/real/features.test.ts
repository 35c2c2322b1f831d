/** Raises and lowers feature levels of a cluster with real brokers, while a producer runs. */
import { afterEach, describe, expect, onTestFinished, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import type { TopicDescription } from '../../../src/schema/commands/commands.ts';
import { until } from '../../e2e/until.ts';
import { KafkaProcesses } from './kafka-processes.ts';
import { expectNumbers, NumberedLoad } from './numbered-load.ts';

type DescribedPartition = TopicDescription['partitions'][number];

const FEATURES = 'org.apache.kafka.tools.FeatureCommand';
const REPLICATED = ['default.replication.factor=2', 'min.insync.replicas=2'];
const INTERNAL = [
  'offsets.topic.replication.factor=2',
  'transaction.state.log.replication.factor=2',
  'min.insync.replicas=2',
];

describe.skipIf(kafkaProblem() !== null)('feature levels under real brokers', () => {
  let cluster: KafkaProcesses;
  afterEach(() => cluster?.destroy());

  const features = (...args: string[]): Promise<string> =>
    cluster.tool(FEATURES, ['--bootstrap-server', cluster.bootstrap, ...args]);

  const untilPartitions = (
    name: string,
    isSo: (partition: DescribedPartition) => boolean,
    what: string,
  ): Promise<void> =>
    until(async () => (await cluster.describeTopics([name]))[0]?.partitions.every(isSo) === true, what, 60_000);

  test('upgrading from 3.9 to 4.4 and back under load loses no message and stops no broker', async () => {
    cluster = await KafkaProcesses.start(1, REPLICATED);
    await Promise.all([101, 102].map((id) => cluster.startBroker(id, { properties: INTERNAL })));
    await cluster.createTopic('load', 4);
    const load = new NumberedLoad(cluster.brokers, 'load', 4);
    onTestFinished(() => load.stop());
    await load.goesOn();

    expect(await features('upgrade', '--release-version', '4.4')).toContain('metadata.version was upgraded to 33.');
    expect(await features('describe')).toMatch(/metadata\.version .*FinalizedVersionLevel: 4\.4-IV2 /);
    await cluster.createTopic('raised', 4);
    await load.goesOn();
    await cluster.kill('broker-102');
    await untilPartitions('raised', ({ isr, elr }) => isr.length === 1 && elr.includes(102), '102 to stay eligible');
    // The broker reads the whole log again, with records from before and after the change.
    await cluster.startBroker(102);
    await untilPartitions('raised', ({ isr, elr }) => isr.length === 2 && elr.length === 0, 'full ISRs');
    await load.goesOn();

    const down = await features('downgrade', '--release-version', '3.9', '--unsafe');
    expect(down).toContain('metadata.version was downgraded to 21.');
    await cluster.createTopic('lowered', 4);
    await load.goesOn();
    await cluster.kill('broker-101');
    await cluster.startBroker(101);
    await load.goesOn();
    await load.stop();

    await expectNumbers(cluster.brokers, 'load', load.acknowledged());
    expect([101, 102].filter((id) => !cluster.isRunning(`broker-${id}`))).toEqual([]);
    expect([101, 102].filter((id) => /FATAL|Encountered .*fault/.test(cluster.log(`broker-${id}`)))).toEqual([]);
  });

  test('rejects an upgrade that a 3.9.2 broker does not support, and names the broker', async () => {
    cluster = await KafkaProcesses.start(1);
    await Promise.all([cluster.startBroker(101), cluster.startBroker(102, { version: '3.9.2' })]);
    const refusal = await features('upgrade', '--release-version', '4.4').catch((thrown) => String(thrown.stdout));
    expect(refusal).toContain('broker 102 supports metadata.version 1 (3.0-IV1) to 21 (3.9-IV0)');
    expect(await features('describe')).toMatch(/metadata\.version .*FinalizedVersionLevel: 3\.9-IV0 /);
    expect(cluster.isRunning('broker-102')).toBe(true);
  });
});
