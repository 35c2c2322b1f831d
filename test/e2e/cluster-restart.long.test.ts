/** `quorate cluster restart` with real processes, which replace themselves. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { freePorts } from './cluster.ts';
import { installQuorate } from './installed-copy.ts';
import { run } from './program.ts';

test('upgrades three controllers in their processes, and refuses a broken installation', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'quorate-restart-'));
  const program = installQuorate(dir, '9.0.0');
  const ports = await freePorts(3);
  const voters = ports.map((port, at) => `${at + 1}@127.0.0.1:${port}`).join();
  const [variables, notified] = [join(dir, 'environment'), join(dir, 'notified')];
  writeFileSync(variables, '');
  writeFileSync(join(dir, 'systemd-notify'), `#!/bin/sh\necho "$@" >> ${notified}\n`, { mode: 0o755 });
  const env = {
    ...process.env,
    QUORATE_ENVIRONMENT_FILE: variables,
    NOTIFY_SOCKET: join(dir, 'none'),
    PATH: `${dir}:${process.env.PATH}`,
  };
  const nodes = ports.map((port, at) => {
    const file = join(dir, `${at + 1}.properties`);
    const own = `node.id=${at + 1}\nlisteners=CONTROLLER://127.0.0.1:${port}\nlog.dirs=${dir}/data-${at + 1}\n`;
    writeFileSync(
      file,
      `process.roles=controller\ncontroller.listener.names=CONTROLLER\ncontroller.quorum.voters=${voters}\n${own}`,
    );
    const args = [
      program,
      at === 0 ? 'controller' : 'server',
      file,
      '--format-if-empty',
      '-t',
      'cmVzdGFydC1jbHVzdGVyLg',
    ];
    const child = spawn('nohup', args, { env, stdio: ['ignore', 'pipe', 'inherit'] });
    const lines: string[] = [];
    child.stdout.on('data', (text) => lines.push(String(text)));
    return { child, lines, ended: once(child, 'exit') };
  });
  onTestFinished(async () => {
    for (const { child } of nodes) child.kill('SIGKILL');
    await Promise.all(nodes.map(({ ended }) => ended));
    rmSync(dir, { recursive: true });
  });
  const cluster = (...words: string[]): ReturnType<typeof run> =>
    run(['cluster', ...words, '-c', join(dir, '1.properties')]);
  expect((await cluster('health', '--wait')).code).toBe(0);

  writeFileSync(installQuorate(dir, '9.0.1'), '#!/bin/sh\n');
  expect(await cluster('restart')).toMatchObject({
    code: 10,
    stdout: expect.stringContaining('did not check the node'),
  });
  expect((await cluster('restart', '--status')).code).toBe(4);
  expect((await cluster('health')).stdout).toContain('nodes 1, 2, 3 are outdated: Quorate 9.0.1 is installed');

  installQuorate(dir, '9.1.0');
  appendFileSync(variables, 'KAFKA_HEAP_OPTS="-Xmx2g"\n');
  const output = execFileSync(program, ['cluster', 'restart', '--yes', '-c', join(dir, '1.properties')], {
    encoding: 'utf8',
    timeout: 180_000,
  });
  expect(output).toContain('Restart 1 is complete: 3 of 3 nodes done.');
  expect((await cluster('health')).stdout).not.toContain('outdated');
  expect(readFileSync(notified, 'utf8')).not.toContain('STOPPING');
  for (const { child, lines } of nodes) {
    expect(child.exitCode).toBeNull();
    expect(lines.join('').match(/controller-started/g)).toHaveLength(2);
    if (process.platform !== 'linux') continue;
    const has = readFileSync(`/proc/${child.pid}/environ`, 'utf8').split('\0');
    for (const variable of ['KAFKA_HEAP_OPTS=-Xmx2g', 'QUORATE_SIGHUP=ignored'])
      expect(has.includes(variable)).toBe(true);
  }
});
