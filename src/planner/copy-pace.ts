/**
 * How fast the copies between the directories of one broker must be.
 *
 * Kafka applies neither retention nor compaction to a replica while it is copied. So all that is written to it
 * meanwhile stays on both disks. The copies of a broker share one throttle, so each may last as long as all together.
 */
import { isNearlyFull, spareBytesOf } from '../base/disk-reserve.ts';
import { bytesText, durationText } from '../base/text/amount-text.ts';
import { type DiskReport, isSameDisk, type LogDirectory } from './broker-space.ts';
import type { WriteRates } from './replica-writes.ts';

const KIB = 1024;
const MIB = 1024 * KIB;
/** What a copy is expected to gain at most in a second, if no throttle holds it back. */
export const DISK_BYTES_PER_SECOND = 100 * MIB;
/** The parts of the time until a disk is full that copies may take: by an advised rate, and when they begin. */
export const ADVISED_PART = 0.5;
export const ACCEPTED_PART = 0.7;
/** The time from the order until the first byte, and from the last byte until the switch. */
const OVERHEAD_MS = 2_000;

export interface Copy {
  /** `topic-partition`. */
  readonly name: string;
  readonly source: LogDirectory;
  readonly target: LogDirectory;
  /** What it still has to write. */
  readonly restBytes: number;
}

/** When the first disk has no space left for what is written to the replicas of some copies. */
export interface Deadline {
  readonly path: string;
  readonly inMs: number;
}

/** The copies of a report that can finish, by `topic-partition`. The others have lost their replica with its disk. */
export function runningCopies({ directories, replicas, futures }: DiskReport): ReadonlyMap<string, Copy> {
  const copies = new Map<string, Copy>();
  for (const [name, future] of futures ?? []) {
    const replica = replicas.get(name);
    const [source, target] = [directories[replica?.directory ?? -1], directories[future.directory]];
    if (replica !== undefined && source !== undefined && target !== undefined && source !== target)
      copies.set(name, { name, source, target, restBytes: Math.max(0, replica.bytes - future.bytes) });
  }
  return copies;
}

export function restOf(copies: readonly Copy[]): number {
  return copies.reduce((sum, { restBytes }) => sum + restBytes, 0);
}

/** The bytes per second that stay on the disk of a directory because of these copies. */
export function growthOn(directory: LogDirectory, copies: readonly Copy[], rateOf: WriteRates): number {
  const touches = ({ source, target }: Copy): boolean => isOn(directory, source) || isOn(directory, target);
  return copies.reduce((sum, copy) => sum + (touches(copy) ? rateOf(copy.name) : 0), 0);
}

/** By directory: the bytes by which it may grow. A source may use all its space, and a target half of its reserve. */
function spaceForGrowth(copies: readonly Copy[], reservePercent: number): ReadonlyMap<LogDirectory, number> {
  const spaces = new Map(copies.map(({ source }) => [source, source.freeBytes]));
  for (const target of new Set(copies.map((copy) => copy.target))) {
    const incoming = restOf(copies.filter((copy) => isOn(target, copy.target)));
    spaces.set(target, Math.max(0, spareBytesOf(target, reservePercent / 2) - incoming));
  }
  return spaces;
}

/** Then the writes need not be known: copies that gain just as much as is written use only half of the space. */
export function hasAmpleSpace(copies: readonly Copy[], reservePercent: number): boolean {
  if (copies.some(({ source }) => isNearlyFull(source, reservePercent))) return false;
  const restBytes = restOf(copies);
  return spaceForGrowth(copies, reservePercent)
    .values()
    .every((bytes) => restBytes <= ADVISED_PART * bytes);
}

/** null: nothing is written to these replicas. */
export function deadlineOf(copies: readonly Copy[], rateOf: WriteRates, reservePercent: number): Deadline | null {
  let first: Deadline | null = null;
  for (const [directory, bytes] of spaceForGrowth(copies, reservePercent)) {
    const growth = growthOn(directory, copies, rateOf);
    const inMs = (1_000 * bytes) / growth;
    if (growth > 0 && (first === null || inMs < first.inMs)) first = { path: directory.path, inMs };
  }
  return first;
}

/** The bytes per second that the copies must gain to end within this time. It is infinite if that is too short. */
export function neededGain(copies: readonly Copy[], withinMs: number): number {
  return withinMs > OVERHEAD_MS ? (1_000 * restOf(copies)) / (withinMs - OVERHEAD_MS) : Number.POSITIVE_INFINITY;
}

/** Whether copies may begin. `throttle`: bytes per second; 0: none. */
export function endsInTime(copies: readonly Copy[], deadline: Deadline | null, throttle: number): boolean {
  const gain = Math.min(throttle === 0 ? Number.POSITIVE_INFINITY : throttle, DISK_BYTES_PER_SECOND);
  return deadline === null || neededGain(copies, ACCEPTED_PART * deadline.inMs) <= gain;
}

/** A planned copy, with the space that it will find. */
export interface Turn {
  readonly copy: Copy;
  readonly deadline: Deadline;
}

/**
 * The copies of replicas that are written to, if all are made one after the other, and each finds the space that those
 * before it have left. Those that add the least to their source come first. `targets`: paths by `topic-partition`.
 */
export function turnsOf(
  report: DiskReport,
  targets: ReadonlyMap<string, string>,
  rateOf: WriteRates,
  reservePercent: number,
): Turn[] {
  const cost = ({ name, restBytes }: Copy): number => rateOf(name) * restBytes;
  const gained = new Map<LogDirectory, number>();
  const later = (directory: LogDirectory): LogDirectory => {
    const bytes = gained.entries().reduce((sum, [other, more]) => sum + (isOn(directory, other) ? more : 0), 0);
    return { ...directory, freeBytes: directory.freeBytes - bytes };
  };
  return plannedCopies(report, targets)
    .sort((a, b) => cost(a) - cost(b))
    .flatMap(({ name, source, target, restBytes }) => {
      const copy = { name, source: later(source), target: later(target), restBytes };
      gained.set(source, (gained.get(source) ?? 0) - restBytes);
      gained.set(target, (gained.get(target) ?? 0) + restBytes);
      const deadline = deadlineOf([copy], rateOf, reservePercent);
      return deadline === null ? [] : { copy, deadline };
    });
}

/** Leaves out the replicas that the broker does not have yet. `targets`: paths by `topic-partition`. */
export function plannedCopies({ directories, replicas }: DiskReport, targets: ReadonlyMap<string, string>): Copy[] {
  return [...targets].flatMap(([name, path]) => {
    const replica = replicas.get(name);
    const [source, target] = [directories[replica?.directory ?? -1], directories.find((one) => one.path === path)];
    if (replica === undefined || source === undefined || target === undefined || source === target) return [];
    return { name, source, target, restBytes: replica.bytes };
  });
}

/** Why a copy may not begin, and the ways out. */
export function tooSlowText(brokerId: number, copy: Copy, deadline: Deadline): string {
  const why = `Kafka pauses retention for a replica while it is copied, so the writes to it would use up the space in ${deadline.path} of broker ${brokerId} in ${durationText(deadline.inMs)}, which is too short to copy ${bytesText(copy.restBytes)}`;
  if (!endsInTime([copy], deadline, 0))
    return `${why} even without a throttle; lower the retention of its topic first, free some space, or move it to another broker`;
  const gain = Math.min(neededGain([copy], ADVISED_PART * deadline.inMs), DISK_BYTES_PER_SECOND);
  const [unit, bytes] = gain > MIB ? ['MiB', MIB] : ['KiB', KIB];
  return `${why} at this rate; use a throttle of at least ${Math.ceil(gain / bytes)}${unit}`;
}

function isOn(disk: LogDirectory, directory: LogDirectory): boolean {
  return disk === directory || isSameDisk(disk, directory);
}
