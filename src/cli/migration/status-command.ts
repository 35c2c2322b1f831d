/** `quorate adopt --status`: says where a move stands, and whether a node may be stopped. Exit code 0: yes, 10: no. */

import { usageError } from '../../base/common-errors.ts';
import { caught } from '../../base/error.ts';
import { sentence } from '../../base/text/sentences.ts';
import { hasQuorateController } from '../../migration/adoption/adopt-node.ts';
import { earlyAdoptionText } from '../../migration/adoption/kafka-quorum.ts';
import { hasKeptKafkaLog, localLayout } from '../../migration/adoption/node-layout.ts';
import type { MoveStatus } from '../../migration/status/move-description.ts';
import type { ConfiguredNode } from '../../node/configured-node.ts';
import type { CliContext } from '../cli-context.ts';
import type { OptionsOf } from '../command.ts';
import { BROKER_COMMAND_CONFIG } from '../connection/broker-login.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { idNumber, option } from '../options.ts';
import { MIN_INSYNC_REPLICAS_OPTION } from '../quorum/ok-to-stop-command.ts';
import { repeatCheck, WAIT } from '../quorum/wait-option.ts';
import { moveStatusLines } from './status-text.ts';

export const STATUS_OPTIONS = [
  option('--status', 'show where a rolling move stands, and whether the next node may be stopped'),
  option('--id <id>', 'with --status: check whether this node may be stopped', idNumber),
  WAIT,
  MIN_INSYNC_REPLICAS_OPTION,
  BROKER_COMMAND_CONFIG,
] as const;
export type StatusOptions = OptionsOf<typeof STATUS_OPTIONS>;

/** Waiting does not remove these. */
const LASTING: readonly string[] = [
  'zookeeper-migration',
  'old-metadata-version',
  'unsupported-feature',
  'old-brokers',
  'unreadable-metadata',
  'other-cluster',
  'missing-right',
];

/** Throws INVALID_ARGUMENT for options that need `--status` and lack it, or that contradict it. */
export function checkStatusOptions(
  options: StatusOptions & Partial<Record<'back' | 'rolling' | 'dryRun', boolean>>,
): void {
  const { status, back, rolling, dryRun, id, wait, minInsyncReplicas, brokerCommandConfig } = options;
  if (status === true && [back, rolling, dryRun].includes(true))
    throw usageError('--status changes nothing, and cannot be used with --back, --rolling or --dry-run');
  if (status !== true && [id, wait, minInsyncReplicas, brokerCommandConfig].some((value) => value !== undefined))
    throw usageError('--id, --wait, --min-insync-replicas and --broker-command-config need --status');
}

export async function showMoveStatus(
  { io, print, exitWith }: CliContext,
  options: StatusOptions,
  configured: ConfiguredNode,
): Promise<void> {
  const { withMoveChecks } = await import('./status-checks.ts');
  const seen = await withMoveChecks(io, options, configured, (check) =>
    repeatCheck(io, options.wait, check, (found) =>
      found.verdict?.obstacles.some(({ code }) => LASTING.includes(code)) === true
        ? undefined
        : problemOf(found, options),
    ),
  );
  const status = withOwnFiles(seen, configured);
  const isOk = problemOf(status, options) === undefined;
  print({ ok: isOk, ...status }, () => moveStatusLines(status, options.id ?? null));
  if (!isOk) exitWith(status.phase === 'unknown' ? EXIT_CODES.cannotConnect : EXIT_CODES.unhealthy);
}

/** From outside, a stopped node that was adopted too early looks like one that can be exchanged. */
function withOwnFiles(status: MoveStatus, { controller, broker }: ConfiguredNode): MoveStatus {
  if (controller === null || status.leaderId === null || status.phase === 'done') return status;
  const layout = localLayout(controller, broker);
  // The files may belong to another user.
  const isAdopted = caught(() => hasKeptKafkaLog(layout) && hasQuorateController(layout));
  if (isAdopted !== true) return status;
  return { ...status, nextId: null, advice: [sentence(earlyAdoptionText(controller))] };
}

/**
 * Why the result is no. With `--id` the check is about that node, and with `--wait` alone about the whole cluster.
 * Otherwise it is about the next node, as long as there is one. Throws INVALID_ARGUMENT if no voter has the id.
 */
export function problemOf(status: MoveStatus, { id, wait }: Pick<StatusOptions, 'id' | 'wait'>): string | undefined {
  const nodeId = id ?? (wait === undefined ? status.nextId : null);
  if (status.phase === 'unknown')
    return status.nodes.find(({ problem }) => problem !== null)?.problem ?? 'no controller runs';
  if (nodeId === null || status.leaderId === null) return status.pending[0];
  const node = status.nodes.find((each) => each.id === nodeId);
  if (node !== undefined) return node.objections[0]?.message;
  const voters = status.nodes.map((each) => each.id).join(', ');
  throw usageError(`no voter has the id ${nodeId}; the voters are ${voters}. A node with only a broker needs no move`);
}
