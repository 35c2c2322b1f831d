/**
 * Reads and changes a cluster. All commands are sent to the active controller over one connection, many at a time.
 *
 * Every method throws {@link QuorateError}: with the controller's own code if it refuses a command; `UNREACHABLE` if
 * no controller can be connected to; `REQUEST_TIMED_OUT` if there was no response in time and certainly no effect;
 * `OUTCOME_UNKNOWN` if a command was sent and its response was lost, so that it may or may not have been applied.
 */

import { type Failure, failure, QuorateError, succeeded, throwFailure } from '../base/error.ts';
import { type NodeId, type Offset, offset } from '../base/ids.ts';
import type { BoundUse } from '../base/limiter.ts';
import type { Acl, ScramMechanism } from '../metadata/security/security-records.ts';
import { prepareLogin } from '../net/sasl/prepare-login.ts';
import type { VoterChange } from '../raft/membership/voter-changes.ts';
import type { AuditFilter, AuditLogDescription } from '../schema/audit.ts';
import {
  type AclFilter,
  type AlterClientQuotasReply,
  type AlterPartitionReassignmentsCommand,
  type AlterPartitionReassignmentsReply,
  type CheckHealthReply,
  type Command,
  type ConfigEntry,
  type CreateAclsReply,
  type CreatedTopic,
  type CreatePartitionsReply,
  type CreateTopicsReply,
  type DeleteAclsReply,
  type DeleteTopicsReply,
  type DemoteBrokersReply,
  type DescribeAclsReply,
  type DescribeBrokersReply,
  type DescribeClientQuotasReply,
  type DescribeConfigsCommand,
  type DescribeConfigsReply,
  type DescribeFeaturesReply,
  type DescribeTopicsReply,
  type DescribeUserScramCredentialsReply,
  type ElectedPartition,
  type ElectionType,
  type ElectLeadersReply,
  type ExplainReply,
  type FeatureUpdate,
  type IncrementalAlterConfigsCommand,
  type IncrementalAlterConfigsReply,
  isRead,
  type ListPartitionReassignmentsCommand,
  type ListPartitionReassignmentsReply,
  type ListTopicsReply,
  type NewPartitions,
  type NewTopic,
  type QuotaChanges,
  type QuotaFilter,
  type ReadCommand,
  type Replies,
  type TopicSelector,
} from '../schema/commands/commands.ts';
import type { AlterUserScramCredentialsCommand } from '../schema/commands/users.ts';
import type {
  ControllerDescription,
  ElectionHistory,
  LeadershipTransfer,
  QuorumDescription,
} from '../schema/descriptions.ts';
import type { NodeDescription } from '../schema/node-description.ts';
import { AdminCalls } from './admin-calls.ts';
import { type ChangeOptions, type ExecuteOptions, queryOptionsOf, type ReadOptions } from './call-options.ts';
import type { SecurityOptions } from './client-tls.ts';
import { readAddress } from './core/address.ts';
import type { AdminCoreOptions } from './core/admin-options.ts';
import { encodedOrFailure } from './encoded.ts';
import type { FollowedRecord, FollowOptions } from './follow/follow-records.ts';
import type { MetadataSnapshot } from './metadata-snapshot.ts';
import { readAllTopics } from './partitions/read-topics.ts';
import { passwordRemoval, sendPassword } from './send-password.ts';
import {
  auditLogCall,
  DESCRIBE_CLUSTER,
  DESCRIBE_ELECTION_HISTORY,
  DESCRIBE_QUORUM_LOCALLY,
  localRead,
  nodeCall,
} from './single-calls.ts';

/** See {@link AdminCoreOptions} for times and limits. Only `bootstrap` is required. */
export interface AdminClientOptions extends AdminCoreOptions, SecurityOptions {
  /** Called for problems that make no command fail, such as an invalid new certificate. For logs. */
  readonly onTrouble?: (failure: Failure) => void;
  /** The person who runs this client, as a hint in the audit log. Nothing checks it. Default: none. */
  readonly systemUser?: string;
  /**
   * The active controller of a cluster with another id refuses commands with INCONSISTENT_CLUSTER_ID, unless it runs
   * release 0.9.0 or older. Default: any cluster.
   */
  readonly clusterId?: string;
}

/** A topic to create, like {@link NewTopic}, but only its name is required. */
export interface TopicToCreate {
  /** At most 249 characters: ASCII letters, digits, `.`, `_` and `-`. */
  readonly name: string;
  /** The number of partitions. Default: the cluster's. Leave it out if `assignments` is given. */
  readonly partitions?: number;
  /** The number of replicas of each partition. Default: the cluster's. Leave it out if `assignments` is given. */
  readonly replicationFactor?: number;
  /** The broker ids for each partition, the preferred leader first. By default, the controller places the replicas. */
  readonly assignments?: readonly { readonly partition: number; readonly replicas: readonly number[] }[] | null;
  /** The configs that differ from the cluster's defaults. */
  readonly configs?: readonly ConfigEntry[];
}

const THE_CLUSTERS = { partitions: -1, replicationFactor: -1, assignments: null, configs: [] } as const;

/** Reads and changes the metadata of a cluster. It finds the active controller by itself. Create one with `connect`. */
export class AdminClient {
  readonly #calls: AdminCalls;

  /**
   * A client for the cluster that these controllers belong to. Connects with the first command. Throws INVALID_ARGUMENT
   * for an option, or a file of `tls`, that cannot be used.
   */
  static connect(options: AdminClientOptions): AdminClient {
    return new AdminClient(options);
  }

  private constructor({ onTrouble, ...options }: AdminClientOptions) {
    this.#calls = new AdminCalls(options, ({ code, message }) => onTrouble?.(failure(code, message)));
  }

  /** Executes any command. The reply may contain failures of single topics or partitions. */
  execute<C extends Command>(command: C, options: ExecuteOptions = {}): Promise<Replies[C['kind']]> {
    if (isRead<Command>(command) && command.consistency === 'local') return this.#readAnywhere(command, options);
    return this.#calls.submit<C['kind']>(command, options);
  }

  /** The quorum as the leader sees it, or (`local`) as the first controller that answers knows it. */
  describeQuorum(options: ReadOptions = {}): Promise<QuorumDescription> {
    if (options.consistency === 'local') return this.#calls.askAny(DESCRIBE_QUORUM_LOCALLY, options);
    return this.#calls.submit<'DescribeQuorum'>({ kind: 'DescribeQuorum' }, options);
  }

  /**
   * Adds or removes a voter. Resolves when that is committed. With `dryRun`, only checks whether it would be. A
   * controller must already follow as an observer, and have caught up, before it can be added.
   */
  async changeVoters(change: VoterChange, options: ExecuteOptions & { readonly dryRun?: boolean } = {}): Promise<void> {
    await this.#calls.submit<'ChangeVoters'>(
      { kind: 'ChangeVoters', change, dryRun: options.dryRun ?? false },
      options,
    );
  }

  /**
   * Hands leadership to a voter; null: to the one with the longest log. Resolves when the handover has begun. With
   * `dryRun`, only checks whether it is allowed. The result names the new leader in both cases.
   */
  async transferLeadership(
    to: NodeId | null = null,
    options: ExecuteOptions & { readonly dryRun?: boolean } = {},
  ): Promise<LeadershipTransfer> {
    const dryRun = options.dryRun ?? false;
    return this.#calls.submit<'TransferLeadership'>({ kind: 'TransferLeadership', to, dryRun }, options);
  }

  /**
   * Creates topics. With `validateOnly`, only checks whether that would work. The reply has a result for each topic;
   * {@link createTopic} throws instead.
   */
  createTopics(topics: readonly TopicToCreate[], options: ChangeOptions = {}): Promise<CreateTopicsReply> {
    const command = { kind: 'CreateTopics', validateOnly: options.validateOnly ?? false } as const;
    return this.execute({ ...command, topics: topics.map((topic) => ({ ...THE_CLUSTERS, ...topic })) }, options);
  }

  /** Creates one topic. Throws if it was not created: TOPIC_ALREADY_EXISTS, INVALID_REPLICATION_FACTOR, … */
  async createTopic(topic: TopicToCreate, options: ExecuteOptions = {}): Promise<CreatedTopic> {
    const { topics } = await this.createTopics([topic], options);
    return succeeded(topics[0]?.result ?? failure('UNKNOWN_SERVER_ERROR', 'the response contains no topic'));
  }

  /** Deletes topics by name or id. */
  deleteTopics(topics: readonly TopicSelector[], options: ExecuteOptions = {}): Promise<DeleteTopicsReply> {
    return this.execute({ kind: 'DeleteTopics', topics }, options);
  }

  /** All topics by name. Many topics are read in several requests, each of which shows the state at its own time. */
  listTopics(options: ReadOptions = {}): Promise<ListTopicsReply> {
    return readAllTopics(this.#with(options), { kind: 'ListTopics', ...queryOptionsOf(options) });
  }

  /** Topics with their partitions; null: all. Many are read in several requests, as in {@link listTopics}. */
  describeTopics(
    topics: readonly TopicSelector[] | null = null,
    options: ReadOptions = {},
  ): Promise<DescribeTopicsReply> {
    return readAllTopics(this.#with(options), { kind: 'DescribeTopics', topics, ...queryOptionsOf(options) });
  }

  #with(options: ExecuteOptions): Pick<AdminClient, 'execute'> {
    return { execute: (command) => this.execute(command, options) };
  }

  /** Adds partitions; `count` is the total afterwards. */
  createPartitions(topics: readonly NewPartitions[], options: ChangeOptions = {}): Promise<CreatePartitionsReply> {
    return this.execute({ kind: 'CreatePartitions', topics, validateOnly: options.validateOnly ?? false }, options);
  }

  /**
   * Elects partition leaders; null: wherever one is needed. UNCLEAN and DESIGNATED may lose data, which {@link explain}
   * shows.
   */
  electLeaders(
    electionType: ElectionType,
    partitions: readonly ElectedPartition[] | null = null,
    options: ExecuteOptions = {},
  ): Promise<ElectLeadersReply> {
    return this.execute({ kind: 'ElectLeaders', electionType, partitions }, options);
  }

  /** Brokers with their state; null: all. */
  describeBrokers(
    brokerIds: readonly number[] | null = null,
    options: ReadOptions = {},
  ): Promise<DescribeBrokersReply> {
    return this.execute({ kind: 'DescribeBrokers', brokerIds, ...queryOptionsOf(options) }, options);
  }

  /** Explains the state of brokers and partitions, what to do, and what elections would do. */
  explain(
    what: {
      readonly brokerIds?: readonly number[];
      readonly partitions?: readonly { readonly topic: string; readonly partition: number }[];
    },
    options: ReadOptions = {},
  ): Promise<ExplainReply> {
    return this.execute(
      { kind: 'Explain', brokerIds: [], partitions: [], ...what, ...queryOptionsOf(options) },
      options,
    );
  }

  /**
   * Moves partitions to other brokers; replicas null: cancels a running reassignment. Resolves when the reassignment
   * has begun.
   */
  alterPartitionReassignments(
    topics: AlterPartitionReassignmentsCommand['topics'],
    options: ExecuteOptions & { readonly allowReplicationFactorChange?: boolean } = {},
  ): Promise<AlterPartitionReassignmentsReply> {
    const allowReplicationFactorChange = options.allowReplicationFactorChange ?? true;
    return this.execute({ kind: 'AlterPartitionReassignments', topics, allowReplicationFactorChange }, options);
  }

  /** Running reassignments of partitions; null: all. */
  listPartitionReassignments(
    topics: ListPartitionReassignmentsCommand['topics'] = null,
    options: ReadOptions = {},
  ): Promise<ListPartitionReassignmentsReply> {
    return this.execute({ kind: 'ListPartitionReassignments', topics, ...queryOptionsOf(options) }, options);
  }

  /**
   * Demotes brokers: they keep their replicas, and lead only where no other can. Resolves when the marks are committed.
   * The query `DescribeLeaderships` says how many leaders have yet to move.
   */
  demoteBrokers(
    brokerIds: readonly NodeId[],
    options: ExecuteOptions & {
      readonly reason?: string;
      readonly force?: boolean;
      readonly validateOnly?: boolean;
    } = {},
  ): Promise<DemoteBrokersReply> {
    const { reason = '', force = false, validateOnly = false } = options;
    return this.execute({ kind: 'DemoteBrokers', brokerIds, reason, force, validateOnly }, options);
  }

  /** Lets demoted brokers lead again. Resolves when the marks are removed; their partitions return soon after. */
  async promoteBrokers(brokerIds: readonly NodeId[], options: ExecuteOptions = {}): Promise<void> {
    await this.execute({ kind: 'PromoteBrokers', brokerIds, validateOnly: false }, options);
  }

  /** Removes a broker for good. Its replicas are not moved. */
  async unregisterBroker(brokerId: NodeId, options: ExecuteOptions = {}): Promise<void> {
    await this.execute({ kind: 'UnregisterBroker', brokerId }, options);
  }

  /**
   * Changes single settings of topics, brokers and other resources. With `validateOnly`, only checks whether that would
   * work. Kafka's brokers try a change of their own configs first, unless you set `skipBrokerCheck`.
   */
  incrementalAlterConfigs(
    resources: IncrementalAlterConfigsCommand['resources'],
    options: ChangeOptions & { readonly skipBrokerCheck?: boolean } = {},
  ): Promise<IncrementalAlterConfigsReply> {
    const validateOnly = options.validateOnly ?? false;
    const skip = options.skipBrokerCheck === true && ({ skipBrokerCheck: true } as const);
    return this.execute({ kind: 'IncrementalAlterConfigs', resources, validateOnly, ...skip }, options);
  }

  /** Settings with their effective values and the source of each. */
  describeConfigs(
    resources: DescribeConfigsCommand['resources'],
    options: ReadOptions = {},
  ): Promise<DescribeConfigsReply> {
    return this.execute({ kind: 'DescribeConfigs', resources, ...queryOptionsOf(options) }, options);
  }

  /** Adds ACLs. Existing ones stay as they are. The reply has a result for each. */
  createAcls(acls: readonly Acl[], options: ChangeOptions = {}): Promise<CreateAclsReply> {
    return this.execute({ kind: 'CreateAcls', acls, validateOnly: options.validateOnly ?? false }, options);
  }

  /** Removes the ACLs that match any of the filters, and returns them. With `validateOnly`, only returns them. */
  deleteAcls(filters: readonly AclFilter[], options: ChangeOptions = {}): Promise<DeleteAclsReply> {
    return this.execute({ kind: 'DeleteAcls', filters, validateOnly: options.validateOnly ?? false }, options);
  }

  /** The ACLs that match a filter. */
  describeAcls(filter: AclFilter, options: ReadOptions = {}): Promise<DescribeAclsReply> {
    return this.execute({ kind: 'DescribeAcls', filter, ...queryOptionsOf(options) }, options);
  }

  /** All features, the levels that the controllers support, and the finalized levels. */
  describeFeatures(options: ReadOptions = {}): Promise<DescribeFeaturesReply> {
    return this.execute({ kind: 'DescribeFeatures', ...queryOptionsOf(options) }, options);
  }

  /**
   * Changes the finalized levels of features: all of them, or none. With `validateOnly`, only checks whether that is
   * possible. Rejects with INVALID_UPDATE_VERSION, which names every broker and controller that does not support a
   * level.
   */
  async updateFeatures(updates: readonly FeatureUpdate[], options: ChangeOptions = {}): Promise<void> {
    await this.execute({ kind: 'UpdateFeatures', updates, validateOnly: options.validateOnly ?? false }, options);
  }

  /** Sets client quotas for brokers; null removes one. With `validateOnly`, only checks whether that would work. */
  alterClientQuotas(entries: readonly QuotaChanges[], options: ChangeOptions = {}): Promise<AlterClientQuotasReply> {
    return this.execute({ kind: 'AlterClientQuotas', entries, validateOnly: options.validateOnly ?? false }, options);
  }

  /** The quotas that match a filter. Default: all. */
  describeClientQuotas(
    filter: QuotaFilter = { parts: [], strict: false },
    options: ReadOptions = {},
  ): Promise<DescribeClientQuotasReply> {
    return this.execute({ kind: 'DescribeClientQuotas', filter, ...queryOptionsOf(options) }, options);
  }

  /**
   * Sets a user's password for SASL/SCRAM; null removes it. Without `mechanism`, it does so for all mechanisms. The
   * password itself is not sent.
   */
  async setPassword(
    user: string,
    password: string | null,
    options: ExecuteOptions & { readonly mechanism?: ScramMechanism } = {},
  ): Promise<void> {
    const who = { name: user, mechanism: options.mechanism };
    const admin = this.#with(options);
    const send = async (change: AlterUserScramCredentialsCommand): Promise<void> =>
      throwFailure((await this.execute(change, options)).results[0]?.failure);
    if (password === null) await send(await passwordRemoval(admin, who));
    else await sendPassword(admin, { ...who, password }, send);
  }

  /** Users with a password, and their mechanisms; null: all. */
  describeUsers(
    users: readonly string[] | null = null,
    options: ReadOptions = {},
  ): Promise<DescribeUserScramCredentialsReply> {
    return this.execute({ kind: 'DescribeUserScramCredentials', users, ...queryOptionsOf(options) }, options);
  }

  /** Commits a record, which proves that a majority can write, and counts the partitions with problems. */
  checkHealth(options: ExecuteOptions = {}): Promise<CheckHealthReply> {
    return this.execute({ kind: 'CheckHealth' }, options);
  }

  /**
   * What one controller knows about itself and the leader: the one at `address`, or the first known one that answers.
   * Any controller answers, even without a quorum.
   */
  describeCluster(options: ExecuteOptions & { readonly address?: string } = {}): Promise<ControllerDescription> {
    return this.#calls.askAny(DESCRIBE_CLUSTER, options);
  }

  /**
   * The changes of role and leader that one controller has seen: the one at `address`, or the first known one that
   * answers. Any controller answers, even without a quorum.
   */
  describeElectionHistory(options: ExecuteOptions & { readonly address?: string } = {}): Promise<ElectionHistory> {
    return this.#calls.askAny(DESCRIBE_ELECTION_HISTORY, options);
  }

  /**
   * The changes that clients made while the controller at `address` was the active one. It responds even without a
   * quorum. Throws UNSUPPORTED_VERSION if its release keeps no audit log.
   */
  async describeAuditLog(
    address: string,
    filter: AuditFilter = {},
    options: ExecuteOptions = {},
  ): Promise<AuditLogDescription> {
    readAddress(address);
    const { topic = null, principal = null, sinceMs = 0, limit = 0 } = filter;
    const call = auditLogCall({ topic, principal, sinceMs, limit });
    return succeeded(await this.#calls.ask(call, address, options.timeoutMs ?? this.#calls.options.timeoutMs));
  }

  /**
   * How the node of the controller at `address` is set up, and with `includeLog` its newest log lines. It responds even
   * without a quorum. Throws UNSUPPORTED_VERSION for release 0.3.0 and earlier.
   */
  async describeNode(
    address: string,
    options: ExecuteOptions & { readonly includeLog?: boolean } = {},
  ): Promise<NodeDescription> {
    readAddress(address);
    const call = nodeCall({ includeLog: options.includeLog ?? false });
    return succeeded(await this.#calls.ask(call, address, options.timeoutMs ?? this.#calls.options.timeoutMs));
  }

  /** The reply has the kind of the command, which the type system cannot check. */
  async #readAnywhere<R>(command: ReadCommand, options: ExecuteOptions): Promise<R> {
    const call = succeeded(encodedOrFailure(command.kind, () => localRead(command)));
    return this.#calls.askAny(call, options) as Promise<R>;
  }

  /**
   * Metadata records as they become stable, from any controller, for as long as the caller reads. Continues at another
   * controller if the connection is lost. Throws POSITION_OUT_OF_RANGE if the position does not exist any more.
   */
  async *follow(options: FollowOptions = {}): AsyncIterable<FollowedRecord> {
    const signals = options.signal === undefined ? [this.#calls.closing] : [this.#calls.closing, options.signal];
    const { followRecords } = await import('./follow/follow-records.ts');
    yield* followRecords(this.#calls.followSource(), options, AbortSignal.any(signals));
  }

  /**
   * The usage of this client's limit `outstanding_commands`. Commands beyond `maxOutstanding` are refused with
   * OVERLOADED.
   */
  bounds(): readonly BoundUse[] {
    return [this.#calls.limitUse()];
  }

  /**
   * All metadata at one offset, for backups: with every change that was acknowledged before, or (`local`) as one
   * controller has it.
   */
  async snapshot(options: ReadOptions = {}): Promise<MetadataSnapshot> {
    const timeoutMs = Math.ceil(options.timeoutMs ?? this.#calls.options.timeoutMs);
    const signal = AbortSignal.timeout(Math.min(timeoutMs, LONGEST_TIMER_MS));
    const { clusterId } = await this.describeQuorum(options);
    const end = options.consistency === 'local' ? null : await this.#provenEnd(options, signal);
    const { followMessages } = await import('./follow/follow-records.ts');
    const { replayMetadata } = await import('./metadata-snapshot.ts');
    const signals = AbortSignal.any([this.#calls.closing, signal]);
    return replayMetadata(followMessages(this.#calls.followSource(), { fromBeginning: true }, signals), end, clusterId);
  }

  /** An offset after every change that was acknowledged before the call. */
  async #provenEnd(options: ExecuteOptions, signal: AbortSignal): Promise<Offset> {
    while (!signal.aborted) {
      const { leaderEpoch, highWatermark } = await this.describeQuorum(options);
      // Only a confirmed leader answers a read. If the epoch has not changed, it was the leader when it returned its
      // high watermark.
      const { readFrom } = await this.describeBrokers([], options);
      if (readFrom !== undefined) return offset(readFrom.endOffset);
      const after = await this.describeQuorum(options);
      if (highWatermark !== null && after.leaderEpoch === leaderEpoch) return highWatermark;
    }
    throw new QuorateError('REQUEST_TIMED_OUT', 'no leader lasted long enough to report its high watermark');
  }

  /** Closes all connections, and ends running commands with SHUTTING_DOWN or OUTCOME_UNKNOWN. */
  close(): Promise<void> {
    this.#calls.close();
    return Promise.resolve();
  }
}

const LONGEST_TIMER_MS = 0x7fff_ffff;

/** Like `AdminClient.connect`, but first waits for the start of a login in Java. */
export async function connectWithLogin(options: AdminClientOptions): Promise<AdminClient> {
  await prepareLogin(options.sasl ?? null);
  return AdminClient.connect(options);
}
