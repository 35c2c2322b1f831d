/** Runs unit tests on changed sources. The working tree stays as it is: the tests' loader takes the changed texts. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { must } from '../../src/base/assert.ts';

export interface TestFile {
  readonly name: string;
  readonly hasFailed: boolean;
  readonly tookMs: number;
  /** The numbers that it has passed to `noteReached`. */
  readonly reached: readonly number[];
}

interface Report {
  readonly testResults: readonly { name: string; status: string; startTime: number; endTime: number }[];
}

/** `sources`: by absolute path. null: the tests have hung or crashed. */
export async function runTests(
  sources: Readonly<Record<string, string>>,
  args: readonly string[],
  timeoutMs: number,
): Promise<readonly TestFile[] | null> {
  const dir = mkdtempSync(join(tmpdir(), 'quorate-mutation-'));
  const [changed, report] = [join(dir, 'sources.json'), join(dir, 'report.json')];
  writeFileSync(changed, JSON.stringify(sources));
  writeFileSync(`${changed}.reached`, '');
  // Each worker loads all modules, which takes longer than a few files run.
  const workers = args.includes('--bail=1') && { VITEST_MAX_WORKERS: '1' };
  const env = { ...process.env, ...workers, TEST_CHANGED_SOURCES: changed, TEST_REPORT_FILE: report };
  const command = ['node_modules/vitest/vitest.mjs', 'run', '--project', 'unit', ...args];
  const child = spawn(process.execPath, command, { env, stdio: 'ignore', detached: true });
  // A worker in an endless loop outlives vitest.
  const kill = (): void => void process.kill(-must(child.pid, 'vitest has started'), 'SIGKILL');
  const timer = setTimeout(kill, timeoutMs);
  process.once('exit', kill);
  try {
    const [code] = await once(child, 'exit');
    const files = existsSync(report) ? filesIn(report, `${changed}.reached`) : null;
    return code === 0 || files?.some(({ hasFailed }) => hasFailed) ? files : null;
  } finally {
    clearTimeout(timer);
    process.off('exit', kill);
    rmSync(dir, { recursive: true });
  }
}

function filesIn(report: string, reachedFile: string): readonly TestFile[] {
  const reached = new Map<string, number[]>();
  for (const line of readFileSync(reachedFile, 'utf8').split('\n').slice(0, -1)) {
    const [number, name] = JSON.parse(line);
    reached.set(name, [...(reached.get(name) ?? []), number]);
  }
  const { testResults }: Report = JSON.parse(readFileSync(report, 'utf8'));
  return testResults.map(({ name, status, startTime, endTime }) => ({
    name,
    hasFailed: status === 'failed',
    tookMs: endTime - startTime,
    reached: reached.get(name) ?? [],
  }));
}
