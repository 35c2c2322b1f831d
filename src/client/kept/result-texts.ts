/** The words for a restored topic that differs from the kept one, or that could not be compared with it. */
import { firstNames } from '../../base/text/sentences.ts';
import { shellWord } from '../../base/text/shell-word.ts';
import type { RestorePlan, RestoreResult } from './restore-topic.ts';

const MAX_NAMED = 10;

/** For the user's consent, before the restore begins. */
export function uncheckedLines({ whyUnchecked }: RestorePlan): readonly string[] {
  return whyUnchecked === null ? [] : [`The result cannot be checked: ${whyUnchecked}.`];
}

/** Why the command fails; null: the logs are as they were kept, or the user has accepted that nobody checks them. */
export function failureText(plan: RestorePlan, { differences, whyUnchecked }: RestoreResult): string | null {
  const { name, newName } = plan.request;
  const again = 'The kept files are still there. To check again, run the same command';
  if (whyUnchecked !== null && (plan.whyUnchecked === null || plan.exists))
    return `topic ${newName} exists, but it could not be checked: ${whyUnchecked}. ${again}`;
  if (differences.length === 0) return null;
  const remove = `quorate topics delete --topic ${shellWord(newName)}`;
  const renaming = newName === name ? '' : ` --as ${shellWord(newName)}`;
  const restore = `quorate topics restore --topic ${shellWord(name)} --topic-id=${plan.topic.topicId}${renaming}`;
  const what = `topic ${newName} exists, but is not as it was kept: ${firstNames(differences, MAX_NAMED)}`;
  return `${what}. ${again}. To try again, run \`${remove}\`, and then \`${restore}\``;
}

/** Continues the name of the deleted topic, and has no full stop. */
export function outcomeText({ request, exists }: RestorePlan, { whyUnchecked }: RestoreResult): string {
  if (whyUnchecked !== null) return `was created again as ${request.newName}, but not checked. Its files stay kept`;
  return exists ? `was restored as ${request.newName} before` : `is restored as ${request.newName}`;
}
