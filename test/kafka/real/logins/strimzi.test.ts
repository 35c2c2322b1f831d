/** Strimzi's unchanged handlers and authorizer, with a real broker, while logins are rejected, slow or stuck. */
import { expect, test } from 'vitest';
import { PLAIN_MODULE } from '../../../../src/config/kafka/login-classes.ts';
import { SLOTS_PER_USER } from '../../../../src/jvm/call-queue.ts';
import { kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import { pause, until } from '../../../e2e/until.ts';
import { fetchPlugin } from '../authorization/plugin-jars.ts';
import { asKafkaClient } from '../authorization/staff.ts';
import { MigratingCluster, STEP_MS } from '../migrating-cluster.ts';
import { destroyAfterTest } from '../migration-fixture.ts';
import { eventCount, OAUTH } from './login-setups.ts';
import { MockKeycloak } from './mock-keycloak.ts';

type Mechanism = 'OAUTHBEARER' | 'PLAIN';

const STRIMZI = 'io.strimzi.kafka.oauth';
const BROKER = 101;
const SESSION_MS = 9_000;
const SASL_AUTHENTICATION_FAILED = 58;
/** Releases up to 0.5.0 have killed the JVM after a call of 15 s. */
const SILENCE_MS = 20_000;
const QUORUM = { topics: [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }] };

/** Tokens are checked with cached keys. Only a secret by PLAIN, and a user's first request, need the server. */
function linesOf(ofNodes: Mechanism, url: string): readonly string[] {
  const check = `oauth.jwks.endpoint.uri="${url}/jwks" oauth.valid.issuer.uri="${url}" oauth.token.endpoint.uri="${url}/token"`;
  const [bearer, plain] = ['oauthbearer', 'plain'].map((name) => `listener.name.controller.${name}.sasl`);
  return [
    'listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT,PLAINTEXT:PLAINTEXT',
    'listener.name.controller.sasl.enabled.mechanisms=OAUTHBEARER,PLAIN',
    `sasl.mechanism.controller.protocol=${ofNodes}`,
    `${bearer}.jaas.config=${OAUTH}.OAuthBearerLoginModule required ${check} oauth.client.id="kafka" oauth.client.secret="of-kafka";`,
    `${bearer}.login.callback.handler.class=${STRIMZI}.client.JaasClientOauthLoginCallbackHandler`,
    `${bearer}.server.callback.handler.class=${STRIMZI}.server.JaasServerOauthValidatorCallbackHandler`,
    `${plain}.jaas.config=${PLAIN_MODULE} required ${check} username="kafka" password="of-kafka";`,
    `${plain}.server.callback.handler.class=${STRIMZI}.server.plain.JaasServerOauthOverPlainValidatorCallbackHandler`,
    `principal.builder.class=${STRIMZI}.server.OAuthKafkaPrincipalBuilder`,
    `authorizer.class.name=${STRIMZI}.server.authorizer.KeycloakAuthorizer`,
    `strimzi.authorization.token.endpoint.uri=${url}/token`,
    'strimzi.authorization.client.id=kafka',
    'super.users=User:kafka',
  ];
}

async function start(ofNodes: Mechanism, keycloak: MockKeycloak): Promise<MigratingCluster> {
  const jars = [await fetchPlugin('keycloak-authorizer-0.18.1'), await fetchPlugin('strimzi-logins-0.18.1')];
  const cluster = await MigratingCluster.format({
    quorum: 'static',
    voters: 1,
    separateBrokers: 1,
    lines: linesOf(ofNodes, keycloak.url),
    variables: { CLASSPATH: jars.join(':') },
  });
  destroyAfterTest(cluster);
  cluster.launchQuorate(1);
  await until(() => !cluster.isRunning(1) || eventCount(cluster, 'active-controller', [1]) > 0, 'a leader', STEP_MS);
  expect(cluster.isRunning(1)).toBe(true);
  await cluster.startKafka(BROKER);
  return cluster;
}

/** Logs in, and describes the quorum. Returns the first error code, or 0. */
function visit(cluster: MigratingCluster, mechanism: Mechanism, message: string): Promise<number> {
  return asKafkaClient(null, cluster.address(1, 'controller'), async (connection) => {
    await connection.request('SaslHandshake', { mechanism });
    const send = (text: string) => connection.request('SaslAuthenticate', { authBytes: Buffer.from(text) });
    const first = await send(message);
    const { errorCode } = first.authBytes.length > 0 ? await send('\x01') : first;
    return errorCode || (await connection.request('DescribeQuorum', QUORUM)).errorCode;
  });
}

async function timed<T>(work: () => Promise<T>): Promise<readonly [result: T, ms: number]> {
  const startMs = performance.now();
  return [await work(), Math.round(performance.now() - startMs)];
}

/** Pauses the broker until it is fenced, and returns how long that took. */
async function timeToFence(cluster: MigratingCluster): Promise<number> {
  const before = eventCount(cluster, 'broker-fenced', [1]);
  cluster.signal(BROKER, 'SIGSTOP');
  const [, ms] = await timed(() => until(() => eventCount(cluster, 'broker-fenced', [1]) > before, 'the fencing'));
  cluster.signal(BROKER, 'SIGCONT');
  return ms;
}

const times = <T>(length: number, work: (index: number) => Promise<T>): Promise<T[]> =>
  Promise.all(Array.from({ length }, (_, index) => work(index)));

test.skipIf(kafkaProblem() !== null).for(['OAUTHBEARER', 'PLAIN'] as const)(
  'rejected, slow and stuck logins cost no other user anything, if the nodes log in by %s',
  { timeout: 900_000 },
  async (ofNodes) => {
    const keycloak = await MockKeycloak.start();
    const cluster = await start(ofNodes, keycloak);
    const bySecret = (user: string): Promise<number> => visit(cluster, 'PLAIN', `\0${user}\0of-${user}`);
    const byToken = (mechanism: Mechanism, user: string, token: string): Promise<number> =>
      visit(
        cluster,
        mechanism,
        mechanism === 'PLAIN' ? `\0${user}\0$accessToken:${token}` : `n,,\x01auth=Bearer ${token}\x01\x01`,
      );
    const untilHealthy = (): Promise<string> => cluster.quorate('cluster', 'health', '--wait', '-c', cluster.file(1));
    const alice = keycloak.tokenOf('alice');
    const asAlice = (): Promise<number[]> =>
      Promise.all([byToken('OAUTHBEARER', 'alice', alice), byToken('PLAIN', 'alice', alice)]);
    expect(await asAlice()).toEqual([0, 0]);

    const expired = keycloak.tokenOf('eve', -60);
    const rejections: number[] = [];
    let isFenced = false;
    const [fencedWithExpiredMs] = await Promise.all([
      timeToFence(cluster).finally(() => {
        isFenced = true;
      }),
      times(50, async () => {
        while (!isFenced || rejections.length < 1_000) rejections.push(await byToken(ofNodes, 'eve', expired));
      }),
    ]);
    expect(new Set(rejections)).toEqual(new Set([SASL_AUTHENTICATION_FAILED]));
    await untilHealthy();

    keycloak.delayMs = 500;
    const [slow, slowMs] = await timed(() => times(40, (index) => bySecret(`slow-${index}`)));
    expect(slow).toEqual(Array(40).fill(0));

    keycloak.delayMs = 0;
    keycloak.isSilent = true;
    const silence = pause(SILENCE_MS);
    const stuck = Promise.all([
      times(100, (index) => bySecret(`stuck-${index}`)),
      times(20, () => byToken('OAUTHBEARER', 'new', keycloak.tokenOf('new'))),
    ]);
    await until(() => keycloak.waiting > SLOTS_PER_USER, 'the requests to the server');
    const [known, knownMs] = await timed(asAlice);
    const fencedInSilenceMs = await timeToFence(cluster);
    await silence;
    expect([...known, ...(await asAlice())]).toEqual([0, 0, 0, 0]);
    keycloak.isSilent = false;
    expect((await stuck).flat()).toEqual(Array(120).fill(0));
    await untilHealthy();

    const figures = { rejections: rejections.length, fencedWithExpiredMs, slowMs, knownMs, fencedInSilenceMs };
    console.info(JSON.stringify(figures));
    // An outage would add at least a session.
    expect(Math.max(fencedWithExpiredMs, fencedInSilenceMs)).toBeLessThan(2 * SESSION_MS);
    const events = ['active-controller', 'plugin-jvm-started', 'plugin-failed', 'broker-fenced'];
    expect(events.map((event) => eventCount(cluster, event, [1]))).toEqual([1, 1, 0, 2]);
  },
);
