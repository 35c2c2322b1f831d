/** The description of a broker, and its times and limits. */
import { QuorateError } from '../../base/error.ts';
import { isReservedDirectoryId, type Uuid } from '../../base/uuid.ts';
import { NATIVE_BROKER_FEATURE } from '../../metadata/brokers.ts';
import {
  KRAFT_VERSION,
  METADATA_VERSION,
  NEWEST_METADATA_VERSION,
  NEWEST_QUORATE_VERSION,
  QUORATE_VERSION,
} from '../../metadata/features.ts';
import type { BrokerListener, FeatureRange } from '../../metadata/records.ts';
import { parseBootstrap } from './address.ts';

/** The options of the core. `BrokerClient` has defaults for the fields that are declared here. */
export interface BrokerCoreOptions extends BrokerOptions {
  readonly clusterId: string;
  /** New with every start of the process. */
  readonly incarnationId: Uuid;
  /** null: none. Replicas are spread over racks. */
  readonly rack: string | null;
  /**
   * The ids of its online log directories, the same after each start. Without any, all its replicas count as online.
   */
  readonly logDirs: readonly Uuid[];
}

/** The identity, addresses, timeouts and limits of a broker. */
export interface BrokerOptions {
  /** 0 … 2^31 − 1, unique among brokers. */
  readonly brokerId: number;
  /** The addresses for clients and other brokers. */
  readonly listeners: readonly BrokerListener[];
  /**
   * Features and levels that it supports. `quorate.native`, metadata.version and kraft.version are added unless given.
   */
  readonly features?: readonly FeatureRange[];
  /** The broker epoch of the last incarnation, if that shut down cleanly. Default null: unknown or unclean. */
  readonly previousBrokerEpoch?: number | null;
  /** Addresses of some controllers, `host:port`. The client finds the others. */
  readonly bootstrap: readonly string[];
  /**
   * Milliseconds between heartbeats. Default null: the interval that the controller returns at registration (its
   * `timers.brokerHeartbeatIntervalMs`), or 2000.
   */
  readonly heartbeatIntervalMs?: number | null;
  /** Milliseconds between heartbeats until the broker has seen its own registration. Default 50. */
  readonly catchUpHeartbeatIntervalMs?: number;
  /**
   * If a request has no response for this time, the connection to the controller counts as lost. Milliseconds. Default
   * 4500.
   */
  readonly requestTimeoutMs?: number;
  /** Timeout for the registration. Milliseconds. Default 60000 (initial.broker.registration.timeout.ms). */
  readonly registrationTimeoutMs?: number;
  /** Timeout for a controlled shutdown. Milliseconds. Default 10000. */
  readonly shutdownTimeoutMs?: number;
  /** First pause after a failure; it doubles with each. Milliseconds. Default 50. */
  readonly retryBackoffMs?: number;
  /** Longest pause after a failure, at most a day. Milliseconds. Default 1000. */
  readonly retryBackoffMaxMs?: number;
  /** ISR changes that may wait. Default 100000; more are refused with OVERLOADED. */
  readonly maxPendingIsrChanges?: number;
  /** ISR changes in one request. Default 2000. */
  readonly maxIsrChangesPerRequest?: number;
}

export type ResolvedBrokerCoreOptions = Readonly<Required<BrokerCoreOptions>>;

/** The oldest and newest metadata.version that this client supports. */
const METADATA_VERSIONS: FeatureRange = { name: METADATA_VERSION, minVersion: 1, maxVersion: NEWEST_METADATA_VERSION };

/**
 * Brokers are not part of the raft quorum, but a broker that does not support the finalized kraft.version cannot
 * register.
 */
const KRAFT_VERSIONS: FeatureRange = { name: KRAFT_VERSION, minVersion: 0, maxVersion: 1 };

const MAX_BACKOFF_MS = 86_400_000;

/** Fills in defaults, checks every value and freezes. Throws INVALID_ARGUMENT. */
export function resolveBrokerCoreOptions(given: BrokerCoreOptions): ResolvedBrokerCoreOptions {
  const numbers = {
    heartbeatIntervalMs: given.heartbeatIntervalMs ?? null,
    catchUpHeartbeatIntervalMs: given.catchUpHeartbeatIntervalMs ?? 50,
    requestTimeoutMs: given.requestTimeoutMs ?? 4_500,
    registrationTimeoutMs: given.registrationTimeoutMs ?? 60_000,
    shutdownTimeoutMs: given.shutdownTimeoutMs ?? 10_000,
    retryBackoffMs: given.retryBackoffMs ?? 50,
    retryBackoffMaxMs: given.retryBackoffMaxMs ?? 1_000,
    maxPendingIsrChanges: given.maxPendingIsrChanges ?? 100_000,
    maxIsrChangesPerRequest: given.maxIsrChangesPerRequest ?? 2_000,
  };
  const options: ResolvedBrokerCoreOptions = Object.freeze({
    ...given,
    bootstrap: parseBootstrap(given.bootstrap),
    logDirs: Object.freeze([...given.logDirs].sort()),
    features: Object.freeze(withOwnFeatures(given.features ?? [])),
    previousBrokerEpoch: given.previousBrokerEpoch ?? null,
    ...numbers,
  });
  check(
    Number.isInteger(options.brokerId) && options.brokerId >= 0 && options.brokerId < 2 ** 31,
    'brokerId',
    'a whole number from 0 to 2147483647',
  );
  check(options.clusterId !== '', 'clusterId', 'the cluster id that storage format was given');
  check(options.listeners.length > 0, 'listeners', 'at least one listener');
  check(new Set(options.logDirs).size === options.logDirs.length, 'logDirs', 'distinct directory ids');
  check(!options.logDirs.some(isReservedDirectoryId), 'logDirs', 'directory ids that are not reserved');
  for (const [name, value] of Object.entries(numbers)) check((value ?? 1) >= 1, name, 'a number of at least 1');
  check(options.retryBackoffMaxMs <= MAX_BACKOFF_MS, 'retryBackoffMaxMs', `at most ${MAX_BACKOFF_MS}, a day`);
  return options;
}

function withOwnFeatures(given: readonly FeatureRange[]): FeatureRange[] {
  const own = [{ name: NATIVE_BROKER_FEATURE, minVersion: 1, maxVersion: 1 }, METADATA_VERSIONS, KRAFT_VERSIONS];
  // A broker that does not name quorate.version supports level 0.
  own.push({ name: QUORATE_VERSION, minVersion: 0, maxVersion: NEWEST_QUORATE_VERSION });
  const names = new Set(given.map(({ name }) => name));
  return [...given, ...own.filter(({ name }) => !names.has(name))];
}

function check(good: boolean, name: string, allowed: string): void {
  if (!good) throw new QuorateError('INVALID_ARGUMENT', `the broker option '${name}' must be ${allowed}`);
}
