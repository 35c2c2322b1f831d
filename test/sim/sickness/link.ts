/** The connection of a process on a node to one controller. It has one command in flight at a time. */
import type { Command } from '../../../src/schema/commands/commands.ts';
import type { CommandResult } from '../../../src/schema/descriptions.ts';
import { Pipe } from '../world/pipe.ts';
import type { SimProcess } from '../world/process.ts';
import type { SicknessWorld } from './sickness-world.ts';

export class Link {
  readonly #world: SicknessWorld;
  readonly #process: SimProcess;
  readonly #to: number;
  #pipes: readonly [up: Pipe, down: Pipe] | null = null;

  constructor(world: SicknessWorld, process: SimProcess, to: number) {
    this.#world = world;
    this.#process = process;
    this.#to = to;
  }

  /** A cut link holds the command and its result back. Only the caller's own timeout ends that wait. */
  send(compose: () => Command, done: (result: CommandResult) => void): void {
    const { timeline, links } = this.#world;
    const open = (from: number, to: number): Pipe => new Pipe(timeline, links, from, to, () => {});
    this.#pipes ??= [open(this.#process.nodeId, this.#to), open(this.#to, this.#process.nodeId)];
    const pipes = this.#pipes;
    const [up, down] = pipes;
    const command = compose();
    const respond = (result: CommandResult): void =>
      down.send('result', () => this.#process.run(() => pipes === this.#pipes && done(result)), null, 0);
    up.send(command.kind, () => this.#world.submit(this.#to, command, respond), null, 0);
  }

  close(): void {
    for (const pipe of this.#pipes ?? []) pipe.close();
    this.#pipes = null;
  }
}
