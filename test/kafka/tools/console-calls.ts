/**
 * Calls of Kafka's Admin that consoles and exporters make, according to their public sources. AdminCalls.java makes
 * them.
 */
import type { Command } from './commands.ts';

/** The release of Kafka's clients that each of them uses, or a similar one. */
const CONSOLES = {
  "kafbat's UI": undefined,
  AKHQ: '3.9.2',
  'Kafka Lag Exporter': undefined,
} as const;

export type Console = keyof typeof CONSOLES;

const of =
  (tool: Console, at: Command['at'] = 'brokers') =>
  (...calls: readonly string[]): readonly Command[] =>
    calls.map((args) => {
      const client = CONSOLES[tool];
      return { tool, mainClass: 'AdminCalls', args, input: '', at, ...(client === undefined ? {} : { client }) };
    });

/** Commands that create the subjects of the calls. */
export const MADE_BEFORE: readonly Pick<Command, 'mainClass' | 'args' | 'input'>[] = [
  '--create --topic orders --replica-assignment 101:102,102:103,103:101 --config retention.ms=100000',
  '--create --topic single --replica-assignment 101',
]
  .map((args) => ({ mainClass: 'org.apache.kafka.tools.TopicCommand', args, input: '' }))
  .concat({ mainClass: 'org.apache.kafka.tools.ConsoleProducer', args: '--topic single --sync', input: 'one\ntwo\n' });

export const CONSOLE_CALLS: readonly Command[] = [
  ...of("kafbat's UI")(
    'describeCluster',
    'describeCluster authorizedOperations',
    'describeFeatures',
    'describeMetadataQuorum',
    'describeAcls',
    'describeConfigs broker:101',
    'describeConfigs broker:101 broker:102 broker:103',
    'listTopics',
    'describeTopics orders single',
    'describeTopics missing',
    'describeConfigs+synonyms+documentation topic:orders topic:single',
    'describeConfigs+synonyms+documentation topic:missing',
    'createTopics console',
    'createTopics console',
    'incrementalAlterConfigs topic:console cleanup.policy=compact retention.ms',
    'incrementalAlterConfigs topic:console retention.ms=soon',
    'incrementalAlterConfigs broker:101 log.cleaner.threads=2',
    'incrementalAlterConfigs broker:101 broker.id=7',
    'describeConfigs topic:console',
    'createPartitions console 3',
    'createPartitions console 2',
    'alterPartitionReassignments single-0 102,101',
    'listPartitionReassignments',
    'describeLogDirs',
    'listOffsets single-0',
    'deleteRecords single-0',
    'describeProducers single-0',
    'createAcls dora orders',
    'deleteAcls dora orders',
    'alterClientQuotas dora producer_byte_rate 1000',
    'alterClientQuotas dora no_such_rate 1000',
    'describeClientQuotas',
    'alterConsumerGroupOffsets console-group single-0',
    'listConsumerGroups',
    'describeConsumerGroups console-group',
    'listConsumerGroupOffsets console-group',
    'deleteConsumerGroupOffsets console-group single-0',
    'deleteConsumerGroups console-group',
    'electLeaders single-0',
    'deleteTopics console',
    'deleteTopics console',
  ),
  ...of("kafbat's UI", 'controllers')(
    'describeCluster',
    'describeFeatures',
    'describeMetadataQuorum',
    'describeConfigs broker:101',
    'incrementalAlterConfigs broker:101 log.cleaner.threads',
    'describeAcls',
    'listPartitionReassignments',
  ),
  ...of('AKHQ')(
    'describeCluster',
    'listTopics',
    'describeTopics orders single',
    'offsetsForTimes single-0',
    'createTopics akhq',
    'createPartitions akhq 4',
    'alterConfigs topic:akhq retention.ms=70000 cleanup.policy=delete',
    'alterConfigs broker:101 log.cleaner.threads=1',
    'describeConfigs topic:akhq',
    'describeConfigs broker:101',
    'describeAcls',
    'describeLogDirs',
    'alterConsumerGroupOffsets akhq-group single-0',
    'listConsumerGroups',
    'describeConsumerGroups akhq-group',
    'listConsumerGroupOffsets akhq-group',
    'deleteConsumerGroups akhq-group',
    'deleteRecords single-0',
    'deleteTopics akhq',
  ),
  ...of('Kafka Lag Exporter')(
    'alterConsumerGroupOffsets readers orders-0',
    'listConsumerGroups',
    'describeConsumerGroups readers',
    'listConsumerGroupOffsets readers',
    'offsetsForTimes orders-0 orders-1',
  ),
];

/** Describes how results differ with Quorate's controllers, by the call as it appears in the table. */
export const CONSOLE_DIFFERENCES: Readonly<Record<string, string>> = {
  "`kafbat's UI describeFeatures`": '`kraft.version` is 1 from the beginning.',
  "`kafbat's UI describeFeatures`, asked of the controllers":
    'The lowest levels supported are higher: 1 of `kraft.version`, 3.7-IV2 of `metadata.version`.',
};
