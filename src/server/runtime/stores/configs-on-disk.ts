/** Reads the stores that are stored for a node from the end of its own log, before the node has replayed it. */
import type { NodeConfig } from '../../../config/config.ts';
import { prefixOf } from '../../../config/kafka/inter-broker-keys.ts';
import type { StoredConfigs } from '../../../config/kafka/stored/stored-stores.ts';
import type { Disk, DiskReader } from '../../../engine/storage/disk.ts';
import { LOG_DIRECTORY, segmentBaseOffset, snapshotIdOf } from '../../../engine/storage/layout.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import { listenerOf, obeysStoredStores } from './stored-listener.ts';

const CHUNK_BYTES = 1024 * 1024;

type Replay = (disk: Disk) => { readonly state: Pick<ReadonlyState, 'configs'> };

/**
 * The configs of the node, if some of them may name stores, and else none. `replay` reads the whole log, in Quorate's
 * format or in Kafka's, and may throw.
 */
export function storeConfigsOnDisk(config: NodeConfig, disk: Disk, replay: Replay): StoredConfigs {
  const ports = config.ports.filter((port) => obeysStoredStores(config, port));
  const prefixes = ports.map((port) => `${prefixOf(listenerOf(port))}ssl.`);
  // A replay would double the time of a start, and few clusters need it. Both formats have the names as plain text.
  if (prefixes.length === 0 || !logFiles(disk).some((path) => containsAny(disk, path, prefixes))) return new Map();
  return replay(disk).state.configs.configsOf('BROKER', String(config.nodeId));
}

function logFiles(disk: DiskReader): readonly string[] {
  const names = disk.list(LOG_DIRECTORY).filter((name) => (snapshotIdOf(name) ?? segmentBaseOffset(name)) !== null);
  return names.map((name) => `${LOG_DIRECTORY}/${name}`);
}

function containsAny(disk: DiskReader, path: string, texts: readonly string[]): boolean {
  const overlap = Math.max(...texts.map((text) => Buffer.byteLength(text)));
  const size = disk.size(path) ?? 0;
  for (let position = 0; position < size; position += CHUNK_BYTES) {
    const { buffer, byteOffset, byteLength } = disk.readSync(path, position, CHUNK_BYTES + overlap);
    if (texts.some((text) => Buffer.from(buffer, byteOffset, byteLength).includes(text))) return true;
  }
  return false;
}
