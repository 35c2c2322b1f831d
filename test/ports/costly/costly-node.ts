/** A node that gets one costly case at a time, and whose stalls are measured. */
import { extname } from 'node:path';
import { must } from '../../../src/base/assert.ts';
import type { Listeners } from '../clients/client-case.ts';
import type { Draw } from '../generate/draw.ts';
import { LOOPBACK } from '../generate/values.ts';
import type { NodeProcess } from '../setups/node-process.ts';
import type { ServedNode } from '../setups/served-node.ts';
import type { Outcome, Problem, Subject } from '../subject.ts';
import { SOUND_WAIT_MS } from '../wire.ts';
import { type DrawPlan, type Plan, Visit } from './visit.ts';

/** Options for the Node that runs the node. */
export const WITH_STALL_PROBE: readonly string[] = [
  '--import',
  new URL(`stall-probe${extname(import.meta.filename)}`, import.meta.url).href,
];
/** In processor time. A stall that is a little longer can cost a controller its leadership. */
const MAX_STALL_MS = 200;
/** The node may slow a costly client down as much as it likes, so no case waits for its end. */
const CASE_MS = 1_500;

export interface CostlyParts {
  readonly served: ServedNode;
  readonly node: NodeProcess;
  readonly listeners: Listeners;
  /** By a name for their kind. */
  readonly cases: Readonly<Record<string, DrawPlan>>;
  /** Usual clients, each of which must get a response after every case. */
  readonly bystanders: readonly Plan[];
}

export class CostlyNode implements Subject {
  readonly #parts: CostlyParts;
  #problems: readonly Problem[] = [];
  #readLetters = 0;

  static async start(parts: CostlyParts): Promise<CostlyNode> {
    const costly = new CostlyNode(parts);
    try {
      const [unserved] = await costly.#unservedBystanders();
      if (unserved !== undefined) throw new Error(`${unserved.title} before any case:\n${costly.lastLines()}`);
      must(costly.#newStallsMs()[0], 'the probe has not even noticed the start of the node');
    } catch (thrown) {
      await costly.stop();
      throw thrown;
    }
    return costly;
  }

  private constructor(parts: CostlyParts) {
    this.#parts = parts;
  }

  async run(draw: Draw): Promise<Outcome> {
    const { served, listeners, cases } = this.#parts;
    const [kind, drawPlan] = draw.entry(cases);
    const plan = drawPlan(draw, listeners);
    const [addresses, network] = [draw.pick([1, plan.connections]), 1 + draw.below(250)];
    // Only Linux has further loopback addresses by default.
    const addressOf = (index: number): string =>
      process.platform === 'linux' ? `127.0.${network}.${1 + (index % addresses)}` : LOOPBACK;
    const visits = await this.#visit(plan, addressOf, CASE_MS);
    // The node has finished a stall when it responds to these.
    const problems = await served.check();
    this.#problems = problems.length > 0 ? problems : await this.#unservedBystanders();
    const stallMs = Math.max(0, ...this.#newStallsMs());
    const stall = { title: `a stall by ${kind}`, detail: `${stallMs} ms of processor time` };
    return {
      protocol: plan.protocol,
      steps: [`${plan.connections} connection(s) from ${addresses} address(es): ${plan.text}`],
      depths: [...new Set(visits.flatMap(({ depths }) => [...depths]))],
      problems: stallMs > MAX_STALL_MS ? [stall] : [],
      stallMs,
    };
  }

  async check(): Promise<readonly Problem[]> {
    return this.#problems;
  }

  lastLines(): string {
    return this.#parts.served.lastLines();
  }

  stop(): Promise<void> {
    return this.#parts.served.stop();
  }

  async #visit(plan: Plan, addressOf: (index: number) => string, timeoutMs: number): Promise<readonly Visit[]> {
    const visitAt = (at: number): Visit => new Visit(this.#parts.listeners, addressOf(at), () => timer.refresh());
    const visits = Array.from({ length: plan.connections }, (_, at) => visitAt(at));
    const endAll = (): void => {
      for (const visit of visits) visit.end();
    };
    const timer = setTimeout(endAll, timeoutMs);
    await Promise.all(visits.map((visit, index) => plan.run(visit, index))).finally(() => {
      clearTimeout(timer);
      endAll();
    });
    return visits;
  }

  async #unservedBystanders(): Promise<readonly Problem[]> {
    const problems: Problem[] = [];
    for (const plan of this.#parts.bystanders) {
      const [visit] = await this.#visit(plan, () => LOOPBACK, 3 * SOUND_WAIT_MS);
      if (visit?.depths.has('got a response') !== true) problems.push({ title: `${plan.text} is refused`, detail: '' });
    }
    return problems;
  }

  #newStallsMs(): readonly number[] {
    const { stderr } = this.#parts.node.program;
    const from = this.#readLetters;
    this.#readLetters = stderr.lastIndexOf('\n') + 1;
    return Array.from(stderr.slice(from, this.#readLetters).matchAll(/^stall of (\d+) ms$/gm), ([, ms]) => Number(ms));
  }
}
