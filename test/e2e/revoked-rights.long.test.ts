/** Rights that were revoked stay revoked on real processes: in open streams, after a restart, and at the raft port. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Acl } from '../../src/index.ts';
import { run } from './program.ts';
import { connectAs, expectRestartToGiveNothingBack, expectStreamsToEnd, RIGHT_OF_ALICE } from './revoked-rights.ts';
import { startCluster } from './start-cluster.ts';
import { until } from './until.ts';

const WITH_LOGINS = `security:
  listeners:
    QUORATE:
      protocol: plaintext
      sasl:
        mechanisms: [PLAIN]
        controller: {name: root, password: root-secret}
        users: [{name: root, password: root-secret}, {name: alice, password: alice-secret}]
  client:
    sasl: {name: root, password: root-secret}
  authorizer: acls
  superUsers: ["User:root"]
`;

test('a right in a restored snapshot stays revoked, and its user can still see why there is no leader', async () => {
  const { running: cluster } = await startCluster({ yaml: WITH_LOGINS });
  await connectAs('root', cluster.bootstrap).createAcls([RIGHT_OF_ALICE]);
  const saved = join(cluster.dir, 'saved');
  await cluster.quorate('snapshot', 'save', saved, '-c', cluster.config);
  await Promise.all(cluster.ids.map((id) => cluster.kill(id)));
  const restore = async (id: number): Promise<void> => {
    rmSync(cluster.controllerDir(id), { recursive: true });
    await cluster.quorate(
      'snapshot',
      'restore',
      saved,
      '-t',
      cluster.clusterId,
      '-c',
      cluster.config,
      '--node-id',
      `${id}`,
    );
  };
  await Promise.all(cluster.ids.map(restore));
  cluster.startAll();
  const controllers = {
    address: (id: number) => cluster.bootstrap[id - 1] ?? '',
    start: (id: number) => cluster.start(id),
    stop: (id: number) => cluster.kill(id),
  };
  await expectStreamsToEnd(controllers);
  const ofAlice = join(cluster.dir, 'alice.yaml');
  const login = 'sasl: {name: root, password: root-secret}';
  writeFileSync(ofAlice, readFileSync(cluster.config, 'utf8').replace(login, login.replaceAll('root', 'alice')));
  await expectRestartToGiveNothingBack(controllers, async () => {
    const health = await run(['cluster', 'health', '-c', ofAlice]);
    expect(health.stdout, health.stderr).toMatch(/no leader.*1 of the 3 controllers known here answers/);
  });
});

test('on a listener without logins, voters need no ACL, but another machine follows only while one allows it', async () => {
  const yaml = 'security:\n  authorizer: acls\n  allowEveryoneIfNoAclFound: true\n';
  const { running: cluster, admin } = await startCluster({ controllers: 2, standalone: true, yaml });
  const ofAll = (operation: Acl['operation']): Acl => ({ ...RIGHT_OF_ALICE, principal: 'User:ANONYMOUS', operation });
  const endAt = async (id: number): Promise<number> =>
    (await admin.describeCluster({ address: cluster.bootstrap[id - 1] ?? '' })).logEndOffset;
  const untilFollowing = async (): Promise<void> => {
    const wanted = await endAt(1);
    await until(async () => (await endAt(2)) >= wanted, 'controller 2 to follow');
  };
  await admin.createAcls([ofAll('ALTER'), ofAll('CLUSTER_ACTION')]);
  await untilFollowing();

  await admin.deleteAcls([ofAll('CLUSTER_ACTION')]);
  const revoked = await endAt(1);
  await admin.setPassword('later', 'a password');
  await until(() => readFileSync(cluster.logFile(1), 'utf8').includes('operation CLUSTER_ACTION'), 'the refusal');
  expect(await endAt(2)).toBeLessThan(revoked);

  await admin.createAcls([ofAll('CLUSTER_ACTION')]);
  await untilFollowing();
  await until(
    async () => (await run(['quorum', 'add-controller', '-c', cluster.config, '--controller-id', '2'])).code === 0,
    'a second voter',
  );
  // Each of these changes needs the new voter.
  await admin.deleteAcls([ofAll('CLUSTER_ACTION')]);
  await Promise.all(cluster.ids.map((id) => cluster.kill(id)));
  cluster.startAll();
  await until(async () => (await admin.checkHealth()).kind === 'CheckHealth', 'a commit after the restart');
});
