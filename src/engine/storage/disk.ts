/**
 * The disk interface of the storage code: an ordered queue of operations with completion events. So the main thread
 * never waits for a disk, and a simulated disk can interrupt, lose and delay each operation. Paths are relative to the
 * node's directory, separated by '/'.
 */

/** One operation. The operations of a run are done in order; a failed one ends its run. */
export type DiskOp =
  /** Writes at a position; creates the file if it does not exist. */
  | { readonly kind: 'write'; readonly path: string; readonly position: number; readonly chunks: readonly Uint8Array[] }
  /**
   * Makes all earlier changes of the file durable: writes, reserved zeros and truncations, also those of other runs.
   */
  | { readonly kind: 'flush'; readonly path: string }
  /** Reserves space by writing zeros to [from, to): a lack of space shows here, not in the middle of the log. */
  | { readonly kind: 'preallocate'; readonly path: string; readonly from: number; readonly to: number }
  | { readonly kind: 'truncate'; readonly path: string; readonly size: number }
  | { readonly kind: 'rename'; readonly from: string; readonly to: string }
  /** Removes a file; it is not an error if it does not exist. */
  | { readonly kind: 'remove'; readonly path: string }
  /** Creates a directory; it is not an error if it exists already. */
  | { readonly kind: 'makeDirectory'; readonly path: string }
  /** Makes created, renamed and removed entries of a directory durable ('' is the node's directory itself). */
  | { readonly kind: 'flushDirectory'; readonly path: string };

export interface DiskError {
  /** The node survives `NO_SPACE`; any other error stops it. */
  readonly code: 'NO_SPACE' | 'IO';
  /** What failed, on which file, and the system's error. */
  readonly message: string;
}

export type DiskDone = (error: DiskError | null) => void;

/** The runs of one lane are done one after the other; lanes do not wait for each other. */
export type DiskLane = 'log' | 'state' | 'snapshot';

/** A disk that can only be read: for start-up and offline tools. Throws QuorateError on failure. */
export interface DiskReader {
  /** Names in a directory, sorted; empty if it does not exist. */
  list(directory: string): readonly string[];
  /** null: the file does not exist. */
  size(path: string): number | null;
  /** The bytes of [position, position + length), fewer at the end of the file. */
  readSync(path: string, position: number, length: number): Uint8Array;
}

export interface Disk extends DiskReader {
  /** Queues the operations in order. Calls `done` once, later, never from within `run`. */
  run(lane: DiskLane, ops: readonly DiskOp[], done: DiskDone): void;
  /** Reads without blocking; short at the end of the file. Calls `done` later, never from within `read`. */
  read(path: string, position: number, length: number, done: (result: Uint8Array | DiskError) => void): void;
  /**
   * Does the operations at once; throws QuorateError on failure. For recovery (which cuts off an incomplete end) and
   * formatting, before anything else runs.
   */
  runSync(ops: readonly DiskOp[]): void;
}
