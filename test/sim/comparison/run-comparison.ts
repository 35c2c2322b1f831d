/** Runs one plan twice, with the watch for sick brokers on and off, and compares the runs. */
import { assert } from '../../../src/base/assert.ts';
import type { Violation } from '../oracles/oracle.ts';
import { type ObservedRun, observeRun } from './observed-run.ts';
import type { ComparisonPlan } from './plan.ts';
import { addCosts } from './sums.ts';
import { compareRuns, longerWaits } from './verdict.ts';

export interface Comparison {
  readonly on: ObservedRun;
  readonly off: ObservedRun;
  /** Those within each run, and then those of the comparison. */
  readonly violations: readonly Violation[];
}

/** `print` gets the lines of a trace. The counters of the run with the watch also have the violations and the costs. */
export function runComparison(plan: ComparisonPlan, print: (line: string) => void = () => {}): Comparison {
  const off = observeRun(plan, 'off', (line) => print(`off ${line}`));
  const on = observeRun(plan, 'on', (line) => print(`on  ${line}`));
  assert(on.start === off.start, `the runs begin in different states:\n${on.start}\n${off.start}`);
  assert(on.world.committed.view.partitions.size === plan.topics.length * plan.nodes.length, 'a topic is missing');
  const violations = [
    ...[on, off].flatMap(({ world }) => world.violation ?? []),
    ...compareRuns(on, off, plan.incidents.length),
  ];
  addCosts(on.world.counters, on, off, plan.incidents.length);
  if (plan.incidents.length === 1 && longerWaits(on, off).length > 0)
    on.world.counters.add('single.seedsWithLongerWait');
  for (const { kind } of plan.incidents) on.world.counters.add(`incident.${kind}`);
  for (const { oracle } of violations) on.world.counters.add(`violation.${oracle}`);
  return { on, off, violations };
}
