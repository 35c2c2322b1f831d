/** Ages a cluster round by round, and fails if a resource still grows in the second half. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { printTable } from '../../bench/table.ts';
import { messageOf } from '../../src/base/error.ts';
import { AgingCluster } from './aging-cluster.ts';
import { growthOf, type Level, MAX_GROWTH, MIN_SAMPLES } from './growth.ts';
import { resourcesOf } from './resources.ts';
import { findPiles } from './short-run.ts';

const MAX_SAMPLES = 100;
/** A sample costs several rounds, so a short run takes fewer. */
const ROUNDS_PER_SAMPLE = 10;
const USAGE = `usage: npm test -- long-life [options]
  --rounds N        a multiple of ${MIN_SAMPLES} (default: 3000). Each has an election, a broker's restart and about 1,500 records
  --short           count objects, open files and processes over a few rounds instead
  --keep            leave data, logs and samples.json in TMPDIR, whatever the verdict
  --heap-snapshots  save each heap in the middle and at the end. This takes memory, so the run may fail`;

interface Options {
  readonly rounds: number;
  readonly short: boolean;
  readonly keep: boolean;
  readonly heapSnapshots: boolean;
}

type Series = Record<string, number[]>;

function readOptions(): Options {
  const flag = { type: 'boolean', default: false } as const;
  try {
    const { values } = parseArgs({
      options: {
        rounds: { type: 'string', default: '3000' },
        short: flag,
        keep: flag,
        'heap-snapshots': flag,
        help: flag,
      },
    });
    if (values.help) exit(0, USAGE);
    const rounds = Number(values.rounds);
    if (!(rounds > 0 && rounds % MIN_SAMPLES === 0))
      throw new TypeError(`--rounds needs a multiple of ${MIN_SAMPLES}, not ${values.rounds}`);
    const { short, keep, 'heap-snapshots': heapSnapshots } = values;
    return { rounds, short, keep: keep || heapSnapshots, heapSnapshots };
  } catch (thrown) {
    exit(2, `${messageOf(thrown)}\n${USAGE}`);
  }
}

function exit(code: number, message: string): never {
  (code === 0 ? console.log : console.error)(message);
  process.exit(code);
}

async function age(cluster: AgingCluster, root: string, { rounds, heapSnapshots }: Options): Promise<Series> {
  const samples = Math.max(MIN_SAMPLES, Math.min(MAX_SAMPLES, rounds / ROUNDS_PER_SAMPLE));
  const series: Series = {};
  const add = (name: string, value: number): void => {
    series[name] = [...(series[name] ?? []), value];
  };
  for (let round = 1; round <= rounds; round++) {
    await cluster.runRound(round);
    if (round % Math.floor(rounds / samples) === 0) {
      for (const node of cluster.lastingNodes)
        for (const [name, value] of Object.entries(await resourcesOf(node))) add(`node ${node.id}: ${name}`, value);
      add('node 3: processor time of a start, ms', await cluster.measureStartMs());
      writeFileSync(join(root, 'samples.json'), JSON.stringify(series));
    }
    if (heapSnapshots && round % (rounds / 2) === 0)
      for (const node of cluster.lastingNodes)
        await node.request({ kind: 'heapSnapshot', file: `${node.dir}-${round}.heapsnapshot` });
    if (round % (rounds / 10) !== 0) continue;
    const counts = Object.entries(await cluster.counts()).map(([name, count]) => `${count} ${name}`);
    console.log(`round ${round}, after ${Math.round(process.uptime())} s: ${counts.join(', ')}`);
  }
  return series;
}

/** Returns the resources that have grown. */
function printGrowth(series: Series): readonly string[] {
  const rows = Object.entries(series).map(([what, samples]) => ({ what, ...growthOf(samples) }));
  const text = ({ median, peak }: Level): string => `${Number(median.toFixed(1))} (${Number(peak.toFixed(1))})`;
  printTable([
    { what: 'median (peak)', value: 'second quarter → last quarter', goal: 'growth' },
    ...rows.map(({ what, middle, end, share }) => ({
      what,
      value: `${text(middle)} → ${text(end)}`,
      goal: `${(100 * share).toFixed(1)} %`,
    })),
  ]);
  return rows.filter(({ isLeak }) => isLeak).map(({ what }) => what);
}

async function problemsOfWholeRun(cluster: AgingCluster, root: string, options: Options): Promise<readonly string[]> {
  const grown = printGrowth(await age(cluster, root, options));
  const missing = Object.entries(await cluster.counts()).filter(([, count]) => count === 0);
  return [
    ...grown.map((what) => `${what} has grown by more than ${100 * MAX_GROWTH} %`),
    ...missing.map(([name]) => `the run had no ${name}`),
  ];
}

const options = readOptions();
if (process.platform !== 'linux') exit(2, 'the run reads /proc: start it on Linux');
const root = mkdtempSync(join(tmpdir(), 'quorate-long-life-'));
console.log(`files under ${root}`);
const cluster = await AgingCluster.create(root, ({ message }) => exit(1, message));
process.on('exit', () => void cluster.kill());
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(130));
await cluster.start();
const problems = await (options.short ? findPiles(cluster) : problemsOfWholeRun(cluster, root, options));
await cluster.kill();
if (problems.length > 0) exit(1, `\nthe run has failed:\n${problems.join('\n')}`);
if (!options.keep) rmSync(root, { recursive: true, force: true, maxRetries: 3 });
exit(0, options.short ? 'nothing piles up' : `\nno resource has grown by more than ${100 * MAX_GROWTH} %`);
