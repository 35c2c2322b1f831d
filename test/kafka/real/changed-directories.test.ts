/** A node of an ordinary user keeps its messages when its disks are reordered, or one is not mounted. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { javaProgram, KAFKA_VERSION, kafkaClassPath, kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { freePorts, quorate } from '../../e2e/cluster.ts';
import { Program, run } from '../../e2e/program.ts';
import { until } from '../../e2e/until.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { asOrdinaryUser } from '../../machines/ordinary-user.ts';

const dir = scratchForEachTest();
const [file, a, b] = [join(dir, 'server.properties'), join(dir, 'a'), join(dir, 'b')];
const JVM = ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'];
const STEP_MS = 120_000;

function start(): Program {
  const isRoot = process.getuid?.() === 0;
  if (isRoot) execFileSync('chown', ['-R', '65534', dir]);
  const env = [`QUORATE_KAFKA_CACHE=${dir}`, 'KAFKA_HEAP_OPTS=-Xmx224m', `KAFKA_JVM_PERFORMANCE_OPTS=${JVM.join(' ')}`];
  const wrapper = [...(isRoot ? asOrdinaryUser({ canTrace: false }) : []), 'env', ...env];
  const server = Program.quorate(['server', file, '--format-if-empty', '-t', 'vPeOCWypqUOSepEvx0cbog'], { wrapper });
  onTestFinished(async () => void (await server.crash()));
  return server;
}

async function whileRunning(work: () => Promise<void>): Promise<void> {
  const server = start();
  await until(async () => (await run(['ready', file])).code === 0, 'a ready node', STEP_MS);
  await work();
  await server.stop('SIGTERM');
}

async function untilRefused(message: string): Promise<void> {
  const server = start();
  await until(() => server.stderr.includes(message), message, STEP_MS);
}

test.skipIf(kafkaProblem() !== null)(
  'refuses changed disks, and then has all messages',
  { timeout: 600_000 },
  async () => {
    const classPath = await kafkaClassPath(KAFKA_VERSION);
    cpSync(dirname(classPath), join(dir, KAFKA_VERSION), { recursive: true });
    const [broker, controller] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
    const lines = [
      'process.roles=broker,controller',
      'node.id=1',
      `controller.quorum.voters=1@${controller}`,
      'controller.listener.names=CONTROLLER',
      `listeners=PLAINTEXT://${broker},CONTROLLER://${controller}`,
      'log.cleaner.dedupe.buffer.size=2097152',
    ];
    const configure = (...more: readonly string[]): void => writeFileSync(file, [...lines, ...more].join('\n'));
    const tool = (name: string, flags: readonly string[] = [], input = ''): string => {
      const args = [`org.apache.kafka.tools.${name}`, `--bootstrap-server=${broker}`, '--topic=t', ...flags];
      return execFileSync(javaProgram(), [...JVM, '-cp', classPath, ...args], {
        input,
        encoding: 'utf8',
        stdio: 'pipe',
      });
    };

    configure(`log.dirs=${a},${b}`);
    await whileRunning(async () => {
      await quorate('topics', 'create', '--topic=t', '--partitions=4', '--replication-factor=1', '-c', file);
      const messages = Array.from({ length: 600 }, (_, key) => `${key}\tvalue\n`);
      tool('ConsoleProducer', ['--reader-property', 'parse.key=true'], messages.join(''));
    });

    renameSync(b, join(dir, 'unmounted'));
    mkdirSync(b);
    await untilRefused('the only complete replica of t-');
    renameSync(join(dir, 'unmounted'), b);
    configure(`log.dirs=${b},${a}`);
    await untilRefused(`set metadata.log.dir=${a}`);

    configure(`log.dirs=${b},${a}`, `metadata.log.dir=${a}`);
    mkdirSync(join(b, 'gone-0'));
    writeFileSync(join(b, 'gone-0', 'partition.metadata'), 'version: 0\ntopic_id: MZyW-VMQryJ4WzrstAZ6Dg');
    await whileRunning(async () => {
      const ends = tool('GetOffsetShell').match(/(?<=^t:\d:)\d+/gm) ?? [];
      expect(ends.map(Number).reduce((sum, end) => sum + end, 0)).toBe(600);
      await until(async () => (await quorate('cluster', 'health', '-c', file)).includes('gone-0'), 'a stray partition');
    });
  },
);
