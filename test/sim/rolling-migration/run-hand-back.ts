/** Migrates a cluster without faults, and then hands it back under faults, with the production code. */
import { type Failure, failure, QuorateError } from '../../../src/base/error.ts';
import type { Random } from '../../../src/base/random.ts';
import { loadMetaProperties } from '../../../src/engine/storage/meta-properties.ts';
import { replayDirectory } from '../../../src/engine/storage/replayed-directory.ts';
import { subDisk, subReader } from '../../../src/engine/storage/sub-disk.ts';
import { handBackNode } from '../../../src/migration/adoption/hand-back-node.ts';
import { type EndQuorumPorts, endQuorum } from '../../../src/migration/hand-back/end-quorum.ts';
import type { QuorumDescription } from '../../../src/schema/descriptions.ts';
import type { HandBackProgress, HandBackRequest } from '../../../src/schema/hand-back.ts';
import type { Violation } from '../oracles/oracle.ts';
import { between, chance, pick, uniform } from '../world/random-streams.ts';
import { CLUSTER_ID, LISTENER } from './kafka/node.ts';
import type { Machine } from './machine.ts';
import type { MigrationWorld, Tracing } from './migration-world.ts';
import { perform, runCommand } from './operator.ts';
import { drawCrash, drawFault, drawPlan, LEADER, type Step } from './plan.ts';
import { finish, heal, runMigration, settle } from './run-migration.ts';

/** The last one is longer than the stand-ins wait. */
const KAFKA_START_MS = [300, 300, 3_000, 3_000, 3_000, 130_000];
/** The stand-ins have then stopped waiting, and all faults are over. */
const WAIT_OVER_MS = 140_000;

export async function runHandBack(
  seed: number,
  tracing: Tracing | null = null,
  isCombined = true,
  keep: KeepFault = () => true,
): Promise<MigrationWorld> {
  const drawn = drawPlan(seed);
  const voters = Math.max(3, drawn.voters);
  const order = Array.from({ length: voters }, (_, index) => index + 1);
  const plan = { ...drawn, voters, order, isCombined, handsBack: true, steps: [], absent: null };
  const world = runMigration(plan, tracing);
  if (world.violation !== null) return world;
  const before = world.controllers.map(directoryOf);
  await handBack(world, order, keep);
  // The manual names this limit: if only some nodes have records after the hand-back, their logs stay apart.
  const restored = world.controllers.flatMap((each, index) =>
    each.isSealed ? [directoryOf(each) === before[index]] : [],
  );
  if ((world.violation as Violation | null)?.oracle === 'J7' && new Set(restored).size === 2) {
    world.violation = null;
    world.counters.add('handBack.logsApart');
  }
  return world;
}

type KeepFault = (fault: Step) => boolean;

function directoryOf({ layout }: Machine): string | undefined {
  return loadMetaProperties(subReader(layout.files, layout.dir))?.directoryId;
}

async function handBack(world: MigrationWorld, order: readonly number[], keep: KeepFault): Promise<void> {
  const random = world.streams.stream('hand-back');
  const first = pick(random, world.controllers);
  world.note(first.id, 'HANDING BACK');
  world.ledger.isHandingBack = true;
  first.kill(null);
  world.play(uniform(random, 500, 5_000));
  scheduleFaults(world, random, first, keep);
  if (await endQuorumFrom(world, first))
    first.run(({ layout }) => {
      handBackNode(layout, { nodeId: first.id, kafkaListenerName: LISTENER, hasVoters: !world.plan.isDynamic });
      first.crash({ power: null, downMs: pick(random, KAFKA_START_MS) });
    });
  else first.start();
  world.play(20_000);
  world.play(WAIT_OVER_MS, () => world.leaders.length > 0 && first.process !== null);
  heal(world);
  if (world.violation !== null) return;
  if (world.leaders.some(({ kafka }) => kafka !== null)) handBackOthers(world);
  else {
    world.counters.add(first.kafka === null ? 'handBack.undone' : 'handBack.kafkaLeftOver');
    finish(world, order);
  }
}

function scheduleFaults(world: MigrationWorld, random: Random, first: Machine, keep: KeepFault): void {
  const ids = world.controllers.map(({ id }) => id);
  const others = world.controllers.filter((machine) => machine !== first);
  if (chance(random, 0.3)) {
    const step = {
      ...drawCrash(random, { kind: 'conversion', count: between(random, 1, 70) }),
      ...{ node: pick(random, others).id, afterMs: 0, writeMs: null },
    };
    if (keep(step)) perform(world, step);
  }
  for (let left = between(random, 0, 2); left > 0; left--) {
    const step = { ...drawFault(random, ids), node: pick(random, [LEADER, ...ids]), afterMs: 0, writeMs: null };
    const afterMs = uniform(random, 0, pick(random, [1_000, 8_000]));
    if (keep({ ...step, afterMs })) world.timeline.after(afterMs, 'fault', 0, () => perform(world, step));
  }
}

/** False: the command has given up, or was killed. */
async function endQuorumFrom(world: MigrationWorld, first: Machine): Promise<boolean> {
  const others = world.controllers
    .filter((each) => each !== first)
    .map(({ id }) => ({ id, address: { host: 'node', port: id } }));
  let ownProcess = first.process;
  const checkAlive = (): void => {
    if (first.process !== ownProcess || world.violation !== null)
      throw new QuorateError('SHUTTING_DOWN', 'it was killed');
  };
  const ports: EndQuorumPorts = {
    monotonicMs: () => world.timeline.nowMs,
    pause: async (ms) => {
      world.play(ms);
      checkAlive();
    },
    ask: async (address, request) => ask(world, first, world.machine(Number(address.split(':')[1])), request),
    withAdmin: (work) =>
      work({
        describeQuorum: async () => describe(world),
        execute: async () => describeBrokers(world),
        transferLeadership: async () => {
          for (const { process, server } of world.leaders)
            process?.run(() => server?.driver?.transferLeadership(first.id, false, () => {}));
          return {} as never;
        },
      }),
    withOwnController: async (work) => {
      first.start();
      ownProcess = first.process;
      await work();
      first.kill(null);
      ownProcess = null;
    },
    ownEnd: () => replayDirectory(subDisk(first.layout.files, first.layout.dir)).end,
  };
  try {
    await endQuorum(ports, { clusterId: CLUSTER_ID, nodeId: first.id, others });
    return true;
  } catch (thrown) {
    if (!(thrown instanceof QuorateError)) throw thrown;
    world.note(first.id, `the command ends: ${thrown.message}`);
    return false;
  }
}

function ask(
  { links }: MigrationWorld,
  from: Machine,
  to: Machine,
  request: HandBackRequest,
): HandBackProgress | Failure {
  const isCut = links.isCut(from.id, to.id) || links.isCut(to.id, from.id);
  let response: HandBackProgress | Failure = failure('UNREACHABLE', 'no response');
  if (!isCut && to.process?.paused === false)
    to.process.run(() => {
      response = to.server?.prepareHandBack(request) ?? response;
    });
  return response;
}

function describe({ leaders, controllers }: MigrationWorld): QuorumDescription {
  const [leader] = leaders;
  if (leader === undefined) throw new QuorateError('REQUEST_TIMED_OUT', 'there is no leader');
  return { leaderId: leader.id, voters: controllers, observers: [] } as never;
}

function describeBrokers({ leaders: [leader] }: MigrationWorld): never {
  const state = leader?.server?.driver?.inspect().state;
  if (state === undefined) throw new QuorateError('REQUEST_TIMED_OUT', 'there is no leader');
  const brokers = state.brokers
    .all()
    .map((each) => ({ ...each, leaderCount: state.partitions.leadsOf(each.brokerId) }));
  return { kind: 'DescribeBrokers', brokers } as never;
}

function handBackOthers(world: MigrationWorld): void {
  const stop = { isOrderly: true, power: null, downMs: 500 };
  for (const machine of world.controllers) {
    if (world.violation !== null || machine.kafka !== null || machine.isSealed) continue;
    runCommand(world, machine, { kind: 'adopt --back', stop, interrupted: null });
    world.play(10_000, () => machine.kafka !== null);
    settle(world);
  }
  if (world.controllers.every(({ kafka }) => kafka !== null)) world.counters.add('handBack.complete');
}
