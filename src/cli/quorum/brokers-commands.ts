/** `quorate brokers …`: lists, describes and unregisters brokers. */

import type { Command } from 'commander';
import { QuorateError, succeeded } from '../../base/error.ts';
import { addressText } from '../../config/address.ts';
import type { BrokerDescription } from '../../schema/commands/commands.ts';
import type { CliContext } from '../cli-context.ts';
import { execute } from '../cluster-access.ts';
import { addYesOption, type ConfirmOptions, confirm } from '../confirm.ts';
import { addConsistencyOption, ask, type ConsistencyOptions } from '../consistency.ts';
import { type GlobalOptions, idNumber, runs, subcommand } from '../global-options.ts';
import { textTable } from '../text-table.ts';
import { explainBroker } from '../topics/explain-commands.ts';

type ListOptions = GlobalOptions & ConsistencyOptions;

interface BrokerOptions extends ListOptions {
  readonly id: number;
}

interface UnregisterOptions extends BrokerOptions, ConfirmOptions {
  readonly dryRun?: true;
}

export function addBrokersCommands(brokers: Command, context: CliContext): void {
  const id = ['--id <id>', "the broker's id", idNumber] as const;

  addConsistencyOption(subcommand(brokers, 'list', 'list the registered brokers')).action(runs(context, list));
  addConsistencyOption(subcommand(brokers, 'describe', 'show all about a broker, and why it is fenced'))
    .requiredOption(...id)
    .action(runs(context, describe));
  addConsistencyOption(subcommand(brokers, 'explain', 'explain why a broker is fenced, and how to fix it'))
    .argument('<id>', "the broker's id", idNumber)
    .action(runs(context, explainBroker));
  addYesOption(subcommand(brokers, 'unregister', 'remove a broker that will not come back'))
    .requiredOption(...id)
    .option('--dry-run', 'show the consequences, change nothing')
    .action(runs(context, unregister));
}

async function list({ io, print }: CliContext, options: ListOptions): Promise<void> {
  const brokers = await describedBrokers(io, options, null);
  print(brokers.map(brokerData), () =>
    textTable(brokers, {
      Id: (broker) => broker.brokerId,
      Epoch: (broker) => broker.brokerEpoch,
      State: stateOf,
      Rack: (broker) => broker.rack,
      Listeners: listenersText,
      Leads: (broker) => broker.leaderCount,
      InIsr: (broker) => broker.isrCount,
      LastContact: lastContact,
    }),
  );
}

async function describe({ io, print }: CliContext, options: BrokerOptions): Promise<void> {
  const [broker] = await describedBrokers(io, options, [options.id]);
  if (broker === undefined)
    throw new QuorateError('BROKER_ID_NOT_REGISTERED', `Broker ${options.id} is not registered.`);
  print(brokerData(broker), () => [
    `Id:             ${broker.brokerId}`,
    `Epoch:          ${broker.brokerEpoch}`,
    `State:          ${stateOf(broker)}`,
    ...(broker.fencedReason === null ? [] : [`Reason:         ${broker.fencedReason}`]),
    `Incarnation:    ${broker.incarnationId}`,
    `Rack:           ${broker.rack ?? '-'}`,
    `Listeners:      ${listenersText(broker)}`,
    `Features:       ${broker.features.map(({ name, minVersion, maxVersion }) => `${name} ${minVersion}..${maxVersion}`).join(', ') || '-'}`,
    `Log dirs:       ${broker.logDirs.join(', ') || '-'}`,
    ...(broker.cordonedLogDirs.length === 0 ? [] : [`Cordoned:       ${broker.cordonedLogDirs.join(', ')}`]),
    `Leads:          ${broker.leaderCount} partitions`,
    `In sync for:    ${broker.isrCount} partitions`,
    `Last contact:   ${lastContact(broker)}`,
  ]);
}

async function unregister({ io, print }: CliContext, options: UnregisterOptions): Promise<void> {
  if (options.dryRun === true || options.yes !== true) {
    const [broker] = await describedBrokers(io, options, [options.id]);
    const lives = broker?.fenced === false;
    const what = lives
      ? `broker ${options.id} is active and leads ${broker.leaderCount} partitions: it will stop serving them until its process is restarted`
      : `broker ${options.id} is fenced`;
    if (options.dryRun === true) {
      print({ id: options.id, lives, dryRun: true }, () => [what]);
      return;
    }
    await confirm(io, options, lives ? what : `${what}, and will be unregistered`, !lives);
  }
  await execute(io, options, { kind: 'UnregisterBroker', brokerId: options.id });
  print({ id: options.id }, () => [`Broker ${options.id} is no longer registered.`]);
}

async function describedBrokers(
  io: CliContext['io'],
  options: ListOptions,
  brokerIds: readonly number[] | null,
): Promise<readonly BrokerDescription[]> {
  const reply = await ask(io, options, { kind: 'DescribeBrokers', brokerIds });
  return reply.brokers.map(succeeded);
}

function lastContact({ msSinceLastContact }: BrokerDescription): string {
  return msSinceLastContact === null ? '-' : `${msSinceLastContact} ms ago`;
}

function stateOf(broker: BrokerDescription): string {
  if (broker.fenced) return 'fenced';
  return broker.inControlledShutdown ? 'shutting-down' : 'unfenced';
}

function listenersText(broker: BrokerDescription): string {
  return broker.listeners.map((listener) => `${listener.name}://${addressText(listener)}`).join(',') || '-';
}

function brokerData(broker: BrokerDescription): unknown {
  const { brokerId, brokerEpoch, fenced, inControlledShutdown, rack, listeners, ...rest } = broker;
  return { id: brokerId, epoch: brokerEpoch, fenced, inControlledShutdown, rack, listeners, ...rest };
}
