/**
 * Plans moves between the disks of one broker: to even them out, to relieve a nearly full one, or to empty one.
 *
 * Invariants:
 * 1. A replica stays on its broker, and moves at most once. No cordoned directory gets one.
 * 2. All copies to a disk fit above its reserve at once, without the space of replicas that leave it.
 * 3. Evening out never makes the fullest disk fuller. A second plan is empty, unless the first says that it has lacked
 *    space. That also holds while the broker has not deleted the old logs yet.
 * 4. A relief moves only replicas on a nearly full disk, and stops at its goal. Its targets stay below that goal.
 * 5. A plan to empty directories moves all their replicas, or says what is missing.
 */
import { UNEVEN_PERCENT } from '../base/disk-reserve.ts';
import type { DiskReport, Shortage } from './broker-space.ts';
import {
  type DirectoryMove,
  type Disk,
  DiskDraft,
  type DraftDirectory,
  type DraftReplica,
  isClosed,
} from './disk-draft.ts';
import type { Steps } from './draft.ts';
import { GOAL_MARGIN_PERCENT, TARGET_MARGIN_PERCENT } from './plan-relief.ts';

/** Disks are evened out if their fills differ by more than the first, until they differ by at most the second. */
const UNEVEN_GAP = UNEVEN_PERCENT / 100;
const EVEN_GAP = 0.05;
const MOVES_PER_STEP = 200;

export interface EveningOptions {
  readonly reservePercent: number;
  /** Replicas have moved lately. So what is in no replica may soon be deleted, and is no reason to leave a disk. */
  readonly isSettling: boolean;
}

export interface EveningPlan {
  readonly moves: readonly DirectoryMove[];
  /** More could move once the broker has deleted the old logs. */
  readonly lacksSpace: boolean;
}

/** Why the broker can begin no move between its directories; null: it can. */
export function brokerObstacle({ brokerId, hasFailedDirectory }: DiskReport): string | null {
  if (hasFailedDirectory !== true) return null;
  return `broker ${brokerId} has a failed log directory, and Kafka then moves nothing between the others; repair that directory or take it out of log.dirs, and restart the broker`;
}

/** Why the broker can begin no move into this directory; null: it can. */
export function directoryObstacle(report: DiskReport, path: string): string | null {
  const { brokerId, directories } = report;
  const directory = directories.find((each) => each.path === path);
  if (directory !== undefined && isClosed(directory))
    return `${path} of broker ${brokerId} is cordoned; take it out of cordoned.log.dirs, or choose another directory`;
  return brokerObstacle(report) ?? (directory === undefined ? unknownDirectoryText(report, path) : null);
}

export function unknownDirectoryText(
  { brokerId, directories }: { readonly brokerId: number; readonly directories: readonly { readonly path: string }[] },
  path: string,
): string {
  const paths = directories.map((each) => each.path).join(', ');
  return `broker ${brokerId} has no working log directory ${path}; choose one of ${paths}`;
}

/** Whether {@link planEvenDisks} may find moves. The report need not have any replicas. */
export function hasUnevenDisks(report: DiskReport, options: EveningOptions): boolean {
  const { disks } = new DiskDraft({ ...report, replicas: new Map() }, options.reservePercent);
  const minGap = (source: Disk): number => (source.bytesAbove(options.reservePercent) < 0 ? EVEN_GAP : UNEVEN_GAP);
  return pairsOf(disks, options).some(({ source, gap }) => gap > minGap(source));
}

/** The report must have all replicas of the broker, as for the other plans. */
export function* planEvenDisks(report: DiskReport, options: EveningOptions): Steps<EveningPlan> {
  if (!hasUnevenDisks(report, options)) return { moves: [], lacksSpace: false };
  const draft = new DiskDraft(report, options.reservePercent);
  for (let count = 1; ; count++) {
    let lacksSpace = false;
    let next: { readonly replica: DraftReplica; readonly entrance: DraftDirectory } | undefined;
    for (const pair of pairsOf(draft.disks, options)) {
      const { target, entrance } = pair;
      const maxBytes = target.bytesAbove(options.reservePercent);
      const replica = eveningReplica(pair, Math.min(maxBytes, target.spareBytes));
      next = replica && { replica, entrance };
      if (next !== undefined) break;
      lacksSpace ||= eveningReplica(pair, maxBytes) !== undefined;
    }
    if (next === undefined) return { moves: draft.moves, lacksSpace };
    const { replica, entrance } = next;
    draft.move(replica, entrance.disk === replica.origin.disk ? replica.origin : entrance);
    if (count % MOVES_PER_STEP === 0) yield null;
  }
}

interface Pair {
  readonly source: Disk;
  readonly target: Disk;
  readonly entrance: DraftDirectory;
  /** By how much the source is fuller, from 0 to 1. */
  readonly gap: number;
}

/** Those that are not even, the widest gap first. */
function pairsOf(disks: readonly Disk[], { isSettling }: EveningOptions): Pair[] {
  const pairs: Pair[] = [];
  for (const target of disks) {
    const { entrance } = target;
    for (const source of disks) {
      const gap = source.fill - (isSettling ? Math.max(0, source.otherBytes) / source.totalBytes : 0) - target.fill;
      if (entrance !== undefined && gap > EVEN_GAP) pairs.push({ source, target, entrance, gap });
    }
  }
  return pairs.sort((a, b) => b.gap - a.gap);
}

/** Each such move leaves both disks emptier than the source was, so the search ends. */
function eveningReplica({ source, target, gap }: Pair, maxBytes: number): DraftReplica | undefined {
  const evenBytes = gap / (1 / source.totalBytes + 1 / target.totalBytes);
  // A larger replica makes the target the fuller one, which helps only if it stays clearly below the source's fill.
  const usefulBytes = Math.max(evenBytes, (gap - EVEN_GAP) * target.totalBytes);
  const larger = source.smallestAbove(evenBytes);
  const isUseful = larger !== undefined && larger.bytes <= Math.min(usefulBytes, maxBytes);
  return source.largestUpTo(Math.min(evenBytes, maxBytes)) ?? (isUseful ? larger : undefined);
}

/** Takes as few replicas as it can off the nearly full disks. It has the same goals as a relief by other brokers. */
export function* planDiskRelief(report: DiskReport, reservePercent: number): Steps<readonly DirectoryMove[]> {
  const draft = new DiskDraft(report, reservePercent + TARGET_MARGIN_PERCENT);
  const sources = draft.disks.filter((disk) => disk.bytesAbove(reservePercent) < 0);
  const targets = draft.disks.filter((disk) => !sources.includes(disk) && disk.entrance !== undefined);
  for (const source of sources) {
    for (let count = 1; ; count++) {
      const lackingBytes = -source.bytesAbove(reservePercent + GOAL_MARGIN_PERCENT);
      const [target] = targets.sort((a, b) => b.spareBytes - a.spareBytes);
      if (lackingBytes <= 0 || target?.entrance === undefined) break;
      const enough = source.smallestAbove(lackingBytes - 1);
      const fits = enough !== undefined && enough.bytes <= target.spareBytes;
      const replica = fits ? enough : source.largestUpTo(target.spareBytes);
      if (replica === undefined) break;
      draft.move(replica, target.entrance);
      if (count % MOVES_PER_STEP === 0) yield null;
    }
  }
  return draft.moves;
}

export interface EmptyingPlan {
  readonly moves: readonly DirectoryMove[];
  /** The moves are of no use unless this is empty. */
  readonly shortages: readonly Shortage[];
}

/** null: no other directory may get replicas. */
export function* planEmptying(
  report: DiskReport,
  paths: readonly string[],
  reservePercent: number,
): Steps<EmptyingPlan | null> {
  const draft = new DiskDraft(report, reservePercent, paths);
  const sources = new Set(draft.directories.flatMap(({ path, disk }) => (paths.includes(path) ? disk : [])));
  const open = draft.directories.filter(({ isOpen }) => isOpen);
  const elsewhere = open.filter(({ disk }) => !sources.has(disk));
  const targets = elsewhere.length > 0 ? elsewhere : open;
  if (targets.length === 0) return null;
  const leaving = [...sources].flatMap(({ replicas }) => replicas.filter(({ origin }) => paths.includes(origin.path)));
  const used = new Map<Disk, string>();
  for (const [at, replica] of leaving.sort((a, b) => b.bytes - a.bytes).entries()) {
    const target = bestTarget(targets, replica.bytes);
    draft.move(replica, target);
    used.set(target.disk, target.path);
    if ((at + 1) % MOVES_PER_STEP === 0) yield null;
  }
  const shortages = [...used].flatMap(([{ spareBytes }, path]) =>
    spareBytes < 0 ? { brokerId: report.brokerId, path, missingBytes: -spareBytes } : [],
  );
  return { moves: draft.moves, shortages };
}

/** Where it fits, large replicas even out the fills, and small ones the numbers of replicas. */
function bestTarget(targets: readonly DraftDirectory[], bytes: number): DraftDirectory {
  const missing = ({ disk }: DraftDirectory): number => Math.max(0, bytes - disk.spareBytes);
  const fill = ({ disk }: DraftDirectory): number =>
    targets.some((target) => bytes >= target.disk.minUsefulBytes) ? disk.fill + bytes / disk.totalBytes : 0;
  const compare = (a: DraftDirectory, b: DraftDirectory): number =>
    missing(a) - missing(b) || fill(a) - fill(b) || a.replicas - b.replicas;
  return targets.reduce((best, other) => (compare(other, best) < 0 ? other : best));
}
