/** The classes to which Kafka reports its metrics. */
import type { MetricsReporter } from './config.ts';
import type { KafkaFile } from './kafka/kafka-file.ts';

const YAMMER_KEY = 'kafka.metrics.reporters';
/** In the order in which Kafka starts them. */
export const REPORTER_KEYS: readonly string[] = [YAMMER_KEY, 'metric.reporters'];
/** It runs in any case. */
const JMX_REPORTER = 'org.apache.kafka.common.metrics.JmxReporter';

/** Other text may be a secret from the next line. */
const CLASS_NAME = /^[\w$.]+$/;

export function readReporters(file: KafkaFile): readonly MetricsReporter[] {
  return REPORTER_KEYS.flatMap((key) =>
    file
      .list(key)
      .filter((name) => CLASS_NAME.test(name) && name !== JMX_REPORTER)
      .map((className) => ({ className, isYammer: key === YAMMER_KEY })),
  );
}
