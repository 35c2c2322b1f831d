/** Tests real brokers with large, rolled back and replaced metadata. */
import { afterEach, describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { pause } from '../../e2e/until.ts';
import { KafkaProcesses } from './kafka-processes.ts';

const BROKERS = [101, 102, 103];
const PARTITIONS = 30_000;
const LARGE_REQUESTS = ['quorate.limits.maxPartitionsPerRequest=100000'];

describe.skipIf(kafkaProblem() !== null)('metadata and real brokers', () => {
  let cluster: KafkaProcesses;
  afterEach(() => cluster?.destroy());

  test(`creating ${PARTITIONS} partitions with three brokers causes no election and no missed heartbeat`, async () => {
    cluster = await KafkaProcesses.start(3, LARGE_REQUESTS);
    // A broker opens files and threads for each of its partitions.
    await Promise.all(BROKERS.map((id) => cluster.startBroker(id, { heap: '1g' })));
    const before = cluster.elections();
    await cluster.createTopic('many', PARTITIONS);
    await cluster.createTopic('after');
    await cluster.untilBrokersHave('after');
    expect(cluster.elections()).toBe(before);
    expect(cluster.events('broker-fenced')).toEqual([]);
  });

  test('no broker shows an unfinished metadata transaction, even one that starts later', async () => {
    cluster = await KafkaProcesses.start(3, LARGE_REQUESTS);
    await cluster.startBroker(101);
    // The transaction is long enough to be interrupted. The broker is paused meanwhile, so that it costs no time.
    let undone: string | null = null;
    for (let attempt = 0; undone === null && attempt < 40; attempt++) {
      cluster.signal('broker-101', 'SIGSTOP');
      const name = `cut-${attempt}`;
      const active = await cluster.activeController();
      const creation = cluster.createTopicOnce(name, 100_000);
      await pause(5 + 3 * attempt);
      await cluster.kill(`controller-${active}`);
      await creation;
      cluster.startController(active);
      if (await cluster.hasTopic(name)) await cluster.deleteTopic(name);
      else if ((await cluster.logOf(active)).includes('AbortTransaction')) undone = name;
      cluster.signal('broker-101', 'SIGCONT');
    }
    expect(undone).not.toBeNull();
    await cluster.createTopic('after');
    await cluster.startBroker(102);
    await cluster.untilBrokersHave('after');
    for (const id of [101, 102]) {
      expect(await cluster.topicsAt(id)).toEqual(['after']);
      expect(cluster.isRunning(`broker-${id}`)).toBe(true);
    }
  });
});
