/** Tells the operator of an adopted node where the metrics of its controller are now. */
import { addressText } from '../../config/address.ts';
import type { NodeConfig } from '../../config/config.ts';
import { HTTP_KEY } from '../../config/kafka/kafka-keys.ts';

export function metricsLines({ http }: Pick<NodeConfig, 'http'>, hasBroker: boolean): readonly string[] {
  const leave =
    'The kafka.controller metrics, such as ActiveControllerCount and OfflinePartitionsCount, leave JMX at the take-over';
  const stays = hasBroker ? "; the broker's stay there" : '';
  const where = http === null ? `Set ${HTTP_KEY}=HOST:PORT, and scrape` : `At ${addressText(http)}, scrape`;
  return [`${leave}${stays}.`, `${where} /metrics?compat=strimzi for them (docs/metrics.md).`];
}
