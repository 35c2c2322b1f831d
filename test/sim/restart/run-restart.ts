/** Runs one plan: an operator starts a rolling restart, faults strike, and the job must end with a whole cluster. */
import { demotionOf, isDemoted, isUnproven } from '../../../src/metadata/demotions.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';
import { FIRST_FAULT_MS } from '../sickness/plan.ts';
import { LOOK_MS, RETURN_MS, schedulePlan, whyNotWhole } from '../sickness/run-sickness.ts';
import { MISTAKES, type RestartPlan } from './plan.ts';
import { RestartWorld } from './restart-world.ts';

const OPERATOR_MS = 500;

/** `print` gets the lines of a trace. */
export async function runRestart(plan: RestartPlan, print: (line: string) => void = () => {}): Promise<RestartWorld> {
  const world = new RestartWorld(plan, print);
  const { cluster, invariants } = world;
  let mendedMs = schedulePlan(cluster);
  for (let nowMs = LOOK_MS; world.violation === null; nowMs += LOOK_MS) {
    await world.playUntil(nowMs);
    cluster.invariants.checkService();
    invariants.look();
    // The invariants learn from the reply which brokers are sidelined.
    if (nowMs % OPERATOR_MS === 0) cluster.machines.operate({ kind: 'DescribeBrokers', brokerIds: null });
    const command = nowMs >= FIRST_FAULT_MS && nowMs % OPERATOR_MS === 0 ? nextCommand(world) : null;
    if (command !== null) cluster.machines.operate(command);
    const { job } = world;
    if (job?.state === 'FAILED' && !world.isCorrected && MISTAKES.some((kind) => kind === plan.obstacle.kind)) {
      invariants.checkEnd(job);
      cluster.counters.add(`restart.${plan.obstacle.kind}`);
      world.isCorrected = true;
      mendedMs = Math.max(mendedMs, nowMs);
    }
    const isOver = !isJobWanted(world) && job?.state !== 'RUNNING';
    const problem = isOver ? (whyStillDemoted(world) ?? whyNotWhole(cluster)) : `the job is ${JSON.stringify(job)}`;
    if (problem !== null && nowMs > mendedMs + RETURN_MS.otherwise) invariants.fail('U7', problem);
    if (job === null || problem !== null || nowMs < mendedMs) continue;
    cluster.counters.add(`restart.${job.state}`);
    invariants.checkEnd(job);
    break;
  }
  return world;
}

function whyStillDemoted({ plan, cluster }: RestartWorld): string | null {
  const id = plan.nodes.find((each) => isUnproven(demotionOf(cluster.committed.state, each)));
  return id === undefined ? null : `broker ${id} is still demoted`;
}

function isJobWanted({ job, isCorrected }: RestartWorld): boolean {
  return job === null || (isCorrected && job.restartId === 1);
}

/** The operator repeats a command until its effect is committed. */
function nextCommand(world: RestartWorld): Command | null {
  const { plan, job, cluster } = world;
  const { demotedNodes, obstacle, racks } = plan;
  if (!isJobWanted(world)) {
    const cancels = obstacle.kind === 'cancellation' && cluster.timeline.nowMs > FIRST_FAULT_MS + obstacle.afterMs;
    return cancels && job?.state === 'RUNNING' ? { kind: 'CancelRestart', validateOnly: false } : null;
  }
  if (demotedNodes.some((id) => !isDemoted(cluster.committed.state, id)))
    return { kind: 'DemoteBrokers', brokerIds: demotedNodes, reason: '', force: true, validateOnly: false };
  const terms = { acceptsAllTopics: false, acceptedTopics: ['single'], assumedMinimum: 1 };
  // At times the operator tries to leave out the node that has failed.
  const skips = cluster.timeline.nowMs % (2 * OPERATOR_MS) === 0;
  const nodeIds = skips ? plan.nodes.filter((id) => !isUnproven(demotionOf(cluster.committed.state, id))) : [];
  return { kind: 'StartRestart', nodeIds, byRack: racks > 0, terms, checksAgain: false, validateOnly: false };
}
