/** The wires: one for each direction between two hosts, with delays, slowness, limited bandwidth, clogs and cuts. */
import type { Random } from '../../../src/base/random.ts';
import type { Counters } from '../counters.ts';
import type { Pipe } from './pipe.ts';
import { heavyTail, type RandomStreams } from './random-streams.ts';

export interface LinkParameters {
  /** The minimum delay in one direction. The median is 1.4 times as long, and a few delays are much longer. */
  readonly delayMs: number;
  readonly longestDelayMs: number;
  /** How long a message may be held before both ends close the connection. */
  readonly keepAliveMs: number;
  /** Time limit for connecting. */
  readonly connectTimeoutMs: number;
}

/** Host ids are below this. */
const MAX_HOSTS = 1000;

/** A message that was lost, or took longer than the wire's normal delay. */
export interface Disturbed {
  readonly from: number;
  readonly to: number;
  readonly sentMs: number;
  /** When it should have arrived. */
  readonly dueMs: number;
  /** null: it was lost. */
  readonly lateMs: number | null;
}

/** A change of a message on its way: a bit flips, or the rest is missing. */
export interface Mangling {
  readonly how: 'flip' | 'cut';
  readonly place: number;
}

/** A limited bandwidth, and a limit for waiting data. */
export interface Narrowness {
  readonly bytesPerMs: number;
  readonly queueBytes: number;
}

/** One direction between two hosts. */
export interface Wire {
  cuts: number;
  slowFactor: number;
  /** One random stream for each use, so that another broken connection does not change the delays. */
  readonly delays: Random;
  readonly retransmissions: Random;
  readonly breaks: Random;
  readonly pipes: Set<Pipe>;
  /** Changes for the next messages: an additional delay, or null for a loss. */
  readonly disturbances: (number | null)[];
  /** Changes of the content of the next messages between controllers. */
  readonly manglings: Mangling[];
  /** False epochs for the next messages between controllers. */
  readonly wrongEpochs: number[];
  /** null: unlimited. */
  narrow: Narrowness | null;
  /** The bandwidth that the wire has without faults, also after `healAll`; null: unlimited. */
  capacity: Narrowness | null;
  /** When the data sent through a narrow link so far has passed. */
  freeAtMs: number;
}

export class Links {
  readonly parameters: LinkParameters;
  readonly counters: Counters;
  /** Called for each message that was delayed or lost; null: not needed. */
  onDisturbed: ((message: Disturbed) => void) | null = null;
  readonly #streams: RandomStreams;
  readonly #wires = new Map<number, Wire>();
  readonly #cloggedUntilMs = new Map<number, number>();
  /** Hosts for which DNS does not answer. There are no new connections to them. */
  readonly hangingNames: Set<number> = new Set();

  constructor(parameters: LinkParameters, streams: RandomStreams, counters: Counters) {
    this.parameters = parameters;
    this.#streams = streams;
    this.counters = counters;
  }

  delayMs(from: number, to: number): number {
    return this.delayOn(this.wire(from, to));
  }

  delayOn(wire: Wire): number {
    return heavyTail(wire.delays, this.parameters.delayMs, this.parameters.longestDelayMs) * wire.slowFactor;
  }

  isCut(from: number, to: number): boolean {
    return this.wire(from, to).cuts > 0;
  }

  /** Cuts one direction. Each cut needs its own heal. */
  cut(from: number, to: number): void {
    this.wire(from, to).cuts++;
  }

  heal(from: number, to: number): void {
    const wire = this.wire(from, to);
    wire.cuts = Math.max(0, wire.cuts - 1);
    if (wire.cuts === 0) for (const pipe of [...wire.pipes]) pipe.healed();
  }

  slow(from: number, to: number, factor: number): void {
    this.wire(from, to).slowFactor = factor;
  }

  /** Nothing sent from or to a host arrives before this time. */
  clog(host: number, untilMs: number): void {
    this.#cloggedUntilMs.set(host, Math.max(untilMs, this.#cloggedUntilMs.get(host) ?? 0));
  }

  /** When the wire delivers a message that is sent now. */
  openAtMs(from: number, to: number): number {
    if (this.#cloggedUntilMs.size === 0) return 0;
    return Math.max(this.#cloggedUntilMs.get(from) ?? 0, this.#cloggedUntilMs.get(to) ?? 0);
  }

  /** null: the wire has its own capacity again. */
  narrow(from: number, to: number, narrow: Narrowness | null): void {
    const wire = this.wire(from, to);
    const waits = wire.narrow !== null;
    wire.narrow = narrow ?? wire.capacity;
    if (wire.narrow === null && waits) hurry(wire);
  }

  /** Limits the bandwidth for the rest of the run. */
  narrowPermanently(from: number, to: number, capacity: Narrowness): void {
    this.wire(from, to).capacity = capacity;
    this.narrow(from, to, capacity);
  }

  /** Changes the next message between controllers on the wire. */
  mangleNext(from: number, to: number, mangling: Mangling): void {
    this.wire(from, to).manglings.push(mangling);
  }

  /** Delays the next message by this time; null: it is lost. */
  disturbNext(from: number, to: number, delayMs: number | null): void {
    this.wire(from, to).disturbances.push(delayMs);
  }

  healAll(): void {
    const wereClogged = this.#cloggedUntilMs.size > 0;
    this.#cloggedUntilMs.clear();
    for (const wire of this.#wires.values()) {
      wire.cuts = 0;
      wire.slowFactor = 1;
      const waits = wereClogged || wire.narrow !== null;
      wire.narrow = wire.capacity;
      if (waits && wire.narrow === null) hurry(wire);
      wire.manglings.length = 0;
      wire.wrongEpochs.length = 0;
      for (const pipe of [...wire.pipes]) pipe.healed();
    }
  }

  wire(from: number, to: number): Wire {
    const key = from * MAX_HOSTS + to;
    let wire = this.#wires.get(key);
    if (wire === undefined) {
      wire = {
        cuts: 0,
        slowFactor: 1,
        delays: this.#streams.stream(`link ${from}>${to}`),
        retransmissions: this.#streams.stream(`retransmit ${from}>${to}`),
        breaks: this.#streams.stream(`break ${from}>${to}`),
        pipes: new Set(),
        disturbances: [],
        manglings: [],
        wrongEpochs: [],
        narrow: null,
        capacity: null,
        freeAtMs: 0,
      };
      this.#wires.set(key, wire);
    }
    return wire;
  }
}

/** Messages that wait for bandwidth or for a clog continue at once. */
function hurry(wire: Wire): void {
  wire.freeAtMs = 0;
  for (const pipe of wire.pipes) pipe.hurry();
}
