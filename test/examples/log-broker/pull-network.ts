/**
 * The pulls and responses in flight. A follower has one pull in flight at a time. After a newer pull it ignores the
 * response to the older one, whose request may still reach the leader at any later time.
 */
import type { Follower } from '../../../examples/log-broker/src/core/follower.ts';
import type { PullResult } from '../../../examples/log-broker/src/core/leader.ts';
import { logFailure } from '../../../examples/log-broker/src/core/log-error.ts';
import type { Pull, Replica } from '../../../examples/log-broker/src/core/replica.ts';
import { decodeEntries } from '../../../examples/log-broker/src/log/entry.ts';
import type { BrokerProcess } from './broker-process.ts';

export interface PullOnTheWay {
  readonly sender: BrokerProcess;
  readonly leader: number;
  readonly partition: number;
  readonly replica: Replica;
  readonly follower: Follower;
  readonly pull: Pull;
  /** null: the request is on the way. */
  readonly response: PullResult | null;
  readonly arrivesMs: number;
}

export interface PullNetworkHost {
  readonly nowMs: () => number;
  /** The process that runs as this broker; null: none. */
  readonly processOf: (brokerId: number) => BrokerProcess | null;
  /** `isRoutine`: the event is frequent. */
  readonly report: (brokerId: number, text: string, isRoutine: boolean) => void;
}

export class PullNetwork {
  /** The one-way delay of each broker's pulls, in milliseconds; Infinity: they are held until they are released. */
  readonly delayMs = new Map<number, number>();
  /** Truncations that were done. */
  cuts = 0;
  readonly #host: PullNetworkHost;
  #onTheWay: PullOnTheWay[] = [];
  /** Requests that their sender has given up on. */
  readonly #late: PullOnTheWay[] = [];
  readonly #newest = new WeakMap<Follower, Pull>();

  constructor(host: PullNetworkHost) {
    this.#host = host;
  }

  get nextArrivalMs(): number {
    return Math.min(
      Number.POSITIVE_INFINITY,
      ...this.#onTheWay.filter((one) => this.#reached(one)).map(({ arrivesMs }) => arrivesMs),
    );
  }

  /** Sends a pull for each partition that the broker follows, if none is in flight. */
  pull(brokerId: number): void {
    const sender = this.#host.processOf(brokerId);
    if (sender === null || sender.isPaused) return;
    for (const [partition, replica] of [...sender.replicas].sort(([a], [b]) => a - b)) {
      if (replica.role.kind !== 'follower') continue;
      const { follower } = replica.role;
      const { leader, leaderEpoch, position } = follower;
      if (leader < 0 || position === null || this.#onTheWay.some((one) => one.follower === follower)) continue;
      const pull = { brokerId, brokerEpoch: sender.brokerEpoch, leaderEpoch, ...position };
      this.#newest.set(follower, pull);
      this.#send({ sender, leader, partition, replica, follower, pull, response: null, arrivesMs: 0 });
    }
    this.run();
  }

  /** Times out the sender's pulls. It counts them as lost, but the requests may still arrive. */
  giveUp(brokerId: number): void {
    const own = (one: PullOnTheWay): boolean => one.pull.brokerId === brokerId;
    for (const one of this.#onTheWay) if (own(one)) this.#newest.delete(one.follower);
    this.#late.push(...this.#onTheWay.filter((one) => own(one) && one.response === null));
    this.#onTheWay = this.#onTheWay.filter((one) => !own(one));
  }

  /** Delivers a request to the leader after its sender has given up on it. */
  deliverLate(which: number): void {
    const [late] = this.#late.splice(which % Math.max(1, this.#late.length), 1);
    if (late !== undefined) this.#deliver(late);
  }

  /** Releases held pulls: the first call delivers them to the leader, the second delivers the responses. */
  release(brokerId: number): void {
    const nowMs = this.#host.nowMs();
    const due = this.#onTheWay.filter((one) => one.pull.brokerId === brokerId);
    this.#onTheWay = this.#onTheWay.map((one) => (due.includes(one) ? { ...one, arrivesMs: nowMs } : one));
    this.run();
  }

  /** Delivers the messages that are due, and returns whether there were any. */
  run(): boolean {
    let count = 0;
    for (let next = this.#takeDue(); next !== undefined; next = this.#takeDue()) {
      this.#deliver(next);
      count++;
    }
    return count > 0;
  }

  #takeDue(): PullOnTheWay | undefined {
    const nowMs = this.#host.nowMs();
    const at = this.#onTheWay.findIndex((one) => one.arrivesMs <= nowMs && this.#reached(one));
    return at < 0 ? undefined : this.#onTheWay.splice(at, 1)[0];
  }

  /** A paused process receives nothing. */
  #reached({ response, sender, leader }: PullOnTheWay): boolean {
    return response === null ? this.#host.processOf(leader)?.isPaused !== true : !sender.isPaused;
  }

  #send(one: PullOnTheWay): void {
    const delayMs = this.delayMs.get(one.pull.brokerId) ?? 0;
    this.#onTheWay.push({ ...one, arrivesMs: this.#host.nowMs() + delayMs });
  }

  #deliver(one: PullOnTheWay): void {
    if (one.response !== null) this.#handleResponse(one, one.response);
    else {
      const leader = this.#host.processOf(one.leader);
      if (leader === null) return;
      this.#send({ ...one, response: this.#response(leader, one) });
    }
  }

  #response(leader: BrokerProcess, { pull, partition }: PullOnTheWay): PullResult {
    const replica = leader.replicas.get(partition);
    if (replica === undefined) {
      const text = `this broker has no replica of t-${partition} yet`;
      return { kind: 'refused', failure: logFailure('UNKNOWN_TOPIC_OR_PARTITION', text) };
    }
    const failure = replica.notePull(pull, this.#host.nowMs());
    return failure === null ? replica.handlePull(pull) : { kind: 'refused', failure };
  }

  #handleResponse({ sender, replica, follower, pull, leader }: PullOnTheWay, response: PullResult): void {
    const { brokerId, offset } = pull;
    const { role } = replica;
    const isOver = role.kind !== 'follower' || role.follower !== follower || this.#newest.get(follower) !== pull;
    if (isOver || this.#host.processOf(brokerId) !== sender) return;
    const asks = `pulls ${replica.name} from ${leader} at ${offset}`;
    switch (response.kind) {
      case 'refused':
        this.#host.report(brokerId, `${asks}: refused, ${response.failure.code}`, true);
        break;
      case 'diverging': {
        const { endOffset, lostCommitted } = follower.cut(response.end);
        this.cuts++;
        const where = `the leader's epoch ${response.end.epoch} ends at ${response.end.endOffset}`;
        const loss = lostCommitted ? ', COMMITTED MESSAGES ARE LOST' : '';
        this.#host.report(brokerId, `${asks}: the logs differ, ${where}; cuts its log to ${endOffset}${loss}`, false);
        break;
      }
      case 'entries': {
        const before = follower.highWatermark;
        follower.takeEntries(response.entries, response.highWatermark);
        const texts = decodeEntries(response.entries).map(({ value }) => Buffer.from(value).toString());
        const got = texts.length === 0 ? 'nothing new' : texts.join(' ');
        const isNews = texts.length > 0 || before !== follower.highWatermark;
        const reported = `high watermark ${response.highWatermark}`;
        this.#host.report(brokerId, isNews ? `${asks}: ${got}, ${reported}` : `${asks}: nothing new`, true);
        break;
      }
    }
  }
}
