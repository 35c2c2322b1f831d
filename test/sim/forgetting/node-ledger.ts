/** What has happened to the disk of one controller, and what the controller must therefore still know. */
import type { DiskOp } from '../../../src/engine/storage/disk.ts';
import { META_PROPERTIES } from '../../../src/engine/storage/layout.ts';
import type { SimNode } from '../world/node.ts';
import { violation } from './invariants.ts';

/** Within this many samples, a controller has written down what it knows. */
const SAMPLES_TO_WRITE = 12;

export class NodeLedger {
  /** Files were removed, and the controller has not written them again. */
  hasLostFiles = false;
  /** The disk has forgotten records, and the controller has started all the same. */
  hasForgotten = false;
  readonly #node: SimNode;
  /** The last samples of this process: the end of its committed and durable records. */
  #samples: number[] = [];
  #knownCommitted = 0;
  #held: { readonly logEnd: number; samples: number } | null = null;
  /** The copy that must be durable before the log is cut. */
  #awaitedCopy: string | null = null;

  constructor(node: SimNode) {
    this.#node = node;
  }

  get hasLostDirectory(): boolean {
    return this.#node.disk.names.file(META_PROPERTIES) === undefined;
  }

  sample(): void {
    const { driver, id, isPaused } = this.#node;
    if (driver === null || isPaused) return;
    const { highWatermark, durableEndOffset, logEndOffset, role } = driver.inspect().raft;
    this.#samples.push(Math.min(highWatermark ?? 0, durableEndOffset));
    if (this.#samples.length > SAMPLES_TO_WRITE)
      this.#knownCommitted = Math.max(this.#knownCommitted, this.#samples.shift() ?? 0);
    const isHeld = driver.status().lostRecords !== undefined;
    if (isHeld) this.#held ??= { logEnd: logEndOffset, samples: 0 };
    if (this.#held === null) return;
    this.#held.samples++;
    if (!isHeld || role === 'leader' || logEndOffset !== this.#held.logEnd)
      throw violation('G7', `controller ${id} is a ${role} at ${logEndOffset}, and was held at ${this.#held.logEnd}`);
  }

  noteStart(): void {
    const end = this.#node.driver?.status().logEndOffset ?? 0;
    if (end < this.#knownCommitted)
      throw violation('G3', `controller ${this.#node.id} starts at ${end}, and knew of ${this.#knownCommitted}`);
    this.hasForgotten ||= this.hasLostFiles;
  }

  noteDeath(): void {
    this.#samples = [];
    this.#awaitedCopy = null;
    if (this.hasLostFiles || (this.#held?.samples ?? 0) < SAMPLES_TO_WRITE) this.#held = null;
  }

  /** Only the first mark is flushed. */
  notePowerLoss(): void {
    this.#knownCommitted = Math.min(this.#knownCommitted, 1);
  }

  noteSetBack(hadLostFiles: boolean): void {
    this.hasForgotten = true;
    this.hasLostFiles = hadLostFiles;
    this.#knownCommitted = 0;
    this.#held = null;
  }

  noteCut(endOffset: number, copy: string): void {
    if (endOffset < this.#knownCommitted)
      throw violation('G6', `controller ${this.#node.id} cuts at ${endOffset}, and knew of ${this.#knownCommitted}`);
    this.#awaitedCopy ??= copy;
  }

  beforeOp(op: DiskOp): void {
    if (op.kind === 'makeDirectory' || (op.kind === 'rename' && op.to === META_PROPERTIES))
      throw violation('G4', `controller ${this.#node.id} creates its directory again`);
    if (this.#awaitedCopy === null || op.kind !== 'truncate') return;
    const size = this.#node.disk.names.durableFile(this.#awaitedCopy)?.copyOfDurable().volatile.size ?? 0;
    if (size === 0 && !this.hasLostFiles) throw violation('G6', `${this.#awaitedCopy} is not on the disk`);
    this.#awaitedCopy = null;
  }

  noteVanished(): void {
    this.hasLostFiles = true;
    if (!this.#node.isUp) this.#held = null;
    this.#awaitedCopy = null;
  }
}
