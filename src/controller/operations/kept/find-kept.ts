/** Finds the deleted topic that a command means. */
import { type Failure, failure } from '../../../base/error.ts';
import { KEEP_DELETED_TOPICS } from '../../../base/settings/kept-topics.ts';
import { bytesText, timeSpanText } from '../../../base/text/amount-text.ts';
import { timeText } from '../../../base/text/time-text.ts';
import type { Uuid } from '../../../base/uuid.ts';
import { compareDeletions } from '../../../schema/commands/reports/kept-reports.ts';
import type { Decision } from '../context.ts';
import { keepMs, maxKeptTopics } from './kept-limits.ts';
import type { KeptEntry } from './kept-table.ts';

interface Selector {
  readonly name: string;
  readonly topicId: Uuid | null;
}

/** Purged ones too. The client's rights were checked for the name, so an id alone never selects a topic. */
export function matchingKept({ kept, now }: Decision, { name, topicId }: Selector): readonly KeptEntry[] {
  return kept.entries(now).filter(({ topic }) => topic.name === name && topic.topicId === (topicId ?? topic.topicId));
}

/** A topic whose files are gone is meant only if its restore is being finished, or if there is no other. */
export function findKept(decision: Decision, selector: Selector & { readonly newName: string }): KeptEntry | Failure {
  const { kept, now } = decision;
  const all = matchingKept(decision, selector).filter(({ isPurged }) => !isPurged);
  const restored = all.filter((entry) => kept.restoredFrom(entry).some(({ name }) => name === selector.newName));
  const mayHaveFiles = (entry: KeptEntry): boolean =>
    kept.describe(entry, now).keptPartitions > 0 || kept.unfinished(entry, now.monotonicMs).length > 0;
  const entries = [restored, all.filter(mayHaveFiles), all].find((each) => each.length > 0) ?? [];
  const [only] = entries;
  if (only === undefined) return notKept(decision, selector);
  if (entries.length === 1) return only;
  const choices = entries.sort((a, b) => compareDeletions(b.topic, a.topic)).map((each) => choiceText(decision, each));
  const what = `${entries.length} deleted topics were called '${selector.name}'`;
  return failure('INVALID_REQUEST', `${what}. Choose one by its topic id (--topic-id): ${choices.join(', ')}`);
}

function choiceText({ kept, now }: Decision, entry: KeptEntry): string {
  const { topicId, deletedMs, bytes } = kept.describe(entry, now);
  const size = kept.unfinished(entry, now.monotonicMs).length > 0 ? 'size not known yet' : bytesText(bytes);
  return `${topicId} (deleted at ${timeText(deletedMs)}, ${size}${kept.wasRestored(entry) ? ', restored before' : ''})`;
}

export function notKept({ state }: Decision, { name, topicId }: Selector): Failure {
  const which = topicId === null ? `'${name}'` : `'${name}' with the id ${topicId}`;
  return failure('UNKNOWN_TOPIC_OR_PARTITION', `no deleted topic ${which} is kept. ${ruleOf(state)}`);
}

function ruleOf(state: Decision['state']): string {
  if (state.brokers.clusterKind() === 'native')
    return "Only Kafka's brokers can have their deleted topics kept, and this cluster has native ones";
  if (keepMs(state) === 0) return `Deleted topics are not kept, because ${KEEP_DELETED_TOPICS} is 0`;
  const rule = `The nodes keep the last ${maxKeptTopics(state)} deleted topics for ${timeSpanText(keepMs(state))}`;
  return `${rule}; \`quorate topics kept\` lists them`;
}
