/** Builds commands, with defaults for the fields that a test does not care about. */

import type { Failure } from '../../src/base/error.ts';
import { SeededRandom } from '../../src/base/random.ts';
import { randomUuid, type Uuid } from '../../src/base/uuid.ts';
import type { ControllerOptions } from '../../src/controller/options.ts';
import { rowOf } from '../../src/metadata/topics.ts';
import type {
  AlterPartitionCommand,
  BrokerHeartbeatCommand,
  DemoteBrokersCommand,
  NewTopic,
  RegisterBrokerCommand,
} from '../../src/schema/commands/commands.ts';
import type { ConfigResource, IncrementalAlterConfigsReply } from '../../src/schema/commands/configs.ts';
import { heartbeatCommand, registerCommand } from '../fixtures/records.ts';
import { activeWorld, CLUSTER_ID, type World } from './world.ts';

/** The uuid that a short name stands for. */
export function named(name: string): Uuid {
  return randomUuid(new SeededRandom(7, name));
}

export function registration(brokerId: number, fields: Partial<RegisterBrokerCommand> = {}): RegisterBrokerCommand {
  return registerCommand({
    clusterId: CLUSTER_ID,
    brokerId,
    incarnationId: named(`incarnation of ${brokerId}`),
    listeners: [{ name: 'BROKER', host: `broker${brokerId}`, port: 9092, securityProtocol: 'PLAINTEXT' }],
    ...fields,
  });
}

export function brokerEpochOf(world: Pick<World, 'state'>, brokerId: number): number {
  return world.state.brokers.get(brokerId)?.brokerEpoch ?? -1;
}

/** By default, the heartbeat of a broker that has caught up and wants to be unfenced. */
export function heartbeat(
  world: Pick<World, 'state' | 'endOffset'>,
  brokerId: number,
  fields: Partial<BrokerHeartbeatCommand> = {},
): BrokerHeartbeatCommand {
  return heartbeatCommand({
    brokerId,
    brokerEpoch: brokerEpochOf(world, brokerId),
    metadataEndOffset: world.endOffset,
    ...fields,
  });
}

/** Registers and unfences. */
export function startBroker(world: World, brokerId: number, fields: Partial<RegisterBrokerCommand> = {}): void {
  world.run(registration(brokerId, fields));
  world.run(heartbeat(world, brokerId));
}

/** `newestVersion`: the highest metadata.version that the Kafka broker supports. */
export function kafkaFeatures(newestVersion = 30): RegisterBrokerCommand['features'] {
  return [
    { name: 'metadata.version', minVersion: 7, maxVersion: newestVersion },
    { name: 'kraft.version', minVersion: 0, maxVersion: 1 },
  ];
}

/** A Kafka broker, registered and unfenced. */
export function startKafkaBroker(world: World, brokerId: number, newestVersion?: number): void {
  const features = kafkaFeatures(newestVersion);
  startBroker(world, brokerId, { brokerKind: 'kafka', logDirs: [named(`directory of ${brokerId}`)], features });
}

/** An active controller with one broker of this kind. */
export function worldOf(kind: 'kafka' | 'native', options: Partial<ControllerOptions> = {}): World {
  const world = activeWorld(options);
  if (kind === 'kafka') startKafkaBroker(world, 1);
  else startBroker(world, 1);
  return world;
}

export function topic(name: string, fields: Partial<NewTopic> = {}): NewTopic {
  return { name, partitions: -1, replicationFactor: -1, assignments: null, configs: [], ...fields };
}

export interface IsrRequest {
  readonly isr: readonly { readonly brokerId: number; readonly brokerEpoch: number }[];
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  readonly recovering: boolean;
}

/** From the leader, with the newest epochs. */
export function newIsr(
  world: Pick<World, 'state'>,
  brokerId: number,
  topicName: string,
  partition: number,
  fields: Pick<IsrRequest, 'isr'> & Partial<IsrRequest>,
): AlterPartitionCommand {
  const found = world.state.topics.byName(topicName);
  const row = found === undefined ? -1 : rowOf(found, partition);
  return {
    kind: 'AlterPartition',
    brokerId,
    brokerEpoch: brokerEpochOf(world, brokerId),
    topics: [
      {
        topicId: found?.id ?? named(topicName),
        partitions: [
          {
            partition,
            leaderEpoch: fields.leaderEpoch ?? (row < 0 ? 0 : world.state.partitions.leaderEpochOf(row)),
            partitionEpoch: fields.partitionEpoch ?? (row < 0 ? 0 : world.state.partitions.partitionEpochOf(row)),
            newIsr: fields.isr,
            leaderRecoveryState: fields.recovering === true ? 'RECOVERING' : 'RECOVERED',
          },
        ],
      },
    ],
  };
}

export function createTopics(world: World, topics: readonly NewTopic[]): unknown {
  return world.run({ kind: 'CreateTopics', topics, validateOnly: false }).reply;
}

/** Returns why the settings cannot be changed, or null if they were. */
export function changeSettings(
  world: World,
  resource: ConfigResource,
  settings: Readonly<Record<string, string>>,
  operation: 'SET' | 'APPEND' | 'SUBTRACT' = 'SET',
): Failure | null {
  const configs = Object.entries(settings).map(([name, value]) => ({ name, operation, value }));
  const resources = [{ ...resource, configs }];
  const { reply } = world.run({ kind: 'IncrementalAlterConfigs', resources, validateOnly: false });
  return (reply as IncrementalAlterConfigsReply).resources[0]?.failure ?? null;
}

export function demotion(
  brokerIds: readonly number[],
  fields: Partial<DemoteBrokersCommand> = {},
): DemoteBrokersCommand {
  return { kind: 'DemoteBrokers', brokerIds, reason: '', force: false, validateOnly: false, ...fields };
}
