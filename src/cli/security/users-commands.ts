/**
 * `quorate users …`: manages users who log in with SASL/SCRAM. Passwords come from a file or from standard input, and
 * are never printed.
 */

import { usageError } from '../../base/common-errors.ts';
import { isFailure, QuorateError, throwFailure } from '../../base/error.ts';
import { readUserFile, STANDARD_INPUT } from '../../base/io/user-file.ts';
import { textTable } from '../../base/text/text-table.ts';
import { previewAsDryRun } from '../../client/preview-losses.ts';
import { mechanismsOf, passwordRemoval, sendPassword, storedMechanisms } from '../../client/send-password.ts';
import { fileText } from '../../config/file-text.ts';
import type { ScramMechanism } from '../../metadata/security/security-records.ts';
import { possibleLosses } from '../../schema/loss-text.ts';
import { type CliContext, errLines } from '../cli-context.ts';
import { command, group, type OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { ask, CONSISTENCY, type ReadOptions } from '../connection/consistency.ts';
import { lossLines } from '../losses.ts';
import { argument, option, wholeNumber } from '../options.ts';

const MECHANISM = option('--mechanism <name>', 'only for this SASL mechanism (default: all)').choices(mechanismsOf({}));

const ADD = [
  argument('<user>'),
  option(
    '--password-file <file>',
    'file with the password in its first line; - for standard input',
  ).makeOptionMandatory(),
  MECHANISM,
  option(
    '--iterations <n>',
    'rounds of hashing; more make the password harder to guess',
    wholeNumber(4_096, 16_384),
  ).default(4_096),
  option('--dry-run', 'check the password, and whether the user has one already; change nothing'),
] as const;

const REMOVE = [
  argument('<user>'),
  YES,
  MECHANISM,
  option('--if-exists', 'do nothing if the user has no password'),
  option('--dry-run', 'check whether the user has a password, change nothing'),
] as const;

export const USERS_COMMANDS = group(
  command('list', 'list users with a password', [CONSISTENCY], list),
  command('add', "set a user's password", ADD, add),
  command('remove', "remove a user's passwords", REMOVE, remove),
);

async function list({ io, print }: CliContext, options: ReadOptions): Promise<void> {
  const reply = await ask(io, options, { kind: 'DescribeUserScramCredentials', users: null });
  const shown = reply.users.flatMap(({ user, result }) =>
    isFailure(result) ? [] : result.credentials.map((credential) => ({ user, ...credential })),
  );
  print(shown, () =>
    textTable(shown, {
      user: (row) => row.user,
      mechanism: (row) => row.mechanism,
      iterations: (row) => row.iterations,
    }),
  );
}

async function add({ io, print }: CliContext, options: OptionsOf<typeof ADD>, user: string): Promise<void> {
  const { mechanism, iterations } = options;
  const wanted = { name: user, mechanism, iterations, password: readPassword(options.passwordFile) };
  const mechanisms = mechanismsOf(wanted);
  const result = { ...resultOf(user, mechanisms), iterations };
  const named = mechanisms.join(' and ');
  if (options.dryRun === true) {
    const replaces = await withAdmin(io, options, async (admin) => {
      await sendPassword(admin, wanted, async (change) =>
        throwFailure((await previewAsDryRun(admin, change)).refusals[0]),
      );
      return (await storedMechanisms(admin, wanted)).length > 0;
    });
    const text = `User ${user} can be given a password for ${named}${replaces ? ', replacing the old one' : ''}.`;
    print({ ...result, replaces, dryRun: true }, () => [text]);
    return;
  }
  await withAdmin(io, options, (admin) =>
    sendPassword(admin, wanted, async (change) => throwFailure((await admin.execute(change)).results[0]?.failure)),
  );
  print(result, () => [`User ${user} can authenticate with ${named}.`]);
}

async function remove({ io, print }: CliContext, options: OptionsOf<typeof REMOVE>, user: string): Promise<void> {
  await withAdmin(io, options, async (admin) => {
    const who = { name: user, mechanism: options.mechanism };
    if (options.ifExists === true && (await storedMechanisms(admin, who)).length === 0) {
      print({ ...resultOf(user, []), ...(options.dryRun && { dryRun: true }) }, () => []);
      return;
    }
    const removal = await passwordRemoval(admin, who);
    const mechanisms = removal.deletions.map(({ mechanism }) => mechanism);
    const result = resultOf(user, mechanisms);
    if (options.dryRun === true) {
      const { losses, refusals } = await previewAsDryRun(admin, removal);
      throwFailure(refusals[0]);
      errLines(io, lossLines(losses));
      const text = `The password of user ${user} for ${mechanisms.join(' and ')} can be removed.`;
      print({ ...result, dryRun: true }, () => [text]);
      return;
    }
    await confirm(io, options, lossLines(possibleLosses(removal)));
    throwFailure((await admin.execute(removal)).results[0]?.failure);
    print(result, () => [`User ${user} has no password for ${mechanisms.join(' or ')} any more.`]);
  });
}

/** `mechanism` is the strongest of them. */
function resultOf(user: string, mechanisms: readonly ScramMechanism[]): object {
  return { user, mechanism: mechanisms.at(-1), mechanisms };
}

/** Reads the first line of a file, in the encodings and with the line ends that editors and shells produce. */
function readPassword(path: string): string {
  let bytes: Uint8Array;
  try {
    bytes = readUserFile(path === '-' ? STANDARD_INPUT : path, 'config');
  } catch (thrown) {
    if (thrown instanceof QuorateError) throw thrown;
    throw new QuorateError('INVALID_ARGUMENT', `the password file ${path} cannot be read`, { cause: thrown });
  }
  const text = fileText(bytes, null);
  if (text === null || text.includes('\0'))
    throw usageError(`${path} is neither UTF-8 nor UTF-16, so nobody could type its password; save it as UTF-8`);
  const [password = ''] = text.split(/[\r\n]/);
  if (password === '') throw usageError(`the first line of ${path} is empty`);
  return password;
}
