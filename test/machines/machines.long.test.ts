/** The machines and their failures, with small programs in place of Kafka. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { Program } from '../e2e/program.ts';
import { TIMEOUT_MS, until } from '../e2e/until.ts';
import { addressOf, type MachineId, NODE_IDS, type NodeId } from './addresses.ts';
import { runCommand } from './command.ts';
import { Disk } from './disk.ts';
import type { Failure } from './failure.ts';
import { Machines } from './machines.ts';
import { signalAll, startTimeOf } from './processes.ts';
import { machinesProblem } from './requirements.ts';

const problem = machinesProblem();
if (problem !== null) console.warn(`the machines are not tested: ${problem}`);

const [PORT, OTHER_PORT] = [7001, 7002];
/** Listens on both ports, and looks like a JVM. */
const SERVER = `
  process.title = 'java';
  const listen = (port) => new Promise((done) => net.createServer((socket) => socket.on('error', () => {})).listen(port, done));
  Promise.all([${PORT}, ${OTHER_PORT}].map(listen)).then(() => console.log('pid', process.pid));`;
/** Prints whether a connection opens, fails, or gets no response in time. */
const CLIENT = `
  const end = (result) => { console.log(result); process.exit(); };
  net.connect(process.argv[2], process.argv[1]).on('connect', () => end('open')).on('error', ({ code }) => end(code));
  setTimeout(() => setImmediate(end, 'silent'), process.argv[3]);`;
/** How long a connection must get no response. The kernel needs microseconds for one. */
const SILENCE_MS = 300;

const stateOf = (pid: number): string | undefined =>
  /State:\s+(\w)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1];

/** The namespaces, mounts, loop devices and directory of the machines in `dir`. */
function traces(dir: string): readonly string[] {
  const lists = [runCommand(['ip', 'netns', 'list']), runCommand(['mount']), runCommand(['losetup', '--all'])];
  const lines = lists.flatMap((list) => list.split('\n')).filter((line) => line.includes(basename(dir)));
  return existsSync(dir) ? [...lines, dir] : lines;
}

/** The kernel releases a loop device a moment after the unmount. */
function untilGone(dir: string): Promise<void> {
  return until(() => traces(dir).length === 0, 'everything to be gone');
}

describe.skipIf(problem !== null)('the machines', () => {
  let machines: Machines;

  beforeEach(() => {
    machines = Machines.create();
  });
  afterEach(() => machines.destroy());

  function run(machine: MachineId, ...command: readonly string[]): string {
    return runCommand([...machines.wrapper(machine), ...command]).trim();
  }

  function connect(from: MachineId, to: NodeId, port = PORT, timeoutMs = TIMEOUT_MS): string {
    return run(from, process.execPath, '-e', CLIENT, addressOf(to), `${port}`, `${timeoutMs}`);
  }

  function isDropped(from: MachineId, to: NodeId): boolean {
    return connect(from, to, PORT, SILENCE_MS) === 'silent';
  }

  /** Waits until the node's server has started this many times. Returns its pid. */
  async function untilServing(node: NodeId, starts = 1): Promise<number> {
    const pids = (): number[] => [...machines.log(node).matchAll(/pid (\d+)\n/g)].map(([, pid]) => Number(pid));
    await until(() => pids().length === starts, `start ${starts} of node ${node}`);
    return pids().at(-1) ?? 0;
  }

  function serve(node: NodeId): Promise<number> {
    machines.start(node, [process.execPath, '-e', SERVER]);
    return untilServing(node);
  }

  function inject(failure: Failure): () => Promise<void> {
    machines.inject(failure);
    return () => machines.mend(failure);
  }

  /** Starts a process that writes a file to the node's hung disk, and waits until the kernel blocks it. */
  async function blockedWriter(node: NodeId): Promise<Program> {
    const script = `console.log('writing'); fs.writeFileSync(process.argv[1], 'written')`;
    const file = join(machines.diskOf(node), 'file');
    const writer = Program.node(['-e', script, file], { wrapper: machines.wrapper(node) });
    await writer.prints(/writing/);
    await until(() => stateOf(writer.pid) === 'D', 'the write to block');
    return writer;
  }

  test('have no route but that to each other', () => {
    for (const machine of [...NODE_IDS, 'clients'] as const)
      expect(JSON.parse(run(machine, 'ip', '-json', 'route'))).toMatchObject([{ dst: '198.18.0.0/24', dev: 'eth0' }]);
  });

  test('drop the packets of a blocked port and a cut link, and mend each alone', async () => {
    await Promise.all([serve(1), serve(2)]);
    const unblock = inject({ kind: 'blocked-port', node: 1, port: PORT });
    const reconnect = inject({ kind: 'cut-link', node: 2, peer: 3 });
    expect([connect(2, 1, OTHER_PORT), isDropped(2, 1)]).toEqual(['open', true]);
    await unblock();
    expect([connect(2, 1), connect('clients', 2), isDropped(3, 2)]).toEqual(['open', 'open', true]);
    await reconnect();
    expect(connect(3, 2)).toBe('open');
  });

  test('limit the rate of a slow link until it is mended', async () => {
    const mend = inject({ kind: 'slow-link', node: 1, kilobitsPerSecond: 200 });
    expect(run(1, 'tc', 'qdisc')).toContain('rate 200Kbit');
    await mend();
    expect(run(1, 'tc', 'qdisc')).not.toContain('rate');
  });

  test('block writes to a hung disk until it is mended, and no writes to the others', async () => {
    const mend = inject({ kind: 'hung-disk', node: 1 });
    const writer = await blockedWriter(1);
    writeFileSync(join(machines.diskOf(2), 'file'), 'written');
    expect(existsSync(join(machines.diskOf(1), 'file'))).toBe(false);
    await mend();
    expect((await writer.ended).code).toBe(0);
    expect(readFileSync(join(machines.diskOf(1), 'file'), 'utf8')).toBe('written');
  });

  test('fail writes to a full disk until it is mended', async () => {
    const write = (): void => writeFileSync(join(machines.diskOf(1), 'file'), Buffer.alloc(8192));
    const mend = inject({ kind: 'full-disk', node: 1 });
    expect(write).toThrow('ENOSPC');
    await mend();
    expect(write).not.toThrow();
  });

  test('never freeze or fill the file system around a disk that is not mounted', () => {
    // The folder is on a disk of the machines, so this test cannot harm the host.
    const folder = new Disk(join(machines.diskOf(1), 'lost+found'));
    expect(() => folder.freeze()).toThrow('is not mounted');
    expect(() => folder.fill()).toThrow('is not mounted');
  });

  test('stop a frozen JVM, and let the same process continue', async () => {
    const pid = await serve(1);
    const mend = inject({ kind: 'frozen-jvm', node: 1 });
    await until(() => stateOf(pid) === 'T', 'the process to stop');
    await mend();
    await until(() => stateOf(pid) === 'S', 'the process to continue');
  });

  test.for([
    ['killed-jvm', 'ECONNREFUSED', TIMEOUT_MS],
    ['killed-node', 'ECONNREFUSED', TIMEOUT_MS],
    ['lost-machine', 'silent', SILENCE_MS],
  ] as const)('keep the program down during %s, and start it at the mend', async ([kind, result, timeoutMs]) => {
    await serve(1);
    const mend = inject({ kind, node: 1 });
    await until(() => !machines.isRunning(1), 'the program to end');
    machines.startEnded();
    expect([machines.isRunning(1), connect('clients', 1, PORT, timeoutMs)]).toEqual([false, result]);
    await mend();
    await untilServing(1, 2);
    expect(connect('clients', 1)).toBe('open');
  });

  test('leave nothing behind, even with a frozen JVM and a process that a hung disk blocks', async () => {
    const pid = await serve(1);
    inject({ kind: 'frozen-jvm', node: 1 });
    inject({ kind: 'hung-disk', node: 1 });
    const writer = await blockedWriter(1);
    expect(traces(machines.dir)).not.toEqual([]);
    machines.destroy();
    await writer.ended;
    await untilGone(machines.dir);
    expect(startTimeOf(pid)).toBeNull();
  });

  describe('of another process', () => {
    /** Starts a process that owns machines with a program and a hung disk. It throws when it gets SIGUSR2. */
    async function startOwner(): Promise<{ readonly owner: Program; readonly dir: string }> {
      const script = `
        const { Machines } = await import('${pathToFileURL('dist-test/test/machines/machines.js')}');
        const machines = Machines.create();
        machines.start(1, ['sleep', 'infinity']);
        machines.inject({ kind: 'hung-disk', node: 1 });
        process.on('SIGUSR2', () => { throw new Error('a bug'); });
        console.log(machines.dir);`;
      const owner = Program.node(['--input-type=module', '-e', script], { wrapper: ['setsid'] });
      await owner.prints(/quorate-machines.*\n/);
      return { owner, dir: owner.stdout.trim() };
    }

    test('are removed after Ctrl-C, however often it is pressed', async () => {
      const { owner, dir } = await startOwner();
      await until(() => {
        // A terminal signals the whole process group.
        signalAll([-owner.pid], 'SIGINT');
        return owner.hasEnded;
      }, 'the owner to end');
      expect([await owner.ended, owner.stderr]).toEqual([{ code: null, signal: 'SIGINT' }, '']);
      await untilGone(dir);
    });

    test('are removed when an exception ends it', async () => {
      const { owner, dir } = await startOwner();
      expect(await owner.stop('SIGUSR2')).toEqual({ code: 1, signal: null });
      await untilGone(dir);
    });

    test('stay while it runs, and are removed by the next run after it was killed', async () => {
      const { owner, dir } = await startOwner();
      const before = traces(dir);
      Machines.create().destroy();
      await owner.stop('SIGKILL');
      expect(traces(dir)).toEqual(before);
      Machines.create().destroy();
      await untilGone(dir);
    });
  });
});
