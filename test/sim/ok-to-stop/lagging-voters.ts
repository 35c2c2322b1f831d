/**
 * One seed: voters fall behind in different ways, and `checkStop` decides whether a node may stop.
 *
 * Invariants:
 * 1. A voter that the check counts on has run during the check.
 * 2. It has flushed what was committed `MAX_LAG_MS` before the check.
 */
import { isFailure, QuorateError } from '../../../src/base/error.ts';
import { SeededRandom } from '../../../src/base/random.ts';
import { checkStop, type StopCheckPorts } from '../../../src/client/health/check-stop.ts';
import { lagOf, replicaState } from '../../../src/client/health/voter-states.ts';
import type { Command, Replies } from '../../../src/schema/commands/commands.ts';
import type { CommandResult, QuorumDescription } from '../../../src/schema/descriptions.ts';
import { FaultInjector } from '../fault-injector.ts';
import { OUTSIDER_ID, type Scenario, scenarioSchema } from '../scenario.ts';
import { pick, uniform } from '../world/random-streams.ts';
import type { RpcConnection } from '../world/rpc.ts';
import { World } from '../world/world.ts';

const FIRST_TOPIC_MS = 1_500;
const CHECK_MS = 9_000;
const END_MS = 12_000;
/** This repeats the product's limit on purpose, with a second for messages on their way. */
const MAX_LAG_MS = 6_000;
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
  const leader = voters.find((id) => world.nodes.get(id)?.view()?.active === true);
  if (leader === undefined) throw new Error(`seed ${seed} has no leader without a fault`);
  // A majority stays well, so the leader does not change.
  const followers = voters.filter((id) => id !== leader);
  const faults = followers.slice(followers.length / 2).map((node) => drawLag(node, leader, random));
  new FaultInjector(world).plan(scenarioSchema.parse({ ...world.scenario, faults }).faults);

  playUntil(world, CHECK_MS - MAX_LAG_MS);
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

function playUntil(world: World, untilMs: number): void {
  let isOver = false;
  world.timeline.at(untilMs, 'op', OUTSIDER_ID, () => {
    isOver = true;
  });
  while (!isOver) world.step();
}

/** Each call runs the world until its response is there. The brokers are native, so none is asked. */
class SimulatedPorts implements StopCheckPorts {
  readonly admin = this;
  readonly descriptions: QuorumDescription[] = [];
  readonly #world: World;
  readonly #connection: RpcConnection;

  constructor(world: World, leader: number) {
    this.#world = world;
    this.#connection = world.rpc.connect(world.newProcess(OUTSIDER_ID, 1), leader, () => {});
  }

  async execute<C extends Command>(command: C): Promise<Replies[C['kind']]> {
    const result = this.#await<CommandResult>((done) => this.#connection.call(command, done));
    if (result.kind === 'failed') throw new QuorateError(result.failure.code, result.failure.message);
    return result.reply as Replies[C['kind']];
  }

  async describeQuorum(): Promise<QuorumDescription> {
    type Result = Parameters<Parameters<RpcConnection['describeQuorum']>[0]>[0];
    const result = this.#await<Result>((done) => this.#connection.describeQuorum(done));
    if (isFailure(result)) throw new QuorateError(result.code, result.message);
    this.descriptions.push(result);
    return result;
  }

  async requestMinimums(): Promise<[]> {
    return [];
  }

  async isBrokerServing(): Promise<boolean> {
    throw new Error("Kafka's controllers do not lead");
  }

  async pause(ms: number): Promise<void> {
    playUntil(this.#world, this.#world.timeline.nowMs + ms);
  }

  #await<T>(send: (done: (result: T) => void) => void): T {
    const results: T[] = [];
    send((result) => results.push(result));
    for (;;) {
      const [result] = results;
      if (result !== undefined) return result;
      if (this.#world.timeline.nowMs > END_MS) throw new Error('the check has not ended');
      this.#world.step();
    }
  }
}
