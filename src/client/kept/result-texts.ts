/** What the user must know about a restore: what it will lack, and how it has ended. */
import { firstNames, sentence } from '../../base/text/sentences.ts';
import { shellWord } from '../../base/text/shell-word.ts';
import type { KeptTopic } from '../../schema/commands/kept-topics.ts';
import { groupLines, restoredLines } from './group-lines.ts';
import type { RestorePlan, RestoreResult } from './restore-topic.ts';

const MAX_NAMED = 10;

/** What the user must accept before the restore begins, in sentences. */
export function lackLines({ gaps, groups, whyUnchecked }: RestorePlan): readonly string[] {
  const unchecked = whyUnchecked === null ? [] : [`The result cannot be checked: ${whyUnchecked}.`];
  return [...gaps.map(sentence), ...groupLines(groups, 'will not get'), ...unchecked];
}

/** What no restore of these topics brings back. It needs no consent, because the deletion has already cost it. */
export function notKeptLines(topics: readonly KeptTopic[]): readonly string[] {
  return [...new Set(topics.flatMap(({ notKept = [] }) => notKept))].map(sentence);
}

/** If the topic exists, the user has agreed before. */
export function needsConsent(plan: RestorePlan): boolean {
  return !plan.exists && lackLines(plan).length > 0;
}

/** Which groups have their offsets, and what to do about the others. */
export function offsetLines({ groups }: RestoreResult): readonly string[] {
  const missed = groupLines(groups, 'did not get');
  const again = 'Correct that, and run the same command again. It then only sets the missing offsets.';
  return [...restoredLines(groups, 'got'), ...missed, ...(missed.length === 0 ? [] : [again])];
}

/** For the result. The code of such a gap is `cordoned:BROKER:PARTITION`. */
export function cordonLines({ gapCodes, request }: RestorePlan): readonly string[] {
  const brokerIds = new Set(gapCodes.flatMap((code) => /^cordoned:(\d+):/.exec(code)?.[1] ?? []));
  return [...brokerIds].map(
    (id) =>
      `Broker ${id} now has replicas of ${request.newName} in a cordoned log directory. Before you remove that disk, run quorate brokers empty-disk again.`,
  );
}

/** Why the command fails; null: the logs are as they were kept, or the user has accepted that nobody checks them. */
export function failureText(plan: RestorePlan, { differences, whyUnchecked }: RestoreResult): string | null {
  const { newName } = plan.request;
  const again = 'The kept files are still there. To check again, run the same command';
  if (whyUnchecked !== null && (plan.whyUnchecked === null || plan.exists))
    return `topic ${newName} exists, but it could not be checked: ${whyUnchecked}. ${again}`;
  if (differences.length === 0) return null;
  const { remove, restore } = commandsFor(plan.topic, newName);
  const what = `topic ${newName} exists, but is not as it was kept: ${firstNames(differences, MAX_NAMED)}`;
  return `${what}. ${again}. To try again, run \`${remove}\`, and then \`${restore}\``;
}

/** The ways out, if a topic was restored from this one and has not passed its check. */
export function uncheckedAdvice(topic: KeptTopic): readonly string[] {
  if (topic.uncheckedAs === undefined) return [];
  const { remove, restore, purge } = commandsFor(topic, topic.uncheckedAs);
  return [
    `The restored topic ${topic.uncheckedAs} has not passed its check. Keep its producers and consumers stopped.`,
    `  To check it again:     ${restore}`,
    `  To restore it again:   ${remove}, and then the command above`,
    `  To accept it as it is: ${purge}`,
  ];
}

/** Continues the name of the deleted topic, and has no full stop. */
export function outcomeText({ request, exists }: RestorePlan, { whyUnchecked }: RestoreResult): string {
  if (whyUnchecked !== null) return `was created again as ${request.newName}, but not checked. Its files stay kept`;
  return exists ? `was restored as ${request.newName} before` : `is restored as ${request.newName}`;
}

function commandsFor({ name, topicId }: KeptTopic, newName: string): Record<'remove' | 'restore' | 'purge', string> {
  const kept = `--topic ${shellWord(name)} --topic-id=${topicId}`;
  const renaming = newName === name ? '' : ` --as ${shellWord(newName)}`;
  return {
    remove: `quorate topics delete --topic ${shellWord(newName)}`,
    restore: `quorate topics restore ${kept}${renaming}`,
    purge: `quorate topics purge ${kept}`,
  };
}
