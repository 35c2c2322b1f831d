/**
 * The processor time that three controllers need for a commit while three example brokers follow them: `quorate dev`,
 * and one client that creates topics of one partition. `QUORATE_BENCH_CLONES` names built clones of other releases to
 * compare with, separated by commas.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { AdminClient } from '../src/client/admin-client.ts';
import { comparedClones, createTopic, processorMs } from './fixture.ts';
import { ms, quantile } from './table.ts';

const ROUNDS = 3;
const TOPICS = 500;
const BASE_PORT = 23_091;

export async function attached(note: (what: string, value: string) => void): Promise<void> {
  const clones = comparedClones();
  const took = clones.map((): number[] => []);
  for (let round = 0; round < ROUNDS; round++) {
    for (const [index, clone] of clones.entries()) took[index]?.push(await processorMsForCommit(clone));
  }
  for (const [index, clone] of clones.entries()) {
    const figures = took[index] ?? [];
    note(
      `processor time for a commit, with three brokers: ${clone}`,
      `${ms(quantile(figures, 0.5))} (${figures.map(ms).join(', ')})`,
    );
  }
}

async function processorMsForCommit(clone: string): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-bench-'));
  const args = ['dev', '--dir', folder, '--base-port', String(BASE_PORT)];
  const cluster = spawn(join(clone, 'bin', 'quorate'), args, { stdio: ['ignore', 'pipe', 'pipe'] });
  const ended = once(cluster, 'exit');
  try {
    const controllers: number[] = [];
    createInterface({ input: cluster.stderr }).on('line', (line) => {
      const pid = /^controller-\d+: pid (\d+)/.exec(line)?.[1];
      if (pid !== undefined) controllers.push(Number(pid));
    });
    // The first line says that the cluster is ready.
    const ready = once(createInterface({ input: cluster.stdout }), 'line');
    const [line] = (await Promise.race([ready, ended])) as readonly unknown[];
    if (typeof line !== 'string') throw new Error('quorate dev has ended: are its ports free?');
    const library = (await import(join(clone, 'dist', 'index.js'))) as { AdminClient: typeof AdminClient };
    const admin = library.AdminClient.connect({ bootstrap: [`127.0.0.1:${BASE_PORT}`] });
    for (let i = 0; i < TOPICS; i++) await createTopic(admin, `warm-${i}`, 1);
    const before = processorMs(controllers);
    for (let i = 0; i < TOPICS; i++) await createTopic(admin, `topic-${i}`, 1);
    const used = processorMs(controllers) - before;
    await admin.close();
    return used / TOPICS;
  } finally {
    cluster.kill('SIGTERM');
    await ended;
    rmSync(folder, { recursive: true });
  }
}
