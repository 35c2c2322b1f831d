/** Presents a folder of a disk as a disk of its own. */
import type { Disk, DiskOp, DiskReader } from './disk.ts';

function within(folder: string, path: string): string {
  return path === '' ? folder : `${folder}/${path}`;
}

export function subReader(disk: DiskReader, folder: string): DiskReader {
  return {
    list: (directory) => disk.list(within(folder, directory)),
    size: (path) => disk.size(within(folder, path)),
    readSync: (path, position, length) => disk.readSync(within(folder, path), position, length),
  };
}

export function subDisk(disk: Disk, folder: string): Disk {
  const moved = (op: DiskOp): DiskOp =>
    op.kind === 'rename'
      ? { ...op, from: within(folder, op.from), to: within(folder, op.to) }
      : { ...op, path: within(folder, op.path) };
  return {
    ...subReader(disk, folder),
    run: (lane, ops, done) => disk.run(lane, ops.map(moved), done),
    read: (path, position, length, done) => disk.read(within(folder, path), position, length, done),
    runSync: (ops) => disk.runSync(ops.map(moved)),
  };
}
