/**
 * How a Kafka broker without a controller on its node finds the active one. It fetches from the leader that it knows.
 * When that request times out, it asks a random bootstrap server, which may be just as silent.
 */
import { pick } from '../world/random-streams.ts';
import { votersOf } from './plan.ts';
import type { SicknessWorld } from './sickness-world.ts';

/** controller.quorum.request.timeout.ms */
const TIMEOUT_MS = 2_000;

export class LeaderSearch {
  readonly #world: SicknessWorld;
  readonly #brokerId: number;
  #asked = 1;
  #timeoutAtMs = 0;

  constructor(world: SicknessWorld, brokerId: number) {
    this.#world = world;
    this.#brokerId = brokerId;
  }

  noteReset(controllerId: number): void {
    if (controllerId === this.#asked) this.#timeoutAtMs = 0;
  }

  /** Sends the next request, if one is due. Returns whether the active controller has replied. */
  step(): boolean {
    const { truth, timeline, active, controllers, streams, plan } = this.#world;
    const isReached = truth.areLinked(this.#brokerId, this.#asked);
    if (!isReached && timeline.nowMs < this.#timeoutAtMs) return false;
    this.#timeoutAtMs = timeline.nowMs + TIMEOUT_MS;
    if (isReached && this.#asked === active?.id) return true;
    const isInformed = isReached && controllers.get(this.#asked)?.isUp === true;
    const named = isInformed && active !== null && truth.areLinked(this.#asked, active.id) ? active.id : null;
    this.#asked = named ?? pick(streams.stream(`searches of ${this.#brokerId}`), votersOf(plan));
    return false;
  }
}
