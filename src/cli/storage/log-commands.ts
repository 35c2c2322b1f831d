/**
 * `quorate log …`: prints and checks the files of a controller on this machine. It only reads and takes no lock, so it
 * may be used while a controller runs on the directory.
 */

import { usageError } from '../../base/common-errors.ts';
import { caught, QuorateError } from '../../base/error.ts';
import type { Damage, WalkedBatch, WalkItem } from '../../engine/storage/log/log-inspection.ts';
import { verifyCopyBeside } from '../../node/maintenance/broker-copy/verify-copy.ts';
import {
  NEIGHBOURS,
  selectRange,
  verifyFiles,
  walkDirectory,
  walkFile,
  walkNewestSnapshot,
} from '../../node/maintenance/storage/read-log.ts';
import type { CliContext } from '../cli-context.ts';
import { command, group, type OptionsOf, offline } from '../command.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { option, wholeNumber } from '../options.ts';
import { batchText, damageText, dumpedBatch, tailText, verificationLines } from './log-text.ts';
import { DIRECTORY, type DirectoryOptions, metadataDirectory } from './metadata-directory.ts';

const anOffset = wholeNumber(0, Number.MAX_SAFE_INTEGER);

const DUMP = [
  ...DIRECTORY,
  option('--file <path>', 'a single segment or snapshot file, anywhere'),
  option('--snapshot', 'print the newest snapshot instead of the log'),
  option('--around <offset>', `print the batch with this offset, and ${NEIGHBOURS} before and after it`, anOffset),
  option('--from <offset>', 'start at the batch with this offset', anOffset),
  option('--limit <batches>', 'number of batches to print', wholeNumber(1, Number.MAX_SAFE_INTEGER)),
  option('--unfold', 'print the single records that a bulk record stands for'),
] as const;
type DumpOptions = OptionsOf<typeof DUMP>;

export const LOG_COMMANDS = group(
  offline(command('dump', 'print the batches and records of the log or a snapshot', DUMP, dump)),
  offline(command('verify', 'check each file, and that the files are consistent with each other', DIRECTORY, verify)),
);

function dump(context: CliContext, options: DumpOptions): void {
  const { printItem, exitWith } = context;
  const printDamage = (damage: Damage): void => {
    printItem({ kind: 'damage', ...damage }, () => damageText(damage));
    exitWith(EXIT_CODES.failed);
  };
  for (const item of selectRange(walkRequested(context, options), options)) {
    if (item.kind === 'damage') printDamage(item.damage);
    else if (item.kind === 'tail') printItem({ kind: 'tail', ...item.tail }, () => tailText(item.tail));
    else if (item.kind === 'batch') {
      const shown = caught(() => dumpedBatch(item, options.unfold === true));
      if (shown instanceof QuorateError) printDamage(damageOf(item, shown));
      else printItem(shown, () => batchText(shown));
    }
  }
}

/** For a batch whose records cannot be decoded. Throws other errors on. */
function damageOf({ path, position, header }: WalkedBatch, error: QuorateError): Damage {
  if (error.code !== 'MALFORMED_MESSAGE') throw error;
  return { path, position, offset: header.baseOffset, what: `its records cannot be read: ${error.message}` };
}

function walkRequested(context: CliContext, options: DumpOptions): Iterable<WalkItem> {
  if (options.around !== undefined && (options.from ?? options.limit) !== undefined)
    throw usageError('--around cannot be used with --from or --limit');
  if (options.file !== undefined) {
    const named = options.snapshot ?? options.dir ?? options.nodeId;
    if (named !== undefined) throw usageError('--file cannot be used with a directory');
    return walkFile(options.file);
  }
  const dir = metadataDirectory(context, options);
  return options.snapshot === true ? walkNewestSnapshot(dir) : walkDirectory(dir, options);
}

async function verify(context: CliContext, options: DirectoryOptions): Promise<void> {
  const dir = metadataDirectory(context, options);
  const found = verifyFiles(dir);
  const brokerCopy = await verifyCopyBeside(dir);
  const isSound = found.damage.length === 0 && brokerCopy === null;
  const { files, damage, tail } = found;
  context.print({ dir, sound: isSound, files, damage, tail, ...(brokerCopy && { brokerCopy }) }, () =>
    verificationLines(found, brokerCopy),
  );
  if (!isSound) context.exitWith(EXIT_CODES.failed);
}
