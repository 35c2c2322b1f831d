/**
 * `quorate partitions reassign execute`: shows the changes, saves a plan that undoes them, then starts the
 * reassignment.
 */
import { existsSync } from 'node:fs';
import { extname } from 'node:path';
import { defaultsRequests, diskRequests } from '../../client/broker-requests.ts';
import { nameOf } from '../../client/partitions/described-partitions.ts';
import { type CheckSources, checkReassignment } from '../../client/partitions/reassign-checks.ts';
import { startReassignment } from '../../client/partitions/reassign-start.ts';
import { writeNewFile } from '../../directories/new-file.ts';
import type { CliContext } from '../cli-context.ts';
import type { OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { BROKER_COMMAND_CONFIG } from '../connection/broker-login.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { option } from '../options.ts';
import { differenceTable, printedNotices } from './reassign-text.ts';
import {
  CURRENT_HEADING,
  IGNORE_LOG_DIRS,
  PLAN_FILE,
  readReassignment,
  reassignmentJson,
} from './reassignment-file.ts';

export const EXECUTE = [
  YES,
  PLAN_FILE,
  IGNORE_LOG_DIRS,
  option('--additional', 'allow it while other partitions are being moved'),
  option('--disallow-replication-factor-change', 'reject plans that change the number of replicas'),
  option('--rollback-file <file>', 'new file for a plan that undoes the change (default: beside the plan)'),
  BROKER_COMMAND_CONFIG,
  option('--dry-run', 'show what would change, change nothing'),
] as const;
type ExecuteOptions = OptionsOf<typeof EXECUTE>;

export async function executeReassignment({ io, print }: CliContext, options: ExecuteOptions): Promise<void> {
  const file = options.reassignmentJsonFile;
  const wanted = readReassignment(file, options);
  const dryRun = options.dryRun === true;
  const isAdditional = options.additional === true;
  const allowsOtherFactor = options.disallowReplicationFactorChange !== true;
  await withAdmin(io, options, async (admin) => {
    const sources: CheckSources = {
      admin,
      disksOf: diskRequests(io, admin, options),
      findDefaults: defaultsRequests(io, admin, options),
      notices: printedNotices(io),
    };
    const differences = await checkReassignment(sources, wanted, { isAdditional, allowsOtherFactor });
    const lines = differenceTable(differences);
    const data = differences.map(({ topic, partition, from, to }) => ({ topic, partition, from, to }));
    if (differences.length === 0 || dryRun) {
      print({ changes: data, rollbackFile: null, dryRun }, () =>
        differences.length === 0 ? ['Every partition has these replicas already.'] : lines,
      );
      return;
    }
    io.err(`${lines.join('\n')}\n`);
    const copies = differences.reduce((sum, { copiedTo }) => sum + copiedTo.length, 0);
    await confirm(io, options, `${differences.length} partition(s) change, ${copies} replica(s) are copied`);

    const before = differences.map(({ from, ...one }) => ({ ...one, replicas: from }));
    const rollbackFile = options.rollbackFile ?? unusedFile(file);
    writeNewFile(rollbackFile, `${reassignmentJson(before)}\n`);
    io.err(`note: to undo this: quorate partitions reassign execute --reassignment-json-file ${rollbackFile}\n`);
    await startReassignment(admin, differences, allowsOtherFactor);
    print({ changes: data, rollbackFile, dryRun }, () => [
      CURRENT_HEADING,
      '',
      reassignmentJson(before),
      '',
      'Save this to use as the --reassignment-json-file option during rollback',
      `Successfully started partition reassignment${data.length === 1 ? '' : 's'} for ${data.map(nameOf).join(',')}`,
    ]);
  });
}

/**
 * `plan.json` → `plan.rollback.json`. Adds a number if that exists, so that the files of earlier changes are never
 * overwritten.
 */
function unusedFile(file: string): string {
  const extension = extname(file);
  const stem = file.slice(0, file.length - extension.length);
  for (let number = 1; ; number++) {
    const name = `${stem}.rollback${number === 1 ? '' : `-${number}`}${extension}`;
    if (!existsSync(name)) return name;
  }
}
