/**
 * Sets and removes a user's passwords. A user can have one for each SCRAM mechanism, and any of them lets it in. So a
 * change is about all of them, unless it names a mechanism.
 */
import { isFailure, QuorateError } from '../base/error.ts';
import { SCRAM_MECHANISMS, type ScramCredential, type ScramMechanism } from '../metadata/security/security-records.ts';
import { newCredential } from '../net/sasl/scram-keys.ts';
import type { AlterUserScramCredentialsCommand } from '../schema/commands/commands.ts';
import type { HealthAdmin } from './health/health-admin.ts';
import { type Previewer, previewAsDryRun } from './preview-losses.ts';

export interface UserPasswords {
  readonly name: string;
  /** Left out: all. */
  readonly mechanism?: ScramMechanism | undefined;
}

export interface NewPassword extends UserPasswords {
  readonly password: string;
  readonly iterations?: number | undefined;
}

export function mechanismsOf({ mechanism }: Pick<UserPasswords, 'mechanism'>): readonly ScramMechanism[] {
  return mechanism === undefined ? (Object.keys(SCRAM_MECHANISMS) as ScramMechanism[]) : [mechanism];
}

/** Those of these passwords that the user has. */
export async function storedMechanisms(
  admin: Pick<HealthAdmin, 'execute'>,
  who: UserPasswords,
): Promise<readonly ScramMechanism[]> {
  const { users } = await admin.execute({ kind: 'DescribeUserScramCredentials', users: [who.name] });
  const stored = users.flatMap(({ result }) => (isFailure(result) ? [] : result.credentials));
  return mechanismsOf(who).filter((wanted) => stored.some(({ mechanism }) => mechanism === wanted));
}

/** The command that removes these passwords. Throws RESOURCE_NOT_FOUND if the user has none of them. */
export async function passwordRemoval(
  admin: Pick<HealthAdmin, 'execute'>,
  who: UserPasswords,
): Promise<AlterUserScramCredentialsCommand> {
  const { name } = who;
  const deletions = (await storedMechanisms(admin, who)).map((mechanism) => ({ name, mechanism }));
  if (deletions.length === 0)
    throw new QuorateError('RESOURCE_NOT_FOUND', `${name} has no password for ${mechanismsOf(who).join(' or ')}`);
  return { kind: 'AlterUserScramCredentials', deletions, upsertions: [] };
}

/**
 * `send` carries out the change or its dry run, and throws if that is refused. The controller refuses another password
 * for the user of a broker, and with a new salt every password looks like another one. So a second attempt has the
 * stored salts.
 */
export async function sendPassword(
  admin: Previewer,
  wanted: NewPassword,
  send: (change: AlterUserScramCredentialsCommand) => Promise<void>,
): Promise<void> {
  const { name, password, iterations } = wanted;
  const credentialFor = (mechanism: ScramMechanism, salt?: Uint8Array): Promise<ScramCredential> =>
    newCredential({ name, mechanism }, password, iterations, salt);
  const fresh = await Promise.all(mechanismsOf(wanted).map((mechanism) => credentialFor(mechanism)));
  try {
    await send(changeTo(fresh));
  } catch (thrown) {
    if (!(thrown instanceof QuorateError) || thrown.code !== 'POLICY_VIOLATION') throw thrown;
    const previews = await Promise.all(fresh.map((credential) => previewAsDryRun(admin, changeTo([credential]))));
    if (previews.every(({ storedSalt }) => storedSalt === undefined)) throw thrown;
    const resalted = fresh.map(({ mechanism }, at) => credentialFor(mechanism, previews[at]?.storedSalt));
    await send(changeTo(await Promise.all(resalted)));
  }
}

function changeTo(upsertions: readonly ScramCredential[]): AlterUserScramCredentialsCommand {
  return { kind: 'AlterUserScramCredentials', deletions: [], upsertions };
}
