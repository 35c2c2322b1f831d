/** Gives brokers small disks of their own, which are in memory. */
import { spawnSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { KafkaProcesses } from './kafka-processes.ts';

/** Call this before the brokers start. The cluster is destroyed after the test. The result names a broker's disk. */
export function mountSmallDisks(
  cluster: KafkaProcesses,
  brokerIds: readonly number[],
  sizeMib: number,
  skip: (why: string) => never,
  disksPerBroker = 1,
): (brokerId: number, index?: number) => string {
  const diskOf = (id: number, index = 0): string => join(cluster.dir, `broker-${id}`, String(index));
  const disks = brokerIds.flatMap((id) => Array.from({ length: disksPerBroker }, (_, index) => diskOf(id, index)));
  const mounted: string[] = [];
  onTestFinished(async () => {
    for (const id of brokerIds) await cluster.kill(`broker-${id}`);
    for (const disk of mounted) spawnSync('umount', [disk]);
    await cluster.destroy();
  });
  for (const disk of disks) {
    mkdirSync(disk, { recursive: true });
    const mount = spawnSync('mount', ['-t', 'tmpfs', '-o', `size=${sizeMib}m`, 'tmpfs', disk], { encoding: 'utf8' });
    if (mount.status !== 0) skip(`cannot mount a tmpfs: ${mount.error?.message ?? mount.stderr}`);
    mounted.push(disk);
  }
  return diskOf;
}
