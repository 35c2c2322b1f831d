/** Tests the contents and the size of files for `partitions elect --path-to-json-file`. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { processorMs } from '../fixtures/processor-time.ts';
import { scratchForEachTest } from '../fixtures/scratch.ts';
import { runOn } from './fake-admin.ts';
import { madeUpCluster } from './made-up-cluster.ts';
import type { Outcome } from './run-in-process.ts';

const dir = scratchForEachTest();

function elect(partitions: readonly object[]): Promise<Outcome> {
  const file = join(dir, 'partitions.json');
  writeFileSync(file, JSON.stringify({ partitions }));
  return runOn(madeUpCluster(), 'partitions elect --type preferred --path-to-json-file', file);
}

test('rejects a partition that is listed twice as a usage error', async () => {
  const one = { topic: 't', partition: 0 };
  const twice = await elect([one, { topic: 't', partition: 1 }, one]);
  expect(twice).toMatchObject({ exitCode: 2, err: expect.stringContaining('names partition t-0 twice') });
});

test('quickly reads a file with as many partitions as fit into one message', async () => {
  const begunMs = processorMs();
  const many = Array.from({ length: 200_000 }, (_, partition) => ({ topic: 'a-topic', partition }));
  expect((await elect(many)).exitCode).toBe(0);
  expect(processorMs() - begunMs).toBeLessThan(20_000);
});
