/** A fourth real broker joins a cluster that has one busy topic among idle ones. */
import { randomBytes } from 'node:crypto';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { kafkaProblem } from '../../../src/node/broker/kafka-release.ts';
import { quorate } from '../../e2e/cluster.ts';
import { pause, until } from '../../e2e/until.ts';
import { newProducer, withClient } from './kafka-client.ts';
import { KafkaProcesses } from './kafka-processes.ts';
import { writeMessages } from './messages.ts';

const BROKERS = [101, 102, 103, 104];
const TOPICS = ['archive', 'busy', 'idle', 'quiet'];
const PARTITIONS = 12;
const ROUND_MS = 100;
const WAIT_MS = 120_000;
/** Every third partition gets four times as much. A new topic has the leaders of all these on one broker. */
const kibOf = (partition: number): number => (partition % 3 === 0 ? 8 : 2);

test.skipIf(kafkaProblem() !== null)(
  'a rebalance spreads the leaders of each topic and the bytes written, and a second one plans nothing',
  { timeout: 600_000 },
  async () => {
    const cluster = await KafkaProcesses.start(1);
    onTestFinished(() => cluster.destroy());
    const command = (line: string): Promise<string> =>
      quorate(...line.split(' '), '--bootstrap-controller', cluster.controllers);
    await Promise.all(BROKERS.slice(0, -1).map((id) => cluster.startBroker(id)));
    for (const topic of TOPICS) {
      await command(`topics create --topic ${topic} --partitions ${PARTITIONS} --replication-factor 2`);
      await writeMessages(cluster.brokers, topic, Array(PARTITIONS).fill('first'), PARTITIONS);
    }
    await cluster.startBroker(104);

    const load = { rounds: 0, isStopped: false };
    const producer = newProducer(cluster.brokers);
    const writing = withClient(producer, async () => {
      const messages = Array.from({ length: PARTITIONS }, (_, partition) => {
        return { topic: 'busy', partition, value: randomBytes(512 * kibOf(partition)).toString('hex') };
      });
      for (; !load.isStopped; load.rounds++)
        await Promise.all([producer.send({ messages, acks: -1 }), pause(ROUND_MS)]);
    });
    const untilMoreRounds = async (count: number): Promise<void> => {
      const wanted = load.rounds + count;
      await Promise.race([writing, until(() => load.rounds >= wanted, `${count} rounds of writes`, WAIT_MS)]);
    };
    try {
      await untilMoreRounds(10);
      console.log(await command('partitions rebalance --dry-run'), await command('partitions rebalance --yes'));

      const isSpread = async (): Promise<boolean> => {
        for (const { name, partitions } of await cluster.describeTopics(TOPICS)) {
          const led = BROKERS.map((id) => partitions.filter(({ leader }) => leader === id).length);
          expect(Math.max(...led), `${name} is led ${led.join('/')}`).toBeLessThanOrEqual(
            PARTITIONS / BROKERS.length + 1,
          );
        }
        return true;
      };
      await until(isSpread, 'the leaders of each topic to be spread', WAIT_MS);

      const logBytes = (): number[] => BROKERS.map((id) => busyBytesIn(join(cluster.dir, `broker-${id}`)));
      await untilMoreRounds(10);
      const before = logBytes();
      await untilMoreRounds(100);
      const written = logBytes().map((bytes, at) => bytes - (before[at] ?? 0));
      console.log(`Bytes written to each broker: ${written.join(', ')}`);
      expect(Math.min(...written)).toBeGreaterThan(0.8 * Math.max(...written));
      expect(await command('partitions rebalance --dry-run')).toContain('No move would make the brokers more even.');
    } finally {
      load.isStopped = true;
      await writing;
    }
  },
);

/** The size of the logs of `busy` on the disk, without the replicas that the broker is about to delete. */
function busyBytesIn(dir: string): number {
  const files = readdirSync(dir, { recursive: true, encoding: 'utf8' });
  const logs = files.filter((file) => /(^|\/)busy-\d+\/\d+\.log$/.test(file));
  return logs.reduce((sum, file) => sum + statSync(join(dir, file)).size, 0);
}
