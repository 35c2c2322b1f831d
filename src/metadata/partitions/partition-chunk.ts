/**
 * A chunk of the partition table: one array buffer outside the JavaScript heap, divided into columns (58 bytes per
 * row), and maps for values that few partitions have. Copy on write copies whole chunks.
 */

/**
 * The number of replicas, with their directories, that fit into the columns. Longer lists are in the chunk's overflow
 * map.
 */
export const INLINE_REPLICAS = 4;
const BYTES_PER_ROW = 58;

/** Flags of a row. A row that is not live is free, or its topic was removed and may be restored by undo. */
export const ROW_LIVE = 1;
export const ROW_RECOVERING = 2;

/** A complete replica list that is longer than {@link INLINE_REPLICAS}, with its directory indexes. */
export interface LongReplicaList {
  readonly replicas: readonly number[];
  readonly directories: readonly number[];
}

/** Values that partitions have only during a reassignment or with an empty ISR. */
export interface PartitionExtras {
  readonly adding: readonly number[];
  readonly removing: readonly number[];
  readonly lastKnownElr: readonly number[];
}

export interface PartitionChunk {
  readonly leaders: Int32Array;
  readonly leaderEpochs: Int32Array;
  readonly partitionEpochs: Int32Array;
  /** INLINE_REPLICAS per row; −1 after the end of a shorter list. */
  readonly replicas: Int32Array;
  readonly isr: Uint32Array;
  readonly elr: Uint32Array;
  readonly topics: Uint32Array;
  /** INLINE_REPLICAS per row. */
  readonly directories: Uint32Array;
  readonly replicaCounts: Uint8Array;
  readonly flags: Uint8Array;
  /** By the row's index in the chunk, as is the next one. */
  readonly longLists: Map<number, LongReplicaList>;
  readonly extras: Map<number, PartitionExtras>;
  /** The number of frozen views that hold this chunk. */
  holders: number;
}

const COLUMNS = [
  'leaders',
  'leaderEpochs',
  'partitionEpochs',
  'replicas',
  'isr',
  'elr',
  'topics',
  'directories',
  'replicaCounts',
  'flags',
] as const satisfies readonly (keyof PartitionChunk)[];

/** An empty chunk, in which every row is free. */
export function newChunk(rows: number): PartitionChunk {
  return chunkOver(new ArrayBuffer(rows * BYTES_PER_ROW), rows, new Map(), new Map());
}

/** A copy that no frozen view holds. */
export function copyChunk(chunk: PartitionChunk): PartitionChunk {
  const buffer = chunk.leaders.buffer.slice(0) as ArrayBuffer;
  return chunkOver(buffer, chunk.leaders.length, new Map(chunk.longLists), new Map(chunk.extras));
}

/** A copy with space for more rows, which are free. */
export function grownChunk(chunk: PartitionChunk, rows: number): PartitionChunk {
  const buffer = new ArrayBuffer(rows * BYTES_PER_ROW);
  const grown = chunkOver(buffer, rows, new Map(chunk.longLists), new Map(chunk.extras));
  for (const column of COLUMNS) grown[column].set(chunk[column]);
  return grown;
}

function chunkOver(
  buffer: ArrayBuffer,
  rows: number,
  longLists: Map<number, LongReplicaList>,
  extras: Map<number, PartitionExtras>,
): PartitionChunk {
  let at = 0;
  const take = (bytesPerRow: number): number => {
    const start = at;
    at += bytesPerRow * rows;
    return start;
  };
  return {
    leaders: new Int32Array(buffer, take(4), rows),
    leaderEpochs: new Int32Array(buffer, take(4), rows),
    partitionEpochs: new Int32Array(buffer, take(4), rows),
    replicas: new Int32Array(buffer, take(4 * INLINE_REPLICAS), rows * INLINE_REPLICAS),
    isr: new Uint32Array(buffer, take(4), rows),
    elr: new Uint32Array(buffer, take(4), rows),
    topics: new Uint32Array(buffer, take(4), rows),
    directories: new Uint32Array(buffer, take(4 * INLINE_REPLICAS), rows * INLINE_REPLICAS),
    replicaCounts: new Uint8Array(buffer, take(1), rows),
    flags: new Uint8Array(buffer, take(1), rows),
    longLists,
    extras,
    holders: 0,
  };
}
