/** What a mock broker responds to commands, controllers and the console. Its logs have a size, but no messages. */
import type { Uuid } from '../../../src/base/uuid.ts';
import type { RequestBody, ResponseFields } from '../../../src/net/kafka/wire/apis.ts';
import type { Handlers } from '../../../test/brokers/mock-broker.ts';
import type { CopiedPartition, MetadataCopy } from './metadata-copy.ts';

const MIB = 1024 * 1024;
const DISK_BYTES = 2 ** 43;
const MIN_ISR = { name: 'min.insync.replicas', value: '1', readOnly: false, configSource: 5, isSensitive: false };

export interface MockDisk {
  readonly id: Uuid;
  readonly path: string;
  /** By the name of their topic. One thread responds for all brokers, so it must not search them. */
  readonly replicas: Map<string, CopiedPartition[]>;
  bytes: number;
}

export interface MockBroker {
  readonly id: number;
  readonly rack: string;
  readonly port: number;
  readonly disks: readonly MockDisk[];
  epoch: number;
}

export function handlersOf(broker: MockBroker, all: readonly MockBroker[], copy: MetadataCopy): Handlers {
  const accepted = { errorCode: 0, errorMessage: null };
  const acceptAll = ({ resources }: RequestBody<'AlterConfigs' | 'IncrementalAlterConfigs'>) => ({
    responses: resources.map(({ resourceType, resourceName }) => ({ resourceType, resourceName, ...accepted })),
  });
  return {
    AlterConfigs: acceptAll,
    IncrementalAlterConfigs: acceptAll,
    DescribeConfigs: ({ resources }) => ({
      results: resources.map((resource) => ({ ...resource, ...accepted, configs: [{ ...MIN_ISR, synonyms: [] }] })),
    }),
    DescribeLogDirs: (request) => describeLogDirs(broker, request),
    Metadata: ({ topics }) => {
      const wanted = new Set(topics?.map(({ name }) => name));
      const found = copy.topics.values().filter(({ name }) => topics === null || wanted.has(name));
      return {
        brokers: all.map(({ id, port, rack }) => ({ nodeId: id, host: '127.0.0.1', port, rack })),
        topics: Array.from(found, ({ name, topicId, partitions }) => ({
          ...{ errorCode: 0, name, topicId },
          partitions: partitions.map(({ index, leader, replicas, isr }) => ({
            ...{ errorCode: 0, partitionIndex: index, leaderId: leader },
            ...{ replicaNodes: replicas, isrNodes: isr },
          })),
        })),
      };
    },
    ListOffsets: ({ topics }) => ({
      topics: topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode: 0, offset: 0 })),
      })),
    }),
  };
}

function describeLogDirs(
  { disks }: MockBroker,
  { topics }: RequestBody<'DescribeLogDirs'>,
): ResponseFields<'DescribeLogDirs'> {
  const results = disks.map(({ path, replicas, bytes }) => ({
    errorCode: 0,
    logDir: path,
    totalBytes: DISK_BYTES,
    usableBytes: DISK_BYTES - bytes,
    topics: (topics === null ? [...replicas] : topics.flatMap((wanted) => found(replicas, wanted))).map(
      ([name, own]) => ({
        name,
        partitions: own.map((one) => ({
          partitionIndex: one.index,
          partitionSize: bytesOf(one),
          offsetLag: 0,
          isFutureKey: false,
        })),
      }),
    ),
  }));
  return { results };
}

function found(
  replicas: MockDisk['replicas'],
  { topic, partitions }: { readonly topic: string; readonly partitions: readonly number[] },
): (readonly [topic: string, replicas: readonly CopiedPartition[]])[] {
  const wanted = new Set(partitions);
  const own = replicas.get(topic)?.filter(({ index }) => wanted.has(index)) ?? [];
  return own.length === 0 ? [] : [[topic, own]];
}

/** Most partitions are small, and a few have half a GiB. */
export function bytesOf({ topic, index }: CopiedPartition): number {
  const mixed = (topic.topicId.charCodeAt(3) * 31 + index * 7919) % 97;
  return MIB * (1 + ((mixed * mixed) >> 4));
}
