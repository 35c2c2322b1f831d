/**
 * `npm test -- mutants`: plants every bug of this folder in turn, and prints which oracle finds it, and after how many
 * seeds.
 */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { wholeNumber } from '../cli/arguments.ts';
import { print } from '../cli/print.ts';
import { Build } from './build.ts';
import { type Mutant, readMutant, readMutants } from './mutant.ts';
import { formatTables, formatVerdict, isGood, type Row } from './table.ts';
import { type Kill, type Limits, MutantTester } from './verdict.ts';

const USAGE = `usage: npm test -- mutants [options]
       npm test -- mutants FILE.patch [options]     a bug of your own: a unified diff against .ts files of src

  --only NAMES       only these, in this order, with commas between
  --bases N          how many unrelated places to begin at (default and most: 3)
  --max-lite N       seeds of the bug's profile, usually lite, from each at the most (default 2000)
  --max-swarm N      swarm seeds after them at the most (default 200)
  --table            print what each bug plants, and what each oracle is good for`;

async function main(argv: readonly string[]): Promise<boolean> {
  const { values, positionals } = parseArgs({
    args: [...argv],
    allowPositionals: true,
    options: {
      only: { type: 'string' },
      bases: { type: 'string', default: '3' },
      'max-lite': { type: 'string', default: '2000' },
      'max-swarm': { type: 'string', default: '200' },
      table: { type: 'boolean', default: false },
    },
  });
  const limits: Limits = {
    bases: Math.min(3, wholeNumber('--bases', values.bases)),
    maxLite: wholeNumber('--max-lite', values['max-lite']),
    maxSwarm: wholeNumber('--max-swarm', values['max-swarm']),
  };
  const [file, ...more] = positionals;
  if (more.length > 0) throw new TypeError('one patch at a time');
  if (file !== undefined) return challenge(readMutant(file), { ...limits, bases: 1 });
  const all = readMutants();
  const wanted = values.only === undefined ? all : values.only.split(',').map((name) => named(all, name));
  const rows: Row[] = [];
  const sound = Build.sound();
  const planted = sound.copy();
  try {
    const tester = new MutantTester(sound, planted, limits);
    for (const mutant of wanted) {
      const startedAt = performance.now();
      const verdict = await tester.test(mutant);
      rows.push({ mutant, verdict, limits });
      const seconds = ((performance.now() - startedAt) / 1000).toFixed(0);
      print(`${mutant.name}: ${formatVerdict(verdict)} (${seconds} s)`);
    }
  } finally {
    sound.remove();
    planted.remove();
  }
  if (values.table) print(`\n${formatTables(rows)}`);
  const bad = rows.filter((row) => !isGood(row));
  for (const { mutant, verdict } of bad) print(`FAILED  ${mutant.name}: ${formatVerdict(verdict)}`);
  return bad.length === 0;
}

/** Plants the bug of a given patch. Returns whether it was found. Then the build is kept, and its use is explained. */
async function challenge(mutant: Mutant, limits: Limits): Promise<boolean> {
  const sound = Build.sound();
  const planted = sound.copy();
  try {
    const verdict = await new MutantTester(sound, planted, limits).test(mutant);
    print(`${mutant.name}: ${formatVerdict(verdict)}`);
    if (verdict.kind === 'error') return false;
    const [kill] = verdict.kills;
    if (kill === undefined) planted.remove();
    else {
      planted.plant(mutant.path, sound);
      showFailure(planted, kill);
    }
    return kill !== undefined;
  } finally {
    sound.remove();
  }
}

/** Runs the simulator with the bug, for its report and the command to repeat it. */
function showFailure({ directory }: Build, { profile, seed }: Kill): void {
  const program = join('dist-test', 'test', 'sim', 'main.js');
  spawnSync(process.execPath, [program, '--profile', profile, '--seed', String(seed)], {
    cwd: directory,
    stdio: 'inherit',
  });
  print(`\nThe build with the bug is kept. In ${directory}:`);
  print(`  node ${program} --profile ${profile} --seed ${seed} --trace`);
  print(`  node ${program} --profile ${profile} --shrink ${seed}`);
}

function named(all: readonly Mutant[], name: string): Mutant {
  const mutant = all.find((each) => each.name === name);
  if (mutant === undefined) throw new TypeError(`there is no mutant ${name}`);
  return mutant;
}

try {
  process.exitCode = (await main(process.argv.slice(2))) ? 0 : 1;
} catch (error) {
  if (!(error instanceof TypeError)) throw error;
  process.stderr.write(`${error.message}\n\n${USAGE}\n`);
  process.exitCode = 2;
}
