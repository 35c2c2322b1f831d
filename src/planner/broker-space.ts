/**
 * The free space of one broker, and the copies that are booked on it.
 *
 * A Kafka broker puts a new replica into the log directory that has the fewest replicas, however full that is. So the
 * space of the other directories does not help.
 *
 * Invariants:
 * 1. A copy fits only if its disk keeps the reserve after this copy and all booked ones.
 * 2. Directories on one disk share its space.
 * 3. Of several directories with the fewest replicas, the fullest counts.
 * 4. A replica that leaves frees nothing, because its files are deleted only some time after its move has ended.
 */

import { must } from '../base/assert.ts';
import { DISK_RESERVE, spareBytesOf } from '../base/disk-reserve.ts';
import { bytesText } from '../base/text/amount-text.ts';

/** A log directory that has not failed. */
export interface LogDirectory {
  readonly path: string;
  /** The size of its disk. */
  readonly totalBytes: number;
  readonly freeBytes: number;
  readonly replicas: number;
  /** The size of these replicas. */
  readonly bytes: number;
  /** The broker says that it gets no new replicas. */
  readonly isCordoned: boolean;
  /** The broker's configs cordon it, but the broker does not enforce that. No plan may choose it. */
  readonly isCordonIgnored?: true;
  /** How log.dirs spells it, which is how a cordon must. Left out: like `path`, or that is not known. */
  readonly configuredAs?: string;
}

export interface StoredReplica {
  readonly bytes: number;
  /** An index of the report's directories. */
  readonly directory: number;
}

/** What a broker says about its disks. */
export interface DiskReport {
  readonly brokerId: number;
  /** At least one. */
  readonly directories: readonly LogDirectory[];
  /** By `topic-partition`. */
  readonly replicas: ReadonlyMap<string, StoredReplica>;
  /** The copies that are on their way from another directory, by `topic-partition`. Absent: there are none. */
  readonly futures?: ReadonlyMap<string, StoredReplica>;
  /** A broker with a failed directory begins no move between its other ones. */
  readonly hasFailedDirectory?: true;
}

/** Asks a broker to have its replica in this directory. If the replica is there, that stops a copy to another one. */
export interface DirectoryOrder {
  readonly topic: string;
  readonly partition: number;
  readonly path: string;
}

/** A report from after some orders. */
export interface OrdersReport extends DiskReport {
  /** Kafka's name of the error for each order that the broker has rejected, by `topic-partition`. */
  readonly rejections?: ReadonlyMap<string, string>;
}

/** The same without its replicas, which is much cheaper to ask for. */
export interface DiskTotals {
  /** At least one. */
  readonly directories: readonly Omit<LogDirectory, 'replicas' | 'bytes' | 'isCordonIgnored' | 'configuredAs'>[];
  readonly hasFailedDirectory: boolean;
}

export interface Shortage {
  readonly brokerId: number;
  readonly path: string;
  readonly missingBytes: number;
}

export interface Booking {
  readonly directory: Directory;
  readonly bytes: number;
  /** Whether the directory gets another replica. */
  readonly isNew: boolean;
}

interface Directory {
  readonly path: string;
  readonly disk: { spareBytes: number };
  replicas: number;
}

/** The broker measures its directories one after the other, while it writes. */
const MAX_DRIFT_BYTES = 16 * 1024 * 1024;
const MAX_DRIFT_PART = 0.001;
const MAX_NAMED_SHORTAGES = 5;

export class BrokerSpace {
  readonly #report: DiskReport;
  readonly #directories: Directory[] = [];
  /** The directories that get new replicas. */
  readonly #open: readonly Directory[];
  /** What the fullest disk would have to spare if it got all booked copies. */
  #leastSpareBytes: number;

  /** `reservePercent`: the part of each disk that stays free. */
  constructor(report: DiskReport, reservePercent: number) {
    this.#report = report;
    for (const directory of report.directories) {
      const { path, replicas } = directory;
      const sibling = this.#directories.find((_, at) => isSameDisk(report.directories[at] as LogDirectory, directory));
      const disk = sibling?.disk ?? { spareBytes: spareBytesOf(directory, reservePercent) };
      this.#directories.push({ path, disk, replicas });
    }
    const open = this.#directories.filter((_, at) => report.directories[at]?.isCordoned === false);
    this.#open = open.length > 0 ? open : this.#directories;
    this.#leastSpareBytes = Math.min(...report.directories.map((each) => spareBytesOf(each, reservePercent)));
  }

  /** The size of the largest new replica that fits. May be negative. */
  get spareBytes(): number {
    return this.#nextDirectory().disk.spareBytes;
  }

  /** Whether a new replica of this size fits. */
  fits(bytes: number): boolean {
    return bytes <= this.spareBytes;
  }

  /** Whether it may matter for a copy of this size which directories get it and the booked ones. */
  dependsOnDirectory(bytes: number): boolean {
    return this.#directories.length > 1 && bytes > this.#leastSpareBytes;
  }

  /** What is missing for a copy, or null. With `name`, what the broker has of that partition already counts. */
  shortageFor(bytes: number, name: string | null = null): Shortage | null {
    const { directory, bytes: needed } = this.#bookingFor(bytes, name);
    const missingBytes = needed - directory.disk.spareBytes;
    return missingBytes > 0 ? { brokerId: this.#report.brokerId, path: directory.path, missingBytes } : null;
  }

  /** What is missing for this many more bytes in a directory of the report, or null. */
  shortageIn(path: string, bytes: number): Shortage | null {
    const missingBytes = bytes - this.#directoryAt(path).disk.spareBytes;
    return missingBytes > 0 ? { brokerId: this.#report.brokerId, path, missingBytes } : null;
  }

  /** Books a copy, also if it does not fit. */
  book(bytes: number, name: string | null = null): Booking {
    return this.#enter(this.#bookingFor(bytes, name));
  }

  /** Books a copy into a directory of the report. `fromPath`: the one that then has a replica less. */
  bookIn(path: string, bytes: number, fromPath: string | null = null): Booking {
    const source = this.#directories.find((each) => each.path === fromPath);
    if (source !== undefined) source.replicas--;
    return this.#enter({ directory: this.#directoryAt(path), bytes, isNew: true });
  }

  #directoryAt(path: string): Directory {
    const directory = this.#directories.find((each) => each.path === path);
    return must(directory, 'a copy is booked in a directory that its broker has not reported');
  }

  #enter(booking: Booking): Booking {
    booking.directory.disk.spareBytes -= booking.bytes;
    this.#leastSpareBytes -= booking.bytes;
    if (booking.isNew) booking.directory.replicas++;
    return booking;
  }

  release({ directory, bytes, isNew }: Booking): void {
    directory.disk.spareBytes += bytes;
    this.#leastSpareBytes += bytes;
    if (isNew) directory.replicas--;
  }

  /** What is missing on the disks of these bookings. */
  shortagesOf(bookings: Iterable<Booking>): Shortage[] {
    const paths = new Map<Directory['disk'], string>();
    for (const { directory } of bookings) if (directory.disk.spareBytes < 0) paths.set(directory.disk, directory.path);
    const { brokerId } = this.#report;
    return [...paths].map(([{ spareBytes }, path]) => ({ brokerId, path, missingBytes: -spareBytes }));
  }

  #bookingFor(bytes: number, name: string | null): Booking {
    const stored = name === null ? undefined : this.#report.replicas.get(name);
    if (stored === undefined) return { directory: this.#nextDirectory(), bytes, isNew: true };
    const directory = this.#directories[stored.directory] as Directory;
    return { directory, bytes: Math.max(0, bytes - stored.bytes), isNew: false };
  }

  #nextDirectory(): Directory {
    let next = this.#open[0] as Directory;
    for (const other of this.#open)
      if ((other.replicas - next.replicas || other.disk.spareBytes - next.disk.spareBytes) < 0) next = other;
    return next;
  }
}

/**
 * Brokers do not name their disks. Two directories are on one if they report the same size and free space, and the used
 * space can hold the replicas of both. Two empty ones look the same either way, and count as two disks.
 */
export function isSameDisk(a: LogDirectory, b: LogDirectory): boolean {
  const drift = Math.min(MAX_DRIFT_BYTES, MAX_DRIFT_PART * a.totalBytes);
  if (a.totalBytes !== b.totalBytes || Math.abs(a.freeBytes - b.freeBytes) > drift) return false;
  const bytes = a.bytes + b.bytes;
  return bytes > drift && bytes <= a.totalBytes - a.freeBytes + drift;
}

/** The size of a partition: that of its largest replica in these reports; null: none has it. */
export function sizeIn(reports: Iterable<DiskReport | undefined>, name: string): number | null {
  let size: number | null = null;
  for (const report of reports) {
    const stored = report?.replicas.get(name);
    if (stored !== undefined) size = Math.max(size ?? 0, stored.bytes);
  }
  return size;
}

/** {@link sizeIn} for all partitions, in one pass. */
export function sizesIn(reports: readonly DiskReport[]): ReadonlyMap<string, number> {
  const sizes = new Map<string, number>();
  for (const { replicas } of reports)
    for (const [name, { bytes }] of replicas) if (bytes > (sizes.get(name) ?? -1)) sizes.set(name, bytes);
  return sizes;
}

/** Names the brokers, the missing bytes, and the ways out. */
export function shortageText(shortages: readonly Shortage[], reservePercent: number): string {
  const named = shortages
    .slice(0, MAX_NAMED_SHORTAGES)
    .map(({ brokerId, path, missingBytes }) => `broker ${brokerId} lacks ${bytesText(missingBytes)} in ${path}`);
  const more = shortages.length > named.length ? ` and ${shortages.length - named.length} more disks are too full` : '';
  const reserve = reservePercent === 0 ? '' : `, or lower the reserve of ${reservePercent}% (${DISK_RESERVE})`;
  return `${named.join(', ')}${more}; free some space, or add a disk or a broker${reserve}`;
}
