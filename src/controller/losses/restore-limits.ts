/**
 * What belongs to a topic, and is gone with its deletion although the nodes keep its files. The preview of a deletion,
 * its reply and the list of kept topics all take their words from here.
 *
 * The rest comes back, or is never deleted: local segments with the state of their producers, configs, the offsets of
 * consumer groups and streams groups, and ACLs. Only the topic's id is always new.
 */
import { firstNames } from '../../base/text/sentences.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';

/** The brokers create it when the first share group reads any topic. */
const SHARE_STATE_TOPIC = '__share_group_state';
const RESET = 'kafka-share-groups.sh --reset-offsets --group GROUP --topic TOPIC --to-earliest --execute';
const MAX_NAMED = 20;

/**
 * Sentences without the last full stop.
 * `tiered`: those of the topics that have tiered storage, as the client has named them.
 */
export function restoreLimits({ topics }: ReadonlyState, tiered: readonly string[]): readonly string[] {
  const limits: string[] = [];
  if (tiered.length > 0) {
    const what = `the messages of ${firstNames(tiered, MAX_NAMED)} that are only in tiered storage`;
    limits.push(`A restore cannot bring back ${what}. The brokers delete those with the topic`);
  }
  if (topics.byName(SHARE_STATE_TOPIC) !== undefined) {
    const harm = 'A share group that has read the topic skips its backlog, unless you reset it before it starts again';
    limits.push(`A restore cannot bring back the positions of share groups. ${harm}: \`${RESET}\``);
  }
  return limits;
}
