/** The unchanged OPA authorizer, a principal builder and a policy: on Kafka's controllers, and after a migration. */
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { until } from '../../../e2e/until.ts';
import { scratchForEachTest } from '../../../fixtures/scratch.ts';
import { MigratingCluster, RARE_SNAPSHOTS } from '../migrating-cluster.ts';
import { destroyAfterTest, MIGRATION_TIMEOUT } from '../migration-fixture.ts';
import { RollingMigration } from '../rolling-migration.ts';
import { expectToOutliveOutages } from './jvm-outages.ts';
import { type OpaServer, opaProblem, startOpa } from './opa-server.ts';
import { compilePlugins, fetchPlugin } from './plugin-jars.ts';

import { asKafkaClient, BUILDER_LINE, LOGIN_LINES } from './staff.ts';
import { allVerdicts } from './staff-verdicts.ts';

const dir = scratchForEachTest();
const LINES = [
  ...LOGIN_LINES,
  BUILDER_LINE,
  RARE_SNAPSHOTS,
  'create.topic.policy.class.name=TestPlugins$Policy',
  'delegation.token.secret.key=secret',
];

async function verdictsOf(cluster: MigratingCluster, clientId: string) {
  const { controllerId } = await asKafkaClient('node', cluster.address(1, 'controller'), (connection) =>
    connection.request('DescribeCluster', { endpointType: 2 }),
  );
  return {
    forwarded: await forwardedVerdicts(cluster, clientId),
    direct: await allVerdicts(cluster.address(controllerId, 'controller'), controllerId, clientId),
  };
}

function forwardedVerdicts(cluster: MigratingCluster, clientId: string): Promise<string[]> {
  return allVerdicts(cluster.address(cluster.brokerIds[0] ?? 0, 'broker'), null, clientId);
}

/** All that the server has learned about Alice's requests to create topics or partitions. */
function inputsOf({ inputs }: OpaServer, clientId: string): readonly string[] {
  return inputs
    .filter(({ requestContext }) => requestContext.header.name.clientId === clientId)
    .map((input) => JSON.stringify(input, (key, value) => (/^(client|connection)Id$/.test(key) ? undefined : value)))
    .filter((input) => input.includes('"name":"alice"') && /"requestApiKey":(19|37),/.test(input))
    .sort();
}

describe.skipIf(opaProblem() !== null)('the OPA authorizer', MIGRATION_TIMEOUT, () => {
  test.each([
    ['combined nodes', {}],
    ['separate controllers', { separateBrokers: 1 }],
  ])("gives Kafka's verdicts on %s, and allows nothing while its JVM is down", async (_name, shape) => {
    vi.stubEnv('CLASSPATH', await compilePlugins(dir, await fetchPlugin('opa-authorizer-1.5.1')));
    onTestFinished(() => void vi.unstubAllEnvs());
    const opa = await startOpa();
    onTestFinished(opa.stop);
    const cluster = await MigratingCluster.start({ ...shape, quorum: 'static', lines: [...LINES, ...opa.lines] });
    destroyAfterTest(cluster);
    const onKafka = await verdictsOf(cluster, 'on-kafka');
    expect(onKafka.forwarded).toContain(
      'alice CreateTopics: alice-tmp policy, new topic denied, new-tmp topic denied, payroll topic denied',
    );

    const migration = new RollingMigration(cluster);
    const migrate = async (id: number): Promise<void> => {
      await migration.migrateNode(id);
      const event = cluster.brokerIds.includes(id) ? '"kafka-broker-ready"' : '"grpc-listening"';
      await until(() => cluster.log(id).includes(event), `node ${id}`);
    };
    await migrate(1);
    expect.soft(await forwardedVerdicts(cluster, 'by-stand-in')).toEqual(onKafka.forwarded);
    for (const id of [2, 3]) await migrate(id);
    await migration.untilMigrated();
    expect.soft(await verdictsOf(cluster, 'on-quorate')).toEqual(onKafka);
    expect.soft(inputsOf(opa, 'on-kafka').length).toBeGreaterThan(10);
    expect.soft(inputsOf(opa, 'on-quorate')).toEqual(inputsOf(opa, 'on-kafka'));
    console.info(`${onKafka.forwarded.length} forwarded and ${onKafka.direct.length} direct requests were compared`);

    await expectToOutliveOutages(cluster);
  });
});
