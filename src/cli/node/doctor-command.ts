/**
 * `quorate doctor`: checks one node, running or not. Beyond the checks of a start it measures the disk, with a
 * temporary file, and asks the other controllers. It changes nothing. Exit code 0, or 10 if there are problems.
 */

import { caught, QuorateError } from '../../base/error.ts';
import { clientCredentials } from '../../client/credentials.ts';
import { orWhy } from '../../client/health/survey.ts';
import type { NodeConfig } from '../../config/config.ts';
import { quorateAddresses } from '../../config/listeners.ts';
import { askOtherVoters } from '../../migration/adoption/adopted-target.ts';
import { adoptCommand } from '../../migration/adoption/kafka-guard.ts';
import { earlyAdoptionProblem } from '../../migration/adoption/kafka-quorum.ts';
import type { NodeLayout } from '../../migration/adoption/node-layout.ts';
import { standInIdentity } from '../../migration/adoption/stand-in-files.ts';
import { readBrokerStatus } from '../../node/broker/broker-status.ts';
import { clusterIdIn } from '../../node/checks/check-directories.ts';
import { checkNode } from '../../node/checks/check-node.ts';
import { examineDirectory } from '../../node/checks/doctor-directory.ts';
import { type Finding, ok, orProblem, problem, warning } from '../../node/checks/doctor-finding.ts';
import { examineControllers, examinePeers } from '../../node/checks/doctor-network.ts';
import { examineProcess } from '../../node/checks/doctor-process.ts';
import {
  type ConfigOptions,
  type ConfiguredNode,
  configurationOrProblems,
  layoutOf,
  type NodeBroker,
  nodeOf,
} from '../../node/configured-node.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import { runs } from '../command.ts';
import { CONFIG_FILE, OVERRIDE, withFile } from '../config-options.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { type GlobalOptions, NODE } from '../options.ts';

/** How long another controller may take to answer. */
const DEFAULT_TIMEOUT_SECONDS = 5;

export const DOCTOR_COMMAND = runs([CONFIG_FILE, NODE, OVERRIDE], doctor);

async function doctor(context: CliContext, options: ConfigOptions & GlobalOptions, named?: string): Promise<void> {
  const findings = await examine(context.io, withFile(options, named));
  const problems = findings.filter(({ status }) => status === 'problem').length;
  const warnings = findings.filter(({ status }) => status === 'warning').length;
  const shown = findings.map(({ check, status, message }) => ({ check, status, message }));
  context.print({ problems, warnings, findings: shown }, () => [
    ...findings.map(({ check, status, message }) => `${status.padEnd(8)} ${check.padEnd(10)} ${message}`),
    `${count(problems, 'problem')}, ${count(warnings, 'warning')}`,
  ]);
  if (problems > 0) context.exitWith(EXIT_CODES.unhealthy);
}

async function examine(io: CliIo, options: ConfigOptions & GlobalOptions): Promise<readonly Finding[]> {
  const loaded = configurationOrProblems(options);
  if (!('config' in loaded)) return [...loaded.map((line) => problem('config', line)), ...examineProcess(false)];
  const node = nodeOf(loaded, options.nodeId ?? null);
  const { controller, broker } = node;
  const timeoutMs = (options.timeout ?? DEFAULT_TIMEOUT_SECONDS) * 1000;
  return [
    ok('config', `${node.file} is valid, and has ${rolesOf(node)} ${node.nodeId}`),
    ...node.warnings.map((line) => warning('config', line)),
    ...(await checkNode(io, node, 'doctor')),
    ...(broker === null ? [] : examineBroker(broker)),
    ...(controller === null
      ? await examineControllers(broker.controllers, timeoutMs)
      : [
          ...examineDirectory(controller, () => io.monotonicMs()),
          ...(await examineOthers(io, options, controller, layoutOf(node, controller), timeoutMs)),
        ]),
    ...examineProcess(broker !== null),
  ];
}

function rolesOf({ controller, broker }: ConfiguredNode): string {
  if (controller === null) return 'broker';
  return broker === null ? 'controller' : 'broker and controller';
}

/** Returns nothing unless `quorate server` runs the broker now. */
function examineBroker(broker: NodeBroker): readonly Finding[] {
  return orProblem('broker', () => {
    const status = readBrokerStatus(broker);
    if (status === null) return [];
    return [status.problem === null ? ok('broker', 'the broker is ready') : problem('broker', status.problem)];
  });
}

async function examineOthers(
  io: CliIo,
  options: ConfigOptions & GlobalOptions,
  config: NodeConfig,
  layout: NodeLayout,
  timeoutMs: number,
): Promise<readonly Finding[]> {
  // `checkNode` has reported a directory that cannot be read.
  const standIn = caught(() => standInIdentity(layout));
  if (standIn instanceof QuorateError) return askPeers(io, options, config, timeoutMs);
  if (standIn !== null) return askKafkaVoters(io, config, standIn.clusterId, timeoutMs);
  // `askPeers` reports certificates that cannot be used.
  const found = await orWhy(async () => ({ early: await earlyAdoptionProblem(io, config, layout) }));
  if (typeof found !== 'string' && found.early !== null) return [problem('peer', found.early)];
  return askPeers(io, options, config, timeoutMs);
}

async function askPeers(
  io: CliIo,
  options: ConfigOptions & GlobalOptions,
  config: NodeConfig,
  timeoutMs: number,
): Promise<readonly Finding[]> {
  const bootstrap = config.controllers.flatMap(({ endpoints }) => quorateAddresses(endpoints));
  // Client certificates may be missing on this machine. Then do the other checks anyway.
  const admin = await orWhy(async () =>
    io.openAdmin({ bootstrap, timeoutMs, ...(await clientCredentials(options, config)) }),
  );
  try {
    const clusterId = clusterIdIn(config) ?? config.clusterId;
    return await examinePeers({ config, admin, clusterId, wallMs: () => io.wallMs() });
  } finally {
    if (typeof admin !== 'string') await admin.close();
  }
}

/** The peers of a stand-in speak Kafka's protocol. Its log is not read, because it may be written to. */
async function askKafkaVoters(
  io: CliIo,
  config: NodeConfig,
  clusterId: string,
  timeoutMs: number,
): Promise<readonly Finding[]> {
  const responses = await orWhy(() => askOtherVoters(io, config, { clusterId, voters: null }, timeoutMs));
  if (typeof responses === 'string') return [warning('peer', `the other voters were not asked: ${responses}`)];
  const findings = responses.flatMap((each) => {
    if (each.kind === 'rejected') return problem('peer', each.message);
    return each.kind === 'unreachable' ? warning('peer', each.message) : [];
  });
  const status = `To see where the move stands, run \`${adoptCommand(config.file, '--status')}\``;
  return [...findings, ok('peer', `${responses.length - findings.length} other voters accept this node. ${status}`)];
}

function count(number: number, what: string): string {
  return `${number} ${what}${number === 1 ? '' : 's'}`;
}
