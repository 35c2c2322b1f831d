/** Connects `quorate adopt --status` to the cluster. It follows Kafka's log by itself, as long as it runs. */

import { stateError } from '../../base/common-errors.ts';
import { caught, type Failure, failure, QuorateError } from '../../base/error.ts';
import type { Host } from '../../base/host.ts';
import { sentence } from '../../base/text/sentences.ts';
import { isBrokerServing } from '../../brokers/probe/is-serving.ts';
import type { ClientCredentials } from '../../client/admin.ts';
import { type AdminAccess, withConnection } from '../../client/admin.ts';
import { type BrokerClientAccess, type BrokerQueryOptions, requestMinimums } from '../../client/broker-requests.ts';
import { ClientSecurity } from '../../client/client-tls.ts';
import { type CredentialOptions, clientCredentials } from '../../client/credentials.ts';
import type { AcceptedTopics } from '../../client/health/harm-problems.ts';
import type { Address } from '../../config/address.ts';
import type { NodeConfig } from '../../config/config.ts';
import type { KafkaBroker } from '../../config/kafka/kafka-broker.ts';
import type { BrokerDetails } from '../../config/kafka/kafka-broker-details.ts';
import { LocalFiles } from '../../directories/file-tree.ts';
import { loadKafkaIdentity } from '../../directories/kafka-identity.ts';
import { subReader } from '../../engine/storage/sub-disk.ts';
import { NodeScheduler } from '../../server/runtime/node-scheduler.ts';
import { hasQuorateController } from '../adoption/adopt-node.ts';
import { earlyAdoptionText } from '../adoption/kafka-quorum.ts';
import { hasKeptKafkaLog, localLayout } from '../adoption/node-layout.ts';
import { storedVoters } from '../adoption/stored-voters.ts';
import { KafkaFollower } from '../follower/kafka-follower.ts';
import type { FollowedQuorum, KafkaVoter } from '../follower/ports.ts';
import { type AskNode, withNodeRequests } from '../hand-back/ask-nodes.ts';
import { handBackStatus, type NodeResponses } from '../hand-back/hand-back-status.ts';
import { KafkaConnections } from '../kafka-link.ts';
import { FollowedView } from '../shadow/followed-view.ts';
import { defaultNode } from '../shadow/shadow-config.ts';
import { adminOf, ShadowService } from '../shadow/shadow-service.ts';
import { knownVoters } from '../stand-in/configured-voters.ts';
import { VoterConfigs } from '../voter-configs.ts';
import { inspectMigration, type MigrationAdmin } from './inspect-migration.ts';
import type { MigrationStatus } from './migration-description.ts';

/** Longer than an election takes. */
const LEADER_TIMEOUT_MS = 3_000;
const POLL_MS = 20;

export type CheckHost = Host & AdminAccess & BrokerClientAccess;

export interface CheckOptions extends CredentialOptions, BrokerQueryOptions {
  /** The value of all brokers, so that they need not be asked. */
  readonly minInsyncReplicas?: number;
  readonly acceptNoSpare?: AcceptedTopics;
  /** The status is that of a rolling hand-back. */
  readonly back?: boolean;
  /** The node that the operator asks about. */
  readonly id?: number;
}

/** The node on which the check runs. */
export type CheckedNode = { readonly file: string; readonly clusterId: string | null } & (
  | { readonly controller: NodeConfig; readonly broker: KafkaBroker | null }
  | { readonly controller: null; readonly broker: KafkaBroker & BrokerDetails }
);

class CommandView extends FollowedView {
  override get name(): string {
    return 'this command';
  }
}

/** Runs `work` with a function that checks the cluster once, and then closes all connections. */
export async function withMigrationChecks<T>(
  io: CheckHost,
  options: CheckOptions,
  configured: CheckedNode,
  work: (check: () => Promise<MigrationStatus>) => Promise<T>,
): Promise<T> {
  const { config, voters, bootstrapServers, credentials } = await accessOf(options, configured);
  const clusterId = clusterIdOf(configured);
  const { tls, sasl } = credentials;
  const security = new ClientSecurity({ ...(tls && { tls }), ...(sasl && { sasl }) }, ({ message }) =>
    io.err(`warning: ${message}\n`),
  );
  const link = new KafkaConnections(security.channels);
  const scheduler = new NodeScheduler();
  let stopped: Failure | null = null;
  const follower = KafkaFollower.shadow({
    link,
    scheduler,
    clock: io,
    observer: {
      changed: () => view.update(),
      failed: ({ code, message }) => {
        stopped = failure(code, message);
      },
    },
    clusterId,
    bootstrapServers,
    voters,
    listenerName: config.kafkaListenerName,
  });
  const view = new CommandView(follower, config, 'shadow');
  const voterConfigs = new VoterConfigs(follower, link, io);
  let stored: readonly KafkaVoter[] | undefined;
  const check = (): Promise<MigrationStatus> => {
    const followed = follower.status().voters;
    const known = followed.length > 0 ? followed : (stored ?? []);
    return inspectMigration({
      link,
      known: known.length > 0 ? known : bootstrapServers.map((address) => ({ id: null, address })),
      storedVoters: () => (stored ??= votersInFiles(io, configured)),
      listenerName: config.kafkaListenerName,
      askedId: options.id,
      accepted: options.acceptNoSpare ?? [],
      kafka: async () => {
        await untilRead(io, follower, () => stopped !== null);
        // A new service counts the partitions again.
        return { quorum: follower, admin: adminOf(new ShadowService(view, link)), voterConfigs, failure: stopped };
      },
      withQuorate: (bootstrap, ask) =>
        withConnection(io, { bootstrap, timeoutMs: LEADER_TIMEOUT_MS, ...credentials }, async (admin) => {
          await checkClusterId(admin, clusterId);
          return ask(admin);
        }),
      isBrokerServing,
      requestMinimums: (admin, brokers) => {
        const given = options.minInsyncReplicas;
        if (given === undefined) return requestMinimums(io, admin, { ...options, config: configured.file }, brokers);
        return Promise.resolve(brokers.map(({ brokerId }) => [brokerId, given]));
      },
      pause: (ms) => io.pause(ms),
    });
  };
  scheduler.start();
  follower.start();
  try {
    if (options.back !== true) return await work(async () => withOwnFiles(await check(), configured));
    return await withNodeRequests(io, credentials, (ask) =>
      work(async () => {
        const status = await check();
        return handBackStatus(
          status,
          await askNodes(ask, status, clusterId ?? follower.status().clusterId),
          options.id,
        );
      }),
    );
  } finally {
    follower.stop();
    link.close();
    security.close();
  }
}

/** Asks the nodes that run `quorate server` about their part in a hand-back. It changes nothing. */
async function askNodes(ask: AskNode, { nodes }: MigrationStatus, clusterId: string | null): Promise<NodeResponses> {
  if (clusterId === null) throw stateError('this node is not formatted: run the command on a node of the cluster');
  const request = { clusterId, voterIds: nodes.flatMap(({ id }) => id ?? []), dryRun: true };
  const asked = nodes.flatMap(({ id, address, runs }) =>
    id !== null && (runs === 'quorate' || runs === 'stand-in') ? [{ id, address }] : [],
  );
  return new Map(await Promise.all(asked.map(async ({ id, address }) => [id, await ask(address, request)] as const)));
}

interface Access {
  readonly config: NodeConfig;
  readonly voters: readonly KafkaVoter[];
  readonly bootstrapServers: readonly Address[];
  readonly credentials: ClientCredentials;
}

/** How the node reaches the controllers, also if it has only a broker. */
async function accessOf(options: CheckOptions, configured: CheckedNode): Promise<Access> {
  if (configured.controller !== null) {
    const config = configured.controller;
    const credentials = await clientCredentials(options, config);
    // The configuration leaves this node's own address out of its bootstrap servers.
    const own = config.endpoints.filter(({ name }) => name === config.kafkaListenerName);
    const bootstrapServers = [...own.map(({ host, port }) => ({ host, port })), ...config.bootstrapServers];
    return { config, voters: knownVoters(config, null), bootstrapServers, credentials };
  }
  const { broker } = configured;
  const credentials =
    options.commandConfig === undefined ? broker.controllerLogin() : await clientCredentials(options, null);
  return { config: defaultNode(), voters: [], bootstrapServers: broker.controllers, credentials };
}

/** Empty: they are not known. */
function votersInFiles(io: Host, { controller, broker }: CheckedNode): readonly KafkaVoter[] {
  if (controller === null) return [];
  const voters = caught(() => storedVoters(localLayout(controller, broker)));
  if (!(voters instanceof QuorateError)) return knownVoters(controller, voters);
  io.err(`warning: the voters cannot be read from the files of this node: ${voters.message}\n`);
  return [];
}

/** Waits until the follower has what was committed when it first heard the leader, or hears no leader. */
async function untilRead(io: Host, quorum: FollowedQuorum, hasStopped: () => boolean): Promise<void> {
  const startMs = io.monotonicMs();
  let committed: number | null = null;
  while (!hasStopped() && !io.interrupted.aborted) {
    const { highWatermark, msSinceLeader } = quorum.status();
    const isHeard = msSinceLeader !== null && msSinceLeader < LEADER_TIMEOUT_MS;
    committed ??= isHeard ? highWatermark : null;
    if (committed !== null && (quorum.committed()?.end.offset ?? 0) >= committed) return;
    if (!isHeard && io.monotonicMs() - startMs >= LEADER_TIMEOUT_MS) return;
    await io.pause(POLL_MS);
  }
}

async function checkClusterId(admin: MigrationAdmin, expected: string | null): Promise<void> {
  const { clusterId } = await admin.describeQuorum();
  if (expected === null || clusterId === expected) return;
  const what = `the controllers belong to cluster ${clusterId}, but this node belongs to ${expected}`;
  throw new QuorateError('INCONSISTENT_CLUSTER_ID', `${what}: check the controllers' addresses in its file`);
}

/** The cluster of the node's directory; null: it is not formatted, or it is on another machine. */
function clusterIdOf({ controller, broker, clusterId }: CheckedNode): string | null {
  const home = broker?.dirs[0] ?? controller?.dir;
  return (home === undefined ? null : loadKafkaIdentity(subReader(new LocalFiles(), home))?.clusterId) ?? clusterId;
}

/** From outside, a stopped node that was adopted too early looks like one that can be adopted. */
function withOwnFiles(status: MigrationStatus, { controller, broker }: CheckedNode): MigrationStatus {
  if (controller === null || status.leaderId === null || status.phase === 'done') return status;
  const layout = localLayout(controller, broker);
  // The files may belong to another user.
  const isAdopted = caught(() => hasKeptKafkaLog(layout) && hasQuorateController(layout));
  if (isAdopted !== true) return status;
  return { ...status, nextId: null, advice: [sentence(earlyAdoptionText(controller))] };
}
