/**
 * `quorate partitions reassign …`: moves partitions to other brokers, with the files, flags and text of Kafka's tool.
 */

import { isDeepStrictEqual } from 'node:util';
import { usageError } from '../../base/common-errors.ts';
import { diskRequests } from '../../client/broker-requests.ts';
import { type PartitionReplicas, without } from '../../client/partitions/described-partitions.ts';
import {
  type ComingPartition,
  comingPartitions,
  generateReassignment,
} from '../../client/partitions/reassign-generate.ts';
import type { CliContext } from '../cli-context.ts';
import { command, group, type OptionsOf } from '../command.ts';
import { BROKER_COMMAND_CONFIG } from '../connection/broker-login.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { option } from '../options.ts';
import { CANCEL, cancelReassignments } from './reassign-cancel.ts';
import { EXECUTE, executeReassignment } from './reassign-execute.ts';
import { LIST, listReassignments, VERIFY, verifyReassignment } from './reassign-progress.ts';
import { printedNotices } from './reassign-text.ts';
import {
  CURRENT_HEADING,
  PROPOSED_HEADING,
  readTopicsToMove,
  reassignmentData,
  reassignmentJson,
  saveReassignment,
} from './reassignment-file.ts';
import { parseBrokerList } from './replica-lists.ts';
import { matchingTopics } from './topic-names.ts';

const GENERATE = [
  option('--topics-to-move-json-file <file>', 'a file with {"topics": [{"topic": "t"}, …]}'),
  option('--topic <name>', 'topics that match this name or regular expression, instead of a file'),
  option('--broker-list <1,2,…>', 'brokers to use (default: all active ones that are not cordoned or decommissioned)'),
  option('--disable-rack-aware', 'ignore racks'),
  option('--save <file>', 'save the plan to a new file, for execute'),
  BROKER_COMMAND_CONFIG,
] as const;
type GenerateOptions = OptionsOf<typeof GENERATE>;

export const REASSIGN_COMMANDS = group(
  command('generate', 'plan an even spread over brokers and racks that copies little data', GENERATE, generate),
  command('execute', 'show the changes of a plan, and carry it out', EXECUTE, executeReassignment),
  command('verify', 'show the progress of a plan; exit code 10 until it is done', VERIFY, verifyReassignment),
  command('list', 'list partitions that are being moved, and their progress', LIST, listReassignments),
  command('cancel', 'cancel moves: partitions keep their old brokers', CANCEL, cancelReassignments),
);

async function generate({ io, print, format }: CliContext, options: GenerateOptions): Promise<void> {
  const { topicsToMoveJsonFile: file, topic } = options;
  if ((file === undefined) === (topic === undefined)) {
    throw usageError('give --topics-to-move-json-file or --topic');
  }
  const listed = file === undefined ? null : readTopicsToMove(file);
  const choice = {
    brokerIds: options.brokerList === undefined ? null : parseBrokerList(options.brokerList),
    ignoresRacks: options.disableRackAware === true,
  };
  const { current, proposed } = await withAdmin(io, options, async (admin) => {
    const names = listed ?? (await matchingTopics(admin, topic ?? ''));
    const coming = await comingPartitions(admin, names);
    const sources = { admin, disksOf: diskRequests(io, admin, options), notices: printedNotices(io) };
    return { current: coming, proposed: await generateReassignment(sources, coming, choice) };
  });
  if (options.save !== undefined) saveReassignment(options.save, proposed);
  const data = format !== 'text' && { current: reassignmentData(current), proposed: reassignmentData(proposed) };
  print(data, () => [CURRENT_HEADING, reassignmentJson(current), '', PROPOSED_HEADING, reassignmentJson(proposed)]);
  io.err(`${summary(current, proposed)}\n`);
}

function summary(current: readonly ComingPartition[], proposed: readonly PartitionReplicas[]): string {
  let [changes, copies] = [0, 0];
  for (const [at, { replicas, settled }] of current.entries()) {
    const to = proposed[at]?.replicas ?? [];
    if (isDeepStrictEqual(replicas, to)) continue;
    changes++;
    copies += without(to, settled).length;
  }
  const changed = `${changes} of ${current.length} partition(s) change`;
  return `note: ${changes === 0 ? 'no partition changes' : `${changed}, ${copies} replica(s) will be copied`}`;
}
