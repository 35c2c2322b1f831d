/**
 * Runs one plan, and checks these invariants when the cluster is quiet:
 *
 * - F1: every leader has everything that was acknowledged (ledger.ts).
 * - F2: no message from another controller ends a controller.
 * - F3: with a majority of the disks there is one leader, and everybody follows it.
 * - F4: controllers with the old log keep it unchanged, even if a new log is started beside it.
 * - F5: controllers that find no leader log why, and what to do.
 */
import type { NodeId } from '../../../src/base/ids.ts';
import { Violation } from '../oracles/oracle.ts';
import { FormationWorld } from './formation-world.ts';
import { type Plan, WAIT_MS } from './plan.ts';

/** How often a broker registers. */
const REGISTER_MS = 150;
/** Within this time, a quorum that can elect a leader must have one, and all controllers must have its records. */
const QUIET_MS = 3_000;

export function runFormation(plan: Plan): FormationWorld {
  const world = new FormationWorld(plan);
  for (const [index, ms] of plan.firstStartsMs.entries())
    world.timeline.at(ms, 'start', index + 1, () => world.node(index + 1).start());
  world.timeline.at(0, 'register', 0, () => registerOn(world));
  play(world, Math.max(...plan.firstStartsMs) + WAIT_MS + QUIET_MS);
  for (let lost = 0; lost < plan.leadersLost; lost++) {
    const leader = [...world.nodes.values()].find((node) => node.driver?.status().active === true);
    leader?.kill('lost', false);
    play(world, 1_000);
    leader?.start();
    play(world, QUIET_MS);
  }
  if (world.violation !== null) return world;
  world.check(() => expectAgreement(world, [...world.nodes.keys()]));
  // A disconnected leader may have written records that no other controller has.
  for (const node of world.nodes.values()) node.kill('kept', false);
  const kept = new Map([...world.nodes.keys()].map((id) => [id, world.logOf(id)]));
  world.replaceDisks();
  for (const [index, ms] of plan.startsMs.entries())
    if (ms !== null) world.timeline.after(ms, 'start', index + 1, () => world.node(index + 1).start());
  play(world, Math.max(...plan.startsMs.map((ms) => ms ?? 0)) + 2 * WAIT_MS + QUIET_MS);
  if (world.violation === null) world.check(() => lookAtEnd(world, kept));
  return world;
}

function registerOn(world: FormationWorld): void {
  world.register();
  world.timeline.after(REGISTER_MS, 'register', 0, () => registerOn(world));
}

function play(world: FormationWorld, forMs: number): void {
  const endMs = world.timeline.nowMs + forMs;
  while (world.violation === null && world.timeline.nowMs < endMs) world.timeline.step();
}

/** Checks that there is a leader, and that all these controllers have what was acknowledged. */
function expectAgreement(world: FormationWorld, ids: readonly NodeId[]): void {
  const active = ids.filter((id) => world.node(id).driver?.status().active === true);
  const invariant = 'a quorum that has a majority of its disks has one leader, and everybody follows';
  if (active.length !== 1) throw new Violation('F3', invariant, `${active.length} controllers are active`);
  for (const id of ids) {
    const known = world.knownTo(id);
    // The last acknowledged registrations may still be on their way to followers.
    const missing = [...world.ledger.acknowledged].slice(0, -2).filter((broker) => !known.has(broker));
    if (missing.length > 0)
      throw new Violation('F3', invariant, `controller ${id} lacks brokers ${missing.join(', ')}`);
  }
}

function lookAtEnd(world: FormationWorld, kept: ReadonlyMap<NodeId, Uint8Array>): void {
  const { plan, counters, ledger, reported } = world;
  const running = [...world.nodes.keys()].filter((id) => world.node(id).isUp);
  const full = running.filter((id) => !plan.emptied.includes(id));
  const isMinority = plan.emptied.length * 2 < plan.voters;
  const what = plan.emptied.length === 0 ? 'none' : isMinority ? 'minority' : full.length === 0 ? 'all' : 'majority';
  counters.add(`emptied.${what}`);
  if (plan.sameDirectoryIds && plan.emptied.length > 0) counters.add('emptied.sameDirectoryIds');
  if (what === 'none' || what === 'minority') {
    expectAgreement(world, running);
    return;
  }
  if (what === 'all') {
    expectAgreement(world, running);
    counters.add('end.again');
    return;
  }
  counters.add(ledger.isFormedAgain ? 'end.anewBesideTheLog' : 'end.standstill');
  if (ledger.isFormedAgain)
    expectAgreement(
      world,
      running.filter((id) => plan.emptied.includes(id)),
    );
  for (const id of full) {
    const [before, now] = [kept.get(id) ?? new Uint8Array(0), world.logOf(id)];
    const invariant = 'a node with the log keeps it, even if a new cluster forms beside it';
    const isWhole = now.length >= before.length && before.every((byte, at) => byte === now[at]);
    if (!isWhole)
      throw new Violation('F4', invariant, `controller ${id} had ${before.length} bytes, and now ${now.length}`);
  }
  const silent = (ledger.isFormedAgain ? full : running).filter((id) => !reported.has(id));
  const invariant = 'a controller that finds no leader logs why, and what to do';
  if (silent.length > 0) throw new Violation('F5', invariant, `${silent.join(', ')} did not`);
}
