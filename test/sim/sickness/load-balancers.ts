/** A load balancer for each broker. It refuses all connections while it takes its broker to be not ready. */
import type { SicknessWorld } from './sickness-world.ts';

export type Port = 'clients' | 'replicas';

export class LoadBalancers {
  readonly #world: SicknessWorld;
  readonly #dropped = new Set<number>();
  /** By broker: when its load balancer was last right about its readiness. */
  readonly #agreedMs = new Map<number, number>();

  constructor(world: SicknessWorld) {
    this.#world = world;
  }

  isInFrontOf(port: Port): boolean {
    const ports = this.#world.plan.site?.balancedPorts;
    return ports === 'all' || ports === port;
  }

  hasDropped(brokerId: number): boolean {
    return this.#dropped.has(brokerId);
  }

  /** True also if the port has no load balancer. */
  forwards(brokerId: number, port: Port): boolean {
    return !this.isInFrontOf(port) || !this.#dropped.has(brokerId);
  }

  /** Call this ten times a second. As at `/readyz`, a broker is ready if it runs and is not fenced. */
  checkReadiness(): void {
    const { plan, brokers, committed, timeline, trace } = this.#world;
    if (plan.site === undefined || plan.site.balancedPorts === 'none') return;
    for (const id of plan.nodes) {
      const isReady = brokers.get(id)?.hasOpened === true && committed.view.brokers.get(id)?.fenced === false;
      if (isReady !== this.#dropped.has(id) || !this.#agreedMs.has(id)) this.#agreedMs.set(id, timeline.nowMs);
      if (timeline.nowMs - (this.#agreedMs.get(id) ?? timeline.nowMs) < plan.site.balancerDelayMs) continue;
      if (isReady) this.#dropped.delete(id);
      else this.#dropped.add(id);
      this.#agreedMs.set(id, timeline.nowMs);
      trace(`the load balancer ${isReady ? 'takes' : 'drops'} broker ${id}`);
    }
  }
}
