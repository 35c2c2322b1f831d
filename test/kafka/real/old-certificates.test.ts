/** Real clusters with certificates that Java accepts, and that Node would reject by its own rules. */
import { execFile } from 'node:child_process';
import { lookup } from 'node:dns/promises';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { until } from '../../e2e/until.ts';
import { scratchForAllTests } from '../../fixtures/scratch.ts';
import { type Content, issue, keyFor } from '../../net/tls/any-certificate.ts';
import { type ClusterShape, STEP_MS } from './migrating-cluster.ts';
import { expectUnharmed, MIGRATION_TIMEOUT, startForMigration, startOnQuorate } from './migration-fixture.ts';

const run = promisify(execFile);
const SHAPES: readonly ClusterShape[] = [
  { version: '4.4.0', quorum: 'dynamic' },
  { version: '3.9.2', quorum: 'static', separateBrokers: 3 },
];
/** Long enough for three nodes to start on a busy machine. */
const AUTHORITY_LIFE_MS = 120_000;

const dir = scratchForAllTests();
const hostOf = (id: number): string => `kafka-${id}.localhost`;
const hasNames = await lookup(hostOf(1)).then(
  () => true,
  () => false,
);

/**
 * The certificate outlives its authority, and its wildcard has only one more label. Only Java's options name the trust
 * store. The protocols and cipher suites are restricted.
 */
async function oldCertificates(name: string, period: NonNullable<Content['period']>): Promise<Partial<ClusterShape>> {
  const [keyStore, authorityFile, trustStore] = [join(dir, `${name}.pem`), join(dir, `${name}.crt`), join(dir, name)];
  const authority: Content = { name: [[['CN', 'ca']]], key: keyFor('RSA 2048', 'ca'), isAuthority: true, period };
  const key = keyFor('RSA 2048', 'node');
  const own = issue({ name: [[['CN', 'node']]], key, hosts: ['*.localhost'], period: 'longer' }, authority);
  writeFileSync(keyStore, `${key.privateKey.export({ type: 'pkcs8', format: 'pem' })}${own}`);
  writeFileSync(authorityFile, `${issue(authority)}`);
  const store = ['-keystore', trustStore, '-storetype', 'JKS', '-storepass', 'changeit'];
  await run('keytool', ['-importcert', '-noprompt', '-file', authorityFile, ...store]);
  return {
    hostOf,
    hasInternalListener: true,
    variables: { KAFKA_OPTS: `-Djavax.net.ssl.trustStore=${trustStore}` },
    lines: [
      'listener.security.protocol.map=CONTROLLER:SSL,INTERNAL:SSL,PLAINTEXT:PLAINTEXT',
      'ssl.client.auth=required',
      'ssl.keystore.type=PEM',
      `ssl.keystore.location=${keyStore}`,
      'ssl.enabled.protocols=TLSv1.3',
      'ssl.cipher.suites=TLS_AES_256_GCM_SHA384',
      'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
      'super.users=User:CN=node;User:ANONYMOUS',
    ],
  };
}

describe.skipIf(kafkaProblem() !== null)('a cluster with old certificates', MIGRATION_TIMEOUT, () => {
  const NO_NAMES = 'this machine does not resolve names below localhost: install libnss-myhostname';

  test.for(SHAPES)('migrates from $version ($quorum) by a rolling restart, and goes back', async (shape, { skip }) => {
    skip(!hasNames, NO_NAMES);
    const certificates = await oldCertificates(shape.quorum, 'past');
    const { cluster, applications, migration } = await startForMigration({ ...shape, ...certificates });
    for (const id of cluster.voterIds) await migration.migrateNode(id);
    await migration.untilMigrated();
    for (const id of cluster.voterIds) await migration.handBackRolling(id);
    expect(await migration.untilHandBackSettled()).toContain('The hand-back is done.');
    await expectUnharmed(applications);
  });

  test('warns before its authority expires, runs on, and then survives a rolling restart', async ({ skip }) => {
    skip(!hasNames, NO_NAMES);
    const untilMs = Date.now() + AUTHORITY_LIFE_MS;
    const { cluster, applications } = await startOnQuorate(undefined, await oldCertificates('expiring', { untilMs }));
    const health = async (): Promise<string> =>
      (await cluster.quorate('cluster', 'health', '--wait', '-c', cluster.file(1))).replace(/\s+/g, ' ');
    expect(await health()).toMatch(/CA CN=ca .* expires/);

    await until(() => Date.now() > untilMs + 1_000, 'the end of the authority', STEP_MS);
    await cluster.quorate('cluster', 'restart', '--yes', '-c', cluster.file(1));
    for (const id of cluster.ids) expect(cluster.log(id).match(/"kafka-broker-started"/g)).toHaveLength(2);
    expect(await health()).toMatch(/CA CN=ca .* has expired/);
    await expectUnharmed(applications);
  });
});
