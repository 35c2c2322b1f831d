/**
 * Examines one node, running or not. Beyond the checks of a start it measures the disk, with a temporary file, and asks
 * the other controllers. It changes nothing.
 */

import { caught, QuorateError } from '../../base/error.ts';
import { withConnection } from '../../client/admin.ts';
import { type CredentialOptions, clientCredentials } from '../../client/credentials.ts';
import { orWhy } from '../../client/health/survey.ts';
import { addressText } from '../../config/address.ts';
import type { NodeConfig } from '../../config/config.ts';
import { quorateAddresses } from '../../config/listeners.ts';
import { askOtherVoters } from '../../migration/adoption/adopted-target.ts';
import { adoptCommand } from '../../migration/adoption/kafka-guard.ts';
import { earlyAdoptionProblem } from '../../migration/adoption/kafka-quorum.ts';
import type { NodeLayout } from '../../migration/adoption/node-layout.ts';
import { standInIdentity } from '../../migration/adoption/stand-in-files.ts';
import type { QuorumDescription } from '../../schema/descriptions.ts';
import type { LimitUse } from '../../schema/machine-limits.ts';
import {
  type ConfigOptions,
  type ConfiguredNode,
  configurationOrProblems,
  layoutOf,
  type NodeBroker,
  nodeOf,
} from '../configured-node.ts';
import { disksOf } from '../disks/node-disks.ts';
import { copyDirectoryOf, verifyCopy } from '../maintenance/broker-copy/verify-copy.ts';
import type { NodeHost } from '../node-host.ts';
import { readBrokerStatus } from '../supervisor/broker/broker-status.ts';
import { chooseSocketShutdown } from '../supervisor/broker/socket-shutdown.ts';
import { clusterIdIn } from './check-directories.ts';
import { checkNode } from './check-node.ts';
import { examineBackups } from './doctor-backups.ts';
import { examineDirectory } from './doctor-directory.ts';
import { type Finding, ok, orProblem, problem, warning } from './doctor-finding.ts';
import { examineLimits } from './doctor-limits.ts';
import { examineControllers, examinePeers } from './doctor-network.ts';
import { examineProcess } from './doctor-process.ts';
import { withNodeVariables } from './doctor-variables.ts';

/** `timeoutMs`: how long another controller may take to answer. */
export async function examineNode(
  io: NodeHost,
  options: ConfigOptions & CredentialOptions,
  timeoutMs: number,
): Promise<readonly Finding[]> {
  const loaded = configurationOrProblems(options);
  if (!('config' in loaded)) return [...loaded.map((line) => problem('config', line)), ...examineProcess(false)];
  const node = nodeOf(loaded, options.nodeId ?? null);
  const { controller, broker } = node;
  const examineStart = async (): Promise<readonly Finding[]> => [
    ...(await checkNode(io, node, 'doctor', disksOf(io, node))),
    ...(broker === null ? [] : [...examineBroker(broker), await examineSocketShutdown()]),
  ];
  return [
    ok('config', `${node.file} is valid, and has ${rolesOf(node)} ${node.nodeId}`),
    ...node.warnings.map((line) => warning('config', line)),
    ...(await (broker === null ? examineStart() : withNodeVariables(broker, examineStart))),
    ...(broker === null ? [] : await examineCopy(io, broker, timeoutMs)),
    ...(controller === null
      ? await examineControllers(broker.controllers, timeoutMs)
      : [
          ...examineDirectory(controller, () => io.monotonicMs()),
          ...(await examineBackups(controller, broker?.dirs ?? [])),
          ...(await examineOthers(io, options, controller, layoutOf(node, controller), timeoutMs)),
        ]),
    ...examineProcess(broker !== null),
    ...(await examineLimits(node, (config) => askNearLimits(io, options, config, layoutOf(node, config), timeoutMs))),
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

/** Returns nothing if the broker's copy of the metadata is sound. Other checks report silent controllers. */
async function examineCopy(io: NodeHost, broker: NodeBroker, timeoutMs: number): Promise<readonly Finding[]> {
  const askLeader = async (): Promise<QuorumDescription | null> => {
    const bootstrap = broker.controllers.map(addressText);
    const quorum = await orWhy(async () =>
      withConnection(io, { bootstrap, timeoutMs, ...broker.controllerLogin() }, (admin) => admin.describeQuorum()),
    );
    return typeof quorum === 'string' ? null : quorum;
  };
  const found = await orWhy(() => verifyCopy(copyDirectoryOf(broker), askLeader));
  if (typeof found === 'string') return [warning('broker', `its copy of the metadata was not checked: ${found}`)];
  return found === null ? [] : [problem('broker', found.message)];
}

/** The result holds for the limits of this process. A service may have others, so its log names the means too. */
async function examineSocketShutdown(): Promise<Finding> {
  const { means, limit } = await chooseSocketShutdown();
  const frees = 'if a disk hangs, the node can disconnect the clients of its broker';
  if (means === 'pidfd') return ok('sockets', frees);
  if (means === 'agent') return ok('sockets', `${frees}, unless the whole JVM waits for that disk: ${limit}`);
  return warning('sockets', `if a disk hangs, the clients of the broker wait for their timeouts: ${limit}`);
}

async function examineOthers(
  io: NodeHost,
  options: CredentialOptions,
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
  io: NodeHost,
  options: CredentialOptions,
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

/** Empty if the node's controller cannot be asked from here, or is still a stand-in. */
async function askNearLimits(
  io: NodeHost,
  options: CredentialOptions,
  config: NodeConfig,
  layout: NodeLayout,
  timeoutMs: number,
): Promise<readonly LimitUse[]> {
  const [address] = quorateAddresses(config.endpoints);
  if (address === undefined || caught(() => standInIdentity(layout)) !== null) return [];
  const status = await orWhy(async () => {
    const admin = await io.openAdmin({
      bootstrap: [address],
      timeoutMs,
      ...(await clientCredentials(options, config)),
    });
    return admin.describeCluster({ address }).finally(() => admin.close());
  });
  return typeof status === 'string' ? [] : (status.nearLimits ?? []);
}

/** The peers of a stand-in speak Kafka's protocol. Its log is not read, because it may be written to. */
async function askKafkaVoters(
  io: NodeHost,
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
  const status = `To see where the migration stands, run \`${adoptCommand(config.file, '--status')}\``;
  return [...findings, ok('peer', `${responses.length - findings.length} other voters accept this node. ${status}`)];
}
