// Compiles the Java agent. Its jar is committed, so that a build needs no JDK. The jar contains the source,
// uncompressed, so that a test can see whether it is current.
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

const jar = resolve('bin/socket-agent.jar');
const cwd = mkdtempSync(join(tmpdir(), 'quorate-agent-'));
try {
  copyFileSync('src/node/broker/agent/SocketAgent.java', join(cwd, 'SocketAgent.java'));
  writeFileSync(join(cwd, 'manifest'), 'Premain-Class: SocketAgent\n');
  execFileSync('javac', ['--release', '11', '-Xlint:all', '-Werror', 'SocketAgent.java'], { cwd, stdio: 'inherit' });
  const options = ['--create', '--no-compress', '--date=2000-01-01T00:00:00Z', '--manifest=manifest', `--file=${jar}`];
  execFileSync('jar', [...options, 'SocketAgent.class', 'SocketAgent.java'], { cwd, stdio: 'inherit' });
} finally {
  rmSync(cwd, { recursive: true });
}
