/** `npm test -- mutation`: measures how many random changes to the deciding code the tests notice. See README.md. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { positiveInteger } from '../../bench/options.ts';
import { Draw } from '../../src/checker/faults/draw.ts';
import { Journal } from './journal.ts';
import { type Mutant, mutantsOf, mutantText, withSwitches } from './mutants.ts';
import { type Round, runTests } from './run-tests.ts';

const OF_CONTROLLER = ['access', 'partitions', 'brokers', 'losses', 'operations/sickness', 'operations/kept'];
const FOLDERS = ['raft', ...OF_CONTROLLER.map((name) => `controller/${name}`)];
/** The quick tests of the core kill most mutants. Slow tests, and those with sockets, then try only the rest. */
const ROUNDS: readonly Round[] = [
  { args: ['test/raft/', 'test/controller/'], maxTestMs: 100 },
  { args: [], maxTestMs: Number.POSITIVE_INFINITY },
];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    count: { type: 'string', default: '500' },
    seed: { type: 'string', default: '1' },
    folders: { type: 'string', default: FOLDERS.join() },
    'survivors-of': { type: 'string' },
    'max-test-ms': { type: 'string' },
  },
});
const read = (file: string): string => readFileSync(file, 'utf8');
const textOf = (mutant: Mutant): string => mutantText(read(mutant.file), mutant);
const folders = values.folders.split(',');

function mutantsIn(folder: string): readonly Mutant[] {
  if (folder.endsWith('.ts')) return mutantsOf(join('src', folder), read(join('src', folder)));
  const names = readdirSync(join('src', folder), { recursive: true, encoding: 'utf8' }).sort();
  const files = names.flatMap((name) => (name.endsWith('.ts') ? join('src', folder, name) : []));
  return files.flatMap((file) => mutantsOf(file, read(file)));
}

/** Each folder gets the same share, so that a small one has a figure too. */
function drawFrom(folder: string): readonly Mutant[] {
  const all = mutantsIn(folder);
  if (values.count === 'all') return all;
  const share = Math.ceil(positiveInteger('--count', values.count) / folders.length);
  const drawn = new Set(new Draw(positiveInteger('--seed', values.seed), folder).shuffled(all).slice(0, share));
  return all.filter((mutant) => drawn.has(mutant));
}

function survivorsOf(output: string): readonly Mutant[] {
  const texts = new Set(output.match(/(?<=^(SURVIVED|NOT REACHED): ).*/gm));
  return folders.flatMap(mutantsIn).filter((mutant) => texts.has(textOf(mutant)));
}

function chosenRounds(): readonly Round[] {
  const limit = values['max-test-ms'];
  const maxTestMs = limit === undefined ? Number.POSITIVE_INFINITY : positiveInteger('--max-test-ms', limit);
  return positionals.length === 0 && limit === undefined ? ROUNDS : [{ args: positionals, maxTestMs }];
}

/** By absolute path. */
function sourcesWith(mutants: readonly [number, Mutant][]): Record<string, string> {
  const sources = [...new Set(mutants.map(([, { file }]) => file))].map((file) => {
    const own = mutants.filter(([, mutant]) => mutant.file === file);
    return [resolve(file), withSwitches(read(file), new Map(own))];
  });
  return Object.fromEntries(sources);
}

function printResults(mutants: readonly [number, Mutant][], { killers, reached, states }: Journal): void {
  for (const [number, mutant] of mutants) {
    const killer = killers.get(number);
    if (killer !== undefined) console.log(`killed: ${textOf(mutant)} ← ${killer}`);
    else console.log(`${reached.has(number) ? 'SURVIVED' : 'NOT REACHED'}: ${textOf(mutant)}`);
  }
  for (const [test, state] of states) {
    if (state === 'unusable') console.log(`not counted, because it has failed without a mutant: ${test}`);
    if (state === 'started') console.log(`not counted, because it has not ended: ${test}`);
  }
  for (const folder of folders) {
    const own = mutants.filter(([, { file }]) => `${file}/`.startsWith(join('src', folder, '/')));
    const killed = own.filter(([number]) => killers.has(number));
    if (own.length > 0) console.log(`${folder}: ${killed.length} of ${own.length} killed`);
  }
}

const earlier = values['survivors-of'];
const mutants = [...(earlier === undefined ? folders.flatMap(drawFrom) : survivorsOf(read(earlier))).entries()];
const dir = mkdtempSync(join(tmpdir(), 'quorate-mutation-'));
process.once('exit', () => rmSync(dir, { recursive: true }));
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(130));
const journal = new Journal(dir);
for (const round of chosenRounds()) {
  const alive = mutants.filter(([number]) => !journal.killers.has(number));
  console.log(`trying ${alive.length} mutants on ${round.args.join(' ') || 'all unit tests'}`);
  writeFileSync(join(dir, 'sources.json'), JSON.stringify(sourcesWith(alive)));
  await runTests(dir, journal, round);
}
printResults(mutants, journal);
