/**
 * `node dist-test/test/sim/rolling-migration/main.js [seeds] [first]`: runs plans, and counts what they have reached.
 *
 * `--trace` prints steps and changes of role, `--messages` also Kafka's requests and responses. `--bail` stops at the
 * first broken invariant. `--back` runs rolling hand-backs.
 */
import { parseArgs } from 'node:util';
import { Counters } from '../counters.ts';
import { drawPlan } from './plan.ts';
import { reportOf } from './report.ts';
import { runHandBack } from './run-hand-back.ts';
import { runMigration } from './run-migration.ts';

const flag = { type: 'boolean', default: false } as const;
const { values, positionals } = parseArgs({
  options: { trace: flag, messages: flag, bail: flag, back: flag },
  allowPositionals: true,
});
const [seeds = 200, first = 1] = positionals.map(Number);
const write = (line: string): void => void process.stdout.write(`${line}\n`);
const tracing = values.trace || values.messages ? { write, messages: values.messages } : null;
const counters = new Counters();
for (let seed = first; seed < first + seeds; seed++) {
  const world = values.back ? await runHandBack(seed, tracing) : runMigration(drawPlan(seed), tracing);
  counters.merge(world.counters);
  counters.add('plans');
  const report = reportOf(world);
  if (report === null) continue;
  process.exitCode = 1;
  write(report);
  if (values.bail) break;
}
const counted = counters.entries().filter(([name]) => !name.startsWith('net.'));
write(counted.map(([name, count]) => `${name} ${count}`).join(', '));
