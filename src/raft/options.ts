/** Options of consensus: limits and timers. Times are milliseconds of the monotonic clock. */
import { QuorateError } from '../base/error.ts';
import type { NodeId } from '../base/ids.ts';
import type { Uuid } from '../base/uuid.ts';
import type { Endpoint } from './membership/voters.ts';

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

/** The options without a default. */
interface Identity {
  /** The cluster id. Requests from other clusters are rejected. */
  readonly clusterId: string;
  readonly self: SelfKey;
  /** Where other nodes reach this one: one endpoint per listener. */
  readonly endpoints: readonly Endpoint[];
}

/** All other options, with their defaults. Several follow from the two main timeouts. */
function defaultsFor(fetchTimeoutMs = 400, electionTimeoutMs = 150) {
  return {
    /** Identifies this process, so that another one with a copy of the directory is noticed. null: not sent. */
    incarnationId: null as Uuid | null,
    /** Nodes to ask for the leader, besides the voters. */
    bootstrapPeers: [] as readonly BootstrapPeer[],
    /** Whether this node, if it is not a voter, asks to become one as soon as it has caught up. */
    autoJoin: false,

    /** A follower campaigns after this time without a response from its leader. */
    fetchTimeoutMs,
    /** How long the leader may hold a fetch while it has nothing to send. The default is also the maximum. */
    fetchMaxWaitMs: fetchTimeoutMs / 4,
    /** How long a leader may delay what no commit waits for: a new high watermark, and records for a spare voter. */
    lingerMs: 0,
    /** An election round ends after this plus a random time up to the jitter. */
    electionTimeoutMs,
    /** Random extra time, so that candidates do not collide forever. */
    electionJitterMs: electionTimeoutMs,
    /** A leader resigns after this time without fetches from a majority. */
    checkQuorumTimeoutMs: fetchTimeoutMs * 1.5,
    /** How often a leader announces itself to voters that do not fetch. */
    beginQuorumEpochIntervalMs: fetchTimeoutMs / 2,
    /** A request without a response is given up after this time. */
    requestTimeoutMs: (fetchTimeoutMs * 3) / 4,
    /** Pause before a failed request is repeated: short compared to the timeouts, long compared to a round trip. */
    retryBackoffMs: 20,

    /** A follower that lost its connection to the leader pre-votes within this time, each at another moment. */
    lostLeaderDelayMs: 30,
    /** The shortest and longest pause after a lost election round. */
    lostRoundDelayMinMs: 30,
    lostRoundDelayMaxMs: 100,
    /** A voter that starts without a leader pre-votes within this time. */
    startDelayMs: 50,
    /** Empty voters elect a first leader without a voter that has been silent for this long. */
    firstLeaderWaitMs: 10_000,

    /** The largest batch of records that is accepted, as in KRaft. */
    maxBatchBytes: 8 * 1024 * 1024,
    /** The most offsets that a batch may span. */
    maxBatchOffsets: 10_000,
    /** About how many bytes of records a response to a fetch contains; always at least one batch. */
    maxFetchBytes: 8 * 1024 * 1024,
    /** Bytes of uncommitted records above which appends are rejected. */
    maxUncommittedBytes: 64 * 1024 * 1024,
    /** How many fetches of observers may wait at a leader. Those of voters always may. */
    maxParkedFetches: 1_000,
    /** How many observers a leader keeps track of. */
    maxObservers: 1_000,
    /** A leader forgets an observer that did not fetch for this long. */
    observerSessionMs: 300_000,
  };
}

/** The complete options, validated and frozen by {@link resolveRaftOptions}. */
export type RaftOptions = Identity & Readonly<ReturnType<typeof defaultsFor>>;

export type RaftOptionsInput = Identity & Partial<RaftOptions>;

/** Fills in the defaults, then checks and freezes the options. Throws INVALID_ARGUMENT with the option's name. */
export function resolveRaftOptions(input: RaftOptionsInput): RaftOptions {
  const options = { ...defaultsFor(input.fetchTimeoutMs, input.electionTimeoutMs), ...input };
  check(options);
  return Object.freeze(options);
}

const MAY_BE_ZERO = new Set(['lostLeaderDelayMs', 'lostRoundDelayMinMs', 'startDelayMs', 'lingerMs']);

function check(options: RaftOptions): void {
  for (const [name, value] of Object.entries(options)) {
    if (typeof value !== 'number') continue;
    const isInRange = Number.isFinite(value) && (MAY_BE_ZERO.has(name) ? value >= 0 : value > 0);
    refuseUnless(isInRange, `${name} must be a number above 0, not ${value}`);
  }
  const { fetchTimeoutMs, fetchMaxWaitMs, checkQuorumTimeoutMs, requestTimeoutMs } = options;
  refuseUnless(options.clusterId.length > 0, 'clusterId must not be empty');
  refuseUnless(Number.isInteger(options.self.id) && options.self.id >= 0, 'self.id must be a whole number, 0 or above');
  refuseUnless(fetchMaxWaitMs <= fetchTimeoutMs / 4, 'fetchMaxWaitMs must be at most fetchTimeoutMs / 4');
  refuseUnless(checkQuorumTimeoutMs > fetchMaxWaitMs, 'checkQuorumTimeoutMs must exceed fetchMaxWaitMs');
  refuseUnless(requestTimeoutMs > fetchMaxWaitMs, 'requestTimeoutMs must exceed fetchMaxWaitMs');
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
