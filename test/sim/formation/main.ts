/**
 * `node dist-test/test/sim/formation/main.js [seeds] [first]`: runs many plans, and counts how often each event
 * occurred.
 */
import { Counters } from '../counters.ts';
import { drawPlan } from './plan.ts';
import { runFormation } from './run-formation.ts';

/** Minimum in a hundred plans. Otherwise the runs test less than they seem to. */
const MIN_COVERAGE: Readonly<Record<string, number>> = {
  'emptied.none': 3,
  'emptied.minority': 20,
  'emptied.majority': 25,
  'emptied.all': 2,
  'emptied.sameDirectoryIds': 1,
  'end.standstill': 8,
  'end.anewBesideTheLog': 8,
  'end.again': 2,
};

const [seeds = 200, first = 1] = process.argv.slice(2).map(Number);
const counters = new Counters();
let events = 0;
for (let seed = first; seed < first + seeds; seed++) {
  const world = runFormation(drawPlan(seed));
  counters.merge(world.counters);
  events += world.timeline.trace.count;
  const { violation } = world;
  if (violation === null) continue;
  process.exitCode = 1;
  process.stdout.write(
    `seed ${seed}: ${violation.oracle}: ${violation.invariant}: ${violation.message}\n${JSON.stringify(world.plan)}\n`,
  );
}
const counted = [...counters.entries()].filter(([name]) => /^(emptied|end)\./.test(name));
process.stdout.write(
  `${seeds} plans, ${events} events; ${counted.map(([name, count]) => `${name} ${count}`).join(', ')}\n`,
);
for (const [name, min] of Object.entries(MIN_COVERAGE)) {
  if (seeds < 100 || counters.get(name) >= (min * seeds) / 100) continue;
  process.exitCode = 1;
  process.stdout.write(`FAILED  ${name}: ${counters.get(name)} times, at least ${(min * seeds) / 100} wanted\n`);
}
