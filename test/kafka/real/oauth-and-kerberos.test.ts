/**
 * One adopted node whose clients log in by OAuth, with Kafka's handler and with Strimzi's, and by Kerberos. Its brokers
 * use Kerberos among each other.
 */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { KAFKA_VERSION, kafkaClassPath, kafkaProblem, mavenClassPath } from '../../../src/jvm/kafka-release.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { Program, QUORATE, run } from '../../e2e/program.ts';
import { until } from '../../e2e/until.ts';
import { KerberosRealm, kerberosProblem, TokenIssuer } from './identity-providers.ts';
import { hasKafkaError, newAdmin, withClient } from './kafka-client.ts';

const STRIMZI_VERSION = '0.17.1';
/** Kafka has its own Jackson. */
const STRIMZI_PROJECT = `<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>quorate</groupId><artifactId>strimzi</artifactId><version>1</version><packaging>pom</packaging>
  <dependencies><dependency>
    <groupId>io.strimzi</groupId><artifactId>kafka-oauth-server</artifactId><version>${STRIMZI_VERSION}</version>
    <exclusions>
      <exclusion><groupId>com.fasterxml.jackson.core</groupId><artifactId>*</artifactId></exclusion>
      <exclusion><groupId>org.slf4j</groupId><artifactId>*</artifactId></exclusion>
    </exclusions>
  </dependency></dependencies>
</project>`;
const JVM = ['-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'];
const SECURITY = 'org.apache.kafka.common.security';
const OAUTH = `${SECURITY}.oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub="unused"`;
const LISTENERS = ['INTERNAL', 'OAUTH', 'STRIMZI', 'CONTROLLER'] as const;
type Listener = (typeof LISTENERS)[number];

const problem = kafkaProblem() ?? kerberosProblem();
if (problem !== null) console.warn(`skipped: ${problem}`);

describe.skipIf(problem !== null)('OAuth and Kerberos at the broker', () => {
  let dir: string;
  let file: string;
  let ports: readonly number[];
  let classPath: string;
  let realm: KerberosRealm;
  let issuer: TokenIssuer;
  /** The command under which `quorate` gets the variables of the node. */
  let wrapper: readonly string[];
  let server: Program;

  const addressOf = (listener: Listener): string => `localhost:${ports[LISTENERS.indexOf(listener)]}`;

  function nodeLines(): readonly string[] {
    const password = (user: string): string =>
      `${SECURITY}.plain.PlainLoginModule required username="${user}" password="of-${user}" user_${user}="of-${user}";`;
    const keys = `oauth.jwks.endpoint.uri="${issuer.url}" oauth.valid.issuer.uri="${issuer.url}"`;
    return [
      'process.roles=broker,controller',
      'node.id=1',
      `log.dirs=${join(dir, 'data')}`,
      'log.cleaner.dedupe.buffer.size=2097152',
      `listeners=${LISTENERS.map((name) => `${name}://${addressOf(name)}`).join()}`,
      `listener.security.protocol.map=${LISTENERS.map((name) => `${name}:SASL_PLAINTEXT`).join()}`,
      'controller.listener.names=CONTROLLER',
      `controller.quorum.bootstrap.servers=${addressOf('CONTROLLER')}`,
      'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
      'super.users=User:node;User:kafka',
      'principal.builder.class=io.strimzi.kafka.oauth.server.OAuthKafkaPrincipalBuilder',
      'sasl.enabled.mechanisms=OAUTHBEARER',
      'sasl.mechanism.controller.protocol=PLAIN',
      'listener.name.controller.sasl.enabled.mechanisms=PLAIN',
      `listener.name.controller.plain.sasl.jaas.config=${password('node')}`,
      'inter.broker.listener.name=INTERNAL',
      'sasl.kerberos.service.name=kafka',
      'sasl.kerberos.principal.to.local.rules=RULE:[1:$1](.*)s/^/staff-/,DEFAULT',
      'listener.name.internal.sasl.enabled.mechanisms=GSSAPI,PLAIN',
      `listener.name.internal.gssapi.sasl.jaas.config=${realm.loginModule('kafka/localhost')}`,
      `listener.name.internal.plain.sasl.jaas.config=${password('quorate')}`,
      `sasl.oauthbearer.jwks.endpoint.url=${issuer.url}`,
      `sasl.oauthbearer.expected.issuer=${issuer.url}`,
      `sasl.oauthbearer.expected.audience=${TokenIssuer.AUDIENCE}`,
      `listener.name.oauth.principal.builder.class=${SECURITY}.authenticator.DefaultKafkaPrincipalBuilder`,
      `listener.name.oauth.oauthbearer.sasl.jaas.config=${OAUTH};`,
      `listener.name.oauth.oauthbearer.sasl.server.callback.handler.class=${SECURITY}.oauthbearer.OAuthBearerValidatorCallbackHandler`,
      `listener.name.strimzi.oauthbearer.sasl.jaas.config=${OAUTH} ${keys};`,
      'listener.name.strimzi.oauthbearer.sasl.server.callback.handler.class=io.strimzi.kafka.oauth.server.JaasServerOauthValidatorCallbackHandler',
    ];
  }

  async function java(...args: readonly string[]): Promise<string> {
    return (await promisify(execFile)('java', [...JVM, realm.javaOption, '-cp', classPath, ...args])).stdout;
  }

  async function quorate(...args: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await run([...args, '-c', file], { wrapper });
    expect(code, stdout + stderr).toBe(0);
    return stdout;
  }

  /** The line that the controller logs for a new topic. */
  async function creationOf(topic: string): Promise<string | undefined> {
    const find = (): string | undefined =>
      server.stdout.split('\n').find((line) => line.includes('topics-created') && line.includes(topic));
    await until(() => find() !== undefined, `the log line for ${topic}`, 10_000);
    return find();
  }

  beforeAll(async () => {
    dir = mkdtempSync(join(tmpdir(), 'quorate-logins-'));
    file = join(dir, 'server.properties');
    ports = await freePorts(LISTENERS.length);
    realm = await KerberosRealm.start(dir, ['kafka/localhost', 'carol']);
    issuer = await TokenIssuer.start();
    const strimzi = await mavenClassPath(`strimzi-oauth-${STRIMZI_VERSION}`, STRIMZI_PROJECT);
    classPath = `${strimzi}:${await kafkaClassPath(KAFKA_VERSION)}`;
    const options = `${realm.javaOption} -Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=${issuer.url}`;
    wrapper = ['env', `CLASSPATH=${strimzi}`, `KAFKA_OPTS=${options}`, 'KAFKA_HEAP_OPTS=-Xmx256m'];
    writeFileSync(file, nodeLines().join('\n'));
    await java('kafka.tools.StorageTool', 'format', '--standalone', '-t', 'bG9naW5zLWF0LWJyb2tlcg', '-c', file);
  }, 240_000);

  afterEach(({ task }) => {
    if (task.result?.state === 'fail') console.log(server?.stdout.slice(-10_000));
  });

  afterAll(async () => {
    await server?.stop();
    realm?.stop();
    issuer?.stop();
    rmSync(dir, { recursive: true, force: true });
  });

  test('config validate, adopt and doctor accept the file', async () => {
    await quorate('config', 'validate');
    await quorate('adopt', '--yes');
    expect(await quorate('doctor')).toContain("Kafka accepts the broker's settings");
  });

  test('the node starts, and its controller authenticates to the broker by Kerberos', async () => {
    server = Program.shell(`${[...wrapper, QUORATE, 'server', file].map((word) => `'${word}'`).join(' ')} 2>&1`);
    await server.prints(/Kafka Server started/, 60_000);
    for (const [user, prefix] of Object.entries({ alice: 'alice', bob: 'bob', 'staff-carol': 'carol' })) {
      const topics = ['--topic', prefix, '--resource-pattern-type', 'prefixed'];
      await quorate('acls', 'add', '--allow-principal', `User:${user}`, '--operation', 'Create', ...topics);
    }
    const isKnown = async (): Promise<boolean> =>
      (await quorate('brokers', 'list', '-o', 'json')).includes('freeBytes');
    await until(isKnown, "the broker's disk space", 60_000);
  });

  test.each([
    ['OAUTH', 'alice'],
    ['STRIMZI', 'bob'],
  ] as const)('a client with a token for the listener %s creates only the topics of %s', async (listener, user) => {
    const sasl = { mechanism: 'OAUTHBEARER', token: issuer.tokenFor(user) } as const;
    await withClient(newAdmin([addressOf(listener)], { sasl, retries: 0 }), async (admin) => {
      await admin.createTopics({ topics: [`${user}-orders`], partitions: 1, replicas: 1 });
      await expect(admin.createTopics({ topics: ['others'], partitions: 1, replicas: 1 })).rejects.toSatisfy((thrown) =>
        hasKafkaError(thrown, 'TOPIC_AUTHORIZATION_FAILED'),
      );
    });
    expect(await creationOf(`${user}-orders`)).toContain(`"User:${user}"`);
  });

  test('a client with a Kerberos ticket creates only its topics, under the name that the rules give it', async () => {
    const client = join(dir, 'carol.properties');
    const login = `sasl.kerberos.service.name=kafka\nsasl.jaas.config=${realm.loginModule('carol')}`;
    writeFileSync(client, `security.protocol=SASL_PLAINTEXT\ndefault.api.timeout.ms=30000\n${login}\n`);
    const where = ['--bootstrap-server', addressOf('INTERNAL'), '--command-config', client];
    const create = (topic: string): Promise<string> =>
      java('org.apache.kafka.tools.TopicCommand', ...where, '--create', '--topic', topic);
    await create('carol-orders');
    await expect(create('others')).rejects.toThrow('TopicAuthorizationException');
    expect(await creationOf('carol-orders')).toContain('"User:staff-carol"');
  });
});
