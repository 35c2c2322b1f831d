/** Makes cases for the command line. Each runs `quorate` in its own process, with the output in a file. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, openSync, readFileSync, rmSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { until } from '../../test/e2e/until.ts';
import { type Case, newCase, type Outcome, type Traits } from './case.ts';
import { NODE_ENVIRONMENT, NODE_FLAGS, PROBE, QUORATE } from './cluster/controllers.ts';
import { ADMIN } from './cluster/leader.ts';
import type { Usage } from './cluster/probe.ts';
import type { SizedCluster } from './cluster/sized-cluster.ts';
import { fillIn, type Given, type Words, wordsOf } from './interfaces.ts';

/** `brokers demote` keeps a pace, and needs three minutes for the leaders of a broker in the largest shape. */
export const TIMEOUT_MS = 240_000;
const QUOTED_BYTES = 250;

export interface CommandDetails extends Traits {
  readonly user?: string;
  /** The values of further words with a colon. */
  readonly words?: Given<Words>;
  /** A text that the output must contain, and how often at least. It may have words with a colon. */
  readonly prints?: readonly [text: string, times?: (cluster: SizedCluster) => number];
  /** Default: 0. */
  readonly exitCode?: number;
  /** It works on files, and takes no addresses of controllers. */
  readonly isOffline?: true;
  /** It does not end by itself. It gets SIGINT when it has printed the text. */
  readonly isEndless?: true;
}

export function command(line: string, details: CommandDetails = {}): Case {
  const { user, prints, exitCode = 0, isOffline, isEndless } = details;
  const when = details.from === undefined || details.from === 'filled' ? '' : ` (${details.from})`;
  return newCase('command', `${line}${user === undefined ? '' : ` as ${user}`}${when}`, details, async (cluster) => {
    const { controllers } = cluster;
    const words = { ...wordsOf(cluster), ...(await details.words?.(cluster)) };
    const connection = isOffline ? [] : controllers.connectionOptions(user ?? ADMIN);
    const args = [...line.split(' ').map((word) => fillIn(word, words)), ...connection];
    const [text, times] = [fillIn(prints?.[0] ?? '', words), prints?.[1]?.(cluster) ?? 1];
    const [output, errors, usageFile] = ['output', 'errors', 'usage'].map((name) => join(controllers.dir, name)) as [
      string,
      string,
      string,
    ];
    const printed = (): number => occurrences(text, readFileSync(output));
    rmSync(usageFile, { force: true });
    return async (profileFile): Promise<Outcome> => {
      const probe = `--import=${PROBE}?usage=${encodeURIComponent(usageFile)}`;
      const files = [openSync(output, 'w'), openSync(errors, 'w')];
      const child = spawn(process.execPath, [...NODE_FLAGS, ...profileFlags(profileFile), probe, QUORATE, ...args], {
        ...{ cwd: controllers.dir, env: NODE_ENVIRONMENT, timeout: TIMEOUT_MS, killSignal: 'SIGKILL' },
        stdio: ['ignore', ...files],
      });
      for (const file of files) closeSync(file);
      const ended = once(child, 'exit');
      if (isEndless) {
        const isDone = (): boolean => (child.exitCode ?? child.signalCode) !== null || printed() >= times;
        await until(isDone, 'the output', 2 * TIMEOUT_MS);
        child.kill('SIGINT');
      }
      const [code, signal] = await ended;
      const check = (): void => {
        if (code !== exitCode)
          throw new Error(`it has ended with ${code ?? signal}: ${endOf(errors) || startOf(output)}`);
        if (times === 0) throw new Error('there was nothing to show');
        const found = prints === undefined ? times : printed();
        if (found < times)
          throw new Error(`it has printed "${text}" ${found} times instead of ${times}: ${startOf(output)}`);
      };
      return existsSync(usageFile) ? { check, usage: JSON.parse(readFileSync(usageFile, 'utf8')) as Usage } : { check };
    };
  });
}

function profileFlags(file: string | null): readonly string[] {
  return file === null ? [] : ['--cpu-prof', `--cpu-prof-dir=${dirname(file)}`, `--cpu-prof-name=${basename(file)}`];
}

function occurrences(text: string, bytes: Buffer): number {
  let count = 0;
  for (let at = bytes.indexOf(text); at >= 0; at = bytes.indexOf(text, at + text.length)) count++;
  return count;
}

function startOf(file: string): string {
  return readFileSync(file).subarray(0, QUOTED_BYTES).toString().trim();
}

function endOf(file: string): string {
  return readFileSync(file).subarray(-QUOTED_BYTES).toString().trim();
}
