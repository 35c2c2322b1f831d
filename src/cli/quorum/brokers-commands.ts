/** `quorate brokers …`: lists, describes and unregisters brokers. */

import { QuorateError, succeeded } from '../../base/error.ts';
import { endpointText } from '../../config/address.ts';
import type { BrokerDescription } from '../../schema/commands/commands.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import { execute } from '../cluster-access.ts';
import { command, group, type OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { ask, CONSISTENCY, type ReadOptions } from '../consistency.ts';
import { idNumber, option } from '../options.ts';
import { textTable } from '../text-table.ts';
import { BROKER, explainBroker } from '../topics/explain-commands.ts';

const ID = option('--id <id>', "the broker's id", idNumber).makeOptionMandatory();
const DESCRIBE = [CONSISTENCY, ID] as const;
const UNREGISTER = [YES, ID, option('--dry-run', 'show the consequences, change nothing')] as const;

export const BROKERS_COMMANDS = group(
  command('list', 'list the registered brokers', [CONSISTENCY], list),
  command('describe', 'show all about a broker, and why it is fenced', DESCRIBE, describe),
  command('explain', 'explain why a broker is fenced, and how to fix it', BROKER, explainBroker),
  command('unregister', 'remove a broker that will not come back', UNREGISTER, unregister),
);

async function list({ io, print }: CliContext, options: ReadOptions): Promise<void> {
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

async function describe({ io, print }: CliContext, options: OptionsOf<typeof DESCRIBE>): Promise<void> {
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

async function unregister({ io, print }: CliContext, options: OptionsOf<typeof UNREGISTER>): Promise<void> {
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
  io: CliIo,
  options: ReadOptions,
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
  return broker.listeners.map(endpointText).join(',') || '-';
}

function brokerData(broker: BrokerDescription): unknown {
  const { brokerId, brokerEpoch, fenced, inControlledShutdown, rack, listeners, ...rest } = broker;
  return { id: brokerId, epoch: brokerEpoch, fenced, inControlledShutdown, rack, listeners, ...rest };
}
