import { uuidFromBytes } from '../../../src/base/uuid.ts';
import type { SingleRecord } from '../../../src/metadata/records.ts';
import { MemoryDisk } from '../../engine/storage/memory-disk.ts';

export const META = 'version=1\ncluster.id=the-cluster\nnode.id=3\ndirectory.id=zF_8HUlJSUKpO2C1fWeO_g\n';

export function write(disk: MemoryDisk, path: string, content: Uint8Array | string): void {
  const bytes = typeof content === 'string' ? new TextEncoder().encode(content) : content;
  disk.runSync([{ kind: 'write', path, position: 0, chunks: [bytes] }]);
}

export function topic(name: string): SingleRecord {
  return { kind: 'Topic', name, topicId: uuidFromBytes(new TextEncoder().encode(name.padEnd(16, '-'))) };
}

export function formattedOnly(): MemoryDisk {
  const disk = new MemoryDisk();
  write(disk, 'meta.properties', META);
  return disk;
}
