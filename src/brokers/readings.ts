/** What Kafka's brokers report about groups, sizes, disks and messages. Types only. */

export interface Groups {
  /** Number of groups that match the filter. */
  readonly total: number;
  readonly items: readonly GroupRow[];
  /** Brokers that do not answer. Their groups are missing. */
  readonly silent: readonly number[];
}

export interface GroupRow {
  readonly id: string;
  /** `classic`, `consumer`, `share`, `streams` */
  readonly type: string;
  readonly state: string;
  /** null: not known for this type of group. */
  readonly members: number | null;
  /** Topics with committed offsets. */
  readonly topics: number;
  /** Messages that the group has not committed yet; null: not known for one of its partitions. */
  readonly lag: number | null;
}

export interface Group {
  readonly group: GroupRow;
  readonly members: readonly GroupMember[];
  readonly partitions: readonly GroupPartition[];
}

export interface GroupMember {
  readonly id: string;
  readonly clientId: string;
  readonly host: string;
  readonly assigned: readonly { readonly topic: string; readonly partitions: readonly number[] }[];
}

export interface GroupPartition {
  readonly topic: string;
  readonly partition: number;
  readonly committed: number;
  /** null: the partition has no leader. */
  readonly end: number | null;
  readonly lag: number | null;
}

export interface TopicSize {
  readonly name: string;
  readonly partitions: readonly {
    readonly partition: number;
    /** The first offset, and the offset after the last message; null: the partition has no leader. */
    readonly start: number | null;
    readonly end: number | null;
    /** Size of the largest replica; null: not known. */
    readonly bytes: number | null;
  }[];
}

export interface ReplicaPlace {
  readonly brokerId: number;
  readonly topic: string;
  readonly partition: number;
  /** Means the copy that is on its way to another directory of the broker. */
  readonly isFuture?: true;
}

export interface DiskUsage {
  readonly directories: readonly LogDirectory[];
  readonly replicas: readonly ReplicaOnDisk[];
}

export interface ReplicaOnDisk {
  readonly topic: string;
  readonly partition: number;
  readonly bytes: number;
  /** The path of its log directory. */
  readonly directory: string;
  /** The directory that it is being copied to; null: none. */
  readonly movingTo: string | null;
}

export interface LogDirectory {
  readonly path: string;
  readonly hasFailed: boolean;
  readonly replicas: number;
  /** The size of its logs. */
  readonly bytes: number;
  /** The file system that it is on; null: not known. */
  readonly volume: { readonly totalBytes: number; readonly freeBytes: number } | null;
}

export interface MessageRange {
  readonly start: number;
  /** The high watermark. */
  readonly end: number;
  /** The first offset of the oldest open transaction, or `end`. Messages from here on may be aborted. */
  readonly stableEnd: number;
  /** The page covers the offsets from `from` up to, but without, `before`. Older messages are before `from`. */
  readonly from: number;
  readonly before: number;
  /** Newest first. */
  readonly items: readonly Message[];
}

export interface Message {
  readonly offset: number;
  readonly wallMs: number;
  /** null: the message has no key. */
  readonly key: Content | null;
  readonly value: Content | null;
  readonly headers: readonly { readonly name: Content | null; readonly value: Content | null }[];
}

/** A key, a value or a header: text, and bytes that are not text. */
export interface Content {
  readonly parts: readonly (string | { readonly hex: string })[];
  /** Size of the whole content. If `isCut`, `parts` has only its beginning. */
  readonly bytes: number;
  readonly isCut: boolean;
}
