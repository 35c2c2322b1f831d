/**
 * Topics are deleted under load by Kafka's own tool, and come back. The tests share one cluster, and run while the
 * first topic lies deleted. UNDO_MIB and UNDO_MINUTES change its size and that time.
 */
import { setTimeout } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { KEEP_DELETED_TOPICS } from '../../../../src/base/settings/kept-topics.ts';
import { kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import { until } from '../../../e2e/until.ts';
import { STEP_MS } from '../migrating-cluster.ts';
import { VERSIONS } from '../migration-fixture.ts';
import { NO_FAULTS, startOrders, UndoCluster } from './undo-cluster.ts';

const LARGE_MIB = Number(process.env.UNDO_MIB ?? 2_048);
const DELETED_FOR_MS = Number(process.env.UNDO_MINUTES ?? 10) * 60_000;
const TIMEOUT = { timeout: 20 * 60_000 };
/** With Kafka 3, all transactions of a producer have one epoch. So the end of the one that failed may be in doubt. */
const IN_DOUBT = /had an open transaction whose end is not known/;

describe.skipIf(kafkaProblem() !== null).for(VERSIONS)('a deleted topic on Kafka %s', (version) => {
  let cluster: UndoCluster;
  let orders: Awaited<ReturnType<typeof startOrders>>;
  let largeDeletedMs = 0;

  beforeAll(async () => {
    cluster = await UndoCluster.start(version);
    await cluster.untilReady();
    orders = await startOrders(cluster.nodes, version);
  }, TIMEOUT.timeout);

  afterAll(async () => {
    orders?.stop();
    await cluster?.nodes.destroy();
  }, TIMEOUT.timeout);

  async function deleteUnderLoad(...topics: readonly string[]): Promise<void> {
    for (const topic of topics) await orders.execute('load', topic);
    for (const topic of topics) await orders.execute('hold', topic);
    await cluster.kafkaTopics('--delete', '--topic', topics.join('|'));
    for (const topic of topics) await orders.execute('stop', topic);
  }

  /** Returns the gaps, apart from a transaction that is in doubt. */
  async function restore(topic: string, newName = topic): Promise<readonly string[]> {
    const args = ['restore', '--topic', topic, '--as', newName, '--yes', '--output', 'json'];
    const { gaps, groups } = JSON.parse(await cluster.topics(...args));
    expect(groups).toEqual(['billing', 'shipping'].map((name) => ({ groupId: `${topic}-${name}`, problem: null })));
    return gaps.filter((gap: string) => !IN_DOUBT.test(gap));
  }

  async function expectWhole(topic: string, newName = topic): Promise<void> {
    expect(await orders.execute('resume', topic, newName)).toEqual([]);
    const { read, faults } = await orders.execute('verify', topic, newName);
    console.log(`${version} ${newName}: read ${read} messages, ${JSON.stringify(faults)}`);
    expect(faults).toEqual(NO_FAULTS);
  }

  async function expectEqualReplicas(topic: string): Promise<void> {
    await cluster.untilInSync(topic);
    const [first, ...others] = cluster.nodes.ids.map((id) => cluster.hashesOf(id, topic));
    expect(first).toHaveLength(3);
    expect(others).toEqual([first, first]);
  }

  test('is gone for clients, and its name can be used again', TIMEOUT, async () => {
    await cluster.create('orders', 'retention.ms=2592000000', 'min.insync.replicas=2', 'segment.bytes=268435456');
    expect((await orders.execute('fill', 'orders', LARGE_MIB, 0)).failed).toBe(0);
    await deleteUnderLoad('orders');
    largeDeletedMs = performance.now();
    expect(await cluster.kafkaTopics('--list')).not.toContain('orders');
    await cluster.kafkaTopics('--create', '--topic', 'orders', '--partitions', '3', '--replication-factor', '3');
    expect((await orders.execute('verify', 'second-orders', 'orders')).read).toBe(3);
    expect(await cluster.kept()).toMatchObject([{ name: 'orders', keptPartitions: 3, brokerIds: [1, 2, 3] }]);
    await expect(cluster.topics('restore', '--topic', 'orders')).rejects.toThrow('never overwrites a topic');
  });

  test('comes back under its name, and both groups go on where they were', TIMEOUT, async () => {
    await cluster.create('payments');
    await deleteUnderLoad('payments');
    console.log(await cluster.topics('restore', '--topic', 'payments', '--dry-run'));
    expect(await restore('payments')).toEqual([]);
    await expectWhole('payments');
    await expectEqualReplicas('payments');
    expect(await cluster.topics('restore', '--topic', 'payments')).toContain('was restored as payments before');
  });

  test('does not bring back the records that were deleted', TIMEOUT, async () => {
    await cluster.create('trimmed', 'segment.bytes=4000000');
    await orders.execute('fill', 'trimmed', 40, 0);
    await orders.execute('trim', 'trimmed');
    await deleteUnderLoad('trimmed');
    expect(await restore('trimmed')).toEqual([]);
    await expectWhole('trimmed');
    await expectEqualReplicas('trimmed');
  });

  test('comes back with a node down, and with a replica that was out of sync', TIMEOUT, async () => {
    for (const topic of ['early', 'absent', 'stale']) {
      await cluster.create(topic, 'segment.bytes=4000000');
      await orders.execute('fill', topic, 20, 0);
    }
    await deleteUnderLoad('early');
    await until(async () => (await cluster.kept()).some(({ name }) => name === 'early'), 'early to be kept', STEP_MS);
    await cluster.nodes.stop(3, 'SIGKILL');
    await cluster.untilReady([1, 2]);
    await deleteUnderLoad('absent', 'stale');
    expect(await restore('absent')).toEqual([]);
    await expectWhole('absent');

    // Node 3 has led a partition, and only a leader is known to have all messages with acks=1.
    await expect(cluster.topics('restore', '--topic', 'early')).rejects.toThrow(/acks=1.*broker 3 is down.*--yes/s);
    cluster.nodes.launchQuorate(3);
    await cluster.untilReady();
    const isOnAll = async (): Promise<boolean> =>
      (await cluster.kept()).some(({ name, brokerIds }) => name === 'stale' && brokerIds.length === 3);
    await until(isOnAll, 'node 3 to keep its stale replicas', STEP_MS);
    for (const topic of ['early', 'stale']) {
      expect(await restore(topic)).toEqual([]);
      await expectWhole(topic);
    }
    for (const topic of ['early', 'absent', 'stale']) await expectEqualReplicas(topic);
  });

  test("is restored by the same command if the active controller's node dies in the middle", TIMEOUT, async () => {
    await cluster.create('interrupted');
    await deleteUnderLoad('interrupted');
    const leader = await cluster.nodes.leader();
    const first = restore('interrupted').catch((thrown: Error) => thrown.message);
    await until(() => cluster.foldersOf(leader, 'interrupted').length > 0, 'a staged folder', STEP_MS);
    await cluster.nodes.stop(leader, 'SIGKILL');
    console.log(`the interrupted command: ${await first}`);
    cluster.nodes.launchQuorate(leader);
    await cluster.untilReady();
    expect(await restore('interrupted')).toEqual([]);
    await expectWhole('interrupted');
    await expectEqualReplicas('interrupted');
    // That broker has recovered the restored logs after its crash.
    await expectEqualReplicas('trimmed');
  });

  test('comes back later under another name, with its configs, and leaves the new topic alone', TIMEOUT, async () => {
    await setTimeout(Math.max(0, largeDeletedMs + DELETED_FOR_MS - performance.now()));
    console.log(await cluster.topics('kept'));
    const startMs = performance.now();
    expect(await restore('orders', 'orders-restored')).toEqual([]);
    await cluster.untilInSync('orders-restored');
    const minutes = ((startMs - largeDeletedMs) / 60_000).toFixed(1);
    console.log(
      `${version}: ${LARGE_MIB} MiB after ${minutes} min, in sync in ${Math.round(performance.now() - startMs)} ms`,
    );
    await expectWhole('orders', 'orders-restored');
    expect(await cluster.topics('describe', '--topic', 'orders-restored')).toMatch(
      /min.insync.replicas=2.*retention.ms=2592000000/,
    );
    expect((await orders.execute('verify', 'second-orders', 'orders')).read).toBe(6);
  });

  test('leaves no file while the time is 0', TIMEOUT, async () => {
    const { nodes } = cluster;
    const keptFiles = (): readonly string[] => nodes.ids.flatMap((id) => cluster.keptFiles(id));
    const command = ['configs', 'alter', '--broker-defaults', ...nodes.atControllers()];
    const alter = (...args: readonly string[]): Promise<string> =>
      nodes.quorateWith({ QUORATE_CONFIRM: 'always' }, ...command, ...args);
    await cluster.topics('delete', '--topic', 'absent');
    await until(() => keptFiles().length > 0, 'absent to be kept', STEP_MS);
    const turnOff = ['--add-config', `${KEEP_DELETED_TOPICS}=0`];
    await expect(alter(...turnOff)).rejects.toThrow('cannot be restored any more');
    await alter(...turnOff, '--yes');
    await until(() => keptFiles().length === 0, 'the files to be removed', STEP_MS);
    expect(await cluster.topics('delete', '--topic', 'early')).not.toContain('restore');
    await expect(cluster.topics('restore', '--topic', 'early')).rejects.toThrow(`${KEEP_DELETED_TOPICS} is 0`);
    expect(keptFiles()).toEqual([]);
    await alter('--delete-config', KEEP_DELETED_TOPICS);
  });

  test('leaves no file after a purge, and none after the way back to Kafka', TIMEOUT, async () => {
    const { nodes } = cluster;
    for (const topic of ['payments', 'trimmed']) await cluster.topics('delete', '--topic', topic);
    const { topicId = '' } = (await cluster.kept()).find(({ name }) => name === 'payments') ?? {};
    const hasFiles = (): boolean =>
      nodes.ids.some((id) => cluster.keptFiles(id).some((name) => name.includes(topicId)));
    expect(hasFiles()).toBe(true);
    expect(await cluster.topics('purge', '--topic', 'payments')).toContain('Removed the kept files of payments');
    await until(() => !hasFiles(), 'the files to be removed');
    await expect(cluster.topics('restore', '--topic', 'payments')).rejects.toThrow(
      "no deleted topic 'payments' is kept",
    );

    await Promise.all(nodes.ids.map((id) => nodes.stop(id, 'SIGKILL')));
    expect(cluster.keptFiles(1)).not.toEqual([]);
    expect(await nodes.quorate('adopt', '--back', '--dry-run', nodes.file(1))).toContain('removes the kept files of');
    for (const id of nodes.ids) await nodes.quorate('adopt', '--back', nodes.file(id));
    expect(nodes.ids.flatMap((id) => cluster.keptFiles(id))).toEqual([]);
    await Promise.all(nodes.ids.map((id) => nodes.startKafka(id)));
    expect((await orders.execute('verify', 'stale', 'stale')).faults).toEqual(NO_FAULTS);
  });
});
