/**
 * `quorate dev`: a whole cluster on this machine, controllers and example log brokers as child processes of this one.
 */
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { relative } from 'node:path';
import { usageError } from '../../base/common-errors.ts';
import { QuorateError } from '../../base/error.ts';
import { addressText } from '../../config/address.ts';
import { DEFAULT_CONFIG_FILE } from '../../config/config.ts';
import { loadConfig } from '../../config/load-config.ts';
import { nodeConfig } from '../../config/node-config.ts';
import { formatNode, isFormatted } from '../../directories/format-node.ts';
import { planFormat } from '../../directories/format-plan.ts';
import { bindError, tryPort } from '../../node/bind-error.ts';
import { KAFKA_VERSION, kafkaClassPath, kafkaProblem } from '../../node/broker/kafka-release.ts';
import { CLI_FILE, DevCluster } from '../../node/dev/dev-cluster.ts';
import { openConsole } from '../../node/dev/dev-console.ts';
import {
  DEV_DEFAULTS,
  DEV_KAFKA_DIR,
  type DevLayout,
  planDevLayout,
  writeDevLayout,
} from '../../node/dev/dev-layout.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import { type OptionsOf, runs } from '../command.ts';
import { whereToAsk } from '../connection/cluster-access.ts';
import { option, wholeNumber } from '../options.ts';

/** Distance between the port of the first controller and its HTTP port. */
const HTTP_PORT_DISTANCE = 200;

const DEV = [
  option('--kafka', 'run real Kafka brokers; needs Java, and Maven the first time'),
  option(
    '--dir <directory>',
    `directory for all data; an existing cluster is continued (default: ${DEV_DEFAULTS.dir}, with --kafka ${DEV_KAFKA_DIR})`,
  ),
  option('--controllers <n>', `number of controllers (default: ${DEV_DEFAULTS.controllers})`, wholeNumber(1, 9)),
  option('--brokers <n>', 'number of brokers', wholeNumber(0, 100)).default(DEV_DEFAULTS.brokers),
  option(
    '--base-port <port>',
    `port of the first controller; the others use the next ports (default: ${DEV_DEFAULTS.basePort})`,
    wholeNumber(1, 65_000),
  ),
  option(
    '--console-port <port>',
    "port of the console (default: one below the first controller's)",
    wholeNumber(1, 65_535),
  ),
  option('--verbose', 'show the output of all processes'),
] as const;
type DevFlags = OptionsOf<typeof DEV>;

export const DEV_COMMAND = runs(DEV, dev);

async function dev(context: CliContext, flags: DevFlags): Promise<void> {
  const { io } = context;
  const dir = flags.dir ?? (flags.kafka === true ? DEV_KAFKA_DIR : DEV_DEFAULTS.dir);
  const layout = planDevLayout({ ...flags, dir }, io.random);
  checkPlaintext(layout);
  await checkPorts(layout);
  const classPath = flags.kafka === true ? await kafkaFor(io) : null;
  writeDevLayout(layout);
  formatControllers(io, layout);
  const { interrupted } = io;
  const httpPorts = await httpPortsOf(layout);
  const port = flags.consolePort ?? (await freePort(layout.basePort - 1));
  const cluster = new DevCluster({ io, layout, classPath, isVerbose: flags.verbose === true, httpPorts });
  const console = await openConsole(io, cluster, port, httpPorts);
  try {
    await cluster.start();
    if (!interrupted.aborted) await announce(context, layout, cluster, console.url, flags);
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

/** The class path of Kafka. Kafka is fetched before anything is started, so that a failure shows first. */
async function kafkaFor(io: CliIo): Promise<string> {
  const problem = kafkaProblem();
  if (problem !== null) throw usageError(problem);
  return kafkaClassPath(KAFKA_VERSION, () => io.err(`fetching Kafka ${KAFKA_VERSION} through Maven, once (55 MB)\n`));
}

/** Formats the directories that are not formatted yet, with the cluster id in the cluster.yaml. */
function formatControllers(io: CliIo, layout: DevLayout): void {
  for (const { id } of layout.config.controllers) {
    const node = nodeConfig(layout.config, id);
    if (!isFormatted(node.dir)) formatNode(planFormat({}, node, io.random), io.wallMs());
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

async function announce(
  { io, print }: CliContext,
  layout: DevLayout,
  cluster: DevCluster,
  url: string,
  flags: DevFlags,
): Promise<void> {
  const processes = cluster.processes.map(({ status }) => status);
  for (const { name, pid } of processes) io.err(`${name}: pid ${pid}, output in ${layout.logFile(name)}\n`);
  const flag = (await isDefaultCluster(layout.bootstrap)) ? '' : ` -c ${relative(process.cwd(), layout.configFile)}`;
  const tryThis = `${ownName()} topics create --topic t --partitions 6 --replication-factor ${Math.max(1, Math.min(3, layout.brokers.length))}${flag}`;
  const kafka = flags.kafka === true ? layout.brokers.map(({ port }) => `127.0.0.1:${port}`) : [];
  const data = {
    ready: true,
    clusterId: layout.config.clusterId,
    controllers: layout.bootstrap,
    brokers: layout.brokers.map(({ id }) => id),
    ...(kafka.length > 0 && { kafka }),
    dir: layout.dir,
    configFile: layout.configFile,
    pids: Object.fromEntries(processes.map(({ name, pid }) => [name, pid])),
    console: url,
  };
  print(data, () => [
    `ready: controllers ${data.controllers.join(',')}; brokers ${data.brokers.join(',') || 'none'}; data in ${data.dir}; in another shell: ${tryThis}`,
    `console: ${url}`,
    ...(kafka.length > 0 ? [`Kafka's clients and tools: --bootstrap-server ${kafka.join(',')}`] : []),
  ]);
}

/** Whether the CLI finds this cluster without an option. */
async function isDefaultCluster(bootstrap: readonly string[]): Promise<boolean> {
  if (!existsSync(DEFAULT_CONFIG_FILE)) return false;
  try {
    loadConfig(DEFAULT_CONFIG_FILE);
    return (await whereToAsk({})).bootstrap.join() === bootstrap.join();
  } catch (thrown) {
    // This cluster does not use ./cluster.yaml, so an invalid one is not an error. The printed command then has the
    // option -c.
    if (thrown instanceof QuorateError) return false;
    throw thrown;
  }
}

/** How to call the CLI from the current directory. */
function ownName(): string {
  const path = relative(process.cwd(), CLI_FILE);
  return path.startsWith('..') ? 'quorate' : path;
}
