/**
 * The metrics of a shadow and of a stand-in: those of a controller that the metadata and Kafka's leader provide, and a
 * few of their own. What only a leader or a node with a log of Quorate's can measure is left out.
 */

import type { KafkaFollowerKind } from '../console/api.ts';
import { CONTROLLER_METRICS } from './controller-metrics.ts';
import type { Metric, MetricTable } from './exposition.ts';
import type { KafkaScrape } from './kafka-metric.ts';
import { PROCESS_METRICS } from './process-metrics.ts';
import { type CommonScrape, gauge } from './scrape.ts';
import { STRIMZI_METRICS } from './strimzi-metrics.ts';

export interface ShadowScrape extends CommonScrape, KafkaScrape {
  readonly kind: KafkaFollowerKind;
  /** null: no leader has answered since the start. */
  readonly msSinceLeader: number | null;
}

/** The metrics that a controller does not have. */
export const SHADOW_METRICS = {
  quorate_follows_kafka: gauge<ShadowScrape>(
    "1 while this node follows Kafka's controllers; label as: shadow or stand-in.",
    ({ kind }) => [[{ as: kind === 'shadow' ? 'shadow' : 'stand-in' }, 1]],
  ),
  quorate_kafka_leader_silence_seconds: gauge<ShadowScrape>(
    "Time since Kafka's leader last answered, and so the age of the other metrics; absent before its first response.",
    ({ msSinceLeader }) => (msSinceLeader === null ? null : msSinceLeader / 1000),
  ),
};

const OF_NODE: MetricTable<ShadowScrape> = {
  ...SHADOW_METRICS,
  ...selected(CONTROLLER_METRICS, [
    'quorate_leader_id',
    'quorate_high_watermark',
    'quorate_applied_offset',
    'quorate_lag_records',
    'quorate_event_loop_busy_seconds_total',
    'quorate_bound_in_use',
    'quorate_bound_limit',
    'quorate_bound_refused_total',
    'quorate_certificate_expiry_timestamp_seconds',
    'quorate_build_info',
  ]),
  ...PROCESS_METRICS,
};

const OF_CLUSTER: MetricTable<ShadowScrape> = selected(CONTROLLER_METRICS, [
  'quorate_voters',
  'quorate_epoch',
  'quorate_brokers',
  'quorate_topics',
  'quorate_partitions',
  'quorate_partitions_offline',
  'quorate_partitions_under_replicated',
  'quorate_partitions_under_min_isr',
  'quorate_partitions_not_preferred',
  'quorate_replicas_in_failed_directories',
  'quorate_partitions_counted_timestamp_seconds',
]);

/** Until the metadata is loaded, the counts are absent: it is not known that no partition is offline. */
export function shadowMetrics(hasMetadata: boolean, forStrimzi: boolean): MetricTable<ShadowScrape> {
  return { ...OF_NODE, ...(hasMetadata && OF_CLUSTER), ...(hasMetadata && forStrimzi && STRIMZI_METRICS) };
}

/** The compiler rejects a metric that needs more than a shadow knows. */
function selected<Name extends string>(
  table: Readonly<Record<NoInfer<Name>, Metric<ShadowScrape>>>,
  names: readonly Name[],
): MetricTable<ShadowScrape> {
  return Object.fromEntries(names.map((name) => [name, table[name]]));
}
