import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { BatchWriter } from '../../../src/net/kafka/log/batch.ts';
import { recordWriter } from '../../../src/net/kafka/wire/records.ts';
import { readOwnConfigs } from '../../../src/node/disks/own-configs.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';

const dir = scratchForEachTest();
const MIB = 1024 * 1024;

function batchOf(name: string, value: string, paddingBytes = 0): Uint8Array {
  const batch = new BatchWriter({ baseOffset: 0, epoch: 1, appendTimeMs: 1, control: false });
  const add = (config: { name: string; value: string }): void =>
    batch.add((writer) => recordWriter('ConfigRecord', 0)(writer, { resourceType: 4, resourceName: '1', ...config }));
  for (let bytes = 0; bytes < paddingBytes; bytes += 10_000) add({ name: 'other', value: 'x'.repeat(10_000) });
  add({ name, value });
  return batch.finish();
}

async function latestIn(...parts: readonly Uint8Array[]): Promise<readonly (string | null)[]> {
  mkdirSync(join(dir, '__cluster_metadata-0'), { recursive: true });
  writeFileSync(join(dir, '__cluster_metadata-0', '00000000000000000000.log'), Buffer.concat(parts));
  return (await readOwnConfigs(dir, 1)).latest.map(({ value }) => value);
}

test('finds a config in a batch that spans two chunks, and in one that is larger than a chunk', async () => {
  const spanning = batchOf('cordoned.log.dirs', '/b', 0.7 * MIB);
  const large = batchOf('log.retention.ms', '7', 2.5 * MIB);
  const last = batchOf('log.cleanup.policy', 'compact');
  expect(await latestIn(batchOf('other', '', 0.7 * MIB), spanning, large, last)).toEqual(['/b', '7', 'compact']);
});

test('ignores an incomplete or damaged end, and zeros', async () => {
  const [whole, later] = [batchOf('cordoned.log.dirs', '/b'), batchOf('cordoned.log.dirs', '/c')];
  for (const end of [later.subarray(0, 5), later.subarray(0, -1), later.with(-1, 9), new Uint8Array(100)])
    expect(await latestIn(whole, end)).toEqual(['/b']);
});
