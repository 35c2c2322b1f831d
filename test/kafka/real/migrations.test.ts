/** Rolling migrations of other clusters than that of short-migration.test.ts, and the way back. */
import { describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import type { ClusterShape } from './migrating-cluster.ts';
import { expectUnharmed, MIGRATION_TIMEOUT, startForMigration, VERSIONS } from './migration-fixture.ts';

const SHAPES: readonly (readonly [string, ClusterShape])[] = [
  ['three combined nodes of 4.4.0 with a static quorum', { quorum: 'static' }],
  ['three combined nodes of 3.9.2 with a static quorum', { version: '3.9.2', quorum: 'static' }],
  ['three combined nodes of 3.9.2 with a dynamic quorum', { version: '3.9.2', quorum: 'dynamic' }],
  ['three combined nodes of 4.4.0 with SASL over TLS', { quorum: 'dynamic', isSecured: true }],
  ['five dedicated controllers of 4.4.0', { quorum: 'dynamic', voters: 5, separateBrokers: 3 }],
  [
    'five dedicated controllers of 3.9.2 with SASL over TLS',
    { version: '3.9.2', quorum: 'static', voters: 5, separateBrokers: 3, isSecured: true },
  ],
];

describe.skipIf(kafkaProblem() !== null)('a rolling migration', MIGRATION_TIMEOUT, () => {
  test.for(SHAPES)('%s migrate while applications run', async ([, shape]) => {
    const { cluster, applications, migration } = await startForMigration(shape);
    for (const id of cluster.voterIds) await migration.migrateNode(id);
    await migration.untilMigrated();
    await expectUnharmed(applications);
  });

  test.for(VERSIONS)('two nodes of %s are adopted and handed back', async (version) => {
    const { cluster, applications, migration } = await startForMigration({
      version,
      quorum: version === '3.9.2' ? 'static' : 'dynamic',
    });
    for (const id of [1, 2]) await migration.migrateNode(id);
    await migration.untilSettled();
    // Kafka's tools find the leader through a stand-in.
    const atStandIn = ['--bootstrap-controller', cluster.address(1, 'controller'), 'describe', '--status'];
    expect(await cluster.tool('org.apache.kafka.tools.MetadataQuorumCommand', ...atStandIn)).toMatch(/LeaderId:\s+3/);
    console.info(await migration.status(1));
    for (const id of [1, 2]) await migration.handBack(id);
    // A node that was handed back must be able to lead.
    await migration.untilMayStop(3);
    await cluster.stop(3);
    await cluster.startKafka(3);
    expect([1, 2]).toContain(await applications.untilBalanced());
    await expectUnharmed(applications);
  });
});
