/** Which configs a restored topic gets, and whether the rules for new topics allow it. */

import type { Failure } from '../../../base/error.ts';
import { itemsOf, wholeNumberOf } from '../../../base/settings/config-values.ts';
import { throttledEntries } from '../../../metadata/moves/throttles.ts';
import type { ConfigEntry } from '../../../schema/commands/commands.ts';
import type { RestoreTopicCommand } from '../../../schema/commands/kept-topics.ts';
import type { DeletedTopic, KeptLog } from '../../../schema/commands/reports/kept-reports.ts';
import { topicConfigsFor } from '../../configs/former-topic-configs.ts';
import { newTopicConfigProblem } from '../../configs/topic-configs.ts';
import { RetentionChanges, type RetentionConfig } from '../../losses/retention-changes.ts';
import { creationProblem } from '../../topics/create-topics.ts';
import { FileBudget } from '../../topics/file-budget.ts';
import { configPolicy, NO_POLICIES } from '../../topics/policies.ts';
import { usableBrokers } from '../../topics/usable-brokers.ts';
import type { Decision } from '../context.ts';
import { wasTiered } from './recent-deletions.ts';
import type { Gap } from './restore-gaps.ts';
import type { PartitionPlan } from './restore-plan.ts';

const RETENTION = 'retention.ms';
/** The brokers have deleted the remote segments, so a tiered topic comes back as a local one. */
const TIERING = /^(remote\.|local\.retention\.)/;
const TIERING_GAP: Gap = {
  codes: ['no-tiering'],
  text: 'the topic will not use tiered storage, because the brokers have deleted its remote segments',
};
/** A message that expires within this time may be gone before the client has checked the result. */
const EXPIRY_MARGIN_MS = 60_000;

export function restoredConfigs(
  { state }: Decision,
  topic: DeletedTopic,
  { retentionMs }: RestoreTopicCommand,
): { readonly configs: readonly ConfigEntry[]; readonly gaps: readonly Gap[] } {
  const isTiered = wasTiered(topic);
  const definitions = topicConfigsFor(state.brokers);
  const configs: ConfigEntry[] = retentionMs === undefined ? [] : [{ name: RETENTION, value: retentionMs }];
  const gaps = isTiered ? [TIERING_GAP] : [];
  for (const config of topic.configs) {
    const { name, value } = config;
    if ((isTiered && TIERING.test(name)) || isOfMove(config) || (name === RETENTION && retentionMs !== undefined))
      continue;
    if (newTopicConfigProblem('kafka', name, value, definitions) === null) configs.push(config);
    else gaps.push({ codes: [`dropped-config:${name}`], text: droppedText(name) });
  }
  return { configs, gaps };
}

/** A reassignment names the replicas that it throttles. */
function isOfMove({ name, value }: ConfigEntry): boolean {
  return name.endsWith('.replication.throttled.replicas') && !throttledEntries(value ?? '').has('*');
}

function droppedText(name: string): string {
  return `the topic will not get its config ${name} back, because a new topic cannot have it with its old value`;
}

/** The shortest time for which a broker would keep the topic's messages; null: for ever. */
export function retentionMsOf(decision: Decision, configs: readonly ConfigEntry[]): number | null {
  const valuesOf = (config: RetentionConfig): readonly string[] => {
    const own = configs.find(({ name }) => name === config)?.value ?? null;
    return own === null ? new RetentionChanges(decision, []).defaults(config) : [own];
  };
  const limits = valuesOf(RETENTION)
    .map(wholeNumberOf)
    .filter((limit) => limit >= 0);
  const deletes = valuesOf('cleanup.policy').some((policy) => itemsOf(policy).includes('delete'));
  return deletes && limits.length > 0 ? Math.min(...limits) : null;
}

/** The partitions from which a broker would soon delete messages, in ascending order. */
export function expiringPartitions(logs: readonly KeptLog[], retentionMs: number | null): readonly number[] {
  const expiring = logs.filter(
    ({ oldestAgeMs }) =>
      retentionMs !== null && oldestAgeMs !== undefined && oldestAgeMs + EXPIRY_MARGIN_MS > retentionMs,
  );
  return [...new Set(expiring.map(({ partition }) => partition))].sort((a, b) => a - b);
}

/** The policies check only what the command changes. A topic that comes back as it was is no new topic. */
export function newTopicProblem(
  decision: Decision,
  { newName: name, name: oldName, retentionMs, policy }: RestoreTopicCommand,
  configs: readonly ConfigEntry[],
  partitions: readonly PartitionPlan[],
): Failure | null {
  const { state, options } = decision;
  const isChanged = name !== oldName || retentionMs !== undefined;
  const width = partitions.reduce(
    (least, { replicas }) => Math.min(least, replicas.length),
    usableBrokers(state).length,
  );
  const sizes = { partitions: partitions.length, replicationFactor: Math.max(1, width) };
  const asNew = { name, ...sizes, assignments: null, configs: isChanged ? configs : [] };
  const policies = { ...NO_POLICIES, topicNamePattern: name === oldName ? null : options.policies.topicNamePattern };
  // Unlike those of a new topic, its replicas go back to the brokers that had them.
  const returns = partitions.map(({ replicas }) => ({ from: [], to: replicas }));
  return (
    (retentionMs === undefined ? null : configPolicy(options.policies, RETENTION)) ??
    creationProblem({ ...decision, options: { ...options, policies } }, asNew, isChanged ? policy : undefined) ??
    new FileBudget(decision).takeForJob(returns)
  );
}
