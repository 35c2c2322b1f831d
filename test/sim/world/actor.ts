/** Base classes for the parts of a simulated cluster that act on it. */
import type { Random } from '../../../src/base/random.ts';
import type { SimProcess } from './process.ts';
import type { World } from './world.ts';

export abstract class Actor {
  protected readonly world: World;

  constructor(world: World) {
    this.world = world;
  }
}

/** A client of the controllers, with its own process and its own stream of random numbers. */
export abstract class Client extends Actor {
  protected readonly process: SimProcess;
  protected readonly random: Random;

  constructor(world: World, host: number, stream: string) {
    super(world);
    this.process = world.newProcess(host, 1);
    this.random = world.streams.stream(stream);
  }
}
