/** The storage commands on real directories, as golden transcripts: `{tmp}` stands for the test's directory. */

import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { parseInitialControllers } from '../../../src/directories/format-plan.ts';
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

describe('transcripts of the storage commands', () => {
  goldenTranscripts(
    'test/cli/golden/storage.txt',
    () => dir,
    () => ({ openAdmin: openSilentAdmin }),
  );
});

describe('storage format', () => {
  test.each(['MkU3OEVBNTcwNTJENDM2Qk', "it's our #1 cluster = fine", 'groß', '-x'])(
    'keeps the cluster id %s, which Kafka accepts too',
    async (clusterId) => {
      const { exitCode, err } = await format('-t', clusterId);
      expect(exitCode).toBe(0);
      expect(err).toContain('is not a uuid');
      expect(formatted().metaProperties.clusterId).toBe(clusterId);
    },
  );

  test('strips a trailing newline from the cluster id', async () => {
    expect((await format('-t', `${CLUSTER}\n`)).exitCode).toBe(0);
    expect(formatted().metaProperties.clusterId).toBe(CLUSTER);
  });

  test.each([
    ['', 'is empty'],
    [' \n', 'is empty'],
    ['a\tb', 'control character'],
    ['x'.repeat(1001), 'at most 1000'],
  ])('rejects the implausible cluster id %j', async (clusterId, why) => {
    const { exitCode, err } = await format('-t', clusterId);
    expect([exitCode, err]).toEqual([2, expect.stringContaining(why)]);
  });

  test('writes the three voters of cluster.yaml without directory ids', async () => {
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

  test('with --standalone, writes one voter with the id of this directory', async () => {
    await format('--standalone');
    const { metaProperties, bootstrapVoters } = formatted();
    expect(bootstrapVoters).toMatchObject([{ id: 1, directoryId: metaProperties.directoryId }]);
  });

  test('with --initial-controllers, takes the directory id from the list', async () => {
    await format('--initial-controllers', `2@c2:9093:${OTHER},1@c1:9093:kNKVMSSPSBCWNs_EbeSDVA`);
    expect(formatted()).toMatchObject({
      metaProperties: { directoryId: 'kNKVMSSPSBCWNs_EbeSDVA' },
      bootstrapVoters: [
        { id: 1, directoryId: 'kNKVMSSPSBCWNs_EbeSDVA' },
        { id: 2, directoryId: OTHER },
      ],
    });
  });

  test('with --no-initial-controllers, writes no voters', async () => {
    await format('--no-initial-controllers', '--release-version', '3.8');
    expect(formatted()).toMatchObject({ bootstrapVoters: null, bootstrapRecords: [{ level: 20 }] });
  });

  test('creates nothing if it rejects the command', async () => {
    const before = files();
    for (const args of [['-s', '-N'], ['-f', 'metadata.version=99'], ['-I', 'x'], ['-r', '9.9'], ['--nope']]) {
      expect((await format(...args)).exitCode).toBe(2);
    }
    expect(files()).toEqual(before);
  });

  test('rejects a log without meta.properties, and changes nothing', async () => {
    mkdirSync(join(dir, 'c1', '__cluster_metadata-0'), { recursive: true });
    writeFileSync(join(dir, 'c1', '__cluster_metadata-0', `${'0'.repeat(20)}.log`), 'x');
    const before = files();
    const { exitCode, err } = await format();
    expect(exitCode).toBe(5);
    expect(err).toContain(join(dir, 'c1'));
    expect(files()).toEqual(before);
  });

  test('starts over if an earlier run was interrupted before it wrote meta.properties', async () => {
    await format();
    rmSync(join(dir, 'c1', 'meta.properties'));
    expect((await format('--no-initial-controllers')).exitCode).toBe(0);
    expect(formatted().bootstrapVoters).toBeNull();
  });

  test('rejects a file in place of the directory', async () => {
    writeFileSync(join(dir, 'c1'), 'not a directory');
    const { exitCode, err } = await format();
    expect(exitCode).toBe(1);
    expect(err).toContain('is not a directory. Nothing was changed');
  });

  test('with --ignore-formatted, leaves a formatted directory unchanged', async () => {
    await format();
    const before = readFileSync(join(dir, 'c1', 'meta.properties'), 'utf8');
    expect((await format('-g')).out).toBe('All of the log directories are already formatted.\n');
    expect(readFileSync(join(dir, 'c1', 'meta.properties'), 'utf8')).toBe(before);
  });

  test('with --json, prints what it has written', async () => {
    const { out } = await format('--json');
    expect(JSON.parse(out)).toMatchObject({
      formatted: [{ dir: join(dir, 'c1'), clusterId: CLUSTER, nodeId: 1, metadataVersion: 21, release: '3.9-IV0' }],
    });
  });
});

describe('storage format while a quorum is running', () => {
  const lives = (...flags: string[]) => {
    const admin = new FakeAdmin();
    const clusterId = admin.quorum.clusterId;
    const file = join(dir, 'cluster.yaml');
    return run(['storage', 'format', '-c', file, '-t', clusterId, '--node-id', '3', ...flags], {
      openAdmin: async () => admin,
    });
  };

  test('rejects --standalone, which would start a second quorum', async () => {
    const { exitCode, err } = await lives('--standalone');
    expect([exitCode, err]).toEqual([
      5,
      expect.stringContaining('would create a second quorum with the same cluster id'),
    ]);
    expect(files()).toEqual(['cluster.yaml']);
  });

  test("rejects -I with a directory id that differs from the voter's or has already voted", async () => {
    for (const directory of [OTHER, DIRECTORY_IDS[2]]) {
      const { exitCode } = await lives('-I', `3@127.0.0.1:19093:${directory}`);
      expect(exitCode, directory).toBe(5);
    }
  });

  test.each([['--no-initial-controllers'], ['--ignore-formatted']])(
    'accepts %s, because the node will follow the running quorum',
    async (flag) => {
      expect(await lives(flag)).toMatchObject({ exitCode: 0 });
    },
  );
});

describe("storage format with Kafka's controller.properties", () => {
  const DIRECTORY = 'kNKVMSSPSBCWNs_EbeSDVA';
  function writeFile(line: string): string {
    const file = join(dir, 'controller.properties');
    const lines = [
      'process.roles=controller',
      'node.id=1',
      'listeners=CONTROLLER://127.0.0.1:9093',
      `log.dirs=${join(dir, 'c1')}`,
    ];
    writeFileSync(file, [...lines, 'controller.listener.names=CONTROLLER', line].join('\n'));
    return file;
  }
  /** Formats controller 1 with such a file, and returns the first voters. */
  async function voters(line: string, ...args: string[]) {
    const outcome = await run(['storage', 'format', '-c', writeFile(line), '-t', CLUSTER, ...args], {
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
    [[], /features are off: eligible.leader.replicas.version, group.version, share.version, .* --release-version/s],
    [['--feature', 'group.version=1'], /features are off: eligible.leader.replicas.version, share.version/],
    [['--release-version', '3.9'], /^$/],
    [['--feature', 'metadata.version=21'], /^$/],
  ])('with %j, says which features are off unless the release is chosen', async (args, note) => {
    const file = writeFile('controller.quorum.voters=1@127.0.0.1:9093');
    const { err } = await run(['storage', 'format', '-c', file, '-t', CLUSTER, ...args], {
      openAdmin: openSilentAdmin,
    });
    expect(err.replace(/\s+/g, ' ')).toMatch(note);
  });

  test.each([
    ['controller.quorum.bootstrap.servers=127.0.0.1:9093'],
    ['controller.quorum.bootstrap.servers=127.0.0.1:9093', '--standalone'],
    ['controller.quorum.bootstrap.servers=other:9093', '--standalone'],
  ])('with %s %s, makes this node the voter, under both listener names', async (line, ...args) => {
    expect(await voters(line, ...args)).toMatchObject([
      voter(1, '127.0.0.1', args.length === 0 ? null : expect.any(String)),
    ]);
  });

  test('records each voter of controller.quorum.voters under both listener names', async () => {
    expect(await voters('controller.quorum.voters=1@127.0.0.1:9093,2@c2:9093')).toMatchObject([
      voter(1, '127.0.0.1', null),
      voter(2, 'c2', null),
    ]);
  });

  test('records each voter of --initial-controllers under both listener names', async () => {
    const list = `1@c1:9093:${DIRECTORY},2@c2:9093:${OTHER}`;
    expect(await voters('controller.quorum.bootstrap.servers=c1:9093,c2:9093', '-I', list)).toMatchObject([
      voter(1, 'c1', DIRECTORY),
      voter(2, 'c2', OTHER),
    ]);
  });

  test('rejects a file that names other controllers but no voters, and writes nothing', async () => {
    const outcome = await voters('controller.quorum.bootstrap.servers=127.0.0.1:9093,c2:9093');
    expect(outcome).toMatchObject({ exitCode: 2, err: expect.stringContaining('the first voters are not known') });
    expect(existsSync(join(dir, 'c1'))).toBe(false);
  });
});

test('--initial-controllers accepts an IPv6 host in brackets', () => {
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
])('rejects --initial-controllers \'%s\' with "%s"', (text, message) => {
  expect(() => parseInitialControllers(text, 'QUORATE')).toThrow(message);
});

test('storage random-uuid prints 22 characters and never starts with a dash', async () => {
  for (let seed = 0; seed < 200; seed++) {
    const { out } = await run(['storage', 'random-uuid'], { seed });
    expect(out).toMatch(/^[A-Za-z0-9_][A-Za-z0-9_-]{21}\n$/);
  }
});

test('storage info prints the metadata of a formatted directory, and exits with 0', async () => {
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
