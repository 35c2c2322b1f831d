/** A Reconfigurable authorizer, at Kafka's controller and at Quorate's. */
import { describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import { until } from '../../../e2e/until.ts';
import { scratchForEachTest } from '../../../fixtures/scratch.ts';
import { MigratingCluster } from '../migrating-cluster.ts';
import { destroyAfterTest } from '../migration-fixture.ts';
import { compilePlugins } from './plugin-jars.ts';
import { ACL } from './requests.ts';
import { asKafkaClient, LOGIN_LINES, pluginJvmOf, USERS, type User } from './staff.ts';

const dir = scratchForEachTest();
const CLUSTER_AUTHORIZATION_FAILED = 31;

async function shapeOfCluster() {
  const lines = [...LOGIN_LINES, 'authorizer.class.name=TestPlugins$Blocking'];
  const variables = { CLASSPATH: await compilePlugins(dir) };
  return { voters: 1, separateBrokers: 0, quorum: 'static', lines, variables } as const;
}

/** `node`: its id, or empty for all nodes. `user` null: deletes the config. */
async function block({ controllers }: MigratingCluster, node: string, user: User | null): Promise<void> {
  const configs = [{ name: 'blocked.user', configOperation: user === null ? 1 : 0, value: user }];
  const request = { resources: [{ resourceType: 4, resourceName: node, configs }], validateOnly: false };
  const { responses } = await asKafkaClient('node', controllers, (to) =>
    to.request('IncrementalAlterConfigs', request),
  );
  expect(responses).toMatchObject([{ errorCode: 0 }]);
}

function untilBlocked({ controllers }: MigratingCluster, blocked: User | null): Promise<void> {
  return until(async () => {
    for (const user of USERS) {
      const { errorCode } = await asKafkaClient(user, controllers, (to) =>
        to.request('ListPartitionReassignments', {}),
      );
      expect([user, errorCode]).toEqual([user, user === blocked ? CLUSTER_AUTHORIZATION_FAILED : 0]);
    }
    return true;
  }, `a block of ${blocked}`);
}

async function expectReconfigurations(cluster: MigratingCluster): Promise<void> {
  await untilBlocked(cluster, null);
  for (const [node, user, blocked] of [
    ['', 'eve', 'eve'],
    ['1', 'bob', 'bob'],
    ['1', null, 'eve'],
    ['', null, null],
    ['', 'alice', 'alice'],
    // The controller stores the value that the authorizer rejects.
    ['1', 'node', 'alice'],
    ['1', 'bob', 'bob'],
  ] as const) {
    await block(cluster, node, user);
    await untilBlocked(cluster, blocked);
  }
  const { results } = await asKafkaClient('node', cluster.controllers, (to) =>
    to.request('CreateAcls', { creations: [ACL] }),
  );
  expect(results).toMatchObject([{ errorCode: -1 }]);
}

describe.skipIf(kafkaProblem() !== null)('a Reconfigurable authorizer without results for ACLs', () => {
  test("gets dynamic configs from Kafka's controller", async () => {
    const cluster = await MigratingCluster.start(await shapeOfCluster());
    destroyAfterTest(cluster);
    await expectReconfigurations(cluster);
  });

  test("gets the same from Quorate's, also after a restart of its JVM or its node", async () => {
    const cluster = await MigratingCluster.format(await shapeOfCluster());
    destroyAfterTest(cluster);
    cluster.launchQuorate(1);
    await expectReconfigurations(cluster);
    await until(() => /has rejected the dynamic configs.*nodes cannot be blocked/.test(cluster.log(1)), 'a warning');

    const firstJvm = pluginJvmOf(cluster, 1);
    process.kill(firstJvm, 'SIGKILL');
    await until(() => pluginJvmOf(cluster, 1) !== firstJvm, 'the next JVM');
    await untilBlocked(cluster, 'bob');
    await cluster.stop(1);
    cluster.launchQuorate(1);
    await untilBlocked(cluster, 'bob');
  });
});
