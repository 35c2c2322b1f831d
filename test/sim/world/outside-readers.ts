/**
 * Clients without a registration, and nodes of other clusters. They come to every controller at any time, with any id
 * and any position, and ignore all responses. They do not use the simulated network, and have their own random numbers.
 */
import { epoch } from '../../../src/base/ids.ts';
import type { Random } from '../../../src/base/random.ts';
import type { Driver } from '../../../src/engine/driver/driver.ts';
import type { FollowSink } from '../../../src/engine/driver/ports.ts';
import type { ReplyTo } from '../../../src/raft/events.ts';
import type { Counters } from '../counters.ts';
import type { Violation } from '../oracles/oracle.ts';
import { OutsiderLimit, type OutsiderLimitParts } from '../oracles/outsider-limit.ts';
import { type Claim, claimText, drawClaim, kafkaFetchOf, raftFetchOf } from './outsider-claims.ts';
import type { SimProcess } from './process.ts';
import { chance, heavyTail, type RandomStreams } from './random-streams.ts';
import { kafkaConnection } from './rpc.ts';
import type { Timeline } from './timeline.ts';

/** The time between two requests to one controller. */
const GAP_MS = { min: 100, max: 3_000 };
/** How likely the next request repeats the last one, as that of a broker does. */
const REPEATS = 0.5;

const IGNORING_SINK: FollowSink = {
  snapshotBegin: () => false,
  snapshotChunk: () => false,
  snapshotEnd: () => false,
  batches: () => false,
  failed: () => {},
};

/**
 * In the profiles with scenarios, outsiders come in every fourth seed.
 * In the others, a run has the same events as without them.
 */
export function hasOutsiders(seed: number): boolean {
  return seed % 4 === 0;
}

/**
 * In the separate worlds, they come in every twelfth seed from 20 on, because tests choose among the first seeds by
 * their events. It must not be a multiple of three: in those, the brokers of `sickness` report no connections at all,
 * so the closed one of an outsider would look like a broker's last.
 */
export function hasOutsidersInSeparateWorld(seed: number): boolean {
  return seed >= 20 && seed % 12 === 8;
}

export interface ReadersWorld {
  readonly timeline: Timeline;
  readonly counters: Counters;
  readonly streams: RandomStreams;
}

export class OutsideReaders {
  /** false: the invariant is checked, but no outsider comes to controllers that start from now on. */
  areComing: boolean;
  readonly #world: ReadersWorld;
  readonly #report: (violation: Violation) => void;

  constructor(world: ReadersWorld, areComing: boolean, report: (violation: Violation) => void) {
    this.#world = world;
    this.areComing = areComing;
    this.#report = report;
  }

  /** Starts a controller under the invariant. Outsiders come to it until its process ends. */
  startDriver(process: SimProcess, parts: Pick<OutsiderLimitParts, 'ports' | 'options' | 'hasDiskForgotten'>): Driver {
    const { counters } = this.#world;
    const report = (violation: Violation): void => void (process.alive && this.#report(violation));
    const limit = new OutsiderLimit({ ...parts, nodeId: process.nodeId, counters, report });
    if (this.areComing) new Visits(this.#world, process, limit).scheduleNext();
    return limit.driver;
  }
}

/** The outsiders at one process of a controller, one after the other. */
class Visits {
  readonly #world: ReadersWorld;
  readonly #process: SimProcess;
  readonly #limit: OutsiderLimit;
  readonly #random: Random;
  #claim: Claim | null = null;
  /** Ends the last connection. */
  #leave: () => void = () => {};
  /** The network counts upwards, so it drops the responses to these requests. */
  #replyTo = 0;

  constructor(world: ReadersWorld, process: SimProcess, limit: OutsiderLimit) {
    this.#world = world;
    this.#process = process;
    this.#limit = limit;
    this.#random = world.streams.stream(`outsiders ${process.nodeId}/${process.incarnation}`);
  }

  scheduleNext(): void {
    const gapMs = heavyTail(this.#random, GAP_MS.min, GAP_MS.max);
    this.#world.timeline.after(gapMs, 'outsider', this.#process.nodeId, () =>
      this.#process.run(() => {
        this.#limit.endConnection(this.#claim?.id ?? -1, this.#leave);
        this.#send();
        this.scheduleNext();
      }),
    );
  }

  #send(): void {
    const { driver } = this.#limit;
    const claim = this.#claim !== null && chance(this.#random, REPEATS) ? this.#claim : drawClaim(this.#random, driver);
    this.#claim = claim;
    const knownEpoch = epoch(Math.max(0, driver.status().epoch + claim.epochsAhead));
    const what = claimText(claim, knownEpoch);
    this.#world.counters.add(`outsider.${claim.way}`);
    this.#limit.forOutsider(what, () => {
      if (claim.way === 'follow') {
        const brokerId = claim.id < 0 ? undefined : claim.id;
        this.#leave = driver.follow(
          { position: claim.position, followerName: 'outsider', brokerId },
          IGNORING_SINK,
        ).cancel;
      } else if (claim.way === 'raftFetch') {
        const replyTo = --this.#replyTo as ReplyTo;
        driver.inbox.request(replyTo, raftFetchOf(claim, knownEpoch, driver.status().clusterId));
        this.#leave = () => driver.inbox.requestCancelled(replyTo);
      } else this.#sendKafkaFetch(what, kafkaFetchOf(claim, knownEpoch));
    });
  }

  /** A request that waits is looked at again later, and that is the outsider's doing too. */
  #sendKafkaFetch(what: string, frame: Uint8Array): void {
    const { nodeId } = this.#process;
    const run = (code: () => void): void => this.#process.run(() => this.#limit.forOutsider(what, code));
    const served = { process: { nodeId, run }, service: this.#limit.driver };
    const connection = kafkaConnection(this.#world.timeline, served, '4.4.0');
    connection.send(frame, () => {});
    this.#leave = () => connection.close();
  }
}
