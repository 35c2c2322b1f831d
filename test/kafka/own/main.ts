/**
 * `npm test -- kafka-own`: Apache Kafka's own integration tests, with a Quorate process in place of each controller.
 * The exit code is 1 if a test fails on Quorate's controllers but passes on Kafka's, and differences.ts has no reason
 * for it.
 *
 * `-- CLASS` or `-- 'CLASS#METHODS'` (a regular expression) runs these tests only, `-- --short` the nightly ones.
 * Without either it runs every class that starts a cluster. `--both` runs all of them on Kafka's controllers too, not
 * only those that fail on Quorate's.
 */
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { checkReasons, reasonOf } from './differences.ts';
import { ownTests } from './own-tests.ts';
import { type Controllers, classOf, type Result, runTests } from './run-tests.ts';
import { SHORT_LIST } from './short-list.ts';

const OUT = join('dist-test', 'kafka-own');

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { short: { type: 'boolean', default: false }, both: { type: 'boolean', default: false } },
});
const problem = kafkaProblem();
if (problem !== null) throw new Error(problem);
checkReasons();
rmSync(OUT, { recursive: true, force: true });
mkdirSync(OUT, { recursive: true });
const program = await ownTests(OUT);
const wanted = values.short ? SHORT_LIST : positionals.length > 0 ? positionals : program.classes();

const quorate = await run('quorate', wanted);
const failed = quorate.filter(({ state }) => state === 'failed');
const unclear = failed.filter((result) => reasonOf(result) === null);
const kafka = await run('kafka', values.both ? wanted : [...new Set(unclear.map(({ test }) => withoutNumber(test)))]);
const failsOnKafka = new Set(kafka.filter(({ state }) => state !== 'passed').map(({ test }) => test));

const unexplained = unclear.filter(({ test }) => !failsOnKafka.has(test));
for (const result of failed) {
  const { test, message, where } = result;
  const why =
    reasonOf(result) ?? (failsOnKafka.has(test) ? "fails on Kafka's controllers too" : 'nobody knows why yet');
  console.log(`\n${test}: ${why}`);
  if (unexplained.includes(result)) console.log(`  ${message?.slice(0, 900)}\n  ${where?.join('\n  ')}`);
}
printClasses();
const passed = quorate.filter(({ state }) => state === 'passed').length;
const skipped = quorate.length - passed - unexplained.length;
console.log(`\n${passed} passed, ${unexplained.length} failed, ${skipped} skipped`);
process.exitCode = unexplained.length > 0 || passed === 0 ? 1 : 0;

async function run(controllers: Controllers, tests: readonly string[]): Promise<readonly Result[]> {
  if (tests.length === 0) return [];
  const folder = join(OUT, controllers);
  mkdirSync(join(folder, 'tmp'), { recursive: true });
  console.log(`\nOn ${controllers === 'kafka' ? "Kafka's" : "Quorate's"} controllers:`);
  const results = await runTests(program, controllers, tests, folder, ({ test, state, ms }) =>
    console.log(`${state.padEnd(8)}${(ms / 1000).toFixed(1).padStart(6)} s  ${test}`),
  );
  rmSync(join(folder, 'tmp'), { recursive: true, force: true });
  return results;
}

/** Prints for each class how many tests pass on each kind of controller. */
function printClasses(): void {
  const count = (results: readonly Result[], name: string): string => {
    const own = results.filter(({ test }) => classOf(test) === name && !withoutNumber(test).endsWith('#'));
    return own.length === 0 ? '' : `${own.filter(({ state }) => state === 'passed').length} of ${own.length}`;
  };
  console.log("\n| class | Quorate's controllers | only the words differ | Kafka's controllers |\n|---|---|---|---|");
  for (const name of new Set(quorate.map(({ test }) => classOf(test)))) {
    const worded = quorate.filter((one) => classOf(one.test) === name && one.wording.length > 0).length;
    console.log(`| ${name} | ${count(quorate, name)} | ${worded || ''} | ${count(kafka, name)} |`);
  }
}

/** Removes the number of the run, which methods have that run several times. */
function withoutNumber(test: string): string {
  return test.replace(/ \[\d+\].*/, '');
}
