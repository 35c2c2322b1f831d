/**
 * The logic of AdminClient over simulated connections. Each submitted command ends once: with a reply, or with a
 * failure that says whether it may have been applied.
 */

import type { Failure } from '../../src/base/error.ts';
import { AdminCore } from '../../src/client/core/admin-core.ts';
import type { AdminEffect, AdminEvent } from '../../src/client/core/admin-events.ts';
import type { LinkNumber } from '../../src/client/core/controller-link.ts';
import type { Command, Reply } from '../../src/schema/commands/commands.ts';
import { Client } from './world/actor.ts';
import type { SimEvent } from './world/event-heap.ts';
import { addressOf } from './world/network.ts';
import type { RpcConnection } from './world/rpc.ts';

/** Time limit for an operation. */
export const TIMEOUT_MS = 10_000;

export class LibraryClient extends Client {
  readonly #core = new AdminCore(
    { bootstrap: this.world.controllers.map(addressOf), timeoutMs: TIMEOUT_MS },
    this.random,
  );
  readonly #links = new Map<LinkNumber, RpcConnection>();
  readonly #waiting = new Map<number, (result: Reply | Failure) => void>();
  readonly #events: AdminEvent[] = [];
  #stepping = false;
  #lastNumber = 0;
  #tick: SimEvent | null = null;

  submit(command: Command, done: (result: Reply | Failure) => void): void {
    const number = ++this.#lastNumber;
    this.#waiting.set(number, done);
    this.#post({ kind: 'submit', number, request: command, timeoutMs: null });
  }

  /** Events that result from effects are processed in turn, as in the product's shell. */
  #post(event: AdminEvent): void {
    this.#events.push(event);
    if (this.#stepping) return;
    this.#stepping = true;
    for (let next = this.#events.shift(); next !== undefined; next = this.#events.shift())
      for (const effect of this.#core.step(next, this.world.timeline.nowMs)) this.#carryOut(effect);
    this.#stepping = false;
    this.#schedule();
  }

  #carryOut(effect: AdminEffect): void {
    switch (effect.kind) {
      case 'openLink':
        this.#open(effect.link, effect.address);
        break;
      case 'closeLink':
        this.#links.get(effect.link)?.close();
        this.#links.delete(effect.link);
        break;
      case 'send': {
        const { link, number, request } = effect;
        this.#links
          .get(link)
          ?.call(request as Command, (result) => this.#post({ kind: 'answer', link, number, result }));
        break;
      }
      case 'settle': {
        const done = this.#waiting.get(effect.number);
        this.#waiting.delete(effect.number);
        done?.(effect.result as Reply | Failure);
        break;
      }
    }
  }

  #open(link: LinkNumber, address: string): void {
    const { controllers, rpc } = this.world;
    const controller = controllers.find((id) => addressOf(id) === address) ?? 0;
    const onLost = (reason: string): void => {
      this.#links.delete(link);
      this.#post({ kind: 'linkLost', link, reason });
    };
    this.#links.set(
      link,
      rpc.connect(this.process, controller, onLost, () => this.#post({ kind: 'linkOpen', link })),
    );
  }

  #schedule(): void {
    const { timeline } = this.world;
    const at = this.#core.nextDeadlineMs;
    if (this.#tick !== null) this.#tick.cancelled = true;
    this.#tick = null;
    if (at === Number.POSITIVE_INFINITY) return;
    this.#tick = timeline.at(Math.max(at, timeline.nowMs), 'client.tick', this.process.nodeId, () => {
      this.#tick = null;
      this.#post({ kind: 'tick' });
    });
  }
}
