/** Measures what each broker's rates have to carry for the active moves, from the sizes that the brokers report. */

import type { ActiveMove } from '../../../metadata/moves/move-records.ts';
import { gainedBy, isDiskMove, moveKey } from '../../../metadata/moves/move-tables.ts';
import { DISK_RATE, FOLLOWER_RATE, LEADER_RATE, rateKey } from '../../../metadata/moves/throttles.ts';
import { servingLeaderAt } from '../../../metadata/partitions/offline-partitions.ts';
import { rowOf } from '../../../metadata/topics.ts';
import type { Decision } from '../context.ts';
import { MAX_REPORT_AGE_MS } from './copy-ledger.ts';
import { LogGrowth } from './log-growth.ts';

/** What counts against one rate of one broker. Amounts are in bytes per second. */
export interface RateLoad {
  readonly isLeader: boolean;
  /** The new messages that the broker receives, or that it sends to all followers. */
  traffic: number;
  /** By how much its copies gain on their leaders. */
  gain: number;
  /** What they must gain whatever the throttle, so that no disk fills. */
  minGain: number;
  /** Names the copies that are not in sync yet. */
  readonly copies: string[];
  /** The rates at the other ends of these copies. */
  readonly peers: Set<string>;
  /** Whether all its logs have been reported for long enough. */
  isSettled: boolean;
}

export class CopyTraffic {
  /** By broker and partition. */
  #logs = new Map<string, LogGrowth>();

  /** Has the brokers asked again, if that is due. Returns the loads by {@link rateKey}. */
  measure(decision: Decision, active: readonly ActiveMove[]): ReadonlyMap<string, RateLoad> {
    const { state, now } = decision;
    const before = this.#logs;
    this.#logs = new Map();
    const loads = new Map<string, RateLoad>();
    const loadOf = (key: string, isLeader: boolean): RateLoad => {
      const load = loads.get(key) ?? {
        isLeader,
        traffic: 0,
        gain: 0,
        minGain: 0,
        copies: [],
        peers: new Set(),
        isSettled: true,
      };
      loads.set(key, load);
      return load;
    };
    for (const move of active) {
      const topic = state.topics.byId(move.topicId);
      if (topic === undefined) continue;
      if (isDiskMove(move)) {
        const { brokerId } = move.toDirectory;
        const load = loadOf(rateKey(brokerId, DISK_RATE), false);
        load.traffic += this.#growthOf(decision, before, brokerId, move).bytesPerSecond;
        const broker = state.brokers.get(brokerId);
        const raise = broker && decision.disks.watchOf(broker)?.raises.get(`${move.topic}-${move.partition}`);
        load.minGain = Math.max(load.minGain, raise?.bytesPerSecond ?? 0);
        // The broker copies one replica after the other, so what they gain says nothing about the rate.
        load.isSettled = false;
        continue;
      }
      const row = rowOf(topic, move.partition);
      const leader = servingLeaderAt(state, row);
      const isFetching = (brokerId: number): boolean => brokerId !== leader && state.brokers.isActive(brokerId);
      const receivers = gainedBy(move).filter(isFetching);
      if (leader < 0 || receivers.length === 0) continue;
      const written = this.#growthOf(decision, before, leader, move);
      const from = rateKey(leader, LEADER_RATE);
      const sent = loadOf(from, true);
      sent.traffic += (move.from.filter(isFetching).length + receivers.length) * written.bytesPerSecond;
      for (const receiver of receivers) {
        const to = rateKey(receiver, FOLLOWER_RATE);
        const received = loadOf(to, false);
        received.traffic += written.bytesPerSecond;
        if (state.partitions.isrOf(row).includes(receiver)) continue;
        const copied = this.#growthOf(decision, before, receiver, move);
        for (const load of [sent, received]) {
          load.gain += copied.bytesPerSecond - written.bytesPerSecond;
          load.copies.push(`${moveKey(move)} ${leader} ${receiver}`);
          load.peers.add(load === sent ? to : from);
          load.isSettled &&= copied.isSettled(now.monotonicMs) && written.isSettled(now.monotonicMs);
        }
      }
    }
    return loads;
  }

  #growthOf(
    { state, disks, now }: Decision,
    before: ReadonlyMap<string, LogGrowth>,
    brokerId: number,
    move: ActiveMove,
  ): LogGrowth {
    const key = `${brokerId} ${moveKey(move)}`;
    const growth = before.get(key) ?? new LogGrowth();
    this.#logs.set(key, growth);
    const broker = state.brokers.get(brokerId);
    const name = `${move.topic}-${move.partition}`;
    disks.follow(brokerId, name);
    const status = broker && disks.request(broker, now.monotonicMs - MAX_REPORT_AGE_MS, now.monotonicMs, 'followed');
    if (status?.kind !== 'known') return growth;
    const replica = status.report.replicas.get(name);
    if (replica !== undefined) growth.note(status.requestedMs, replica.bytes);
    return growth;
  }
}
