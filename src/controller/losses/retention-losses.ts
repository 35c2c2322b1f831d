/** Which changes of a retention or a cleanup policy can delete messages, and the words for them. */

import { HEAVY_ITEMS_PER_STEP, PAUSE, type Pausing } from '../../base/collections/steps.ts';
import { bytesText, timeSpanText } from '../../base/text/amount-text.ts';
import type { TopicsView } from '../../metadata/topics.ts';
import type { Loss } from '../../schema/commands/previews.ts';
import { lossOf } from '../../schema/loss-text.ts';
import { type RetentionChange, type RetentionChanges, type RetentionConfig, UNLIMITED } from './retention-changes.ts';

const MAX_TOPICS = 1_000;

const TITLES: Readonly<Record<RetentionConfig, string>> = {
  'retention.ms': 'retention',
  'retention.bytes': 'retention per partition',
  'min.compaction.lag.ms': 'time before compaction',
  'delete.retention.ms': 'retention of tombstones',
  'cleanup.policy': 'cleanup policy',
};

/** The losses of all topics. */
export function* retentionLosses(changes: RetentionChanges, topics: TopicsView): Pausing<readonly Loss[]> {
  const losses: Loss[] = [];
  let seen = 0;
  for (const topic of changes.namedTopics) {
    if (++seen % HEAVY_ITEMS_PER_STEP === 0) yield PAUSE;
    losses.push(...ownLosses(changes, topic).map(lossOf));
  }
  for (const change of changes.ofDefaults().filter(mayDelete)) {
    const reached: string[] = [];
    for (const { name } of topics.all()) {
      if (++seen % HEAVY_ITEMS_PER_STEP === 0) yield PAUSE;
      if (!changes.hasOwn(name, change.config) && changes.applies(name, change.config)) reached.push(name);
      if (reached.length > MAX_TOPICS) break;
    }
    if (reached.length === 0) continue;
    const hasMoreTopics = reached.length > MAX_TOPICS;
    losses.push({ text: defaultText(change), topics: reached.sort().slice(0, MAX_TOPICS), hasMoreTopics });
  }
  return losses;
}

/** What a topic loses through its own configs. */
export function ownLosses(changes: RetentionChanges, topic: string): readonly string[] {
  return changes
    .ofTopic(topic)
    .filter(
      (change) => changes.hasOwn(topic, change.config) && mayDelete(change) && changes.applies(topic, change.config),
    )
    .map((change) => changeText(`${TITLES[change.config]} of ${topic}`, change));
}

/** What topics without configs of their own lose, whether or not there are any. */
export function defaultLosses(changes: RetentionChanges): readonly string[] {
  return changes.ofDefaults().filter(mayDelete).map(defaultText);
}

/** A value that is not known may be the longer one before, or the shorter one after. */
function mayDelete({ config, after, isShorter, assumed }: RetentionChange): boolean {
  return (
    config === 'cleanup.policy' || isShorter || assumed === 'after' || (assumed === 'before' && after !== UNLIMITED)
  );
}

function defaultText(change: RetentionChange): string {
  return changeText(`default ${TITLES[change.config]}`, change);
}

function changeText(what: string, { config, before, after, brokerId, assumed }: RetentionChange): string {
  const isTooClose = valueText(config, before) === valueText(config, after) && before !== after;
  const shown = (side: 'before' | 'after', value: string): string => {
    if (assumed === side) return "the unknown value in the brokers' files";
    return isTooClose ? `${value} ${config === 'retention.bytes' ? 'bytes' : 'ms'}` : valueText(config, value);
  };
  const where = brokerId === null ? '' : ` on broker ${brokerId}`;
  return `${what}${where}: ${shown('before', before)} to ${shown('after', after)}`;
}

function valueText(config: RetentionConfig, value: string): string {
  if (config === 'cleanup.policy') return value === '' ? 'none' : value.replace(',', ' and ');
  if (value === UNLIMITED) return 'unlimited';
  return config === 'retention.bytes' ? bytesText(Number(value)) : timeSpanText(Number(value));
}
