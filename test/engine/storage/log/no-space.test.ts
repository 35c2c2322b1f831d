/**
 * Disks on which reserved space guarantees nothing: btrfs and ZFS never overwrite, and thin volumes and network file
 * systems run out of space only at the flush. The data of a failed flush is lost.
 */
import { expect, it } from 'vitest';
import { SeededRandom } from '../../../../src/base/random.ts';
import type { DiskError, DiskOp } from '../../../../src/engine/storage/disk.ts';
import type { LogOptions } from '../../../../src/engine/storage/log/log-options.ts';
import { at, common, contentOf, LogHarness, newDisk } from '../log-harness.ts';
import type { MemoryDisk } from '../memory-disk.ts';

const FULL: DiskError = { code: 'NO_SPACE', message: 'full' };
const OPTIONS: LogOptions = {
  segmentBytes: 900,
  preallocateBytes: 300,
  tailCacheBytes: 300,
  indexIntervalBytes: 150,
  recoveryChunkBytes: 128,
};

/** Fails operations of these kinds. A failed write may be partly done. */
function fill(disk: MemoryDisk, kinds: readonly DiskOp['kind'][], part = 0): void {
  disk.fault = (op) => {
    if (!kinds.includes(op.kind)) return null;
    if (op.kind === 'write') {
      const [first = new Uint8Array()] = op.chunks;
      disk.runSync([{ ...op, chunks: [first.subarray(0, Math.floor(part * first.length))] }]);
    }
    if (op.kind === 'flush') disk.forgetUnflushed(op.path);
    return FULL;
  };
}

function written(disk: MemoryDisk, batches: number): { h: LogHarness; content: string[] } {
  const h = new LogHarness(disk, OPTIONS);
  const content = Array.from({ length: batches }, () => common(h.append(2)));
  h.log.flush();
  disk.pump();
  return { h, content };
}

/** Where batches end, by what {@link common} gives of them. */
function endsOf(content: readonly string[]): number[] {
  let end = 0;
  return content.map((batch) => {
    const span = Buffer.from(batch, 'hex').readUInt32LE(16);
    end += span;
    return end;
  });
}

/** What a start finds after power loss. */
function afterPowerLoss(disk: MemoryDisk): string[] {
  const left = disk.crash(null);
  return contentOf(new LogHarness(left, OPTIONS).log, left);
}

it.each(['write', 'flush'] as const)(
  'reports a %s that fails on a full disk, and writes everything once there is space',
  (kind) => {
    const disk = newDisk();
    const { h, content } = written(disk, 3);
    fill(disk, [kind], 0.5);
    content.push(common(h.append()), common(h.append()));
    h.log.flush();
    disk.pump();
    expect(h.noSpace).toBeGreaterThan(0);
    expect([h.errors, h.log.hasSpace, h.log.durableEndOffset]).toEqual([[], false, 6]);
    expect(afterPowerLoss(disk)).toHaveLength(3);

    h.log.retrySpace();
    disk.pump();
    expect([h.log.hasSpace, h.log.durableEndOffset]).toEqual([false, 6]);

    disk.fault = () => null;
    h.log.retrySpace();
    disk.pump();
    expect([h.log.hasSpace, h.log.durableEndOffset]).toEqual([true, 8]);
    expect(afterPowerLoss(disk)).toEqual(content);
  },
);

it('a clean stop with half a batch on disk is not seen as corruption at the next start', () => {
  const disk = newDisk();
  const { h, content } = written(disk, 3);
  fill(disk, ['write'], 0.7);
  h.append();
  let isClosed = false;
  h.log.close(() => {
    isClosed = true;
  });
  disk.pump();
  expect([isClosed, h.errors]).toEqual([true, []]);
  expect(contentOf(new LogHarness(disk, OPTIONS).log, disk)).toEqual(content);
});

it('loses nothing durable when a full disk is mixed with truncations, stops and crashes', () => {
  const kinds: DiskOp['kind'][] = ['write', 'flush', 'preallocate', 'truncate', 'remove', 'flushDirectory'];
  const seen = { refused: 0, closed: 0, crashed: 0, cut: 0 };
  for (let seed = 0; seed < 200; seed++) {
    const random = new SeededRandom(seed, 'no space');
    let disk = newDisk();
    let { h, content } = written(disk, 2);
    let ends = [2, 4];
    let generation = 0;
    for (let step = 0; step < 30; step++) {
      switch (random.nextInt(8)) {
        case 0:
          fill(disk, [kinds[random.nextInt(kinds.length)] ?? 'write'], random.nextInt(10) / 10);
          break;
        case 1:
          disk.fault = () => null;
          break;
        case 2:
          h.log.retrySpace();
          break;
        case 3: {
          const keep = 1 + random.nextInt(ends.length);
          if (keep === ends.length) break;
          seen.cut++;
          content = content.slice(0, keep);
          ends = ends.slice(0, keep);
          h.log.truncate(at(ends.at(-1) ?? 0), ++generation);
          break;
        }
        case 4:
          if (random.nextInt(4) > 0) break;
          if (random.nextInt(2) === 0) {
            seen.crashed++;
            disk = disk.crash(random);
          } else {
            seen.closed++;
            h.log.close(() => {});
            disk.pump();
          }
          disk.fault = () => null;
          expect(h.errors).toEqual([]);
          {
            const durable = h.log.durableEndOffset;
            h = new LogHarness(disk, OPTIONS);
            expect(h.log.endOffset).toBeGreaterThanOrEqual(Math.min(durable, ends.at(-1) ?? 0));
          }
          generation = 0;
          // More than the durable part may survive, and a truncation that was not durable is undone.
          content = contentOf(h.log, disk);
          ends = endsOf(content);
          break;
        default:
          content.push(common(h.append(1 + random.nextInt(6), 1)));
          ends.push(h.log.endOffset);
          h.log.flush();
      }
      for (let i = random.nextInt(8); i > 0; i--) disk.pumpOne();
      seen.refused += h.noSpace;
    }
    disk.fault = () => null;
    for (let i = 0; i < 3; i++) {
      h.log.retrySpace();
      h.log.flush();
      disk.pump();
    }
    expect(h.errors, `seed ${seed}`).toEqual([]);
    expect([h.log.hasSpace, h.log.durableEndOffset], `seed ${seed}`).toEqual([true, h.log.endOffset]);
    expect(afterPowerLoss(disk), `seed ${seed}`).toEqual(content);
  }
  for (const [what, count] of Object.entries(seen)) expect(count, what).toBeGreaterThan(20);
});
