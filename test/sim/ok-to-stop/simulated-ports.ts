/** Lets `checkStop` ask the leader of a simulated world. */
import { isFailure, QuorateError } from '../../../src/base/error.ts';
import type { StopCheckPorts } from '../../../src/client/health/observe-nodes.ts';
import type { Command, Replies } from '../../../src/schema/commands/commands.ts';
import type { CommandResult, QuorumDescription } from '../../../src/schema/descriptions.ts';
import { OUTSIDER_ID } from '../scenario.ts';
import type { RpcConnection } from '../world/rpc.ts';
import type { World } from '../world/world.ts';

export function activeControllerOf(world: World): number {
  const leader = world.scenario.config.core.find((id) => world.nodes.get(id)?.view()?.active === true);
  if (leader === undefined) throw new Error(`seed ${world.scenario.seed} has no leader without a fault`);
  return leader;
}

export function playUntil(world: World, untilMs: number): void {
  let isOver = false;
  world.timeline.at(untilMs, 'op', OUTSIDER_ID, () => {
    isOver = true;
  });
  while (!isOver) world.step();
}

/** Each call runs the world until its response is there. The brokers are native, so none is asked. */
export class SimulatedPorts implements StopCheckPorts {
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
      if (this.#world.timeline.nowMs > this.#world.scenario.config.activeMs) throw new Error('the check has not ended');
      this.#world.step();
    }
  }
}
