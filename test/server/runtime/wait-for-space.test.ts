import { expect, test } from 'vitest';
import { QuorateError } from '../../../src/base/error.ts';
import type { NodeLogger } from '../../../src/server/runtime/logger.ts';
import { onceThereIsSpace } from '../../../src/server/runtime/wait-for-space.ts';

const FULL = new QuorateError('NO_SPACE', 'write node/log: ENOSPC');

function logger(): { readonly events: string[] } & NodeLogger {
  const events: string[] = [];
  return { events, log: (_level, event) => events.push(event), setEpochSource: () => {} };
}

test('startup on a full disk logs that it waits, and gives up when interrupted', async () => {
  const log = logger();
  const interrupted = new AbortController();
  let attempts = 0;
  const start = onceThereIsSpace(
    () => {
      attempts++;
      throw FULL;
    },
    log,
    interrupted.signal,
  );
  interrupted.abort();
  await expect(start).rejects.toMatchObject({ code: 'SHUTTING_DOWN' });
  expect([attempts, log.events]).toEqual([1, ['no-space']]);
});

test('startup fails at once on any other error', async () => {
  const corrupt = (): never => {
    throw new QuorateError('CORRUPT', 'bad bytes');
  };
  await expect(onceThereIsSpace(corrupt, logger())).rejects.toMatchObject({ code: 'CORRUPT' });
});
