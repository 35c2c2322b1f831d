/** Writes the dirty pages of the brokers' logs at intervals. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { pause } from '../../e2e/until.ts';
import { NODE_IDS } from '../addresses.ts';
import type { Machines } from '../machines.ts';

const run = promisify(execFile);

/** The disks take turns. Like Linux, this only starts the writes. `sync` would also lock pages while it waits. */
export async function writeBack(machines: Machines, intervalMs: number, lengthMs: number): Promise<void> {
  const stepMs = intervalMs / NODE_IDS.length;
  const flushes = Array.from({ length: Math.floor(lengthMs / stepMs) }, async (_, step) => {
    await pause((step + 0.5) * stepMs);
    const disk = machines.diskOf(NODE_IDS[step % NODE_IDS.length] ?? 1);
    const eachLog = ['-ignore_readdir_race', '-name', '*.log', '-exec', 'dd', 'if={}', 'iflag=nocache', 'count=0', ';'];
    await run('find', [disk, ...eachLog]);
  });
  await Promise.all(flushes);
}
