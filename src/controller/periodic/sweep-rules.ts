/**
 * Which partitions each sweep gives another leader.
 *
 * Invariants:
 * 1. A demoted leader hands over only to a broker from which this controller has had a heartbeat.
 * 2. Leaderships return no faster than the brokers apply that.
 * 3. No preferred election takes a leadership from a sidelined broker. That is decided in `sickness/`.
 * 4. No leadership returns while a replica in sync shows a symptom. It may lag, and the election would lose more.
 */

import { isDemoted } from '../../metadata/demotions.ts';
import type { ScanStep } from '../../metadata/partitions/partition-rows.ts';
import { NO_LEADER } from '../../metadata/records.ts';
import { electsUncleanly } from '../configs/replication-rules.ts';
import type { ControllerContext } from '../context.ts';
import { AcceptableReplicas } from '../partitions/acceptable-replicas.ts';
import { LED_BY_OTHERS_COST } from '../partitions/row-scan.ts';
import type { SweepRule, SweepStep } from './sweep.ts';

/** Takes leaderships from demoted brokers. */
export function handOverRule(context: ControllerContext): SweepRule {
  const { state, sessions } = context;
  const { partitions } = state;
  const isWanted: SweepTest = (row, acceptable) =>
    isDemoted(state, partitions.leaderOf(row)) &&
    sessions.get(acceptable.successorOf(row, acceptable.isDemoted))?.heard === true; // invariant 1
  const isNeeded = (): boolean => {
    if (state.demotedBrokers.size === 0) return false;
    for (const { brokerId } of state.demotedBrokers.values()) if (partitions.leadsOf(brokerId) > 0) return true;
    return false;
  };
  const search = busyFirst(context, isWanted, (row) => partitions.leaderOf(row));
  return { election: 'HAND_OVER', awaitsBrokers: false, isNeeded, ...search };
}

/** Gives each broker that `mayLead` the partitions that prefer it. */
export function preferredRule(
  context: ControllerContext,
  mayLead: (brokerId: number, nowMs: number, row: number) => boolean,
): SweepRule {
  const { partitions } = context.state;
  const isWanted: SweepTest = (row, acceptable, nowMs) => {
    const leader = partitions.leaderOf(row);
    const preferred = partitions.replicaAt(row, 0);
    if (leader === preferred || context.sickness.isSidelined(leader)) return false; // invariant 3
    if (!acceptable.acceptsPreferred(row) || !mayLead(preferred, nowMs, row)) return false;
    return !partitions.isrOf(row).some((brokerId) => context.sickness.showsSymptom(brokerId)); // invariant 4
  };
  const search = busyFirst(context, isWanted, (row) => partitions.replicaAt(row, 0));
  return { election: 'PREFERRED', awaitsBrokers: true, ...search }; // invariant 2
}

/** Elects for the partitions without a leader whose topics allow unclean elections. */
export function uncleanRule(context: ControllerContext): SweepRule {
  const { partitions, topics } = context.state;
  return leaderlessRule(context, (row) => {
    const topic = topics.byNumber(partitions.topicNumberOf(row));
    return topic !== undefined && electsUncleanly(context, topic.name);
  });
}

/**
 * Elects for the partitions that a controller of release 0.6 has paused: they have no leader, although a replica in
 * sync could lead. One pass at the start of a term finds them.
 */
export function leftoverPauseRule(context: ControllerContext): SweepRule {
  const rule = leaderlessRule(context, (row, acceptable) => acceptable.successorOf(row, () => false) !== NO_LEADER);
  return { ...rule, isNeeded: () => context.state.partitions.leaderless > 0 };
}

function leaderlessRule({ state, options }: ControllerContext, select: SweepTest): SweepRule {
  const { partitions } = state;
  const scan = ({ fromRow, nowMs, out }: SweepStep): ScanStep => {
    if (partitions.leaderless === 0) return { found: 0, nextRow: partitions.rowEnd };
    const step = partitions.scanLeaderless(fromRow, options.maxScanRowsPerStep, out);
    const acceptable = new AcceptableReplicas(state, null);
    let found = 0;
    for (const row of out.subarray(0, step.found)) if (select(row, acceptable, nowMs)) out[found++] = row;
    return { found, nextRow: step.nextRow };
  };
  return { election: 'ONLINE', awaitsBrokers: false, scan };
}

type SweepTest = (row: number, acceptable: AcceptableReplicas, nowMs: number) => boolean;

/** Searches the busy topics, and then all rows. `chargedAt`: the broker whose budget an election uses. */
function busyFirst(
  { state, options, sickness, busyTopics }: ControllerContext,
  select: SweepTest,
  chargedAt: (row: number) => number,
): Pick<SweepRule, 'firstRows' | 'scan'> {
  const { partitions } = state;
  return {
    firstRows(nowMs) {
      const acceptable = new AcceptableReplicas(state, null, sickness.sidelinedIds);
      return busyTopics.firstToElect((row) => select(row, acceptable, nowMs));
    },
    scan({ fromRow, nowMs, out, budget }) {
      const acceptable = new AcceptableReplicas(state, null, sickness.sidelinedIds);
      const end = Math.min(partitions.rowEnd, fromRow + Math.ceil(options.maxScanRowsPerStep / LED_BY_OTHERS_COST));
      let found = 0;
      let row = fromRow;
      for (; row < end && found < out.length && !budget.isSpent; row++) {
        if (!partitions.isLive(row) || !select(row, acceptable, nowMs)) continue;
        out[found++] = row;
        budget.charge(chargedAt(row));
      }
      return { found, nextRow: row };
    },
  };
}
