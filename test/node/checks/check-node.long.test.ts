/** `doctor`, `config validate`, `adopt --dry-run` and the start find the same problems, before anything is written. */
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { NodeDisk } from '../../../src/engine/storage/node-disk.ts';
import { FakeAdmin } from '../../cli/fake-admin.ts';
import { run } from '../../cli/run-in-process.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { LEVEL, writeKafkaFiles } from '../../migration/kafka-files/kafka-log-files.ts';
import { useFakeRelease } from '../supervisor/broker/fake-release.ts';

const CLUSTER = 'vPeOCWypqUOSepEvx0cbog';
const dir = scratchForEachTest();
const [file, data] = [join(dir, 'server.properties'), join(dir, 'data')];
const [first, second] = [join(data, 'a'), join(data, 'b')];
let [brokerPort, controllerPort] = [0, 0];

beforeEach(async () => {
  [brokerPort = 0, controllerPort = 0] = await freePorts(2);
  for (const each of [first, second]) mkdirSync(each, { recursive: true });
  useFakeRelease(join(dir, 'release'));
});

function write(roles: string, ...more: readonly string[]): void {
  const listeners = {
    broker: `PLAINTEXT://127.0.0.1:${brokerPort}`,
    controller: `CONTROLLER://127.0.0.1:${controllerPort}`,
  };
  const lines = [
    `process.roles=${roles}`,
    `node.id=${roles === 'broker' ? 7 : 1}`,
    `controller.quorum.voters=1@127.0.0.1:${controllerPort}`,
    `listeners=${Object.entries(listeners).flatMap(([role, listener]) => (roles.includes(role) ? [listener] : []))}`,
    'controller.listener.names=CONTROLLER',
    `log.dirs=${roles === 'controller' ? first : [first, second]}`,
    ...more,
  ];
  writeFileSync(file, `${lines.join('\n')}\n`);
}

async function occupy(port: number): Promise<readonly string[]> {
  const server = createServer().listen(port, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return [];
}

const doctor = (...args: readonly string[]) =>
  run(['doctor', file, ...args], { openAdmin: async () => new FakeAdmin() });
const format = () => run(['storage', 'format', '-t', CLUSTER, '-c', file]);
const files = (): readonly string[] => readdirSync(data, { recursive: true, encoding: 'utf8' }).sort();
const SSL = (listener: string): readonly string[] => [
  `listener.security.protocol.map=${['PLAINTEXT', 'CONTROLLER'].map((name) => `${name}:${name === listener ? 'SSL' : 'PLAINTEXT'}`)}`,
  `ssl.keystore.location=${join(dir, 'none.p12')}`,
];

/** A name, a function that causes the fault and returns more lines for the file, and the message. */
type Fault = readonly [string, () => unknown, string];
const OF_BROKER: readonly Fault[] = [
  ['a missing Java', () => rmSync(join(dir, 'release', 'bin', 'java')), 'there is no '],
  ['a wrong KAFKA_HOME', () => void vi.stubEnv('KAFKA_HOME', dir), 'which has no libs'],
  ['a LOG_DIR that cannot be written', () => void vi.stubEnv('LOG_DIR', join(file, 'logs')), 'set LOG_DIR'],
  [
    'a setting that Kafka rejects',
    () => ['log.retention.hours=7d'],
    `${file}:7:21 log.retention.hours: Kafka rejects it`,
  ],
  [
    'a foreign folder in the second directory',
    () => mkdirSync(join(second, 'lost+found')),
    `${second} contains folders that are not its own: lost+found`,
  ],
  ["a program on the broker's port", () => occupy(brokerPort), 'is in use by another program'],
  ["a missing store of the broker's listener", () => SSL('PLAINTEXT'), 'none.p12: there is no such file'],
];
const OF_CONTROLLER: readonly Fault[] = [
  ["a program on the controller's port", () => occupy(controllerPort), 'is in use by another program'],
  ["a missing store of the controller's listener", () => SSL('CONTROLLER'), 'none.p12: there is no such file'],
];

describe.each([
  ['broker,controller', [...OF_BROKER, ...OF_CONTROLLER]],
  ['broker', OF_BROKER],
  ['controller', OF_CONTROLLER],
])('a node with process.roles=%s', (roles, faults) => {
  test.each(faults)('every check reports %s, and the start formats nothing', async (_name, cause, message) => {
    const lines = await cause();
    write(roles, ...(Array.isArray(lines) ? lines : []));
    const before = files();
    const out = expect.stringContaining(message);
    expect(await doctor()).toMatchObject({ exitCode: 10, out });
    expect(await run(['config', 'validate', file])).toMatchObject({ exitCode: 2, out });
    expect(await run(['server', file, '--format-if-empty', '-t', CLUSTER])).toMatchObject({ err: out });
    expect(files()).toEqual(before);
  });

  test('is valid in one line before it is formatted, and passes doctor afterwards', async () => {
    write(roles);
    const { exitCode, out } = await run(['config', 'validate', file]);
    expect([exitCode, out]).toEqual([0, expect.stringMatching(/^\S+ is valid: [^\n]+\n$/)]);
    expect(await doctor()).toMatchObject({ exitCode: 10, out: expect.stringContaining('storage format') });
    await format();
    const { findings } = JSON.parse((await doctor('--json')).out) as {
      findings: Record<string, string>[];
    };
    expect(findings.filter(({ check, status }) => status === 'problem' && check !== 'disk')).toEqual([]);
  });
});

describe('a node that Kafka has run', () => {
  beforeEach(() => {
    writeKafkaFiles(new NodeDisk(first), 1, [{ epoch: 1, record: LEVEL }]);
    writeFileSync(join(second, 'meta.properties'), 'version=1\ncluster.id=the-cluster\nnode.id=1\n');
  });

  test.each([...OF_BROKER, ...OF_CONTROLLER])('adopt reports %s, and moves nothing', async (_name, cause, message) => {
    const lines = await cause();
    write('broker,controller', ...(Array.isArray(lines) ? lines : []));
    const before = files();
    for (const flags of [['--dry-run'], ['--yes']])
      expect(await run(['adopt', file, ...flags])).toMatchObject({ out: '', err: expect.stringContaining(message) });
    expect(files()).toEqual(before);
  });

  test('is valid, and a dry run of adopt says which metrics will be missing', async () => {
    write('broker,controller');
    expect(await run(['config', 'validate', file])).toMatchObject({ exitCode: 0 });
    expect(await doctor()).toMatchObject({ exitCode: 10, out: expect.stringContaining('quorate adopt') });
    const { exitCode, out } = await run(['adopt', file, '--dry-run']);
    expect([exitCode, out]).toEqual([0, expect.stringContaining('JMX has no ControllerServer MBeans')]);
    expect(await run(['adopt', file, '--yes'])).toMatchObject({ exitCode: 0 });
  });
});

test("ready checks the controller even if the broker's settings in the file are invalid", async () => {
  write('broker,controller', 'inter.broker.listener.name=NONE');
  expect(await run(['config', 'validate', file])).toMatchObject({ exitCode: 2 });
  expect(await run(['ready', file], { isServing: async () => true })).toMatchObject({ out: 'controller 1 is ready\n' });
});

test('a second directory that is not formatted stops the start, as it would stop Kafka', async () => {
  write('broker');
  await format();
  rmSync(join(second, 'meta.properties'));
  expect(await run(['server', file])).toMatchObject({
    exitCode: 5,
    err: `error: ${second} is not formatted for the broker: run \`quorate storage format -t ${CLUSTER} --ignore-formatted -c ${file}\`\n`,
  });
});

test('the folders that Kafka itself leaves in log.dirs are accepted', async () => {
  write('broker');
  for (const name of ['t-0', 'a.b-1.0f-delete', 'a-1.0f-future', 'a-1.0f-stray', 'remote-log-index-cache'])
    mkdirSync(join(first, name));
  expect(await run(['config', 'validate', file])).toMatchObject({ exitCode: 0 });
});

test('config validate only warns about a machine that has no directory of the node', async () => {
  write('broker', ...SSL('PLAINTEXT'));
  rmSync(data, { recursive: true });
  const { exitCode, out } = await run(['config', 'validate', file]);
  expect([exitCode, out]).toEqual([
    0,
    expect.stringContaining('warning: it would not start on this machine: ssl.keystore.location: cannot read'),
  ]);
  expect(await run(['config', 'validate', file, '--override', 'log.retention.hours=7d'])).toMatchObject({
    exitCode: 2,
  });
});

test("server takes Kafka's command line: the file, overrides, and options with an equals sign", async () => {
  write('broker');
  const args = [
    file,
    '--override',
    'node.id=8',
    '--override=super.users=User:CN=a',
    '--format-if-empty',
    `-t=${CLUSTER}`,
  ];
  expect(await run(['server', ...args], { interrupted: AbortSignal.abort() })).toMatchObject({ exitCode: 0 });
  expect(readFileSync(join(second, 'meta.properties'), 'utf8')).toMatch(new RegExp(`^cluster.id=${CLUSTER}$`, 'm'));
  expect(readFileSync(join(second, 'meta.properties'), 'utf8')).toMatch(/^node.id=8$/m);
  expect(readFileSync(join(first, 'broker.properties'), 'utf8')).toMatch(/^super.users=User:CN=a$/m);
  expect((await run(['server', file, '-c', 'other'])).err).toContain('two configurations are named');
});
