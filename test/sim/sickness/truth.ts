/** What the faults of a plan mean for disks, ports and links at a given time. The controllers never see this. */
import type { Timeline } from '../world/timeline.ts';
import { type Fault, type FaultKind, HUNG_DEVICES } from './plan.ts';

export class Truth {
  /** The node whose link a `congestion` has filled; null: none. */
  congestedNode: number | null = null;
  readonly #timeline: Timeline;
  readonly #faults: readonly Fault[];
  #present: readonly Fault[] = [];

  constructor(timeline: Timeline, faults: readonly Fault[]) {
    this.#timeline = timeline;
    this.#faults = faults;
  }

  begin(fault: Fault): void {
    this.#present = [...this.#present, fault];
  }

  end(fault: Fault): void {
    this.#present = this.#present.filter((other) => other !== fault);
  }

  has(node: number, ...kinds: readonly FaultKind[]): boolean {
    return this.#present.some((fault) => fault.node === node && kinds.includes(fault.kind));
  }

  /** For the faults that belong to no node. */
  isPresent(kind: FaultKind): boolean {
    return this.#present.some((fault) => fault.kind === kind);
  }

  isDiskHung(node: number): boolean {
    return this.has(node, 'hungDisk', 'hungDisks', ...HUNG_DEVICES);
  }

  isDeviceHung(node: number): boolean {
    return this.has(node, ...HUNG_DEVICES);
  }

  isOffNetwork(node: number): boolean {
    return this.has(node, 'lostMachine', 'noNetwork', 'resetNetwork');
  }

  areLinked(one: number, other: number): boolean {
    if (one === other) return true;
    const isCut = this.#present.some((fault) => separates(fault, one, other));
    return !isCut && !this.isOffNetwork(one) && !this.isOffNetwork(other);
  }

  /** Whether packets from one machine reach the port for replicas on another. */
  reachesPort(from: number, to: number): boolean {
    return from === to || (this.areLinked(from, to) && !this.has(to, 'blockedPort'));
  }

  isCongested(one: number, other: number): boolean {
    return one !== other && (this.congestedNode === one || this.congestedNode === other);
  }

  isLinkSlow(one: number, other: number): boolean {
    if (this.isCongested(one, other)) return true;
    return one !== other && (this.has(one, 'slowLink') || this.has(other, 'slowLink'));
  }

  /** The faults that have begun, and had not ended `withinMs` ago. */
  recent(withinMs: number): readonly Fault[] {
    const { nowMs } = this.#timeline;
    return this.#faults.filter(({ atMs, durationMs }) => atMs <= nowMs && atMs + durationMs > nowMs - withinMs);
  }

  /**
   * The length of the longest stall of the node's broker that has lasted until `staleMs` ago, or longer. Stalls that
   * are less than `gapMs` apart count as one.
   */
  hungForMs(node: number, gapMs: number, staleMs: number): number {
    const { nowMs } = this.#timeline;
    const kinds: readonly FaultKind[] = ['hungDisk', 'hungDisks', 'frozenBroker', 'pausedMachine', ...HUNG_DEVICES];
    const stalls = this.#faults.filter((one) => one.node === node && kinds.includes(one.kind) && one.atMs <= nowMs);
    let [fromMs, toMs, longestMs] = [0, Number.NEGATIVE_INFINITY, 0];
    for (const { atMs, durationMs } of stalls.toSorted((a, b) => a.atMs - b.atMs)) {
      if (atMs > toMs + gapMs) fromMs = atMs;
      toMs = Math.max(toMs, Math.min(nowMs, atMs + durationMs));
      if (toMs >= nowMs - staleMs) longestMs = Math.max(longestMs, toMs - fromMs);
    }
    return longestMs;
  }
}

export function separates(fault: Fault, one: number, other: number): boolean {
  return cuts(fault, one, other) || cuts(fault, other, one);
}

function cuts({ kind, node, peer, sides }: Fault, one: number, other: number): boolean {
  if (sides !== undefined) return sides[0].includes(one) && sides[1].includes(other);
  return kind === 'cutLink' && node === one && peer === other;
}
