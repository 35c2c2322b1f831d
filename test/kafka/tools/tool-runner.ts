/** Runs Kafka's tools in one Java process, with RunTools.java. If a tool ends the process, a new one is started. */
import { type ChildProcessByStdio, execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';

export interface ToolResult {
  readonly exitCode: number;
  readonly printed: string;
}

export class ToolRunner {
  readonly #classPath: string;
  #java: Java | null = null;

  constructor(classPath: string) {
    this.#classPath = classPath;
  }

  async run(mainClass: string, args: readonly string[], input: string): Promise<ToolResult> {
    this.#java ??= start(this.#classPath);
    const { child, responses } = this.#java;
    child.stdin.write(`${[Buffer.from(input).toString('base64'), mainClass, ...args].join('\t')}\n`);
    const line = await responses.next();
    if (line.done) throw new Error(`Java gave no answer to ${mainClass} ${args.join(' ')}`);
    const [code, text = ''] = line.value.split(' ');
    const printed = Buffer.from(text, 'base64').toString();
    if (code !== 'ended') return { exitCode: Number(code), printed };
    this.#java = null;
    return { exitCode: await exitCodeOf(child), printed };
  }

  async close(): Promise<void> {
    this.#java?.child.kill('SIGKILL');
    if (this.#java !== null) await exitCodeOf(this.#java.child);
    this.#java = null;
  }
}

interface Java {
  readonly child: ChildProcessByStdio<Writable, Readable, null>;
  readonly responses: AsyncIterator<string>;
}

const FLAGS = ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-Xmx256m'];
const LOG = '-Dorg.slf4j.simpleLogger.defaultLogLevel=error';
/** Our own programs, compiled. */
const CLASSES = join('dist-test', 'java');

/** Compiles our own programs beside this file. */
export function compilePrograms(classPath: string): void {
  const folder = join('test', 'kafka', 'tools');
  const programs = ['RunTools.java', 'AdminCalls.java'].map((name) => join(folder, name));
  execFileSync('javac', ['-nowarn', '-d', CLASSES, '-cp', classPath, ...programs], {
    stdio: ['ignore', 'inherit', 'pipe'],
  });
}

/** Runs a class in its own process, with another release of Kafka. */
export function runAlone(classPath: string, mainClass: string, args: readonly string[]): ToolResult {
  const all = [...FLAGS, LOG, '-cp', `${CLASSES}:${classPath}`, mainClass, ...args];
  const { status, stdout, stderr } = spawnSync('java', all, { encoding: 'utf8' });
  return { exitCode: status ?? Number.NaN, printed: stdout + stderr };
}

function start(classPath: string): Java {
  const all = [...FLAGS, LOG, '-cp', `${CLASSES}:${classPath}`, 'RunTools'];
  const child = spawn('java', all, { stdio: ['pipe', 'pipe', 'inherit'] });
  return { child, responses: createInterface({ input: child.stdout })[Symbol.asyncIterator]() };
}

/** Waits for the end of the process; NaN: a signal has ended it. */
async function exitCodeOf(child: Java['child']): Promise<number> {
  if (child.exitCode === null && child.signalCode === null) await once(child, 'exit');
  return child.exitCode ?? Number.NaN;
}
