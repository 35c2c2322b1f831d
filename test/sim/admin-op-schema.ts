/**
 * Operations besides creating and deleting topics, as data: changes of settings, feature levels, replicas, leaders,
 * ACLs, quotas and users. Each is tried once, and oracles check its effect.
 */
import { z } from 'zod';
import { ACL_OPERATIONS, QUOTA_ENTITY_TYPES, SCRAM_MECHANISMS } from '../../src/metadata/security/security-records.ts';
import { node, place, timed, whole } from './schema-parts.ts';

function namesOf<T extends object>(values: T): (keyof T & string)[] {
  return Object.keys(values) as (keyof T & string)[];
}

/** A name that is only used in dry runs, so nothing with this name may ever be committed. */
export const TRIED = 'tried';

/** Read commands that no other operation sends. */
export const ASKED = [
  'CheckHealth',
  'DescribeAcls',
  'DescribeClientQuotas',
  'DescribeConfigs',
  'DescribeDelegationToken',
  'DescribeFeatures',
  'DescribeUserScramCredentials',
  'Explain',
  'ListPartitionReassignments',
] as const;

export const adminOpSchemas = [
  /** Sets a setting, or removes it if the value is null. `topic` null: the default for all brokers. */
  timed('alterSetting', {
    topic: z.string().nullable(),
    setting: z.enum(['min.insync.replicas', 'unclean.leader.election.enable']),
    value: z.string().nullable(),
  }),
  /** The same for all kinds of resources. REPLACE: removes all other settings of the resource. */
  timed('alterOtherSetting', {
    resourceType: z.enum(['TOPIC', 'BROKER', 'GROUP', 'CLIENT_METRICS']),
    resourceName: z.string(),
    setting: z.string(),
    operation: z.enum(['SET', 'DELETE', 'APPEND', 'SUBTRACT', 'REPLACE']),
    value: z.string(),
    /** Only a dry run. */
    isTried: z.boolean(),
  }),
  /** Adds an ACL that allows or denies an operation, or removes ACLs. */
  timed('alterAcl', {
    principal: z.string(),
    topic: z.string(),
    isPrefix: z.boolean(),
    denies: z.boolean(),
    isRemoved: z.boolean(),
    host: z.string().default('*'),
    /** null: READ and WRITE. */
    operation: z.enum(namesOf(ACL_OPERATIONS)).nullable().default(null),
    /**
     * Which ACLs to remove: all that apply to the topic, those with exactly its name and pattern, or all of the host.
     */
    means: z.enum(['applying', 'named', 'ofHost']).default('applying'),
    isTried: z.boolean().default(false),
  }),
  /** Sets a quota, or removes it if the value is null. */
  timed('alterQuota', {
    /** `name` null: the default for entities without a quota of their own. */
    entity: z.array(z.strictObject({ type: z.enum(QUOTA_ENTITY_TYPES), name: z.string().nullable() })),
    limit: z.string(),
    value: z.number().nullable(),
    isTried: z.boolean(),
  }),
  /** Sets or removes a user's password. */
  timed('alterPassword', {
    user: z.string(),
    mechanism: z.enum(namesOf(SCRAM_MECHANISMS)),
    /** null: remove the password. */
    iterations: whole.nullable(),
  }),
  /** Creates a delegation token, or renews or expires the one at `place` among all. */
  timed('token', {
    what: z.enum(['create', 'renew', 'expire']),
    who: z.string(),
    place,
    byHmac: z.boolean(),
    periodMs: whole.nullable(),
  }),
  /** Raises or lowers feature levels, with force if requested. */
  timed('setLevels', {
    metadataVersion: whole,
    /** Turn on eligible leader replicas. */
    elr: z.boolean(),
    isDowngrade: z.boolean(),
    /** Reject the change if it would delete metadata. */
    isSafe: z.boolean().default(false),
    isTried: z.boolean().default(false),
  }),
  /** Changes a feature that only brokers use. */
  timed('setFeature', { feature: z.string(), level: whole, isDowngrade: z.boolean() }),
  /** Moves the partition at `place` among all to other replicas, or cancels such a move. */
  timed('movePartition', { place, replicas: z.array(node).min(1), isCancelled: z.boolean() }),
  /**
   * Makes the replica at `leader` the leader of a partition, even if records are lost. The partition is the one at
   * `place` among those without a leader, or among all if each has a leader.
   */
  timed('designateLeader', { place, leader: place }),
  /**
   * Plans and starts a move job. DECOMMISSION empties the broker. REPLICATION_FACTOR gives `factor` to every other
   * topic; the broker's id decides to which.
   */
  timed('startMoveJob', {
    type: z.enum(['DECOMMISSION', 'REBALANCE', 'REPLICATION_FACTOR']),
    brokerId: node,
    factor: whole.min(1),
    throttleBytesPerSecond: whole,
    isTried: z.boolean(),
  }),
  /** Cancels the newest job. */
  timed('cancelMoveJob', {}),
  /** Changes the throttle of the newest job. */
  timed('throttleMoveJob', { throttleBytesPerSecond: whole }),
  timed('recommissionBroker', { brokerId: node }),
  timed('demoteBrokers', { brokerIds: z.array(node), force: z.boolean() }),
  timed('promoteBrokers', { brokerIds: z.array(node) }),
  timed('pauseHealing', { isPaused: z.boolean() }),
  timed('describeMoveJobs', {}),
  timed('describeStopImpact', { brokerIds: z.array(node) }),
  timed('ask', { about: z.enum(ASKED) }),
] as const;
