import { closeSync, mkdirSync, openSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { machineRemarks } from '../../../../src/client/health/machine-remarks.ts';
import { examineSegments } from '../../../../src/node/checks/doctor-limits.ts';
import { jvmHeapOf } from '../../../../src/node/watch/limits/jvm-heap.ts';
import { LimitWatch } from '../../../../src/node/watch/limits/limit-watch.ts';
import { measureLimits } from '../../../../src/node/watch/limits/measure-limits.ts';
import type { ControllerDescription } from '../../../../src/schema/descriptions.ts';
import { type LimitUse, limitWarning } from '../../../../src/schema/machine-limits.ts';
import { KafkaWorld } from '../../../cli/kafka-world.ts';
import { scratchForEachTest } from '../../../fixtures/scratch.ts';

const root = scratchForEachTest();
const MIB = 2 ** 20;
const FILES: LimitUse = { name: 'broker-files', used: 900, limit: 1024 };

function write(files: Readonly<Record<string, string | Buffer>>): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), content);
  }
}

const measure = (): Promise<readonly LimitUse[]> => measureLimits({ controller: null, broker: 7 }, root);

function jvmCounters(policy: string): Buffer {
  const header = Buffer.alloc(32);
  header.write('cafec0c00102', 'hex');
  header.writeUInt32LE(32, 24);
  const values = { 'policy.name': policy, 'generation.1.space.0.used': 90n, 'generation.1.maxCapacity': 100n };
  const counters = Object.entries(values).map(([name, value]) => {
    const counter = Buffer.alloc(96);
    for (const [at, field] of [96, 20, 0, 0, 64].entries()) counter.writeUInt32LE(field, 4 * at);
    counter.write(`sun.gc.${name}`, 20);
    if (typeof value === 'string') counter.write(value, 64);
    else counter.writeBigInt64LE(value, 64);
    return counter;
  });
  return Buffer.concat([header, ...counters, Buffer.alloc(64)]);
}

test.each([
  ['broker-files', 820, 1024, 'LimitNOFILE=100000'],
  ['broker-maps', 52_424, 65_530, 'vm.max_map_count=262144'],
  ['broker-heap', 850 * MIB, 1000 * MIB, '-Xmx2000m'],
  ['controller-files', 2868, 4096, 'ulimit -n 8192'],
  ['controller-heap', 384 * MIB, 512 * MIB, '--max-old-space-size=1024'],
  ['user-threads', 80, 100, 'LimitNPROC=200'],
  ['threads', 80, 100, 'TasksMax=200'],
  ['memory', 900 * MIB, 1000 * MIB, 'MemoryMax=2000M'],
])('warns of %s from %d of %d on, and advises %s', (name, used, limit, advice) => {
  expect(limitWarning({ name, used, limit })).toContain(advice);
  expect(limitWarning({ name, used: used - 1, limit })).toBeNull();
});

test('measures nothing on a system without these files', async () => {
  expect(await measure()).toEqual([]);
});

test('counts the maps, and finds the heap by a line that spans two reads', async () => {
  write({
    'proc/7/maps': `${'a-b rw-s \n'.repeat(408)}a-b rw-s /tmp/hsperfdata_kafka/7\n${'a-b\n'.repeat(2000)}`,
    'proc/7/root/tmp/hsperfdata_kafka/7': jvmCounters('GarbageFirst'),
    'proc/sys/vm/max_map_count': '65530\n',
  });
  expect(await measure()).toEqual([
    { name: 'broker-maps', used: 2409, limit: 65_530 },
    { name: 'broker-heap', used: 90, limit: 100 },
  ]);
});

test('knows no heap with another collector, or from a file that is cut off', () => {
  expect(jvmHeapOf(jvmCounters('ParScav:MSC'))).toEqual([]);
  for (let end = 0; end < 296; end++) expect(jvmHeapOf(jvmCounters('GarbageFirst').subarray(0, end))).toEqual([]);
});

test('takes the fullest cgroup above the process, and leaves out the page cache', async () => {
  write({
    'proc/7/cgroup': '0::/pod/node\n',
    'sys/fs/cgroup/pod/node/pids.max': '1000\n',
    'sys/fs/cgroup/pod/node/pids.current': '80\n',
    'sys/fs/cgroup/pod/node/memory.max': '500\n',
    'sys/fs/cgroup/pod/node/memory.stat': 'inactive_anon 1\nanon 100\nfile 400\n',
    'sys/fs/cgroup/pod/memory.max': 'max\n',
    'sys/fs/cgroup/pod/pids.max': '100\n',
    'sys/fs/cgroup/pod/pids.current': '90\n',
  });
  expect(await measure()).toEqual([
    { name: 'threads', used: 90, limit: 100 },
    { name: 'memory', used: 100, limit: 500 },
  ]);
});

test.each([
  ['500', [{ name: 'memory', used: 100, limit: 500 }]],
  ['9223372036854771712', []],
])('reads the limit %s of a container with cgroups of version 1', async (limit, expected) => {
  write({
    'proc/7/cgroup': '4:memory:/docker/1f\n0::/\n',
    'sys/fs/cgroup/memory/memory.limit_in_bytes': limit,
    'sys/fs/cgroup/memory/memory.stat': 'rss 1\ntotal_rss 100\n',
  });
  expect(await measure()).toEqual(expected);
});

test.each([
  [1000, [{ name: 'user-threads', used: 90, limit: 100 }]],
  [0, []],
])('counts the threads of all processes of user %d, if the limit applies to that user', async (user, expected) => {
  write({
    'proc/7/limits': 'Max processes             100                  200                  processes\n',
    'proc/7/status': `Uid:\t${user}\t5\t5\t5\nThreads:\t80\n`,
    'proc/8/status': `Uid:\t${user}\t5\t5\t5\nThreads:\t10\n`,
    'proc/9/status': 'Uid:\t5\t5\t5\t5\nThreads:\t300\n',
    'proc/self/status': `Uid:\t${user}\t5\t5\t5\nThreads:\t10\n`,
  });
  expect(await measure()).toEqual(expected);
});

test.runIf(process.platform === 'linux')('counts the open files of a real process', async () => {
  const opened = Array.from({ length: 300 }, () => openSync('/dev/null', 'r'));
  const uses = await measureLimits({ controller: process.pid, broker: null });
  for (const fd of opened) closeSync(fd);
  expect(uses.find(({ name }) => name === 'controller-files')?.used).toBeGreaterThan(300);
});

test('doctor warns that the segments of a stopped broker need more than the limit', async () => {
  write({ 'a-0/0.log': '', 'a-0/0.index': '', 'a-0/9.log': '', 'a-1/0.log': '', 'meta.properties': '' });
  expect(await examineSegments([root, join(root, 'failed')], 2, 100)).toMatchObject([
    { status: 'warning', message: expect.stringContaining('3 of 2; set LimitNOFILE=100000') },
    { status: 'ok', message: expect.stringContaining('6 of 100') },
  ]);
});

test('measures once a minute and for each new process, but never twice at a time', async () => {
  const measured = vi.fn(async (pid: number | null) => [pid === 7 ? FILES : { ...FILES, used: 1 }]);
  const watch = new LimitWatch(measured);
  await Promise.all([watch.tick(0, 7), watch.tick(60_000, 9)]);
  for (const nowMs of [200, 59_999, 60_000]) await watch.tick(nowMs, 7);
  expect(watch.near).toEqual([FILES]);
  await watch.tick(60_200, 8);
  expect([measured.mock.calls.flat(), watch.near]).toEqual([[7, 7, 8], null]);
});

test('health remarks on a limit while the node reports it, and keeps its exit code', async () => {
  const cluster = new KafkaWorld();
  const report = {
    kind: 'ReportNode',
    nodeId: 3,
    hasBroker: true,
    isOverloaded: false,
    disks: [],
    brokers: [],
  } as const;
  cluster.world.run({ ...report, nearLimits: [{ ...FILES, name: 'of-a-later-release' }, FILES] });
  const near = await cluster.run('cluster health');
  expect(near.out.match(/node .* near a limit.*/g)).toEqual([`node 3 is near a limit: ${limitWarning(FILES)}`]);
  cluster.world.run(report);
  const after = await cluster.run('cluster health');
  expect(after).toMatchObject({ exitCode: near.exitCode, out: expect.not.stringContaining('near a limit') });
});

test('health has remarks for five controllers, and lists the others', () => {
  const nearLimits: readonly LimitUse[] = [FILES];
  const controllers = [1, 2, 3, 4, 5, 6, 7].map((id) => ({
    id,
    address: '',
    status: { nodeId: id, nearLimits } as ControllerDescription,
  }));
  expect(machineRemarks(controllers, []).slice(4)).toEqual([
    expect.stringContaining('node 5 is near a limit'),
    'more nodes are near a limit: 6, 7; run quorate doctor there',
  ]);
});
