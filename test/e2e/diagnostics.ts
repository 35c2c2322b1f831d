/** Reads the figures that controllers write into their logs. */
import { readFileSync } from 'node:fs';
import { must } from '../../src/base/assert.ts';
import type { Diagnostics } from '../../src/server/runtime/loop/loop-monitor.ts';
import type { Cluster } from './cluster.ts';
import { until } from './until.ts';

/** The second collection waits until the buffers of the first are freed. */
const COLLECT = "process.prependListener('SIGUSR2', () => { gc(); gc(); })";

/** With these flags of Node, a controller collects its garbage before it responds to {@link diagnose}. */
export const DIAGNOSE_WITHOUT_GARBAGE: readonly string[] = [
  '--expose-gc',
  `--import=data:text/javascript,${encodeURIComponent(COLLECT)}`,
];

/** Requests the controllers' figures since the last request. */
export function diagnose(cluster: Cluster, ids: readonly number[] = cluster.ids): Promise<Diagnostics[]> {
  return Promise.all(ids.map((id) => diagnoseOne(cluster, id)));
}

export async function diagnoseOne(cluster: Cluster, id: number): Promise<Diagnostics> {
  const logged = (): Diagnostics[] => eventsOf(cluster, id, 'diagnostics');
  const before = logged().length;
  cluster.signal(id, 'SIGUSR2');
  await until(() => logged().length > before, `the diagnostics of controller ${id}`);
  return must(logged().at(-1), 'the controller has logged its diagnostics');
}

/** The events with this name in a controller's log. */
export function eventsOf<T>(cluster: Cluster, id: number, event: string): T[] {
  return readFileSync(cluster.logFile(id), 'utf8')
    .split('\n')
    .filter((line) => line.includes(`"event":"${event}"`))
    .map((line) => JSON.parse(line) as T);
}
