/** Java authorizers and principal builders at controllers without brokers. */
import { appendFileSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { ERROR_NUMBERS } from '../../../../src/base/error.ts';
import type { Uuid } from '../../../../src/base/uuid.ts';
import { kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import type { Acl } from '../../../../src/metadata/security/security-records.ts';
import { decodeResponse, encodeRequest } from '../../../../src/net/kafka/wire/frames.ts';
import { encodePrincipal } from '../../../../src/net/kafka/wire/principal.ts';
import { freePorts } from '../../../e2e/cluster.ts';
import { pause, until } from '../../../e2e/until.ts';
import { scratchForEachTest } from '../../../fixtures/scratch.ts';
import { CLUSTER_ID, type ClusterShape, MigratingCluster } from '../migrating-cluster.ts';
import { destroyAfterTest, VERSIONS } from '../migration-fixture.ts';
import { SecuredListener } from '../secured-listener.ts';
import { opaProblem, startOpa } from './opa-server.ts';
import { compilePlugins, fetchPlugin } from './plugin-jars.ts';
import { creation } from './requests.ts';
import {
  asAdmin,
  asKafkaClient,
  atConsole,
  BUILDER_LINE,
  jaasLine,
  LOGIN_LINES,
  pluginJvmOf,
  USERS,
  type User,
} from './staff.ts';

const dir = scratchForEachTest();
const ACL_LINES = [BUILDER_LINE, 'authorizer.class.name=TestPlugins$Acls', 'super.users=Staff:node;Staff:CN=node'];
/** Without brokers, a topic that may be created fails for its replicas. */
const ALLOWED = expect.stringMatching(/replication factor/i);
const DENIED = expect.stringMatching(/is not allowed the operation CREATE on TOPIC/);

/** Each node logs in as another user. */
const userOf = (id: number): User => USERS[id - 1] ?? 'node';

async function start(lines: readonly string[], shape: Partial<ClusterShape> = {}, ...jars: readonly string[]) {
  vi.stubEnv('CLASSPATH', await compilePlugins(dir, ...jars));
  onTestFinished(() => void vi.unstubAllEnvs());
  const cluster = await MigratingCluster.format({ voters: 1, ...shape, separateBrokers: 0, quorum: 'static', lines });
  destroyAfterTest(cluster);
  for (const id of cluster.ids.slice(1)) appendFileSync(cluster.file(id), jaasLine('controller', userOf(id)));
  for (const id of cluster.ids) cluster.launchQuorate(id);
  await until(() => cluster.ids.some((id) => cluster.log(id).includes('"active-controller"')), 'a leader');
  await until(() => cluster.ids.every((id) => cluster.log(id).includes('"controller-started"')), 'all nodes');
  return cluster;
}

function allow(principal: string, operation: Acl['operation'], topic?: string): Acl {
  const resource = { resourceType: topic ? 'TOPIC' : 'CLUSTER', resourceName: topic ?? 'kafka-cluster' } as const;
  return { ...resource, patternType: 'LITERAL', principal, host: '*', operation, permissionType: 'ALLOW' };
}

/** The message about the topic, or the error code of the Envelope. */
async function forward(cluster: MigratingCluster, by: User | null, requestPrincipal: Uint8Array, topic: string) {
  const requestData = encodeRequest('CreateTopics', 7, 1, 'app', creation([topic]));
  const { errorCode, responseData } = await asKafkaClient(by, cluster.controllers, (connection) =>
    connection.request('Envelope', { requestData, requestPrincipal, clientHostAddress: Uint8Array.of(127, 0, 0, 9) }),
  );
  return responseData?.length
    ? decodeResponse('CreateTopics', 7, responseData).body.topics[0]?.errorMessage
    : errorCode;
}

/** What Alice reads when she creates a topic: through a broker, in Kafka's protocol, by a command, in the console. */
async function createEveryWay(cluster: MigratingCluster, name: string): Promise<readonly unknown[]> {
  const topic = { name, partitions: 1, replicationFactor: 1 };
  const change = { kind: 'create-topic', ...topic, dryRun: false };
  return [
    await forward(cluster, 'node', Buffer.from('alice/gold'), name),
    JSON.stringify(
      await asKafkaClient('alice', cluster.controllers, (to) => to.request('CreateTopics', creation([name]))),
    ),
    await asAdmin('alice', cluster.controllers, (admin) => admin.createTopic(topic)).catch(String),
    await (await atConsole('alice', cluster.address(1, 'http'), '/api/changes', change)).text(),
  ];
}

describe.skipIf(kafkaProblem() !== null)('a Java authorizer', () => {
  test.each(VERSIONS)('of Kafka %s decides in every protocol, by the ACLs that it has written', async (version) => {
    const cluster = await start([...LOGIN_LINES, ...ACL_LINES], { version });
    const orders = allow('Staff:alice', 'CREATE', 'orders');
    await asAdmin('node', cluster.controllers, async (admin) => {
      await admin.createAcls([allow('Staff:alice', 'ALTER')]);
      expect(await createEveryWay(cluster, 'orders')).toEqual(Array(4).fill(DENIED));
      await admin.createAcls([orders]);
      expect(await createEveryWay(cluster, 'orders')).toEqual(Array(4).fill(ALLOWED));
      expect((await atConsole('alice', cluster.address(1, 'http'), '/api/settings/topics/orders')).status).toBe(403);
      expect(await createEveryWay(cluster, 'throw')).toEqual(
        Array(4).fill(expect.stringMatching(/\$Acls has failed; the controller's log says why("|$)/)),
      );
      for (const context of [
        'gold, /127.0.0.9, CONTROLLER, SASL_PLAINTEXT, 19, app',
        ...['test', 'quorate'].map((id) => `PLAIN, /127.0.0.1, CONTROLLER, SASL_PLAINTEXT, 19, ${id}`),
      ])
        expect(cluster.log(1)).toContain(`$Acls has thrown java.lang.IllegalStateException: [Staff:alice, ${context}]`);

      process.kill(pluginJvmOf(cluster, 1), 'SIGKILL');
      await until(async () => (await admin.describeAcls(orders)).acls.length === 1, 'the ACLs in the next JVM');
      expect(await createEveryWay(cluster, 'orders')).toEqual(Array(4).fill(ALLOWED));
      expect(await (await atConsole('alice', cluster.address(1, 'http'), '/api/acls')).text()).toContain('orders');
      expect((await admin.deleteAcls([orders])).results).toEqual([{ acls: [orders] }]);
      expect(await createEveryWay(cluster, 'orders')).toEqual(Array(4).fill(DENIED));
    });
  });

  test('gets the principal that a builder makes of a certificate', async () => {
    const stores = (await SecuredListener.create(dir)).nodeLines.filter((line) => line.startsWith('ssl.'));
    const tls = ['listener.security.protocol.map=CONTROLLER:SSL', 'ssl.client.auth=required', ...stores];
    const cluster = await start([...tls, ...ACL_LINES]);
    await expect(cluster.quorate('topics', 'describe', '--topic', 'throw', '-c', cluster.file(1))).rejects.toThrow(
      "the controller's log says why",
    );
    await expect.poll(() => cluster.log(1)).toContain('[Staff:CN=node, TLSv1.3, /127.0.0.1, CONTROLLER, SSL,');
  });

  test("of Strimzi, for Keycloak, applies the cluster's ACLs to users without a token", async () => {
    const lines = [
      'principal.builder.class=io.strimzi.kafka.oauth.server.OAuthKafkaPrincipalBuilder',
      'authorizer.class.name=io.strimzi.kafka.oauth.server.authorizer.KeycloakAuthorizer',
      `strimzi.authorization.token.endpoint.uri=http://127.0.0.1:${(await freePorts(1))[0]}/token`,
      'strimzi.authorization.client.id=kafka',
      'strimzi.authorization.delegate.to.kafka.acl=true',
      'super.users=User:node',
    ];
    const cluster = await start([...LOGIN_LINES, ...lines], {}, await fetchPlugin('keycloak-authorizer-0.18.1'));
    await asAdmin('node', cluster.controllers, (admin) => admin.createAcls([allow('User:alice', 'CREATE', 'orders')]));
    const alice = encodePrincipal({ type: 'User', name: 'alice', tokenAuthenticated: false });
    expect(await forward(cluster, 'node', alice, 'orders')).toEqual(ALLOWED);
    expect(await forward(cluster, 'node', alice, 'payroll')).toEqual(DENIED);
  });

  test.skipIf(opaProblem() !== null)(
    'of OPA needs no builder, and is refused without a library that it loads late',
    async () => {
      const opa = await startOpa();
      onTestFinished(opa.stop);
      const libs = dirname(await fetchPlugin('opa-authorizer-1.5.1'));
      const jars = readdirSync(libs).map((name) => join(libs, name));
      const cluster = await start([...LOGIN_LINES, ...opa.lines, 'super.users=User:node'], {}, ...jars);
      const principalOf = (name: User) => encodePrincipal({ type: 'User', name, tokenAuthenticated: false });
      expect(await forward(cluster, 'node', principalOf('node'), 'orders')).toEqual(ALLOWED);
      expect(await forward(cluster, 'node', principalOf('eve'), 'orders')).toEqual(DENIED);
      const CLASSPATH = jars.filter((jar) => !jar.includes('jackson-module-scala')).join(':');
      await expect(cluster.quorateWith({ CLASSPATH }, 'config', 'validate', '-c', cluster.file(1))).rejects.toThrow(
        /OpaAuthorizer does not start.*NoClassDefFoundError/,
      );
    },
  );

  test('is named by health while it cannot start, and by a start if it is missing', async () => {
    const cluster = await start([...LOGIN_LINES, ...ACL_LINES]);
    const scrape = async (): Promise<string> =>
      (await atConsole('node', cluster.address(1, 'http'), '/metrics')).text();
    expect(await scrape()).toMatch(/^quorate\w*plugin\S* 0$/m);
    rmSync(join(dir, 'classes', 'TestPlugins$Acls.class'));
    process.kill(pluginJvmOf(cluster, 1), 'SIGKILL');
    await until(() => cluster.log(1).includes('$Acls does not start'), 'the failed start');
    expect((await scrape()).match(/^\w.*/gm)).toEqual([expect.stringMatching(/^quorate_failing_plugins [12]$/)]);
    const missing = /the authorizer TestPlugins\$Acls does not start.*CLASSPATH/;
    await expect(cluster.quorate('cluster', 'health', '-c', cluster.file(1))).rejects.toThrow(
      "TestPlugins$Acls does not start; the controller's log says why",
    );
    expect(cluster.log(1)).toMatch(missing);
    await cluster.stop(1);
    await expect(cluster.quorate('server', '-c', cluster.file(1))).rejects.toThrow(missing);
  });

  /** Starts a controller whose authorizer takes its delay, and the users that it denies, from `setRules`. */
  async function startSlow(...lines: readonly string[]) {
    const file = join(dir, 'slow.txt');
    const setRules = (delayMs: number, ...denied: readonly User[]): void => {
      writeFileSync(`${file}.new`, [delayMs, ...denied].join('\n'));
      renameSync(`${file}.new`, file);
    };
    setRules(0);
    const cluster = await start([
      ...LOGIN_LINES,
      'authorizer.class.name=TestPlugins$Slow',
      `slow.file=${file}`,
      ...lines,
    ]);
    return { cluster, setRules, address: cluster.address(1, 'controller') };
  }

  test('that needs 400 ms refuses a broker that comes back after its right was revoked', async () => {
    const { setRules, address } = await startSlow();
    const heartbeat = await registerBroker(address);
    setRules(400);
    expect(await heartbeat(address)).toMatchObject({ errorCode: 0, isFenced: false });
    setRules(400, 'bob');
    expect(await heartbeat(address)).toMatchObject({ errorCode: ERROR_NUMBERS.CLUSTER_AUTHORIZATION_FAILED });
    await expect(registerBroker(address)).rejects.toThrow(`${ERROR_NUMBERS.CLUSTER_AUTHORIZATION_FAILED}`);
  });

  test('that is slower than the timeout of heartbeats still lets them keep a session', async () => {
    const { cluster, setRules, address } = await startSlow('broker.session.timeout.ms=5000');
    const heartbeat = await registerBroker(address);
    expect(await heartbeat(address)).toMatchObject({ isFenced: false });
    setRules(1_500);
    for (const endMs = Date.now() + 8_000; Date.now() < endMs;) await heartbeat(address, 700);
    expect(cluster.log(1)).not.toContain('"broker-fenced"');
  });

  test('costs neither an election nor the session of a broker while all JVMs are paused', async () => {
    const cluster = await start([...LOGIN_LINES, ...ACL_LINES, 'super.users=Staff:node;Staff:operator;Staff:alice'], {
      voters: 3,
    });
    const { leaderId } = await asAdmin('node', cluster.controllers, async (admin) => {
      await admin.createAcls([allow('Staff:bob', 'CLUSTER_ACTION')]);
      return admin.describeQuorum();
    });
    const others = cluster.ids.filter((id) => id !== leaderId);
    const [restarted = 0, follower = 0] = others;
    // After its restart, this node knows nobody from the first election.
    await cluster.stop(restarted);
    const restartAt = cluster.log(restarted).length;
    cluster.launchQuorate(restarted);
    await until(() => cluster.log(restarted).includes(`Welcome, ${userOf(follower)}`, restartAt), 'the other follower');
    await cluster.quorate('cluster', 'health', '--wait', '-c', cluster.file(1));
    // Only the first leader knows this broker's principal.
    const heartbeat = await registerBroker(cluster.address(leaderId, 'controller'));
    expect(await heartbeat(cluster.address(leaderId, 'controller'))).toMatchObject({ isFenced: false });
    for (const id of others) process.kill(pluginJvmOf(cluster, id), 'SIGSTOP');
    const logStarts = new Map(others.map((id) => [id, cluster.log(id).length]));
    const hasLogged = (id: number, event: string): boolean => cluster.log(id).includes(`"${event}"`, logStarts.get(id));
    await cluster.stop(leaderId, 'SIGKILL');
    const nextLeader = (): number => others.find((id) => hasLogged(id, 'active-controller')) ?? 0;
    await until(() => nextLeader() > 0, 'the next leader');
    expect(others.filter((id) => hasLogged(id, 'plugin-jvm-ended'))).toEqual([]);
    const address = cluster.address(nextLeader(), 'controller');
    expect(await heartbeat(address)).toMatchObject({ errorCode: -1 });
    await until(async () => (await heartbeat(address))?.errorCode === 0, 'a heartbeat with a verdict');
    expect(others.filter((id) => hasLogged(id, 'broker-fenced'))).toEqual([]);
  });
});

/** Registers a broker without a process, as Bob. Returns the function that sends its heartbeat. */
async function registerBroker(leader: string) {
  const id = CLUSTER_ID as Uuid;
  const features = ['metadata.version', 'kraft.version'].map((name) => ({
    name,
    minSupportedVersion: 0,
    maxSupportedVersion: 100,
  }));
  const listeners = [{ name: 'PLAINTEXT', host: '127.0.0.1', port: (await freePorts(1))[0] ?? 0, securityProtocol: 0 }];
  const broker = { brokerId: 101, clusterId: id, incarnationId: id, listeners, features, rack: null, logDirs: [id] };
  const { brokerEpoch, errorCode } = await asKafkaClient('bob', leader, (to) =>
    to.request('BrokerRegistration', broker),
  );
  expect(errorCode).toBe(0);
  const beat = { ...broker, brokerEpoch, currentMetadataOffset: brokerEpoch, wantFence: false, wantShutDown: false };
  return (address: string, timeoutMs?: number) =>
    asKafkaClient('bob', address, (to) => {
      const response = to.request('BrokerHeartbeat', beat);
      return timeoutMs === undefined ? response : Promise.race([response, pause(timeoutMs)]);
    });
}

describe.skipIf(kafkaProblem() !== null)('a principal builder at a listener without logins', () => {
  const inKafkasFormat = encodePrincipal({ type: 'User', name: 'alice', tokenAuthenticated: false });

  test('reads the principals that brokers forward', async () => {
    const cluster = await start([BUILDER_LINE]);
    expect(await forward(cluster, null, Buffer.from('alice/gold'), 'orders')).toEqual(ALLOWED);
    expect(await forward(cluster, null, inKafkasFormat, 'orders')).toBe(97);
  });

  test('does not keep the node from starting if its class is missing', async () => {
    const cluster = await start(['principal.builder.class=com.example.Missing']);
    expect(await forward(cluster, null, inKafkasFormat, 'orders')).toEqual(ALLOWED);
    expect(await forward(cluster, null, Buffer.from('alice/gold'), 'orders')).toBe(97);
  });
});
