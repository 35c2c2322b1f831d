/** Tests damaged log files: a torn tail is repaired, and anything else is rejected. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { LogError } from '../../../examples/log-broker/src/core/log-error.ts';
import { DiskLog } from '../../../examples/log-broker/src/log/disk-log.ts';
import { decodeEntries, encodeEntry } from '../../../examples/log-broker/src/log/entry.ts';
import { scratchForAllTests } from '../../fixtures/scratch.ts';

const DIRECTORY = scratchForAllTests();
const PATH = join(DIRECTORY, '0.log');

function entry(offset: number, leaderEpoch: number, text: string, key: string | null = null): Buffer {
  return encodeEntry({
    offset,
    leaderEpoch,
    timestampMs: 1_700_000_000_000 + offset,
    key: key === null ? null : Buffer.from(key),
    value: Buffer.from(text),
  });
}

const ENTRIES = [entry(0, 1, 'first'), entry(1, 1, 'second', 'key'), entry(2, 2, ''), entry(3, 2, 'last one')];
const WHOLE = Buffer.concat(ENTRIES);
/** Where each entry begins, and where the last one ends. */
const STARTS = [0, ...ENTRIES.map((_, index) => Buffer.concat(ENTRIES.slice(0, index + 1)).length)];

/** Opens a file with these bytes. Returns its end offset and the truncated bytes, or the error. */
function openBytes(bytes: Uint8Array): { readonly endOffset: number; readonly cutBytes: number } | LogError {
  writeFileSync(PATH, bytes);
  try {
    const log = DiskLog.open({ path: PATH, flush: 'always', onFlushed: () => undefined, onFailed: () => undefined });
    const { endOffset, cutBytes } = log;
    expect(decodeEntries(log.read(0, endOffset, 10_000))).toHaveLength(endOffset);
    log.append([{ key: null, value: Buffer.from('next') }], 9, 0);
    expect(decodeEntries(log.read(endOffset, endOffset + 1, 10_000))[0]?.value.toString()).toBe('next');
    log.close();
    return { endOffset, cutBytes };
  } catch (thrown) {
    if (thrown instanceof LogError) return thrown;
    throw thrown;
  }
}

function refusalOf(bytes: Uint8Array): LogError {
  const opened = openBytes(bytes);
  if (!(opened instanceof LogError)) throw new Error(`the file was opened, end offset ${opened.endOffset}`);
  expect(Buffer.compare(readFileSync(PATH), bytes), 'the file is left as it is').toBe(0);
  return opened;
}

test('keeps complete entries and truncates the torn one, wherever the file ends', () => {
  for (let size = 0; size <= WHOLE.length; size++) {
    const endOffset = STARTS.filter((start) => start > 0 && start <= size).length;
    expect(openBytes(WHOLE.subarray(0, size)), `${size} bytes`).toEqual({
      endOffset,
      cutBytes: size - (STARTS[endOffset] ?? 0),
    });
  }
});

test('rejects a flipped bit before the last entry, names the file and byte, and changes nothing', () => {
  for (const index of [0, 1, 2]) {
    const start = STARTS[index] ?? 0;
    for (let at = start; at < (STARTS[index + 1] ?? 0); at++) {
      for (const bit of [0, 3, 7]) {
        const bytes = Buffer.from(WHOLE);
        bytes[at] = (bytes[at] ?? 0) ^ (1 << bit);
        const { code, message } = refusalOf(bytes);
        expect(code).toBe('CORRUPT');
        expect(message).toContain(`${PATH} is damaged at byte ${start}, where offset ${index} should be`);
      }
    }
  }
});

test('treats a flipped bit in the last entry as a torn write, and truncates it', () => {
  const start = STARTS[3] ?? 0;
  for (let at = start; at < WHOLE.length; at++) {
    const bytes = Buffer.from(WHOLE);
    bytes[at] = (bytes[at] ?? 0) ^ 1;
    expect(openBytes(bytes), `byte ${at}`).toEqual({ endOffset: 3, cutBytes: WHOLE.length - start });
  }
});

test('truncates zeros after the last entry', () => {
  for (const count of [1, 3, 4, 31, 32, 33, 100_000]) {
    expect(openBytes(Buffer.concat([WHOLE, Buffer.alloc(count)]))).toEqual({ endOffset: 4, cutBytes: count });
  }
});

test('rejects zeros in the middle of the log', () => {
  const bytes = Buffer.from(WHOLE);
  bytes.fill(0, STARTS[1], STARTS[2]);
  expect(refusalOf(bytes).message).toContain(`damaged at byte ${STARTS[1]}`);
});

test('rejects a log with a missing entry', () => {
  const bytes = Buffer.concat([...ENTRIES.slice(0, 2), ...ENTRIES.slice(3)]);
  const { message } = refusalOf(bytes);
  expect(message).toContain(`damaged at byte ${STARTS[2]}, where offset 2 should be`);
  expect(message).toContain(`(offset 3) follows at byte ${STARTS[2]}`);
});

test('rejects a log whose epoch decreases', () => {
  expect(refusalOf(Buffer.concat([...ENTRIES, entry(4, 1, 'old')])).code).toBe('CORRUPT');
});

test('rejects a large corrupt entry even if the next valid entry is far away', () => {
  const large = entry(0, 1, 'x'.repeat(9 * 1024 * 1024));
  large[100] = 0;
  expect(refusalOf(Buffer.concat([large, entry(1, 1, 'kept')])).message).toContain('(offset 1) follows at byte');
});
