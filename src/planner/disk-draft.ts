/** The disks of one broker while a plan moves replicas between them. Directories on one disk count as one. */
import { spareBytesOf } from '../base/disk-reserve.ts';
import { type DiskReport, isSameDisk, type LogDirectory } from './broker-space.ts';

/** A replica below this part of its disk is not worth a move for the sake of space. This also limits the moves. */
const MIN_USEFUL_PART = 0.00001;

export interface DirectoryMove {
  readonly brokerId: number;
  /** `topic-partition`. */
  readonly name: string;
  readonly bytes: number;
  readonly fromPath: string;
  readonly toPath: string;
}

export interface DraftDirectory {
  readonly path: string;
  readonly disk: Disk;
  /** Whether it may get replicas. */
  readonly isOpen: boolean;
  replicas: number;
}

export interface DraftReplica {
  readonly name: string;
  readonly bytes: number;
  readonly origin: DraftDirectory;
  directory: DraftDirectory;
}

export class Disk {
  readonly totalBytes: number;
  readonly directories: DraftDirectory[] = [];
  /** The smallest first. */
  readonly replicas: DraftReplica[] = [];
  /** When the plan is carried out, and the broker has deleted the old logs. */
  usedBytes: number;
  /** What is in no replica. */
  otherBytes: number;
  /** What copies may still use. A replica that leaves frees nothing, because its files are deleted only later. */
  spareBytes: number;

  constructor(directory: LogDirectory, reservePercent: number) {
    this.totalBytes = directory.totalBytes;
    this.usedBytes = directory.totalBytes - directory.freeBytes;
    this.otherBytes = this.usedBytes;
    this.spareBytes = spareBytesOf(directory, reservePercent);
  }

  /** From 0 to 1. */
  get fill(): number {
    return this.usedBytes / this.totalBytes;
  }

  get minUsefulBytes(): number {
    return MIN_USEFUL_PART * this.totalBytes;
  }

  /** The directory for the next replica; undefined: it takes none. */
  get entrance(): DraftDirectory | undefined {
    return this.directories.filter(({ isOpen }) => isOpen).sort((a, b) => a.replicas - b.replicas)[0];
  }

  /** The bytes above a reserve, by {@link usedBytes}. May be negative. */
  bytesAbove(reservePercent: number): number {
    return spareBytesOf({ totalBytes: this.totalBytes, freeBytes: this.totalBytes - this.usedBytes }, reservePercent);
  }

  /** The largest useful replica with at most this many bytes. */
  largestUpTo(bytes: number): DraftReplica | undefined {
    const replica = this.replicas[this.countUpTo(bytes) - 1];
    return replica !== undefined && replica.bytes >= this.minUsefulBytes ? replica : undefined;
  }

  /** The smallest useful replica with more than this many bytes. */
  smallestAbove(bytes: number): DraftReplica | undefined {
    return this.replicas[this.countUpTo(Math.max(bytes, this.minUsefulBytes))];
  }

  countUpTo(bytes: number): number {
    let low = 0;
    let high = this.replicas.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.replicas[middle] as DraftReplica).bytes <= bytes) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

export class DiskDraft {
  readonly disks: Disk[] = [];
  /** In the order of the report. */
  readonly directories: DraftDirectory[] = [];
  readonly #brokerId: number;
  readonly #moved = new Set<DraftReplica>();

  /** `closedPaths`: directories that get no replicas, besides the cordoned ones. */
  constructor(report: DiskReport, reservePercent: number, closedPaths: readonly string[] = []) {
    this.#brokerId = report.brokerId;
    const diskAt = new Map<number, Disk>();
    for (const [at, reported] of report.directories.entries()) {
      const { path, replicas, bytes } = reported;
      const first = firstOfDisk(report.directories, at);
      const disk = diskAt.get(first) ?? new Disk(reported, reservePercent);
      if (!diskAt.has(first)) this.disks.push(disk);
      diskAt.set(first, disk);
      const directory = { path, disk, replicas, isOpen: !isClosed(reported) && !closedPaths.includes(path) };
      disk.otherBytes -= bytes;
      disk.directories.push(directory);
      this.directories.push(directory);
    }
    for (const [name, { bytes, directory: at }] of report.replicas) {
      const directory = this.directories[at] as DraftDirectory;
      directory.disk.replicas.push({ name, bytes, origin: directory, directory });
    }
    for (const { replicas } of this.disks) replicas.sort((a, b) => a.bytes - b.bytes);
  }

  /** One for each replica that ends in another directory than it began in. */
  get moves(): DirectoryMove[] {
    return [...this.#moved].map(({ name, bytes, origin, directory }) => ({
      brokerId: this.#brokerId,
      name,
      bytes,
      fromPath: origin.path,
      toPath: directory.path,
    }));
  }

  /** Also if it does not fit. A replica that has moved may move again, and is then copied only once. */
  move(replica: DraftReplica, to: DraftDirectory): void {
    const { bytes, origin, directory: from } = replica;
    from.disk.replicas.splice(from.disk.replicas.lastIndexOf(replica, from.disk.countUpTo(bytes) - 1), 1);
    to.disk.replicas.splice(to.disk.countUpTo(bytes), 0, replica);
    from.disk.usedBytes -= bytes;
    to.disk.usedBytes += bytes;
    from.replicas--;
    to.replicas++;
    replica.directory = to;
    if (from !== origin) from.disk.spareBytes += bytes;
    if (to !== origin) to.disk.spareBytes -= bytes;
    if (to === origin) this.#moved.delete(replica);
    else this.#moved.add(replica);
  }
}

/** Whether a cordon keeps plans from choosing it, also one that the broker does not enforce. */
export function isClosed({ isCordoned, isCordonIgnored }: LogDirectory): boolean {
  return isCordoned || isCordonIgnored === true;
}

/** Names the disk of a directory by an index. Two empty directories are known to share it only through a third. */
function firstOfDisk(directories: readonly LogDirectory[], at: number): number {
  const own = directories[at] as LogDirectory;
  const sibling = directories.find((other) => other !== own && isSameDisk(other, own));
  const isNear = (other: LogDirectory): boolean =>
    other === own || (sibling !== undefined && (other === sibling || isSameDisk(other, sibling)));
  return directories.findIndex((other) => isNear(other) || isSameDisk(other, own));
}
