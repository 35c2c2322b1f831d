import { SeededRandom } from '../../../src/base/random.ts';
import { checkStop } from '../../../src/client/health/check-stop.ts';
import { lagOf, replicaState } from '../../../src/client/health/voter-states.ts';
import type { QuorumDescription } from '../../../src/schema/descriptions.ts';
import { FaultInjector } from '../fault-injector.ts';
import { type Scenario, scenarioSchema } from '../scenario.ts';
import { pick, uniform } from '../world/random-streams.ts';
import { World } from '../world/world.ts';
import { activeControllerOf, playUntil, SimulatedPorts } from './simulated-ports.ts';

const FIRST_TOPIC_MS = 1_500;
const CHECK_MS = 9_000;
const END_MS = 12_000;
/** The leader learns of a commit only when the acknowledgements have reached it. */
const DELIVERY_MS = 100;
const TOPIC_INTERVAL_MS = 250;

export interface StopRun {
  readonly seed: number;
  readonly violation: string | null;
  readonly okToStop: boolean;
  /** The states of the voters that stay, when the check began. `lagging`: in step, but without the last records. */
  readonly states: readonly string[];
}

export async function runLaggingVoters(seed: number): Promise<StopRun> {
  const random = new SeededRandom(seed, 'lagging voters');
  const voters = pick(random, [
    [1, 2, 3],
    [1, 2, 3, 4, 5],
  ]);
  const world = new World(scenarioOf(seed, voters));
  world.start();
  playUntil(world, FIRST_TOPIC_MS);
  const leader = activeControllerOf(world);
  // A majority stays well, so the leader does not change.
  const followers = voters.filter((id) => id !== leader);
  const faults = followers.slice(followers.length / 2).map((node) => drawLag(node, leader, random));
  new FaultInjector(world).plan(scenarioSchema.parse({ ...world.scenario, faults }).faults);

  playUntil(world, CHECK_MS - DELIVERY_MS);
  const committedEnd = world.oracles.history.committedEnd;
  playUntil(world, CHECK_MS);
  const stopped = voters.filter((id) => world.nodes.get(id)?.isUp !== true || world.nodes.get(id)?.isPaused === true);
  const stopping = pick(random, [leader, ...followers.slice(0, 1)]);
  const ports = new SimulatedPorts(world, leader);
  const { okToStop, voters: counted } = await checkStop(ports, [stopping]);

  const problems = counted.remaining.flatMap((id) => {
    if (stopped.includes(id)) return `voter ${id} does not run`;
    const flushed = world.nodes.get(id)?.view()?.raft.durableEndOffset ?? 0;
    return flushed < committedEnd ? `voter ${id} has flushed ${flushed} of ${committedEnd}` : [];
  });
  const violation = world.oracles.violation?.message ?? problems[0] ?? null;
  return { seed, violation, okToStop, states: statesOf(ports.descriptions[0], stopping) };
}

/** Long names make much log out of few records. Small fetches let a voter on a narrow link fetch often. */
function scenarioOf(seed: number, voters: readonly number[]): Scenario {
  const ops = Array.from({ length: (END_MS - FIRST_TOPIC_MS) / TOPIC_INTERVAL_MS }, (_, index) => {
    const atMs = FIRST_TOPIC_MS + index * TOPIC_INTERVAL_MS;
    return { kind: 'createTopic', atMs, name: `${index}`.padEnd(200, 't'), partitions: 1, replicationFactor: 1 };
  });
  const [timers, limits] = [{ fetchTimeoutMs: 1_000 }, { maxFetchBytes: 1 }];
  const config = { voters: voters.length, core: voters, brokers: 1, activeMs: END_MS, timers, limits };
  return scenarioSchema.parse({ profile: 'lite', seed, config, ops });
}

/** The fault lasts until after the check. */
function drawLag(node: number, leader: number, random: SeededRandom): object {
  const durationMs = END_MS;
  const longAgoMs = FIRST_TOPIC_MS + 1;
  const atMs = pick(random, [longAgoMs, CHECK_MS - uniform(random, 1, 1_500)]);
  const narrow = { kind: 'narrowLink', durationMs, from: leader, to: node, bytesPerMs: 0.3, queueBytes: 1 << 20 };
  return pick<object>(random, [
    { ...narrow, atMs: longAgoMs },
    { ...narrow, atMs },
    { kind: 'slowLink', atMs, durationMs, from: leader, to: node, factor: 20 },
    { kind: 'diskHang', atMs, durationMs, node },
    { kind: 'pause', atMs, durationMs, node },
    { kind: 'crash', atMs, node, trigger: { kind: 'now' }, power: null, silent: true, downMs: durationMs },
  ]);
}

function statesOf(quorum: QuorumDescription | undefined, stopping: number): readonly string[] {
  return (quorum?.voters ?? []).flatMap((voter) => {
    if (quorum === undefined || voter.id === stopping) return [];
    const state = replicaState(voter, quorum);
    return state === 'in-step' && lagOf(voter, quorum) > 0 ? 'lagging' : state;
  });
}
