/**
 * Sends the metrics of Kafka's controller to a JVM, where `java/metrics` shows them. It has no timer: a controller or a
 * stand-in calls it with each sample, and when the leader changes. One feed serves both, through a take-over.
 */
import { Histogram } from './histogram.ts';
import type { KafkaMetric, KafkaMetricGroup, KafkaScrape } from './kafka-metric.ts';
import { KAFKA_METRICS } from './kafka-metrics.ts';
import type { Measures } from './measures.ts';
import { SAMPLE_INTERVAL_MS } from './recent-samples.ts';

export const EXPIRY_MS: number = 3 * SAMPLE_INTERVAL_MS;

/**
 * `name` is "DOMAIN TYPE NAME", and then the broker's id if there is one. A gauge's value is a text, because JSON has
 * no NaN. Meters and histograms have only what is new since the last update: a count, or pairs of duration and count.
 */
export type Reading = readonly [
  name: string,
  javaType: KafkaMetric['javaType'],
  value: string | number | readonly (readonly [ms: number, count: number])[],
  whenExpired?: string,
];

export interface MBeanUpdate {
  readonly clusterId: string;
  readonly expiryMs: number;
  /** A gauge that is not among them is removed. */
  readonly readings: readonly Reading[];
}

/** The JVM that shows the MBeans. */
export interface MBeanHost {
  readonly isBroker: boolean;
  /** It serves the names of `compat=strimzi` to Prometheus, so `/metrics` would double each sum. */
  servesStrimziNames(): boolean;
  /** False while it is down, or has not taken the last update. */
  canSend(): boolean;
  send(update: MBeanUpdate): void;
}

export class MBeanFeed {
  readonly host: MBeanHost;
  readonly #sentCounts = new WeakMap<Measures, Map<string, number>>();
  readonly #sentMarks = new WeakMap<Histogram, Float64Array>();
  #ofMetadata: { readonly readings: readonly Reading[]; readonly wallMs: number } = { readings: [], wallMs: 0 };

  constructor(host: MBeanHost) {
    this.host = host;
  }

  publish(scrape: KafkaScrape): void {
    if (!this.host.canSend()) return;
    const { wallMs, measures, status } = scrape;
    const groups = KAFKA_METRICS.filter(({ isLeftToBroker }) => !(isLeftToBroker && this.host.isBroker));
    const read = (ofMetadata: boolean): Reading[] =>
      groups
        .filter(({ needsMetadata = false }) => needsMetadata === ofMetadata)
        .flatMap((each) => this.#readGroup(each, scrape));
    if (measures.appliedElections.hasCaughtUp) this.#ofMetadata = { readings: read(true), wallMs };
    // The last values bridge a take-over, so that an alert does not end and fire again.
    const kept = wallMs - this.#ofMetadata.wallMs < EXPIRY_MS ? this.#ofMetadata.readings : [];
    this.host.send({ clusterId: status.clusterId, expiryMs: EXPIRY_MS, readings: [...read(false), ...kept] });
  }

  #readGroup({ domain, type, metrics }: KafkaMetricGroup, scrape: KafkaScrape): readonly Reading[] {
    return Object.entries(metrics).flatMap(([name, metric]) => this.#read(`${domain} ${type} ${name}`, metric, scrape));
  }

  #read(name: string, { javaType, read, whenExpired }: KafkaMetric, scrape: KafkaScrape): readonly Reading[] {
    const value = read(scrape);
    if (value === null) return [];
    if (value instanceof Histogram) {
      const added = value.countsSince(this.#sentMarks.get(value));
      this.#sentMarks.set(value, value.mark());
      return [[name, javaType, added]];
    }
    if (typeof value === 'object') return [...value].map(([id, each]) => [`${name} ${id}`, javaType, `${each}`]);
    if (javaType === 'Meter') return [[name, javaType, this.#takeIncrease(scrape.measures, name, Number(value))]];
    return [whenExpired === undefined ? [name, javaType, `${value}`] : [name, javaType, `${value}`, `${whenExpired}`]];
  }

  #takeIncrease(measures: Measures, name: string, count: number): number {
    const sent = this.#sentCounts.get(measures) ?? new Map<string, number>();
    const increase = count - (sent.get(name) ?? 0);
    this.#sentCounts.set(measures, sent.set(name, count));
    return increase;
  }
}
