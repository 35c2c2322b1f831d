/** What a Kafka broker does to its disks over time: writes, retention, throttled copies and late deletions. */

import type { BrokerDisks, Log } from '../../fixtures/broker-disks.ts';
import { GIB } from '../../fixtures/disks.ts';

const MIB_PER_GIB = 1024;
/** Kafka evens out a rate over this time, and reads this much at once whatever the rate. */
const QUOTA_WINDOW_MS = 11_000;
const FETCH_GIB = 1 / MIB_PER_GIB;
const SEGMENT_GIB = 1 / MIB_PER_GIB;

export interface Habits {
  /** How fast it copies without a throttle. */
  readonly copyMibPerSecond: number;
  readonly retentionCheckMs: number;
  readonly deleteDelayMs: number;
  /** Whether retention resumes after a stopped copy, as from Kafka 4.2 on. */
  readonly resumesRetention: boolean;
}

export class BusyBroker {
  readonly #disks: BrokerDisks;
  readonly #habits: Habits;
  /** By `topic-partition`, as the following. Retention holds each replica at the size that it has at first. */
  readonly retainedGib: Map<string, number>;
  readonly writtenMibPerSecond = new Map<string, number>();
  /** A copy gets no further than this. */
  readonly damagedAtGib = new Map<string, number>();
  /** The replicas whose copies have vanished before they were complete. */
  readonly stopped: string[] = [];
  copyMibPerSecond: number;
  readonly #paused = new Set<string>();
  readonly #deletionsMs = new WeakMap<Log, number>();
  #copying = new Set<string>();
  #current: string | undefined;
  #copied: { readonly atMs: number; readonly gib: number }[] = [];
  #nowMs = 0;

  constructor(disks: BrokerDisks, habits: Habits) {
    this.#disks = disks;
    this.#habits = habits;
    this.copyMibPerSecond = habits.copyMibPerSecond;
    this.retainedGib = new Map(disks.logs.entries().map(([name, { gib }]) => [name, gib]));
  }

  /** Whether a stopped copy has left retention off. */
  get needsRestart(): boolean {
    return this.#paused.values().some((name) => !this.#disks.futures.has(name));
  }

  restart(): void {
    this.#paused.clear();
    this.#copied = [];
  }

  /** `rate`: the broker's config for its copies, in bytes per second. */
  work(ms: number, rate: string | null): void {
    const disks = this.#disks;
    for (const name of this.#copying.difference(disks.futures)) {
      this.stopped.push(name);
      if (this.#habits.resumesRetention) this.#paused.delete(name);
    }
    for (const name of disks.futures.keys()) this.#paused.add(name);
    this.#nowMs += ms;
    for (const [name, log] of disks.logs)
      log.gib += ((this.writtenMibPerSecond.get(name) ?? 0) * ms) / 1_000 / MIB_PER_GIB;
    this.#copy(ms, rate === null ? Number.POSITIVE_INFINITY : Number(rate) / GIB);
    this.#copying = new Set(disks.futures.keys());
    if (this.#nowMs % this.#habits.retentionCheckMs < ms) this.#applyRetention();
    const dueMs = (log: Log): number => this.#deletionsMs.getOrInsert(log, this.#nowMs + this.#habits.deleteDelayMs);
    disks.oldLogs = disks.oldLogs.filter((log) => dueMs(log) > this.#nowMs);
  }

  /** One replica after the other, in the order of their names. */
  #copy(ms: number, gibPerSecond: number): void {
    const { futures, logs } = this.#disks;
    const untilDamage = (name: string): number =>
      (this.damagedAtGib.get(name) ?? Number.POSITIVE_INFINITY) - (futures.get(name)?.gib ?? 0);
    const ready = [...futures]
      .filter(([name, { path }]) => (logs.get(name)?.path ?? path) !== path && untilDamage(name) > 1e-9)
      .map(([name]) => name)
      .sort();
    const name = ready.find((each) => each === this.#current) ?? ready[0];
    this.#current = name;
    this.#copied = this.#copied.filter(({ atMs }) => atMs > this.#nowMs - QUOTA_WINDOW_MS);
    const allowed = this.#copied.reduce((left, { gib }) => left - gib, (gibPerSecond * QUOTA_WINDOW_MS) / 1_000);
    if (name === undefined || allowed <= 1e-9) return;
    const possible = (this.copyMibPerSecond * ms) / 1_000 / MIB_PER_GIB;
    const gib = this.#disks.copyOne(name, Math.min(Math.max(allowed, FETCH_GIB), possible, untilDamage(name)));
    this.#copied.push({ atMs: this.#nowMs, gib });
    if (!futures.has(name)) this.#paused.delete(name);
  }

  #applyRetention(): void {
    for (const [name, log] of this.#disks.logs) {
      const excess = SEGMENT_GIB * Math.floor((log.gib - (this.retainedGib.get(name) ?? log.gib)) / SEGMENT_GIB);
      if (excess <= 0 || this.#paused.has(name)) continue;
      log.gib -= excess;
      this.#disks.oldLogs.push({ path: log.path, gib: excess });
    }
  }
}
