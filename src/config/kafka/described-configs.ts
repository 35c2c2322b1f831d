/** The part of a Kafka file that a controller shows to Kafka's tools, as Kafka's own controller does. */
import { isHarmless } from '../../base/settings/shown-value.ts';
import type { KafkaFile } from './kafka-file.ts';
import { trimLikeJava } from './properties-text.ts';

/** How the keys begin that matter to a controller. */
const KAFKA_PREFIXES: readonly string[] = `
  advertised.listeners alter.config.policy.class.name authorizer.class.name auto background.threads broker connection
  connections controlled.shutdown controller create.topic.policy.class.name default.replication.factor delete early.start
  kafka.metrics leader listener.security.protocol.map listeners log max metadata metric.reporters metrics min node.id num
  offsets principal.builder.class process.roles queued replica reserved sasl security.providers server.max socket ssl
  transaction unclean`
  .trim()
  .split(/\s+/);

export function hasPrefixOfKafka(key: string): boolean {
  return KAFKA_PREFIXES.some((prefix) => key === prefix || key.startsWith(`${prefix}.`));
}

/** Placeholders are not replaced, because a provider may hold secrets. */
export function describedConfigs(file: KafkaFile): Readonly<Record<string, string>> {
  const isShown = (key: string, value: string): boolean => isHarmless(key, value) && hasPrefixOfKafka(key);
  return Object.fromEntries(
    file.written().flatMap(({ key, value }) => (isShown(key, value) ? [[key, trimLikeJava(value)]] : [])),
  );
}
