/** Runs one plan: builds the cluster, injects the faults, and waits until every broker has returned. */
import { EARLY_FAILOVER_TOPICS } from '../../../src/base/brokers/early-gate.ts';
import { isFailure } from '../../../src/base/error.ts';
import { LOSSLESS_TOPICS } from '../../../src/base/lossless-topics.ts';
import { isDemoted } from '../../../src/metadata/demotions.ts';
import type { NewTopic } from '../../../src/schema/commands/commands.ts';
import { casesOf } from './clients.ts';
import { describePartition } from './committed.ts';
import { FIRST_FAULT_MS, hostsOf, type Plan } from './plan.ts';
import { serviceOf } from './service.ts';
import { SicknessWorld } from './sickness-world.ts';

const TOPICS_MS = 5_000;
export const LOOK_MS = 100;
export const DESCRIBE_MS = 500;
/** The longest time from the last mend until the cluster is whole. */
export const RETURN_MS = {
  /** A restart, and the wait of a broker that was sick once. */
  once: 40_000,
  /** Also the longer waits after relapses, and the regular election of preferred leaders. */
  otherwise: 700_000,
};

/** `print` gets the lines of a trace. */
export function runSickness(plan: Plan, print: (line: string) => void = () => {}): SicknessWorld {
  const world = new SicknessWorld(plan, print);
  const { invariants } = world;
  const mendedMs = schedulePlan(world);
  const deadlineMs = mendedMs + (plan.story === 'oneSick' ? RETURN_MS.once : RETURN_MS.otherwise);
  let sick: string | null = null;
  for (let nowMs = LOOK_MS; world.violation === null; nowMs += LOOK_MS) {
    playUntil(world, nowMs);
    world.messages.produce();
    world.transactions.step();
    invariants.checkService();
    if (nowMs % DESCRIBE_MS === 0)
      describeSick(world, (found) => {
        sick = found;
      });
    if (nowMs !== FIRST_FAULT_MS - LOOK_MS && nowMs < mendedMs + 3_000) continue;
    const problem = sick ?? whyNotWhole(world);
    if (problem === null && nowMs > mendedMs) break;
    if (problem !== null && (nowMs > deadlineMs || nowMs < FIRST_FAULT_MS)) invariants.fail('W8', problem);
  }
  return world;
}

/** Starts the nodes, and schedules the topics and the faults. Returns the time of the last mend. */
export function schedulePlan(world: SicknessWorld): number {
  const { plan, timeline, machines } = world;
  for (const name of casesOf(plan)) world.counters.add(name);
  for (const id of hostsOf(plan)) machines.startNode(id);
  timeline.at(TOPICS_MS, 'topics', 0, () => createTopics(world));
  for (const fault of plan.faults)
    timeline.at(fault.atMs, 'fault', fault.node, () => {
      world.trace(`✗ ${JSON.stringify(fault)}`);
      machines.inject(fault);
    });
  return Math.max(FIRST_FAULT_MS, ...plan.faults.map(({ atMs, durationMs }) => atMs + durationMs));
}

function playUntil(world: SicknessWorld, untilMs: number): void {
  const { timeline } = world;
  const end = timeline.at(untilMs, 'look', 0, () => {});
  while (world.violation === null && timeline.step() !== end);
}

function createTopics(world: SicknessWorld): void {
  const topics = world.plan.topics.map(({ name, replicationFactor, minIsr, isUnclean = false }): NewTopic => {
    const configs = [
      { name: 'min.insync.replicas', value: `${minIsr}` },
      { name: 'unclean.leader.election.enable', value: `${isUnclean}` },
    ];
    const assignments = world.plan.site?.replicas.map((all, partition) => ({
      partition,
      replicas: all.slice(0, replicationFactor),
    }));
    if (assignments !== undefined) return { name, partitions: -1, replicationFactor: -1, assignments, configs };
    return { name, partitions: world.plan.nodes.length, replicationFactor, assignments: null, configs };
  });
  world.submit(world.active?.id ?? 1, { kind: 'CreateTopics', topics, validateOnly: false }, () => {});
  const values = [
    { name: LOSSLESS_TOPICS, value: 'lossless-*' },
    ...(world.plan.earlyTopics.length > 0
      ? [{ name: EARLY_FAILOVER_TOPICS, value: world.plan.earlyTopics.join() }]
      : []),
  ];
  const configs = values.map((config) => ({ ...config, operation: 'SET' }) as const);
  const resources = [{ resourceType: 'BROKER', resourceName: '', configs }] as const;
  world.submit(world.active?.id ?? 1, { kind: 'IncrementalAlterConfigs', resources, validateOnly: false }, () => {});
}

/** Calls `done` if the active controller replies: with a text about a sick broker, or with null. */
export function describeSick(world: SicknessWorld, done: (sick: string | null) => void): void {
  world.submit(world.active?.id ?? 1, { kind: 'DescribeBrokers', brokerIds: null }, (result) => {
    if (result.kind !== 'reply' || result.reply.kind !== 'DescribeBrokers') return;
    const sick = result.reply.brokers.flatMap((broker) =>
      isFailure(broker) || broker.sickness === undefined ? [] : `broker ${broker.brokerId} is ${broker.sickness.stage}`,
    );
    done(sick[0] ?? null);
  });
}

export function whyNotWhole(world: SicknessWorld): string | null {
  const { view, state } = world.committed;
  const fenced = world.plan.nodes.find((id) => view.brokers.get(id)?.fenced !== false);
  if (fenced !== undefined) return `broker ${fenced} is fenced`;
  if (view.partitions.size < world.plan.topics.length * world.plan.nodes.length) return 'a topic is missing';
  for (const partition of view.partitions.values()) {
    const { replicas, isr, leader } = partition;
    const [preferred = -1] = replicas;
    const isWhole = isr.length === replicas.length && (leader === preferred || isDemoted(state, preferred));
    if (!isWhole || serviceOf(world, partition) !== 'prompt') return `${describePartition(partition)} is not whole`;
  }
  return null;
}
