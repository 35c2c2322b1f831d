/**
 * AlterUserScramCredentials, by Kafka's rules. An error in one credential rejects all credentials of that user, but not
 * those of others.
 */

import { eachInSteps, mapInSteps, type Pausing } from '../../base/collections/steps.ts';
import { type Failure, failure } from '../../base/error.ts';
import { credentialKey } from '../../metadata/entity-tables.ts';
import type { ScramCredential, ScramMechanism } from '../../metadata/security/security-records.ts';
import type { AlterUserScramCredentialsCommand } from '../../schema/commands/commands.ts';
import type { Decision } from '../context.ts';
import { accessLossByPassword } from '../losses/access-losses.ts';
import { checkedUnit, type Deciding, inBatches, type Outcome, type Records } from '../outcome.ts';

export const MIN_ITERATIONS = 4_096;
export const MAX_ITERATIONS = 16_384;
const KEY_BYTES: Readonly<Record<ScramMechanism, number>> = { 'SCRAM-SHA-256': 32, 'SCRAM-SHA-512': 64 };
const MAX_SALT_BYTES = 1_024;
const MAX_LETTERS = 10_000;

export function alterScramCredentials(decision: Decision, command: AlterUserScramCredentialsCommand): Outcome {
  return checkedUnit('SCRAM credentials', alteration(decision, command));
}

function* alteration(decision: Decision, command: AlterUserScramCredentialsCommand): Deciding {
  const problems = yield* problemsOf(decision, command);
  yield* inBatches(decision.options, recordsOf(command, problems));
  const results = yield* mapInSteps(problems, ([user, problem]) => ({ user, failure: problem }));
  return { kind: 'AlterUserScramCredentials', results };
}

function* recordsOf(
  { deletions, upsertions }: AlterUserScramCredentialsCommand,
  problems: ReadonlyMap<string, Failure | null>,
): Records {
  for (const { name, mechanism } of deletions)
    if (problems.get(name) === null) yield { kind: 'RemoveUserScramCredential', name, mechanism };
  for (const credential of upsertions)
    if (problems.get(credential.name) === null) yield { kind: 'UserScramCredential', ...credential };
}

/** The first problem of each named user; null: there is none. */
function* problemsOf(
  decision: Decision,
  { deletions, upsertions }: AlterUserScramCredentialsCommand,
): Pausing<ReadonlyMap<string, Failure | null>> {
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
  const removed = new Map<string, ScramMechanism[]>();
  const added = new Map<string, ScramCredential[]>();
  yield* eachInSteps(deletions, ({ name, mechanism }) => {
    const isThere = decision.state.scramCredentials.of(name, mechanism) !== null;
    const problem = isThere ? null : failure('RESOURCE_NOT_FOUND', `${name} has no password for ${mechanism}`);
    note({ name, mechanism }, problem);
    removed.getOrInsert(name, []).push(mechanism);
  });
  yield* eachInSteps(upsertions, (credential) => {
    note(credential, credentialProblem(credential));
    added.getOrInsert(credential.name, []).push(credential);
  });
  yield* eachInSteps(problems, ([user, problem]) =>
    problems.set(user, problem ?? accessLossByPassword(decision, user, removed.get(user) ?? [], added.get(user) ?? [])),
  );
  return problems;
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
