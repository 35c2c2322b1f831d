/** The examples that run in a clone, with the example brokers. They use the ports of cluster.yaml. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, symlinkSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { LOG_BROKER, Program, runJson } from '../e2e/program.ts';
import { until } from '../e2e/until.ts';
import { untilPartitions } from '../e2e/until-partitions.ts';
import { scratchForEachTest } from '../fixtures/scratch.ts';
import { runExample, type Shell } from './examples.ts';
import { openTab, savePicture } from './pictures.ts';
import { shellIn } from './shell.ts';

const CONTROLLERS = [1, 2, 3].map((id) => `127.0.0.1:1909${id}`);
const cwd = scratchForEachTest();
const inClone = shellIn(cwd, { ...process.env, PATH: `${resolve('bin')}${delimiter}${process.env.PATH}` });
const shell: Shell = async (command) => relative(await inClone(command));

function relative(output: string): string {
  return output.replaceAll(`${cwd}/`, '').replaceAll(`${process.cwd()}/`, '');
}

function makeClone(): void {
  copyFileSync('cluster.yaml', join(cwd, 'cluster.yaml'));
  for (const name of ['bin', 'examples']) symlinkSync(resolve(name), join(cwd, name));
}

function stoppedAfterTest(program: Program): Program {
  onTestFinished(async () => void (await program.stop('SIGINT')));
  return program;
}

/** What `npm start` runs. */
async function startDev(): Promise<Program> {
  makeClone();
  const dev = stoppedAfterTest(Program.quorate(['dev'], { cwd }));
  await dev.prints(/^metrics of each controller/m);
  return dev;
}

function pidOf(dev: Program, name: string): string {
  return must(new RegExp(`^${name}: pid (\\d+)`, 'm').exec(dev.stderr)?.[1], `dev has started ${name}`);
}

async function activeController(): Promise<number> {
  return (await runJson<{ readonly leaderId: number }>(['quorum', 'describe', '--status'], { cwd })).leaderId;
}

function untilOutOfIsrs(topic: string, brokerId: number): Promise<void> {
  return untilPartitions(CONTROLLERS, topic, ({ isr }) => !isr.includes(brokerId), `ISRs without ${brokerId}`);
}

test('the README starts controllers and a broker by hand', async () => {
  makeClone();
  let clusterId = '';
  const typed: Shell = async (command) => {
    if (command.includes('log-broker')) {
      const broker = stoppedAfterTest(Program.node([LOG_BROKER, ...command.split(' ').slice(1)], { cwd }));
      await broker.prints(/unfenced/);
      return relative(broker.stdout + broker.stderr);
    }
    if (command.includes('&')) {
      const terminal = spawn('bash', ['-c', `${command}; read -r; kill $(jobs -p); wait`], { cwd });
      onTestFinished(async () => {
        terminal.stdin.end();
        await once(terminal, 'close');
      });
      return '';
    }
    const output = await shell(command);
    clusterId ||= output.trim();
    return output;
  };
  const output = await runExample('README.md', 'by hand', typed, (line) => line.replace(/-t \S+/, `-t ${clusterId}`));
  expect(output).toContain('registered');
});

test('the README shows a fail-over', async () => {
  const page = 'README.md';
  const dev = await startDev();
  const tab = await openTab({ baseURL: must(/^console: (\S+)/m.exec(dev.stdout)?.[1], 'dev has a console') });
  await tab.goto('/elections');
  await runExample(page, 'before the failure', shell);
  const victims = [`controller-${await activeController()}`, 'broker-102'].map((name) => pidOf(dev, name));
  // A person types the next command later than a program does.
  const typedByHand: Shell = async (command) => {
    if (!command.startsWith('kill')) await untilOutOfIsrs('orders', 102);
    return shell(command);
  };
  const output = await runExample(page, 'fail-over', typedByHand, (line) =>
    line.replace(/^kill -9 .*/, `kill -9 ${victims.join(' ')}`),
  );
  expect(await shell('quorate brokers explain 102')).toContain('Broker 102 is fenced');
  expect(output).not.toContain('Leader: 102');
  await tab.getByRole('button', { name: '10 s', exact: true }).click();
  await savePicture(tab, 'console.png', /connection/i, 660);
});

test('the page on the quorum follows a topic through the log', async () => {
  const page = 'docs/quorum.md';
  const dev = await startDev();
  for (const name of ['voters', 'records', 'brokers']) await runExample(page, name, shell);
  const first = await activeController();
  await inClone(`kill -9 ${pidOf(dev, `controller-${first}`)}`);
  const second = await activeController();
  await runExample(page, 'election', shell);
  await inClone(`kill -9 ${pidOf(dev, `controller-${second}`)}`);
  expect(await runExample(page, 'no majority', shell)).toContain('no leader');
});

test('the page on building a broker shows the example broker at work', async () => {
  const page = 'docs/build-a-broker.md';
  const dev = await startDev();
  await runExample(page, 'replicas', shell);
  await inClone(`kill -9 ${pidOf(dev, 'broker-101')}`);
  await untilOutOfIsrs('t', 101);
  await runExample(page, 'new leader', shell);
  await runExample(page, 'life of a broker', async (command) => {
    const broker = stoppedAfterTest(Program.node([LOG_BROKER, ...command.split(' ').slice(1)], { cwd }));
    await broker.prints(/unfenced/);
    await broker.stop('SIGINT');
    return relative(broker.stdout + broker.stderr);
  });
});

test('the page on controllers starts a quorum from a cluster.yaml', async () => {
  const page = 'docs/controllers.md';
  makeClone();
  const clusterId = (await runExample(page, 'prepare', shell)).split('\n').at(-1);
  await runExample(page, 'format', shell, (line) => line.replace(/-t \S+/, `-t ${clusterId}`));
  const start = async (id: number, formatWith: string): Promise<Program> => {
    await inClone(`quorate storage format -t ${formatWith} --node-id ${id} --ignore-formatted`);
    return stoppedAfterTest(Program.quorate(['controller', '--node-id', `${id}`], { cwd }));
  };
  const startAll = (formatWith: string): Promise<Program[]> =>
    Promise.all([1, 2, 3].map((id) => start(id, formatWith)));
  const controllers = await startAll(`${clusterId}`);
  await until(async () => /Healthy: +yes/.test(await inClone('quorate cluster health')), 'a healthy quorum');
  expect(await runExample(page, 'health', shell)).toMatch(/Healthy: +yes/);

  await Promise.all(controllers.map((controller) => controller.stop()));
  await inClone('rm -r data');
  await startAll('$(quorate storage random-uuid)');
  await until(async () => /1 has.*2 has.*3 has/.test(await inClone('quorate cluster health')), 'three cluster ids');
  await runExample(page, 'different ids', shell);
});
