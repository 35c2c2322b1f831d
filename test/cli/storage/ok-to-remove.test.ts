/** `storage ok-to-remove` on the files of broker 1, which has its metadata in a, and is to give up b. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { QuorateError } from '../../../src/base/error.ts';
import type { Uuid } from '../../../src/base/uuid.ts';
import { NodeDisk } from '../../../src/engine/storage/node-disk.ts';
import { CORDONED_LOG_DIRS } from '../../../src/metadata/configs.ts';
import type { SingleRecord } from '../../../src/metadata/records.ts';
import { saveManifests } from '../../../src/node/broker-data/kept/manifests.ts';
import type { Removal } from '../../../src/node/disks/check-removal.ts';
import { writeNote } from '../../../src/node/disks/directory-note.ts';
import { deletedTopic } from '../../controller/operations/kept/kept-term.ts';
import {
  changeSettings,
  createTopics,
  heartbeat,
  kafkaFeatures,
  named,
  startBroker,
  startKafkaBroker,
  topic,
} from '../../controller/requests.ts';
import { activeWorld, type World } from '../../controller/world.ts';
import { partitionRecord, registerRecord } from '../../fixtures/records.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { LEVEL, writeKafkaFiles } from '../../migration/kafka-files/kafka-log-files.ts';
import { type Outcome, run } from '../run-in-process.ts';
import { WorldAdmin } from '../world-admin.ts';

const dir = scratchForEachTest();
const [file, a, b, c] = [join(dir, 'server.properties'), join(dir, 'a'), join(dir, 'b'), join(dir, 'c')];
const [ID_A, ID_B, ID_C] = ['zF_8HUlJSUKpO2C1fWeO1g' as Uuid, named('b'), named('c')];
const BROKER = { resourceType: 'BROKER', resourceName: '1' } as const;

let world: World;
let doControllersRespond: boolean;
let mayAlterConfigs: boolean;

beforeEach(async () => {
  [world, doControllersRespond, mayAlterConfigs] = [activeWorld(), true, true];
  startBroker(world, 1, { brokerKind: 'kafka', logDirs: [ID_A, ID_B, ID_C], features: kafkaFeatures() });
  startKafkaBroker(world, 2);
  const updates = [{ feature: 'metadata.version', maxVersionLevel: 30, upgradeType: 'UPGRADE' }] as const;
  world.run({ kind: 'UpdateFeatures', updates, validateOnly: false });
  for (const path of [a, b, c]) mkdirSync(path);
  writeOwnMetadata();
  format(b, ID_B);
  format(c, ID_C);
  const ids = [ID_A, ID_B, ID_C];
  await writeNote(
    a,
    [a, b, c].map((path, at) => ({ path, id: ids[at] ?? null, hasVoterLog: false })),
  );
  configure([a, b, c]);
});

function configure(dirs: readonly string[], ...more: readonly string[]): void {
  const lines = ['process.roles=broker', 'node.id=1', 'controller.quorum.voters=9@127.0.0.1:9093'];
  lines.push('listeners=PLAINTEXT://127.0.0.1:9092', 'controller.listener.names=CONTROLLER', `log.dirs=${dirs}`);
  writeFileSync(file, [...lines, ...more].join('\n'));
}

function format(path: string, id: Uuid): void {
  writeFileSync(join(path, 'meta.properties'), `version=1\nnode.id=1\ncluster.id=the-cluster\ndirectory.id=${id}\n`);
}

function writeOwnMetadata(...more: readonly SingleRecord[]): void {
  const records = [LEVEL, registerRecord({ logDirs: [ID_A, ID_B, ID_C], features: kafkaFeatures(33) }), ...more];
  writeKafkaFiles(
    new NodeDisk(a),
    1,
    records.map((record) => ({ epoch: 1, record })),
    0,
  );
}

function createInB(name: string, replicas: readonly number[]): void {
  createTopics(world, [topic(name, { assignments: [{ partition: 0, replicas }] })]);
  const topicId = world.state.topics.byName(name)?.id as Uuid;
  const brokerEpoch = world.state.brokers.get(1)?.brokerEpoch ?? -1;
  const directories = [{ directoryId: ID_B, topics: [{ topicId, partitions: [0] }] }];
  world.run({ kind: 'AssignReplicasToDirs', brokerId: 1, brokerEpoch, directories });
  mkdirSync(join(b, `${name}-0`));
}

const stopBroker = (): unknown => world.run(heartbeat(world, 1, { wantFence: true }));
const cordon = (...paths: string[]): unknown => changeSettings(world, BROKER, { [CORDONED_LOG_DIRS]: paths.join() });
const storedCordon = (): string | null => world.state.configs.valueOf('BROKER', '1', CORDONED_LOG_DIRS);

function okToRemove(...args: readonly string[]): Promise<Outcome> {
  const openAdmin = async (): Promise<WorldAdmin> => {
    if (!doControllersRespond) throw new QuorateError('UNREACHABLE', 'no controller responds');
    const admin = new WorldAdmin(world);
    admin.quorum = { ...admin.quorum, clusterId: 'the-cluster' };
    const execute = admin.execute.bind(admin);
    admin.execute = (command) => {
      if (mayAlterConfigs || command.kind !== 'IncrementalAlterConfigs') return execute(command);
      return Promise.reject(new QuorateError('CLUSTER_AUTHORIZATION_FAILED', 'denied'));
    };
    return admin;
  };
  return run(['storage', 'ok-to-remove', ...args, '-c', file], { openAdmin });
}

async function verdict(...args: readonly string[]): Promise<Removal & { readonly kinds: readonly string[] }> {
  const { out, err, exitCode } = await okToRemove(...args, '--json');
  expect(err).toBe('');
  const removal: Removal = JSON.parse(out);
  expect(exitCode).toBe(removal.okToRemove ? 0 : 10);
  return { ...removal, kinds: removal.problems.map(({ kind }) => kind) };
}

describe('a directory that works', () => {
  test('may go if it is empty, however its path is spelled', async () => {
    expect((await okToRemove(`${dir}/./b/`)).out).toMatch(/^OK to remove: +yes\nNote: +The broker is running/);
    stopBroker();
    expect(await okToRemove(b, c)).toMatchObject({ exitCode: 0, out: 'OK to remove:  yes\n' });
  });

  test('may not go with a replica, even if another broker has its messages', async () => {
    createInB('orders', [1, 2]);
    const empty = `quorate brokers empty-disk 1 ${b}`;
    expect((await verdict(b)).problems).toEqual([
      { kind: 'replicas', message: `${b} has 1 replica: orders-0.`, remedy: `Run: ${empty}` },
    ]);
    stopBroker();
    configure([a, c]);
    expect((await verdict(b)).problems).toMatchObject([{ remedy: `Start the node, and run: ${empty}` }]);
  });

  test('may go with the old logs that the broker is about to delete, but not with a copy on its way', async () => {
    mkdirSync(join(b, 'orders-0.0123456789abcdef0123456789abcdef-delete'));
    expect((await verdict(b)).kinds).toEqual([]);
    mkdirSync(join(b, 'orders-0.0123456789abcdef0123456789abcdef-future'));
    expect((await verdict(b)).kinds).toEqual(['replicas']);
  });

  test('may not go with the metadata, or with a folder of it that was left behind', async () => {
    expect((await verdict(a)).kinds).toEqual(['metadata']);
    mkdirSync(join(b, '__cluster_metadata-1'));
    expect((await verdict(b)).kinds).toEqual(['metadata']);
  });

  test('may go with the files of a deleted topic only if the operator gives them up', async () => {
    const deleted = deletedTopic('orders');
    const logs = [{ partition: 0, directoryId: ID_B, dir: b, files: ['0.log'], bytes: 1 }];
    const rest = { error: null, marks: null, coordinators: null, hasFinalFacts: true, staged: null, stagedLogs: [] };
    saveManifests([c], [{ topic: deleted, state: 'KEPT', logs, ...rest }]);
    writeFileSync(join(b, `quorate-kept.${deleted.topicId}.0.0.log`), 'x');
    expect((await verdict(b)).problems).toMatchObject([
      { kind: 'kept-topics', message: `${b} has the files of 1 deleted topic: orders.` },
    ]);
    expect((await verdict(b, '--ignore-kept-topics')).kinds).toEqual([]);
    expect((await verdict(c)).kinds).toEqual([]);
  });

  test('is not mistaken for one that the node never had', async () => {
    const { exitCode, err } = await okToRemove(join(dir, 'typo'));
    expect([exitCode, err]).toEqual([2, expect.stringContaining(`choose from ${a}, ${b}, ${c}`)]);
  });
});

describe('a cordon', () => {
  test('is lifted only on request, when the broker is stopped and nothing else is left', async () => {
    cordon(`${b}/`, `${c} `);
    expect((await verdict(b, '--lift-cordon')).problems).toMatchObject([{ remedy: expect.stringMatching(/^Stop/) }]);
    stopBroker();
    expect((await verdict(b)).problems).toMatchObject([{ remedy: 'Run this command with --lift-cordon.' }]);
    mkdirSync(join(b, 'late-0'));
    expect((await verdict(b, '--lift-cordon')).kinds).toEqual(['replicas', 'cordon']);
    expect(storedCordon()).toBe(`${b}/,${c} `);
    rmSync(join(b, 'late-0'), { recursive: true });
    expect(await verdict(b, '--lift-cordon')).toMatchObject({ okToRemove: true, liftedCordon: true });
    expect(storedCordon()).toBe(c);
    expect(await verdict(b, '--lift-cordon')).toMatchObject({ okToRemove: true, liftedCordon: false });
    await verdict(c, '--lift-cordon');
    expect(storedCordon()).toBeNull();
  });

  test("that the broker's credentials may not lift gives no yes, and names the option for others", async () => {
    cordon(b);
    stopBroker();
    mayAlterConfigs = false;
    const outcome = await okToRemove(b, '--lift-cordon');
    expect(outcome).toEqual({ exitCode: 5, out: '', err: expect.stringContaining('--command-config') });
  });

  test("is found in the node's own metadata if no controller responds", async () => {
    writeOwnMetadata({ kind: 'Config', ...BROKER, name: CORDONED_LOG_DIRS, value: b });
    doControllersRespond = false;
    expect(await verdict(b, '--lift-cordon')).toMatchObject({
      problems: [{ remedy: expect.stringContaining('quorate configs alter --broker 1 --delete-config') }],
      remarks: [expect.stringContaining('no controller responds')],
    });
    expect((await verdict(c)).kinds).toEqual([]);
  });
});

describe.for([
  ['is not mounted', () => rmSync(b, { recursive: true })],
  ['can be read, but has failed', () => world.run(heartbeat(world, 1, { offlineLogDirs: [ID_B] }))],
  [
    'cannot be read',
    () => {
      rmSync(b, { recursive: true });
      writeFileSync(b, '');
    },
  ],
] as const)('a directory that %s', ([_what, kill]) => {
  test('may go if other brokers have its messages', async () => {
    createInB('orders', [1, 2]);
    cordon(b);
    kill();
    stopBroker();
    expect(await verdict(b, '--lift-cordon')).toMatchObject({
      okToRemove: true,
      liftedCordon: true,
      remarks: [expect.stringContaining('copies them again')],
    });
  });

  test('may go with an only replica once that loss is accepted', async () => {
    createInB('orders', [1]);
    kill();
    expect((await verdict(b)).problems).toEqual([
      {
        kind: 'start',
        message: expect.stringContaining('the only complete replica of orders-0'),
        remedy: expect.stringMatching(`quorate.accepted.losses=${ID_B}$`),
      },
    ]);
    configure([a, b, c], `quorate.accepted.losses=${ID_B}`);
    expect((await verdict(b)).kinds).toEqual([]);
  });
});

test("the node's own metadata names the only replica of a dead disk, also without a note", async () => {
  const topicId = named('orders');
  const partition = partitionRecord({ topicId, replicas: [1], isr: [1], leader: 1, directories: [ID_B] });
  writeOwnMetadata({ kind: 'Topic', name: 'orders', topicId }, partition);
  await writeNote(a, []);
  rmSync(b, { recursive: true });
  doControllersRespond = false;
  expect((await verdict(b)).problems).toMatchObject([{ message: expect.stringContaining('replica of orders-0') }]);
});

test.for(['is not mounted', 'cannot be read'])('the directory with the metadata may not go if it %s', async (what) => {
  rmSync(a, { recursive: true });
  if (what === 'cannot be read') writeFileSync(a, '');
  expect((await verdict(a)).problems).toMatchObject([{ kind: 'metadata', remedy: expect.stringMatching(/^Mount/) }]);
});
