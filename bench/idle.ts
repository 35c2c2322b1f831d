/**
 * The processor time of three idle controllers with 1,000 brokers. The brokers are clients in this process: they send
 * heartbeats, follow the log, and advertise a port that accepts the controllers' connections.
 */
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { BrokerClient } from '../src/client/broker-client.ts';
import { Cluster } from '../test/e2e/cluster.ts';
import { comparedClones, inFlight, processorMs } from './fixture.ts';
import { quantile } from './table.ts';

const BROKERS = 1_000;
const ROUNDS = 3;
const WARM_UP_MS = 15_000;
const MEASURE_MS = 15_000;

export async function idle(note: (what: string, value: string) => void): Promise<void> {
  const clones = comparedClones().map((path) => ({ path, percents: [] as number[] }));
  for (let round = 0; round < ROUNDS; round++) {
    for (const { path, percents } of clones) percents.push(await idlePercent(path));
  }
  for (const { path, percents } of clones) {
    const all = percents.map((percent) => percent.toFixed(1)).join(', ');
    note(
      `processor time with 1,000 idle brokers: ${path}`,
      `${quantile(percents, 0.5).toFixed(1)} % of a core (${all})`,
    );
  }
}

async function idlePercent(clone: string): Promise<number> {
  const cluster = await Cluster.create({ controllers: 3, program: join(clone, 'bin', 'quorate') });
  // A controller that is killed resets its connections.
  const listener = createServer((socket) => socket.on('error', () => socket.destroy()).resume());
  const brokers: BrokerClient[] = [];
  try {
    await once(listener.listen(0, '127.0.0.1'), 'listening');
    const { port } = listener.address() as AddressInfo;
    const listeners = [{ name: 'PLAINTEXT', host: '127.0.0.1', port, securityProtocol: 'PLAINTEXT' as const }];
    cluster.startAll();
    await cluster.activeController(cluster.admin());
    await inFlight(BROKERS, 20, async (index) => {
      const broker = new BrokerClient({ brokerId: 1_001 + index, bootstrap: cluster.bootstrap, listeners });
      brokers.push(broker);
      await broker.start();
      await broker.ready();
    });
    await sleep(WARM_UP_MS);
    const pids = cluster.ids.map((id) => cluster.pid(id));
    const [usedMs, startMs] = [processorMs(pids), performance.now()];
    await sleep(MEASURE_MS);
    if (brokers.some(({ isFenced }) => isFenced)) throw new Error('a broker was fenced during the measurement');
    return (100 * (processorMs(pids) - usedMs)) / (performance.now() - startMs);
  } finally {
    await Promise.all(brokers.map((broker) => broker.close()));
    await cluster.destroy();
    listener.close();
  }
}
