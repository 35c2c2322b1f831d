import { expect, test } from 'vitest';
import type { MetadataLog } from '../../../src/engine/storage/log/log.ts';
import { readBatchHeader } from '../../../src/schema/bytes/batch.ts';
import { BackwardReader } from '../../../src/server/console/backward-reader.ts';
import { common, contentOf, LogHarness, newDisk, SMALL } from '../../engine/storage/log-harness.ts';

/** A log of small segments, most of it no longer in memory, whose disk answers at once. */
function filled(batches: number): {
  readonly log: Pick<MetadataLog, 'read' | 'startOffset' | 'endOffset'>;
  readonly content: string[];
} {
  const disk = newDisk();
  const harness = new LogHarness(disk, SMALL);
  const { log } = harness;
  for (let i = 0; i < batches; i++) {
    harness.append(1 + (i % 5) * 3);
    log.flush();
    disk.pump();
  }
  const read: MetadataLog['read'] = (from, end, maxBytes, done) => {
    log.read(from, end, maxBytes, done);
    disk.pump();
  };
  return { log: { read, startOffset: log.startOffset, endOffset: log.endOffset }, content: contentOf(log, disk) };
}

test('reads every batch of a multi-segment log once, newest first', async () => {
  const { log, content } = filled(200);
  const reader = new BackwardReader(log);
  const found: string[] = [];
  for (let end: number = log.endOffset; end > log.startOffset;) {
    const batches = await reader.before(end);
    found.unshift(...batches.map(common));
    end = readBatchHeader(batches[0] as Uint8Array).baseOffset;
  }
  expect(found).toEqual(content);
});

test('finds the end of the batch that contains an offset', async () => {
  const { log } = filled(3);
  // Batches of 1, 4 and 7 records.
  const reader = new BackwardReader(log);
  expect([await reader.endOfBatch(0), await reader.endOfBatch(3), await reader.endOfBatch(11)]).toEqual([1, 5, 12]);
  await expect(reader.before(3)).rejects.toMatchObject({ code: 'POSITION_OUT_OF_RANGE' });
});
