/** A broker's requests to a controller, one at a time. As in Kafka, each waits for its timeout at a lost address. */
import type { Command, Replies } from '../../../src/schema/commands/commands.ts';
import type { CommandResult } from '../../../src/schema/descriptions.ts';
import type { SimProcess } from '../world/process.ts';
import { Link } from './link.ts';
import { SESSION_MS } from './plan.ts';
import type { SicknessWorld } from './sickness-world.ts';

const TIMEOUT_MS = SESSION_MS / 2;

export class Channel {
  readonly #world: SicknessWorld;
  readonly #process: SimProcess;
  #inFlight: { readonly to: number; fail(): void } | null = null;

  constructor(world: SicknessWorld, process: SimProcess) {
    this.#world = world;
    this.#process = process;
  }

  get isBusy(): boolean {
    return this.#inFlight !== null;
  }

  /** The connection to this controller is reset. */
  reset(to: number): void {
    if (this.#inFlight?.to === to) this.#inFlight.fail();
  }

  /** Calls `done` once: with null if the command has failed or timed out. */
  call<C extends Command>(to: number, command: C, done: (reply: Replies[C['kind']] | null) => void): void {
    const process = this.#process;
    const link = new Link(this.#world, process, to);
    const end = (result: CommandResult | null): void => {
      if (timer.cancelled) return;
      timer.cancelled = true;
      this.#inFlight = null;
      link.close();
      done(result?.kind === 'reply' ? (result.reply as Replies[C['kind']]) : null);
    };
    const timer = this.#world.timeline.after(TIMEOUT_MS, 'timeout', process.nodeId, () => process.run(() => end(null)));
    this.#inFlight = { to, fail: () => process.run(() => end(null)) };
    if (!this.#world.truth.isCongested(process.nodeId, to)) link.send(() => command, end);
  }
}
