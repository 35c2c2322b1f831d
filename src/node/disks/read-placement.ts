/** Reads what the metadata says about a broker's directories and replicas, in the node or at the controllers. */
import { join } from 'node:path';
import { isFailure, QuorateError } from '../../base/error.ts';
import type { Uuid } from '../../base/uuid.ts';
import type { Admin } from '../../client/admin.ts';
import { type BrokerConfig, storedBrokerConfigs } from '../../client/disks/stored-configs.ts';
import { allTopics } from '../../client/partitions/all-topics.ts';
import type { KafkaBroker } from '../../config/kafka/kafka-broker.ts';
import { FOLDER_BESIDE_BROKER } from '../../config/kafka/kafka-directories.ts';
import { inDirectory, isFormatted } from '../../directories/format-node.ts';
import { loadKafkaIdentity } from '../../directories/kafka-identity.ts';
import { replayDirectory } from '../../engine/storage/replayed-directory.ts';
import type { MetadataState } from '../../metadata/metadata-state.ts';
import { DIRECTORY_UNASSIGNED } from '../../metadata/partitions/directory-table.ts';
import { KAFKA_FOLDER, localLayout } from '../../migration/adoption/node-layout.ts';
import { isStandIn } from '../../migration/adoption/stand-in-files.ts';
import { readKafkaLog } from '../../migration/kafka-files/kafka-metadata.ts';
import type { Placement } from './gone-directories.ts';

/** How long a start waits for the first response of the controllers. */
const FIRST_RESPONSE_MS = 3_000;

export type AskedAdmin = Pick<Admin, 'execute' | 'describeQuorum' | 'close'>;

export interface ControllersView {
  readonly placement: Placement;
  /** null: the broker is not registered, so its configs cannot be described. */
  readonly configs: readonly BrokerConfig[] | null;
}

/** Replays the node's own metadata; null: it has none. Throws if that cannot be read. */
export function ownPlacement(broker: KafkaBroker): Placement | null {
  const state = lastKnownState(broker);
  if (state === null) return null;
  const { brokers, topics, partitions } = state;
  const replicas: Placement['replicas'][number][] = [];
  for (const topic of topics.all()) {
    for (let partition = 0; partition < topic.partitionCount; partition++) {
      const row = topic.rowOf(partition);
      if (!partitions.isReplica(row, broker.nodeId)) continue;
      const all = [...partitions.replicasOf(row)];
      replicas.push({
        name: `${topic.name}-${partition}`,
        replicas: all,
        isr: [...partitions.isrOf(row)],
        elr: [...partitions.elrOf(row)],
        lastKnownElr: [...partitions.lastKnownElrOf(row)],
        directory: partitions.directoryAt(row, all.indexOf(broker.nodeId)),
      });
    }
  }
  return { registered: brokers.get(broker.nodeId)?.logDirs ?? [], replicas };
}

function lastKnownState(broker: KafkaBroker): MetadataState | null {
  const [home] = broker.dirs;
  const dir = join(home, FOLDER_BESIDE_BROKER);
  const ofKafka = (path: string): MetadataState | null =>
    inDirectory(path, (disk) => (loadKafkaIdentity(disk) === null ? null : readKafkaLog(disk, true).state));
  if (isStandIn(localLayout({ dir }, broker))) return ofKafka(join(dir, KAFKA_FOLDER));
  if (broker.hasController && isFormatted(dir)) return inDirectory(dir, replayDirectory).state;
  return ofKafka(home);
}

/** Which node asks. */
export interface Caller {
  readonly brokerId: number;
  /** null: it is not known yet. */
  readonly clusterId: string | null;
  /** The controllers must have every record below it. */
  readonly endOffset: number;
}

/** Throws unless the controllers are those of the node, and describe everything. */
export async function askControllers(admin: AskedAdmin, caller: Caller): Promise<ControllersView> {
  const registered = await askRegistration(admin, caller);
  const placement = await askPlacement(admin, caller.brokerId, registered);
  return { placement, configs: registered === null ? null : await storedBrokerConfigs(admin, caller.brokerId) };
}

/** The ids of the broker's directories; null: it is not registered. Throws unless the controllers are the node's. */
export async function askRegistration(
  admin: AskedAdmin,
  { brokerId, clusterId, endOffset }: Caller,
): Promise<readonly Uuid[] | null> {
  const quorum = await admin.describeQuorum({ timeoutMs: FIRST_RESPONSE_MS });
  if (clusterId !== null && quorum.clusterId !== clusterId)
    throw new QuorateError('INCONSISTENT_CLUSTER_ID', 'the controllers belong to another cluster');
  if ((quorum.highWatermark ?? 0) < endOffset)
    throw new QuorateError('POSITION_OUT_OF_RANGE', "the broker's snapshot is newer than the controllers' metadata");
  const [broker] = (await admin.execute({ kind: 'DescribeBrokers', brokerIds: [brokerId] })).brokers;
  return broker === undefined || isFailure(broker) ? null : broker.logDirs;
}

/** Throws if some topics are hidden from the node. */
export async function askPlacement(
  admin: AskedAdmin,
  brokerId: number,
  registered: readonly Uuid[] | null,
): Promise<Placement> {
  const replicas: Placement['replicas'][number][] = [];
  for await (const { name, partitions } of allTopics(admin, { brokerId })) {
    for (const { partition, replicas: all, isr, elr, lastKnownElr, directories } of partitions) {
      const directory = directories[all.indexOf(brokerId)] ?? DIRECTORY_UNASSIGNED;
      replicas.push({ name: `${name}-${partition}`, replicas: all, isr, elr, lastKnownElr, directory });
    }
  }
  return { registered: registered ?? [], replicas };
}
