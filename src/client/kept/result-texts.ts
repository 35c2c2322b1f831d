/** The words for a restored topic that differs from the kept one, or that could not be compared with it. */
import { firstNames } from '../../base/text/sentences.ts';
import { shellWord } from '../../base/text/shell-word.ts';
import type { KeptTopic } from '../../schema/commands/kept-topics.ts';
import type { RestorePlan, RestoreResult } from './restore-topic.ts';

const MAX_NAMED = 10;

/** For the user's consent, before the restore begins. */
export function uncheckedLines({ whyUnchecked }: RestorePlan): readonly string[] {
  return whyUnchecked === null ? [] : [`The result cannot be checked: ${whyUnchecked}.`];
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
