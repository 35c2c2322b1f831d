/** The log of one replica. Each entry stands for a batch with one offset. */
import type { TransactionEnd } from '../../../src/schema/commands/reports/kept-reports.ts';

export interface Transaction {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly startedMs: number;
  /** Its coordinator has added a topic with the name of the deleted one. */
  readonly hasTopic: boolean;
  /** What its coordinator has decided. */
  end: TransactionEnd;
  /** When all its markers were acknowledged or skipped; null: not yet. */
  completedMs: number | null;
}

/** Replicas that have the same entry share the object. */
export interface Entry {
  readonly epoch: number;
  readonly transaction: Transaction | null;
  /** Other than OPEN: it is a marker, or the end in the coordinator's log. */
  readonly end: TransactionEnd;
}

export class Log {
  /** By offset. Those before `firstOffset` are not on the disk any more. */
  entries: Entry[] = [];
  firstOffset = 0;
  /** Consumers cannot read the entries before it. */
  startOffset = 0;
  /** Of a kept log: the start in the broker's last checkpoint, and the one in its cache of leader epochs. */
  statedStart = 0;
  cachedStart = 0;

  get endEpoch(): number {
    return this.entries.length > this.firstOffset ? (this.entries.at(-1)?.epoch ?? 0) : 0;
  }

  has(offset: number, entry: Entry): boolean {
    return offset >= this.startOffset && this.entries[offset] === entry;
  }

  copy(): Log {
    return Object.assign(new Log(), this, { entries: [...this.entries] });
  }

  /** Cuts off what the leader does not have, and fetches the rest. Returns whether the logs had diverged. */
  follow(leader: Log): boolean {
    const differing = this.entries.findIndex((entry, offset) => leader.entries[offset] !== entry);
    if ((differing < 0 ? this.entries.length : differing) < leader.startOffset) this.firstOffset = leader.startOffset;
    this.entries = [...leader.entries];
    this.startOffset = Math.min(Math.max(this.startOffset, leader.startOffset), this.entries.length);
    this.firstOffset = Math.min(this.firstOffset, this.startOffset);
    return differing >= 0;
  }

  /** Those that have messages on the disk, but no marker. */
  openTransactions(): readonly Transaction[] {
    const open = new Set<Transaction>();
    for (const { transaction, end } of this.entries.slice(this.firstOffset)) {
      if (transaction !== null && end === 'OPEN') open.add(transaction);
      else if (transaction !== null) open.delete(transaction);
    }
    return [...open];
  }
}
