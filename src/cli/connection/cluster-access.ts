/** Finds the cluster for a command, and connects to it. */

import { usageError } from '../../base/common-errors.ts';
import { caught, QuorateError } from '../../base/error.ts';
import { ONE_CLUSTER_ID } from '../../base/text/cluster-ids.ts';
import type { Admin, ClientCredentials } from '../../client/admin.ts';
import { withConnection } from '../../client/admin.ts';
import { clientCredentials } from '../../client/credentials.ts';
import { addressText, parseAddressList } from '../../config/address.ts';
import { BOOTSTRAP_SERVER, type Config, DEFAULT_CONFIG_FILE } from '../../config/config.ts';
import { thisMachine } from '../../config/host-environment.ts';
import { quorateAddresses } from '../../config/listeners.ts';
import type { NodeBroker } from '../../node/configured-node.ts';
import type { Command, Query, Replies } from '../../schema/commands/commands.ts';
import type { CliIo } from '../cli-io.ts';
import { DEFAULT_TIMEOUT_SECONDS, type GlobalOptions } from '../options.ts';

/** Longer than an election takes. */
const TIMEOUT_MS = 1500;

/**
 * Runs `work` with a connection to the cluster that the options name. `bootstrap`: the addresses that it connects to.
 */
export async function withAdmin<T>(
  io: CliIo,
  options: GlobalOptions & Query,
  work: (admin: Admin, bootstrap: readonly string[]) => Promise<T>,
): Promise<T> {
  const timeoutMs = (options.timeout ?? DEFAULT_TIMEOUT_SECONDS) * 1000;
  const cluster = await whereToAsk(options);
  const { bootstrap } = cluster;
  const shown = await credentialsFor(options, cluster);
  const clusterId = (cluster.config ?? cluster.broker)?.clusterId;
  return withConnection(io, { bootstrap, timeoutMs, ...shown, ...(clusterId && { clusterId }) }, async (admin) => {
    const done = new AbortController();
    // A local read needs no leader, however long it takes.
    if (options.consistency !== 'local') void explainWait(io, admin, done.signal);
    try {
      return await work(admin, bootstrap);
    } finally {
      done.abort();
    }
  });
}

/** Connects for one command. */
export function execute<C extends Command>(io: CliIo, options: GlobalOptions, command: C): Promise<Replies[C['kind']]> {
  return withAdmin(io, options, (admin) => admin.execute(command));
}

/** Without a leader, a command waits until its timeout. Then print why it waits, and what would help. */
async function explainWait(io: CliIo, admin: Admin, done: AbortSignal): Promise<void> {
  await io.pause(TIMEOUT_MS, done);
  if (done.aborted) return;
  try {
    const { nodeId, leader, followsKafka, peerProblem } = await admin.describeCluster();
    if (leader !== null || done.aborted) return;
    const todo = peerProblem?.includes(ONE_CLUSTER_ID)
      ? `it ${peerProblem}`
      : "a majority of the voters must be running and connected; see 'quorate cluster health'";
    const who = followsKafka ? "none of Kafka's controllers answers as one" : `controller ${nodeId} knows none`;
    io.err(`note: waiting for a leader; ${who}: ${todo}\n`);
  } catch (thrown) {
    // No controller answers. The command reports that at its timeout.
    if (!(thrown instanceof QuorateError)) throw thrown;
  }
}

interface Cluster {
  readonly bootstrap: readonly string[];
  /** The configuration, if one is named or used; null: none. */
  readonly config: Config | null;
  /** Only if the configuration has a broker and no controller. */
  readonly broker?: NodeBroker;
}

/** With a broker's file, a command logs in as that broker does, unless the options name another login. */
async function credentialsFor(options: GlobalOptions, { config, broker }: Cluster): Promise<ClientCredentials> {
  const isNamed = [options.commandConfig, options.tlsCa, options.tlsCert, options.tlsKey].some(Boolean);
  return broker === undefined || isNamed ? clientCredentials(options, config) : broker.controllerLogin();
}

/**
 * The controllers named on the command line, or else those in the configuration. That is only loaded if it is needed,
 * because it takes long.
 */
export async function whereToAsk(options: GlobalOptions): Promise<Cluster> {
  const named = namedServers(options);
  if (named !== undefined && options.config === undefined) return { bootstrap: named, config: null };
  const { hasDefaultConfig, loadConfigOrDefault } = await import('../../config/load-config.ts');
  if (options.config === undefined && !hasDefaultConfig()) {
    throw usageError(
      `no cluster is given, and there is no ${DEFAULT_CONFIG_FILE} here: use -c <file> or --bootstrap-server host:port`,
    );
  }
  const loaded = caught(() => loadConfigOrDefault(options.config));
  if (loaded instanceof QuorateError) {
    const broker = await brokerAlone(options);
    if (broker === null) throw loaded;
    return { bootstrap: named ?? broker.controllers.map(addressText), config: null, broker };
  }
  const { config } = loaded;
  return {
    bootstrap: named ?? [
      ...config.controllers.flatMap(({ endpoints }) => quorateAddresses(endpoints)),
      ...config.bootstrapServers.map(addressText),
    ],
    config,
  };
}

/** null: the configuration has a controller, or cannot be read. */
async function brokerAlone({ config }: GlobalOptions): Promise<NodeBroker | null> {
  const { loadConfiguration } = await import('../../node/configured-node.ts');
  const loaded = caught(() => loadConfiguration(config === undefined ? {} : { config }));
  return loaded instanceof QuorateError || loaded.config !== null ? null : loaded.broker;
}

/**
 * Controllers named without a configuration. A configuration file on the command line overrides the environment
 * variable.
 */
export function namedServers(options: GlobalOptions): readonly string[] | undefined {
  const named = options.bootstrapServer ?? options.bootstrapController;
  const text = thisMachine.environment[BOOTSTRAP_SERVER] ?? '';
  if (named !== undefined || options.config !== undefined || text === '') return named;
  const parsed = parseAddressList(text);
  if (typeof parsed === 'string') throw usageError(`${BOOTSTRAP_SERVER}: ${parsed}`);
  return parsed.map(addressText);
}
