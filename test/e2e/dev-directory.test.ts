import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchForEachTest } from '../fixtures/scratch.ts';
import { quorate } from './cluster.ts';
import { run } from './program.ts';

const dir = scratchForEachTest();
const CLUSTER_ID = 'jf03KrroTEGCUQEzQy2NYA';

test('quorate dev names the cluster of a directory that was formatted by hand, and writes nothing', async () => {
  const [data, file] = [join(dir, 'data'), join(dir, 'own.yaml')];
  const controller = { id: 1, dir: join(data, 'controller-1'), listeners: { QUORATE: '127.0.0.1:19091' } };
  writeFileSync(file, JSON.stringify({ controllers: [controller] }));
  await quorate('storage', 'format', '-t', CLUSTER_ID, '-c', file);
  const { stderr } = await run(['dev', '--dir', data]);
  expect(stderr).toContain(
    `belongs to the cluster ${CLUSTER_ID}, which \`quorate dev\` has not created. Remove ${data}`,
  );
  expect(existsSync(join(data, 'cluster.yaml'))).toBe(false);
});
