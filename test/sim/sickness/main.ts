/**
 * `node dist-test/test/sim/sickness/main.js [seeds] [first] [--trace] [--bail]`: runs many plans, and counts what they
 * reach. `--bail` stops at the first broken invariant.
 */
import { parseArgs } from 'node:util';
import { Counters } from '../counters.ts';
import { drawPlan } from './plan.ts';
import { runSickness } from './run-sickness.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { trace: { type: 'boolean' }, bail: { type: 'boolean' } },
});
const [seeds = 100, first = 1] = positionals.map(Number);
const print = (line: string): void => void process.stdout.write(`${line}\n`);
const counters = new Counters();
for (let seed = first; seed < first + seeds; seed++) {
  const plan = drawPlan(seed);
  if (values.trace) print(JSON.stringify(plan));
  const world = runSickness(plan, values.trace ? print : undefined);
  counters.merge(world.counters);
  const { violation } = world.invariants;
  if (violation === null) continue;
  process.exitCode = 1;
  print(`seed ${seed}: ${violation.oracle} (${plan.story}): ${violation.invariant}: ${violation.message}`);
  if (values.bail) break;
}
for (const [name, count] of counters.entries()) print(`${name} ${count}`);
