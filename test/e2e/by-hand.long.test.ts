/** Types the `sh` blocks of docs/controllers.md into a shell. Only the ports differ. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { scratchForAllTests } from '../fixtures/scratch.ts';
import { freePorts } from './cluster.ts';
import { runJson } from './program.ts';
import { until } from './until.ts';
import { untilPartitions } from './until-partitions.ts';

type Topics = readonly { readonly partitions: readonly { readonly leader: number }[] }[];

const cwd = scratchForAllTests();

test("the manual's commands start a cluster by hand, which replaces a killed leader", async () => {
  const [base = 0] = await freePorts(5);
  const controllers = [0, 1, 2].map((index) => `127.0.0.1:${base + index}`);
  const yaml = readFileSync('cluster.yaml', 'utf8').replace(/:1909([123])/g, (_, n) => `:${base + Number(n) - 1}`);
  writeFileSync(join(cwd, 'cluster.yaml'), yaml);
  for (const name of ['bin', 'examples']) symlinkSync(resolve(name), join(cwd, name));
  const page = readFileSync('docs/controllers.md', 'utf8').replace(
    '1919$n',
    `$((${base + 2} + n)) --bootstrap ${controllers}`,
  );
  const [start, use, stop, ...others] = [...page.matchAll(/```sh\n(.*?)```/gs)].map(([, block]) => block);
  expect(others).toEqual([]);

  const shell = spawn('bash', { cwd, detached: true });
  onTestFinished(async () => {
    process.kill(-must(shell.pid, 'the shell runs'), 'SIGKILL');
    await once(shell, 'close');
  });
  let output = '';
  for (const stream of [shell.stdout, shell.stderr])
    stream.on('data', (data) => {
      output += data;
    });
  const type = async (block: string | undefined, name: string): Promise<void> => {
    shell.stdin.write(`trap 'echo "FAILED: $BASH_COMMAND"' ERR\n${block}echo "end of ${name}"\n`);
    await until(() => output.includes(`end of ${name}`), `the end of ${name}`);
    expect(output).not.toContain('FAILED: ');
  };

  await type(start, 'the first block');
  await until(() => /101.*unfenced/.test(output) && /102.*unfenced/.test(output), 'both brokers to be unfenced');
  await type(use, 'the second block');
  expect(output).toMatch(/Leader: 102/);
  await untilPartitions(controllers, 't', ({ leader }) => leader === 101, 'broker 101 to lead both partitions');
  const [topic] = await runJson<Topics>(['topics', 'describe', '--topic', 't'], { cwd });
  expect(topic?.partitions.map(({ leader }) => leader)).toEqual([101, 101]);

  await type(stop, 'the third block');
  expect(output).toMatch(/101.*: stopped$/m);
});
