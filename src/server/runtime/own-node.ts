/** What this controller reports to Kafka's tools: its configuration with Kafka's names, and its log level. */
import { LOG_LEVELS } from '../../base/log.ts';
import type { NodeConfig } from '../../config/config.ts';
import { KAFKA_SYNONYMS } from '../../config/settings.ts';
import type { OwnConfig, OwnNode } from '../kafka/own-node.ts';
import type { NodeLogger } from './logger.ts';

export function ownNode(config: NodeConfig, logger: NodeLogger): OwnNode {
  return {
    configs: ownConfigs(config),
    // With a cluster.yaml, brokers may enforce ACLs although the controllers do not.
    takesAcls: config.security.authorizer === 'acls' || !config.file.endsWith('.properties'),
    logLevels: LOG_LEVELS,
    logLevel: () => logger.level ?? null,
    setLogLevel: (wanted) => {
      const known = LOG_LEVELS.find((level) => level === (wanted ?? config.log.level));
      if (known !== undefined) logger.level = known;
    },
  };
}

/**
 * With a Kafka file, exactly its keys count as set, as in Kafka. Strimzi's operator compares them with the file that it
 * wants, and restarts the controller as long as they differ.
 */
export function ownConfigs(config: NodeConfig): readonly OwnConfig[] {
  const given = (name: string, value: string): OwnConfig => ({ name, value, isDefault: false });
  const used = [
    given('process.roles', 'controller'),
    given('node.id', String(config.nodeId)),
    given('log.dirs', config.dir),
    given('controller.listener.names', config.kafkaListenerName),
    ...knownToKafka(config),
  ];
  const { kafkaConfigs } = config;
  if (kafkaConfigs === undefined) return used;
  return [
    ...used.filter(({ name }) => !(name in kafkaConfigs)).map((each) => ({ ...each, isDefault: true })),
    ...Object.entries(kafkaConfigs).map(([name, value]) => given(name, value)),
  ];
}

function knownToKafka(config: NodeConfig): readonly OwnConfig[] {
  return [...KAFKA_SYNONYMS].flatMap(([key, { section, name, setting }]) => {
    const value = new Map<string, unknown>(Object.entries(config[section])).get(name);
    if (typeof value !== 'number' && typeof value !== 'boolean') return [];
    const isDefault = value === setting.default;
    return {
      name: key,
      value: String(typeof value === 'number' ? value / (setting.kafka?.factor ?? 1) : value),
      isDefault,
    };
  });
}
