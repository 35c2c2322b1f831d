/**
 * `npm run bench:peers`: Quorate and etcd in one run, on the same machine, one after the other and several times. A
 * write is a topic of ten partitions, or a value as large as its records. Prints medians, ranges and ratios, and warns
 * if the machine was too busy. Needs Go, which builds etcd the first time (some minutes). The releases that
 * `QUORATE_BENCH_CLONES` lists run in the same rounds, each with the client of this checkout.
 */
import { type ChildProcess, execFile, execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { Cluster, freePorts } from '../test/e2e/cluster.ts';
import { BENCH_YAML, comparedClones, createTopic, inFlight, processorMs, registerPaperBrokers } from './fixture.ts';
import { idleMs } from './options.ts';
import { quantile } from './table.ts';

const run = promisify(execFile);
const ROUNDS = Number(process.env.QUORATE_BENCH_ROUNDS ?? 5);
/** Most controllers have so few writes that V8 never optimises their code. */
const RARE = { count: 11, pauseMs: 1_000 };
const ONE_CLIENT = 2_000;
const IN_FLIGHT = 10_000;
const WIDTH = 64;
const IDLE_MS = idleMs(5);
const IDLE_WINDOWS = 5;
/** If other processes use more processors than this, the figures are not reliable. */
const BUSY = 0.2;
/** Nor are they if the host of a virtual machine takes away more than this share of the processor time. */
const STOLEN = 0.05;
/** The first write is a quota, because topics need brokers. */
const FIRST_QUOTA = { key: 'producer_byte_rate', value: 1024 };
const ETCD = resolve('dist-test', 'etcd-peer');

/** Times are in milliseconds. Processor time is the sum of all three processes, for each write or (idle) in percent. */
const MEASURES = {
  firstWriteMs: 'three processes started → first write, ms',
  rareMs: 'just started: writes a second apart, p50, ms',
  earlyMs: 'just started: one client, p50 of a write, ms',
  earlyCpuMs: 'just started: processor time for a write, one client, ms',
  earlyPerSecond: `just started: ${WIDTH} in flight, writes/s`,
  warmMs: 'warm: one client, p50 of a write, ms',
  warmCpuMs: 'warm: processor time for a write, one client, ms',
  warmPerSecond: `warm: ${WIDTH} in flight, writes/s`,
  idlePercent: 'processor time when nothing happens, % of a core',
} as const;
type Measured = Readonly<Record<keyof typeof MEASURES, number>>;

/** A release of Quorate, or etcd, with the figures of its rounds so far. */
interface Contender {
  readonly name: string;
  readonly run: () => Promise<Measured>;
  readonly rounds: Measured[];
}

/** Makes `count` writes, `width` at a time and each after a pause, and returns how long each took. */
type Load = (count: number, width: number, pauseMs?: number) => Promise<readonly number[]>;
type Pids = readonly (number | undefined)[];

/** Runs the same loads three times. V8 compiles during the first pass, so both that and the last one are reported. */
async function measure(firstWriteMs: number, load: Load, pids: Pids): Promise<Measured> {
  const rareMs = quantile(await load(RARE.count, 1, RARE.pauseMs), 0.5);
  await load(1_000, WIDTH);
  const [earlyMs, earlyCpuMs, earlyPerSecond] = await pass(load, pids);
  await pass(load, pids);
  const [warmMs, warmCpuMs, warmPerSecond] = await pass(load, pids);
  // Background work that the writes have caused is no idle time.
  await sleep(IDLE_MS);
  const idlePercent = await idleShare(pids);
  return { firstWriteMs, rareMs, earlyMs, earlyCpuMs, earlyPerSecond, warmMs, warmCpuMs, warmPerSecond, idlePercent };
}

/** The median of several windows, because V8 collects the garbage of the writes once more, at a time of its choice. */
async function idleShare(pids: Pids): Promise<number> {
  const windowMs = IDLE_MS / IDLE_WINDOWS;
  const percents: number[] = [];
  while (percents.length < IDLE_WINDOWS) {
    const before = processorMs(pids);
    await sleep(windowMs);
    percents.push((100 * (processorMs(pids) - before)) / windowMs);
  }
  return quantile(percents, 0.5);
}

async function pass(load: Load, pids: Pids): Promise<[p50Ms: number, cpuMs: number, perSecond: number]> {
  const before = processorMs(pids);
  const p50Ms = quantile(await load(ONE_CLIENT, 1), 0.5);
  const cpuMs = (processorMs(pids) - before) / ONE_CLIENT;
  // Computed from the times of the writes, so that the start of etcd's client does not count.
  const elapsedMs = (await load(IN_FLIGHT, WIDTH)).reduce((sum, ms) => sum + ms, 0) / WIDTH;
  return [p50Ms, cpuMs, (1000 * IN_FLIGHT) / elapsedMs];
}

/** How many processors other programs use now. */
async function othersLoad(): Promise<number> {
  const usedMs = (): number => cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0);
  const before = usedMs();
  await sleep(1_000);
  return (usedMs() - before) / 1_000;
}

/**
 * Processor time of this machine since its start, in ticks: what it has used, and what its host has given to other
 * virtual machines.
 */
function ticks(): { readonly used: number; readonly stolen: number } {
  const [user = 0, nice = 0, system = 0, , , , , stolen = 0] = readFileSync('/proc/stat', 'utf8')
    .split(/\s+/)
    .slice(1)
    .map(Number);
  return { used: user + nice + system, stolen };
}

async function quorate(clone: string): Promise<Measured> {
  const program = join(clone, 'bin', 'quorate');
  const cluster = await Cluster.create({ controllers: 3, http: true, yaml: BENCH_YAML, program });
  cluster.startAll();
  const started = performance.now();
  const admin = cluster.admin(120_000);
  let topics = 0;
  const load: Load = async (count, width, pauseMs = 0) => {
    const took: number[] = [];
    await inFlight(count, width, async () => {
      if (pauseMs > 0) await sleep(pauseMs);
      const began = performance.now();
      await createTopic(admin, `topic-${topics++}`, 10);
      took.push(performance.now() - began);
    });
    return took;
  };
  try {
    await admin.alterClientQuotas([{ entity: [{ type: 'user', name: 'a' }], changes: [FIRST_QUOTA] }]);
    const firstWriteMs = performance.now() - started;
    await registerPaperBrokers(cluster, admin, 3);
    const pids = cluster.ids.map((id) => cluster.pid(id));
    return await measure(firstWriteMs, load, pids);
  } finally {
    await admin.close();
    await Promise.all(cluster.ids.map((id) => cluster.kill(id)));
    await cluster.destroy();
  }
}

async function etcd(): Promise<Measured> {
  const dir = mkdtempSync(join(tmpdir(), 'quorate-etcd-'));
  const ports = await freePorts(6);
  const peers = [0, 1, 2].map((at) => `n${at}=http://127.0.0.1:${ports[at + 3]}`).join(',');
  const endpoints = ports.slice(0, 3).map((port) => `http://127.0.0.1:${port}`);
  const started = performance.now();
  const processes: ChildProcess[] = endpoints.map((client, at) => {
    const peer = `http://127.0.0.1:${ports[at + 3]}`;
    const flags = {
      name: `n${at}`,
      'data-dir': join(dir, `${at}`),
      'listen-client-urls': client,
      'advertise-client-urls': client,
      'listen-peer-urls': peer,
      'initial-advertise-peer-urls': peer,
      'initial-cluster': peers,
      'log-level': 'error',
    };
    const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
    return spawn(ETCD, ['serve', ...args], { stdio: 'ignore' });
  });
  const load: Load = async (count, width, pauseMs = 0) => {
    const args = ['load', endpoints.join(','), `${count}`, `${width}`, `${pauseMs}ms`];
    const { stdout } = await run(ETCD, args, { maxBuffer: 2 ** 26 });
    return JSON.parse(stdout) as number[];
  };
  try {
    await load(1, 1);
    const pids = processes.map(({ pid }) => pid);
    return await measure(performance.now() - started, load, pids);
  } finally {
    const gone = processes.map((one) => new Promise((done) => one.once('exit', done)));
    for (const one of processes) one.kill('SIGKILL');
    await Promise.all(gone);
    rmSync(dir, { recursive: true, force: true });
  }
}

execFileSync('go', ['build', '-o', ETCD, '.'], { cwd: join('bench', 'etcd'), stdio: 'inherit' });
let busiest = 0;
const atStart = ticks();
const releases: readonly Contender[] = comparedClones().map((clone, index) => ({
  name: index === 0 ? 'Quorate' : basename(clone),
  run: () => quorate(clone),
  rounds: [],
}));
const peer: Contender = { name: 'etcd', run: etcd, rounds: [] };
const contenders = [...releases, peer];
for (let round = 1; round <= ROUNDS; round++) {
  busiest = Math.max(busiest, await othersLoad());
  for (const each of contenders) {
    each.rounds.push(await each.run());
    console.error(`round ${round} of ${ROUNDS}, ${each.name}: ${JSON.stringify(each.rounds.at(-1))}`);
  }
}

const shown = (values: readonly number[]): string => {
  const digits = quantile(values, 0.5) < 10 ? 2 : 0;
  const [low, middle, high] = [Math.min(...values), quantile(values, 0.5), Math.max(...values)];
  return `${middle.toFixed(digits)} (${low.toFixed(digits)} to ${high.toFixed(digits)})`;
};
const printRow = (cells: readonly string[]): void => console.log(`| ${cells.join(' | ')} |`);
const header = [
  `median of ${ROUNDS} (range)`,
  ...contenders.map(({ name }) => name),
  ...releases.map(({ name }) => `${name} : ${peer.name}`),
];
printRow(header);
printRow(header.map(() => '---'));
for (const [key, what] of Object.entries(MEASURES) as [keyof Measured, string][]) {
  const valuesOf = ({ rounds }: Contender): number[] => rounds.map((one) => one[key]);
  const ratios = releases.map((release) => quantile(valuesOf(release), 0.5) / quantile(valuesOf(peer), 0.5));
  printRow([what, ...contenders.map(valuesOf).map(shown), ...ratios.map((ratio) => ratio.toFixed(2))]);
}
if (busiest > BUSY)
  console.log(`\nOther programs used ${busiest.toFixed(1)} processors: run this again when the machine is quiet.`);
const stolenShare = (ticks().stolen - atStart.stolen) / (ticks().used - atStart.used);
if (stolenShare > STOLEN)
  console.log(`\nThe host took away ${Math.round(100 * stolenShare)} % of the processor time: run this again later.`);
