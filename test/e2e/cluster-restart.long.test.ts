/** `quorate cluster restart` with real processes, which replace themselves. */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  appendFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { freePorts } from './cluster.ts';
import { installQuorate } from './installed-copy.ts';
import { QUORATE, run } from './program.ts';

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
  expect(output).toMatch(/Quorate [\d.]+ runs on nodes 1, 2, 3.\nRestart 1 is complete: 3 of 3 nodes done./);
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

test('follows a moved link to new files, refuses a lock-out, and stops at a wrong address of a controller', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'quorate-restart-'));
  const [unused, ...ports] = await freePorts(4);
  const addresses = ports.map((port) => `127.0.0.1:${port}`);
  const link = join(dir, 'kafka');
  const install = (name: string, lines: string): void => {
    mkdirSync(join(dir, name));
    for (const [id, address] of addresses.entries()) {
      const own = `node.id=${id}\nlisteners=CONTROLLER://${address}\nlog.dirs=${dir}/data-${id}`;
      const common = 'process.roles=controller\ncontroller.listener.names=CONTROLLER';
      writeFileSync(
        join(dir, name, `${id}.properties`),
        `${common}\n${own}\ncontroller.quorum.bootstrap.servers=${addresses}\n${lines}\n`,
      );
    }
    rmSync(link, { force: true });
    symlinkSync(join(dir, name), link);
  };
  install('first', '');
  cpSync(join(link, '0.properties'), join(dir, 'client.properties'));
  const voters = addresses.map((address, id) => `${id}@${address}:${id}mVzdGFydC1jbHVzdGVyLg`).join();
  const nodes = addresses.map((_, id) => {
    const args = [
      'server',
      `${id}.properties`,
      '--format-if-empty',
      '-t',
      'cmVzdGFydC1jbHVzdGVyLg',
      '--initial-controllers',
      voters,
    ];
    const child = spawn(QUORATE, args, {
      cwd: link,
      env: { ...process.env, PWD: link },
      stdio: ['ignore', 'ignore', 'inherit'],
    });
    return { child, ended: once(child, 'exit') };
  });
  onTestFinished(async () => {
    for (const { child } of nodes) child.kill('SIGKILL');
    await Promise.all(nodes.map(({ ended }) => ended));
    rmSync(dir, { recursive: true });
  });
  const cluster = (...words: string[]): string =>
    spawnSync(QUORATE, ['cluster', ...words, '-c', join(dir, 'client.properties')], {
      encoding: 'utf8',
      timeout: 180_000,
      stdio: ['ignore', 'pipe', 'inherit'],
    }).stdout;
  expect(cluster('health', '--wait')).toMatch(/Healthy: +yes/);

  install(
    'locked',
    'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer\nsuper.users=User:admin',
  );
  rmSync(join(dir, 'first'), { recursive: true });
  expect(cluster('restart', '--yes')).toMatch(
    /Warning: .*does not authenticate.*must not restart.*No node was restarted/s,
  );

  install('mistyped', `advertised.listeners=CONTROLLER://127.0.0.1:${unused}`);
  expect(cluster('restart', '--yes')).toContain('--accept-change advertised.listeners\nNo node was restarted');
  expect(cluster('restart', '--yes', '--accept-change', 'advertised.listeners')).toMatch(
    new RegExp(`stopped with 0 of 3 nodes done: .*:${unused}`),
  );

  install('corrected', 'num.partitions=7');
  expect(cluster('restart', '--yes')).toMatch(/num.partitions: \(not set\) -> 7.*is complete/s);
  expect(cluster('restart', '--dry-run')).toMatch(/^(Turn \d: +node \d\n){3}No node/);
}, 300_000);
