/** The short form. Sizes are still rising after so few rounds, so it counts objects, files and processes instead. */
import { readFileSync } from 'node:fs';
import { must } from '../../src/base/assert.ts';
import type { AgingCluster } from './aging-cluster.ts';
import { type Census, censusOf, pilesOf } from './heap-census.ts';
import { handlesOf } from './resources.ts';
import type { ServerProcess } from './server-process.ts';

/** After so many rounds, the turns of leaders and brokers repeat. */
const PERIOD = 9;
/** So often in a period, each node leads, serves clients, and restarts its broker. */
const MIN_GAIN = 3;
/** These have limits that only the whole run reaches. */
const CACHES = [
  ...['AuditFile', 'ChannelzTrace', 'ElectionHistory', 'RecentSamples'],
  ...['EncodedBatches', 'EpochHistory', 'PendingRequests', 'Segment', 'StateComparison', 'StateHashes', 'TailCache'],
];
/** A table makes each of its 1,024 shards when it first needs it. */
const SHARDS = /^Map in (CowMap|\w+Table):/;

interface Period {
  readonly census: Census;
  /** The lowest count after any round, which leaves out what is only open for a moment. */
  readonly handles: ReadonlyMap<string, number>;
}

/** Returns what has grown in both periods after the first. */
export async function findPiles(cluster: AgingCluster): Promise<readonly string[]> {
  // The first node has the roles of the second.
  const nodes = cluster.lastingNodes.slice(1);
  const periods: (readonly Period[])[] = [];
  for (let index = 0; index < 3; index++) periods.push(await runPeriod(cluster, nodes, index * PERIOD));
  return nodes.flatMap(({ id }, at) => {
    const period = (index: number): Period => must(periods[index]?.[at], 'each node has three periods');
    return grownIn(period(0), period(1), period(2)).map((what) => `node ${id}: ${what}`);
  });
}

async function runPeriod(cluster: AgingCluster, nodes: readonly ServerProcess[], after: number): Promise<Period[]> {
  const watched = nodes.map((node) => ({ node, handles: new Map<string, number>() }));
  for (let round = after + 1; round <= after + PERIOD; round++) {
    await cluster.runRound(round);
    await cluster.addAndRemoveBroker();
    for (const { node, handles } of watched)
      for (const [name, count] of Object.entries(handlesOf(node)))
        handles.set(name, Math.min(count, handles.get(name) ?? count));
  }
  return Promise.all(
    watched.map(async ({ node, handles }) => {
      const file = `${node.dir}-${after + PERIOD}.heapsnapshot`;
      await node.request({ kind: 'heapSnapshot', file });
      return { census: censusOf(readFileSync(file, 'utf8'), CACHES), handles };
    }),
  );
}

function grownIn(first: Period, second: Period, third: Period): readonly string[] {
  const handles = [...third.handles].flatMap(([name, last]) => {
    const [before = 0, middle = 0] = [first.handles.get(name), second.handles.get(name)];
    return Math.min(middle - before, last - middle) < MIN_GAIN ? [] : [`${name}: ${before} → ${middle} → ${last}`];
  });
  const piles = pilesOf(first.census, second.census, third.census, MIN_GAIN);
  return [...handles, ...piles.filter((pile) => !SHARDS.test(pile))];
}
