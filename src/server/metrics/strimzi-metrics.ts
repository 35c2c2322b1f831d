/** The metrics of Kafka's controller, with the names that Strimzi's rules for the JMX exporter give them. */
import type { Metric, MetricTable, Series } from './exposition.ts';
import { Histogram } from './histogram.ts';
import type { KafkaMetric, KafkaMetricGroup, KafkaScrape } from './kafka-metric.ts';
import { KAFKA_METRICS } from './kafka-metrics.ts';
import { counter, gauge, untyped } from './scrape.ts';

/** The quantiles of Kafka's histograms, written as in Strimzi's rules. */
const QUANTILES = ['0.50', '0.75', '0.95', '0.98', '0.99', '0.999'];

type Entry = readonly [name: string, metric: Metric<KafkaScrape>];

export const STRIMZI_METRICS: MetricTable<KafkaScrape> = Object.fromEntries(
  KAFKA_METRICS.flatMap((group) => Object.entries(group.metrics).flatMap((entry) => entriesOf(group, ...entry))),
);

function entriesOf({ domain, type }: KafkaMetricGroup, ofKafka: string, metric: KafkaMetric): readonly Entry[] {
  const own = ofKafka.replace(/PerSec$/, '_total').replaceAll('-', '_');
  const name = `${domain.replace('.', '_')}_${type.replaceAll('-', '')}_${own}`.toLowerCase();
  const numeric = name.endsWith('_total') ? counter : gauge;
  const declare = metric.javaType === 'String' ? untyped : numeric;
  const entry: Entry = [name, declare<KafkaScrape>(metric.help, (scrape) => seriesOf(metric, own, scrape))];
  if (metric.javaType !== 'Histogram') return [entry];
  const count = counter<KafkaScrape>('How many there were.', (scrape) => {
    const value = metric.read(scrape);
    return value instanceof Histogram ? value.count : null;
  });
  return [entry, [`${name}_count`, count]];
}

/** A text becomes the value of `label`. */
function seriesOf(metric: KafkaMetric, label: string, scrape: KafkaScrape): number | Series | null {
  const value = metric.read(scrape);
  if (value === null || typeof value === 'number') return value;
  if (typeof value === 'string') return [[{ [label]: value }, 1]];
  if (value instanceof Histogram)
    return QUANTILES.map((quantile) => [{ quantile }, scrape.recent.quantile(value, Number(quantile))]);
  return [...value].map(([brokerId, each]) => [{ broker: String(brokerId) }, each]);
}
