/** Clusters whose nodes log in to each other by Kerberos or OAuth, with tickets and tokens that expire meanwhile. */
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { must } from '../../../../src/base/assert.ts';
import { BrokerThread } from '../../../../src/brokers/console/broker-thread.ts';
import { parseAddress } from '../../../../src/config/address.ts';
import { loadInterBrokerLogin } from '../../../../src/config/kafka/kafka-broker-login.ts';
import { kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import { sharedJvm } from '../../../../src/jvm/plugin-jvm.ts';
import { until } from '../../../e2e/until.ts';
import { scratchForEachTest } from '../../../fixtures/scratch.ts';
import { TOPIC } from '../applications.ts';
import { kerberosProblem } from '../identity-providers.ts';
import { type MigratingCluster, STEP_MS } from '../migrating-cluster.ts';
import { expectUnharmed, MIGRATION_TIMEOUT, startForMigration } from '../migration-fixture.ts';
import { asClient, eventCount, LIFETIME_MS, signalJvm, startLogins } from './login-setups.ts';

const dir = scratchForEachTest();
const SEPARATE = { quorum: 'static', separateBrokers: 3 } as const;
const LAST_BROKER = 103;
const CASES = [
  { mechanism: 'GSSAPI', nodes: 'combined', shape: { quorum: 'dynamic' } },
  { mechanism: 'OAUTHBEARER', nodes: 'combined', shape: { quorum: 'static', version: '3.9.2' } },
  { mechanism: 'GSSAPI', nodes: 'separate', shape: { ...SEPARATE, version: '3.9.2' } },
  { mechanism: 'OAUTHBEARER', nodes: 'separate', shape: SEPARATE },
] as const;

/** The brokers must log in again during the pause. It lasts until the node replaces the JVM, longer than a session. */
async function pauseAndKillJvms(cluster: MigratingCluster, leader: number): Promise<void> {
  const [ends, starts] = [
    eventCount(cluster, 'plugin-jvm-ended', [leader]),
    eventCount(cluster, 'plugin-started', [leader]),
  ];
  for (const id of cluster.voterIds) signalJvm(cluster, id, id === leader ? 'SIGSTOP' : 'SIGKILL');
  await until(() => eventCount(cluster, 'plugin-jvm-ended', [leader]) > ends, 'the end of the paused JVM', STEP_MS);
  await until(() => eventCount(cluster, 'plugin-started', [leader]) > starts, 'a new JVM', STEP_MS);
}

/** Asks the brokers in the console's thread, with the login of a node. */
async function sizesForConsole(cluster: MigratingCluster): Promise<readonly unknown[]> {
  vi.stubEnv('JAVA_TOOL_OPTIONS', cluster.environment.JAVA_TOOL_OPTIONS);
  const login = must(loadInterBrokerLogin(cluster.file(1))?.sasl, 'the file has no login');
  const brokers = cluster.brokerIds.map((id) => ({
    id,
    ...must(parseAddress(cluster.address(id, 'internal')), 'no address'),
  }));
  const thread = new BrokerThread(new Promise((resolve) => onTestFinished(resolve)));
  try {
    return await thread.ask({ brokers, tls: null, users: [login] }, 'sizes', {
      topics: [{ name: TOPIC, partitions: 1 }],
    });
  } finally {
    await sharedJvm().stop();
    vi.unstubAllEnvs();
  }
}

describe.skipIf(kafkaProblem() !== null)('a cluster under load', MIGRATION_TIMEOUT, () => {
  test.for(CASES)(
    'with $mechanism on $nodes nodes migrates, outlives its credentials and JVMs, and goes back',
    async ({ mechanism, shape }, { skip }) => {
      if (mechanism === 'GSSAPI' && kerberosProblem() !== null) skip(`${kerberosProblem()}`);
      const { lines, variables, clientLines } = await startLogins(mechanism, dir);
      // A token limits a session by itself, but a ticket does not.
      const limit = mechanism === 'GSSAPI' ? ['listener.name.controller.connections.max.reauth.ms=10000'] : [];
      const { cluster, applications, migration } = await startForMigration({
        ...shape,
        variables,
        lines: [...lines, ...limit],
        hasInternalListener: true,
      });
      const asNode = asClient(cluster, clientLines(mechanism === 'GSSAPI' ? 'kafka/localhost' : 'kafka'));
      await cluster.quorate('shadow', '--check', ...asNode);
      for (const id of cluster.voterIds) await migration.migrateNode(id);
      await migration.untilMigrated();
      if ('separateBrokers' in shape) {
        await cluster.stop(LAST_BROKER);
        cluster.launchQuorate(LAST_BROKER);
        await until(() => eventCount(cluster, 'kafka-broker-ready') > 0, 'a node without a controller', STEP_MS);
        await migration.untilMigrated();
      }

      const upsets = (): readonly number[] =>
        ['broker-fenced', 'active-controller'].map((event) => eventCount(cluster, event));
      const [before, expiryMs] = [upsets(), Date.now() + LIFETIME_MS];
      const { leaderId } = JSON.parse(await cluster.quorate('quorum', 'describe', '-o', 'json', ...asNode));
      const knowsDisks = async (): Promise<boolean> =>
        (await cluster.quorate('brokers', 'list', '-o', 'json', ...asNode)).includes('freeBytes');
      await until(knowsDisks, "the controller's login at the brokers", STEP_MS);
      await expect.soft(sizesForConsole(cluster)).resolves.toHaveLength(1);
      await until(() => Date.now() > expiryMs, 'the expiry of all credentials', STEP_MS);
      expect.soft(['plugin-failed', 'node-report-failed'].map((event) => eventCount(cluster, event))).toEqual([0, 0]);
      await pauseAndKillJvms(cluster, leaderId);
      await migration.untilMigrated();
      expect.soft(upsets()).toEqual(before);

      for (const id of cluster.voterIds) await migration.handBackRolling(id);
      expect(await migration.untilHandBackSettled()).toContain('The hand-back is done.');
      await expectUnharmed(applications);
    },
  );
});
