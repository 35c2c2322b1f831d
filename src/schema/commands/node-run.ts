/** What a node reports about its own process, for rolling restarts and for health. */
import { bool, nodeId, optional, repeated, string, uint32, uint64 } from '../fields.ts';
import { message } from '../message.ts';

/** Whether a node could start with the file and the installation that it has now. */
export interface StartCheck {
  /** From the reply that asked for it. */
  readonly checkId: number;
  /** null: it could. */
  readonly problem: string | null;
  /** The highest metadata.version of the installed Kafka; 0: it is not known. */
  readonly maxMetadataVersion: number;
}

/** A node from one start to its end. */
export interface NodeRun {
  /** Each start has another one. */
  readonly runId: string;
  /** What has changed on the machine since the start, as clauses. */
  readonly changes: readonly string[];
  /** Why the node is not ready, as a clause; null: it is ready. */
  readonly problem: string | null;
  readonly isStopping: boolean;
  /** Its broker has ended before it served for the first time. */
  readonly hasFailedStart: boolean;
  /** null: none has ended since the last request or change. */
  readonly check: StartCheck | null;
}

/** A node whose file or installation has changed since its start. */
export interface OutdatedNode {
  readonly nodeId: number;
  /** Clauses. */
  readonly changes: readonly string[];
}

const startCheck = message<StartCheck>({
  checkId: [1, uint64],
  problem: [2, optional(string)],
  maxMetadataVersion: [3, uint32],
});

export const nodeRun = message<NodeRun>({
  runId: [1, string],
  changes: [2, repeated(string)],
  problem: [3, optional(string)],
  isStopping: [4, bool],
  hasFailedStart: [5, bool],
  check: [6, optional(startCheck)],
});

export const outdatedNode = message<OutdatedNode>({ nodeId: [1, nodeId], changes: [2, repeated(string)] });
