/** Tests the thresholds of doctor, and runs the command on real directories and ports. */

import { mkdirSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { QuorateError } from '../../src/base/error.ts';
import { IS_LINUX } from '../../src/base/platform.ts';
import { holderOf, lockDirectory } from '../../src/engine/storage/directory-lock.ts';
import { QUORUM_STATE } from '../../src/engine/storage/layout.ts';
import { checkSpace } from '../../src/node/checks/doctor-directory.ts';
import { checkLatency } from '../../src/node/checks/doctor-disk.ts';
import { checkClock } from '../../src/node/checks/doctor-network.ts';
import { checkOpenFiles } from '../../src/node/checks/doctor-process.ts';
import { freePorts } from '../e2e/cluster.ts';
import { scratchForEachTest } from '../fixtures/scratch.ts';
import { FakeAdmin, type FakeNode } from './fake-admin.ts';
import { run } from './run-in-process.ts';

const dir = scratchForEachTest();

const CLUSTER_ID = 'vPeOCWypqUOSepEvx0cbog';
const MIB = 2 ** 20;
/** Checks whose result depends on the test machine. */
const OF_THE_MACHINE = ['space', 'open-files', 'limits', 'node'];

describe('the thresholds of doctor', () => {
  const log = { segmentBytes: 64 * MIB, preallocateBytes: 4 * MIB, retentionBytes: 100 * MIB };

  test.each([
    [8_000, 'ok', 'agrees to within 3000 ms'],
    [8_200, 'ok', 'is at least 200 ms ahead'],
    [4_000, 'warning', 'is at least 1000 ms behind'],
  ])('a clock that shows %i during a slow request is %s, and %s', (otherMs, status, text) => {
    expect(checkClock('c', otherMs, 5_000, 8_000)).toMatchObject({ status, message: expect.stringContaining(text) });
  });

  test.each([
    [3 * MIB, 'problem'],
    [4 * MIB, 'warning'],
    [228 * MIB - 1, 'warning'],
    [228 * MIB, 'ok'],
  ])('rates %d bytes of free space as %s', (freeBytes, status) => {
    expect(checkSpace(freeBytes, log).status).toBe(status);
  });

  test.each([
    ['only fast flushes', Array.from({ length: 200 }, () => 2), 'ok', 'median 2.0 ms, p99 2.0 ms'],
    ['one slow flush in 200', [...Array.from({ length: 199 }, () => 2), 900], 'ok', 'p99 2.0 ms'],
    [
      'some slow flushes',
      [...Array.from({ length: 190 }, () => 2), ...Array.from({ length: 10 }, () => 80)],
      'warning',
      'p99 80',
    ],
    [
      'some flushes over the limit',
      [...Array.from({ length: 190 }, () => 2), ...[300, 300, 300, 400]],
      'problem',
      'p99 300',
    ],
  ] as const)('rates a disk with %s', (_name, took, status, text) => {
    expect(checkLatency(took, 300)).toMatchObject({ status, message: expect.stringContaining(text) });
  });

  test('warns about a slow disk even if it is well within the limit', () => {
    const took = Array.from({ length: 200 }, () => 80);
    expect(checkLatency(took, 2000)).toMatchObject({
      status: 'warning',
      message: expect.stringContaining('takes at least this long'),
    });
  });

  test.each([
    [1024, 'warning'],
    [4096, 'ok'],
    [Number.POSITIVE_INFINITY, 'ok'],
  ])('rates a limit of %d open files as %s', (limit, status) => {
    expect(checkOpenFiles(limit).status).toBe(status);
  });

  test('finds the holder of the lock without taking it, and ignores a holder that has exited', () => {
    expect(holderOf(dir)).toBe(null);
    expect(readdirSync(dir)).toEqual([]);
    const lock = lockDirectory(dir);
    expect(holderOf(dir)).toBe(process.pid);
    lock.release();
    writeFileSync(join(dir, '.lock'), '999999999 1\n');
    expect(holderOf(dir)).toBe(null);
  });
});

describe('doctor', () => {
  async function listening(): Promise<number> {
    const server = createServer();
    onTestFinished(() => void server.close());
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const address = server.address();
    if (address === null || typeof address === 'string') throw new Error('no port');
    return address.port;
  }

  /** A port that was free a moment ago. */
  async function freePort(): Promise<number> {
    const [port = 0] = await freePorts(1);
    return port;
  }

  /** Writes a configuration of three controllers, of which the first is local, and returns its path. */
  function config(port: number): string {
    const controllers = [1, 2, 3].map(
      (id) => `  - { id: ${id}, dir: c${id}, listeners: { QUORATE: '127.0.0.1:${id === 1 ? port : 1 + id}' } }`,
    );
    const file = join(dir, 'cluster.yaml');
    writeFileSync(file, `controllers:\n${controllers.join('\n')}\n`);
    return file;
  }

  interface Diagnosis {
    readonly exitCode: number;
    /** The name, status and message of every finding that is not ok. */
    readonly problems: readonly string[];
    readonly checks: readonly string[];
  }

  async function diagnose(file: string, peers: readonly (readonly [string, FakeNode])[] = PEERS): Promise<Diagnosis> {
    const admin = new FakeAdmin();
    admin.nodes = new Map(peers);
    const args = ['doctor', '-c', file, '--node-id', '1', '-o', 'json'];
    const { exitCode, out, err } = await run(args, { openAdmin: async () => admin });
    expect(err).toBe('');
    const { findings } = JSON.parse(out) as { findings: { check: string; status: string; message: string }[] };
    const problem = findings.filter(({ check, status }) => status !== 'ok' && !OF_THE_MACHINE.includes(check));
    return {
      exitCode,
      problems: problem.map(({ check, status, message }) => `${status} ${check}: ${message.replaceAll(dir, '{dir}')}`),
      checks: [...new Set(findings.map(({ check }) => check))],
    };
  }

  test('warns that peers were not checked if the client certificate is missing, and runs the other checks', async () => {
    const file = config(await freePort());
    await format(file);
    const missing = new QuorateError('INVALID_ARGUMENT', 'cannot read the certificate file admin.crt');
    const args = ['doctor', '-c', file, '--node-id', '1', '-o', 'json'];
    const { exitCode, out } = await run(args, { openAdmin: () => Promise.reject(missing) });
    const { findings } = JSON.parse(out) as { findings: { check: string; status: string; message: string }[] };
    expect([...new Set(findings.map(({ check }) => check))]).toContain('listener');
    const peers = findings.filter(({ check }) => check === 'peer');
    expect(peers.map(({ status }) => status)).toEqual(['warning', 'warning']);
    expect(peers[0]?.message).toContain(
      'controller 2 at 127.0.0.1:3 was not checked: cannot read the certificate file',
    );
    expect(exitCode).toBe(0);
  });

  async function format(file: string, clusterId = CLUSTER_ID, nodeId = '1'): Promise<void> {
    const args = ['storage', 'format', '-t', clusterId, '-c', file, '--node-id', nodeId];
    expect((await run(args)).exitCode).toBe(0);
  }

  const node = (id: number): FakeNode => ({ id, leader: 2, changes: [] });
  const PEERS = [
    ['127.0.0.1:3', node(2)],
    ['127.0.0.1:4', node(3)],
  ] as const;

  test('runs every check on a healthy node, exits with 0 and leaves no files behind', async () => {
    const file = config(await freePort());
    await format(file);
    const before = readdirSync(join(dir, 'c1'));
    const { exitCode, problems: problem, checks } = await diagnose(file);
    expect([exitCode, problem]).toEqual([0, []]);
    const everything = ['config', 'directory', 'format', 'listener', 'lock', 'space', 'disk', 'peer', 'clock', 'node'];
    expect(checks).toEqual([...everything, ...(IS_LINUX ? ['open-files'] : [])]);
    expect(readdirSync(join(dir, 'c1'))).toEqual(before);
  });

  test.each([
    ['missing', (path: string) => rmSync(path), 'is missing: '],
    ['torn', (path: string) => writeFileSync(path, '{'), 'cannot be read: '],
  ])('reports a quorum-state that is %s, and recommends storage repair', async (_, harm, text) => {
    const file = config(await freePort());
    await format(file);
    harm(join(dir, 'c1', QUORUM_STATE));
    const { exitCode, problems: problem } = await diagnose(file);
    expect([exitCode, problem]).toEqual([
      10,
      [expect.stringContaining(`problem format: {dir}/c1: ${QUORUM_STATE} ${text}`)],
    ]);
    expect(problem[0]).toContain('quorate storage repair');
  });

  test('says how to format a missing or unformatted directory', async () => {
    const file = config(await freePort());
    const how = 'run `quorate storage format -t <cluster id> -c {dir}/cluster.yaml --node-id 1`';
    expect(await diagnose(file)).toMatchObject({
      exitCode: 10,
      problems: [`problem directory: {dir}/c1 does not exist, so it is not formatted: ${how}`],
    });
    mkdirSync(join(dir, 'c1'));
    expect((await diagnose(file)).problems).toEqual([`problem format: {dir}/c1 is not formatted: ${how}`]);
  });

  test('reports a directory below a file or in a symlink loop, and continues with the other checks', async () => {
    const file = config(await freePort());
    writeFileSync(join(dir, 'plain'), '');
    symlinkSync('circle', join(dir, 'circle'));
    for (const [name, code] of [
      ['plain', 'ENOTDIR'],
      ['circle', 'ELOOP'],
    ] as const) {
      symlinkSync(join(name, 'below'), join(dir, 'c1'));
      const { exitCode, problems: problem, checks } = await diagnose(file);
      expect(exitCode).toBe(10);
      expect(problem).toEqual([expect.stringContaining(`problem directory: {dir}/c1 cannot be read (${code}`)]);
      expect(checks).toContain('peer');
      rmSync(join(dir, 'c1'));
    }
  });

  test('reports the directory of another node, and an unreadable file', async () => {
    const file = config(await freePort());
    await format(file, CLUSTER_ID, '2');
    writeFileSync(
      file,
      `controllers:\n  - { id: 1, dir: c2, listeners: { QUORATE: '127.0.0.1:${await freePort()}' } }\n`,
    );
    expect((await diagnose(file)).problems).toEqual([
      expect.stringContaining('problem format: the node id is 1, but {dir}/c2/meta.properties has node.id=2'),
    ]);
    writeFileSync(join(dir, 'c2', 'meta.properties'), 'nonsense\n');
    expect((await diagnose(file)).problems).toEqual([
      expect.stringContaining('problem format: {dir}/c2: meta.properties'),
    ]);
  });

  test('reports a port that is in use, unless this controller uses it', async () => {
    const port = await listening();
    const file = config(port);
    await format(file);
    expect((await diagnose(file)).problems).toEqual([
      `problem listener: QUORATE 127.0.0.1:${port} is in use by another program: stop it, or use another port`,
    ]);
    const lock = lockDirectory(join(dir, 'c1'));
    expect((await diagnose(file)).problems).toEqual([]);
    lock.release();
  });

  test('warns about an unreachable peer, and reports a peer with the wrong node id or cluster id', async () => {
    const file = config(await freePort());
    await format(file);
    expect(await diagnose(file, [PEERS[0]])).toMatchObject({
      exitCode: 0,
      problems: [expect.stringContaining('warning peer: controller 3 at 127.0.0.1:4 does not answer')],
    });
    expect((await diagnose(file, [PEERS[0], ['127.0.0.1:4', node(7)]])).problems).toEqual([
      'problem peer: controller 3 at 127.0.0.1:4: controller 7 answers at this address: correct the configuration',
    ]);
    rmSync(join(dir, 'c1'), { recursive: true });
    await format(file, 'AbCdEfGhIjKlMnOpQrStUg');
    expect(await diagnose(file)).toMatchObject({
      exitCode: 10,
      problems: [2, 3].map((id) =>
        expect.stringContaining(`controller ${id} at 127.0.0.1:${1 + id} belongs to cluster`),
      ),
    });
  });

  test('lists the problems of an invalid configuration, and exits with 10', async () => {
    const file = join(dir, 'cluster.yaml');
    writeFileSync(file, 'controlers: []\n');
    const { exitCode, problems: problem } = await diagnose(file);
    expect(exitCode).toBe(10);
    expect(problem[0]).toContain('problem config: {dir}/cluster.yaml:1:1');
  });

  test('prints one line for each finding, and the number of problems', async () => {
    const file = config(await freePort());
    const { out, exitCode } = await run(['doctor', '-c', file, '--node-id', '1'], {
      openAdmin: async () => new FakeAdmin(),
    });
    expect(exitCode).toBe(10);
    expect(out).toContain(`ok       config     ${file} is valid, and has controller 1\n`);
    expect(out).toMatch(/\n\d problems?, \d warnings?\n$/);
  });
});
