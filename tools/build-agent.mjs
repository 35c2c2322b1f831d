// Compiles the Java code that runs in a broker. The jars are committed, so that a build needs no JDK. Each contains its
// source, uncompressed, so that a test can see whether it is current.
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

/** The plug-in must load in the oldest supported broker, which runs on Java 8. */
const OLDEST_KAFKA = '3.9.2';

/** @param {string} jar @param {string} folder @param {readonly string[]} flags @param {string} manifest */
function build(jar, folder, flags, manifest) {
  const cwd = mkdtempSync(join(tmpdir(), 'quorate-agent-'));
  try {
    const sources = readdirSync(folder).filter((name) => name.endsWith('.java'));
    for (const name of sources) copyFileSync(join(folder, name), join(cwd, name));
    const strict = ['-Xlint:all,-options,-path', '-Werror', '-proc:none'];
    execFileSync('javac', [...flags, ...strict, '-d', '.', ...sources], { cwd, stdio: 'inherit' });
    const files = readdirSync(cwd, { recursive: true, encoding: 'utf8' }).filter((name) => name.includes('.'));
    writeFileSync(join(cwd, 'manifest'), manifest);
    const options = ['--create', '--no-compress', '--date=2000-01-01T00:00:00Z', '--manifest=manifest'];
    execFileSync('jar', [...options, `--file=${resolve(jar)}`, ...files.sort()], { cwd, stdio: 'inherit' });
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

const { kafkaClassPath } = await import(pathToFileURL('dist/node/broker/kafka-release.js').href);
const kafka = await kafkaClassPath(OLDEST_KAFKA);
build('bin/socket-agent.jar', 'src/node/broker/agent', ['--release', '11'], 'Premain-Class: SocketAgent\n');
build('bin/tls-reload.jar', 'src/node/broker/tls-reload', ['--release', '8', '-cp', kafka], '');
