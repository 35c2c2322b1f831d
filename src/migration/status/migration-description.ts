/**
 * Where a migration stands: the JSON of `quorate adopt --status` and of `/api/migration`. Keys and codes are stable.
 */
import type { WithCommandLine } from '../../server/console/api.ts';
import type { MigrationVerdict } from '../verdict.ts';

/** `down`: nothing accepts connections. `unreachable`: there is no response, or TLS or the login failed. */
export type NodeProgram = 'kafka' | 'stand-in' | 'quorate' | 'down' | 'unreachable';

/**
 * `unknown`: no controller responds. `moving`: some nodes are adopted. `done`: Quorate has taken over, although nodes
 * may still have to join.
 */
export type MigrationPhase = 'unknown' | 'not-started' | 'moving' | 'taking-over' | 'done';

export interface ProbedNode {
  /** null: only the address is known, because no leader has named the voters. */
  readonly id: number | null;
  readonly address: string;
  readonly runs: NodeProgram;
  /** Why it is unreachable, or that a stand-in would not take over; null: neither. */
  readonly problem: string | null;
}

export interface StopObjection {
  readonly code:
    | 'no-leader'
    | 'cannot-move'
    | 'cannot-hand-back'
    | 'broker-sick'
    | 'no-majority'
    | 'offline-partitions'
    | 'under-min-isr-partitions'
    | 'min-isr-unknown';
  readonly message: string;
  /** Waiting does not remove it. */
  readonly isLasting: boolean;
}

export interface NodeStatus extends ProbedNode {
  readonly isLeader: boolean;
  /** The number of records that it lacks; null: not known. */
  readonly lag: number | null;
  readonly isCaughtUp: boolean;
  /** The broker with the same id. `silent`: it is not fenced yet, but does not respond. null: none is known. */
  readonly broker: 'active' | 'silent' | 'stopping' | 'fenced' | null;
  readonly okToStop: boolean;
  /** Why it may not be stopped. */
  readonly objections: readonly StopObjection[];
  /** The topics without a replica to spare that its stop interrupts, and whose outage the operator accepts. */
  readonly acceptedTopics: readonly string[];
  /** When it stops, Quorate takes over. */
  readonly startsTakeOver: boolean;
}

export interface MigrationStatus {
  readonly phase: MigrationPhase;
  /** null: no leader has described the quorum. */
  readonly leaderId: number | null;
  readonly epoch: number | null;
  /** The voters. */
  readonly nodes: readonly NodeStatus[];
  /** The node to adopt next; null: none runs Kafka, or there is no leader. */
  readonly nextId: number | null;
  /** All voters run and are caught up, and all replicas are in sync. */
  readonly isSettled: boolean;
  /** Why it is not settled, as clauses. */
  readonly pending: readonly string[];
  /** null: the take-over has begun. */
  readonly verdict: MigrationVerdict | null;
  /** What to do now, as sentences. */
  readonly advice: readonly string[];
}

/** GET /api/migration */
export type MigrationPage = WithCommandLine & MigrationStatus;
