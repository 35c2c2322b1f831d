/** What a node relies on in its broker: the sockets, the response to ApiVersions, and the files of the logs. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { hasTls, probePort } from '../../../src/brokers/probe/probe-port.ts';
import { AdminClient } from '../../../src/client/admin-client.ts';
import { loadKafkaBroker } from '../../../src/config/kafka/kafka-broker.ts';
import { KAFKA_VERSION, kafkaClassPath } from '../../../src/jvm/kafka-release.ts';
import type { BrokerListener } from '../../../src/metadata/records.ts';
import { LogReader } from '../../../src/node/broker-data/logs/log-reader.ts';
import { BrokerSupervisor } from '../../../src/node/supervisor/broker/broker-supervisor.ts';
import { kafkaProgram } from '../../../src/node/supervisor/broker/kafka-program.ts';
import {
  agentShutdown,
  chooseSocketShutdown,
  type SocketShutdown,
} from '../../../src/node/supervisor/broker/socket-shutdown.ts';
import { freePorts, quorate } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { open } from '../../node/supervisor/broker/served-process.ts';
import { installKafka } from './kafka-home.ts';
import { KafkaProcesses } from './kafka-processes.ts';
import { SecuredListener } from './secured-listener.ts';

const PROTOCOLS = ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'] as const;
const JVM = ['-Xmx200m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'];
const TIMEOUT_MS = 240_000;

describe.each([KAFKA_VERSION, '3.9.2'])('a broker of Kafka %s', (version) => {
  let cluster: KafkaProcesses;
  let supervisor: BrokerSupervisor;
  let reader: LogReader;
  let admin: AdminClient;
  let listeners: readonly BrokerListener[];
  let [file, dir, jvm] = ['', '', ['']];
  let pid: number;
  const log = vi.fn();

  async function startBroker(sockets: SocketShutdown): Promise<void> {
    supervisor = new BrokerSupervisor({
      ...{ broker: must(loadKafkaBroker(file), 'the file has a broker'), sockets, registrationTimeoutMs: TIMEOUT_MS },
      ...{ logger: { log, setEpochSource: vi.fn() }, onGone: vi.fn(), onChange: vi.fn() },
      command: await kafkaProgram({ err: vi.fn() }, { KAFKA_HOME: join(cluster.dir, 'kafka') }, sockets.javaOption),
      registration: () => ({ kind: 'unknown' }),
    });
    await until(() => supervisor.problem === null || supervisor.hasFailedStart, 'the broker', TIMEOUT_MS);
    expect(supervisor.problem).toBeNull();
    // vitest forgets the calls before each test.
    pid = log.mock.calls.find(([, event]) => event === 'kafka-broker-started')?.[2].pid;
  }

  beforeAll(async () => {
    cluster = await KafkaProcesses.start(1, [], 'quorate', ['--release-version', '3.9-IV0']);
    jvm = [...JVM, '-cp', await kafkaClassPath(version)];
    await installKafka(join(cluster.dir, 'kafka'), version, JVM);
    dir = join(cluster.dir, 'data');
    const ports = await freePorts(PROTOCOLS.length);
    listeners = PROTOCOLS.map((name, at) => ({
      name,
      securityProtocol: name,
      host: '127.0.0.1',
      port: ports[at] ?? 0,
    }));
    const secured = (await SecuredListener.create(cluster.dir)).linesForAll(['SASL_PLAINTEXT', 'SASL_SSL']);
    const lines = [
      ...['process.roles=broker', 'node.id=7', 'controller.listener.names=CONTROLLER', `log.dirs=${dir}`],
      `controller.quorum.bootstrap.servers=${cluster.controllers}`,
      `listeners=${listeners.map(({ name, host, port }) => `${name}://${name === 'SASL_SSL' ? '' : host}:${port}`)}`,
      `advertised.listeners=${listeners.map(({ name, host, port }) => `${name}://${host}:${port}`)}`,
      `listener.security.protocol.map=CONTROLLER:PLAINTEXT,${PROTOCOLS.map((name) => `${name}:${name}`)}`,
      ...secured.filter((line) => /^(ssl|sasl\.enabled|listener\.name)\./.test(line)),
      ...['log.preallocate=true', 'log.segment.bytes=1048576', 'log.cleaner.dedupe.buffer.size=2097152'],
      'replica.high.watermark.checkpoint.interval.ms=3600000',
    ];
    file = cluster.writeFile('server.properties', lines.join('\n'));
    await quorate('storage', 'format', '-t', cluster.clusterId, '-c', file);
    reader = new LogReader([dir], log);
    admin = AdminClient.connect({ bootstrap: [cluster.controllers] });
    await startBroker(await chooseSocketShutdown());
  }, TIMEOUT_MS);

  afterAll(async () => {
    reader?.close();
    await admin?.close();
    await supervisor?.kill();
    await cluster?.destroy();
  });

  test.each(PROTOCOLS)('shows the offset of its metadata through a lock-out, with %s', async (protocol) => {
    const listener = must(
      listeners.find(({ name }) => name === protocol),
      'each protocol has a listener',
    );
    const probe = async (): Promise<string> =>
      (await probePort(listener, { hasTls: hasTls(listener), timeoutMs: TIMEOUT_MS })).kind;
    process.kill(pid, 'SIGSTOP');
    expect(await supervisor.lockOut()).toBe(true);
    const waiting = supervisor.metadataOffset(listener, null);
    expect(await probe()).toBe('closed');
    process.kill(pid, 'SIGCONT');
    const before = must(await waiting, 'the broker responds when it wakes up');
    await cluster.createTopic(protocol.toLowerCase());
    await until(async () => {
      const offset = (await supervisor.metadataOffset(listener, null)) ?? 0;
      return offset > before && offset + 1 === (await admin.describeQuorum()).highWatermark;
    }, 'the offset of the last record of the metadata');
    expect(await probe()).toBe('closed');
    supervisor.letIn();
    expect(await probe()).toBe('broker');
    expect(log.mock.calls.filter(([, event]) => event === 'probe-failed')).toEqual([]);
  });

  test('writes logs that show a producer without idempotence, also in an earlier segment', async () => {
    const topics = ['my.mixed', 'idempotent', 'empty'];
    for (const topic of topics) await cluster.createTopic(topic);
    // Ten of these messages fill a segment.
    const writes = ['my.mixed:1:1', 'my.mixed:all:12', 'idempotent:all:12'];
    const program = ['test/kafka/real/LargeMessages.java', `127.0.0.1:${listeners[0]?.port}`];
    await promisify(execFile)('java', [...jvm, ...program, ...writes]);
    expect(await reader.read(null)).toEqual({ plainTopics: ['my.mixed'], isComplete: true });
  });

  test('shows its offset between the sweeps of the agent', async () => {
    await supervisor.stop();
    await startBroker(agentShutdown('a test'));
    const listener = must(listeners[1], 'there is a listener with TLS');
    for (let sweeps = 0; sweeps < 2; sweeps++) {
      expect(await supervisor.metadataOffset(listener, null)).toBeGreaterThan(0);
      const client = await open(listener.port);
      await until(async () => (await supervisor.lockOut()) && client.destroyed, 'a sweep');
    }
  });
});
