/** Real controllers report to the active one, and probe the brokers that it names. */

import { createServer, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { randomUuid } from '../../src/base/uuid.ts';
import { PROBE_CLIENT_ID } from '../../src/brokers/probe/probe-port.ts';
import { AdminClient } from '../../src/client/admin-client.ts';
import { systemRandom } from '../../src/client/system-random.ts';
import { listening } from '../brokers/mock-broker.ts';
import { heartbeatCommand, registerCommand } from '../fixtures/records.ts';
import { PingedBroker } from '../node/watch/pinged-broker.ts';
import { Cluster, STEADY_LEADER } from './cluster.ts';
import { HAS_SEEN_ALL, PAPER_YAML } from './paper-broker.ts';
import { until } from './until.ts';

/** Registers and unfences a Kafka broker that responds to probes. Returns a function that counts the probing nodes. */
async function register(admin: AdminClient, clusterId: string, brokerId: number): Promise<() => number> {
  const broker = new PingedBroker();
  const probing = new Set<Socket>();
  const server = createServer(broker.accept).on('connection', (socket) => {
    // A controller has other connections to a broker too.
    socket.on('data', (request) => request.includes(PROBE_CLIENT_ID) && probing.add(socket));
    socket.on('close', () => probing.delete(socket));
  });
  const command = registerCommand({
    ...{ brokerKind: 'kafka', clusterId, brokerId, incarnationId: randomUuid(systemRandom) },
    logDirs: [randomUuid(systemRandom)],
    listeners: [{ name: 'PLAINTEXT', securityProtocol: 'PLAINTEXT', ...(await listening(server)) }],
    features: [
      { name: 'metadata.version', minVersion: 1, maxVersion: 25 },
      { name: 'kraft.version', minVersion: 0, maxVersion: 1 },
    ],
  });
  await until(async () => {
    const { brokerEpoch } = await admin.execute(command);
    return !(await admin.execute(heartbeatCommand({ brokerId, brokerEpoch, metadataEndOffset: HAS_SEEN_ALL })))
      .isFenced;
  }, `broker ${brokerId} to be unfenced`);
  return () => probing.size;
}

test('each controller probes the brokers, and reports to the next active one when the first is silent', async () => {
  const cluster = await Cluster.create({ controllers: 3, yaml: `${PAPER_YAML}${STEADY_LEADER}` });
  onTestFinished(() => cluster.destroy());
  cluster.startAll();
  const admin = cluster.admin();
  const probingFirst = await register(admin, cluster.clusterId, 101);
  await until(() => probingFirst() === 3, 'the probes of three controllers');

  const silent = await cluster.activeController(admin);
  cluster.signal(silent, 'SIGSTOP');
  const others = AdminClient.connect({ bootstrap: cluster.bootstrap.filter((_, index) => index + 1 !== silent) });
  onTestFinished(() => others.close());
  // Only a reply of the next active controller names this broker.
  const probingSecond = await register(others, cluster.clusterId, 102);
  await until(() => probingSecond() === 2, 'the probes of the other two controllers');
  expect(cluster.logTails(1_000)).not.toMatch(/node-report-failed|ReportNode/);
});
