/**
 * One seed: all brokers lose power three times, mostly together with the controllers, and their logs are cut at random.
 * They register again in any order, while the old registrations may still look alive, and recover for different times.
 * Before each loss, leaders change, followers lag and replicas move. Even seeds have eligible leader replicas.
 */
import type { PartitionRecord } from '../../../src/metadata/records.ts';
import { Violation } from '../oracles/oracle.ts';
import { between, chance, pick } from '../world/random-streams.ts';
import type { Broker } from './broker.ts';
import { PARTITIONS, partitionsOf } from './controllers.ts';
import { History, STEP_MS } from './history.ts';
import { SESSION_MS, SingleController } from './single-controller.ts';

const INVARIANTS = {
  P3: 'after a loss of power, a leader has every acknowledged message of every replica that has started in time',
  P4: "a partition gets its leader at most a minute later than on Kafka's controllers",
  P5: 'a partition does not wait on when all its replicas serve',
  P6: 'the leader has every acknowledged message that the leader on Kafka would have',
} as const;

const LOSSES = 3;
/** The times that the manual promises. The constants of the product play no part. */
const START_WITHIN_MS = 15_000;
const MAX_WAIT_MS = 60_000;
const ELECTION_MS = 3_000;
const LATE_MS = 130_000;

export interface PowerLossResult {
  readonly violation: Violation | null;
  /** Elections whose leader had acknowledged messages that the leader on Kafka would have lacked. */
  rescues: number;
  /** Elections that did not wait any longer for a replica. */
  timeouts: number;
  failOversInWait: number;
}

/** From the return of the power. */
interface Start {
  readonly broker: Broker;
  readonly registersMs: number;
  readonly servesMs: number;
}

export function runPowerLosses(seed: number): PowerLossResult {
  const history = new History(seed, new SingleController());
  const result: PowerLossResult = { violation: null, rescues: 0, timeouts: 0, failOversInWait: 0 };
  if (seed % 2 === 0) history.enableElr();
  try {
    for (let loss = 0; loss < LOSSES; loss++) {
      history.steps(between(history.random, 0, 80));
      for (let left = history.random.nextInt(3); left > 0; left--) history.leaveTail();
      check('P3', history.violation === null, `before loss ${loss + 1}: ${history.violation?.details}`);
      new Outage(history, result).run();
    }
    return result;
  } catch (thrown) {
    if (!(thrown instanceof Violation)) throw thrown;
    return { ...result, violation: thrown };
  }
}

/** One loss of power, until every partition has a leader that runs. */
class Outage {
  readonly #history: History;
  readonly #result: PowerLossResult;
  readonly #starts: readonly Start[];
  readonly #offline = new Set(PARTITIONS);
  /** By partition: whom Kafka's controller would have elected, and since when the active controller knows that. */
  readonly #onKafka = new Map<number, { readonly leader: Broker; readonly sinceMs: number }>();
  #nowMs = 0;
  #activatedMs = 0;

  constructor(history: History, result: PowerLossResult) {
    const { cluster, random } = history;
    this.#history = history;
    this.#result = result;
    const late = chance(random, 0.2) ? pick(random, cluster.brokers) : null;
    const maxStartMs = pick(random, [2_500, 4_000, START_WITHIN_MS - STEP_MS]);
    this.#starts = cluster.brokers.map((broker) => {
      const registersMs = broker === late && chance(random, 0.5) ? LATE_MS : random.nextInt(maxStartMs);
      const recoveryMs = random.nextInt(pick(random, [1, 2_000, 2_000, 40_000]));
      return { broker, registersMs, servesMs: broker === late ? LATE_MS : registersMs + recoveryMs };
    });
  }

  run(): void {
    const { cluster, random } = this.#history;
    for (const broker of cluster.brokers) this.#losePower(broker);
    if (chance(random, 0.8)) cluster.controllers.failOver();
    const failOverMs = STEP_MS * random.nextInt(60);
    for (; this.#offline.size > 0; this.#nowMs += STEP_MS) {
      if (this.#nowMs === failOverMs) this.#failOver();
      for (const { broker, registersMs, servesMs } of this.#starts) {
        broker.isRecovering = this.#nowMs < servesMs;
        if (this.#nowMs >= registersMs && !broker.isConnected) this.#start(broker);
      }
      cluster.advance(STEP_MS, serves);
      if (cluster.controllers.violation !== null) throw cluster.controllers.violation;
      for (const partition of partitionsOf(cluster.controllers))
        if (this.#offline.has(partition.partition)) this.#check(partition);
    }
    for (const broker of cluster.brokers) broker.isRecovering = false;
  }

  #losePower(broker: Broker): void {
    const { random } = this.#history;
    broker.stop();
    for (const partition of broker.hostedPartitions()) {
      const { length } = broker.log(partition);
      broker.loseTail(partition, length - between(random, 0, Math.min(length, pick(random, [0, 5, length]))));
    }
  }

  #start(broker: Broker): void {
    const { cluster } = this.#history;
    const before = partitionsOf(cluster.controllers);
    cluster.connect(broker);
    broker.beginEpochs(before);
  }

  #failOver(): void {
    this.#history.cluster.controllers.failOver();
    this.#activatedMs = this.#nowMs;
    if ([...this.#offline].some((partition) => this.#onKafka.has(partition))) this.#result.failOversInWait++;
  }

  #check({ partition, leader, replicas, isr, elr, lastKnownElr }: PartitionRecord): void {
    const starts = this.#starts.filter(({ broker }) => replicas.includes(broker.id));
    const serving = starts.map(({ broker }) => broker).filter(serves);
    const elected = serving.find(({ id }) => id === leader);
    if (elected !== undefined) {
      this.#checkLeader(partition, elected, starts);
      return;
    }
    const [last] = [...isr, ...elr, ...lastKnownElr];
    const returned = serving.find(({ id }) => id === last);
    if (returned !== undefined && !this.#onKafka.has(partition))
      this.#onKafka.set(partition, { leader: returned, sinceMs: this.#nowMs });
    const waitedMs = (sinceMs: number): number => this.#nowMs - Math.max(sinceMs, this.#activatedMs);
    const what = `no leader after ${this.#nowMs} ms: ${JSON.stringify({ partition, replicas, isr, elr, lastKnownElr })}`;
    check('P4', waitedMs(this.#onKafka.get(partition)?.sinceMs ?? this.#nowMs) <= MAX_WAIT_MS + STEP_MS, what);
    // A broker cannot register before the session of its previous process has ended.
    const allServeMs = Math.max(...starts.map(({ servesMs }) => servesMs));
    check('P5', waitedMs(allServeMs) <= SESSION_MS + ELECTION_MS, what);
  }

  #checkLeader(partition: number, leader: Broker, starts: readonly Start[]): void {
    const acknowledged = this.#history.cluster.acknowledged[partition] ?? new Set<number>();
    const heldBy = (broker: Broker): readonly number[] =>
      broker.log(partition).flatMap(({ message }) => (acknowledged.has(message) ? message : []));
    const held = new Set(heldBy(leader));
    const checkHasAllOf = (id: 'P3' | 'P6', other: Broker): void => {
      const lost = heldBy(other).filter((message) => !held.has(message));
      check(
        id,
        lost.length === 0,
        `broker ${leader.id} leads partition ${partition} without ${lost} of broker ${other.id}`,
      );
    };
    const onKafka = this.#onKafka.get(partition)?.leader ?? leader;
    checkHasAllOf('P6', onKafka);
    for (const { broker, servesMs } of starts) if (servesMs < LATE_MS) checkHasAllOf('P3', broker);
    if (held.size > heldBy(onKafka).length) this.#result.rescues++;
    if (starts.some(({ broker }) => !serves(broker))) this.#result.timeouts++;
    for (const message of acknowledged) if (!held.has(message)) acknowledged.delete(message);
    this.#offline.delete(partition);
  }
}

function serves({ isConnected, isRecovering }: Broker): boolean {
  return isConnected && !isRecovering;
}

function check(id: keyof typeof INVARIANTS, holds: boolean, what: string): void {
  if (!holds) throw new Violation(id, INVARIANTS[id], what);
}
