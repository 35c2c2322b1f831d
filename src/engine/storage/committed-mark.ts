/**
 * The file in which a node notes how much of its log is committed. The mark may be too low, but is never too high. So
 * a log that ends below it has lost records, and a leader that contradicts the log below it has lost them.
 *
 * Invariants:
 * 1. The mark names only records that are committed, and durable in this directory.
 * 2. The file is created durably. After that it is overwritten without a flush, so that it costs commits nothing.
 * 3. A file that cannot be understood still proves that a record was committed.
 */
import { crc32c } from '../../base/crc32c.ts';
import { type Offset, offset } from '../../base/ids.ts';
import { replaceFileOps } from './atomic-file.ts';
import type { DiskOp, DiskReader } from './disk.ts';
import { COMMITTED_MARK } from './layout.ts';

const DIGITS = 20;

/** 0: there is no file. */
export function readCommittedMark(disk: DiskReader): Offset {
  if (disk.size(COMMITTED_MARK) === null) return offset(0);
  const text = new TextDecoder().decode(disk.readSync(COMMITTED_MARK, 0, lineOf(0).length));
  const mark = Number(text.slice(0, DIGITS));
  return offset(Number.isSafeInteger(mark) && text === lineOf(mark) ? mark : 1);
}

export function createMarkOps(mark: number): DiskOp[] {
  return replaceFileOps(COMMITTED_MARK, lineOf(mark));
}

export function raiseMarkOps(mark: number): DiskOp[] {
  return [{ kind: 'write', path: COMMITTED_MARK, position: 0, chunks: [new TextEncoder().encode(lineOf(mark))] }];
}

/** What a log that ends here has lost; null: nothing. */
export function shortLogProblem(mark: number, logEndOffset: number): string | null {
  if (logEndOffset >= mark) return null;
  return `the log ends at offset ${logEndOffset}, but had committed records up to offset ${mark}: its files were removed or truncated`;
}

function lineOf(mark: number): string {
  const digits = String(mark).padStart(DIGITS, '0');
  return `${digits} ${crc32c(new TextEncoder().encode(digits)).toString(16).padStart(8, '0')}\n`;
}
