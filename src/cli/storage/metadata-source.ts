/** Reads metadata for `quorate metadata shell` from a file or a controller's directory. live-metadata.ts reads the running cluster. */
import { basename, dirname, join, resolve } from 'node:path';
import { foldDirectory } from '../../engine/storage/folded-directory.ts';
import { LOG_DIRECTORY, segmentBaseOffset } from '../../engine/storage/layout.ts';
import { NodeDisk, statIfThere } from '../../engine/storage/node-disk.ts';
import { readAnySnapshot } from '../../engine/storage/saved-snapshot.ts';
import { readKafkaMetadata, readKafkaSnapshot } from '../migration/kafka-metadata.ts';
import { usageError } from '../options.ts';
import type { ShownMetadata } from '../shell/metadata-tree.ts';
import { namingDirectory } from './format-node.ts';

export interface MetadataSource {
  /** The metadata now. */
  current(): ShownMetadata;
  /** Why the metadata may be out of date; null: it is not, or never changes. */
  trouble(): string | null;
  /** Called before each command. */
  refresh(): Promise<void>;
}

/** Reads a snapshot: a saved one, or a controller's own. Throws CORRUPT, INVALID_ARGUMENT. */
export function snapshotMetadata(file: string): MetadataSource {
  const path = resolve(file);
  const found = statIfThere(path);
  if (found === null) throw usageError(`there is no file ${file}`);
  if (found.isDirectory()) throw usageError(`${file} is a directory: name a snapshot in it, or give --dir`);
  if (segmentBaseOffset(basename(path)) !== null)
    throw usageError(`${file} is a segment of the log, which has only changes: use --dir with the whole directory`);
  if (isOfKafka(path))
    return ofKafka(
      namingDirectory(dirname(path), () => readKafkaSnapshot(new NodeDisk(dirname(path)), basename(path))),
    );
  const saved = namingDirectory(dirname(path), () => readAnySnapshot(new NodeDisk(dirname(path)), basename(path)));
  const { id, state, voters, lastContainedLogTimestampMs: appendTimeMs } = saved;
  return still({ state, offset: id.offset - 1, epoch: id.epoch, appendTimeMs, voters: voters ?? [] });
}

/** Reads all metadata in the directory of a controller, Quorate's or Kafka's, committed or not. Throws CORRUPT, STORAGE_STATE. */
export function directoryMetadata(dir: string): MetadataSource {
  const disk = new NodeDisk(dir);
  const files = disk.list(LOG_DIRECTORY).filter((name) => /\.(log|checkpoint)$/.test(name));
  if (files.some((name) => isOfKafka(join(dir, LOG_DIRECTORY, name))))
    return ofKafka(namingDirectory(dir, () => readKafkaMetadata(disk)));
  const { state, end, lastAppendMs, voters } = namingDirectory(dir, () => foldDirectory(disk));
  return still({ state, offset: end.offset - 1, epoch: end.epoch, appendTimeMs: lastAppendMs, voters });
}

function still(metadata: ShownMetadata): MetadataSource {
  return { current: () => metadata, trouble: () => null, refresh: async () => undefined };
}

function ofKafka({ state, end, lastAppendMs }: ReturnType<typeof readKafkaSnapshot>): MetadataSource {
  return still({ state, offset: end.offset - 1, epoch: end.epoch, appendTimeMs: lastAppendMs, voters: [] });
}

/** Kafka's batches begin with an offset, a length and an epoch. The number of their format follows. */
function isOfKafka(path: string): boolean {
  const start = new NodeDisk(dirname(path)).readSync(basename(path), 0, 17);
  return start.length === 17 && start[16] === 2 && start.subarray(0, 4).every((byte) => byte === 0);
}
