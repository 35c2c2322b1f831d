/** Shows what a command would destroy: as a question before the command, or as a part of its dry run. */

import type { Admin } from '../client/admin.ts';
import { previewLosses } from '../client/preview-losses.ts';
import type { DestructiveCommand, Loss } from '../schema/commands/previews.ts';
import { lossText } from '../schema/loss-text.ts';
import { errLines } from './cli-context.ts';
import type { CliIo } from './cli-io.ts';
import type { OptionsOf } from './command.ts';
import { confirm, type YES } from './confirm.ts';
import { outputFormat } from './options.ts';

/** One line for each loss. */
export function lossLines(losses: readonly Loss[]): string[] {
  return losses.map(lossText);
}

/** Asks as {@link confirm} does, but only if the command would destroy something. */
export async function confirmLosses(
  io: CliIo,
  admin: Admin,
  options: OptionsOf<[typeof YES]>,
  command: DestructiveCommand,
  isNamed = false,
): Promise<void> {
  // Scripts that ask for JSON parse the standard error when the command fails.
  const isSilent = !io.mustConfirm && (io.ask === null ? outputFormat(options) === 'json' : isNamed);
  if (options.yes === true || isSilent) return;
  const { losses } = await previewLosses(admin, command);
  if (losses.length > 0) await confirm(io, options, lossLines(losses), isNamed);
}

/** For a dry run that has succeeded. The losses go to standard error, as they do when the command runs in a script. */
export async function printLosses(io: CliIo, admin: Admin, command: DestructiveCommand): Promise<void> {
  const { losses } = await previewLosses(admin, command);
  errLines(io, lossLines(losses));
}
