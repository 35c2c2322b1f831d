/** Reads and writes the manifests of kept topics. The calls block. */
import { closeSync, fsyncSync, openSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { crc32c } from '../../../base/crc32c.ts';
import { messageOf, QuorateError } from '../../../base/error.ts';
import type { Uuid } from '../../../base/uuid.ts';
import { loadKafkaIdentity } from '../../../directories/kafka-identity.ts';
import { NodeDisk } from '../../../engine/storage/node-disk.ts';
import { DIRECTORY_UNASSIGNED } from '../../../metadata/partitions/directory-table.ts';
import { keptFilesAmong, type Manifest, manifestMessage, manifestPath } from './kept-files.ts';

const OWNER_ONLY = 0o600;
/** The checksum ends the file as field 15 with 32 bits, which release 0.6.0 neither writes nor reads. */
const CHECKSUM = { tag: 0x7d, bytes: 5 };

/** A directory or a file that cannot be read is left out, and its error is returned. */
export function loadManifests(dirs: readonly string[]): { manifests: readonly Manifest[]; errors: readonly string[] } {
  const found = new Map<Uuid, Manifest>();
  const paths = new Map<Uuid, string>();
  const errors: string[] = [];
  const attempt = (path: string, read: () => void): void => {
    try {
      read();
    } catch (thrown) {
      errors.push(`${path}: ${messageOf(thrown)}`);
    }
  };
  for (const dir of dirs) {
    attempt(dir, () => {
      paths.set(directoryIdOf(dir), dir);
      for (const { name, topicId } of keptFilesAmong(readdirSync(dir, { withFileTypes: true }))) {
        const path = join(dir, name);
        if (path !== manifestPath(dir, topicId) || found.has(topicId)) continue;
        attempt(path, () => found.set(topicId, decodeManifest(readFileSync(path), topicId)));
      }
    });
  }
  const manifests = [...found.values()].map((manifest) => ({
    ...manifest,
    logs: manifest.logs.flatMap((log) => {
      const dir = paths.get(log.directoryId);
      return dir === undefined ? [] : { ...log, dir };
    }),
  }));
  return { manifests, errors };
}

/**
 * Writes each manifest to the first directory, and to all that have links of its topic. A manifest without links,
 * folders or a purge is not worth a flush.
 */
export function saveManifests(dirs: readonly string[], manifests: readonly Manifest[]): void {
  const flushed = new Set<string>();
  for (const manifest of manifests) {
    const bytes = encodeManifest(manifest);
    const isDurable =
      manifest.staged !== null || manifest.state === 'PURGED' || manifest.logs.some((log) => log.bytes > 0);
    for (const dir of new Set([...dirs.slice(0, 1), ...manifest.logs.map((log) => log.dir)])) {
      const path = manifestPath(dir, manifest.topic.topicId);
      writeFileSync(`${path}.new`, bytes, { mode: OWNER_ONLY, flush: isDurable });
      renameSync(`${path}.new`, path);
      if (isDurable) flushed.add(dir);
    }
  }
  for (const dir of flushed) flush(dir);
}

function encodeManifest(manifest: Manifest): Uint8Array {
  const fields = manifestMessage.encode(manifest);
  const checksum = Buffer.alloc(CHECKSUM.bytes, CHECKSUM.tag);
  checksum.writeUint32LE(crc32c(fields), 1);
  return Buffer.concat([fields, checksum]);
}

/** The controller passes on what one node says about a topic, so a damaged manifest must not be reported. */
function decodeManifest(bytes: Buffer, topicId: Uuid): Manifest {
  const manifest = manifestMessage.decode(bytes);
  const end = bytes.length - CHECKSUM.bytes;
  const hasChecksum = manifest.topic.deletedOffset !== undefined;
  if (hasChecksum && bytes.readUint32LE(end + 1) !== crc32c(bytes, 0, end))
    throw new QuorateError('CORRUPT', 'the checksum is wrong');
  if (manifest.topic.topicId !== topicId) throw new QuorateError('CORRUPT', 'the file is about another topic');
  return manifest;
}

export function directoryIdOf(dir: string): Uuid {
  return loadKafkaIdentity(new NodeDisk(dir))?.directoryId ?? DIRECTORY_UNASSIGNED;
}

/** Makes a file or a folder durable. */
export function flush(path: string): void {
  const fd = openSync(path, 'r');
  try {
    fsyncSync(fd);
  } finally {
    closeSync(fd);
  }
}
