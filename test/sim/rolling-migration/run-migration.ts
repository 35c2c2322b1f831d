/** Runs one plan: Kafka's start, the steps, the healing, and the rest of the migration. */
import { describeState } from '../../metadata/describe-state.ts';
import { uniform } from '../world/random-streams.ts';
import { violation } from './ledger.ts';
import type { Machine } from './machine.ts';
import { MigrationWorld, type Tracing } from './migration-world.ts';
import { cut, perform, runCommand } from './operator.ts';
import type { Plan } from './plan.ts';

/** A stand-in waits ten seconds for a Kafka voter that cannot win. Elections and snapshots follow. */
const SETTLE_MS = 60_000;

export function runMigration(plan: Plan, tracing: Tracing | null = null): MigrationWorld {
  const world = new MigrationWorld(plan, tracing);
  const random = world.streams.stream('client');
  const write = (): void => {
    world.write();
    world.timeline.after(uniform(random, 0, 2 * plan.writeMs), 'write', 0, write);
  };
  if (plan.absent !== null) cut(world, plan.absent.node, { peer: null, ways: 'both', forMs: plan.absent.forMs });
  for (const machine of world.machines) machine.start();
  write();
  world.play(SETTLE_MS, () => world.ledger.committed.size > 0);
  for (const step of plan.steps) {
    world.play(step.afterMs);
    if (step.writeMs !== null) {
      world.write();
      world.play(step.writeMs);
    }
    if (world.violation === null) perform(world, step);
  }
  world.play(uniform(random, 2_000, 6_000));
  heal(world);
  if (plan.order !== null) finish(world, plan.order);
  return world;
}

export function heal(world: MigrationWorld): void {
  if (world.violation !== null) return;
  world.note(0, 'HEALING');
  world.links.healAll();
  for (const machine of world.machines) {
    machine.arm(null);
    machine.sealsAfter = null;
    machine.start();
  }
  settle(world);
  if (!world.ledger.isTakenOver) return;
  world.counters.add('takeOver.underFaults');
  if (world.controllers.some(({ kafka }) => kafka !== null)) world.counters.add('kafka.leftOver');
}

/** Adopts the nodes that still run Kafka, one after the other. */
export function finish(world: MigrationWorld, order: readonly number[]): void {
  const stop = { isOrderly: true, power: null, downMs: 500 };
  for (const machine of order.map((id) => world.machine(id))) {
    if (world.violation !== null || machine.kafka === null) continue;
    world.note(machine.id, 'FINISHING');
    runCommand(world, machine, { kind: 'adopt --rolling', stop, interrupted: null });
    world.play(SETTLE_MS, () => machine.server !== null);
    settle(world);
  }
  if (world.violation !== null) return;
  if (world.play(SETTLE_MS, () => disagreement(world) === null)) world.counters.add('takeOver.complete');
  else world.violation ??= violation('J7', disagreement(world) ?? 'the controllers agree too late');
}

/** Waits until a new topic is committed, and has reached every process. */
export function settle(world: MigrationWorld): void {
  const { committed, shown } = world.ledger;
  const count = committed.size;
  const problem = (): string | null => {
    const newest = [...committed.keys()][count];
    const [leader, ...others] = world.leaders;
    if (leader === undefined || others.length > 0) return `${world.leaders.length} controllers lead`;
    if (newest === undefined) return 'nothing is committed';
    const lagging = world.machines.find((machine) => !hasTopic(machine, newest, leader, world.plan.isCombined));
    return lagging === undefined ? null : `${lagging.id} lacks ${newest}`;
  };
  if (!world.play(SETTLE_MS, () => problem() === null))
    world.violation ??= violation('J7', problem() ?? 'it is too late');
  const [leader] = world.leaders;
  const lost = leader && [...shown, ...committed.keys()].find((name) => !holds(leader, name));
  if (lost !== undefined && world.violation === null)
    world.violation = violation(committed.has(lost) ? 'J1' : 'J5', `${lost} was shown, but the leader lacks it`);
}

function holds({ kafka, server }: Machine, name: string): boolean {
  return kafka?.image.topics.includes(name) ?? server?.state?.topics.byName(name) !== undefined;
}

/** While Kafka leads, a node that has sealed too early waits, and so does its broker. */
function hasTopic(machine: Machine, name: string, leader: Machine, isCombined: boolean): boolean {
  if (leader.kafka !== null && machine.server?.driver) return true;
  const isBrokerBehind = isCombined && machine.server !== null && !machine.server.broker?.image.topics.includes(name);
  return holds(machine, name) && !isBrokerBehind;
}

/** null: all nodes are voters of Quorate, and have the same state. */
function disagreement({ controllers }: MigrationWorld): string | null {
  const states = new Set<string>();
  for (const { id, server } of controllers) {
    const { raft, state } = server?.driver?.inspect() ?? {};
    if (state === undefined || (raft?.role !== 'leader' && raft?.role !== 'follower') || !raft.isVoter)
      return `${id} is not a voter of Quorate`;
    states.add(JSON.stringify(describeState(state)));
  }
  return states.size === 1 ? null : 'the states of the controllers differ';
}
