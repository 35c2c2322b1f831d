/**
 * The one budget of time for unknown clients: connections that have not made a permitted request yet, at every port.
 * Their work includes TLS and logins, where one step can be long, and nothing but the address tells them apart.
 *
 * 1. Apart from a burst, they get at most half of the time. A long step is followed by a rest of the same length.
 * 2. The address that has lately used the least time goes first. Those of controllers and brokers have a head start,
 *    because at the beginning of a flood, its addresses have not used any time either.
 * 3. A connection that makes a permitted request gets the time of its short steps back. So brokers that connect all at
 *    once do not use the budget up, and their addresses stay in front.
 */
import { must } from '../../base/assert.ts';
import { BoundedMap } from '../../base/collections/bounded-map.ts';
import { QUANTUM_MS, repeatUntil, SLICE_MS, type Step, type Worker } from './work-queue.ts';

const SHARE = 0.5;
/** After a quiet time, the queue can work for so long without a rest. */
const BURST_MS = 2_000;
/** No step of an ordinary handshake or login takes as long. */
const LONG_STEP_MS = 20;
/** No work takes longer. Beyond this the process was paused, and new connections must not wait for that again. */
const MAX_STEP_MS = 200;
/** The time that an address has used counts half after so long. */
const HALF_LIFE_MS = 60_000;
const HEAD_START_MS = 1_000;
const MAX_ADDRESSES = 10_000;

export interface Unranked extends Pick<Worker, 'containment'> {
  readonly address: string;
  /** Queues a step that has more to do. The connection may have got a rank while it ran. */
  runLater(step: Step): void;
}

/** A connection, for as long as it has no rank. */
interface Visit {
  readonly client: Unranked;
  /** Those that wait, in order. */
  readonly steps: Set<Step>;
  shortStepsMs: number;
  isPermitted: boolean;
}

export class UnrankedQueue {
  readonly #visits = new WeakMap<Unranked, Visit>();
  /** By address. The connections of an address take turns. */
  readonly #waiting = new Map<string, Set<Visit>>();
  readonly #used = new BoundedMap<string, { readonly ms: number; readonly atMs: number }>(MAX_ADDRESSES);
  readonly #ofMembers = new BoundedMap<string, true>(MAX_ADDRESSES);
  /** When the share of the time will have paid for all work so far. */
  #paidAtMs = Number.NEGATIVE_INFINITY;
  #restUntilMs = 0;
  /** Of the current slice. */
  #spentMs = 0;
  #running: { readonly visit: Visit; readonly untilMs: number } | null = null;
  #isScheduled = false;

  /** Repeats `step` until it returns false: now, or in later turns. */
  run(client: Unranked, step: Step): void {
    const visit = this.#visitOf(client);
    const running = this.#running;
    if (visit.steps.size > 0) this.enqueue(client, step);
    else if (running?.visit === visit) {
      // Work within work is timed as a part of it.
      if (repeatUntil(client, step, running.untilMs)) client.runLater(step);
    } else if (running === null && !this.#isScheduled && this.#mayWork()) this.#runQuantum(visit, step);
    else this.enqueue(client, step);
  }

  /** Each step waits only once, however often it is submitted. */
  enqueue(client: Unranked, step: Step): void {
    const visit = this.#visitOf(client);
    visit.steps.add(step);
    this.#waiting.getOrInsertComputed(client.address, () => new Set()).add(visit);
    this.#schedule();
  }

  /** The connection has got a rank, or has ended. Returns its steps that wait. */
  release(client: Unranked, why: 'permitted' | 'closed'): readonly Step[] {
    const visit = this.#visits.get(client);
    if (visit === undefined) return [];
    this.#visits.delete(client);
    this.#leaveQueue(visit);
    visit.isPermitted = why === 'permitted';
    if (visit.isPermitted) this.#charge(client.address, -visit.shortStepsMs, performance.now()); // invariant 3
    return [...visit.steps];
  }

  /** A controller or a broker has been served at this address. */
  noteMember(address: string): void {
    this.#ofMembers.set(address, true);
  }

  #visitOf(client: Unranked): Visit {
    return this.#visits.getOrInsertComputed(client, newVisit);
  }

  #leaveQueue(visit: Visit): void {
    const { address } = visit.client;
    const visits = this.#waiting.get(address);
    if (visits?.delete(visit) === true && visits.size === 0) this.#waiting.delete(address);
  }

  /** Invariant 1. */
  #restMs(): number {
    return Math.max(this.#paidAtMs, this.#restUntilMs) - performance.now();
  }

  #mayWork(): boolean {
    return this.#spentMs < SLICE_MS && this.#restMs() <= 0;
  }

  #runQuantum(visit: Visit, step: Step): void {
    const { client } = visit;
    const startMs = performance.now();
    this.#running = { visit, untilMs: startMs + QUANTUM_MS };
    try {
      if (repeatUntil(client, step, this.#running.untilMs)) client.runLater(step);
    } finally {
      this.#running = null;
      const endMs = performance.now();
      const ms = Math.min(endMs - startMs, MAX_STEP_MS);
      this.#spentMs += ms;
      if (ms > LONG_STEP_MS) this.#restUntilMs = endMs + ms;
      else visit.shortStepsMs += ms;
      if (ms > LONG_STEP_MS || !visit.isPermitted) this.#charge(client.address, ms, endMs);
    }
  }

  #charge(address: string, ms: number, nowMs: number): void {
    this.#paidAtMs = Math.max(this.#paidAtMs, nowMs - BURST_MS) + ms / SHARE;
    this.#used.set(address, { ms: Math.max(0, this.#usedBy(address, nowMs) + ms), atMs: nowMs });
  }

  #usedBy(address: string, nowMs: number): number {
    const used = this.#used.get(address);
    return used === undefined ? 0 : used.ms * 2 ** ((used.atMs - nowMs) / HALF_LIFE_MS);
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    const restMs = this.#restMs();
    if (restMs > 0) setTimeout(this.#runSlice, Math.ceil(restMs));
    else setImmediate(this.#runSlice);
  }

  readonly #runSlice = (): void => {
    this.#spentMs = 0;
    const nowMs = performance.now();
    const addresses = [...this.#waiting.keys()].map((address) => ({
      address,
      usedMs: this.#usedBy(address, nowMs) - (this.#ofMembers.has(address) ? HEAD_START_MS : 0),
    }));
    // Invariant 2. An address keeps its turn only for a slice.
    for (const { address } of addresses.sort((a, b) => a.usedMs - b.usedMs))
      while (this.#mayWork() && this.#waiting.has(address)) this.#runNextOf(address);
    this.#isScheduled = false;
    if (this.#waiting.size > 0) this.#schedule();
  };

  #runNextOf(address: string): void {
    const visits = must(this.#waiting.get(address), 'the address must wait');
    const visit = must(visits.values().next().value, 'an address that waits has a connection');
    const step = must(visit.steps.values().next().value, 'a connection that waits has a step');
    visit.steps.delete(step);
    if (visit.steps.size === 0) this.#leaveQueue(visit);
    else if (visits.delete(visit)) visits.add(visit);
    this.#runQuantum(visit, step);
  }
}

function newVisit(client: Unranked): Visit {
  return { client, steps: new Set(), shortStepsMs: 0, isPermitted: false };
}
