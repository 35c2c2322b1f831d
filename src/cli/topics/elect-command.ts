/**
 * `quorate partitions elect`, with the flags and text of Kafka's leader-election tool. Before an unclean election it
 * says what may be lost.
 */

import { usageError } from '../../base/common-errors.ts';
import { orWhy } from '../../client/health/survey.ts';
import { nameOf, type TopicPartition } from '../../client/partitions/described-partitions.ts';
import {
  electForecast,
  electLeaders,
  type Forecast,
  forecastsOf,
  partitionsOf,
} from '../../client/partitions/elections.ts';
import type { ElectedPartition, ElectionType, ElectLeadersReply } from '../../schema/commands/commands.ts';
import type { CliContext } from '../cli-context.ts';
import type { OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { BROKER_COMMAND_CONFIG } from '../connection/broker-login.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { idNumber, option } from '../options.ts';
import { hasBrokerLogin, withLogEnds } from './log-ends.ts';
import { readPartitions } from './reassignment-file.ts';

const TYPES = ['preferred', 'unclean'] as const;

export const ELECT = [
  YES,
  option(
    '--type <type>',
    'preferred: move leadership back to the first replica of each partition; ' +
      'unclean: let a replica that is out of sync lead a partition that has no leader, which may lose messages',
  ).choices(TYPES),
  option('--election-type <type>', 'the same as --type').choices(TYPES).conflicts('type'),
  option('--topic <name>', 'all partitions of this topic; unclean elections also need --partition'),
  option('--partition <n>', 'with --topic: only this partition', idNumber),
  option('--leader <id>', 'with --type unclean and --partition: the new leader', idNumber),
  option('--path-to-json-file <file>', 'a file with {"partitions": [{"topic": "t", "partition": 0}, …]}'),
  option('--all', 'all partitions of the cluster'),
  option('--all-topic-partitions', 'the same as --all'),
  BROKER_COMMAND_CONFIG,
  option('--dry-run', 'show the new leaders and possible losses, change nothing'),
] as const;
type ElectOptions = OptionsOf<typeof ELECT>;

export async function elect(context: CliContext, options: ElectOptions): Promise<void> {
  const type = options.type ?? options.electionType;
  if (type === undefined) throw usageError('give --type preferred or --type unclean');
  if (options.leader !== undefined && (type !== 'unclean' || options.partition === undefined)) {
    throw usageError('--leader needs --type unclean, --topic and --partition');
  }
  const electionType: ElectionType = type === 'preferred' ? 'PREFERRED' : 'UNCLEAN';
  const wanted = wantedPartitions(options);
  const { io, print } = context;
  await withAdmin(io, options, async (admin) => {
    const partitions = typeof wanted === 'string' ? await partitionsOf(admin, wanted) : wanted;
    const forecast = (): Promise<readonly Forecast[]> =>
      forecastsOf(admin, electionType, partitions, (explained) => withLogEnds(io, admin, options, explained));
    if (options.dryRun === true) {
      const forecasts = await forecast();
      print(forecasts, () => forecastLines(forecasts));
      return;
    }
    const isUnclean = electionType === 'UNCLEAN';
    // The election must stay possible if the user may not read all partitions.
    const needsForecasts = isUnclean && (options.yes !== true || hasBrokerLogin(options));
    const forecasts = !needsForecasts ? [] : partitions === null ? await orWhy(forecast) : await forecast();
    if (isUnclean && options.yes !== true) await confirm(io, options, costOf(forecasts, partitions === null));
    if (typeof forecasts !== 'string' && hasBrokerLogin(options) && forecasts.some(({ leader }) => leader !== null)) {
      printOutcome(context, electionType, await electForecast(admin, forecasts));
      return;
    }
    const requested = options.leader === undefined ? electionType : 'DESIGNATED';
    printOutcome(context, electionType, await electLeaders(admin, requested, partitions));
  });
}

/** The consequences, shown before the prompt for confirmation. */
function costOf(forecasts: readonly Forecast[] | string, isForAll: boolean): string[] {
  const lines =
    typeof forecasts === 'string' ? [`The partitions cannot be listed: ${forecasts}`] : forecastLines(forecasts);
  const all = 'every partition without a leader gets one, and loses all records that this leader lacks';
  return [...lines, isForAll ? all : 'This cannot be undone'];
}

function forecastLines(forecasts: readonly Forecast[]): readonly string[] {
  if (forecasts.length === 0) return ['No partition needs this election.'];
  return forecasts.map((forecast) => `${nameOf(forecast)}: ${forecast.words}`);
}

function printOutcome(context: CliContext, type: ElectionType, reply: ElectLeadersReply): void {
  const { io, print } = context;
  const elected = reply.partitions.filter(({ failure }) => failure === null);
  const noops = reply.partitions.filter(({ failure }) => failure?.code === 'ELECTION_NOT_NEEDED');
  const failed = reply.partitions.flatMap(({ topic, partition, failure }) =>
    failure === null || failure.code === 'ELECTION_NOT_NEEDED' ? [] : [{ topic, partition, failure }],
  );
  const names = (list: readonly TopicPartition[]): string => list.map(nameOf).join(', ');
  print({ electionType: type, partitions: reply.partitions }, () => [
    ...(elected.length > 0
      ? [`Successfully completed leader election (${type}) for partitions ${names(elected)}`]
      : []),
    ...(noops.length > 0 ? [`Valid replica already elected for partitions ${names(noops)}`] : []),
  ]);
  for (const { failure, ...partition } of failed) {
    io.err(`Error completing leader election (${type}) for partition: ${nameOf(partition)}: ${failure.message}\n`);
  }
  if (failed.length > 0) context.exitWith(EXIT_CODES.failed);
}

/** null: all partitions; a string: all partitions of this topic. */
function wantedPartitions(options: ElectOptions): readonly ElectedPartition[] | string | null {
  const all = options.all === true || options.allTopicPartitions === true;
  const one = options.topic !== undefined || options.partition !== undefined;
  const file = options.pathToJsonFile;
  if (Number(all) + Number(one) + Number(file !== undefined) !== 1) {
    throw usageError('give --topic, with or without --partition, or --path-to-json-file, or --all');
  }
  if (all) return null;
  if (file !== undefined) return readPartitions(file);
  const { topic, partition, leader } = options;
  if (topic === undefined) throw usageError('--partition needs --topic');
  if (partition !== undefined) return [{ topic, partition, ...(leader === undefined ? {} : { leader }) }];
  if ((options.type ?? options.electionType) === 'preferred') return topic;
  throw usageError('an unclean election may lose data, so it needs --partition');
}
