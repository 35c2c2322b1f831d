/** Limits of everything that is received and sent over gRPC. */
import { QuorateError } from '../../base/error.ts';

/** Limits of the gRPC listener, in bytes and items. Each has a named error. */
const DEFAULT_LIMITS = {
  /** The largest message that a client may send; beyond it the call ends with RESOURCE_EXHAUSTED. */
  maxRequestBytes: 16 * 1024 * 1024,
  /** The largest answer to a command; beyond it the response is MESSAGE_TOO_LARGE. */
  maxResponseBytes: 16 * 1024 * 1024,
  /** Commands in flight on one pipelined stream; beyond it a command is answered OVERLOADED. */
  maxCommandsPerStream: 4096,
  /** Reads in flight on one pipelined stream; the next read, and all commands behind it, wait for a response. */
  maxReadsPerStream: 16,
  /** Pipelined command streams on the whole listener; beyond it a stream ends with OVERLOADED. */
  maxCommandStreams: 10_000,
  /** Unary calls in flight on the whole listener; beyond it a call is answered OVERLOADED. */
  maxUnaryCalls: 4096,
  /** Bytes that may wait for one slow reader before its stream is paused. */
  maxPendingBytes: 2 * 1024 * 1024,
  /** Bytes of responses that may wait for one client that does not read; beyond it reads are OVERLOADED. */
  maxWaitingResponseBytes: 32 * 1024 * 1024,
  /**
   * Requests of one controller on one stream that have no response yet, or whose response it has not read;
   * beyond it the stream ends with OVERLOADED.
   */
  maxRaftRequestsPerStream: 64,
  /** Streams of other controllers, two for each; beyond it a stream ends with OVERLOADED. */
  maxRaftStreams: 4096,
  /** Bytes of responses to unary calls that clients have not read yet; beyond it reads are OVERLOADED. */
  maxUnaryResponseBytes: 256 * 1024 * 1024,
  /** Calls at once on one connection. */
  maxCallsPerConnection: 1000,
  /** Health watchers at once; beyond it a watch ends with RESOURCE_EXHAUSTED. */
  maxHealthWatchers: 1000,
};
export type GrpcLimits = Readonly<typeof DEFAULT_LIMITS>;

/** Settings of the connections to other controllers. */
const DEFAULT_PEER_OPTIONS = {
  /** The listener of other controllers to connect to. */
  listenerName: 'QUORATE',
  /** How long a first connection may take, milliseconds. */
  connectTimeoutMs: 1000,
  /** How long the one reconnect after a break may take, milliseconds. A refused connection fails at once. */
  reconnectTimeoutMs: 50,
  /** The first pause after a failed connection, milliseconds; it doubles up to the next value. */
  minBackoffMs: 10,
  /** The longest pause between connections, milliseconds. */
  maxBackoffMs: 160,
  /** How often a silent connection is probed, milliseconds. */
  keepaliveIntervalMs: 1000,
  /** How long a probe may take before the connection counts as broken, milliseconds. */
  keepaliveTimeoutMs: 1000,
  /** Requests to one node that wait or are in flight at once; beyond it a request fails at once. */
  maxRequestsPerPeer: 64,
};
export type PeerOptions = Readonly<typeof DEFAULT_PEER_OPTIONS>;

/** The largest message between controllers: the largest possible batch (MAX_STORED_BATCH_BYTES) and its envelope. */
export const MAX_PEER_MESSAGE_BYTES: number = 65 * 1024 * 1024;

/** While a response of another controller is arriving slowly, both nodes are notified at most this often. */
export const PROGRESS_INTERVAL_MS = 20;

/** The largest request of a stream without end, because the request is kept as long as the stream. */
export const MAX_KEPT_REQUEST_BYTES = 4096;

/** Fills in defaults; throws INVALID_ARGUMENT for a limit below 1. */
export function resolveGrpcLimits(given: Partial<GrpcLimits> = {}): GrpcLimits {
  return resolved('limits', { ...DEFAULT_LIMITS, ...given });
}

/** Fills in defaults; throws INVALID_ARGUMENT for a number below 1. */
export function resolvePeerOptions(given: Partial<PeerOptions> = {}): PeerOptions {
  return resolved('peer options', { ...DEFAULT_PEER_OPTIONS, ...given });
}

function resolved<T extends object>(what: string, options: T): T {
  for (const [name, value] of Object.entries(options)) {
    if (typeof value === 'number' && !(Number.isSafeInteger(value) && value >= 1)) {
      throw new QuorateError(
        'INVALID_ARGUMENT',
        `gRPC ${what}: ${name} must be a whole number of at least 1, not ${value}`,
      );
    }
  }
  return Object.freeze(options);
}
