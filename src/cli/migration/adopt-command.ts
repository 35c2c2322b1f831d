/** `quorate adopt`: gives a node of Kafka's own controller to Quorate, or hands it back. Its broker keeps its data. */

import { stateError } from '../../base/common-errors.ts';
import { rejectOnWindows } from '../../base/platform.ts';
import { counted } from '../../base/text/sentences.ts';
import { clientCredentials } from '../../client/credentials.ts';
import { brokerHolder } from '../../directories/broker-directories.ts';
import { runningPid, type Target, targetOf } from '../../migration/adoption/adopted-target.ts';
import { prepareAdoption } from '../../migration/adoption/prepare-adoption.ts';
import { prepareHandBack } from '../../migration/adoption/prepare-hand-back.ts';
import { differencesAround } from '../../migration/differences.ts';
import { countKeptTopics, keptFilesIn, removeKeptFiles } from '../../node/broker-data/kept/kept-files.ts';
import { requireStartable } from '../../node/checks/check-node.ts';
import { hasPlugins } from '../../node/checks/check-plugins.ts';
import { requireOptionsObeyed } from '../../node/checks/check-restrictions.ts';
import { findProducers } from '../../node/checks/find-producers.ts';
import { type ConfiguredNode, type NodeBroker, readConfiguredNode } from '../../node/configured-node.ts';
import { refuseChangedDirectories } from '../../node/maintenance/storage/changed-directories.ts';
import { writesLogFiles } from '../../node/supervisor/kafka-conventions/log-files.ts';
import { rollingHandBack } from '../../node/supervisor/rolling-hand-back.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import { type OptionsOf, runs } from '../command.ts';
import { OVERRIDE } from '../config-options.ts';
import { confirm, YES } from '../confirm.ts';
import { argument, option, outputFormat } from '../options.ts';
import { adoptionReport } from './adoption-report.ts';
import { differenceLines, producerLines } from './differences-text.ts';
import { handBackReport, withRunningNode } from './hand-back-report.ts';
import { checkStatusOptions, STATUS_OPTIONS, showMigrationStatus } from './status-command.ts';
import type { StepReport } from './step-report.ts';

const ADOPT = [
  YES,
  argument(
    '[file]',
    "the node's server.properties (default: the file given with -c, or the KAFKA_… environment variables)",
  ),
  option('--rolling', 'migrate one node at a time, in either direction, while the other nodes keep running'),
  option('--back', "migrate the node back to Kafka's own controller (a hand-back)"),
  option('--dry-run', 'read and check everything, write nothing; the node may be running'),
  ...STATUS_OPTIONS,
  OVERRIDE,
] as const;

export const ADOPT_COMMAND = runs(ADOPT, run);

type AdoptCommandOptions = OptionsOf<typeof ADOPT>;

async function run(context: CliContext, options: AdoptCommandOptions, named?: string): Promise<void> {
  rejectOnWindows('quorate adopt');
  checkStatusOptions(options);
  const config = named ?? options.config;
  const configured = readConfiguredNode(context.io, config === undefined ? options : { ...options, config });
  if (options.status === true) return showMigrationStatus(context, options, configured);
  if (options.back === true && configured.controller === null && hasKeptFiles(configured.broker))
    return clearBroker(context, options, configured.broker);
  refuseChangedDirectories(configured);
  const step = options.back === true ? handBack : adopt;
  const { data, lines } = await step(context.io, options, configured);
  context.print(data, () => lines);
}

async function adopt(io: CliIo, options: AdoptCommandOptions, configured: ConfiguredNode): Promise<StepReport> {
  const target = targetOf(configured);
  const mode = { dryRun: options.dryRun === true, isRolling: options.rolling === true };
  const checkStartable = (clusterId: string): Promise<void> =>
    requireStartable(io, { ...configured, clusterId }, 'adopt');
  const adoption = await prepareAdoption(io, target, { ...mode, checkStartable });
  if ('kafkaPid' in adoption && adoption.kafkaPid !== null) await requireOptionsObeyed(target.node, adoption.kafkaPid);
  const report = adoptionReport(adoption, target, mode);
  if (mode.dryRun) return withDifferences(report, target);
  await confirmStep(io, options, report);
  await adoption.carryOut();
  return report;
}

function withDifferences(report: StepReport, { node, broker }: Target): StepReport {
  const differences = differencesAround({
    hasBroker: broker !== null,
    hasAuthorizer: node.security.authorizer !== 'roles',
    hasPlugins: hasPlugins(node),
    writesLogFiles: writesLogFiles(process.env),
  });
  const withoutIdempotence = findProducers(broker?.dirs ?? []);
  return {
    ...report,
    data: { ...report.data, differences, withoutIdempotence },
    lines: [...report.lines, ...differenceLines(differences), ...producerLines(withoutIdempotence)],
  };
}

async function handBack(io: CliIo, options: AdoptCommandOptions, configured: ConfiguredNode): Promise<StepReport> {
  const target = targetOf(configured);
  const dryRun = options.dryRun === true;
  const credentials = options.rolling === true ? await clientCredentials(options, target.node) : null;
  const rolling = credentials && rollingHandBack(io, target, credentials);
  const prepared = await prepareHandBack(io, target, { dryRun, rolling });
  const report = withKeptTopics(handBackReport(prepared, target, { dryRun, leftOut: [] }), target.broker?.dirs ?? []);
  if (dryRun) return withRunningNode(report, target, runningPid(target));
  await confirmStep(io, options, report);
  const leftOut = await prepared.carryOut();
  // Kafka would never remove them.
  for (const error of removeKeptFiles(target.broker?.dirs ?? []))
    io.err(`warning: a kept file stays, and can be removed by hand: ${error}\n`);
  return handBackReport(prepared, target, { dryRun, leftOut });
}

function withKeptTopics(report: StepReport, dirs: readonly string[]): StepReport {
  const count = countKeptTopics(dirs);
  if (count === 0) return report;
  const removal = `The hand-back removes the kept files of ${counted(count, 'deleted topic')} from this node.`;
  const consequences = report.consequences && `${removal} ${report.consequences}`;
  return { ...report, consequences, lines: [...report.lines, removal] };
}

function hasKeptFiles({ dirs }: NodeBroker): boolean {
  return dirs.some((dir) => keptFilesIn(dir).length > 0);
}

/** A node without a controller has nothing to hand back, but it may keep deleted topics. */
async function clearBroker({ io, print }: CliContext, options: AdoptCommandOptions, broker: NodeBroker): Promise<void> {
  const [keptTopics, dryRun] = [countKeptTopics(broker.dirs), options.dryRun === true];
  const files = `the kept files of ${counted(keptTopics, 'deleted topic')}`;
  if (!dryRun) {
    if (brokerHolder(broker) !== null)
      throw stateError(`the broker is running: stop this node first, to remove ${files}`);
    await confirm(io, options, `${files} will be removed`, keptTopics === 0);
    const [error] = removeKeptFiles(broker.dirs);
    if (error !== undefined) throw stateError(`not all kept files could be removed: ${error}. Remove the rest by hand`);
  }
  print({ keptTopics, dryRun }, () => [
    `${dryRun ? 'Would remove' : 'Removed'} ${files}. A broker needs nothing else.`,
  ]);
}

/** If nobody is asked, the text of the report is the notice of what has changed. */
async function confirmStep(io: CliIo, options: AdoptCommandOptions, { consequences }: StepReport): Promise<void> {
  const isOnlyNotice = io.ask === null && !io.mustConfirm;
  if (consequences === null || (isOnlyNotice && outputFormat(options) === 'text')) return;
  await confirm(io, options, consequences);
}
