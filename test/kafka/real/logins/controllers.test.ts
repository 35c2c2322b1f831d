/** Logins by Kafka's classes at controllers without brokers. */
import { execFile } from 'node:child_process';
import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, onTestFinished, test } from 'vitest';
import { PLAIN_MODULE } from '../../../../src/config/kafka/login-classes.ts';
import { KAFKA_VERSION, kafkaClassPath, kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import { pause, until } from '../../../e2e/until.ts';
import { scratchForEachTest } from '../../../fixtures/scratch.ts';
import { asKafkaClient } from '../authorization/staff.ts';
import { KerberosRealm, kerberosProblem } from '../identity-providers.ts';
import { type ClusterShape, MigratingCluster, STEP_MS } from '../migrating-cluster.ts';
import { destroyAfterTest } from '../migration-fixture.ts';
import { SecuredListener } from '../secured-listener.ts';
import { ACLS, asClient, eventCount, LIFETIME_MS, OAUTH, signalJvm, startLogins } from './login-setups.ts';

const SASL_AUTHENTICATION_FAILED = 58;
const dir = scratchForEachTest();

async function start(shape: Omit<ClusterShape, 'quorum'>): Promise<MigratingCluster> {
  const cluster = await MigratingCluster.format({ quorum: 'static', voters: 2, separateBrokers: 0, ...shape });
  destroyAfterTest(cluster);
  for (const id of cluster.ids) cluster.launchQuorate(id);
  const allRun = (): boolean => cluster.ids.every((id) => cluster.isRunning(id));
  await until(() => !allRun() || eventCount(cluster, 'active-controller') > 0, 'a leader', STEP_MS);
  expect(allRun()).toBe(true);
  return cluster;
}

const listAcls = (cluster: MigratingCluster, lines: readonly string[]): Promise<string> =>
  cluster.quorate('acls', 'list', ...asClient(cluster, lines));

/** Returns the error code. The client must acknowledge the rejection before it gets one. */
function sendBadToken(address: string): Promise<number> {
  return asKafkaClient(null, address, async (connection) => {
    await connection.request('SaslHandshake', { mechanism: 'OAUTHBEARER' });
    const send = async (text: string): Promise<number> =>
      (await connection.request('SaslAuthenticate', { authBytes: Buffer.from(text) })).errorCode;
    return (await send('n,,\x01auth=Bearer e30.e30.e30\x01\x01')) || send('\x01');
  });
}

describe.skipIf(kafkaProblem() !== null)('controllers', { timeout: 900_000 }, () => {
  test('form a quorum by OAuth, name a client by its token, and reject a token without a signature', async () => {
    const setup = await startLogins('OAUTHBEARER', dir);
    const cluster = await start(setup);
    await cluster.quorate('acls', 'list', '-c', cluster.file(1));
    await expect(listAcls(cluster, setup.clientLines('carol'))).rejects.toThrow('User:carol');
    const unsigned = `sasl.jaas.config=${OAUTH}.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub="kafka";`;
    const lines = ['security.protocol=SASL_PLAINTEXT', 'sasl.mechanism=OAUTHBEARER', unsigned];
    await expect(listAcls(cluster, lines)).rejects.toThrow('the credentials for OAUTHBEARER are not valid');
    expect(eventCount(cluster, 'plugin-failed')).toBe(0);
  });

  test('keep their leader while their logins end, also when all JVMs hang for longer than a login lasts', async () => {
    const setup = await startLogins('OAUTHBEARER', dir);
    const cluster = await start({ ...setup, voters: 3, lines: [...setup.lines, 'connections.max.reauth.ms=6000'] });
    const untilHealthy = (): Promise<string> => cluster.quorate('cluster', 'health', '--wait', '-c', cluster.file(1));
    await untilHealthy();
    const [starts, changes] = [eventCount(cluster, 'plugin-started'), eventCount(cluster, 'role-changed')];
    for (const id of cluster.ids) signalJvm(cluster, id, 'SIGSTOP');
    await until(() => eventCount(cluster, 'plugin-started') === 2 * starts, 'new JVMs', STEP_MS);
    // By then, the connections from before the outage have ended, and so have the first tokens.
    await pause(LIFETIME_MS);
    await untilHealthy();
    expect(eventCount(cluster, 'role-changed')).toBe(changes);
  });

  test('stay healthy, and keep their leader and their JVMs, through a thousand bad tokens', async () => {
    const cluster = await start({ ...(await startLogins('OAUTHBEARER', dir)), voters: 3 });
    const elections = eventCount(cluster, 'active-controller');
    const errors: number[] = [];
    while (errors.length < 1_000)
      errors.push(
        ...(await Promise.all(Array.from({ length: 50 }, () => sendBadToken(cluster.address(1, 'controller'))))),
      );
    expect(new Set(errors)).toEqual(new Set([SASL_AUTHENTICATION_FAILED]));
    expect(await cluster.quorate('cluster', 'health', '-c', cluster.file(1))).toMatch(/Healthy: +yes/);
    const events = ['active-controller', 'plugin-jvm-ended'];
    expect(events.map((event) => eventCount(cluster, event))).toEqual([elections, 0]);
    expect(cluster.log(1).split('\n').length).toBeLessThan(2 * errors.length);
  });

  test.skipIf(kerberosProblem() !== null)('form a quorum by Kerberos, and keep it when their JVMs die', async () => {
    const setup = await startLogins('GSSAPI', dir);
    const cluster = await start({ ...setup, version: '3.9.2' });
    await expect(listAcls(cluster, setup.clientLines('carol'))).rejects.toThrow('User:staff-carol');
    await expect(listAcls(cluster, setup.clientLines('nobody'))).rejects.toThrow(
      /the login by GSSAPI .* does not start/,
    );
    const [starts, elections] = [eventCount(cluster, 'plugin-started'), eventCount(cluster, 'active-controller')];
    for (const id of cluster.ids) signalJvm(cluster, id, 'SIGKILL');
    await until(() => eventCount(cluster, 'plugin-started') === 2 * starts, 'new JVMs', STEP_MS);
    const asNode = asClient(cluster, setup.clientLines('kafka/localhost'));
    const status = await cluster.tool(
      'org.apache.kafka.tools.MetadataQuorumCommand',
      ...asNode,
      'describe',
      '--status',
    );
    expect(status).toContain('LeaderId');
    await cluster.quorate('acls', 'list', ...asNode);
    expect(eventCount(cluster, 'active-controller')).toBe(elections);
  });

  test.skipIf(kerberosProblem() !== null)(
    'with passwords start a JVM only for the first ticket, by a JAAS file',
    async () => {
      const realm = await KerberosRealm.start(dir, ['kafka/localhost']);
      onTestFinished(() => realm.stop());
      const [jaas, tickets] = [join(dir, 'jaas.conf'), realm.loginModule('kafka/localhost')];
      const passwords = `${PLAIN_MODULE} required username="kafka" password="p" user_kafka="p";`;
      writeFileSync(jaas, `KafkaServer { ${tickets} ${passwords} }; KafkaClient { ${tickets} };`);
      const service = 'sasl.kerberos.service.name=kafka';
      const cluster = await start({
        voters: 1,
        lines: [
          'listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT',
          'sasl.enabled.mechanisms=GSSAPI,PLAIN',
          service,
          ...ACLS,
        ],
        variables: { KAFKA_OPTS: `${realm.javaOption} -Djava.security.auth.login.config=${jaas}` },
      });
      await cluster.quorate('acls', 'list', '-c', cluster.file(1));
      expect(eventCount(cluster, 'plugin-jvm-started')).toBe(0);
      await listAcls(cluster, ['security.protocol=SASL_PLAINTEXT', service]);
      expect(eventCount(cluster, 'plugin-jvm-started')).toBe(1);
    },
  );

  test.skipIf(kerberosProblem() !== null)("accept tickets with the system's GSS library", async () => {
    const realm = await KerberosRealm.start(dir, ['kafka/localhost']);
    onTestFinished(() => realm.stop());
    const [module, service] = [
      `sasl.jaas.config=${realm.loginModule('kafka/localhost')}`,
      'sasl.kerberos.service.name=kafka',
    ];
    const native = '-Dsun.security.jgss.native=true -Dsun.security.jgss.lib=libgssapi_krb5.so.2';
    const cluster = await start({
      voters: 1,
      lines: [
        'listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT',
        `listener.name.controller.gssapi.${module}`,
        service,
        ...ACLS,
      ],
      variables: { KAFKA_OPTS: realm.javaOption },
      variablesOf: () => ({ ...realm.nativeVariables, PLUGIN_JVM_OPTS: native }),
    });
    await listAcls(cluster, ['security.protocol=SASL_PLAINTEXT', service, module]);
  });

  test("run the user's handlers for PLAIN behind a required certificate", async () => {
    const source = 'test/kafka/real/logins/Handlers.java';
    await promisify(execFile)('javac', ['-proc:none', '-cp', await kafkaClassPath(KAFKA_VERSION), '-d', dir, source]);
    const { nodeLines } = await SecuredListener.create(dir);
    const byHandler = ['sasl.client.callback.handler.class=Handlers', 'test.prefix=of-'];
    const module = `sasl.jaas.config=${PLAIN_MODULE} required account="kafka";`;
    const handlerKey = 'listener.name.controller.plain.sasl.server.callback.handler.class';
    const own = [`listener.name.controller.plain.${module}`, 'listener.name.controller.ssl.client.auth=required'];
    const lines = [...nodeLines, ...ACLS, ...byHandler, ...own, `${handlerKey}=Handlers`];
    const cluster = await start({ lines, variables: { CLASSPATH: dir } });
    const transport = [
      'security.protocol=SASL_SSL',
      'sasl.mechanism=PLAIN',
      ...nodeLines.filter((line) => line.startsWith('ssl.')),
    ];
    const as = (user: string, password: string): string[] => [
      ...transport,
      `sasl.username=${user}`,
      `sasl.password=${password}`,
    ];
    await listAcls(cluster, [...transport, ...byHandler, module]);
    await listAcls(cluster, as('kafka', 'of-kafka'));
    await expect(listAcls(cluster, as('kafka', 'wrong'))).rejects.toThrow('the user or the password is wrong');
    const withoutCertificate = as('kafka', 'of-kafka').filter((line) => !line.includes('keystore'));
    await expect(listAcls(cluster, withoutCertificate)).rejects.toThrow('needs a trusted certificate too');
    await expect(listAcls(cluster, [...transport, 'security.protocol=SSL'])).rejects.toThrow('it is not authenticated');
    await expect(listAcls(cluster, as('faulty', 'of-faulty'))).rejects.toThrow('the user or the password is wrong');
    expect(cluster.log(1) + cluster.log(2)).toMatch(/authentication-failed.*the directory is down/);
    expect(eventCount(cluster, 'plugin-failed')).toBe(0);

    await cluster.stop(1);
    appendFileSync(cluster.file(1), `${handlerKey}=com.example.Missing\n`);
    await expect(cluster.quorate('doctor', '-c', cluster.file(1))).rejects.toThrow(/com\.example\.Missing.*CLASSPATH/);
  });
});
