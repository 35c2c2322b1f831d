/** The profiles that have a world of their own, behind one interface. They draw a plan instead of a scenario. */

import { drawPlan as drawAccess } from './access/plan.ts';
import { runAccess } from './access/run-access.ts';
import type { SeparateProfile } from './cli/profiles.ts';
import { drawPlan as drawComparison } from './comparison/plan.ts';
import { runComparison } from './comparison/run-comparison.ts';
import type { Counters } from './counters.ts';
import { drawPlan as drawDisks } from './disks/plan.ts';
import { DisksRun } from './disks/run-disks.ts';
import { drawPlan as drawForgetting } from './forgetting/plan.ts';
import { runForgetting } from './forgetting/run-forgetting.ts';
import { drawPlan as drawFormation } from './formation/plan.ts';
import { runFormation } from './formation/run-formation.ts';
import { drawPlan as drawKept } from './kept/plan.ts';
import { runKept } from './kept/run-kept.ts';
import type { Violation } from './oracles/oracle.ts';
import { drawPlan as drawRestart } from './restart/plan.ts';
import { runRestart } from './restart/run-restart.ts';
import type { MigrationWorld, Tracing } from './rolling-migration/migration-world.ts';
import { drawPlan as drawMigration } from './rolling-migration/plan.ts';
import { reportOf } from './rolling-migration/report.ts';
import { runHandBack } from './rolling-migration/run-hand-back.ts';
import { runMigration } from './rolling-migration/run-migration.ts';
import { drawPlan as drawSickness, type Plan } from './sickness/plan.ts';
import { runSickness } from './sickness/run-sickness.ts';
import { describePlan as describeZones, drawPlan as drawZones } from './zones/plan.ts';
import { runZones } from './zones/run-zones.ts';

export interface SeparateRun {
  readonly world: { readonly counters: Counters; readonly timeline: MigrationWorld['timeline'] };
  /** null: the run has kept all invariants. */
  readonly violation: Violation | null;
  readonly report: string | null;
  /** All that the run has broken, if it goes on after the first violation. */
  readonly violations?: readonly Violation[];
}

/** Decides whether a fault, a step or a topic stays in the plan. A seed always offers its parts in the same order. */
export type KeepPart = (part: object) => boolean;

export type SeparateWorld = (seed: number, keep: KeepPart, tracing: Tracing | null) => Promise<SeparateRun>;

export const SEPARATE_WORLDS: Readonly<Record<SeparateProfile, SeparateWorld>> = {
  async sickness(seed, keep, tracing) {
    const plan = reduced(drawSickness(seed), keep);
    tracing?.write(JSON.stringify(plan));
    const world = runSickness(plan, tracing?.write);
    return runOf(seed, plan.story, world, world.violation);
  },
  async comparison(seed, keep, tracing) {
    const drawn = drawComparison(seed);
    const topics = drawn.topics.filter((topic, at) => at === 0 || keep(topic));
    const plan = { ...drawn, topics, incidents: drawn.incidents.filter(keep) };
    tracing?.write(JSON.stringify(plan));
    const { on, violations } = runComparison(plan, tracing?.write);
    const story = plan.incidents.map(({ kind }) => kind).join(', ');
    return { ...runOf(seed, story, on.world, violations[0] ?? null), violations };
  },
  async zones(seed, keep, tracing) {
    const drawn = drawZones(seed);
    const plan = { ...drawn, topics: drawn.topics.filter((topic, at) => at === 0 || keep(topic)) };
    tracing?.write(JSON.stringify(plan));
    const { on, violations } = runZones(plan, tracing?.write);
    return { ...runOf(seed, describeZones(plan), on.world, violations[0] ?? null), violations };
  },
  async restart(seed, keep, tracing) {
    const plan = reduced(drawRestart(seed), keep);
    tracing?.write(JSON.stringify(plan));
    const { cluster, violation } = await runRestart(plan, tracing?.write);
    return runOf(seed, `obstacle: ${plan.obstacle.kind}`, cluster, violation);
  },
  async 'rolling-migration'(seed, keep, tracing) {
    const plan = drawMigration(seed);
    return migrationRunOf(runMigration({ ...plan, steps: plan.steps.filter(keep) }, tracing));
  },
  async 'hand-back'(seed, keep, tracing) {
    return migrationRunOf(await runHandBack(seed, tracing, true, keep));
  },
  async formation(seed, keep, tracing) {
    const drawn = drawFormation(seed);
    const plan = { ...drawn, emptied: drawn.emptied.filter((node) => keep({ kind: 'lostDisk', node })) };
    tracing?.write(JSON.stringify(plan));
    const world = runFormation(plan);
    return runOf(seed, `${plan.voters} voters`, world, world.violation);
  },
  async forgetting(seed, keep, tracing) {
    const drawn = drawForgetting(seed);
    const plan = { ...drawn, faults: drawn.faults.filter(keep) };
    tracing?.write(JSON.stringify(plan));
    const world = runForgetting(plan, tracing?.write);
    return runOf(seed, `${plan.voters} voters`, world, world.violation);
  },
  async disks(seed, keep, tracing) {
    const drawn = drawDisks(seed);
    const plan = { ...drawn, faults: drawn.faults.filter(keep) };
    tracing?.write(JSON.stringify(plan));
    const world = new DisksRun(plan, tracing?.write).run();
    return runOf(seed, plan.faults.map(({ kind }) => kind).join(', ') || 'no fault', world, world.violation);
  },
  async kept(seed, keep, tracing) {
    const drawn = drawKept(seed);
    const plan = { ...drawn, faults: drawn.faults.filter(keep) };
    tracing?.write(JSON.stringify(plan));
    const world = runKept(plan, tracing?.write);
    return runOf(seed, `${plan.jobs.length} jobs`, world, world.violation);
  },
  async access(seed, keep, tracing) {
    const drawn = drawAccess(seed);
    const plan = { ...drawn, faults: drawn.faults.filter(keep) };
    tracing?.write(JSON.stringify(plan));
    const world = runAccess(plan, tracing?.write);
    return runOf(seed, `${plan.voters} voters`, world, world.violation);
  },
};

/** The first topic stays. So does the fault that makes a story, because the story's invariants assume it. */
function reduced<P extends Plan>(plan: P, keep: KeepPart): P {
  const isSeries = ['hiccups', 'pause', 'chaos', 'slowControllers'].includes(plan.story);
  return {
    ...plan,
    faults: plan.faults.filter((fault, at) => (at === 0 && !isSeries) || keep(fault)),
    topics: plan.topics.filter((topic, at) => at === 0 || keep(topic)),
  };
}

function runOf(seed: number, story: string, world: SeparateRun['world'], violation: Violation | null): SeparateRun {
  const report =
    violation && `seed ${seed}: ${violation.oracle} (${story}): ${violation.invariant}: ${violation.message}`;
  return { world, violation, report };
}

function migrationRunOf(world: MigrationWorld): SeparateRun {
  return { world, violation: world.violation, report: reportOf(world) };
}
