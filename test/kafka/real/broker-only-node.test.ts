/** `quorate server` runs a broker without a controller, while the cluster goes back to Kafka's controllers. */
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { Program, run } from '../../e2e/program.ts';
import { until } from '../../e2e/until.ts';
import { KafkaProcesses } from './kafka-processes.ts';

const SMALL_JAVA = ['KAFKA_HEAP_OPTS=-Xmx224m', 'KAFKA_JVM_PERFORMANCE_OPTS=-XX:+UseSerialGC -XX:TieredStopAtLevel=1'];
const STEP_MS = 180_000;

describe.skipIf(kafkaProblem() !== null)('a node with only a broker', { timeout: 600_000 }, () => {
  test("is ready again after the way back to Kafka's controllers, without a restart", async () => {
    const cluster = await KafkaProcesses.start(1, [], 'quorate', ['--release-version', '3.9-IV0']);
    onTestFinished(() => cluster.destroy());
    const [port, http] = await freePorts(2);
    const lines = [
      'process.roles=broker',
      'node.id=101',
      `controller.quorum.voters=1@${cluster.controllers}`,
      'controller.listener.names=CONTROLLER',
      `listeners=PLAINTEXT://127.0.0.1:${port}`,
      `quorate.http.listener=127.0.0.1:${http}`,
      `log.dirs=${join(cluster.dir, 'broker-101')}`,
      'log.cleaner.dedupe.buffer.size=2097152',
    ];
    const file = cluster.writeFile('server.properties', lines.join('\n'));
    const args = ['server', file, '--format-if-empty', `--cluster-id=${cluster.clusterId}`];
    const server = Program.quorate(args, { wrapper: ['env', ...SMALL_JAVA] });
    onTestFinished(async () => void (await server.crash()));
    const untilProbe = (text: string): Promise<void> =>
      until(async () => (await (await fetch(`http://127.0.0.1:${http}/readyz`)).text()).includes(text), text, STEP_MS);
    await untilProbe('ok\n');
    await cluster.kill('controller-1', 'SIGTERM');
    await untilProbe('not ready');
    await until(
      async () => (await run(['ready', file])).stdout.includes('no active controller responds'),
      'the reason',
    );
    cluster.startController(1);
    await untilProbe('ok\n');

    await cluster.giveBack();
    await server.prints(/the controllers are Kafka's own/, STEP_MS);
    await untilProbe('ok\n');
    await until(async () => (await run(['ready', file])).code === 0, '`quorate ready` to agree');
    const create = ['--bootstrap-server', `127.0.0.1:${port}`, '--create', '--topic', 'on-kafka'];
    await until(
      async () => (await cluster.tool('org.apache.kafka.tools.TopicCommand', create)) !== '',
      'a topic',
      STEP_MS,
    );
    expect(server.stdout.match(/"kafka-broker-started"/g)).toHaveLength(1);
  });
});
