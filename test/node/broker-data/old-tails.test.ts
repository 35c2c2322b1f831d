import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { OldTails } from '../../../src/node/broker-data/old-tails.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';

const dir = scratchForEachTest();
const DAY_MS = 24 * 3_600_000;
const OLD = '00000000000000000042.orders-0.5f3a9c1e.tail.log';
const NEW = '00000000000000000007.orders-1.full.tail.unsaved';

test('keeps the tails of release 0.9 for the rest of their seven days, across a restart, and no other file goes', async () => {
  for (const name of [OLD, NEW, 'meta.properties']) writeFileSync(join(dir, name), '');
  writeFileSync(join(dir, 'quorate-tails.ages'), `${5 * DAY_MS} ${OLD}\n`);
  const filesAfter = async (days: number): Promise<readonly string[]> => {
    let nowMs = 0;
    const tails = new OldTails(dir, vi.fn(), () => nowMs);
    await tails.tick();
    nowMs = days * DAY_MS;
    await tails.tick();
    return readdirSync(dir).sort();
  };
  expect(await filesAfter(1)).toEqual([NEW, OLD, 'meta.properties', 'quorate-tails.ages']);
  expect(await filesAfter(1)).toEqual([NEW, 'meta.properties', 'quorate-tails.ages']);
  expect(await filesAfter(5)).toEqual(['meta.properties']);
});

test('logs once that a directory cannot be listed', async () => {
  const [log, clock] = [vi.fn(), { ms: 0 }];
  const tails = new OldTails(join(dir, 'missing'), log, () => clock.ms);
  for (clock.ms of [0, 60_000]) await tails.tick();
  expect(log.mock.calls).toEqual([
    ['warn', 'tail-scan-failed', expect.objectContaining({ dir: join(dir, 'missing') })],
  ]);
});
