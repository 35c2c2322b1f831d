/** Configs of topics and brokers. */
import { batches } from '../batches.ts';
import { about, type Case } from '../case.ts';
import type { SizedCluster } from '../cluster/sized-cluster.ts';
import { command } from '../command.ts';
import { change, type Fields, kafka, library, page } from '../interfaces.ts';
import type { Topic } from '../shapes.ts';
import { brokerCount, topicCount } from './counts.ts';

/** Kafka's numbers. */
const [TOPIC, BROKER, SET] = [2, 4, 0];
const RETENTION = 'retention.ms';
/** A description has every config that a topic can have. */
const DESCRIPTION_BYTES = 2_000;

function topicsToDescribe(cluster: SizedCluster): readonly (readonly Topic[])[] {
  return batches(cluster, cluster.content.topics, () => ({ bytes: DESCRIPTION_BYTES }));
}

interface NewConfigs {
  readonly resourceName: string;
  readonly configs: Topic['configs'];
}

/** Another retention for each topic. With `keepsOthers`, the requests repeat its other configs. */
function newRetention(
  cluster: SizedCluster,
  keepsOthers: boolean,
  ms = cluster.nextValue(),
): readonly (readonly NewConfigs[])[] {
  const resources = cluster.content.topics.map(({ name, configs }) => ({
    resourceName: name,
    configs: [
      { name: RETENTION, value: `${ms}` },
      ...configs.filter((config) => keepsOthers && config.name !== RETENTION),
    ],
  }));
  return batches(cluster, resources, ({ resourceName, configs }) => ({
    bytes: resourceName.length + 10 + 40 * configs.length,
    // Kafka may add a record that clears the ELRs.
    records: configs.length + Number(keepsOthers),
  }));
}

function setRetention(cluster: SizedCluster, ms?: number): readonly Fields<'IncrementalAlterConfigs'>[] {
  return newRetention(cluster, false, ms).map((some) => ({
    resources: some.map(({ resourceName, configs }) => ({
      resourceType: 'TOPIC',
      resourceName,
      configs: configs.map((config) => ({ ...config, operation: 'SET' })),
    })),
    validateOnly: false,
  }));
}

const ALL = { what: 'of all topics' };
const ALL_IN_REPLY = {
  ...ALL,
  expects: [topicCount, ({ resources }: { readonly resources: readonly unknown[] }) => resources.length],
} as const;
const ALL_IN_RESPONSE = {
  ...ALL,
  expects: [topicCount, ({ responses }: { readonly responses: readonly unknown[] }) => responses.length],
} as const;

export const CONFIGS: readonly Case[] = [
  ...about(
    ['topics'],
    [
      library('IncrementalAlterConfigs', (cluster) => setRetention(cluster), ALL_IN_REPLY),
      kafka(
        'IncrementalAlterConfigs',
        (cluster) =>
          newRetention(cluster, false).map((some) => ({
            resources: some.map(({ resourceName, configs }) => ({
              resourceType: TOPIC,
              resourceName,
              configs: configs.map((config) => ({ ...config, configOperation: SET })),
            })),
            validateOnly: false,
          })),
        ALL_IN_RESPONSE,
      ),
      library(
        'AlterConfigs',
        (cluster) =>
          newRetention(cluster, true).map((some) => ({
            resources: some.map((resource) => ({ ...resource, resourceType: 'TOPIC' as const })),
            validateOnly: false,
          })),
        ALL_IN_REPLY,
      ),
      kafka(
        'AlterConfigs',
        (cluster) =>
          newRetention(cluster, true).map((some) => ({
            resources: some.map((resource) => ({ ...resource, resourceType: TOPIC })),
            validateOnly: false,
          })),
        ALL_IN_RESPONSE,
      ),
      library(
        'PreviewChange',
        (cluster) =>
          setRetention(cluster, 1000).map((fields) => ({
            change: { kind: 'IncrementalAlterConfigs' as const, ...fields },
          })),
        { what: 'of a shorter retention for all topics' },
      ),
      library('ListConfigResources', () => [{ types: ['TOPIC' as const] }], ALL_IN_REPLY),
      library(
        'DescribeConfigs',
        (cluster) =>
          topicsToDescribe(cluster).map((some) => ({
            resources: some.map(({ name }) => ({ resourceType: 'TOPIC' as const, resourceName: name, names: null })),
          })),
        ALL_IN_REPLY,
      ),
      kafka(
        'DescribeConfigs',
        (cluster) =>
          topicsToDescribe(cluster).map((some) => ({
            resources: some.map(({ name }) => ({ resourceType: TOPIC, resourceName: name, configurationKeys: null })),
          })),
        { ...ALL, expects: [topicCount, ({ results }) => results.length] },
      ),
      command('configs alter --topic :topic --add-config retention.ms=:value --yes'),
      command('configs describe --entity-type topics', { prints: [RETENTION, topicCount] }),
      command('configs describe --entity-type topics --all', { prints: ['cleanup.policy', topicCount] }),
      page('/api/settings/topics/:topic'),
      change('set-setting', (cluster) => ({
        resourceType: 'TOPIC' as const,
        resourceName: cluster.topic,
        name: RETENTION,
        value: `${cluster.nextValue()}`,
      })),
    ],
  ),
  ...about(
    ['topics', 'brokers'],
    [
      command('configs alter --broker-defaults --add-config log.retention.ms=:value --yes'),
      kafka(
        'IncrementalAlterConfigs',
        (cluster) => {
          const configs = [{ name: 'log.retention.ms', configOperation: SET, value: `${cluster.nextValue()}` }];
          return [{ resources: [{ resourceType: BROKER, resourceName: '', configs }], validateOnly: false }];
        },
        { what: 'of the default for all brokers' },
      ),
    ],
  ),
  ...about(
    ['brokers'],
    [
      command('configs describe --entity-type brokers --all', { prints: ['min.insync.replicas', brokerCount] }),
      page('/api/settings/brokers/:broker'),
    ],
  ),
];
