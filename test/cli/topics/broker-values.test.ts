/** Commands that depend on settings in the brokers' own files. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { QuorateError } from '../../../src/base/error.ts';
import { changeSettings, heartbeat } from '../../controller/requests.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { KafkaWorld } from '../kafka-world.ts';
import { createTopic } from '../world-admin.ts';

const ORDERS = { resourceType: 'TOPIC', resourceName: 'orders' } as const;
const TIMEOUT = new QuorateError('REQUEST_TIMED_OUT', 'the brokers did not answer');

const dir = scratchForEachTest();
let cluster: KafkaWorld;
function start(options: ConstructorParameters<typeof KafkaWorld>[0] = {}): void {
  cluster = new KafkaWorld(options);
  createTopic(cluster.world, 'orders', [
    [1, 2, 3],
    [2, 3, 1],
    [3, 1, 2],
  ]);
  cluster.setIsr('orders', 0, [1]);
  cluster.setIsr('orders', 1, [2, 3]);
}
beforeEach(() => start());

describe('the filters for min.insync.replicas', () => {
  async function listed(filter: 'under' | 'at'): Promise<{ partitions: number[]; err: string }> {
    const { out, err } = await cluster.run(`topics describe --${filter}-min-isr-partitions`);
    return { partitions: [...out.matchAll(/Partition: (\d+)/g)].map(([, number]) => Number(number)), err };
  }

  test("the filters use the minimum in the brokers' files", async () => {
    cluster.settingsOf = () => ({ 'min.insync.replicas': '2' });
    expect(await listed('under')).toEqual({ partitions: [0], err: '' });
    expect(await listed('at')).toEqual({ partitions: [1], err: '' });
  });

  test("the filters use the minimum of a partition's leader if the files differ", async () => {
    cluster.settingsOf = (id) => ({ 'min.insync.replicas': id === 2 ? '3' : '1' });
    expect((await listed('under')).partitions).toEqual([1]);
  });

  test('the filters ask only the brokers whose minimum the controller does not know', async () => {
    cluster.reportMinimums((id) => (id === 2 ? 'no login' : 2));
    cluster.settingsOf = () => ({ 'min.insync.replicas': '3' });
    expect(await listed('under')).toEqual({ partitions: [0, 1], err: '' });
    expect(cluster.logins.flatMap(({ brokers }) => brokers.map(({ id }) => id))).toEqual([2]);
  });

  test('ask no broker about a topic with its own minimum', async () => {
    changeSettings(cluster.world, ORDERS, { 'min.insync.replicas': '3' });
    expect((await listed('under')).partitions).toEqual([0, 1]);
    expect(cluster.logins).toEqual([]);
  });

  test("the filters use the controllers' minimum, with a warning, if no broker answers", async () => {
    start({ minInsyncReplicas: 2 });
    cluster.failure = TIMEOUT;
    const { partitions, err } = await listed('under');
    expect(partitions).toEqual([0]);
    expect(err).toContain('of broker 1, 2, 3 is not known: the brokers did not answer; 2 is assumed');
  });

  test('the filters print no warning if the minimum is set for all brokers', async () => {
    changeSettings(cluster.world, { resourceType: 'BROKER', resourceName: '' }, { 'min.insync.replicas': '2' });
    cluster.failure = TIMEOUT;
    expect(await listed('under')).toEqual({ partitions: [0], err: '' });
  });

  test('the filters count a partition without a leader as under the minimum, and ask no fenced broker', async () => {
    cluster.settingsOf = () => ({ 'min.insync.replicas': '1' });
    cluster.world.run(heartbeat(cluster.world, 1, { wantFence: true }));
    expect((await listed('under')).partitions).toEqual([0]);
    expect(cluster.logins[0]?.brokers.map(({ id }) => id)).toEqual([2, 3]);
  });
});

describe('configs describe --all', () => {
  test("shows the value in the brokers' files", async () => {
    cluster.settingsOf = () => ({ 'retention.ms': '259200000' });
    const { out, err } = await cluster.run('configs describe --topic orders --all');
    expect(out).toContain('  retention.ms=259200000 sensitive=false synonyms={STATIC_BROKER_CONFIG:');
    expect(err).toBe('');
  });

  test('shows each of many topics as it shows it alone, and asks the brokers about only a few', async () => {
    cluster.settingsOf = () => ({ 'retention.ms': '259200000', 'segment.ms': '600000' });
    const names = Array.from({ length: 120 }, (_, at) => `t${at + 100}`);
    for (const [at, resourceName] of names.entries()) {
      createTopic(cluster.world, resourceName, [[1]]);
      if (at % 3 > 0) changeSettings(cluster.world, { ...ORDERS, resourceName }, { 'retention.ms': `${at}000` });
    }
    const all = await cluster.run('configs describe --entity-type topics --all');
    expect(cluster.logins).toHaveLength(2);
    let alone = '';
    for (const name of ['orders', ...names]) alone += (await cluster.run(`configs describe --topic ${name} --all`)).out;
    expect(all).toMatchObject({ out: alone, err: '' });
  });

  test('does not call a value from log.retention.hours a default, as Kafka does', async () => {
    cluster.settingsOf = () => ({ 'retention.ms': ['259200000', 'DEFAULT_CONFIG'] });
    const { out } = await cluster.run('configs describe --topic orders --all --json');
    expect(out).toContain('"name":"retention.ms","value":"259200000","source":"STATIC_BROKER_CONFIG"');
  });

  test("does not call it a default either if the controller's file has the same value", async () => {
    cluster = new KafkaWorld({ topicDefaults: new Map([['log.retention.ms', '259200000']]) });
    await cluster.run('topics create --topic orders');
    cluster.settingsOf = () => ({ 'retention.ms': ['259200000', 'DEFAULT_CONFIG'] });
    const { out } = await cluster.run('configs describe --topic orders --all --json');
    expect(out).toContain('"name":"retention.ms","value":"259200000","source":"STATIC_BROKER_CONFIG"');
  });

  test('logs in with the client file, and names its option if there is none', async () => {
    cluster = new KafkaWorld({}, [{ name: 'CLIENTS', host: 'broker', port: 9092, securityProtocol: 'SASL_PLAINTEXT' }]);
    const line = 'configs describe --broker 1 --all';
    expect((await cluster.run(line)).err).toContain(
      'the brokers require authentication: give a client file with --broker-command-config',
    );
    const file = join(dir, 'client.properties');
    const jaas = 'org.apache.kafka.common.security.plain.PlainLoginModule required username="alice" password="a";';
    writeFileSync(file, `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config=${jaas}\n`);
    await cluster.run(`${line} --broker-command-config ${file}`);
    expect(cluster.logins).toMatchObject([{ users: [{ name: 'alice' }] }]);
  });

  test('uses a listener without a login if the brokers use Kerberos among each other', async () => {
    const file = join(dir, 'server.properties');
    const lines = [
      'process.roles=controller',
      'node.id=1',
      'listeners=CONTROLLER://127.0.0.1:9093',
      `log.dirs=${dir}`,
      'security.inter.broker.protocol=SASL_PLAINTEXT',
    ];
    writeFileSync(file, lines.join('\n'));
    await cluster.run(`configs describe --broker 1 --all -c ${file}`);
    expect(cluster.logins).toMatchObject([{ users: [] }]);
  });

  test('names the brokers if their files differ', async () => {
    cluster.settingsOf = (id) => ({ 'retention.ms': id === 3 ? '5' : '7' });
    const { err } = await cluster.run('configs describe --topic orders --all');
    expect(err).toBe('warning: the brokers differ in retention.ms: broker 1 has 7, broker 2 has 7, broker 3 has 5\n');
  });

  test('marks the defaults as assumed if no broker answers', async () => {
    changeSettings(cluster.world, ORDERS, { 'segment.ms': '9000' });
    cluster.failure = TIMEOUT;
    const { out, err } = await cluster.run('configs describe --topic orders --all --json');
    expect(err).toMatch(/^warning: the brokers' own files may override .*: the brokers did not answer\n$/);
    const [{ configs }] = JSON.parse(out) as [{ configs: { name: string; isAssumed?: true }[] }];
    expect(configs.filter(({ isAssumed }) => !isAssumed).map(({ name }) => name)).toEqual(['segment.ms']);
  });

  test('ignores what brokers report from before the latest change', async () => {
    changeSettings(cluster.world, ORDERS, { 'segment.ms': '9000' });
    cluster.settingsOf = () => ({ 'segment.ms': '1', 'retention.ms': ['2', 'DYNAMIC_TOPIC_CONFIG'] });
    const { out, err } = await cluster.run('configs describe --topic orders --all');
    expect(out).toContain('  segment.ms=9000 ');
    expect(out).not.toContain('  retention.ms=2 ');
    expect(err).toContain('the brokers have not applied the latest change yet');
  });

  test('asks only the named broker, and adds the settings that only it knows', async () => {
    cluster.settingsOf = (id) => ({ 'log.dirs': `/data/${id}` });
    expect((await cluster.run('configs describe --broker 2 --all')).out).toContain('  log.dirs=/data/2 ');
    expect(cluster.logins.flatMap(({ brokers }) => brokers.map(({ id }) => id))).toEqual([2]);
  });
});
