/** One node whose key and certificate come from a config provider, as in the Helm chart. */
import { spawn } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:tls';
import { expect, onTestFailed, onTestFinished, test } from 'vitest';
import { KAFKA_VERSION, kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import { freePorts, quorate } from '../../../e2e/cluster.ts';
import { signalNode } from '../../../e2e/crash.ts';
import { TIMEOUT_MS, until } from '../../../e2e/until.ts';
import { TestCertificates } from '../../../net/tls/test-certificates.ts';
import { installKafka } from '../kafka-home.ts';

const JVM = ['-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'];

test.skipIf(kafkaProblem() !== null).each(['3.9.2', KAFKA_VERSION])(
  'a broker of Kafka %s serves renewed files, also those that a dynamic config names',
  async (version) => {
    const files = await TestCertificates.create();
    onTestFinished(() => files.remove());
    const [inner = 0, outer = 0, controller = 0] = await freePorts(3);
    const renew = async (name: string): Promise<string> => {
      const pair = await files.issue('node');
      files.put(name, pair);
      files.write(`${name}.pem`, pair.key + pair.certificate);
      return new X509Certificate(pair.certificate).serialNumber;
    };
    const expectServed = (port: number, serial: string): Promise<void> =>
      expect.poll(() => serialAt(port, files.path('ca.crt')), { timeout: TIMEOUT_MS, interval: 500 }).toBe(serial);
    const lines = [
      ...['process.roles=broker,controller', 'node.id=1', `log.dirs=${files.path('data')}`],
      `controller.quorum.voters=1@127.0.0.1:${controller}`,
      `listeners=INNER://127.0.0.1:${inner},OUTER://127.0.0.1:${outer},CONTROLLER://127.0.0.1:${controller}`,
      ...['controller.listener.names=CONTROLLER', 'inter.broker.listener.name=INNER'],
      'listener.security.protocol.map=INNER:SSL,OUTER:SSL,CONTROLLER:SSL',
      ...['config.providers=dir', 'log.cleaner.dedupe.buffer.size=2097152'],
      'config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider',
      ...['ssl.keystore.type=PEM', 'ssl.truststore.type=PEM', `ssl.truststore.location=${files.path('ca.crt')}`],
      ...['inner', 'controller'].flatMap((listener) => [
        `listener.name.${listener}.ssl.keystore.key=\${dir:${files.dir}:tls.key}`,
        `listener.name.${listener}.ssl.keystore.certificate.chain=\${dir:${files.dir}:tls.crt}`,
      ]),
      `listener.name.outer.ssl.keystore.location=${files.path('tls.pem')}`,
    ];
    const file = files.write('server.properties', lines.join('\n'));
    const run = (line: string): Promise<string> => quorate(...line.split(' '), '-c', file);
    await renew('tls');
    await run('storage format -t vPeOCWypqUOSepEvx0cbog --release-version 3.9-IV0');
    await start(file, version, files.path('kafka'));

    const renewed = await renew('tls');
    for (const port of [inner, outer, controller]) await expectServed(port, renewed);

    const [key, moved] = ['listener.name.outer.ssl.keystore.location', await renew('moved')];
    await run(`configs alter --broker 1 --add-config ${key}=${files.path('moved.pem')}`);
    await expectServed(outer, moved);
    await expectServed(outer, await renew('moved'));
    await run(`configs alter --broker 1 --delete-config ${key}`);
    for (const port of [outer, inner]) await expectServed(port, renewed);
  },
);

/** The newest release runs as Quorate fetches it, and another one by its script in `home`. */
async function start(file: string, version: string, home: string): Promise<void> {
  await installKafka(home, version, JVM);
  const env = {
    ...process.env,
    KAFKA_HOME: version === KAFKA_VERSION ? '' : home,
    KAFKA_HEAP_OPTS: JVM[0],
    KAFKA_JVM_PERFORMANCE_OPTS: JVM.slice(1).join(' '),
  };
  const node = spawn('bin/quorate', ['server', file], { env });
  const ended = once(node, 'exit');
  let log = '';
  for (const stream of [node.stdout, node.stderr]) stream.on('data', (text) => (log += text));
  onTestFailed(() => console.error(log.slice(-5_000)));
  onTestFinished(async () => {
    signalNode(node, 'SIGTERM');
    await ended;
  });
  await until(() => log.includes('kafka-broker-ready') || node.exitCode !== null, 'the broker');
  expect(node.exitCode).toBeNull();
}

async function serialAt(port: number, caFile: string): Promise<string> {
  const socket = connect({ host: '127.0.0.1', port, ca: readFileSync(caFile) });
  try {
    await once(socket, 'secureConnect');
    return socket.getPeerCertificate().serialNumber;
  } finally {
    socket.destroy();
  }
}
