/** Decides which kept topics must go, so that they never cost a live topic its space. */
import { type DiskSize, spareBytesOf } from '../../../base/disk-reserve.ts';
import { compareDeletions } from '../../../schema/commands/reports/kept-reports.ts';
import type { LinkedLog, Manifest } from './kept-files.ts';

/** Kept files go when a disk has less free space above its reserve than the larger of these. */
const MARGIN = { share: 0.1, bytes: 256 * 1024 * 1024 };

/** How much a disk lacks for keeping anything; 0 or less: nothing. */
export function missingBytesOf(disk: DiskSize, reservePercent: number): number {
  return Math.max(MARGIN.bytes, MARGIN.share * disk.totalBytes) - spareBytesOf(disk, reservePercent);
}

/** The oldest topics whose files in `dir` would free enough, or all that have files there. */
export function topicsToRelease(
  manifests: readonly Manifest[],
  dir: string,
  disk: DiskSize,
  reservePercent: number,
): readonly Manifest[] {
  let missingBytes = missingBytesOf(disk, reservePercent);
  if (missingBytes <= 0) return [];
  const released: Manifest[] = [];
  for (const manifest of manifests.toSorted((a, b) => compareDeletions(a.topic, b.topic))) {
    const logs = manifest.logs.filter((log) => log.dir === dir);
    if (missingBytes <= 0 || logs.length === 0) continue;
    released.push(manifest);
    missingBytes -= logs.reduce((sum, { bytes }) => sum + bytes, 0);
  }
  return released;
}

/**
 * Whether all that the topic has in `dir` are unfinished copies of its logs on other disks. The topic can then give
 * those up, and stay whole.
 */
export function hasOnlyCopiesIn({ logs }: Manifest, dir: string): boolean {
  const { here = [], elsewhere = [] } = Object.groupBy(logs, (log) => (log.dir === dir ? 'here' : 'elsewhere'));
  const others = Map.groupBy(elsewhere, ({ partition }) => partition);
  // Both have the same batches. So a log that begins no earlier, and has more bytes, ends later.
  const endsLater = (one: LinkedLog, than: LinkedLog): boolean =>
    one.bytes > than.bytes && firstSegmentOf(one) >= firstSegmentOf(than);
  return here.every((log) => others.get(log.partition)?.some((other) => endsLater(other, log)) === true);
}

/** The names of segments have a fixed length, so their order is that of their offsets. */
function firstSegmentOf({ files }: LinkedLog): string {
  return files.filter((name) => name.endsWith('.log')).sort()[0] ?? '';
}
