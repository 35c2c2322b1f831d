/**
 * Damage that appears only when a running node reads its log from disk for a lagging follower. It must be located, and
 * never served.
 */
import { afterAll, expect, it } from 'vitest';
import type { QuorateError } from '../../../src/base/error.ts';
import { common, draft, LogHarness } from './log-harness.ts';
import type { MemoryDisk } from './memory-disk.ts';
import { OPTIONS, STEP, type Stored, type WholeDirectory, wholeDirectory } from './whole-directory.ts';

const whole = wholeDirectory();
const { stored, segments } = whole;
/** One batch at a time, a few, all of a segment. */
const READ_BYTES = [1, 200, 10_000] as const;

let cases = 0;

afterAll(() => {
  process.stdout.write(`corruption on read: ${cases} cases tried\n`);
});

interface Served {
  readonly contents: readonly string[];
  readonly error: QuorateError | null;
}

/** Opens the intact log, damages the disk, and then reads everything. */
function readDamaged(damage: (disk: MemoryDisk) => void, maxBytes: number): Served {
  cases++;
  const disk = whole.disk.clone();
  const { log } = new LogHarness(disk, { ...OPTIONS, tailCacheBytes: 1 });
  damage(disk);
  const contents: string[] = [];
  let error: QuorateError | null = null;
  for (let from = log.startOffset; from < log.endOffset && error === null;) {
    log.read(from, log.endOffset, maxBytes, (result) => {
      if (!Array.isArray(result)) {
        error = result;
        return;
      }
      for (const bytes of result) contents.push(common(bytes));
      from = (stored[contents.length - 1]?.endOffset ?? from) as typeof from;
    });
    disk.pump();
  }
  return { contents, error };
}

/** Checks that everything before `victim` was served, and that the read then failed with file and byte. */
function expectRefused(victim: Stored, what: string, damage: (disk: MemoryDisk) => void): void {
  const before = stored.slice(0, stored.indexOf(victim)).map(({ bytes }) => common(bytes));
  for (const maxBytes of READ_BYTES) {
    const { contents, error } = readDamaged(damage, maxBytes);
    expect(contents, what).toEqual(before.slice(0, contents.length));
    if (maxBytes === 1) expect(contents.length, what).toBeGreaterThanOrEqual(before.length - 1);
    expect(error?.code, what).toBe('CORRUPT');
    expect(error?.message, what).toMatch(/^__cluster_metadata-0\/\d+\.log is corrupt at byte \d+: /);
    expect(error?.message, what).toContain(victim.path);
  }
}

it('serves everything from an undamaged log', () => {
  for (const maxBytes of READ_BYTES) {
    const all = stored.map(({ bytes }) => common(bytes));
    expect(readDamaged(() => {}, maxBytes)).toEqual({ contents: all, error: null });
  }
});

it('detects a flipped bit in every byte of every batch', () => {
  for (const batch of stored) {
    for (let at = 0; at < batch.length; at += STEP) {
      expectRefused(batch, `byte ${at} of the batch before ${batch.endOffset}`, (disk) => {
        const raw = disk.raw(batch.path);
        raw[batch.position + at] = (raw[batch.position + at] ?? 0) ^ (1 << (at % 8));
      });
    }
  }
});

it('detects a zeroed page in every batch', () => {
  for (const batch of stored) {
    expectRefused(batch, `zeros before ${batch.endOffset}`, (disk) => {
      disk.raw(batch.path).fill(0, batch.position, batch.position + 512);
    });
  }
});

it('detects a file that is truncated at any batch', () => {
  for (const batch of stored) {
    for (const kept of [0, 30, batch.length - 1]) {
      expectRefused(batch, `cut ${kept} bytes into the batch before ${batch.endOffset}`, (disk) => {
        disk.put(batch.path, disk.raw(batch.path).slice(0, batch.position + kept));
      });
    }
  }
});

it('detects an older batch in the place of another', () => {
  for (const [index, batch] of stored.entries()) {
    const older = stored[index - 1];
    if (older === undefined) continue;
    expectRefused(batch, `older batch before ${batch.endOffset}`, (disk) => {
      disk.raw(batch.path).set(older.bytes.subarray(0, batch.length), batch.position);
    });
  }
});

it('detects an intact batch from the same position of another log', () => {
  const other = sameShape();
  for (const batch of stored) {
    expectRefused(batch, `foreign batch before ${batch.endOffset}`, (disk) => {
      const foreign = other.raw(batch.path).slice(batch.position, batch.position + batch.length);
      disk.raw(batch.path).set(foreign, batch.position);
    });
  }
});

it('detects two swapped segments', () => {
  const [a = '', b = ''] = segments;
  const [first] = stored;
  if (first === undefined) expect.unreachable('the log is not empty');
  expectRefused(first, 'swapped', (disk) => {
    const [one, two] = [disk.raw(a), disk.raw(b)];
    disk.put(a, two);
    disk.put(b, one);
  });
});

/** Another log, with batches of the same sizes at the same positions. */
function sameShape(): MemoryDisk {
  const { disk }: WholeDirectory = wholeDirectory();
  for (const path of segments) disk.runSync([{ kind: 'remove', path }]);
  for (const name of disk.list('__cluster_metadata-0')) {
    if (name.endsWith('.checkpoint') && !name.startsWith('0'.repeat(20))) {
      disk.runSync([{ kind: 'remove', path: `__cluster_metadata-0/${name}` }]);
    }
  }
  const { log } = new LogHarness(disk, OPTIONS);
  for (const batch of stored) {
    const span = batch.endOffset - log.endOffset;
    log.append(draft(log.endOffset, span, new DataView(batch.bytes.buffer).getUint32(36, true)), 2000, 21);
    log.flush();
    disk.pump();
  }
  return disk;
}
