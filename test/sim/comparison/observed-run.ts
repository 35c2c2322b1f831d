/** Runs a plan once, with the watch for sick brokers on or off, and notes what applications and operators would see. */
import { describePartition } from '../sickness/committed.ts';
import { HeldClients } from '../sickness/held-clients.ts';
import type { Outcome } from '../sickness/messages.ts';
import { FIRST_FAULT_MS } from '../sickness/plan.ts';
import { DESCRIBE_MS, describeSick, LOOK_MS, schedulePlan } from '../sickness/run-sickness.ts';
import { serviceOf } from '../sickness/service.ts';
import { SicknessWorld } from '../sickness/sickness-world.ts';
import type { ComparisonPlan } from './plan.ts';

/** When the planned controller is made the active one. A hand-over fails if that controller is behind for a moment. */
const HAND_OVERS_MS = [5_600, 5_950, 6_300, 6_650, 7_000, 7_350, 7_700];
/** A run goes on after the last mend until the cluster is whole, but at least and at most for this long. */
const AFTER_MEND_MS = { min: 12_000, max: 150_000 };
/** The logs have messages before the first fault. */
const FIRST_MESSAGE_MS = 9_000;
/** For the last election, and for the producers to find the new leaders. */
const RETURN_MS = 1_500;

/** A node notices that it is isolated at most this much later than the controller. */
const SEND_AWAY_MS = 1_500;

/** A time in which a partition took no write with acks=all. */
export interface Wait {
  readonly fromMs: number;
  readonly forMs: number;
  /** The part of it in which the leader was back, but its load balancer had not noticed that yet. */
  readonly balancerMs: number;
}

export interface ObservedRun extends Pick<Observations, 'waits' | 'removals' | 'leaderless' | 'heldEarlyIds'> {
  readonly world: SicknessWorld;
  /** The active controller and all partitions, just before the first fault may begin. */
  readonly start: string;
  /** What was still wrong at the end; null: nothing. */
  readonly leftOver: string | null;
  /** By partition, after all leaderships have returned. */
  readonly outcomes: ReadonlyMap<string, Outcome>;
}

class Observations {
  /** The longest one of each partition that has waited. */
  readonly waits: Map<string, Wait> = new Map();
  /** By broker: how often it was taken out of service, by a fencing or by a lock-out of its clients. */
  readonly removals: Map<number, number> = new Map();
  /** The partitions that had no leader at some time. */
  readonly leaderless: Set<string> = new Set();
  /** The brokers that were fenced early, did not know it, and kept their clients for more than a moment. */
  readonly heldEarlyIds: Set<number> = new Set();
  /** By broker: the last moment at which that was not so. */
  readonly #notHeldMs = new Map<number, number>();
  readonly #present = new Map<string, Wait>();
  readonly #removed = new Set<number>();
  readonly #clients = new HeldClients();

  look(world: SicknessWorld, nowMs: number): void {
    const { partitions, brokers } = world.committed.view;
    for (const [name, partition] of partitions) {
      if (partition.leader < 0) this.leaderless.add(name);
      if (!this.#clients.areHeld(world, partition) && serviceOf(world, partition) !== 'none') {
        this.#present.delete(name);
        continue;
      }
      const { fromMs = nowMs - LOOK_MS, balancerMs = 0 } = this.#present.get(name) ?? {};
      const isBalancerLate =
        brokers.get(partition.leader)?.fenced === false && world.balancers.hasDropped(partition.leader);
      const wait = { fromMs, forMs: nowMs - fromMs, balancerMs: balancerMs + (isBalancerLate ? LOOK_MS : 0) };
      this.#present.set(name, wait);
      if (wait.forMs > (this.waits.get(name)?.forMs ?? 0)) this.waits.set(name, wait);
    }
    for (const [id, { fenced }] of brokers) {
      const isRemoved = fenced || world.brokers.get(id)?.isLockedOut === true;
      if (isRemoved && !this.#removed.has(id)) this.removals.set(id, (this.removals.get(id) ?? 0) + 1);
      if (isRemoved) this.#removed.add(id);
      else this.#removed.delete(id);
      if (!fenced || !holdsClientsEarly(world, id)) this.#notHeldMs.set(id, nowMs);
      else if (nowMs - (this.#notHeldMs.get(id) ?? nowMs) > SEND_AWAY_MS) this.heldEarlyIds.add(id);
    }
  }
}

function holdsClientsEarly({ brokers, invariants }: SicknessWorld, id: number): boolean {
  const broker = brokers.get(id);
  const isUnaware = broker?.responds === true && broker.view.brokers.get(id)?.fenced === false;
  return isUnaware && !broker.isLockedOut && !invariants.hasSessionEnded(id);
}

export function observeRun(plan: ComparisonPlan, mode: 'on' | 'off', print: (line: string) => void): ObservedRun {
  const world = new SicknessWorld({ ...plan, mode, faults: plan.incidents.flatMap(({ faults }) => faults) }, print);
  const { timeline, committed } = world;
  world.machines.setSpeeds();
  const mendedMs = schedulePlan(world);
  for (const atMs of HAND_OVERS_MS) timeline.at(atMs, 'hand-over', 0, () => handOver(world, plan.site.firstActive));
  produceBetween(world, FIRST_MESSAGE_MS, FIRST_FAULT_MS - LOOK_MS);
  const start = [
    `controller ${world.active?.id}`,
    ...[...committed.view.partitions.values()].map(describePartition),
  ].join('; ');
  const seen = new Observations();
  let sick: string | null = null;
  for (let nowMs = FIRST_FAULT_MS; ; nowMs += LOOK_MS) {
    playUntil(world, nowMs);
    world.balancers.checkReadiness();
    world.messages.produce();
    world.transactions.step();
    world.invariants.checkService();
    seen.look(world, nowMs);
    if (nowMs % DESCRIBE_MS === 0)
      describeSick(world, (found) => {
        sick = found;
      });
    if (nowMs < mendedMs + AFTER_MEND_MS.min) continue;
    const leftOver = whatIsWrong(world) ?? sick;
    if (leftOver !== null && nowMs < mendedMs + AFTER_MEND_MS.max) continue;
    const { waits, removals, leaderless, heldEarlyIds } = seen;
    // This stands for the regular election of preferred leaders, which is minutes away.
    world.machines.operate({ kind: 'ElectLeaders', electionType: 'PREFERRED', partitions: null });
    produceBetween(world, nowMs + LOOK_MS, nowMs + RETURN_MS);
    return { world, start, waits, removals, leaderless, heldEarlyIds, leftOver, outcomes: world.messages.outcomes() };
  }
}

function produceBetween(world: SicknessWorld, fromMs: number, toMs: number): void {
  for (let nowMs = fromMs; nowMs <= toMs; nowMs += LOOK_MS) {
    playUntil(world, nowMs);
    world.messages.produce();
  }
}

/** A broken invariant does not end the run, because the comparison needs all of it. */
function playUntil({ timeline }: SicknessWorld, untilMs: number): void {
  const end = timeline.at(untilMs, 'look', 0, () => {});
  while (timeline.step() !== end);
}

function handOver({ active }: SicknessWorld, to: number): void {
  if (active !== null && active.id !== to)
    active.process?.run(() => active.driver?.transferLeadership(to, false, () => {}));
}

/** Any replica may lead, because the regular election of preferred leaders is minutes away. */
function whatIsWrong(world: SicknessWorld): string | null {
  const { brokers, partitions } = world.committed.view;
  const fenced = world.plan.nodes.find((id) => brokers.get(id)?.fenced !== false);
  if (fenced !== undefined) return `broker ${fenced} is fenced`;
  const harmed = [...partitions.values()].find(
    (partition) => partition.isr.length < partition.replicas.length || serviceOf(world, partition) !== 'prompt',
  );
  return harmed === undefined ? null : `${describePartition(harmed)} is not whole`;
}
