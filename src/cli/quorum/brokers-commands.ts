/** `quorate brokers …`: lists, describes, demotes, decommissions and unregisters brokers. */

import { usageError } from '../../base/common-errors.ts';
import { QuorateError, succeeded } from '../../base/error.ts';
import { textTable } from '../../base/text/text-table.ts';
import { orWhy } from '../../client/health/survey.ts';
import { type MarkedBroker, withMarks } from '../../client/moves/marked-brokers.ts';
import { hostedReplicas } from '../../client/partitions/hosted-replicas.ts';
import { keptVoteNote } from '../../client/voter-changes.ts';
import { endpointText } from '../../config/address.ts';
import { demotionText } from '../../metadata/demotions.ts';
import type { BrokerDescription } from '../../schema/commands/commands.ts';
import { queryOptionsOf } from '../../schema/commands/query.ts';
import { directoryText, freeText, outlookText, tightestDirectory } from '../../schema/disk-space-text.ts';
import { STAGE_WORDS, sicknessDetails, sicknessText } from '../../schema/sickness-text.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import { command, group, type OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { execute, withAdmin } from '../connection/cluster-access.ts';
import { askOn, CONSISTENCY, type ReadOptions } from '../connection/consistency.ts';
import { DISKS_COMMAND, EMPTY_DISK_COMMAND } from '../moves/disk-commands.ts';
import { DECOMMISSION_COMMAND, RECOMMISSION_COMMAND } from '../moves/move-commands.ts';
import { argument, idNumber, option, outputFormat } from '../options.ts';
import { explainBroker } from '../topics/explain-commands.ts';
import { DEMOTE_COMMAND, PROMOTE_COMMAND } from './demote-commands.ts';
import { hostedLines } from './hosted-text.ts';

const ID = option('--id <id>', 'the same as the argument', idNumber);
const ID_ARGUMENT = argument('[id]', "the broker's id").argParser(idNumber);
const DESCRIBE = [CONSISTENCY, ID, ID_ARGUMENT] as const;
const UNREGISTER = [YES, ID, option('--dry-run', 'show the consequences, change nothing'), ID_ARGUMENT] as const;

export const BROKERS_COMMANDS = group(
  command('list', 'list the registered brokers', [CONSISTENCY], list),
  command('describe', 'show the details of a broker, and why it is fenced or sick', DESCRIBE, describe),
  command(
    'explain',
    'explain why a broker is fenced, is sick or lacks a disk, and how to fix it',
    DESCRIBE,
    (context, options, id) => explainBroker(context, options, chosenId(options, id)),
  ),
  DISKS_COMMAND,
  EMPTY_DISK_COMMAND,
  DEMOTE_COMMAND,
  PROMOTE_COMMAND,
  DECOMMISSION_COMMAND,
  RECOMMISSION_COMMAND,
  command('unregister', 'remove a broker that will not come back', UNREGISTER, unregister),
);

function chosenId(options: OptionsOf<[typeof ID]>, given: number | undefined): number {
  const id = given ?? options.id;
  if (id === undefined) throw usageError("give the broker's id; quorate brokers list shows them");
  if (id !== (options.id ?? id)) throw usageError(`give one broker, not ${id} and --id ${options.id}`);
  return id;
}

async function list({ io, print }: CliContext, options: ReadOptions): Promise<void> {
  const brokers = await describedBrokers(io, options, null);
  print(brokers.map(brokerData), () => [
    ...textTable(brokers, {
      Id: (broker) => broker.brokerId,
      Epoch: (broker) => broker.brokerEpoch,
      State: stateOf,
      Rack: (broker) => broker.rack,
      Listeners: listenersText,
      Leads: (broker) => broker.leaderCount,
      InIsr: (broker) => broker.isrCount,
      LastContact: lastContact,
      ...(brokers.some(({ diskSpace }) => diskSpace !== undefined) && { Free: freeSpace }),
    }),
    ...brokers.flatMap(({ brokerId: id, sickness }) =>
      sickness === undefined ? [] : [`Broker ${id} ${sicknessText(sickness)}. See: quorate brokers explain ${id}`],
    ),
  ]);
}

async function describe(
  { io, print }: CliContext,
  options: OptionsOf<typeof DESCRIBE>,
  given: number | undefined,
): Promise<void> {
  const id = chosenId(options, given);
  const [broker] = await describedBrokers(io, options, [id]);
  if (broker === undefined) throw new QuorateError('BROKER_ID_NOT_REGISTERED', `Broker ${id} is not registered.`);
  print(brokerData(broker), () => [
    `Id:             ${broker.brokerId}`,
    `Epoch:          ${broker.brokerEpoch}`,
    `State:          ${stateOf(broker)}`,
    ...(broker.fencedReason === null ? [] : [`Reason:         ${broker.fencedReason}`]),
    ...sicknessLines(broker),
    ...(broker.demotion === undefined ? [] : [`Demotion:       ${demotionText(broker.demotion)}`]),
    `Incarnation:    ${broker.incarnationId}`,
    `Rack:           ${broker.rack ?? '-'}`,
    `Listeners:      ${listenersText(broker)}`,
    `Features:       ${broker.features.map(({ name, minVersion, maxVersion }) => `${name} ${minVersion}..${maxVersion}`).join(', ') || '-'}`,
    `Log dirs:       ${broker.logDirs.join(', ') || '-'}`,
    ...(broker.cordonedLogDirs.length === 0 ? [] : [`Cordoned:       ${broker.cordonedLogDirs.join(', ')}`]),
    ...spaceLines(broker),
    `Leads:          ${broker.leaderCount} partitions`,
    `In sync for:    ${broker.isrCount} partitions`,
    `Last contact:   ${lastContact(broker)}`,
  ]);
}

async function unregister(
  { io, print }: CliContext,
  options: OptionsOf<typeof UNREGISTER>,
  given: number | undefined,
): Promise<void> {
  const id = chosenId(options, given);
  const [hosted, quorum] = await withAdmin(io, options, (admin) =>
    Promise.all([hostedReplicas(admin, id), orWhy(() => admin.describeQuorum())]),
  );
  const vote = typeof quorum === 'string' ? null : keptVoteNote(quorum, id);
  const replicas = typeof hosted === 'string' ? { replicas: null, lastInSync: null } : hosted;
  const data = { id, ...replicas, ...(vote !== null && { isVoter: true }) };
  const warnings = [...hostedLines(id, hosted), ...(vote === null ? [] : [vote])];
  const warn = (): void => {
    // With JSON output, the warnings are part of the result, because scripts parse standard error.
    if (outputFormat(options) !== 'json') for (const line of warnings) io.err(`warning: ${line}\n`);
  };
  if (options.dryRun === true || options.yes !== true) {
    const [broker] = (await execute(io, options, { kind: 'DescribeBrokers', brokerIds: [id] })).brokers.map(succeeded);
    const isLive = broker?.fenced === false;
    const what = isLive
      ? `broker ${id} is active and leads ${broker.leaderCount} partitions: it will stop serving them until its process is restarted, which quorate server does at once if it has replicas`
      : `broker ${id} is fenced`;
    if (options.dryRun === true) {
      print({ ...data, lives: isLive, dryRun: true }, () => [what, ...warnings]);
      return;
    }
    warn();
    await confirm(io, options, isLive ? what : `${what}, and will be unregistered`, !isLive);
  } else warn();
  await execute(io, options, { kind: 'UnregisterBroker', brokerId: id });
  print(data, () => [`Broker ${id} is no longer registered.`]);
}

function describedBrokers(
  io: CliIo,
  options: ReadOptions,
  brokerIds: readonly number[] | null,
): Promise<readonly MarkedBroker[]> {
  return withAdmin(io, options, async (admin) => {
    const { brokers } = await askOn(io, admin, options, { kind: 'DescribeBrokers', brokerIds });
    return withMarks(admin, brokers.map(succeeded), queryOptionsOf(options));
  });
}

function lastContact({ msSinceLastContact }: BrokerDescription): string {
  return msSinceLastContact === null ? '-' : `${msSinceLastContact} ms ago`;
}

/** Of the disk that has the least. */
function freeSpace({ diskSpace }: BrokerDescription): string {
  const directory = diskSpace && tightestDirectory(diskSpace);
  return directory === undefined ? 'not known' : `${freeText(directory)}${outlookText(directory)}`;
}

function spaceLines({ diskSpace }: BrokerDescription): string[] {
  if (diskSpace === undefined) return [];
  const texts =
    diskSpace.problem === null ? diskSpace.directories.map(directoryText) : [`not known: ${diskSpace.problem}`];
  return texts.map((text) => `Disk space:     ${text}`);
}

function stateOf(broker: MarkedBroker): string {
  return [
    broker.fenced ? 'fenced' : broker.inControlledShutdown ? 'shutting-down' : 'unfenced',
    ...(broker.sickness === undefined ? [] : [STAGE_WORDS[broker.sickness.stage]]),
    ...(broker.demotion === undefined ? [] : ['demoted']),
    ...(broker.decommissioned ? ['decommissioned'] : []),
  ].join();
}

function sicknessLines({ sickness }: BrokerDescription): readonly string[] {
  if (sickness === undefined) return [];
  const details = sicknessDetails(sickness).map(([label, text]) => `${`  ${label}:`.padEnd(16)}${text}`);
  return [`Sickness:       it ${sicknessText(sickness)}`, ...details];
}

function listenersText(broker: BrokerDescription): string {
  return broker.listeners.map(endpointText).join(',') || '-';
}

function brokerData(broker: BrokerDescription): unknown {
  const { brokerId, brokerEpoch, fenced, inControlledShutdown, rack, listeners, ...rest } = broker;
  return { id: brokerId, epoch: brokerEpoch, fenced, inControlledShutdown, rack, listeners, ...rest };
}
