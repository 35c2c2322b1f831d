/** `quorate server`: runs the node that Kafka's server.properties describes: a controller, an unmodified Kafka broker, or both. */
import { once } from 'node:events';
import { must } from '../../base/assert.ts';
import { shellWord } from '../../base/shell-word.ts';
import { addressText } from '../../config/address.ts';
import { variableName } from '../../config/environment-names.ts';
import { type KafkaBroker, loadKafkaBroker } from '../../config/kafka-broker.ts';
import { loadConfigOrDefault } from '../../config/load-config.ts';
import { nodeConfig } from '../../config/node-config.ts';
import { thisMachine } from '../../config/surroundings.ts';
import type { MetaProperties } from '../../engine/storage/meta-properties.ts';
import { bindError } from '../bind-error.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import { runs } from '../command.ts';
import { stateError, usageError } from '../errors.ts';
import { type ControllerOptions, RUN, runController } from '../quorum/controller-command.ts';
import { brokerHolder, formatBroker, formattedDirs } from '../storage/broker-directories.ts';
import { readIdentity } from '../storage/format-node.ts';
import { BrokerSupervisor } from './broker-supervisor.ts';
import { LocalFiles } from './file-tree.ts';
import { prepareGuardedBroker, refuseInterruptedMove } from './kafka-guard.ts';
import { type BrokerCommand, kafkaProgram } from './kafka-program.ts';

/** How long to wait for a broker whose supervisor was killed to end. */
const FORMER_BROKER_MS = 10_000;
const POLL_MS = 100;

export const SERVER_COMMAND = runs(RUN, run);

async function run(context: CliContext, options: ControllerOptions): Promise<void> {
  const { io } = context;
  const broker = loadKafkaBroker(options.config);
  if (broker === null) return runController(context, options);
  const program = await kafkaProgram(io);
  if (!broker.hasController) {
    const given = options.clusterId ?? thisMachine.environment[variableName('clusterId')] ?? '';
    const clusterId = options.formatIfEmpty === true ? given.trim() || null : null;
    checkFormatted(broker, clusterId, options);
    await checkUnused(io, broker);
    if (clusterId !== null) formatBroker(broker, clusterId, io.random);
    return runBroker(io, broker, program);
  }
  // Warnings about the configuration are printed when the controller starts.
  const { dir, file } = nodeConfig(loadConfigOrDefault(options.config).config, options.nodeId ?? null);
  const layout = { files: new LocalFiles(), home: broker.dirs[0], dir };
  refuseInterruptedMove(layout, file);
  const identity = readIdentity(dir);
  // If the controller's directory is not formatted, `runController` formats it or says so.
  if (identity !== null) checkFormatted(broker, identity.clusterId, options);
  await checkUnused(io, broker);
  const prepareBroker = (owner: MetaProperties): KafkaBroker => {
    if (options.formatIfEmpty === true) formatBroker(broker, owner.clusterId, io.random);
    return prepareGuardedBroker(layout, broker, owner, io.random);
  };
  // Kafka must be locked out before the controller can commit anything.
  const prepared = identity === null ? null : prepareBroker(identity);
  return runController(context, options, (logger, controller) => {
    const guarded = prepared ?? prepareBroker(must(readIdentity(dir), 'a running controller is formatted'));
    const directories = broker.dirs.flatMap((one) => readIdentity(one)?.directoryId ?? []);
    return new BrokerSupervisor(guarded, program, logger, () =>
      controller.noteBrokerEnded({ kind: 'processEnded', brokerId: broker.nodeId, directories }),
    );
  });
}

async function runBroker(io: CliIo, broker: KafkaBroker, program: BrokerCommand): Promise<void> {
  const { interrupted } = io;
  const logger = await io.openLogger({ nodeId: broker.nodeId, log: { level: 'info' } });
  const supervisor = new BrokerSupervisor(broker, program, logger);
  if (!interrupted.aborted) await once(interrupted, 'abort');
  await supervisor.stop();
}

/** Throws if the broker has to be formatted first. `clusterId` null: any cluster. */
function checkFormatted(broker: KafkaBroker, clusterId: string | null, options: ControllerOptions): void {
  const [first] = broker.dirs;
  if (formattedDirs(broker, clusterId).includes(first)) return;
  if (options.formatIfEmpty === true && clusterId !== null) return;
  const how = `quorate storage format -t ${clusterId === null ? '<cluster id>' : shellWord(clusterId)} --ignore-formatted`;
  const file = options.config === undefined ? '' : ` -c ${shellWord(options.config)}`;
  throw stateError(`${first} is not formatted for the broker. Run \`${how}${file}\` first`);
}

/** Throws if a directory or port is in use. Otherwise the broker would fail and be restarted again and again. */
async function checkUnused(io: CliIo, broker: KafkaBroker): Promise<void> {
  await untilUnused(io, broker);
  for (const address of broker.listeners) {
    const error = await bindError(address.host, address.port);
    if (error === null) continue;
    const what = `the broker cannot listen at ${addressText(address)}: ${error}`;
    throw usageError(`${what}. Stop what runs there, or change listeners in the configuration`);
  }
}

/** Two brokers must not use the same directory. A broker whose supervisor was killed ends in a moment, so wait for it. */
async function untilUnused(io: CliIo, broker: KafkaBroker): Promise<void> {
  const end = io.monotonicMs() + FORMER_BROKER_MS;
  for (;;) {
    const holder = brokerHolder(broker);
    if (holder === null) return;
    if (io.monotonicMs() > end) throw stateError(`process ${holder.pid} uses ${holder.dir}: stop it first`);
    await io.pause(POLL_MS);
  }
}
