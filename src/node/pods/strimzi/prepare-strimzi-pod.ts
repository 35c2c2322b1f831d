/**
 * Adopts the node of a Strimzi pod, or hands it back, and decides what the pod starts. The operator restarts one pod
 * after the other, the leader last, which makes this a rolling migration.
 *
 * Invariants:
 * 1. A step that is refused leaves the pod with the program that it had.
 * 2. Strimzi's own script never runs on files of Quorate or a stand-in, because it deletes `quorum-state`.
 * 3. A pod starts only when DNS has its new address. The operator stops the next pod as soon as this one is ready.
 */
import { join } from 'node:path';
import { stateError } from '../../../base/common-errors.ts';
import { QuorateError } from '../../../base/error.ts';
import { clientCredentials } from '../../../client/credentials.ts';
import { FOLDER_BESIDE_BROKER } from '../../../config/kafka/kafka-directories.ts';
import { readProperties } from '../../../config/kafka/properties-text.ts';
import { readConfigFile } from '../../../config/load-config.ts';
import { LocalFiles } from '../../../directories/file-tree.ts';
import { hasQuorateController, kafkaMetadataIn } from '../../../migration/adoption/adopt-node.ts';
import { askOtherVoters, targetOf, VOTERS_TIMEOUT_MS } from '../../../migration/adoption/adopted-target.ts';
import { guardState } from '../../../migration/adoption/kafka-guard.ts';
import { prepareAdoption } from '../../../migration/adoption/prepare-adoption.ts';
import { prepareHandBack } from '../../../migration/adoption/prepare-hand-back.ts';
import { isStandIn } from '../../../migration/adoption/stand-in-files.ts';
import { requireStartable } from '../../checks/check-node.ts';
import { type ConfiguredNode, loadConfiguration, nodeOf } from '../../configured-node.ts';
import { refuseChangedDirectories } from '../../maintenance/storage/changed-directories.ts';
import type { NodeHost } from '../../node-host.ts';
import { finishHandBackToStandIn, rollingHandBack } from '../../supervisor/rolling-hand-back.ts';
import type { KubernetesApi } from '../kubernetes/kubernetes-api.ts';
import { advertisedHostOf, untilOwnName } from './own-name.ts';
import { writePodFile } from './pod-file.ts';

export interface StrimziPod {
  /** The operator's file. */
  readonly file: string;
  /** The directory for Quorate's file and the certificates. */
  readonly into: string;
  readonly clusterId: string;
  readonly handsBack: boolean;
  /** Whether a pod with only a broker runs under `quorate server`. */
  readonly supervisesBrokers: boolean;
}

/** `strimzi`: Strimzi's own script. `kafka`: Kafka, on the files exactly as the hand-back has left them. */
export type PodStart = 'quorate' | 'strimzi' | 'kafka';

/** Rejects if the pod's Secrets cannot be read. Kafka would not start either. */
export async function prepareStrimziPod(io: NodeHost, api: KubernetesApi, pod: StrimziPod): Promise<PodStart> {
  const wanted = new Map(readProperties(readConfigFile(pod.file).text).map(({ key, value }) => [key, value]));
  const ownHost = advertisedHostOf(wanted);
  if (ownHost !== null) await untilOwnName(io, ownHost);
  if (!wanted.get('process.roles')?.includes('controller')) return prepareBrokerPod(io, api, pod, wanted);
  // The file may be one that Quorate refuses, so only its directories are read here.
  const isAdopted = (): boolean => (wanted.get('log.dirs') ?? '').split(',').some(isQuorates);
  const config = await writePodFile(api, wanted, pod.into);
  if (pod.handsBack && !isAdopted()) return 'strimzi';
  try {
    const node = nodeOf(loadConfiguration({ config }), null);
    refuseChangedDirectories(node);
    finishHandBackToStandIn(targetOf(node));
    await (pod.handsBack ? handBack(io, node) : adopt(io, node, pod.clusterId));
    return pod.handsBack ? 'kafka' : 'quorate';
  } catch (thrown) {
    if (!(thrown instanceof QuorateError)) throw thrown;
    warnOfStaying(io, isAdopted() ? 'Quorate' : 'Kafka', thrown);
    return isAdopted() ? 'quorate' : 'strimzi';
  }
}

/** A broker works with either controller, and under either program. So each start can choose again. */
async function prepareBrokerPod(
  io: NodeHost,
  api: KubernetesApi,
  { supervisesBrokers, handsBack, into, clusterId }: StrimziPod,
  wanted: ReadonlyMap<string, string>,
): Promise<PodStart> {
  if (!supervisesBrokers || handsBack) return 'strimzi';
  const config = await writePodFile(api, wanted, into);
  try {
    await requireStartable(io, { ...nodeOf(loadConfiguration({ config }), null), clusterId }, 'formatAndStart');
    return 'quorate';
  } catch (thrown) {
    if (!(thrown instanceof QuorateError)) throw thrown;
    warnOfStaying(io, "Strimzi's script", thrown);
    return 'strimzi';
  }
}

function warnOfStaying(io: NodeHost, program: string, { message }: QuorateError): void {
  for (const line of `warning: this pod stays on ${program}: ${message}`.split('\n')) io.err(`${line}\n`);
  io.err('It tries again at its next start (docs/strimzi.md).\n');
}

function isQuorates(home: string): boolean {
  const files = new LocalFiles();
  const layouts = [home, join(home, FOLDER_BESIDE_BROKER)].map((dir) => ({ files, home, dir }));
  return layouts.some((layout) => guardState(layout) !== null || hasQuorateController(layout));
}

async function adopt(io: NodeHost, node: ConfiguredNode, clusterId: string): Promise<void> {
  const target = targetOf(node);
  const { layout } = target;
  // Nobody can run a command in a pod that does not start, so an interrupted step is finished here.
  if (guardState(layout) === 'handingBack') await handBack(io, node);
  if (hasQuorateController(layout) || isStandIn(layout)) return;
  if (kafkaMetadataIn(layout) === null) {
    const others = await askOtherVoters(io, target.node, { clusterId, voters: null }, VOTERS_TIMEOUT_MS);
    if (others.some(({ kind }) => kind === 'quorate')) return;
    throw stateError('its volume has no metadata yet, and no other controller runs Quorate');
  }
  const checkStartable = (): Promise<void> => requireStartable(io, { ...node, clusterId }, 'adopt');
  await (await prepareAdoption(io, target, { dryRun: false, isRolling: true, checkStartable })).carryOut();
  io.err(`Node ${node.nodeId} is adopted. Quorate takes over when the last Kafka controller stops.\n`);
}

async function handBack(io: NodeHost, node: ConfiguredNode): Promise<void> {
  const target = targetOf(node);
  const rolling = rollingHandBack(io, target, await clientCredentials({}, target.node));
  const leftOut = await (await prepareHandBack(io, target, { dryRun: false, rolling })).carryOut();
  for (const what of leftOut) io.err(`Left out: ${what}.\n`);
  io.err(`Node ${node.nodeId} is handed back to Kafka.\n`);
}
