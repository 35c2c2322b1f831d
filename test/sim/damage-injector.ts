/** Injects faults after which a node must reject its disk. */

import { corrupt, corruptSnapshot, isLost, wipe } from './disk-damage.ts';
import type { Fault } from './scenario.ts';
import { Actor } from './world/actor.ts';
import type { SimNode } from './world/node.ts';
import type { World } from './world/world.ts';

type DamageFault = Extract<Fault, { kind: 'rot' | 'wipe' | 'swapDisks' }>;

export class DamageInjector extends Actor {
  readonly #after: (delayMs: number, run: () => void) => void;
  /** Each function gives two nodes their own disks back. */
  readonly #swaps = new Set<() => void>();

  /** `after` runs a function after a delay, unless faults have ended by then. */
  constructor(world: World, after: (delayMs: number, run: () => void) => void) {
    super(world);
    this.#after = after;
  }

  /** Returns whether there was anything to damage. */
  strike(fault: DamageFault): boolean {
    switch (fault.kind) {
      case 'rot':
        return this.#corruption(fault);
      case 'wipe':
        return this.#wipe(fault);
      case 'swapDisks':
        return this.#swap(fault);
    }
  }

  /** Gives all nodes their own disks back. */
  stop(): void {
    for (const swapBack of this.#swaps) swapBack();
  }

  #corruption(fault: Extract<Fault, { kind: 'rot' }>): boolean {
    const node = this.#sound(fault.node);
    if (node === null) return false;
    if (fault.restarts || fault.file === 'snapshot' || isLost(fault)) this.#restart(node, fault.downMs);
    if (fault.file === 'snapshot') {
      const damage = corruptSnapshot(node.disk.names, fault.place);
      if (damage === null) return false;
      this.world.counters.add(damage === 'spare' ? 'rot.snapshot' : 'rot.snapshot.needed');
      if (damage !== 'spare') this.world.tolerance.damaged(node.id, damage);
      return true;
    }
    const damage = corrupt(node.disk.names, fault);
    if (damage === null) return false;
    const counted = isLost(fault) ? 'ballot.lost' : fault.file;
    this.world.counters.add(fault.file === 'log' ? `rot.log.${fault.how}` : `rot.${counted}`);
    this.world.tolerance.damaged(node.id, damage);
    return true;
  }

  #wipe(fault: Extract<Fault, { kind: 'wipe' }>): boolean {
    const node = this.#sound(fault.node);
    if (node === null) return false;
    this.#restart(node, fault.downMs);
    this.world.tolerance.damaged(node.id, wipe(node.disk.names));
    return true;
  }

  #swap(fault: Extract<Fault, { kind: 'swapDisks' }>): boolean {
    const [a, b] = [this.#sound(fault.a), this.#sound(fault.b)];
    if (a === null || b === null || a === b) return false;
    const { tolerance } = this.world;
    const ids = [a.id, b.id];
    const exchange = (): void => {
      for (const node of [a, b]) node.kill(null, false);
      a.disk.swapWith(b.disk);
    };
    const start = (): void => {
      for (const node of [a, b]) node.start();
    };
    exchange();
    tolerance.swapped(ids);
    start();
    const swapBack = (): void => {
      if (!this.#swaps.delete(swapBack)) return;
      exchange();
      tolerance.swappedBack(ids);
      start();
    };
    this.#swaps.add(swapBack);
    this.#after(fault.downMs, swapBack);
    return true;
  }

  #restart(node: SimNode, downMs: number): void {
    node.kill(null, false);
    this.#after(downMs, () => node.start());
  }

  /** The controller, if it has its own disk without damage. */
  #sound(id: number): SimNode | null {
    const { tolerance, nodes } = this.world;
    const node = nodes.get(id);
    return node === undefined || tolerance.isDamaged(node.id) || tolerance.isMisdirected(node.id) ? null : node;
  }
}
