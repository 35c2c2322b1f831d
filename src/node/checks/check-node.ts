/**
 * Checks whether a node can start on this machine. `doctor`, `config validate`, `adopt` and the start all use these
 * checks. They write nothing into the node's directories, and work while the node runs, on Kafka or on Quorate.
 */

import { existsSync } from 'node:fs';
import { QuorateError } from '../../base/error.ts';
import type { Host } from '../../base/host.ts';
import type { ConfiguredNode } from '../configured-node.ts';
import { NodeDisks } from '../disks/node-disks.ts';
import { monitoringOptions } from '../supervisor/monitoring/monitoring-setup.ts';
import { checkCodecDirectories } from './check-codec-directories.ts';
import { checkDirectories } from './check-directories.ts';
import { checkHeap, checkKafka } from './check-kafka.ts';
import { checkListeners } from './check-listeners.ts';
import { checkMemoryForJava } from './check-memory.ts';
import { checkMonitoring } from './check-monitoring.ts';
import { checkOwnName } from './check-own-name.ts';
import { checkPlugins, hasPlugins } from './check-plugins.ts';
import { checkRestrictions } from './check-restrictions.ts';
import { checkBrokerAtVoters, checkBrokerStores, checkControllerStores } from './check-stores.ts';
import { type Finding, warning } from './doctor-finding.ts';
import { type CheckRules, PURPOSES, type Purpose } from './purposes.ts';
import { storesInUse } from './stores-in-use.ts';

type CheckIo = Pick<Host, 'err' | 'wallMs'>;

/** `disks` null: what the start of the broker would lose is left to `quorate server`. */
export async function checkNode(
  io: CheckIo,
  node: ConfiguredNode,
  purpose: Purpose,
  disks: NodeDisks | null = null,
): Promise<readonly Finding[]> {
  const rules: CheckRules = PURPOSES[purpose];
  const { controller, broker } = node;
  const stores = controller && (await storesInUse(node, controller, rules, io.wallMs()));
  const findings = [
    ...(stores?.findings ?? []),
    ...(stores === null ? [] : await checkControllerStores(stores.controller, broker !== null, rules, io.wallMs())),
    ...(broker === null ? [] : checkBrokerStores(broker, io.wallMs())),
    ...(controller === null ? await checkBrokerAtVoters(broker, rules, io.wallMs()) : []),
    ...(controller !== null && broker?.loginWarning ? [warning('login', broker.loginWarning)] : []),
    ...(controller === null ? [] : [...checkRestrictions(controller, rules), ...checkOwnName(controller, io.wallMs())]),
    ...(await checkDirectories(node, rules, disks)),
    ...(broker === null ? [] : checkCodecDirectories(node.around.environment, rules)),
    ...(await checkListeners(node, rules.isRestart ? process.ppid : null)),
  ];
  // Beside a running broker, a JVM is started only if its result matters.
  const isRefused = rules.isRestart && findings.some(({ status }) => status === 'problem');
  if (!isRefused) findings.push(...(await checkWithJava(io, node, rules)));
  if (broker !== null) findings.push(...checkHeap(broker, node.around.environment));
  // Listeners often share their stores.
  return [...new Map(findings.map((finding) => [finding.message, finding])).values()];
}

async function checkWithJava(io: CheckIo, node: ConfiguredNode, rules: CheckRules): Promise<readonly Finding[]> {
  const { controller, broker } = node;
  const env = node.around.environment;
  const needsJava =
    controller === null ||
    broker !== null ||
    hasPlugins(controller) ||
    (!rules.starts && monitoringOptions(controller, env) !== null);
  const noMemory = needsJava ? await checkMemoryForJava(rules) : null;
  if (noMemory !== null) return [noMemory];
  return [
    ...(broker === null ? [] : await checkKafka(io, broker, env, rules)),
    ...(controller === null ? [] : await checkPlugins(controller, env, rules)),
    ...(controller === null ? [] : await checkMonitoring(controller, env, rules)),
  ];
}

/** Prints the warnings of {@link checkNode}, and throws one error with all its problems. */
export async function requireStartable(
  io: CheckIo,
  node: ConfiguredNode,
  purpose: Purpose,
  disks: NodeDisks | null = null,
): Promise<void> {
  const findings = await checkNode(io, node, purpose, disks);
  for (const { status, message } of findings) if (status === 'warning') io.err(`warning: ${message}\n`);
  const problems = findings.filter(({ status }) => status === 'problem');
  const [first] = problems;
  if (first === undefined) return;
  throw new QuorateError(first.code ?? 'INVALID_ARGUMENT', problems.map(({ message }) => message).join('\n'));
}

/**
 * Makes the checks of a start. Files are also validated on other machines, which lack the node's stores and addresses.
 * So unless the node's directory is here, only settings that Kafka rejects are problems, and the rest are warnings.
 */
export async function validateNode(
  io: CheckIo,
  node: ConfiguredNode,
): Promise<{ readonly problems: readonly string[]; readonly warnings: readonly string[] }> {
  const isHere = [node.controller?.dir, ...(node.broker?.dirs ?? [])].some(
    (dir) => dir !== undefined && existsSync(dir),
  );
  const [problems, warnings]: [string[], string[]] = [[], []];
  const disks = node.broker && new NodeDisks(node.broker, null);
  for (const { check, status, message } of await checkNode(io, node, 'validate', disks)) {
    if (status === 'warning') warnings.push(message);
    else if (status === 'problem' && (isHere || check === 'settings')) problems.push(message);
    else if (status === 'problem') warnings.push(`it would not start on this machine: ${message}`);
  }
  return { problems, warnings };
}
