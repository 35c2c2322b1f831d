/** `quorate cluster ok-to-stop`: says whether nodes can stop now without harm. Exit code 0: yes, 10: no. */

import { InvalidArgumentError } from '@commander-js/extra-typings';
import { usageError } from '../../base/common-errors.ts';
import { MAX_INT32 } from '../../base/ids.ts';
import { type BrokerQueryOptions, requestMinimums } from '../../client/broker-requests.ts';
import { checkStop } from '../../client/health/check-stop.ts';
import { type AcceptedTopics, parseAcceptedTopics } from '../../client/health/harm-problems.ts';
import type { StopCheckPorts } from '../../client/health/observe-nodes.ts';
import { nodesOfRack } from '../../client/health/racks/nodes-of-rack.ts';
import { awaitedMessage, partitionsText, type StopVerdict } from '../../client/health/stop-verdict.ts';
import type { HarmedPartitions } from '../../schema/commands/commands.ts';
import type { CliContext } from '../cli-context.ts';
import { command, type OptionsOf } from '../command.ts';
import { BROKER_COMMAND_CONFIG } from '../connection/broker-login.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { idNumber, option, wholeNumber } from '../options.ts';
import { repeatCheck, WAIT } from './wait-option.ts';

export const MIN_INSYNC_REPLICAS_OPTION = option(
  '--min-insync-replicas <n>',
  "the min.insync.replicas that is set in the brokers' configuration files (default: ask the brokers)",
  wholeNumber(1, MAX_INT32),
);

export const ACCEPT_NO_SPARE_OPTION = option(
  '--accept-no-spare <topics>',
  'accept an outage of topics that have too few replicas to keep working while a broker is stopped; ' +
    "give their names, separated by commas, or 'all'",
  gatherAccepted,
);

const OPTIONS = [
  option('--id <ids...>', 'the brokers and controllers that would stop together', gatherIds),
  option('--rack <name>', 'in place of --id: all brokers and voters of this rack'),
  WAIT,
  ACCEPT_NO_SPARE_OPTION,
  MIN_INSYNC_REPLICAS_OPTION,
  BROKER_COMMAND_CONFIG,
] as const;

export const OK_TO_STOP_COMMAND = command(
  'ok-to-stop',
  'check that all partitions and the quorum keep working if these nodes stop',
  OPTIONS,
  okToStop,
);

export function gatherIds(text: string, before: readonly number[] | undefined): readonly number[] {
  return [...new Set([...(before ?? []), ...text.split(',').map((id) => idNumber(id.trim()))])];
}

function gatherAccepted(text: string, before: AcceptedTopics | undefined): AcceptedTopics {
  const parsed = parseAcceptedTopics(text);
  if (typeof parsed === 'string') throw new InvalidArgumentError(parsed);
  return before === 'all' || parsed.accepted === 'all' ? 'all' : [...(before ?? []), ...parsed.accepted];
}

export function stopCheckPorts(
  io: CliContext['io'],
  admin: StopCheckPorts['admin'],
  options: BrokerQueryOptions,
): StopCheckPorts {
  return {
    admin,
    requestMinimums: (brokers) => requestMinimums(io, admin, options, brokers),
    isBrokerServing: async (broker) => (await import('../../brokers/probe/is-serving.ts')).isBrokerServing(broker),
    pause: (ms) => io.pause(ms),
  };
}

async function okToStop({ io, print, exitWith }: CliContext, options: OptionsOf<typeof OPTIONS>): Promise<void> {
  const { id: givenIds = [], rack } = options;
  if (rack === undefined && givenIds.length === 0) throw usageError('name the nodes that stop with --id or --rack');
  if (rack !== undefined && givenIds.length > 0) throw usageError('give --id or --rack, not both');
  const check = (): Promise<StopVerdict> =>
    withAdmin(io, options, async (admin) => {
      const ports = stopCheckPorts(io, admin, options);
      return checkStop(ports, rack === undefined ? givenIds : await nodesOfRack(ports, rack), options);
    });
  const verdict = await repeatCheck(io, options.wait, check, ({ problems }) => awaitedMessage(problems));
  print(verdict, () => verdictLines(verdict, rack));
  if (!verdict.okToStop) exitWith(EXIT_CODES.unhealthy);
}

function verdictLines(verdict: StopVerdict, rack: string | undefined): string[] {
  const { okToStop: isOk, nodeIds, problems, remarks, voters, topics, acceptedTopics } = verdict;
  const lines: [label: string, text: string][] = [['OK to stop:', isOk ? 'yes' : 'no']];
  if (rack !== undefined) lines.push(['Nodes:', `${nodeIds.join(', ')} (rack ${rack})`]);
  for (const { message, remedy } of problems) lines.push(['Problem:', message], ['  To do:', remedy]);
  for (const remark of remarks) lines.push(['Remark:', remark]);
  lines.push([
    'Voters left:',
    `${voters.remaining.join(', ') || 'none'} (${voters.majority} of ${voters.all.length} needed)`,
  ]);
  for (const { name, minInsyncReplicas, offline, underMinIsr } of topics) {
    const listed = (harmed: HarmedPartitions): string => {
      const isAccepted = harmed.withoutSpare === harmed.count && acceptedTopics.includes(name);
      return `partition ${partitionsText(harmed)}${isAccepted ? ' (accepted)' : ''}`;
    };
    if (offline.count > 0) lines.push(['Offline:', `topic ${name}, ${listed(offline)}`]);
    if (underMinIsr.count > 0)
      lines.push(['No writes:', `topic ${name} (min.insync.replicas=${minInsyncReplicas}), ${listed(underMinIsr)}`]);
  }
  return lines.map(([label, text]) => `${label.padEnd(13)}${text}`);
}
