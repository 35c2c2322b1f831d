/** `quorate server` with real brokers: when a node is ready, and what happens when its broker fails. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { knock } from '../../../src/brokers/probe/dial.ts';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { type Outcome, Program, run } from '../../e2e/program.ts';
import { until } from '../../e2e/until.ts';
import { scratchForAllTests } from '../../fixtures/scratch.ts';
import { pingBroker } from './kafka-client.ts';

const CLUSTER = 'vPeOCWypqUOSepEvx0cbog';
const SMALL_JAVA = ['KAFKA_HEAP_OPTS=-Xmx224m', 'KAFKA_JVM_PERFORMANCE_OPTS=-XX:+UseSerialGC -XX:TieredStopAtLevel=1'];
const START_MS = 180_000;

interface TestNode {
  readonly id: number;
  readonly file: string;
  readonly data: string;
  readonly port: number;
  readonly controller: string;
  readonly http: string;
}

describe.skipIf(kafkaProblem() !== null)('the readiness of nodes with real brokers', () => {
  const dir = scratchForAllTests();
  const programs = new Map<number, Program>();
  let combined: TestNode;
  let alone: TestNode;
  let jmxPort: number;

  /** `controller` null: the node has one itself. */
  async function writeNode(id: number, controller: string | null, ...more: readonly string[]): Promise<TestNode> {
    const [port = 0, own = 0, http = 0, closed = 0] = await freePorts(4);
    const node = {
      ...{ id, port, file: join(dir, `${id}.properties`), data: join(dir, `data-${id}`) },
      ...{ controller: controller ?? `127.0.0.1:${own}`, http: `127.0.0.1:${http}` },
    };
    const lines = [
      `process.roles=${controller === null ? 'broker,controller' : 'broker'}`,
      `node.id=${id}`,
      `controller.quorum.bootstrap.servers=${node.controller}`,
      'controller.listener.names=CONTROLLER',
      `listeners=PLAINTEXT://127.0.0.1:${port}${controller === null ? `,CONTROLLER://${node.controller}` : ''}`,
      // As behind a NAT, the controller cannot watch the listener. So only the supervisor can report a crash at once.
      `advertised.listeners=PLAINTEXT://127.0.0.1:${closed}`,
      `quorate.http.listener=${node.http}`,
      `log.dirs=${node.data}`,
      'log.cleaner.dedupe.buffer.size=2097152',
      ...more,
    ];
    writeFileSync(node.file, `${lines.join('\n')}\n`);
    return node;
  }

  /** Starts the node as systemd does. Its notifications go to a file. */
  function start({ id, file }: TestNode, args: readonly string[], variables: readonly string[] = []): Program {
    const systemd = [`PATH=${join(dir, 'bin')}:${process.env.PATH}`, `NOTIFY_SOCKET=${join(dir, `notified-${id}`)}`];
    const wrapper = ['env', ...SMALL_JAVA, ...systemd, ...variables];
    const program = Program.quorate(['server', file, '--format-if-empty', `-t=${CLUSTER}`, ...args], { wrapper });
    programs.set(id, program);
    return program;
  }

  function isNotified({ id }: TestNode): boolean {
    const file = join(dir, `notified-${id}`);
    return existsSync(file) && readFileSync(file, 'utf8').includes('--ready\n');
  }

  const ready = ({ file }: TestNode): Promise<Outcome> => run(['ready', file]);
  const probe = async ({ http }: TestNode, query = ''): Promise<string> =>
    (await fetch(`http://${http}/readyz${query}`)).text();
  const untilProbe = async (node: TestNode, text: string): Promise<void> => {
    await until(async () => (await ready(node)).stdout.includes(text), `quorate ready to say ${text}`, START_MS);
    expect(await probe(node)).toContain('not ready');
  };
  const explain = async ({ id, controller }: TestNode): Promise<string> =>
    (await run(['brokers', 'explain', `${id}`, '--bootstrap-controller', controller])).stdout;

  function brokerPid({ id }: TestNode): number {
    const started = [...(programs.get(id)?.stdout ?? '').matchAll(/"kafka-broker-started","pid":(\d+)/g)];
    const pid = started.at(-1)?.[1];
    if (pid === undefined) throw new Error('no broker was started');
    return Number(pid);
  }

  /** Waits until the probe first succeeds, and expects that the broker serves at that moment. */
  async function expectServesWhenReady(node: TestNode): Promise<void> {
    await until(async () => (await probe(node)) === 'ok\n', 'the node to be ready', START_MS);
    expect(await knock({ host: '127.0.0.1', port: node.port }, 2_000)).toBeNull();
    await pingBroker(`127.0.0.1:${node.port}`);
    expect(await explain(node)).not.toContain('is fenced');
    await until(async () => (await ready(node)).code === 0, '`quorate ready` to agree');
    await until(() => isNotified(node), 'the notification of systemd');
  }

  beforeAll(async () => {
    mkdirSync(join(dir, 'bin'));
    writeFileSync(join(dir, 'bin', 'systemd-notify'), '#!/bin/sh\necho "$1" >>"$NOTIFY_SOCKET"\n', { mode: 0o755 });
    combined = await writeNode(1, null);
    alone = await writeNode(101, combined.controller);
    [jmxPort = 0] = await freePorts(1);
  });
  afterEach(({ task }) => {
    if (task.result?.state !== 'fail') return;
    for (const [id, { stdout, stderr }] of programs) console.error(`--- node ${id}\n${stdout.slice(-4000)}${stderr}`);
  });
  afterAll(() => Promise.all([...programs.values()].map((program) => program.crash())));

  test('a setting that Kafka rejects is named with its line by every check, and nothing is formatted', async () => {
    const node = await writeNode(2, null, 'log.retention.hours=7d');
    const line = `${node.file}:10:21 log.retention.hours: Kafka rejects it: Invalid value 7d`;
    expect(await run(['doctor', node.file])).toMatchObject({ code: 10, stdout: expect.stringContaining(line) });
    const server = start(node, ['--standalone']);
    expect([(await server.ended).code, server.stderr]).toEqual([2, expect.stringContaining(line)]);
    expect(existsSync(node.data)).toBe(false);
  });

  test("the controller stays, and health has the broker's error, if the broker fails at every start", async () => {
    const node = await writeNode(3, null);
    const server = start(node, ['--standalone', '--override', 'kafka.metrics.reporters=no.such.Reporter']);
    await until(() => server.stdout.split('"kafka-broker-started"').length > 4, 'the fourth start', START_MS);
    expect(await run(['cluster', 'health', '--json', '-c', node.file])).toMatchObject({
      code: 10,
      stdout: expect.stringMatching(/broker-not-starting.*ClassNotFoundException: no\.such\.Reporter/s),
    });
    await server.crash();
    expect(isNotified(node)).toBe(false);
  });

  test('a node is not ready until its broker serves', async () => {
    const levels = ['KAFKA_LOG4J_ROOT_LOGLEVEL=WARN', 'KAFKA_LOG4J_LOGGERS=kafka.server.KafkaRaftServer=INFO'];
    const server = start(combined, ['--standalone'], [`JMX_PORT=${jmxPort}`, ...levels]);
    await server.prints(/kafka-broker-started/, START_MS);
    process.kill(brokerPid(combined), 'SIGSTOP');
    await until(async () => (await probe(combined, '?exclude=broker')) === 'ok\n', 'the controller to be ready');
    expect(await probe(combined)).toBe('not ready: `quorate ready` on the node says why\n');
    expect(await ready(combined)).toMatchObject({
      code: 10,
      stdout: expect.stringContaining('the broker is starting'),
    });
    expect(isNotified(combined)).toBe(false);
    process.kill(brokerPid(combined), 'SIGCONT');
    await expectServesWhenReady(combined);
  });

  test("the broker gets the JMX port and the log levels of Kafka's variables", async () => {
    expect(await knock({ host: '127.0.0.1', port: jmxPort }, 2_000)).toBeNull();
    await programs.get(combined.id)?.prints(/INFO kafka.server.KafkaRaftServer.*Kafka Server started/);
    expect(programs.get(combined.id)?.stdout).not.toContain('INFO kafka.server.BrokerServer');
  });

  test('a broker without a controller is ready while it is unfenced', async () => {
    expect(await ready(alone)).toMatchObject({ code: 10 });
    await start(alone, []).prints(/kafka-broker-started/, START_MS);
    await expectServesWhenReady(alone);
    process.kill(brokerPid(alone), 'SIGSTOP');
    await untilProbe(alone, 'the broker is fenced');
    await until(async () => (await ready(alone)).code === 10, '`quorate ready` to fail');
    process.kill(brokerPid(alone), 'SIGCONT');
    await expectServesWhenReady(alone);
    expect(await programs.get(alone.id)?.stop()).toMatchObject({ code: 0 });
  });

  test('a killed broker is fenced because its process ended, and its successor is ready again', async () => {
    const killed = brokerPid(combined);
    process.kill(killed, 'SIGKILL');
    await until(() => brokerPid(combined) !== killed, 'the next broker');
    // The successor must not replace the registration before it has been explained.
    process.kill(brokerPid(combined), 'SIGSTOP');
    expect(await explain(combined)).toContain('Its process ended; it was fenced');
    expect(await ready(combined)).toMatchObject({ code: 10, stdout: expect.stringContaining('was ended by SIGKILL') });
    process.kill(brokerPid(combined), 'SIGCONT');
    await expectServesWhenReady(combined);
  });

  test('a broker that keeps crashing is not ready although it serves, and its controller stays', async () => {
    process.kill(brokerPid(combined), 'SIGKILL');
    await untilProbe(combined, 'the broker has crashed 2 times');
    expect(await knock({ host: '127.0.0.1', port: combined.port }, 2_000)).toBeNull();
    expect(await ready(combined)).toMatchObject({ code: 10 });
    expect(await probe(combined, '?exclude=broker')).toBe('ok\n');
    expect(await programs.get(combined.id)?.stop()).toMatchObject({ code: 0 });
  });
});
