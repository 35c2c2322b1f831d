/** The steps before a node starts: all checks, and then the format of its empty directories if that is requested. */

import { stateError, usageError } from '../../base/common-errors.ts';
import type { CredentialOptions } from '../../client/credentials.ts';
import type { NodeConfig } from '../../config/config.ts';
import { DEFAULT_CLUSTER_ID, isImageConfiguration } from '../../config/kafka/image-variables.ts';
import { brokerClusterId, formatBroker, readBrokerDirectories } from '../../directories/broker-directories.ts';
import { refuseEmptyCluster } from '../../directories/empty-cluster.ts';
import { formatNode, isFormatted } from '../../directories/format-node.ts';
import { type FormatOptions, warnOfClusterId } from '../../directories/format-plan.ts';
import { refuseSecondQuorum } from '../../directories/second-quorum.ts';
import { isStandIn } from '../../migration/adoption/stand-in-files.ts';
import { clusterIdIn } from '../checks/check-directories.ts';
import { requireStartable } from '../checks/check-node.ts';
import { type ConfiguredNode, layoutOf } from '../configured-node.ts';
import type { NodeDisks } from '../disks/node-disks.ts';
import { planNewNode } from '../maintenance/storage/new-node.ts';
import type { NodeHost } from '../node-host.ts';

export type FirstStartOptions = FormatOptions & CredentialOptions & { readonly formatIfEmpty?: true };

/** Throws if the node cannot start. Nothing has been written then. */
export async function prepareNode(
  io: NodeHost,
  options: FirstStartOptions,
  configured: ConfiguredNode,
  disks: NodeDisks | null = null,
): Promise<void> {
  checkOptions(options, configured);
  const node = { ...configured, clusterId: options.clusterId?.trim() ?? configured.clusterId };
  await requireStartable(io, node, options.formatIfEmpty === true ? 'formatAndStart' : 'start', disks);
  if (options.formatIfEmpty !== true) return;
  const { controller, broker } = node;
  if (controller !== null && !isFormatted(controller.dir) && !isStandIn(layoutOf(node, controller)))
    await formatController(io, options, node, controller);
  if (broker === null) return;
  const clusterId = clusterIdIn(controller) ?? brokerClusterId(broker) ?? chooseClusterId(io, node, broker.dirs[0]);
  for (const dir of formatBroker(broker, clusterId, io.random))
    io.err(`Formatted ${dir} for broker ${node.nodeId} of cluster ${clusterId}.\n`);
}

function checkOptions(options: FirstStartOptions, { controller }: ConfiguredNode): void {
  const given = Object.entries({
    '--cluster-id': options.clusterId,
    '--standalone': options.standalone,
    '--initial-controllers': options.initialControllers,
    '--no-initial-controllers': options.noInitialControllers,
  }).find(([, value]) => value !== undefined);
  if (given !== undefined && options.formatIfEmpty !== true) throw usageError(`${given[0]} needs --format-if-empty`);
  if (controller === null && (options.standalone === true || options.initialControllers !== undefined))
    throw usageError('this node has no controller: leave out --standalone and --initial-controllers');
}

/** The cluster for which the empty directory `dir` is formatted. */
function chooseClusterId(io: NodeHost, { clusterId, file, around, broker }: ConfiguredNode, dir: string): string {
  if (clusterId !== null && clusterId !== '') return clusterId;
  const isNew = broker === null || readBrokerDirectories(broker, null).every(({ kind }) => kind === 'empty');
  if (isNew && isImageConfiguration(file, around)) {
    const what = `CLUSTER_ID is not set, so the cluster id is ${DEFAULT_CLUSTER_ID}, as in Apache's image`;
    io.err(`warning: ${what}. \`quorate storage random-uuid\` creates one that no other cluster has\n`);
    return DEFAULT_CLUSTER_ID;
  }
  const what = `${dir} is empty, and formatting it needs a cluster id: give -t or QUORATE_CLUSTER_ID`;
  throw stateError(`${what}. \`quorate storage random-uuid\` creates one; use the same for all nodes`);
}

/**
 * Without options, the controllers of the configuration are the first voters. If a quorum already works, this one
 * follows it.
 */
async function formatController(
  io: NodeHost,
  options: FirstStartOptions,
  node: ConfiguredNode,
  controller: NodeConfig,
): Promise<void> {
  const flags = { ...options, clusterId: chooseClusterId(io, node, controller.dir) };
  const { plan, users } = planNewNode(flags, controller, node.broker, io.random);
  await refuseSecondQuorum(io, flags, controller, plan);
  await refuseEmptyCluster(io, flags, controller, plan);
  warnOfClusterId(io, plan);
  formatNode(plan, io.wallMs(), { users });
  io.err(`Formatted ${plan.dir} for controller ${plan.nodeId} of cluster ${plan.clusterId}.\n`);
}
