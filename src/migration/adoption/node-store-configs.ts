/** Reads the stores that are stored for a node, whether Kafka, a stand-in or Quorate's controller has its log. */
import type { NodeConfig } from '../../config/config.ts';
import type { StoredConfigs } from '../../config/kafka/stored/stored-stores.ts';
import { NodeDisk } from '../../engine/storage/node-disk.ts';
import { replayDirectory } from '../../engine/storage/replayed-directory.ts';
import { storeConfigsOnDisk } from '../../server/runtime/stores/configs-on-disk.ts';
import { obeysStoredStores } from '../../server/runtime/stores/stored-listener.ts';
import { readBesideKafka } from '../follower/kafka-log.ts';
import { readKafkaLog } from '../kafka-files/kafka-metadata.ts';
import { hasQuorateController, kafkaMetadataIn } from './adopt-node.ts';
import type { NodeLayout } from './node-layout.ts';

/** The node may be running. Throws QuorateError if its log cannot be read. */
export function readStoreConfigs(config: NodeConfig, layout: NodeLayout): StoredConfigs {
  if (!config.ports.some((port) => obeysStoredStores(config, port))) return new Map();
  return readBesideKafka(() => {
    if (hasQuorateController(layout)) return storeConfigsOnDisk(config, new NodeDisk(layout.dir), replayDirectory);
    const source = kafkaMetadataIn(layout);
    return source === null ? new Map() : storeConfigsOnDisk(config, new NodeDisk(source), readKafkaLog);
  });
}
