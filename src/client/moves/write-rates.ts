/**
 * Measures how many bytes per second are written to each partition: it reads the size of the log again, at the broker
 * that has reported it before. That counts bytes as they are stored, and needs no right on the topics.
 *
 * Retention and compaction shrink a log by whole segments, which hides its growth. Such a log is measured again.
 */
import type { Host } from '../../base/host.ts';
import { counted } from '../../base/text/sentences.ts';
import type { Layout } from '../../planner/layout.ts';
import { type ClusterLayout, NO_BROKER, type SizesOf } from './cluster-layout.ts';

export const DEFAULT_MEASURE_SECONDS = 5;
const MAX_ATTEMPTS = 3;
const UNKNOWN = -1;

export interface WriteMeter extends Pick<Host, 'monotonicMs' | 'pause'> {
  /** The least time between two sizes of a log. 0: nothing is measured. */
  readonly windowMs: number;
  readonly onStart?: () => void;
}

/** The sizes of some logs at one time. */
interface Sample {
  readonly atMs: number;
  readonly logs: readonly { readonly index: number; readonly brokerId: number; readonly bytes: number }[];
}

/** Sets the write rates of the layout. Returns notes on what it could not measure. */
export async function measureWrites(
  cluster: ClusterLayout,
  sizesOf: SizesOf,
  meter: WriteMeter,
): Promise<readonly string[]> {
  const { layout } = cluster;
  if (meter.windowMs === 0 || cluster.sizeProblem !== null || cluster.unsized === layout.size) return [];
  meter.onStart?.();
  const rates = new Float64Array(layout.size).fill(UNKNOWN);
  let unmeasured = layout.size - cluster.unsized;
  let samples: Iterable<Sample> = firstSamples(cluster);
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const shrunk: Sample[] = [];
    for (const { atMs: beforeMs, logs } of samples) {
      if (logs.length === 0) continue;
      const waitMs = beforeMs + meter.windowMs - meter.monotonicMs();
      if (waitMs > 0) await meter.pause(waitMs);
      const sizes = await sizesOf(logs.map(({ index, brokerId }) => ({ brokerId, ...cluster.partitionAt(index) })));
      // Rates of only some topics would mislead the plan.
      if (typeof sizes === 'string') return [`the plan does not know the writes: ${sizes}`];
      const atMs = meter.monotonicMs();
      const seconds = Math.max(meter.windowMs, atMs - beforeMs) / 1_000;
      const again = logs.flatMap((log, at) => {
        const bytes = sizes[at] ?? null;
        if (bytes === null) return [];
        if (bytes < log.bytes) return [{ ...log, bytes }];
        rates[log.index] = (bytes - log.bytes) / seconds;
        unmeasured--;
        return [];
      });
      shrunk.push({ atMs, logs: again });
    }
    samples = shrunk;
  }
  assumeTopicMeans(layout, rates);
  layout.setWriteRates(rates);
  if (unmeasured === 0) return [];
  const why = 'the logs keep shrinking, or their brokers no longer report them';
  const what = `the writes of ${counted(unmeasured, 'partition')} could not be measured`;
  return [`${what}, so the plan assumes the mean of each topic: ${why}`];
}

/** If unknown rates counted as 0, a broker that does not answer would look idle, and get more. */
function assumeTopicMeans(layout: Layout, rates: Float64Array): void {
  for (let index = rates.indexOf(UNKNOWN); index !== -1; index = rates.indexOf(UNKNOWN, index)) {
    const { start, end } = layout.topicOf(index);
    const known = rates.subarray(start, end).filter((rate) => rate !== UNKNOWN);
    const mean = known.reduce((sum, rate) => sum + rate, 0) / Math.max(1, known.length);
    for (let at = index; at < end; at++) if (rates[at] === UNKNOWN) rates[at] = mean;
  }
}

/** Only one of them is in memory at a time. */
function* firstSamples({ layout, readings }: ClusterLayout): Generator<Sample> {
  for (const { first, atMs, brokerIds } of readings) {
    const logs = Array.from(brokerIds, (brokerId, at) => {
      return { index: first + at, brokerId, bytes: layout.bytesOf(first + at) };
    });
    yield { atMs, logs: logs.filter(({ brokerId }) => brokerId !== NO_BROKER) };
  }
}
