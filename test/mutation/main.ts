/** `npm test -- mutation`: measures how many random changes to the deciding code the tests notice. See README.md. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { positiveInteger } from '../../bench/options.ts';
import { Draw } from '../../src/checker/faults/draw.ts';
import { type Mutant, mutantsOf, mutantText, withMutant, withProbes } from './mutants.ts';
import { runTests, type TestFile } from './run-tests.ts';

const OF_CONTROLLER = ['access', 'partitions', 'brokers', 'losses', 'operations/sickness', 'operations/kept'];
const FOLDERS = ['raft', ...OF_CONTROLLER.map((name) => `controller/${name}`)];
/** Most mutants fail one of the first few files, so those run alone. */
const FIRST_FILES = 4;
const FIRST_RUN_MS = 3_600_000;
/** Tests that take this much longer than without the mutant count as hung. */
const HUNG = { factor: 5, marginMs: 60_000 };

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    count: { type: 'string', default: '500' },
    seed: { type: 'string', default: '1' },
    folders: { type: 'string', default: FOLDERS.join() },
  },
});
const read = (file: string): string => readFileSync(file, 'utf8');

/** Each folder gets the same share, so that a small one has a figure too. */
function drawMutants(folders: readonly string[], count: number, seed: number): readonly Mutant[] {
  return folders.flatMap((folder) => {
    const names = readdirSync(join('src', folder), { recursive: true, encoding: 'utf8' }).sort();
    const files = names.flatMap((name) => (name.endsWith('.ts') ? join('src', folder, name) : []));
    const all = files.flatMap((file) => mutantsOf(file, read(file)));
    return new Draw(seed, folder).shuffled(all).slice(0, Math.ceil(count / folders.length));
  });
}

async function runWithProbes(mutants: readonly Mutant[]): Promise<readonly TestFile[]> {
  const sources = [...new Set(mutants.map(({ file }) => file))].map((file) => {
    const own = [...mutants.entries()].filter(([, mutant]) => mutant.file === file);
    return [resolve(file), withProbes(read(file), new Map(own))];
  });
  const files = await runTests(Object.fromEntries(sources), positionals, FIRST_RUN_MS);
  const failed = files?.flatMap(({ name, hasFailed }) => (hasFailed ? name : [])) ?? [];
  if (files === null || failed.length > 0)
    throw new Error(`the tests fail even without a mutant, so run \`npm test -- unit\` first. ${failed.join(' ')}`);
  return files;
}

/** Returns what has noticed the mutant; null: nothing. */
async function findKiller(mutant: Mutant, folder: string, tests: readonly TestFile[]): Promise<string | null> {
  const isNear = ({ name }: TestFile): number => Number(name.startsWith(resolve('test', folder)));
  const ordered = tests.toSorted((a, b) => isNear(b) - isNear(a) || a.tookMs - b.tookMs);
  const sources = { [resolve(mutant.file)]: withMutant(read(mutant.file), mutant) };
  for (let from = 0, to = FIRST_FILES; from < ordered.length; from = to, to *= FIRST_FILES) {
    const some = ordered.slice(from, to);
    const timeoutMs = HUNG.marginMs + HUNG.factor * some.reduce((sum, { tookMs }) => sum + tookMs, 0);
    const files = await runTests(sources, ['--bail=1', ...some.map(({ name }) => name)], timeoutMs);
    if (files === null) return 'a hang or a crash';
    const failed = files.find(({ hasFailed }) => hasFailed);
    if (failed !== undefined) return relative('.', failed.name);
  }
  return null;
}

for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(130));
const folders = values.folders.split(',');
const mutants = drawMutants(folders, positiveInteger('--count', values.count), positiveInteger('--seed', values.seed));
console.log(`finding the tests that reach ${mutants.length} mutants`);
const tests = await runWithProbes(mutants);
const summary: string[] = [];
for (const folder of folders) {
  const own = [...mutants.entries()].filter(([, { file }]) => file.startsWith(join('src', folder, '/')));
  let killed = 0;
  for (const [number, mutant] of own) {
    const reaching = tests.filter(({ reached }) => reached.includes(number));
    const killer = await findKiller(mutant, folder, reaching);
    if (killer !== null) killed++;
    const verdict = killer === null ? `SURVIVED ${reaching.length} files` : `killed by ${killer}`;
    console.log(`${verdict}: ${mutantText(read(mutant.file), mutant)}`);
  }
  summary.push(`${folder}: ${killed} of ${own.length} killed`);
}
console.log(`\n${summary.join('\n')}`);
