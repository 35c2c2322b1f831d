/** `quorate storage ok-to-remove`: says whether log directories may go now. Exit code 0: yes, 10: no. */
import { usageError } from '../../base/common-errors.ts';
import { readConfiguredNode } from '../../node/configured-node.ts';
import { checkRemoval, type Removal } from '../../node/disks/check-removal.ts';
import type { CliContext } from '../cli-context.ts';
import { command, type OptionsOf } from '../command.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { argument, option } from '../options.ts';

const PARTS = [
  option('--lift-cordon', 'take them out of the stored cordon, if the broker is stopped and nothing else is left'),
  option('--ignore-kept-topics', 'give up the files of deleted topics that the node keeps there'),
  argument('<directories...>', 'the log directories on that disk'),
] as const;

export const OK_TO_REMOVE_COMMAND = command(
  'ok-to-remove',
  "check that log directories of this machine's node have no replica, metadata, kept topic or cordon left",
  PARTS,
  okToRemove,
);

async function okToRemove(
  { io, print, exitWith }: CliContext,
  options: OptionsOf<typeof PARTS>,
  paths: readonly string[],
): Promise<void> {
  const { broker, file } = readConfiguredNode(io, options);
  if (broker === null) throw usageError(`${file} has no Kafka broker; give the broker's server.properties with -c`);
  const removal = await checkRemoval((work) => withAdmin(io, options, work), broker, paths, options);
  print(removal, () => removalLines(removal));
  if (!removal.okToRemove) exitWith(EXIT_CODES.unhealthy);
}

function removalLines({ okToRemove: isOk, liftedCordon, problems, remarks }: Removal): readonly string[] {
  const lines: [label: string, text: string][] = [['OK to remove:', isOk ? 'yes' : 'no']];
  if (liftedCordon) lines.push(['Cordon:', 'lifted']);
  for (const { message, remedy } of problems) lines.push(['Problem:', message], ['  To do:', remedy]);
  for (const remark of remarks) lines.push(['Note:', remark]);
  return lines.map(([label, text]) => `${label.padEnd(15)}${text}`);
}
