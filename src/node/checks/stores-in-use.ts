/** Finds the stores that a node's controller would use: those that `kafka-configs` has stored, or those of its file. */
import { usageError } from '../../base/common-errors.ts';
import { caught, QuorateError } from '../../base/error.ts';
import type { NodeConfig, PortConfig } from '../../config/config.ts';
import type { StoredConfigs } from '../../config/kafka/stored/stored-stores.ts';
import { readStoreConfigs } from '../../migration/adoption/node-store-configs.ts';
import {
  configNames,
  loadStores,
  storeConfigsOf,
  tryOnThisNode,
  writtenContext,
  writtenStoresProblem,
} from '../../server/runtime/stores/stored-listener.ts';
import { lostVoters } from '../../server/runtime/try-certificates.ts';
import { type ConfiguredNode, layoutOf } from '../configured-node.ts';
import { type Finding, ok, problem, warning } from './doctor-finding.ts';
import { type CheckRules, isDown } from './purposes.ts';

const SEE = 'See docs/certificates.md#stored-stores';

export interface StoresInUse {
  /** Its ports have the stored stores that pass the trials of a running controller. */
  readonly controller: NodeConfig;
  readonly findings: readonly Finding[];
}

export async function storesInUse(
  node: ConfiguredNode,
  controller: NodeConfig,
  rules: CheckRules,
  wallMs: number,
): Promise<StoresInUse> {
  const ofNode = caught(() => readStoreConfigs(controller, layoutOf(node, controller)));
  if (ofNode instanceof QuorateError) {
    const what = `it is not known whether kafka-configs has changed the stores of this node: ${ofNode.message}`;
    return { controller, findings: [warning('tls', what)] };
  }
  const tried = await Promise.all(controller.ports.map((port) => tryPort(controller, port, ofNode, rules, wallMs)));
  return {
    controller: { ...controller, ports: tried.map(({ port }) => port) },
    findings: tried.flatMap(({ findings }) => findings),
  };
}

async function tryPort(
  config: NodeConfig,
  written: PortConfig,
  ofNode: StoredConfigs,
  rules: CheckRules,
  wallMs: number,
): Promise<{ readonly port: PortConfig; readonly findings: readonly Finding[] }> {
  const stored = storeConfigsOf(config, written, ofNode);
  if (stored.size === 0) return { port: written, findings: [] };
  const what = `the stored ${configNames(written, stored)} of node ${config.nodeId}`;
  try {
    const [old, next] = [writtenContext(config, written, wallMs), loadStores(config, written, stored, wallMs)];
    if (old !== null) await tryOnThisNode(config, { written, old, next }, wallMs);
    const trial = old === null || isDown(rules) ? null : { old, next: next.context };
    const [lost] = trial === null ? [] : (await lostVoters(config, written, trial)).values();
    if (lost !== undefined) throw usageError(lost);
    const ofFile = await writtenStoresProblem(config, written, next, wallMs);
    const used = `the controller uses ${what}`;
    const todo = "Renew those stores too: commands with this file need them, and so do Kafka's controllers";
    const finding = ofFile === null ? ok('tls', used) : warning('tls', `${used}, so ${ofFile}. ${todo}`);
    return { port: next.port, findings: [finding] };
  } catch (thrown) {
    if (!(thrown instanceof QuorateError)) throw thrown;
    const effect = `So the controller trusts and presents what ${config.file} names, including a CA that was removed`;
    const message = `Quorate cannot use ${what}: ${thrown.message}. ${effect}. Correct or delete that with kafka-configs. ${SEE}`;
    // A node that runs on Quorate already must be able to start.
    return { port: written, findings: [(rules.runBy === 'kafka' ? problem : warning)('tls', message)] };
  }
}
