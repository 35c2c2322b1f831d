/**
 * AlterUserScramCredentials, by Kafka's rules. An error in one credential rejects all credentials of that user, but not
 * those of others.
 */
import { type Failure, failure } from '../../base/error.ts';
import { credentialKey } from '../../metadata/entity-tables.ts';
import type { ScramCredential, ScramMechanism } from '../../metadata/security/security-records.ts';
import type { AlterUserScramCredentialsCommand } from '../../schema/commands/commands.ts';
import type { Decision } from '../context.ts';
import { accessLossByPassword } from '../losses/access-losses.ts';
import { inBatches, type Outcome, unit } from '../outcome.ts';

export const MIN_ITERATIONS = 4_096;
export const MAX_ITERATIONS = 16_384;
const KEY_BYTES: Readonly<Record<ScramMechanism, number>> = { 'SCRAM-SHA-256': 32, 'SCRAM-SHA-512': 64 };
const MAX_SALT_BYTES = 1_024;
const MAX_LETTERS = 10_000;

export function alterScramCredentials(decision: Decision, command: AlterUserScramCredentialsCommand): Outcome {
  const problems = problemsOf(decision, command);
  const records = [
    ...command.deletions.map(
      ({ name, mechanism }) => ({ kind: 'RemoveUserScramCredential', name, mechanism }) as const,
    ),
    ...command.upsertions.map((credential) => ({ ...credential, kind: 'UserScramCredential' }) as const),
  ].filter(({ name }) => problems.get(name) === null);
  return unit('SCRAM credentials', inBatches(decision.options, records), () => ({
    kind: 'AlterUserScramCredentials',
    results: [...problems].map(([user, problem]) => ({ user, failure: problem })),
  }));
}

/** The first problem of each named user; null: there is none. */
function problemsOf(
  decision: Decision,
  { deletions, upsertions }: AlterUserScramCredentialsCommand,
): ReadonlyMap<string, Failure | null> {
  const problems = new Map<string, Failure | null>();
  const seen = new Set<string>();
  const note = (credential: Pick<ScramCredential, 'name' | 'mechanism'>, problem: Failure | null): void => {
    const { name, mechanism } = credential;
    const key = credentialKey(credential);
    const twice = seen.has(key)
      ? failure('DUPLICATE_RESOURCE', `the request names the ${mechanism} credential of ${name} twice`)
      : null;
    seen.add(key);
    problems.set(name, problems.get(name) ?? twice ?? nameProblem(name) ?? problem);
  };
  for (const { name, mechanism } of deletions) {
    const isThere = decision.state.scramCredentials.of(name, mechanism) !== null;
    const problem = isThere ? null : failure('RESOURCE_NOT_FOUND', `${name} has no password for ${mechanism}`);
    note({ name, mechanism }, problem);
  }
  for (const credential of upsertions) note(credential, credentialProblem(credential));
  const [removed, added] = [byUser(deletions), byUser(upsertions)];
  for (const [user, problem] of problems) {
    const mechanisms = (removed.get(user) ?? []).map(({ mechanism }) => mechanism);
    problems.set(user, problem ?? accessLossByPassword(decision, user, mechanisms, added.get(user) ?? []));
  }
  return problems;
}

function byUser<T extends Pick<ScramCredential, 'name'>>(credentials: readonly T[]): ReadonlyMap<string, readonly T[]> {
  const lists = new Map<string, T[]>();
  for (const credential of credentials) {
    const list = lists.get(credential.name) ?? [];
    list.push(credential);
    lists.set(credential.name, list);
  }
  return lists;
}

function unacceptable(message: string): Failure {
  return failure('UNACCEPTABLE_CREDENTIAL', message);
}

function nameProblem(name: string): Failure | null {
  if (name === '') return unacceptable('the user name is empty');
  return name.length > MAX_LETTERS ? unacceptable(`the user name is too long: it has ${name.length} characters`) : null;
}

function credentialProblem({ mechanism, salt, storedKey, serverKey, iterations }: ScramCredential): Failure | null {
  if (!(iterations >= MIN_ITERATIONS && iterations <= MAX_ITERATIONS)) {
    return unacceptable(`there must be ${MIN_ITERATIONS} to ${MAX_ITERATIONS} iterations, not ${iterations}`);
  }
  const bytes = KEY_BYTES[mechanism];
  if (storedKey.length !== bytes || serverKey.length !== bytes) {
    return unacceptable(`the keys of ${mechanism} must have ${bytes} bytes`);
  }
  return salt.length > 0 && salt.length <= MAX_SALT_BYTES
    ? null
    : unacceptable(`the salt has ${salt.length} bytes; 1 to ${MAX_SALT_BYTES} are allowed`);
}
