/** Types the commands of the READMEs in examples/ into a shell, beside controllers on the ports of cluster.yaml. */
import { cpSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { TIMEOUT_MS } from '../e2e/until.ts';
import { untilPartitions } from '../e2e/until-partitions.ts';
import { scratchForEachTest } from '../fixtures/scratch.ts';
import { Terminal } from './terminal.ts';

const CONTROLLERS = [1, 2, 3].map((id) => `127.0.0.1:1909${id}`);
const cwd = scratchForEachTest();
let terminals: Terminal[] = [];

beforeEach(() => {
  for (const name of ['examples', 'package.json', 'cluster.yaml']) cpSync(name, join(cwd, name), { recursive: true });
  for (const name of ['dist', 'proto', 'node_modules']) symlinkSync(resolve(name), join(cwd, name));
});

afterEach(async () => {
  await Promise.all(terminals.map((terminal) => terminal.close()));
  terminals = [];
});

function open(folder = '.'): Terminal {
  const terminal = new Terminal(join(cwd, folder));
  terminals.push(terminal);
  return terminal;
}

/** Each call returns the next line of the page's code blocks. The test must use them all. */
function linesOf(example: string): () => string {
  const page = readFileSync(join('examples', example, 'README.md'), 'utf8');
  expect(page, 'the blocks are indented').not.toContain('```');
  const lines = [...page.matchAll(/^ {4}(?:\$ )?(\S.*)/gm)].map(([, line = '']) => line.replaceAll('~/', `${cwd}/`));
  onTestFinished(() => expect(lines).toEqual([]));
  return () => must(lines.shift(), `the README of ${example} has another line`);
}

function startControllers(): Promise<string> {
  return open().type('quorate dev --brokers 0', /^metrics of each controller/m);
}

test('there is a test for each README', () => {
  const withReadme = readdirSync('examples').filter((name) =>
    readdirSync(join('examples', name)).includes('README.md'),
  );
  expect(withReadme).toEqual(['agent-broker', 'go-broker', 'log-broker', 'python-store']);
});

test('agent-broker obeys the commands on its standard input', async () => {
  const next = linesOf('agent-broker');
  const typed = (): string => next().replace(/ {2}.*/, '');
  await startControllers();
  const [broker, start] = [open(), next()];
  await broker.type(start, /unfenced/);
  await open().type(start.replace('--id 1', '--id 2').replace('9101', '9102'), /unfenced/);
  await open().run('quorate topics create --topic orders --replica-assignment 1:2');
  await broker.prints(/leads orders-0/);
  await broker.type(typed(), /isr of orders-0 is 1,2/);
  await broker.type(typed(), /leads 1\n/);
  await broker.type(typed(), /broker 1: stopped\n/);
});

test('go-broker refuses a write with too few replicas', async () => {
  const next = linesOf('go-broker');
  await startControllers();
  const [broker, others] = [open(), open('examples/go-broker')];
  await broker.run(next());
  const start = next();
  await broker.type(start, /unfenced/);
  for (const id of [2, 3])
    await others.type(`${start.replace('--id 1', `--id ${id}`).replace('9101', `910${id}`)} &`, /unfenced/);
  await open().run('quorate topics create --topic t --replica-assignment 1:2:3 --config min.insync.replicas=2');
  await broker.prints(/leads t-0/);
  for (const shown of [next(), next(), next()]) expect(broker.output).toContain(shown.replace(/epoch \d+/, 'epoch'));
  await others.run('kill $(jobs -p); wait');
  const [write, refusal] = [next(), next()];
  await expect.poll(() => others.run(write), { timeout: TIMEOUT_MS }).toContain(refusal);
});

test('log-broker returns the messages that it was sent', async () => {
  const next = linesOf('log-broker');
  await startControllers();
  await open().type(next(), /unfenced/);
  const shell = open();
  expect(await shell.run(next())).toContain('Created topic t');
  await shell.run(next());
  await open().type(next(), /^(.*\n){1000}/);
  expect(await shell.run(next())).toContain('1000');
});

test('python-store stores a value, refuses it with one broker, and stops quietly', async () => {
  const next = linesOf('python-store');
  await open('examples/python-store').type(next(), /^metrics of each controller/m);
  const shell = open('examples/python-store');
  await shell.run(next());
  const start = next();
  await shell.type(start, /(unfenced.*){3}/s);
  for (const command of [next(), next()]) await shell.run(command);
  expect(await shell.run(next())).toContain(next());
  expect(await shell.run(next())).toContain(next());
  await shell.run('kill -9 %1 %2');
  await untilPartitions(CONTROLLERS, 'users', ({ isr }) => isr.length === 1, 'one replica in sync');
  expect(await shell.run(`! ${next()}`)).toContain(next());
  expect(await shell.run('kill $! && wait $!')).toContain('broker 103: stopped');

  await shell.type(start, /(unfenced.*){3}/s);
  expect(await shell.run('kill -INT $! && wait $!')).toContain('broker 103: stopped');
  await shell.type('kill $(jobs -p); wait; echo ended', /ended/);
  expect(shell.output).not.toContain('Traceback');
});
