/**
 * Measures a plan that fills a new broker among a million partitions. The clones that `QUORATE_BENCH_CLONES` lists take
 * turns with this checkout, each with its own controllers and its own command.
 */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Cluster } from '../test/e2e/cluster.ts';
import {
  BENCH_YAML,
  comparedClones,
  createTopic,
  inFlight,
  registerPaperBroker,
  registerPaperBrokers,
} from './fixture.ts';
import { ms, quantile } from './table.ts';

const BROKERS = 100;
const TOPICS = 10_000;
const PARTITIONS_PER_TOPIC = 100;
const ROUNDS = 5;

interface Contender {
  readonly program: string;
  readonly cluster: Cluster;
  readonly times: number[];
}

export async function plan(note: (what: string, value: string) => void): Promise<void> {
  const contenders: Contender[] = [];
  try {
    for (const clone of comparedClones()) {
      const program = join(clone, 'bin', 'quorate');
      const cluster = await Cluster.create({ controllers: 3, yaml: BENCH_YAML, program });
      contenders.push({ program, cluster, times: [] });
      await fill(cluster);
    }
    for (let round = 1; round <= ROUNDS; round++) {
      for (const { program, cluster, times } of contenders) {
        const args = ['partitions', 'rebalance', '--dry-run', '--bootstrap-controller', cluster.bootstrap.join()];
        const startMs = performance.now();
        const { stdout } = await promisify(execFile)(program, args);
        times.push(performance.now() - startMs);
        if (round < ROUNDS) continue;
        const what = `a plan that ${/changes \d+ partitions/.exec(stdout)} of a million: ${program}`;
        note(what, `${ms(quantile(times, 0.5))} (${times.map(ms).join(', ')})`);
      }
    }
  } finally {
    for (const { cluster } of contenders) await cluster.destroy();
  }
}

async function fill(cluster: Cluster): Promise<void> {
  cluster.startAll();
  const admin = cluster.admin();
  await cluster.activeController(admin);
  const brokers = await registerPaperBrokers(cluster, admin, BROKERS);
  await inFlight(TOPICS, 16, (i) => createTopic(admin, `topic-${i}`, PARTITIONS_PER_TOPIC));
  await registerPaperBroker(cluster, admin, Math.max(...brokers.map(({ id }) => id)) + 1, 0);
}
