/** Kafka's own tools get the controller's refusals, and can take each way out. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { KAFKA_VERSION, kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { quorate } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { KafkaProcesses } from './kafka-processes.ts';

const SCRAM = 'org.apache.kafka.common.security.scram.ScramLoginModule required';
const SESSION_MS = 9_000;
const linesOf = (user: string): readonly string[] => [
  'listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT,PLAINTEXT:PLAINTEXT',
  'sasl.mechanism.controller.protocol=SCRAM-SHA-512',
  `listener.name.controller.scram-sha-512.sasl.jaas.config=${SCRAM} username="${user}" password="of-${user}";`,
  'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'allow.everyone.if.no.acl.found=true',
  'super.users=User:admin',
];

describe.skipIf(kafkaProblem() !== null).each([KAFKA_VERSION, '3.9.2'])('refusals through Kafka %s', (version) => {
  let cluster: KafkaProcesses;
  beforeAll(async () => {
    const user = ['--add-scram', 'SCRAM-SHA-512=[name=broker,password=of-broker]'];
    cluster = await KafkaProcesses.start(
      1,
      [...linesOf('admin'), 'sasl.enabled.mechanisms=SCRAM-SHA-512'],
      'quorate',
      user,
    );
    await cluster.startBroker(101, { version, properties: [...linesOf('broker'), 'log.retention.hours=48'] });
  }, 180_000);
  afterAll(() => cluster?.destroy());

  const own = (line: string): Promise<string> =>
    quorate(...line.split(' '), '-c', `${cluster.dir}/controller-1.properties`);
  /** Returns the output, also of a failure. */
  const tool = (name: string, line: string): Promise<string> =>
    cluster
      .tool(`org.apache.kafka.tools.${name}Command`, ['--bootstrap-server', cluster.bootstrap, ...line.split(' ')])
      .catch((thrown: Error & { readonly stdout?: string }) => `failed: ${thrown.message} ${thrown.stdout}`);
  const forAll = (line: string): Promise<string> =>
    tool('Config', `--alter --entity-type brokers --entity-default ${line}`);

  test('a protected topic stays until it is an exception', async () => {
    await own('topics create --topic orders');
    expect(await forAll('--add-config quorate.protected.topics=[orders,pay-*]')).toContain('Completed');
    // The broker's file has two days.
    expect(await forAll('--add-config log.retention.ms=2592000')).toContain('cannot fall from 172800000 to 2592000');
    expect(await forAll('--add-config log.retention.ms=259200000')).toContain('Completed');
    expect(await tool('Topic', '--delete --topic orders')).toContain("topic 'orders' is protected");
    expect(await forAll('--add-config quorate.unprotected.topics=orders')).toContain('Completed');
    expect(await tool('Topic', '--delete --topic orders')).toBe('');
    expect(await forAll('--delete-config quorate.unprotected.topics')).toContain('Completed');
  }, 240_000);

  test("a new password for the broker's user is refused, and leaves it unfenced if the risk is accepted", async () => {
    const ofBroker = '--alter --entity-type users --entity-name broker';
    expect(await tool('Config', `${ofBroker} --delete-config SCRAM-SHA-512`)).toContain(
      'broker 101 authenticates as broker',
    );
    const change = `${ofBroker} --add-config SCRAM-SHA-512=[password=second]`;
    expect(await tool('Config', change)).toContain('would be fenced at the next fail-over');
    await own('configs alter --broker-defaults --add-config quorate.accepted.risks=lock-out');
    expect(await tool('Config', change)).toContain('Completed');
    await own('configs alter --broker-defaults --delete-config quorate.accepted.risks');
    const changedMs = Date.now();
    await until(async () => {
      const beganMs = Date.now();
      const [{ msSinceLastContact }] = JSON.parse(await own('brokers list --json'));
      return beganMs - msSinceLastContact > changedMs + SESSION_MS;
    }, 'a heartbeat a whole session after the change');
    expect(cluster.events('broker-fenced')).toEqual([]);
  }, 240_000);

  test('the first ACL on the cluster is refused until the risk is accepted', async () => {
    const first = '--add --allow-principal User:prometheus --operation Describe --cluster';
    expect(await tool('Acl', first)).toMatch(
      /broker 101 \(User:broker .* would lose ClusterAction, and you \(User:ANON/,
    );
    expect(await forAll('--add-config quorate.accepted.risks=lock-out')).toContain('Completed');
    await tool('Acl', first);
    expect(await own('acls list')).toContain('User:prometheus');
  }, 240_000);

  test('after a fail-over, health names the login of the broker that still has the old password', async () => {
    await cluster.kill('controller-1');
    cluster.startController(1);
    const health = (): Promise<string> => own('cluster health').catch((thrown: { stdout: string }) => thrown.stdout);
    await expect
      .poll(health, { timeout: 90_000, interval: 2_000 })
      .toMatch(
        /broker 101 is fenced: .*attempts to authenticate from 127.0.0.1 keep failing.*broker 101 may run with a wrong password/s,
      );
  }, 240_000);
});
