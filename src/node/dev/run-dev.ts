/** Runs the cluster of `quorate dev` and its console until the user stops them. */

import { once } from 'node:events';
import { usageError } from '../../base/common-errors.ts';
import type { Host } from '../../base/host.ts';
import { IS_LINUX, rejectOnWindows } from '../../base/platform.ts';
import { addressText } from '../../config/address.ts';
import { nodeConfig } from '../../config/node-config.ts';
import { formatNode, isFormatted, readIdentity } from '../../directories/format-node.ts';
import { planFormat } from '../../directories/format-plan.ts';
import { checkOwner } from '../../directories/ownership.ts';
import { KAFKA_VERSION, kafkaClassPath, kafkaProblem } from '../../jvm/kafka-release.ts';
import { bindError, tryPort } from '../bind-error.ts';
import type { NodeHost } from '../node-host.ts';
import { DevCluster } from './dev-cluster.ts';
import { openConsole } from './dev-console.ts';
import { type DevLayout, writeDevLayout } from './dev-layout.ts';

/** Distance between the port of the first controller and its HTTP port. */
const HTTP_PORT_DISTANCE = 200;
const NO_LOCK_OUT =
  "only on Linux can a node disconnect its broker's clients. So here, a paused broker holds them for as long as on Kafka";

export interface DevOptions {
  readonly kafka?: true;
  readonly consolePort?: number;
  readonly verbose?: true;
}

export async function runDev(
  io: NodeHost,
  layout: DevLayout,
  flags: DevOptions,
  onReady: (cluster: DevCluster, consoleUrl: string) => Promise<void>,
): Promise<void> {
  const hasKafka = flags.kafka === true;
  if (hasKafka) rejectOnWindows('quorate dev --kafka');
  checkPlaintext(layout);
  checkClusterIds(layout);
  checkOwner(layout.config.controllers.map(({ id }) => nodeConfig(layout.config, id).dir).filter(isFormatted), 'start');
  await checkPorts(layout);
  if (hasKafka) await fetchKafka(io);
  if (hasKafka && !IS_LINUX) io.err(`warning: ${NO_LOCK_OUT}\n`);
  writeDevLayout(layout);
  formatControllers(io, layout, hasKafka);
  const { interrupted } = io;
  const httpPorts = await httpPortsOf(layout);
  const port = flags.consolePort ?? (await freePort(layout.basePort - 1));
  const cluster = new DevCluster({ io, layout, hasKafka, isVerbose: flags.verbose === true, httpPorts });
  const console = await openConsole(io, cluster, port, httpPorts);
  try {
    await cluster.start();
    if (!interrupted.aborted) await onReady(cluster, console.url);
    if (!interrupted.aborted) await once(interrupted, 'abort');
  } finally {
    await cluster.stop();
    console.close();
  }
}

/** The HTTP port of each controller, by id. */
async function httpPortsOf(layout: DevLayout): Promise<ReadonlyMap<number, number>> {
  const ports = new Map<number, number>();
  for (const [index, { id, http }] of layout.config.controllers.entries())
    ports.set(id, http?.port ?? (await freePort(layout.basePort + HTTP_PORT_DISTANCE + index)));
  return ports;
}

/** Returns `wanted`, or any other port if that is taken. */
async function freePort(wanted: number): Promise<number> {
  const found = await tryPort('127.0.0.1', Math.max(0, wanted));
  return typeof found === 'number' ? found : freePort(0);
}

/** Kafka is fetched before anything is started, so that a failure shows first. */
async function fetchKafka(io: Host): Promise<void> {
  const problem = kafkaProblem();
  if (problem !== null) throw usageError(problem);
  await kafkaClassPath(KAFKA_VERSION, () => io.err(`fetching Kafka ${KAFKA_VERSION} through Maven, once (55 MB)\n`));
}

/**
 * Formats the directories that are not formatted yet, with the cluster id in the cluster.yaml. Kafka's brokers get all
 * features of their release.
 */
function formatControllers(io: Host, layout: DevLayout, hasKafka: boolean): void {
  const options = hasKafka ? { releaseVersion: KAFKA_VERSION } : {};
  for (const { id } of layout.config.controllers) {
    const node = nodeConfig(layout.config, id);
    if (!isFormatted(node.dir)) formatNode(planFormat(options, node, io.random), io.wallMs());
  }
}

/** The directory may have been formatted by hand, as in the README. Call this before anything is written. */
function checkClusterIds({ config, configFile, dir, newText }: DevLayout): void {
  for (const { id } of config.controllers) {
    const own = nodeConfig(config, id).dir;
    const found = isFormatted(own) ? readIdentity(own)?.clusterId : undefined;
    if (found === undefined || found === (config.clusterId ?? found)) continue;
    const why =
      newText === null ? `but ${configFile} names ${config.clusterId}` : 'which `quorate dev` has not created';
    const todo = `Remove ${dir} if you no longer need its data, or give another directory with --dir`;
    throw usageError(`${own} belongs to the cluster ${found}, ${why}. ${todo}`);
  }
}

/** Rejects a cluster with TLS: its brokers would need certificates, and `dev` has no options for them. */
function checkPlaintext({ config, configFile }: DevLayout): void {
  const { protocol } = config.security.listeners.QUORATE;
  if (protocol === 'plaintext') return;
  const what = `${configFile} has ${protocol}, but dev runs clusters only in plain text`;
  throw usageError(`${what}: start its controllers with \`quorate controller\``);
}

/** Checks that the ports are free. One clear error is better than a child process that fails at once. */
async function checkPorts(layout: DevLayout): Promise<void> {
  for (const { id, listeners } of layout.config.controllers) {
    for (const { host, port } of listeners) {
      const error = await bindError(host, port);
      if (error === null) continue;
      const where = `controller ${id} cannot bind ${addressText({ host, port })}: ${error}`;
      const elsewhere =
        layout.newText === null
          ? `the ports in ${layout.configFile} are fixed, but another --dir can have others`
          : 'choose others';
      const what = `Stop what runs there, or give --base-port (${elsewhere})`;
      throw usageError(`${where}. ${what}`);
    }
  }
}
