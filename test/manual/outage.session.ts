/** The examples on the cluster of `quorate dev --kafka`. They use the ports of `npm start`. */
import { copyFileSync, symlinkSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { KAFKA_VERSION } from '../../src/jvm/kafka-release.ts';
import { Program } from '../e2e/program.ts';
import { scratchForEachTest } from '../fixtures/scratch.ts';
import { readMessages } from '../kafka/real/messages.ts';
import { runExample } from './examples.ts';
import { shellIn } from './shell.ts';

const PAGE = 'docs/benchmarks.md';
const START_MS = 180_000;
/** The load generator prints one such line every five seconds. */
const FOUR_LINES = /(?:.* records sent.*\n){4}/;

const cwd = scratchForEachTest();
const shell = shellIn(cwd, { ...process.env, PATH: `${resolve('bin')}${delimiter}${process.env.PATH}` });

test('the page on benchmarks measures the crash of a broker', { timeout: 2 * START_MS }, async () => {
  const dev = Program.quorate(['dev', '--kafka'], { cwd });
  onTestFinished(async () => void (await dev.stop('SIGINT')));
  await dev.prints(/^Kafka's clients and tools/m, START_MS);
  const pid = Number(must(/^broker-102: pid (\d+)/m.exec(dev.stderr)?.[1], 'dev has started broker 102'));
  const output = await runExample(PAGE, 'load', async (command) => {
    if (!command.startsWith('java')) return shell(command);
    const load = Program.shell(command);
    onTestFinished(async () => void (await load.stop('SIGKILL')));
    await load.prints(FOUR_LINES, START_MS);
    process.kill(pid, 'SIGKILL');
    expect(await load.ended).toEqual({ code: 0, signal: null });
    return load.stdout;
  });
  expect(output).toContain('20000 records sent');
  expect(await runExample(PAGE, 'explain', shell)).toContain('Broker 102 is fenced');
});

test('the README sends a message, and restores its topic', { timeout: 2 * START_MS }, async () => {
  copyFileSync('cluster.yaml', join(cwd, 'cluster.yaml'));
  symlinkSync(resolve('bin'), join(cwd, 'bin'));
  const dev = Program.quorate(['dev', '--kafka'], { cwd });
  onTestFinished(async () => void (await dev.stop('SIGINT')));
  await dev.prints(/^Kafka's clients and tools/m, START_MS);
  const brokers = must(/--bootstrap-server (\S+)/.exec(dev.stdout)?.[1], 'dev names the brokers').split(',');
  await shell('quorate topics create --topic orders --partitions 3 --replication-factor 3');
  await runExample('README.md', 'message', shell);
  await runExample('README.md', 'restore', shell);
  expect(await shell('quorate cluster health --wait 60')).not.toContain('Remark');
  expect(await readMessages(brokers, ['orders'])).toEqual(new Set(['hello']));
});

test('the page on doctor shows a topic that prevents an early fail-over', { timeout: 2 * START_MS }, async () => {
  copyFileSync('cluster.yaml', join(cwd, 'cluster.yaml'));
  const dev = Program.quorate(['dev', '--kafka'], { cwd });
  onTestFinished(async () => void (await dev.stop('SIGINT')));
  await dev.prints(/^Kafka's clients and tools/m, START_MS);
  await shell('quorate topics create --topic logs --partitions 3 --replication-factor 3');
  const java = `java -cp "$HOME/.cache/quorate/kafka/${KAFKA_VERSION}/*" org.apache.kafka.tools.ProducerPerformance`;
  const load = '--topic logs --num-records 300 --record-size 10000 --throughput -1';
  await shell(`${java} --bootstrap-server 127.0.0.1:19191 ${load} --command-property enable.idempotence=false`);
  expect(await runExample('docs/doctor.md', 'early fail-over', shell)).toMatch(/brokers 101, 102, 103: No.*'logs'/s);
});
