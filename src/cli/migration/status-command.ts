/**
 * `quorate adopt --status`: says where a migration stands, and whether a node may be stopped. Exit code 0: yes, 10: no.
 */

import { usageError } from '../../base/common-errors.ts';
import { awaitedProblem, problemOf } from '../../migration/status/status-result.ts';
import type { ConfiguredNode } from '../../node/configured-node.ts';
import type { CliContext } from '../cli-context.ts';
import type { OptionsOf } from '../command.ts';
import { BROKER_COMMAND_CONFIG } from '../connection/broker-login.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { idNumber, option } from '../options.ts';
import { ACCEPT_NO_SPARE_OPTION, MIN_INSYNC_REPLICAS_OPTION } from '../quorum/ok-to-stop-command.ts';
import { repeatCheck, WAIT } from '../quorum/wait-option.ts';
import { migrationStatusLines } from './status-text.ts';

export const STATUS_OPTIONS = [
  option(
    '--status',
    'show the progress of a rolling migration (with --back, of the migration back), and whether the next node may be stopped',
  ),
  option('--id <id>', 'with --status: check whether this node may be stopped', idNumber),
  WAIT,
  ACCEPT_NO_SPARE_OPTION,
  MIN_INSYNC_REPLICAS_OPTION,
  BROKER_COMMAND_CONFIG,
] as const;
export type StatusOptions = OptionsOf<typeof STATUS_OPTIONS>;

/** Throws INVALID_ARGUMENT for options that need `--status` and lack it, or that contradict it. */
export function checkStatusOptions(
  options: StatusOptions & Partial<Record<'back' | 'rolling' | 'dryRun', boolean>>,
): void {
  const { status, back, rolling, dryRun, id, wait, acceptNoSpare, minInsyncReplicas, brokerCommandConfig } = options;
  if (status === true && (dryRun === true || (rolling === true && back !== true)))
    throw usageError('--status changes nothing, and cannot be used with --rolling or --dry-run');
  if (
    status !== true &&
    [id, wait, acceptNoSpare, minInsyncReplicas, brokerCommandConfig].some((value) => value !== undefined)
  )
    throw usageError(
      '--id, --wait, --accept-no-spare, --min-insync-replicas and --broker-command-config need --status',
    );
}

export async function showMigrationStatus(
  { io, print, exitWith }: CliContext,
  options: StatusOptions & { readonly back?: boolean },
  configured: ConfiguredNode,
): Promise<void> {
  const { withMigrationChecks } = await import('../../migration/status/migration-checks.ts');
  const status = await withMigrationChecks(io, options, configured, (check) =>
    repeatCheck(io, options.wait, check, (found) => awaitedProblem(found, options)),
  );
  const isOk = problemOf(status, options) === undefined;
  print({ ok: isOk, ...status }, () => migrationStatusLines(status, options.id ?? null));
  if (!isOk) exitWith(status.phase === 'unknown' ? EXIT_CODES.cannotConnect : EXIT_CODES.unhealthy);
}
