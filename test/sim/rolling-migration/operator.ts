/** Carries out the steps of a plan: the operator's commands, and the faults. */
import { caught, QuorateError } from '../../../src/base/error.ts';
import { subReader } from '../../../src/engine/storage/sub-disk.ts';
import { adoptNode } from '../../../src/migration/adoption/adopt-node.ts';
import { handBackNode } from '../../../src/migration/adoption/hand-back-node.ts';
import { guardState } from '../../../src/migration/adoption/kafka-guard.ts';
import { handBackStandIn, hasStandInGuard, makeStandIn } from '../../../src/migration/adoption/stand-in-files.ts';
import { logBatches } from '../../../src/migration/follower/kafka-log.ts';
import { pick, uniform } from '../world/random-streams.ts';
import { LISTENER } from './kafka/node.ts';
import type { Machine, Running } from './machine.ts';
import type { MigrationWorld } from './migration-world.ts';
import { type Action, LEADER, type Step } from './plan.ts';
import { adoptionContext } from './quorate-server.ts';

type Command = Extract<Action, { readonly stop: unknown }>;
type Cut = Omit<Extract<Action, { readonly kind: 'cut' }>, 'kind'>;

export function perform(world: MigrationWorld, step: Step): void {
  const leader = world.leaders.at(-1) ?? pick(world.streams.stream('operator'), world.controllers);
  const machine = step.node === LEADER ? leader : world.machine(step.node);
  const { afterMs, writeMs, node, ...action } = step;
  world.note(
    machine.id,
    `STEP ${JSON.stringify(action, (_, value) => (typeof value === 'number' ? Math.round(value) : value))}`,
  );
  if (step.kind === 'seal') machine.server?.seal();
  else if (step.kind === 'seal after') machine.sealsAfter = step.promise;
  else if (step.kind === 'pause') machine.process?.pauseFor(step.forMs);
  else if (step.kind === 'cut') cut(world, machine.id, step);
  else if (step.kind !== 'crash') runCommand(world, machine, step);
  else if (step.trigger === null) machine.crash(step);
  else machine.arm({ trigger: step.trigger, crash: step });
}

export function cut(world: MigrationWorld, id: number, { peer, ways, forMs }: Cut): void {
  const { machines } = world;
  const peers = (peer === null ? machines.map((machine) => machine.id) : [peer]).filter((other) => other !== id);
  const wires = peers.flatMap((other): (readonly [number, number])[] => [
    ...(ways === 'in' ? [] : [[id, other] as const]),
    ...(ways === 'out' ? [] : [[other, id] as const]),
  ]);
  world.cut(wires, forMs);
}

/** Stops the node, runs the command, and starts whichever program its files allow. */
export function runCommand(world: MigrationWorld, machine: Machine, command: Command): void {
  const { stop, interrupted } = command;
  if (programOf(world, machine, command) === null) return;
  const { kafka, process } = machine;
  // The port of a leader that has resigned stays open for a while.
  const closingMs = stop.isOrderly && kafka?.leading ? uniform(machine.random, 10, 2_000) : 0;
  if (stop.isOrderly) process?.run(() => kafka?.stop());
  world.timeline.after(closingMs, 'stop', machine.id, () => {
    if (machine.process !== process) return;
    machine.kill(stop.isOrderly ? null : stop.power);
    machine.arm(interrupted && { trigger: { kind: 'diskOps', count: interrupted.count }, crash: interrupted });
    machine.run((running) => {
      programOf(world, machine, command)?.(running);
      machine.arm(null);
      machine.crash({ power: null, downMs: stop.downMs });
    });
  });
}

/**
 * A power loss can leave a hole in the end that Kafka has not flushed. Both forms of `adopt` read the log first, and
 * refuse it. Kafka repairs it at its next start.
 */
function isDamaged({ layout }: Machine): boolean {
  const found = caught(() => [...logBatches(subReader(layout.files, layout.home))]);
  return found instanceof QuorateError && found.code === 'CORRUPT';
}

/** What the command does on this node; null: it refuses, or the manual forbids it. */
function programOf(world: MigrationWorld, machine: Machine, { kind }: Command): ((running: Running) => void) | null {
  const { counters, plan, ledger, controllers } = world;
  const guard = guardState(machine.layout);
  if (kind !== 'adopt --back') {
    if (guard !== null || machine.isSealed || isDamaged(machine)) return null;
    if (kind === 'adopt --rolling') return ({ layout }) => makeStandIn(layout, () => {});
    return (running) => adoptNode(running.layout, adoptionContext(running));
  }
  if (hasStandInGuard(machine.layout))
    return ({ layout }) => {
      handBackStandIn(layout);
      counters.add('handBack.standIn');
    };
  // A node of Quorate goes back alone only while no other has been converted.
  const isAlone = controllers.every((other) => other.isSealed === (other === machine)) && !ledger.isTakenOver;
  if (!plan.isCombined || !isAlone || plan.voters === 1) return null;
  return ({ layout }) => {
    handBackNode(layout, { nodeId: machine.id, kafkaListenerName: LISTENER, hasVoters: !plan.isDynamic });
    counters.add('handBack.sealed');
  };
}
