/**
 * Runs Kafka's tests, each class in a Java process of its own: a test that hangs, or leaves threads behind, would make
 * the classes after it fail.
 */
import { spawn } from 'node:child_process';
import { createWriteStream } from 'node:fs';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import type { OwnTests } from './own-tests.ts';

export type Controllers = 'quorate' | 'kafka';

export interface Result {
  /** CLASS#METHOD, and the number of the run if it is not the first. */
  readonly test: string;
  readonly state: 'passed' | 'failed' | 'skipped';
  readonly ms: number;
  /** Messages with other words than expected, which did not fail the test. */
  readonly wording: readonly (readonly [expected: string, actual: string])[];
  readonly message?: string;
  readonly where?: readonly string[];
}

/** JUnit ends tests after three minutes. If there is no output for longer, the test hangs. */
const SILENCE_MS = 240_000;
/** The tests' Kerberos server reads this package of Java. */
const KERBEROS = 'java.security.jgss/sun.security.krb5=ALL-UNNAMED';
const JVM = [
  '-Xmx2g',
  '-XX:+UseSerialGC',
  '-XX:TieredStopAtLevel=1',
  `--add-exports=${KERBEROS}`,
  `--add-opens=${KERBEROS}`,
];

/** A line of outside/Run.java. */
type Line = Omit<Result, 'ms' | 'state'> & { readonly state: Result['state'] | 'begins' };

export async function runTests(
  program: OwnTests,
  controllers: Controllers,
  tests: readonly string[],
  folder: string,
  onResult: (result: Result) => void,
): Promise<readonly Result[]> {
  const results: Result[] = [];
  const add = (result: Result): void => {
    results.push(result);
    onResult(result);
  };
  for (const name of new Set(tests.map(classOf))) {
    const own = tests.filter((test) => classOf(test) === name);
    await runClass(program, controllers, own, join(folder, `${name}.txt`), folder, add);
  }
  return results;
}

export function classOf(test: string): string {
  return test.replace(/#.*/, '');
}

async function runClass(
  { classPath, agent }: OwnTests,
  controllers: Controllers,
  tests: readonly string[],
  output: string,
  folder: string,
  add: (result: Result) => void,
): Promise<void> {
  const settings = {
    quorate: resolve('bin', 'quorate'),
    'quorate.logs': resolve(folder),
    'java.io.tmpdir': resolve(folder, 'tmp'),
    'log4j2.configurationFile': resolve('test', 'kafka', 'own', 'log4j2.properties'),
  };
  const flags = Object.entries(settings).map(([name, value]) => `-D${name}=${value}`);
  const args = [...JVM, `-javaagent:${agent}=${controllers}`, ...flags, '-cp', classPath, 'outside.Run', ...tests];
  // The controllers find the tests' plug-ins there.
  const env = { ...process.env, CLASSPATH: classPath };
  const java = spawn('java', args, { env, stdio: ['ignore', 'pipe', 'pipe'] });
  java.stderr.pipe(createWriteStream(output));
  const ended = new Promise<number | null>((done) => java.once('exit', done));
  let current: { readonly test: string; readonly since: number } | null = null;
  const kill = (): void => void java.kill('SIGKILL');
  let silence = setTimeout(kill, SILENCE_MS);
  for await (const text of createInterface({ input: java.stdout })) {
    clearTimeout(silence);
    silence = setTimeout(kill, SILENCE_MS);
    const line = JSON.parse(text) as Line;
    if (line.state === 'begins') current = { test: line.test, since: performance.now() };
    else {
      add({ ...line, state: line.state, ms: current?.test === line.test ? performance.now() - current.since : 0 });
      current = null;
    }
  }
  clearTimeout(silence);
  const code = await ended;
  if (code === 0) return;
  if (current === null) throw new Error(`Java ended with ${code} between two tests: see ${output}`);
  const message = `the test did not end, or ended Java: see ${output}`;
  add({ test: current.test, state: 'failed', ms: performance.now() - current.since, wording: [], message });
}
