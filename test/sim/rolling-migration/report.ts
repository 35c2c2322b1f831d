import type { MigrationWorld } from './migration-world.ts';

/** The broken invariant, the cluster, and the state of each machine; null: the run has kept all invariants. */
export function reportOf({ violation, plan, timeline, machines }: MigrationWorld): string | null {
  if (violation === null) return null;
  const { steps, ...cluster } = plan;
  return [
    `seed ${plan.seed}: ${violation.oracle}: ${violation.message}`,
    `invariant: ${violation.invariant}`,
    `at ${Math.round(timeline.nowMs)} ms of ${JSON.stringify(cluster)}`,
    ...machines.map((machine) => machine.describe()),
  ].join('\n  ');
}
