import { expect, onTestFinished, test } from 'vitest';
import { SupervisedProcess } from '../../src/node/child-process.ts';
import { isAlive } from '../e2e/program.ts';

async function outputOf(script: string): Promise<readonly string[]> {
  const lines: string[] = [];
  const add = (line: string): void => void lines.push(line);
  await new SupervisedProcess({ args: ['sh', '-c', script], foreign: true, logFile: null, onLine: add, onEnd: add })
    .ended;
  return lines;
}

test('a child can open its output by name', async () => {
  const lines = await outputOf('echo a >/dev/stdout && echo b >/dev/stderr');
  expect(lines.toSorted()).toEqual(['a', 'b', 'ended with exit code 0']);
});

test('a child has ended while a job that it has left behind still has its output', async () => {
  const [job, end] = await outputOf('sleep 20 & echo $!; exit 3');
  expect([isAlive(Number(job)), end]).toEqual([true, 'ended with exit code 3']);
  onTestFinished(() => void process.kill(Number(job)));
});
