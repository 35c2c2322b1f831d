/**
 * The effective value of topic configs that the controller uses: the topic's own, the brokers' default, or the static
 * one.
 */

import { isTrue, wholeNumberOf } from '../../base/settings/config-values.ts';
import type { BrokersView } from '../../metadata/brokers.ts';
import { type ConfigsView, DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import { isDemoted } from '../../metadata/demotions.ts';
import { ELR_FEATURE } from '../../metadata/features.ts';
import { MIN_INSYNC_REPLICAS } from '../../metadata/min-isr.ts';
import { otherLeaderlessCount, TRANSACTIONS_TOPIC } from '../../metadata/partitions/transaction-log.ts';
import type { ControllerContext } from '../context.ts';
import type { ControllerOptions } from '../options.ts';
import type { Election, ElectionRules } from '../partitions/partition-change.ts';

export const UNCLEAN_LEADER_ELECTION = 'unclean.leader.election.enable';

/** The source of configs: the present state, or the state after a unit. */
export interface ReplicationContext {
  readonly options: Pick<ControllerOptions, 'minInsyncReplicas' | 'uncleanLeaderElection'>;
  readonly state: { readonly configs: Pick<ConfigsView, 'valueOf'> };
}

/** Whether partitions have eligible leader replicas besides the ISR. */
export function elrEnabled(context: Pick<ControllerContext, 'state'>): boolean {
  return context.state.features.levelOf(ELR_FEATURE) > 0;
}

/**
 * The min.insync.replicas that decides about the ELR and about the end of a reassignment. As in Kafka, the brokers'
 * files do not count: they are not in the log, so the next active controller might decide otherwise. Everything that
 * asks whether brokers take writes uses `known-minimums.ts`.
 */
export function minIsrForElections(context: ReplicationContext, topicName: string): number {
  const value = dynamicValue(context, topicName, MIN_INSYNC_REPLICAS);
  return value === null ? context.options.minInsyncReplicas : wholeNumberOf(value);
}

/** Whether the topic prefers losing records to staying without a leader. */
export function electsUncleanly(context: ReplicationContext, topicName: string): boolean {
  const value = dynamicValue(context, topicName, UNCLEAN_LEADER_ELECTION);
  return value === null ? context.options.uncleanLeaderElection : isTrue(value);
}

/** What decides between a clean and an unclean election. */
export interface ElectionContext extends ReplicationContext {
  readonly options: ReplicationContext['options'] & Pick<ControllerOptions, 'requestsLogEnds'>;
  readonly state: ReplicationContext['state'] & { readonly brokers: Pick<BrokersView, 'clusterKind'> };
}

/** Whether the controller asks the brokers for their log ends. Native brokers have no request for that. */
export function canRequestLogEnds({ options, state }: ElectionContext): boolean {
  return options.requestsLogEnds && state.brokers.clusterKind() === 'kafka';
}

/**
 * The election that follows when a partition with this leader changes. If it has none and brokers report their log
 * ends, an unclean election comes later, in `log-end-elections.ts`.
 */
export function electionFor(context: ElectionContext, topicName: string, leader: number): Election {
  return electsUncleanly(context, topicName) && (leader >= 0 || !canRequestLogEnds(context)) ? 'UNCLEAN' : 'ONLINE';
}

/** Whether this topic waits for the longest log (`longest-log.ts`). One that elects uncleanly prefers not to wait. */
export function comparesLogs(context: ElectionContext, topicName: string): boolean {
  return canRequestLogEnds(context) && !electsUncleanly(context, topicName);
}

/** The log ends that brokers have reported. */
export function reportedLogEnds({ state, logEnds }: ControllerContext): NonNullable<ElectionRules['logEndOf']> {
  return (partition, brokerId) => {
    const broker = state.brokers.get(brokerId);
    return broker === undefined ? null : (logEnds.get(partition, broker)?.logEnd ?? null);
  };
}

/** Whether the partitions of this topic that have no leader wait for others (invariant 1 of `log-end-elections.ts`). */
export function isDeferred(context: ControllerContext, topicName: string): boolean {
  return topicName === TRANSACTIONS_TOPIC && canRequestLogEnds(context) && otherLeaderlessCount(context.state) > 0;
}

/** The rules for elections in this topic. */
export function rulesFor(
  context: ControllerContext,
  topicName: string,
  isAcceptable: ElectionRules['isAcceptable'],
): ElectionRules {
  return {
    elrEnabled: elrEnabled(context),
    minIsr: minIsrForElections(context, topicName),
    isAcceptable,
    logEndOf: reportedLogEnds(context),
    comparesLogs: comparesLogs(context, topicName),
    isDeferred: isDeferred(context, topicName),
    isDemoted: (brokerId) => isDemoted(context.state, brokerId) || context.sickness.isSidelined(brokerId),
    isFenced: (brokerId) => context.state.brokers.get(brokerId)?.fenced === true,
  };
}

function dynamicValue(context: Pick<ReplicationContext, 'state'>, topicName: string, name: string): string | null {
  const { configs } = context.state;
  return configs.valueOf('TOPIC', topicName, name) ?? configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, name);
}
