/** A cluster for commands that change it. It runs the real controller logic on a state in memory, without a log. */

import { QuorateError } from '../../src/base/error.ts';
import { rowOf } from '../../src/metadata/topics.ts';
import type { Command, Replies } from '../../src/schema/commands/commands.ts';
import { newIsr, startBroker, topic } from '../controller/requests.ts';
import { activeWorld, type World } from '../controller/world.ts';
import { FakeAdmin } from './fake-admin.ts';

export class WorldAdmin extends FakeAdmin {
  readonly world: World;

  constructor(world: World) {
    super();
    this.world = world;
  }

  override async execute<C extends Command>(command: C): Promise<Replies[C['kind']]> {
    this.asked.push(command);
    const { outcome, reply } = this.world.run(command);
    if (outcome.kind === 'failed') throw new QuorateError(outcome.failure.code, outcome.failure.message);
    return reply as Replies[C['kind']];
  }
}

/** Brokers 1, 2, … with these racks. */
export function worldWith(racks: readonly (string | null)[]): World {
  const world = activeWorld();
  for (const [index, rack] of racks.entries()) startBroker(world, index + 1, { rack });
  return world;
}

export function createTopic(world: World, name: string, replicas: readonly (readonly number[])[]): void {
  const assignments = replicas.map((list, partition) => ({ partition, replicas: list }));
  const { batches } = world.run({ kind: 'CreateTopics', topics: [topic(name, { assignments })], validateOnly: false });
  if (batches.length === 0) throw new Error(`topic ${name} cannot be created`);
}

/** Makes the leader report that every replica has caught up. */
export function catchUp(world: World, name: string, partition: number): void {
  const found = world.state.topics.byName(name);
  if (found === undefined) throw new Error(`there is no topic ${name}`);
  const row = rowOf(found, partition);
  const isr = world.state.partitions.replicasOf(row).map((brokerId) => ({ brokerId, brokerEpoch: -1 }));
  world.run(newIsr(world, world.state.partitions.leaderOf(row), name, partition, { isr }));
}
