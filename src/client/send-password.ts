/**
 * Sets a password so that the controller can recognize an unchanged one. It refuses another password for the user of a
 * broker, and with a new salt every password looks like another one.
 */
import { QuorateError } from '../base/error.ts';
import type { ScramCredential } from '../metadata/security/security-records.ts';
import { newCredential } from '../net/sasl/scram-keys.ts';
import type { AlterUserScramCredentialsCommand } from '../schema/commands/commands.ts';
import { type Previewer, previewAsDryRun } from './preview-losses.ts';

export interface NewPassword extends Pick<ScramCredential, 'name' | 'mechanism'> {
  readonly password: string;
  readonly iterations?: number | undefined;
}

/** `send` carries out the change or its dry run, and throws if that is refused. */
export async function sendPassword(
  admin: Previewer,
  { password, iterations, ...who }: NewPassword,
  send: (change: AlterUserScramCredentialsCommand) => Promise<void>,
): Promise<void> {
  const changeWith = async (salt?: Uint8Array): Promise<AlterUserScramCredentialsCommand> => ({
    kind: 'AlterUserScramCredentials',
    deletions: [],
    upsertions: [await newCredential(who, password, iterations, salt)],
  });
  const change = await changeWith();
  try {
    await send(change);
  } catch (thrown) {
    if (!(thrown instanceof QuorateError) || thrown.code !== 'POLICY_VIOLATION') throw thrown;
    const { storedSalt } = await previewAsDryRun(admin, change);
    if (storedSalt === undefined) throw thrown;
    await send(await changeWith(storedSalt));
  }
}
