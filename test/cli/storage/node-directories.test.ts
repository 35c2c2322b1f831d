/** The storage commands on the directories of nodes with a Kafka broker. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { type KafkaBroker, loadKafkaBroker } from '../../../src/config/kafka/kafka-broker.ts';
import { brokerDirectoryIds, readBrokerDirectories } from '../../../src/directories/broker-directories.ts';
import { readFormatted } from '../../../src/engine/storage/format.ts';
import { NodeDisk } from '../../../src/engine/storage/node-disk.ts';
import { NEWEST_QUORATE_VERSION, QUORATE_VERSION } from '../../../src/metadata/features.ts';
import { firstUsers } from '../../../src/node/maintenance/storage/first-users.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { segmentBytes } from '../../migration/kafka-files/kafka-log-files.ts';
import { run } from '../run-in-process.ts';

const dir = scratchForEachTest();
const CLUSTER = 'vPeOCWypqUOSepEvx0cbog';
const [ID_A, ID_B] = ['MZyW-VMQryJ4WzrstAZ6Dg', 'zF_8HUlJSUKpO2C1fWeO_g'];
const VERSION_0 = `#Sat Dec 26\nbroker.id=1\ncluster.id=${CLUSTER}\nversion=0\n`;
const version1 = (id: string): string => `version=1\nnode.id=1\ncluster.id=${CLUSTER}\ndirectory.id=${id}\n`;

afterEach(() => vi.unstubAllEnvs());

function write(path: string, content: string | Uint8Array): string {
  mkdirSync(dirname(join(dir, path)), { recursive: true });
  writeFileSync(join(dir, path), content);
  return join(dir, path);
}

/** Writes the file of node 1, which has the directories a and b. */
function configure(roles: 'broker' | 'broker,controller'): string {
  const controller = roles === 'broker' ? '' : ',CONTROLLER://127.0.0.1:9093';
  const lines = [
    `process.roles=${roles}`,
    'node.id=1',
    `controller.quorum.voters=${roles === 'broker' ? 2 : 1}@127.0.0.1:9093`,
    `listeners=PLAINTEXT://127.0.0.1:9092${controller}`,
    'controller.listener.names=CONTROLLER',
    `log.dirs=${join(dir, 'a')},${join(dir, 'b')}`,
  ];
  return write('server.properties', lines.join('\n'));
}

const broker = (): KafkaBroker => must(loadKafkaBroker(configure('broker')), 'the file has a broker');
const kinds = (): readonly string[] => readBrokerDirectories(broker(), null).map(({ kind }) => kind);
const format = (roles: Parameters<typeof configure>[0], ...flags: readonly string[]) =>
  run(['storage', 'format', '-t', CLUSTER, '-c', configure(roles), ...flags]);
const firstRecords = () => readFormatted(new NodeDisk(join(dir, 'a', '__cluster_metadata-1'))).bootstrapRecords;
const level = (name: string, value: number) => ({ kind: 'FeatureLevel', name, level: value }) as const;

describe("a broker's directories", () => {
  test.each([
    ['of version 0', `${VERSION_0}directory.id=${ID_A}\n`],
    ['of version 0 without a directory id', VERSION_0],
    ['without a version', VERSION_0.replace('version=0\n', '')],
    ['of version 1 without a directory id', `version=1\nnode.id 1\ncluster.id:${CLUSTER}\n`],
  ])('a meta.properties %s counts as formatted, and is not changed', async (_what, text) => {
    const file = write('a/meta.properties', text);
    expect((await format('broker', '-g')).out).toBe(
      `Formatting data directory ${join(dir, 'b')} for the Kafka broker.\n`,
    );
    expect([kinds(), readFileSync(file, 'utf8')]).toEqual([['formatted', 'formatted'], text]);
  });

  const FAILURES = [
    ['a file in place of the directory', (name: string) => write(name, '')],
    ['a meta.properties that cannot be read', (name: string) => write(`${name}/meta.properties/x`, '')],
    ['a meta.properties of an unknown version', (name: string) => write(`${name}/meta.properties`, 'version=7')],
    ['a meta.properties that is cut off', (name: string) => write(`${name}/meta.properties`, 'version=1\nnode.id=1')],
  ] as const;

  test.each(FAILURES)('a data directory with %s counts as failed, and the others are used', async (_what, fail) => {
    write('a/meta.properties', version1(ID_A));
    fail('b');
    expect([kinds(), brokerDirectoryIds(broker())]).toEqual([['formatted', 'failed'], [ID_A]]);
    const { exitCode, err } = await format('broker,controller', '-g');
    expect([exitCode, err]).toEqual([0, expect.stringContaining('the broker starts without it')]);
  });

  test.each(FAILURES)('the metadata directory is rejected with %s', (_what, fail) => {
    fail('a');
    write('b/meta.properties', version1(ID_B));
    expect(kinds).toThrow('The node cannot start without this directory');
  });

  test.each([
    [version1(ID_B).replace(CLUSTER, 'other'), 'has cluster.id=other'],
    [VERSION_0.replace('broker.id=1', 'broker.id=2'), 'the node id is 1'],
    [version1(ID_A), `has directory.id=${ID_A}, the same as`],
    [version1('AAAAAAAAAAAAAAAAAAAAAQ'), 'which is reserved'],
    ['', 'broker.id is missing. Correct the file'],
  ])('rejects a second directory with which Kafka does not start: %j', (text, problem) => {
    write('a/meta.properties', version1(ID_A));
    write('b/meta.properties', text);
    expect(kinds).toThrow(problem);
  });
});

describe('storage format on a node with a broker', () => {
  const NEWEST = level(QUORATE_VERSION, NEWEST_QUORATE_VERSION);

  function installKafka(version: string): void {
    write(`kafka/libs/kafka_2.13-${version}.jar`, '');
    vi.stubEnv('KAFKA_HOME', join(dir, 'kafka'));
  }

  test('uses the feature levels of the release that Quorate fetches', async () => {
    vi.stubEnv('KAFKA_HOME', '');
    await format('broker,controller');
    expect(firstRecords()).toEqual(
      expect.arrayContaining([level('metadata.version', 33), level('group.version', 1), level('share.version', 2)]),
    );
  });

  test.each([
    ['3.9.2', 21],
    ['4.1.1', 27],
    ['9.0.0', 33],
  ])('with Kafka %s in KAFKA_HOME, uses metadata.version %i', async (version, expected) => {
    installKafka(version);
    await format('broker,controller');
    expect(firstRecords()[0]).toEqual(level('metadata.version', expected));
  });

  test.each([
    ['--release-version', '3.9'],
    ['--feature', 'metadata.version=21'],
  ])('lets %s override the release of the broker', async (...flags) => {
    await format('broker,controller', ...flags);
    expect(firstRecords()).toEqual([level('metadata.version', 21), NEWEST]);
  });

  test('gives a controller alone the levels of the installed release if it is asked to', async () => {
    installKafka('4.1.1');
    const lines = [
      'process.roles=controller',
      'node.id=1',
      'controller.quorum.voters=1@127.0.0.1:9093',
      'listeners=CONTROLLER://127.0.0.1:9093',
      'controller.listener.names=CONTROLLER',
      `log.dirs=${join(dir, 'a')}`,
    ];
    const file = write('controller.properties', lines.join('\n'));
    const formatted = await run(['storage', 'format', '-t', CLUSTER, '-c', file, '--release-version', 'installed']);
    expect(formatted).toMatchObject({ exitCode: 0, err: '' });
    expect(readFormatted(new NodeDisk(join(dir, 'a'))).bootstrapRecords).toEqual(
      expect.arrayContaining([level('metadata.version', 27), NEWEST]),
    );
  });

  test('begins at the newest quorate.version unless --feature names another', async () => {
    await format('broker,controller', '--release-version', '3.9', '--feature', 'quorate.version=0');
    expect(firstRecords()).toEqual([level('metadata.version', 21)]);
  });

  test('formats nothing if KAFKA_HOME has no release', async () => {
    vi.stubEnv('KAFKA_HOME', dir);
    expect((await format('broker,controller')).err).toContain('Correct KAFKA_HOME, or give a number with');
    expect(existsSync(join(dir, 'a'))).toBe(false);
  });

  test("format --ignore-formatted keeps the users and feature levels that Kafka's tool has written", async () => {
    const records = [level('metadata.version', 20), ...(await firstUsers(['SCRAM-SHA-256=[name=alice,password=a]']))];
    write('a/meta.properties', version1(ID_A));
    write('a/bootstrap.checkpoint', segmentBytes(records.map((record) => ({ epoch: 0, record }))));
    expect((await format('broker,controller', '-g', '-S', 'SCRAM-SHA-256=[name=bob,password=b]')).exitCode).toBe(0);
    expect(firstRecords()).toEqual([...records.toSpliced(1, 0, NEWEST), expect.objectContaining({ name: 'bob' })]);
  });

  test.each([
    ['-t', '-c', '-r', '-S'],
    ['--cluster-id', '--config', '--release-version', '--add-scram'],
  ])('takes %s and other options with a value after =', async (id, config, release, user) => {
    const options = [`${id}=${CLUSTER}`, `${config}=${configure('broker,controller')}`, `${release}=3.9`];
    expect(await run(['storage', 'format', ...options, `${user}=SCRAM-SHA-256=[name=a,password=b]`])).toMatchObject({
      exitCode: 0,
      err: '',
    });
    expect(firstRecords()).toMatchObject([{ level: 21 }, NEWEST, { name: 'a' }]);
    expect(readFileSync(join(dir, 'b', 'meta.properties'), 'utf8')).toContain(`cluster.id=${CLUSTER}\n`);
  });
});

describe('storage info', () => {
  const info = async (roles: Parameters<typeof configure>[0]) => {
    const { exitCode, out } = await run(['storage', 'info', '-c', configure(roles)]);
    return [exitCode, out.replaceAll(`${dir}/`, '')];
  };

  test('shows the directories of a broker that came from ZooKeeper', async () => {
    for (const name of ['a', 'b']) write(`${name}/meta.properties`, VERSION_0);
    expect(await info('broker')).toEqual([
      0,
      `Found log directories:\n  a\n  b\n\nFound metadata: {broker.id=1, cluster.id=${CLUSTER}, version=0}\n\n`,
    ]);
  });

  test('shows the directories of both the controller and the broker, and what is wrong with them', async () => {
    await format('broker,controller');
    expect(await info('broker,controller')).toEqual([
      0,
      expect.stringContaining('  a/__cluster_metadata-1\n  a\n  b\n'),
    ]);
    write('b/meta.properties', version1(ID_B).replace(CLUSTER, 'other'));
    expect(await info('broker,controller')).toEqual([
      1,
      expect.stringContaining('b/meta.properties has cluster.id=other'),
    ]);
  });

  test('says that a node of Kafka has to be adopted', async () => {
    write('a/meta.properties', version1(ID_A));
    write('a/__cluster_metadata-0/quorum-state', '');
    expect(await info('broker,controller')).toEqual([
      1,
      expect.stringMatching(/run `quorate adopt .*\n {2}b does not exist/),
    ]);
  });
});
