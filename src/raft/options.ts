/** Options of consensus: limits and timers. Times are milliseconds of the monotonic clock. */
import { QuorateError } from '../base/error.ts';
import type { NodeId } from '../base/ids.ts';
import type { Uuid } from '../base/uuid.ts';
import type { Endpoint } from './voters.ts';

/** This replica: its node id and the id of its metadata directory. */
export interface SelfKey {
  readonly id: NodeId;
  readonly directoryId: Uuid;
}

/** A node to ask for the leader while none is known. */
export interface BootstrapPeer {
  readonly id: NodeId;
  readonly endpoints: readonly Endpoint[];
}

/** The complete options, validated and frozen by {@link resolveRaftOptions}. */
export interface RaftOptions {
  /** The cluster id. Requests from other clusters are rejected. */
  readonly clusterId: string;
  readonly self: SelfKey;
  /** Identifies this process, so that another one with a copy of the directory is noticed. Default null: not sent. */
  readonly incarnationId: Uuid | null;
  /** Where other nodes reach this one: one endpoint per listener. */
  readonly endpoints: readonly Endpoint[];
  /** Nodes to ask for the leader, besides the voters. Default: none. */
  readonly bootstrapPeers: readonly BootstrapPeer[];
  /** Whether this node, if it is not a voter, asks to become one as soon as it has caught up. Default false. */
  readonly autoJoin: boolean;

  /** A follower stands for election after this time without an answer from its leader. Default 400 ms. */
  readonly fetchTimeoutMs: number;
  /** How long the leader may hold a fetch while it has nothing to send. Default and maximum: a quarter of fetchTimeoutMs. */
  readonly fetchMaxWaitMs: number;
  /** How long a leader may delay what no commit waits for: a new high watermark, and records for a spare voter. Default 0. */
  readonly lingerMs: number;
  /** An election round ends after this plus a random time up to the jitter. Default 150 ms. */
  readonly electionTimeoutMs: number;
  /** Random extra time, so that candidates do not collide for ever. Default: electionTimeoutMs. */
  readonly electionJitterMs: number;
  /** A leader resigns after this time without fetches from a majority. Default 1.5 × fetchTimeoutMs. */
  readonly checkQuorumTimeoutMs: number;
  /** How often a leader announces itself to voters that do not fetch. Default fetchTimeoutMs / 2. */
  readonly beginQuorumEpochIntervalMs: number;
  /** A request without an answer is given up after this time. Default three quarters of fetchTimeoutMs. */
  readonly requestTimeoutMs: number;
  /** Pause before a failed request is repeated. Default 20 ms: short compared to the timeouts, long compared to a round trip. */
  readonly retryBackoffMs: number;

  /** A follower that lost its connection to the leader pre-votes within this time, each at another moment. Default 30 ms. */
  readonly lostLeaderDelayMs: number;
  /** The shortest and longest pause after a lost election round. Default 30 and 100 ms. */
  readonly lostRoundDelayMinMs: number;
  readonly lostRoundDelayMaxMs: number;
  /** A voter that starts without a leader pre-votes within this time. Default 50 ms. */
  readonly startDelayMs: number;
  /** Empty voters elect a first leader without a voter that has been silent for this long. Default 10,000 ms. */
  readonly firstLeaderWaitMs: number;

  /** The largest batch of records that is accepted. Default 8 MiB, as in KRaft. */
  readonly maxBatchBytes: number;
  /** The most offsets that a batch may span. Default 10,000. */
  readonly maxBatchOffsets: number;
  /** About how many bytes of records an answer to a fetch contains; always at least one batch. Default 8 MiB. */
  readonly maxFetchBytes: number;
  /** Bytes of uncommitted records above which appends are rejected. Default 64 MiB. */
  readonly maxUncommittedBytes: number;
  /** How many fetches of observers may wait at a leader. Those of voters always may. Default 1,000. */
  readonly maxParkedFetches: number;
  /** How many observers a leader keeps track of. Default 1,000. */
  readonly maxObservers: number;
  /** A leader forgets an observer that did not fetch for this long. Default 300,000 ms. */
  readonly observerSessionMs: number;
}

/** The required options. All others have defaults. */
export type RaftOptionsInput = Pick<RaftOptions, 'clusterId' | 'self' | 'endpoints'> & Partial<RaftOptions>;

/** Fills in the defaults, then checks and freezes the options. Throws INVALID_ARGUMENT with the option's name. */
export function resolveRaftOptions(input: RaftOptionsInput): RaftOptions {
  const fetchTimeoutMs = input.fetchTimeoutMs ?? 400;
  const options: RaftOptions = {
    incarnationId: null,
    bootstrapPeers: [],
    autoJoin: false,
    fetchTimeoutMs,
    fetchMaxWaitMs: fetchTimeoutMs / 4,
    lingerMs: 0,
    electionTimeoutMs: 150,
    electionJitterMs: input.electionTimeoutMs ?? 150,
    checkQuorumTimeoutMs: fetchTimeoutMs * 1.5,
    beginQuorumEpochIntervalMs: fetchTimeoutMs / 2,
    requestTimeoutMs: (fetchTimeoutMs * 3) / 4,
    retryBackoffMs: 20,
    lostLeaderDelayMs: 30,
    lostRoundDelayMinMs: 30,
    lostRoundDelayMaxMs: 100,
    startDelayMs: 50,
    firstLeaderWaitMs: 10_000,
    maxBatchBytes: 8 * 1024 * 1024,
    maxBatchOffsets: 10_000,
    maxFetchBytes: 8 * 1024 * 1024,
    maxUncommittedBytes: 64 * 1024 * 1024,
    maxParkedFetches: 1_000,
    maxObservers: 1_000,
    observerSessionMs: 300_000,
    ...input,
  };
  check(options);
  return Object.freeze(options);
}

const MAY_BE_ZERO: ReadonlySet<string> = new Set([
  'lostLeaderDelayMs',
  'lostRoundDelayMinMs',
  'startDelayMs',
  'lingerMs',
]);

function check(options: RaftOptions): void {
  for (const [name, value] of Object.entries(options)) {
    const mayBeZero = MAY_BE_ZERO.has(name);
    if (typeof value === 'number' && !(Number.isFinite(value) && (mayBeZero ? value >= 0 : value > 0))) {
      throw new QuorateError('INVALID_ARGUMENT', `${name} must be a number above 0, not ${value}`);
    }
  }
  refuseUnless(options.clusterId.length > 0, 'clusterId must not be empty');
  refuseUnless(Number.isInteger(options.self.id) && options.self.id >= 0, 'self.id must be a whole number, 0 or above');
  refuseUnless(
    options.fetchMaxWaitMs <= options.fetchTimeoutMs / 4,
    'fetchMaxWaitMs must be at most fetchTimeoutMs / 4',
  );
  refuseUnless(
    options.checkQuorumTimeoutMs > options.fetchMaxWaitMs,
    'checkQuorumTimeoutMs must exceed fetchMaxWaitMs',
  );
  refuseUnless(options.requestTimeoutMs > options.fetchMaxWaitMs, 'requestTimeoutMs must exceed fetchMaxWaitMs');
  refuseUnless(
    options.lostRoundDelayMaxMs >= options.lostRoundDelayMinMs,
    'lostRoundDelayMaxMs must not be below lostRoundDelayMinMs',
  );
  refuseUnless(
    options.maxUncommittedBytes >= options.maxBatchBytes,
    'maxUncommittedBytes must not be below maxBatchBytes: no batch of full size could be appended',
  );
}

function refuseUnless(condition: boolean, message: string): void {
  if (!condition) throw new QuorateError('INVALID_ARGUMENT', message);
}
