/** The brokers of a cluster. Each keeps its directories, and has one incarnation after another. */

import type { NodeId } from '../../../src/base/ids.ts';
import { SeededRandom } from '../../../src/base/random.ts';
import { randomUuid } from '../../../src/base/uuid.ts';
import { brokerIds } from '../scenario.ts';
import { Actor } from './actor.ts';
import { SimBroker } from './broker.ts';
import { BrokerListeners } from './broker-listeners.ts';
import { chance, uniform } from './random-streams.ts';

/** Time until a new process starts after a broker has stopped by itself. */
const RESTART_MS = 1000;
/** Probability that a broker which did not stop cleanly brings the mark of an earlier clean stop, as from a backup. */
const OLD_MARK = 0.4;
/** Probability that a broker dies right after its registration, and restarts at once. */
const DIES_YOUNG = 0.04;
const BACK_MS = 30;
/** Probability that a broker dies during its shutdown, after at most this time, and restarts at once. */
const DIES_LEAVING = 0.15;
const LEAVING_MS = 12;

export class BrokerFleet extends Actor {
  readonly #running = new Map<NodeId, SimBroker>();
  readonly #dirs = new Map(
    brokerIds(this.world.scenario.config).map((id) => {
      const random = this.world.streams.stream(`directory ${id}`);
      return [id, [randomUuid(random), randomUuid(random)]];
    }),
  );
  readonly #listeners = new BrokerListeners(this.world);
  readonly #starts = new Map<NodeId, number>();
  readonly #retired = new Set<NodeId>();
  /** The epochs that brokers stored at their last clean stop. Removed when they start again. */
  readonly #cleanEpochs = new Map<NodeId, number>();
  /** The same, but never removed. */
  readonly #oldMarks = new Map<NodeId, number>();
  /** The epoch of the previous registered incarnation. */
  readonly #formerEpochs = new Map<NodeId, number>();

  /** undefined: it is not running. */
  get(id: NodeId): SimBroker | undefined {
    return this.#running.get(id);
  }

  has(id: NodeId): boolean {
    return this.#running.has(id);
  }

  /** The epoch of the incarnation before the present one; null: none was registered. */
  formerEpochOf(id: NodeId): number | null {
    return this.#formerEpochs.get(id) ?? null;
  }

  /** The running brokers. */
  values(): Iterable<SimBroker> {
    return this.#running.values();
  }

  start(id: NodeId): void {
    const logDirs = this.#dirs.get(id);
    if (logDirs === undefined || this.#running.has(id) || this.#retired.has(id)) return;
    const { timeline, counters, seed } = this.world;
    const { secondDirectories, activeMs } = this.world.scenario.config;
    const incarnation = (this.#starts.get(id) ?? 0) + 1;
    this.#starts.set(id, incarnation);
    const draw = (what: string, probability: number): boolean =>
      chance(new SeededRandom(seed, `${what} ${id}/${incarnation}`), probability);
    const oldMark = draw('old mark', OLD_MARK) ? this.#oldMarks.get(id) : undefined;
    const diesYoung = draw('dies young', DIES_YOUNG);
    const broker: SimBroker = new SimBroker(this.world, {
      process: this.world.newProcess(id, incarnation),
      logDirs: logDirs.slice(0, secondDirectories && incarnation > 1 ? 2 : 1),
      previousBrokerEpoch: this.#cleanEpochs.get(id) ?? oldMark ?? null,
      onRegistered: () => {
        this.world.registered(id);
        this.#listeners.watch(broker);
        if (!diesYoung || timeline.nowMs > activeMs) return;
        counters.add('broker.diesYoung');
        timeline.after(0, 'broker.exit', id, () => this.kill(id, false));
        timeline.after(BACK_MS, 'start', id, () => this.start(id));
      },
      onStopped: (cleanEpoch) => {
        if (cleanEpoch !== null) {
          this.#cleanEpochs.set(id, cleanEpoch);
          this.#oldMarks.set(id, cleanEpoch);
        }
        timeline.after(0, 'broker.exit', id, () => this.kill(id, false));
        timeline.after(RESTART_MS, 'start', id, () => this.start(id));
      },
    });
    this.#cleanEpochs.delete(id);
    this.#running.set(id, broker);
    broker.process.run(() => broker.start());
  }

  /** Usually a clean shutdown. */
  shutDown(id: NodeId): void {
    const broker = this.#running.get(id);
    if (broker === undefined) return;
    broker.process.run(() => broker.shutdown());
    const { counters, seed, timeline } = this.world;
    const random = new SeededRandom(seed, `dies leaving ${id}/${this.#starts.get(id)}`);
    if (!chance(random, DIES_LEAVING)) return;
    timeline.after(uniform(random, 1, LEAVING_MS), 'broker.exit', id, () => {
      if (this.#running.get(id) !== broker) return;
      counters.add('broker.diesLeaving');
      this.kill(id, false);
      timeline.after(BACK_MS, 'start', id, () => this.start(id));
    });
  }

  /** `silently`: the whole machine fails, so peers are not notified. */
  kill(id: NodeId, silently: boolean): void {
    const broker = this.#running.get(id);
    if (broker === undefined) return;
    broker.process.die();
    const { brokerEpoch } = broker.core;
    if (brokerEpoch !== null) this.#formerEpochs.set(id, brokerEpoch);
    if (brokerEpoch !== null) this.world.oracles.notify('brokerDied', brokerEpoch);
    this.#listeners.died(broker, silently);
    this.world.rpc.died(broker.process, silently);
    this.#running.delete(id);
  }

  /** Returns false if no controller had a connection to the broker's listener. */
  blockListener(id: NodeId, durationMs: number): boolean {
    const broker = this.#running.get(id);
    return broker !== undefined && this.#listeners.block(broker, durationMs);
  }

  /** Stops the broker for good. */
  retire(id: NodeId): void {
    this.#retired.add(id);
    this.kill(id, false);
  }
}
