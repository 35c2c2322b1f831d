/** A directory that is moved, missing or of another owner stops a command before it writes. */
import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, chownSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { QuorateError } from '../../../src/base/error.ts';
import { ONE_UUID, type Uuid } from '../../../src/base/uuid.ts';
import { loadKafkaIdentity } from '../../../src/directories/kafka-identity.ts';
import { NodeDisk } from '../../../src/engine/storage/node-disk.ts';
import type { PartitionRecord, SingleRecord } from '../../../src/metadata/records.ts';
import { loadConfiguration, nodeOf } from '../../../src/node/configured-node.ts';
import { disksOf } from '../../../src/node/disks/node-disks.ts';
import { noteDisks } from '../../../src/node/disks/prepare-disks.ts';
import { FakeAdmin } from '../../cli/fake-admin.ts';
import { run } from '../../cli/run-in-process.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { partitionRecord, registerRecord } from '../../fixtures/records.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { LEVEL, writeKafkaFiles } from '../../migration/kafka-files/kafka-log-files.ts';
import { useFakeRelease } from '../supervisor/broker/fake-release.ts';

const dir = scratchForEachTest();
const [file, data] = [join(dir, 'server.properties'), join(dir, 'data')];
const [a, b] = [join(data, 'a'), join(data, 'b')];
const [ID_A, ID_B] = ['zF_8HUlJSUKpO2C1fWeO1g' as Uuid, 'MZyW-VMQryJ4WzrstAZ6Dg' as Uuid];
const topicId = 'vPeOCWypqUOSepEvx0cbog' as Uuid;
const BOTH = 'broker,controller';
const FORMAT = 'storage format -t the-cluster';
const FIRST_START = 'server --format-if-empty -t the-cluster';
const WRITERS = [
  `${FORMAT} -g`,
  FIRST_START,
  'server',
  'controller --format-if-empty -t the-cluster',
  'adopt',
  'adopt --rolling',
  'adopt --back',
  'storage repair --yes',
  'quorum recover --accept-data-loss',
  'snapshot restore saved',
];
let ports: readonly number[] = [];

beforeEach(async () => {
  ports = await freePorts(3);
  for (const each of [a, b]) mkdirSync(each, { recursive: true });
  useFakeRelease(join(dir, 'release'));
  configure(BOTH);
});

function configure(roles: string, ...more: readonly string[]): void {
  const listeners = roles
    .split(',')
    .map((role) => (role === 'broker' ? `PLAINTEXT://127.0.0.1:${ports[0]}` : `CONTROLLER://127.0.0.1:${ports[1]}`));
  const lines = [
    `process.roles=${roles}`,
    'node.id=1',
    `controller.quorum.voters=${roles === 'broker' ? 9 : 1}@127.0.0.1:${ports[1]}`,
    `listeners=${listeners}`,
    'controller.listener.names=CONTROLLER',
    `log.dirs=${a},${b}`,
  ];
  writeFileSync(file, [...lines, ...more].join('\n'));
}

/** A node of Kafka whose second disk has the partition orders-0. */
function writeKafkaNode(partition: Partial<PartitionRecord> = {}, logDirs: readonly Uuid[] = [ID_A, ID_B]): void {
  const features = [
    { name: 'metadata.version', minVersion: 7, maxVersion: 33 },
    { name: 'kraft.version', minVersion: 0, maxVersion: 1 },
  ];
  const records: SingleRecord[] = [
    LEVEL,
    registerRecord({ logDirs, features, brokerEpoch: 1 }),
    registerRecord({ brokerId: 2, features, brokerEpoch: 2 }),
    { kind: 'Topic', name: 'orders', topicId },
    partitionRecord({ topicId, replicas: [1, 2], isr: [1], leader: -1, directories: [ID_B, ONE_UUID], ...partition }),
  ];
  writeKafkaFiles(
    new NodeDisk(a),
    1,
    records.map((record) => ({ epoch: 1, record })),
  );
  writeFileSync(join(b, 'meta.properties'), `version=1\nnode.id=1\ncluster.id=the-cluster\ndirectory.id=${ID_B}\n`);
  mkdirSync(join(b, 'orders-0'));
  writeFileSync(join(b, 'orders-0', 'partition.metadata'), '');
}

function unmount(path: string): void {
  rmSync(path, { recursive: true });
  mkdirSync(path);
}

const argsOf = (command: string): string[] => [...command.split(' '), '-c', file];
const quorate = (command: string, admin = new FakeAdmin()) => run(argsOf(command), { openAdmin: async () => admin });
const files = (): readonly string[] => readdirSync(data, { recursive: true, encoding: 'utf8' }).sort();

async function expectSuccess(command: string): Promise<void> {
  const { exitCode, out, err } = await quorate(command);
  expect(exitCode, out + err).toBe(0);
}

async function expectRefusals(commands: readonly string[], message: string): Promise<void> {
  const before = files();
  for (const command of commands) {
    const { exitCode, out, err } = await quorate(command);
    expect(out + err, command).toContain(message);
    expect(out + err, command).not.toMatch(/storage format|--ignore-formatted/);
    expect(exitCode, command).not.toBe(0);
    expect(files(), command).toEqual(before);
  }
}

describe('moved metadata', () => {
  describe.each([BOTH, 'controller'])('with process.roles=%s', (roles) => {
    test.each([
      ['log.dirs are reordered', `log.dirs=${b},${a}`],
      ['metadata.log.dir is added', `metadata.log.dir=${join(data, 'new')}`],
    ])('stops every command when %s', async (_name, line) => {
      configure(roles);
      await expectSuccess(FORMAT);
      configure(roles, line);
      await expectRefusals([...WRITERS, 'doctor', 'storage info'], `set metadata.log.dir=${a}`);
      configure(roles, line, `metadata.log.dir=${a}`);
      await expectSuccess('storage info');
    });
  });

  test('stops a node with metadata in two directories', async () => {
    await expectSuccess(FORMAT);
    mkdirSync(join(b, '__cluster_metadata-1'));
    await expectRefusals(['server', 'doctor'], `both ${a} and ${b} have metadata`);
  });

  test('stops a node that has lost the role of a broker', async () => {
    await expectSuccess(FORMAT);
    configure('controller');
    await expectRefusals([FIRST_START, 'doctor'], 'Set process.roles=broker,controller again');
  });

  test('begins no empty cluster beside partitions', async () => {
    writeKafkaNode();
    configure(BOTH, `log.dirs=${b}`);
    await expectRefusals(
      [...WRITERS.slice(0, 4), FORMAT, 'doctor'],
      `${b} has partitions, but their metadata is not in`,
    );
    await expectSuccess(`${FORMAT} -g --no-initial-controllers`);
  });

  test('formats one of several voters beside partitions only while the quorum works', async () => {
    writeKafkaNode();
    configure(BOTH, `log.dirs=${b}`, `controller.quorum.voters=1@127.0.0.1:${ports[1]},2@127.0.0.1:${ports[2]}`);
    const admin = new FakeAdmin();
    const quorum = { ...(await admin.describeQuorum()), clusterId: 'the-cluster' };
    vi.spyOn(admin, 'describeQuorum')
      .mockRejectedValueOnce(new QuorateError('UNREACHABLE', 'down'))
      .mockResolvedValue(quorum);
    expect((await quorate(`${FORMAT} -g`, admin)).err).toContain('join the other controllers');
    expect((await quorate(`${FORMAT} -g`, admin)).exitCode).toBe(0);
  });
});

describe('an empty directory', () => {
  const LOSS = 'the only complete replica of orders-0. Is its disk mounted';

  test.each([BOTH, 'broker'])('is not formatted while an only replica is missing, on a %s', async (roles) => {
    configure(roles);
    writeKafkaNode();
    if (roles === BOTH) await expectSuccess('adopt');
    unmount(b);
    await expectRefusals(['doctor', FIRST_START, 'server', FORMAT], LOSS);
    expect(await quorate(`${FORMAT} -g`)).toMatchObject({ exitCode: 0, err: expect.stringContaining('orders-0') });
    await expectRefusals(['doctor', 'config validate'], LOSS);
    configure(roles, `quorate.accepted.losses=${ID_B}`);
    await expectSuccess('config validate');
  });

  test.each([
    ['is only eligible', { isr: [], elr: [1] }, [ID_A, ID_B]],
    ['has no assigned directory', { directories: [ONE_UUID, ONE_UUID] }, [ID_A, ID_B]],
    ['is on a disk that has failed before', {}, [ID_A]],
  ])('is refused if the replica %s', async (_name, partition, logDirs) => {
    configure('broker');
    writeKafkaNode(partition, logDirs);
    unmount(b);
    await expectRefusals(['config validate'], LOSS);
  });

  test.each([{ isr: [1, 2] }, { isr: [], elr: [1, 2] }])(
    'is accepted with another complete replica: %j',
    async (partition) => {
      configure('broker');
      writeKafkaNode(partition);
      unmount(b);
      await expectSuccess('config validate');
    },
  );

  test('is accepted as a further disk', async () => {
    configure('broker', `log.dirs=${a},${b},${join(data, 'new')}`);
    writeKafkaNode();
    await expectSuccess('config validate');
  });

  test("is accepted in place of a broker's separate metadata.log.dir", async () => {
    configure('broker', `metadata.log.dir=${a}`, `log.dirs=${b}`);
    writeKafkaNode();
    unmount(a);
    await expectSuccess('config validate');
  });

  test('is accepted after an interrupted first format', async () => {
    mkdirSync(join(a, '__cluster_metadata-1'));
    await expectSuccess('config validate');
  });

  test.each([BOTH, 'broker'])('is refused in place of the metadata of a %s that has run', async (roles) => {
    configure(roles);
    writeKafkaNode();
    unmount(a);
    await expectRefusals(['doctor', FIRST_START], `${b} has partitions. Is its disk mounted`);
  });
});

describe("a voter's log", () => {
  /** As after a start with a separate directory for the metadata, whose disk is then not mounted. */
  async function loseMetadataDisk(): Promise<string> {
    configure(BOTH, `metadata.log.dir=${a}`, `log.dirs=${b}`);
    await expectSuccess(FORMAT);
    const node = nodeOf(loadConfiguration({ config: file }), null);
    await noteDisks(must(disksOf({ openAdmin: async () => new FakeAdmin() }, node), 'it has a broker'), () => {});
    const id = must(loadKafkaIdentity(new NodeDisk(a))?.directoryId, 'it is formatted');
    unmount(a);
    return id;
  }

  test('is not replaced by an empty one, until its loss is accepted', async () => {
    const id = await loseMetadataDisk();
    await expectRefusals([FIRST_START, 'server', 'doctor'], `without ${a}, which has the log of its controller`);
    configure(BOTH, `metadata.log.dir=${a}`, `log.dirs=${b}`, `quorate.accepted.losses=${id}`);
    await expectSuccess('config validate');
  });

  test('may be replaced by the steps of the manual', async () => {
    await loseMetadataDisk();
    await expectSuccess(`${FORMAT} -g --no-initial-controllers`);
    await expectSuccess('config validate');
  });
});

test('the check before a rolling restart refuses to drop an only replica', async () => {
  configure('broker', `log.dirs=${a}`);
  writeKafkaNode();
  await expectRefusals(['server --check-restart', 'server'], `set quorate.accepted.losses=${ID_B}`);
  configure('broker', `log.dirs=${a}`, `quorate.accepted.losses=${ID_B}`);
  await expectSuccess('server --check-restart');
});

// Only root can give files to other users.
describe.skipIf(process.getuid?.() !== 0)('owners', { timeout: 60_000 }, () => {
  const giveTo = (owner: string): unknown => execFileSync('chown', ['-R', owner, data]);

  function asUser(command: string, env: NodeJS.ProcessEnv = {}) {
    chmodSync(dir, 0o755);
    const options = { uid: 1500, gid: 1500, cwd: dir, env: { ...process.env, LOG_DIR: a, ...env } };
    return spawnSync(process.execPath, [resolve('bin/quorate'), ...argsOf(command)], { ...options, encoding: 'utf8' });
  }

  test("root writes nothing in another user's directories", async () => {
    giveTo('1500:1500');
    await expectRefusals([FORMAT, FIRST_START], "sudo -u '#1500'");
    writeKafkaNode();
    giveTo('1500:1500');
    await expectRefusals(WRITERS, "sudo -u '#1500'");
    expect(asUser('adopt')).toMatchObject({ status: 0 });
    await expectRefusals(['adopt --back'], "sudo -u '#1500'");
    await expectSuccess('config validate');
  });

  test('doctor and the start print one chown for the files that root has left', async () => {
    writeKafkaNode();
    await expectSuccess('adopt');
    giveTo('1500:1500');
    for (const path of [join(a, '__cluster_metadata-1', '__cluster_metadata-0'), join(b, 'orders-0')])
      chownSync(path, 0, 0);
    const cure = `\`sudo chown -R 1500 ${a}/ ${b}/\``;
    await expectRefusals(['doctor'], cure);
    expect(asUser('server')).toMatchObject({ status: 5, stderr: expect.stringContaining(cure) });
  });

  test('an ordinary user formats volumes that are open to its group or to everyone', () => {
    giveTo('0:1500');
    chmodSync(a, 0o2775);
    chownSync(b, 1000, 0);
    chmodSync(b, 0o777);
    expect(asUser(FORMAT)).toMatchObject({ status: 0 });
  });

  test("root goes on with an image's volume that it has formatted", async () => {
    giveTo('1000:0');
    for (const each of [a, b]) chmodSync(each, 0o775);
    await expectSuccess(FORMAT);
    await expectSuccess(`${FORMAT} -g`);
  });

  test.each(['/nonexistent', undefined])('adopt names the way out for a user whose home is %s', (HOME) => {
    writeKafkaNode();
    giveTo('1500:1500');
    const { stderr } = asUser('adopt', { HOME, KAFKA_HOME: '', XDG_CACHE_HOME: '', QUORATE_KAFKA_CACHE: '' });
    expect(stderr).toMatch(/cannot write there.*QUORATE_KAFKA_CACHE.*KAFKA_HOME/);
  });
});
