/**
 * Would KafkaJS fare better if a frozen broker that must stay a leader were not fenced? This is the best case for that:
 * the broker has one partition alone, and no other replica or coordinator.
 */
import { describe, expect, onTestFinished, test } from 'vitest';
import { kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import { pause, until } from '../../../e2e/until.ts';
import { STEP_MS } from '../migrating-cluster.ts';
import { destroyAfterTest } from '../migration-fixture.ts';
import { ClientProgram, commandOf, type Step } from './client-programs.ts';
import { FrozenLeader } from './frozen-leader.ts';

const OUTAGE_MS = 60_000;
const STALL_MS = 10_000;
const PARTITIONS = [0, 1, 2];
const OTHERS = [1, 2];

describe.skipIf(kafkaProblem() !== null)('the consumer of KafkaJS', { timeout: 600_000 }, () => {
  test.for([{ fenced: false }, { fenced: true }])(
    'reads past a frozen leader (fenced: $fenced)',
    async ({ fenced }) => {
      const nodes = await FrozenLeader.start(2 * OUTAGE_MS, [`quorate.sickBrokers.reportOnly=${!fenced}`]);
      const { cluster } = nodes;
      destroyAfterTest(cluster);
      await nodes.prepare();
      await nodes.quorate('topics create --topic __consumer_offsets --replica-assignment 1:2,2:1,1:2');
      await nodes.quorate('topics create --topic orders --replica-assignment 3,1,2');
      const program = new ClientProgram(
        await commandOf('kafkajs', cluster.dir),
        cluster.brokers,
        'orders',
        PARTITIONS.length,
      );
      onTestFinished(() => program.stop());
      const untilWorks = (sinceMs: number): Promise<void> =>
        until(() => PARTITIONS.every((one) => program.worksSince(sinceMs, one)), 'KafkaJS to write and read', STEP_MS);
      await untilWorks(Date.now());

      const fromMs = Date.now();
      nodes.signal('SIGSTOP');
      await pause(OUTAGE_MS);
      const gapMs = (step: Step): number => program.longestGapMs(step, OTHERS, fromMs, fromMs + OUTAGE_MS);
      console.info(`the longest gaps in ms: producer ${gapMs('acknowledged')}, consumer ${gapMs('read')}`);
      expect(await nodes.describe()).toMatchObject({ fenced, leaderCount: 1 });
      expect(gapMs('read')).toBeLessThan(STALL_MS);
      nodes.signal('SIGCONT');
      // After a fencing, the consumer can leave that broker's partition unread for minutes. The README has the figures.
      if (!fenced) await untilWorks(Date.now());
    },
  );
});
