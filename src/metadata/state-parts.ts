/** The parts of the metadata state, for the functions that apply and undo records. */

import { UndoLog } from './apply/undo-log.ts';
import { BrokerTable } from './brokers.ts';
import { ConfigTable } from './configs.ts';
import { DemotedBrokerTable } from './demotions.ts';
import { ClientQuotaTable, DelegationTokenTable, ScramCredentialTable } from './entity-tables.ts';
import { FeatureTable } from './features.ts';
import { DecommissionedBrokerTable, MoveJobTable, PlannedMoveTable } from './moves/move-tables.ts';
import { PartitionTable } from './partitions/partition-table.ts';
import { RestartJobTable } from './restart-job.ts';
import { AclTable } from './security/acls.ts';
import { type Topic, TopicTable } from './topics.ts';

/** A removed topic whose rows and number are freed when the removal is stable. */
export interface PendingRemoval {
  readonly offset: number;
  readonly topic: Topic;
}

/** Elections of partition leaders. */
export type ElectionCounts = Record<'unclean' | 'fromElr', number>;

export interface StateOptions {
  /** Whether to keep undo entries, so that the state can be rolled back. Default false. */
  readonly undo?: boolean;
  /**
   * Rows per chunk of the partition table, as a power of two. Default 16. Tests use less, to reach the borders of
   * chunks.
   */
  readonly chunkBits?: number;
}

/**
 * The tables of the state. Every member of {@link StateParts} is one, unless it is excluded here. Each list of tables
 * is typed by these names, so a new table does not compile until the view, the snapshot, the hash and the dumps have
 * it. The rows in `partitions` belong to the table `topics`.
 */
export type TableName = Exclude<
  keyof StateParts,
  | 'partitions'
  | 'undo'
  | 'pendingRemovals'
  | 'openTransactionOffset'
  | 'onUndo'
  | 'elections'
  | 'countElections'
  | 'recordsUndo'
>;

export class StateParts {
  readonly features = new FeatureTable();
  readonly brokers = new BrokerTable();
  readonly topics = new TopicTable();
  readonly partitions: PartitionTable;
  readonly configs = new ConfigTable();
  /** The first id of the next block; null: no block was handed out yet. */
  readonly producerIds: { nextProducerId: number | null } = { nextProducerId: null };
  readonly acls = new AclTable();
  readonly clientQuotas = new ClientQuotaTable();
  readonly scramCredentials = new ScramCredentialTable();
  readonly delegationTokens = new DelegationTokenTable();
  readonly moveJobs = new MoveJobTable();
  /** The moves of the running job that are not active yet. */
  readonly plannedMoves = new PlannedMoveTable();
  readonly decommissionedBrokers = new DecommissionedBrokerTable();
  readonly demotedBrokers = new DemotedBrokerTable();
  readonly restartJobs = new RestartJobTable();
  /** Those that were applied to this object, for metrics. No snapshot has them. */
  readonly elections: ElectionCounts = { unclean: 0, fromElr: 0 };
  readonly undo: UndoLog;
  /** Oldest first. */
  readonly pendingRemovals: PendingRemoval[] = [];
  /** The offset of the begin marker of the open transaction, or null. */
  openTransactionOffset: number | null = null;

  constructor(options: StateOptions = {}) {
    this.partitions = new PartitionTable(options.chunkBits);
    this.undo = new UndoLog(options.undo ?? false);
  }

  /** Notes how to undo the change of a small entity that the record at `offset` makes. */
  onUndo(offset: number, restore: () => void): void {
    if (this.recordsUndo) this.undo.push({ kind: 'entity', offset, restore });
  }

  countElections(kind: keyof ElectionCounts, count: number, offset: number): void {
    if (count === 0) return;
    this.elections[kind] += count;
    this.onUndo(offset, () => {
      this.elections[kind] -= count;
    });
  }

  /** Whether a record that is applied now must leave an undo entry. */
  get recordsUndo(): boolean {
    return this.undo.enabled || this.openTransactionOffset !== null;
  }
}
