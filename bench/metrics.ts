/** Measures how long a scrape of a large cluster takes, and what it costs a controller. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { AdminClient } from '../src/client/admin-client.ts';
import type { Cluster } from '../test/e2e/cluster.ts';
import { diagnose } from '../test/e2e/diagnostics.ts';
import { until } from '../test/e2e/until.ts';
import { createTopic, registerPaperBrokers } from './fixture.ts';
import { ms, quantile } from './table.ts';

const BROKERS = 1000;
const TOPICS = 10;
const PARTITIONS = 100_000;
const SCRAPES = 20;
const QUIET_MS = 30;

export async function metrics(
  cluster: Cluster,
  admin: AdminClient,
  note: (what: string, value: string, goal?: string) => void,
): Promise<void> {
  await registerPaperBrokers(cluster, admin, BROKERS);
  for (let i = 0; i < TOPICS; i++) await createTopic(admin, `bulk-${i}`, PARTITIONS);
  const all = `quorate_partitions ${TOPICS * PARTITIONS}`;
  const scrape = async (id: number): Promise<string> => (await fetch(`${cluster.url(id)}/metrics`)).text();
  await until(
    async () => (await Promise.all(cluster.ids.map(scrape))).every((text) => text.includes(all)),
    'all of it',
  );
  const stalls = async (): Promise<string> =>
    (await diagnose(cluster)).map(({ maxStallMs }) => maxStallMs.toFixed(1)).join(' / ');
  await diagnose(cluster);
  // Measure the same time without scrapes.
  for (let i = 0; i < SCRAPES; i++) {
    await createTopic(admin, `quiet-${i}`, 1);
    await sleep(QUIET_MS);
  }
  const without = await stalls();
  const elapsed: number[] = [];
  let bytes = 0;
  for (let i = 0; i < SCRAPES; i++) {
    // A change, so that the partitions are counted again.
    await createTopic(admin, `small-${i}`, 1);
    for (const id of cluster.ids) {
      const started = performance.now();
      bytes = (await scrape(id)).length;
      elapsed.push(performance.now() - started);
    }
  }
  const during = await stalls();
  note(
    `scrape of /metrics with 1,000,000 partitions, 1,000 brokers: p50, longest of ${elapsed.length}`,
    `${ms(quantile(elapsed, 0.5))}, ${ms(Math.max(...elapsed))} (${(bytes / 1024).toFixed(0)} KiB)`,
    '≤ 200 ms',
  );
  note('longest event-loop stall meanwhile, each controller; without scrapes', `${during}; ${without}`, '≤ 20 ms');
}
