/** Collects what `base/brokers/early-gate.ts` needs to know about a partition, and asks it. */
import { must } from '../../../../base/assert.ts';
import {
  type Closer,
  closerOf,
  EARLY_FAILOVER_TOPICS,
  type GateConfigs,
  type Producers,
} from '../../../../base/brokers/early-gate.ts';
import { LOSSLESS_TOPICS } from '../../../../base/lossless-topics.ts';
import { itemsOf } from '../../../../base/settings/config-values.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../../../metadata/configs.ts';
import type { ReadonlyState } from '../../../../metadata/readonly-state.ts';
import { NO_LEADER } from '../../../../metadata/records.ts';
import { knownDefaults, RowMinimums } from '../../../configs/known-minimums.ts';
import type { ControllerContext } from '../../../context.ts';
import type { NodeReports } from '../node-reports.ts';
import type { LogReadings } from './log-readings.ts';

/** The cost of deciding a row, in units of rows scanned. */
export const VISIT_COST = 100;

export type GateContext = ControllerContext & {
  readonly sickness: { readonly reports: NodeReports; isLost(brokerId: number): boolean };
};

export function gateConfigsOf({ configs }: ReadonlyState): GateConfigs {
  const patternsOf = (name: string): readonly string[] =>
    itemsOf(configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, name) ?? '');
  return { early: patternsOf(EARLY_FAILOVER_TOPICS), lossless: patternsOf(LOSSLESS_TOPICS) };
}

/** Valid for one pass over the partitions. */
export class PartitionGates {
  /** By node: the topics that it must read, because the gate is closed for lack of their logs. */
  readonly toRead: Map<number, Set<string>> = new Map();
  readonly #context: GateContext;
  readonly #readings: LogReadings;
  readonly #configs: GateConfigs;
  readonly #minimums: RowMinimums;

  constructor(context: GateContext, readings: LogReadings) {
    this.#context = context;
    this.#readings = readings;
    this.#configs = gateConfigsOf(context.state);
    this.#minimums = new RowMinimums(context.state, knownDefaults(context));
  }

  /** For taking the broker out of the partition, and locking its clients out; null: the gate is open. */
  closerAt(row: number, brokerId: number): Closer | null {
    const { partitions } = this.#context.state;
    const [leader, isr] = [partitions.leaderOf(row), partitions.isrOf(row)];
    // The last replica leads again when it wakes up, and then stores what waits in its sockets.
    const isLast = leader === NO_LEADER && [...isr, ...partitions.elrOf(row)].includes(brokerId);
    const others = isr.includes(brokerId) ? isr.filter((id) => id !== brokerId) : [];
    return this.closerOfChange(row, others, leader === brokerId || isLast ? brokerId : null);
  }

  /** For a change that leaves these replicas in sync. `formerLeader` null: the leader and its clients stay. */
  closerOfChange(row: number, inSync: readonly number[], formerLeader: number | null): Closer | null {
    const topic = this.topicAt(row);
    const leavesOneReplica = inSync.length === 1 && inSync.some((id) => this.#minimums.lowestAt(row, id) <= 1);
    const disturbed = formerLeader === null ? null : this.#producersOf(topic, formerLeader, inSync);
    const closer = closerOf({ topic, disturbed, leavesOneReplica }, this.#configs);
    if (closer === 'UNREAD' && formerLeader !== null) this.#noteUnread(topic, [formerLeader, ...inSync]);
    return closer;
  }

  topicAt(row: number): string {
    const { topics, partitions } = this.#context.state;
    return must(topics.byNumber(partitions.topicNumberOf(row)), 'a live row has no topic').name;
  }

  #producersOf(topic: string, leaderId: number, inSync: readonly number[]): Producers {
    if (this.#context.sickness.reports.hasEarlierRelease(leaderId)) return 'UNREAD';
    return this.#readings.producersOf(topic, this.#canRead(leaderId) ? leaderId : null, inSync);
  }

  #noteUnread(topic: string, nodeIds: readonly number[]): void {
    for (const nodeId of nodeIds)
      if (this.#canRead(nodeId) && !this.#readings.hasAsked(nodeId, topic))
        this.toRead.getOrInsertComputed(nodeId, () => new Set()).add(topic);
  }

  /** The last report of a lost node has not expired yet. */
  #canRead(nodeId: number): boolean {
    const { sickness } = this.#context;
    return sickness.reports.canReadLogs(nodeId) && !sickness.isLost(nodeId);
  }
}
