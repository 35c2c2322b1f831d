/** A probe of a node's disk. It asks the truth, and the production code turns its times into delays. */
import { PROBE_GAP_MS, SLOW_PROBE_MS } from '../../../src/base/brokers/watch-times.ts';
import { DelayMeter } from '../../../src/node/watch/delay-meter.ts';
import type { DiskOperation, DiskSighting } from '../../../src/schema/commands/commands.ts';
import type { SimProcess } from '../world/process.ts';
import { uniform } from '../world/random-streams.ts';
import { throttlesWrites } from './plan.ts';
import { QUEUED_PROBE_MS, SLOWED_PROBE_MS } from './probe-network.ts';
import type { SicknessWorld } from './sickness-world.ts';

const SLOW_MS = { APPEND: SLOW_PROBE_MS, FLUSH: 1_000 } as const;
/** A probe notices the end of a hang within this time. */
const RETRY_MS = 400;
const BUSY_MS = 2_000;

/** What a probe meets now. */
type Condition = 'prompt' | 'slow' | 'queued' | 'blocked';

export class SimulatedDiskProbe {
  readonly #world: SicknessWorld;
  readonly #process: SimProcess;
  readonly #operation: DiskOperation;
  readonly #nowMs: () => number;
  readonly #meter: DelayMeter;
  /** What its last attempt has met. */
  #met: Condition = 'prompt';
  /** Until then, the node has seen the device do other work. */
  #busyUntilMs = 0;
  #startedMs = Number.NEGATIVE_INFINITY;
  #isWaiting = false;

  constructor(world: SicknessWorld, process: SimProcess, operation: DiskOperation, nowMs: () => number) {
    this.#world = world;
    this.#process = process;
    this.#operation = operation;
    this.#nowMs = nowMs;
    this.#meter = new DelayMeter(SLOW_MS[operation]);
  }

  sighting(nowMs: number): DiskSighting {
    return {
      path: '/data',
      operation: this.#operation,
      isBusy: nowMs < this.#busyUntilMs,
      ...this.#meter.delay(nowMs),
    };
  }

  tick(nowMs: number): void {
    if (this.#met === 'queued') this.#busyUntilMs = nowMs + BUSY_MS;
    if (this.#isWaiting || nowMs < this.#startedMs + PROBE_GAP_MS) return;
    this.#isWaiting = true;
    this.#startedMs = nowMs;
    this.#meter.noteStart(nowMs);
    this.#attempt();
  }

  #attempt(): void {
    this.#met = this.#condition();
    if (this.#met === 'prompt') this.#succeed();
    else if (this.#met === 'slow') this.#later(SLOWED_PROBE_MS, () => this.#succeed());
    else if (this.#met === 'queued') this.#later(QUEUED_PROBE_MS, () => this.#succeed());
    else this.#later([0, RETRY_MS], () => this.#attempt());
  }

  #succeed(): void {
    this.#meter.noteSuccess(this.#nowMs());
    this.#isWaiting = false;
  }

  #later([fromMs, toMs]: readonly [number, number], run: () => void): void {
    const delayMs = uniform(this.#world.streams.stream('probes'), fromMs, toMs);
    this.#world.timeline.after(delayMs, 'probe', this.#process.nodeId, () => this.#process.run(run));
  }

  #condition(): Condition {
    const { truth, plan } = this.#world;
    const { nodeId } = this.#process;
    if (this.#operation === 'APPEND' && truth.has(nodeId, 'hungXfs')) return throttlesWrites(plan) ? 'slow' : 'prompt';
    if (truth.isDiskHung(nodeId)) return 'blocked';
    if (truth.has(nodeId, 'busyDisk') || (this.#operation === 'FLUSH' && truth.has(nodeId, 'writeback')))
      return 'queued';
    return truth.has(nodeId, 'slowDisk') ? 'slow' : 'prompt';
  }
}
