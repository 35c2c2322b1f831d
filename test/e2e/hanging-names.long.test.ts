/** Two of five controllers are down, and DNS does not answer for their names. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { AdminClient } from '../../src/client/admin-client.ts';
import { buildShim } from '../faults/shim/shim.ts';
import { freePorts, quorate } from './cluster.ts';
import { Program } from './program.ts';
import { until } from './until.ts';

const IDS = [1, 2, 3, 4, 5];
/** The first ones, because clients try them first. */
const GONE = [1, 2];
const LEFT = [3, 4, 5];

const dir = mkdtempSync(join(tmpdir(), 'quorate-names-'));
const shim = buildShim(dir, 'hanging-names');
if ('reason' in shim) console.warn(`names that hang are not tested: ${shim.reason}`);

describe.skipIf('reason' in shim)('DNS lookups that hang', () => {
  const programs: Program[] = [];

  afterAll(async () => {
    await Promise.all(programs.map((program) => program.stop('SIGKILL')));
    rmSync(dir, { recursive: true, force: true });
  });

  test('three of five controllers elect and keep a leader while the names of the other two do not resolve', async () => {
    const ports = await freePorts(IDS.length);
    const config = join(dir, 'cluster.yaml');
    const nodes = IDS.map((id) => {
      const host = GONE.includes(id) ? `controller-${id}.hangs` : 'localhost';
      const port = ports[id - 1];
      const listeners = `    listeners:\n      QUORATE: 127.0.0.1:${port}\n    advertised:\n      QUORATE: ${host}:${port}`;
      return `  - id: ${id}\n    dir: ${join(dir, `controller-${id}`)}\n${listeners}`;
    });
    writeFileSync(config, `controllers:\n${nodes.join('\n')}\n`);
    const clusterId = (await quorate('storage', 'random-uuid')).trim();
    for (const id of LEFT) await quorate('storage', 'format', '-t', clusterId, '-c', config, '--node-id', `${id}`);
    const wrapper = ['env', `LD_PRELOAD=${'library' in shim ? shim.library : ''}`];
    for (const id of LEFT)
      programs.push(Program.quorate(['controller', '-c', config, '--node-id', `${id}`], { wrapper }));

    const admin = AdminClient.connect({ bootstrap: LEFT.map((id) => `127.0.0.1:${ports[id - 1]}`) });
    try {
      await until(async () => LEFT.includes((await admin.describeQuorum()).leaderId), 'a leader', 60_000);
      await until(
        () => programs.every(({ stdout, stderr }) => /the lookup of \S+ has not returned/.test(stdout + stderr)),
        'word of the names',
      );
      expect(LEFT).toContain((await admin.describeQuorum()).leaderId);
    } finally {
      await admin.close();
    }
  });
});
