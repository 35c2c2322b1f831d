/** Tests a failed flush, after which Linux counts the bytes as written and reads them back from its cache. */
import fs, { mkdtempSync, rmSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { DiskLog } from '../../../examples/log-broker/src/log/disk-log.ts';

const disk = { fails: false };
const { fdatasync } = fs;
const DIRECTORY = mkdtempSync(join(tmpdir(), 'disk-log-flush-'));

/** Replaces the flush for all modules, including those that have already imported it. */
function replaceFlush(flush: unknown): void {
  Object.assign(fs, { fdatasync: flush });
  syncBuiltinESMExports();
}

beforeAll(() => {
  replaceFlush((fd: number, done: (error: Error | null) => void): unknown =>
    disk.fails ? setImmediate(done, new Error('EIO')) : fdatasync(fd, done),
  );
});

afterAll(() => {
  replaceFlush(fdatasync);
  rmSync(DIRECTORY, { recursive: true });
});

test('after a failed flush, the next start does not count the unflushed entries as durable', async () => {
  const path = join(DIRECTORY, '0.log');
  const append = (log: DiskLog, text: string): void => log.append([{ key: null, value: Buffer.from(text) }], 1, 1);
  const open = (onFlushed: () => void, onFailed: (error: Error) => void): DiskLog =>
    DiskLog.open({ path, flush: 'always', onFlushed, onFailed });
  const failure = await new Promise<Error>((resolve) => {
    const log = open(() => {
      disk.fails = true;
      append(log, 'never flushed');
    }, resolve);
    append(log, 'flushed');
  });
  expect(failure.message).toBe('EIO');
  disk.fails = false;
  const again = open(
    () => undefined,
    () => undefined,
  );
  expect([again.endOffset, again.cutBytes]).toEqual([1, 0]);
  again.close();
});
