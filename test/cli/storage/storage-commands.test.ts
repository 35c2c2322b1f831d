/** The storage commands on real directories, as golden transcripts: `{tmp}` stands for the test's directory. */

import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { parseInitialControllers } from '../../../src/cli/storage/format-plan.ts';
import { readFormatted } from '../../../src/engine/storage/format.ts';
import { NodeDisk } from '../../../src/engine/storage/node-disk.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { DIRECTORY_IDS, FakeAdmin, openSilentAdmin } from '../fake-admin.ts';
import { goldenTranscripts } from '../golden-transcripts.ts';
import { writeClusterFile } from '../log-directory.ts';
import { run } from '../run-in-process.ts';

const dir = scratchForEachTest();
const CLUSTER = 'vPeOCWypqUOSepEvx0cbog';
const OTHER = 'tbxQsAZZS_mF1CNrPQw4cA';

beforeEach(() => {
  writeClusterFile(dir, [1, 2, 3]);
});

const files = (): string[] => readdirSync(dir, { recursive: true, encoding: 'utf8' }).sort();
const format = (...args: string[]) =>
  run(['storage', 'format', '-c', join(dir, 'cluster.yaml'), '-t', CLUSTER, '--node-id', '1', ...args], {
    openAdmin: openSilentAdmin,
  });
const formatted = () => readFormatted(new NodeDisk(join(dir, 'c1')));

describe('storage: transcripts', () => {
  goldenTranscripts(
    'test/cli/golden/storage.txt',
    () => dir,
    () => ({ openAdmin: openSilentAdmin }),
  );
});

describe('storage format: what is written', () => {
  test.each(['MkU3OEVBNTcwNTJENDM2Qk', "it's our #1 cluster = fine", 'groß', '-x'])(
    'storage format: a cluster id as Kafka takes it: is kept: %s',
    async (clusterId) => {
      const { exitCode, err } = await format('-t', clusterId);
      expect(exitCode).toBe(0);
      expect(err).toContain('is not a uuid');
      expect(formatted().metaProperties.clusterId).toBe(clusterId);
    },
  );

  test('storage format: a line end behind the cluster id, as files have it: is left out', async () => {
    expect((await format('-t', `${CLUSTER}\n`)).exitCode).toBe(0);
    expect(formatted().metaProperties.clusterId).toBe(CLUSTER);
  });

  test.each([
    ['', 'is empty'],
    [' \n', 'is empty'],
    ['a\tb', 'control character'],
    ['x'.repeat(1001), 'at most 1000'],
  ])('storage format: a cluster id that nobody meant: is refused: %j', async (clusterId, why) => {
    const { exitCode, err } = await format('-t', clusterId);
    expect([exitCode, err]).toEqual([2, expect.stringContaining(why)]);
  });

  test('storage format: as cluster.yaml says: three voters without directory ids', async () => {
    expect((await format()).exitCode).toBe(0);
    expect(formatted()).toMatchObject({
      metaProperties: { clusterId: CLUSTER, nodeId: 1 },
      bootstrapRecords: [{ kind: 'FeatureLevel', name: 'metadata.version', level: 21 }],
      bootstrapVoters: [1, 2, 3].map((id) => ({
        id,
        directoryId: null,
        endpoints: [{ name: 'QUORATE', host: '127.0.0.1', port: 19_090 + id }],
      })),
    });
    expect(files().filter((name) => name.endsWith('.tmp'))).toEqual([]);
  });

  test('storage format: --standalone: one voter, with the id of this directory', async () => {
    await format('--standalone');
    const { metaProperties, bootstrapVoters } = formatted();
    expect(bootstrapVoters).toMatchObject([{ id: 1, directoryId: metaProperties.directoryId }]);
  });

  test('storage format: --initial-controllers: the directory takes the id it has in the list', async () => {
    await format('--initial-controllers', `2@c2:9093:${OTHER},1@c1:9093:kNKVMSSPSBCWNs_EbeSDVA`);
    expect(formatted()).toMatchObject({
      metaProperties: { directoryId: 'kNKVMSSPSBCWNs_EbeSDVA' },
      bootstrapVoters: [
        { id: 1, directoryId: 'kNKVMSSPSBCWNs_EbeSDVA' },
        { id: 2, directoryId: OTHER },
      ],
    });
  });

  test('storage format: --no-initial-controllers: no voters', async () => {
    await format('--no-initial-controllers', '--release-version', '3.8');
    expect(formatted()).toMatchObject({ bootstrapVoters: null, bootstrapRecords: [{ level: 20 }] });
  });

  test('storage format: refused: nothing is created', async () => {
    const before = files();
    for (const args of [['-s', '-N'], ['-f', 'metadata.version=99'], ['-I', 'x'], ['-r', '9.9'], ['--nope']]) {
      expect((await format(...args)).exitCode).toBe(2);
    }
    expect(files()).toEqual(before);
  });

  test('storage format: a log without meta.properties: refused, nothing changed', async () => {
    mkdirSync(join(dir, 'c1', '__cluster_metadata-0'), { recursive: true });
    writeFileSync(join(dir, 'c1', '__cluster_metadata-0', `${'0'.repeat(20)}.log`), 'x');
    const before = files();
    const { exitCode, err } = await format();
    expect(exitCode).toBe(5);
    expect(err).toContain(join(dir, 'c1'));
    expect(files()).toEqual(before);
  });

  test('storage format: broken off before meta.properties: goes on as if it had not begun', async () => {
    await format();
    rmSync(join(dir, 'c1', 'meta.properties'));
    expect((await format('--no-initial-controllers')).exitCode).toBe(0);
    expect(formatted().bootstrapVoters).toBeNull();
  });

  test('storage format: a file where the directory should be: refused', async () => {
    writeFileSync(join(dir, 'c1'), 'not a directory');
    const { exitCode, err } = await format();
    expect(exitCode).toBe(1);
    expect(err).toContain('is not a directory. Nothing was changed');
  });

  test('storage format: --ignore-formatted: the directory stays as it is', async () => {
    await format();
    const before = readFileSync(join(dir, 'c1', 'meta.properties'), 'utf8');
    expect((await format('-g')).out).toBe('All of the log directories are already formatted.\n');
    expect(readFileSync(join(dir, 'c1', 'meta.properties'), 'utf8')).toBe(before);
  });

  test('storage format: --json: what was written, as data', async () => {
    const { out } = await format('--json');
    expect(JSON.parse(out)).toMatchObject({
      formatted: [{ dir: join(dir, 'c1'), clusterId: CLUSTER, nodeId: 1, metadataVersion: 21, release: '3.9-IV0' }],
    });
  });
});

describe('storage format: beside a quorum that lives', () => {
  const lives = (...flags: string[]) => {
    const admin = new FakeAdmin();
    const clusterId = admin.quorum.clusterId;
    const file = join(dir, 'cluster.yaml');
    return run(['storage', 'format', '-c', file, '-t', clusterId, '--node-id', '3', ...flags], {
      openAdmin: async () => admin,
    });
  };

  test('storage format: --standalone: refused, for it would lead a second one', async () => {
    const { exitCode, err } = await lives('--standalone');
    expect([exitCode, err]).toEqual([5, expect.stringContaining('would create a second one with the same cluster id')]);
    expect(files()).toEqual(['cluster.yaml']);
  });

  test('storage format: -I with another directory than that of the voter, or with one that has voted: refused', async () => {
    for (const directory of [OTHER, DIRECTORY_IDS[2]]) {
      const { exitCode } = await lives('-I', `3@127.0.0.1:19093:${directory}`);
      expect(exitCode, directory).toBe(5);
    }
  });

  test.each([['--no-initial-controllers'], ['--ignore-formatted']])(
    'storage format: %s: it will follow, so nothing speaks against it',
    async (flag) => {
      expect(await lives(flag)).toMatchObject({ exitCode: 0 });
    },
  );
});

describe("storage format: Kafka's controller.properties", () => {
  const DIRECTORY = 'kNKVMSSPSBCWNs_EbeSDVA';
  /** Formats controller 1 of such a file, and says who votes first. */
  async function voters(line: string, ...args: string[]) {
    const file = join(dir, 'controller.properties');
    const lines = [
      'process.roles=controller',
      'node.id=1',
      'listeners=CONTROLLER://127.0.0.1:9093',
      `log.dirs=${join(dir, 'c1')}`,
    ];
    writeFileSync(file, [...lines, 'controller.listener.names=CONTROLLER', line].join('\n'));
    const outcome = await run(['storage', 'format', '-c', file, '-t', CLUSTER, ...args], {
      openAdmin: openSilentAdmin,
    });
    return outcome.exitCode === 0 ? formatted().bootstrapVoters : outcome;
  }
  const voter = (id: number, host: string, directoryId: unknown) => ({
    id,
    directoryId,
    endpoints: ['QUORATE', 'CONTROLLER'].map((name) => ({ name, host, port: 9093 })),
  });

  test.each([
    ['controller.quorum.bootstrap.servers=127.0.0.1:9093'],
    ['controller.quorum.bootstrap.servers=127.0.0.1:9093', '--standalone'],
    ['controller.quorum.bootstrap.servers=other:9093', '--standalone'],
  ])('storage format: %s %s: this one votes, found under both names', async (line, ...args) => {
    expect(await voters(line, ...args)).toMatchObject([
      voter(1, '127.0.0.1', args.length === 0 ? null : expect.any(String)),
    ]);
  });

  test('storage format: controller.quorum.voters: each is found under both names', async () => {
    expect(await voters('controller.quorum.voters=1@127.0.0.1:9093,2@c2:9093')).toMatchObject([
      voter(1, '127.0.0.1', null),
      voter(2, 'c2', null),
    ]);
  });

  test('storage format: --initial-controllers: each is found under both names', async () => {
    const list = `1@c1:9093:${DIRECTORY},2@c2:9093:${OTHER}`;
    expect(await voters('controller.quorum.bootstrap.servers=c1:9093,c2:9093', '-I', list)).toMatchObject([
      voter(1, 'c1', DIRECTORY),
      voter(2, 'c2', OTHER),
    ]);
  });

  test('storage format: other controllers, and nobody says who votes: refused, nothing written', async () => {
    const outcome = await voters('controller.quorum.bootstrap.servers=127.0.0.1:9093,c2:9093');
    expect(outcome).toMatchObject({ exitCode: 2, err: expect.stringContaining('the first voters are not known') });
    expect(existsSync(join(dir, 'c1'))).toBe(false);
  });
});

test('--initial-controllers: an IPv6 host in brackets: is read', () => {
  expect(parseInitialControllers(`1@[::1]:9093:${OTHER}`, 'QUORATE')[0]?.endpoints).toEqual([
    { name: 'QUORATE', host: '::1', port: 9093 },
  ]);
});

test.each([
  ['', 'No initial controllers specified'],
  [`1:9093:${OTHER}`, "there is no '@'"],
  [`-1@h:9093:${OTHER}`, "the id '-1' is not a whole number"],
  [`x@h:9093:${OTHER}`, "the id 'x' is not a whole number"],
  [`1@:9093:${OTHER}`, "':9093' is not host:port"],
  [`1@h:65536:${OTHER}`, "'h:65536' is not host:port"],
  [`1@[::1:9093:${OTHER}`, 'the bracket of the host is not closed'],
  ['1@h:9093:short', "the directory id 'short' is not valid"],
  [`1@h:9093:${OTHER.slice(0, -1)}B`, 'did you mean tbxQsAZZS_mF1CNrPQw4cA?'],
  ['1@h:9093:AAAAAAAAAAAAAAAAAAAAAA', 'is reserved'],
  [`1@h:9093:${OTHER},1@g:9093:${CLUSTER}`, 'name node id 1 twice'],
  [`1@h:9093:${OTHER},2@g:9093:${OTHER}`, `name directory id ${OTHER} twice`],
])('--initial-controllers: %s: %s', (text, message) => {
  expect(() => parseInitialControllers(text, 'QUORATE')).toThrow(message);
});

test('storage random-uuid: many: 22 characters, none begins with a dash', async () => {
  for (let seed = 0; seed < 200; seed++) {
    const { out } = await run(['storage', 'random-uuid'], { seed });
    expect(out).toMatch(/^[A-Za-z0-9_][A-Za-z0-9_-]{21}\n$/);
  }
});

test('storage info: formatted: its metadata, exit 0', async () => {
  await format();
  const { directoryId } = formatted().metaProperties;
  const outcome = await run(['storage', 'info', '-c', join(dir, 'cluster.yaml'), '--node-id', '1']);
  expect(outcome).toEqual({
    exitCode: 0,
    err: '',
    out: `Found log directory:\n  ${join(dir, 'c1')}\n\nFound metadata: {cluster.id=${CLUSTER}, directory.id=${directoryId}, node.id=1, version=1}\n\n`,
  });
  expect(existsSync(join(dir, 'c2'))).toBe(false);
});
