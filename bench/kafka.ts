/**
 * Measures real Kafka brokers with Quorate's controllers and with Kafka's own, one after the other on this machine.
 * Brokers, client and configuration files are the same.
 */
import type { Admin } from '@platformatic/kafka';
import { kafkaProblem } from '../src/jvm/kafka-release.ts';
import { hasKafkaError, newAdmin } from '../test/kafka/real/kafka-client.ts';
import { KafkaProcesses } from '../test/kafka/real/kafka-processes.ts';
import { ms, quantile } from './table.ts';

type Note = (what: string, value: string, goal?: string) => void;

const BROKERS = [101, 102, 103];
const TOPICS = 300;
const KILLS = 5;
const CLIENTS = 16;

interface Figures {
  readonly oneClientMs: number;
  readonly perSecond: number;
  readonly failoverMs: number;
  readonly residentMib: number;
}

export async function kafka(note: Note): Promise<void> {
  const problem = kafkaProblem();
  if (problem !== null) {
    note('real Kafka brokers', `left out: ${problem}`);
    return;
  }
  const ours = await measure('quorate');
  const theirs = await measure('kafka');
  const compare = (what: string, figure: (of: Figures) => string): void =>
    note(`Kafka brokers: ${what}`, `${figure(ours)}, with Kafka's controllers ${figure(theirs)}`);
  compare('create a topic through a broker, 1 client: p50', ({ oneClientMs }) => ms(oneClientMs));
  compare(`the same, ${CLIENTS} clients`, ({ perSecond }) => `${Math.round(perSecond)}/s`);
  compare('kill -9 of the active controller → next topic created: p50', ({ failoverMs }) => ms(failoverMs));
  compare('memory of the active controller', ({ residentMib }) => `${Math.round(residentMib)} MiB`);
}

async function measure(controllers: 'quorate' | 'kafka'): Promise<Figures> {
  const cluster = await KafkaProcesses.start(3, [], controllers);
  try {
    await Promise.all(BROKERS.map((id) => cluster.startBroker(id, { heap: '512m' })));
    const connect = async (): Promise<Admin> => {
      const client = newAdmin(cluster.brokers, { timeout: 2000, retries: 1000, retryDelay: 20 });
      await client.listApis();
      return client;
    };
    const admin = await connect();
    // A broker handles one request of a connection at a time, so concurrent requests need separate clients.
    const clients = await Promise.all(Array.from({ length: CLIENTS }, connect));
    for (let i = 0; i < TOPICS; i++) await create(admin, `warm-${i}`);
    const latencies: number[] = [];
    for (let i = 0; i < TOPICS; i++) latencies.push(await create(admin, `one-${i}`));
    const started = performance.now();
    let next = 0;
    const worker = async (client: Admin): Promise<void> => {
      while (next < TOPICS) await create(client, `many-${next++}`);
    };
    await Promise.all(clients.map(worker));
    const perSecond = (TOPICS * 1000) / (performance.now() - started);
    const active = await cluster.activeController();
    const residentMib = cluster.residentBytes(`controller-${active}`) / 1024 ** 2;
    const gaps: number[] = [];
    for (let kill = 0; kill < KILLS; kill++) {
      const leader = await cluster.activeController();
      await cluster.kill(`controller-${leader}`);
      gaps.push(await create(admin, `after-${kill}`));
      cluster.startController(leader);
      await cluster.untilVotersCaughtUp();
    }
    await Promise.all([admin, ...clients].map((client) => client.close()));
    return { oneClientMs: quantile(latencies, 0.5), perSecond, failoverMs: quantile(gaps, 0.5), residentMib };
  } finally {
    await cluster.destroy();
  }
}

/** Creates a topic, and returns how many milliseconds it took. */
async function create(admin: Admin, topic: string): Promise<number> {
  const started = performance.now();
  try {
    await admin.createTopics({ topics: [topic], partitions: 1, replicas: 1 });
  } catch (thrown) {
    // The client retries while there is no active controller. An attempt that timed out may have created the topic.
    if (!hasKafkaError(thrown, 'TOPIC_ALREADY_EXISTS')) throw thrown;
  }
  return performance.now() - started;
}
