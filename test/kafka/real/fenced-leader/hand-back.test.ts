/** Kafka's controllers fence no broker twice, so they would never replace a leader that is fenced already. */
import { describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import { until } from '../../../e2e/until.ts';
import { readMetadataLog } from '../../../machines/metadata-log.ts';
import { findOutages } from '../../../machines/random-failures/transactions/outages.ts';
import { readMessages, writeMessages } from '../messages.ts';
import { STEP_MS } from '../migrating-cluster.ts';
import { destroyAfterTest, MIGRATION_TIMEOUT } from '../migration-fixture.ts';
import { RollingMigration } from '../rolling-migration.ts';
import { FROZEN, FrozenLeader } from './frozen-leader.ts';

/** Long enough to begin the hand-back within it. */
const SESSION_MS = 20_000;

describe.skipIf(kafkaProblem() !== null)('a hand-back that begins beside a fenced leader', MIGRATION_TIMEOUT, () => {
  test('leaves no partition to that leader, and loses no message', async () => {
    const nodes = await FrozenLeader.start(SESSION_MS);
    const { cluster } = nodes;
    const migration = new RollingMigration(cluster);
    destroyAfterTest(cluster);
    await nodes.prepare();
    await nodes.quorate(`topics create --topic single --replica-assignment ${FROZEN}`);
    const brokers = cluster.brokers.split(',');
    await writeMessages(brokers, 'single', ['before']);

    await cluster.stop(1);
    await nodes.freeze(1);
    const wakeUpAfterTheQuorum = async (): Promise<void> => {
      await until(() => cluster.log(2).includes('"stand-in-started"'), "the end of Quorate's quorum", STEP_MS);
      // No controller can change a partition now, so this one must have lost its leader before.
      const hasNoLeader = (): boolean =>
        findOutages(readMetadataLog([cluster.logDir(2)])).some(({ partition }) => partition === 'single-0');
      await until(hasNoLeader, 'broker 2 to know that the partition has lost its leader');
      // The command ends only when all brokers have noticed the change.
      nodes.signal('SIGCONT');
    };
    await Promise.all([migration.runHandBack(1), wakeUpAfterTheQuorum()]);
    await cluster.startKafka(1);
    await migration.untilHandBackSettled();
    for (const id of [2, FROZEN]) await migration.handBackRolling(id);
    expect(await migration.untilHandBackSettled()).toContain('The hand-back is done.');
    await writeMessages(brokers, 'single', ['after']);
    expect(await readMessages(brokers, ['single'])).toEqual(new Set(['before', 'after']));
  });
});
