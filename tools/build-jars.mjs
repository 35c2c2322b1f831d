// Builds bin/NAME.jar from java/NAME, for the given names or for all. With --check it only compares the result with
// the committed jar. Each jar contains its source, uncompressed, so a test without Java sees if it is current.
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';

/** The code must load with the oldest supported release, which runs on Java 8. */
const OLDEST_KAFKA = '3.9.2';
/** Other JDKs write other bytes. */
const JDK = '25';

/**
 * @typedef {{ release?: number, agent?: string, uses?: readonly string[] }} Jar
 * @type {Readonly<Record<string, Jar>>}
 */
const JARS = {
  'socket-agent': { release: 11, agent: 'SocketAgent' },
  'config-agent': { release: 11, agent: 'quorate.ConfigAgent' },
  'tls-reload': {},
  host: {},
  providers: { uses: ['host'] },
  policies: { uses: ['host'] },
  authorization: { uses: ['host'] },
  logins: { uses: ['host', 'authorization'] },
  metrics: { agent: 'quorate.MetricsAgent', uses: ['host'] },
};

const { values, positionals } = parseArgs({ options: { check: { type: 'boolean' } }, allowPositionals: true });
const javac = execFileSync('javac', ['-version'], { encoding: 'utf8' }).trim();
if (!javac.startsWith(`javac ${JDK}`)) throw new Error(`the jars are built with JDK ${JDK}, but this is ${javac}`);
const { kafkaClassPath } = await import(pathToFileURL('dist/jvm/kafka-release.js').href);
const kafka = await kafkaClassPath(OLDEST_KAFKA);

for (const name of positionals.length > 0 ? positionals : Object.keys(JARS)) {
  const jar = JARS[name];
  if (jar === undefined) throw new Error(`there is no jar ${name}; allowed: ${Object.keys(JARS).join(', ')}`);
  const scratch = mkdtempSync(join(tmpdir(), 'quorate-jar-'));
  try {
    const built = build(name, jar, scratch);
    if (values.check)
      run(scratch, 'diff', '-r', extract(built, scratch, 'built'), extract(committed(name), scratch, name));
    else copyFileSync(built, committed(name));
  } finally {
    rmSync(scratch, { recursive: true });
  }
}

/** Returns the path of the new jar. @param {string} name @param {Jar} jar @param {string} cwd */
function build(name, { release = 8, agent, uses = [] }, cwd) {
  const sources = readdirSync(join('java', name)).filter((file) => file.endsWith('.java'));
  for (const file of sources) copyFileSync(join('java', name, file), join(cwd, file));
  const classPath = [...uses.map(committed), kafka].join(delimiter);
  const flags = [
    '-J-XX:TieredStopAtLevel=1',
    '-Xlint:all,-options,-path',
    '-Werror',
    '-proc:none',
    '-encoding',
    'UTF-8',
  ];
  run(cwd, 'javac', '--release', `${release}`, '-cp', classPath, ...flags, '-d', '.', ...sources.sort());
  const files = readdirSync(cwd, { recursive: true, encoding: 'utf8' }).filter((file) => file.includes('.'));
  writeFileSync(join(cwd, 'manifest'), `Created-By: ${JDK}\n${agent ? `Premain-Class: ${agent}\n` : ''}`);
  const options = ['--create', '--no-compress', '--date=2000-01-01T00:00:00Z', '--manifest=manifest'];
  run(cwd, 'jar', ...options, '--file=built.jar', ...files.sort());
  return join(cwd, 'built.jar');
}

/** @param {string} jar @param {string} parent @param {string} folder */
function extract(jar, parent, folder) {
  mkdirSync(join(parent, folder));
  run(join(parent, folder), 'jar', '--extract', `--file=${jar}`);
  return folder;
}

/** @param {string} name */
function committed(name) {
  return resolve('bin', `${name}.jar`);
}

/** @param {string} cwd @param {string} program @param {string[]} args */
function run(cwd, program, ...args) {
  execFileSync(program, args, { cwd, stdio: 'inherit' });
}
