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
/** Connections and lazy parts may still add up in the first periods. A leak goes on through all. */
const MAX_PERIODS = 6;
/** These have limits that only the whole run reaches. */
const CACHES = [
  ...['AuditFile', 'BoundedMap', 'ChannelzTrace', 'ElectionHistory', 'RecentSamples'],
  ...['EncodedBatches', 'EpochHistory', 'PendingRequests', 'Segment', 'StateComparison', 'StateHashes', 'TailCache'],
];
/** Made at their first use: the 1,024 shards of a table, and the prototype of each generator function. */
const LAZY = /^(Map in (CowMap|\w+Table):|Generator in )/;

interface Period {
  readonly census: Census;
  /** The lowest count after any round, which leaves out what is only open for a moment. */
  readonly handles: ReadonlyMap<string, number>;
}

/** Returns what has grown in every period after the first. Ends as soon as nothing has. */
export async function findPiles(cluster: AgingCluster): Promise<readonly string[]> {
  // The first node has the roles of the second.
  const nodes = cluster.lastingNodes.slice(1);
  const periods = [await runPeriod(cluster, nodes, 0), await runPeriod(cluster, nodes, PERIOD)];
  const grownInNext = async (): Promise<readonly string[]> => {
    periods.push(await runPeriod(cluster, nodes, periods.length * PERIOD));
    return nodes.flatMap(({ id }, at) => {
      const period = (index: number): Period => must(periods.at(index)?.[at], 'each node has three periods');
      return grownIn(period(-3), period(-2), period(-1)).map((what) => `node ${id}, ${what}`);
    });
  };
  let piles = await grownInNext();
  while (piles.length > 0 && periods.length < MAX_PERIODS) {
    console.log(`still growing after ${periods.length * PERIOD} rounds: ${piles.join('; ')}`);
    const suspects = piles.map(withoutCounts);
    piles = (await grownInNext()).filter((pile) => suspects.includes(withoutCounts(pile)));
  }
  return piles;
}

function withoutCounts(pile: string): string {
  return pile.slice(0, pile.lastIndexOf(':'));
}

async function runPeriod(cluster: AgingCluster, nodes: readonly ServerProcess[], after: number): Promise<Period[]> {
  const watched = nodes.map((node) => ({ node, handles: new Map<string, number>() }));
  for (let round = after + 1; round <= after + PERIOD; round++) {
    await cluster.runRound(round);
    if (round % (PERIOD / MIN_GAIN) === 0) await cluster.addAndRemoveBroker();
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
  return [...handles, ...piles.filter((pile) => !LAZY.test(pile))];
}
