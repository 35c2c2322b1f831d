/** Runs the built CLI as a process, with closed pipes and damaged files. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';

test('a failed command exits with its own code even if stderr is closed', async () => {
  expect(existsSync('dist/cli/main.js'), 'build first: npm run build').toBe(true);
  const child = spawn(process.execPath, [resolve('bin/quorate'), 'config', 'validate', '--node-id', 'x'], {
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  child.stderr.destroy();
  expect(await once(child, 'exit')).toEqual([2, null]);
});

test("the program starts even if the files of V8's code cache are corrupt", () => {
  const root = mkdtempSync(join(tmpdir(), 'quorate-program-'));
  const folder = join(root, 'dist', 'program');
  cpSync('dist/program', folder, { recursive: true });
  cpSync('package.json', join(root, 'package.json'));
  const command = [join(folder, 'main.js'), 'topics', '--help'];
  spawnSync(process.execPath, command, { env: { ...process.env, CACHE_CODE: 'true' } });
  const caches = readdirSync(folder).filter((name) => name.endsWith('.cache'));
  expect(caches.length).toBeGreaterThan(3);
  for (const name of caches) {
    const bytes = readFileSync(join(folder, name));
    writeFileSync(join(folder, name), bytes.fill(0, bytes.length / 2));
  }
  const { status, stdout } = spawnSync(process.execPath, command, { encoding: 'utf8' });
  expect([status, stdout]).toEqual([0, expect.stringContaining('create a topic')]);
  rmSync(root, { recursive: true });
});
