/**
 * Marks a directory while a command fills it with metadata. A controller that started on it too early would begin an
 * empty cluster, and brokers would give up their partitions.
 *
 * The mark is a last line of `meta.properties` with a version that no program knows. So neither Kafka nor any release
 * of Quorate starts on the directory, or takes it for an empty one and formats it.
 */
import { concatenated } from '../../base/bytes.ts';
import { QuorateError } from '../../base/error.ts';
import { replaceFileOps } from './atomic-file.ts';
import type { Disk, DiskReader } from './disk.ts';
import { META_PROPERTIES } from './layout.ts';

const COMMANDS = ['restore', 'export'] as const;
export type UnfinishedCommand = (typeof COMMANDS)[number];

function markOf(command: UnfinishedCommand): string {
  return `\nversion=quorate snapshot ${command} was interrupted: run it again\n`;
}

function commandIn(text: string): UnfinishedCommand | null {
  return COMMANDS.find((command) => text.endsWith(markOf(command))) ?? null;
}

function readProperties(disk: DiskReader): Uint8Array {
  const size = disk.size(META_PROPERTIES);
  return size === null ? new Uint8Array(0) : disk.readSync(META_PROPERTIES, 0, size);
}

/** The command that has begun to fill the directory, but has not finished; null: there is none. */
export function unfinishedCommand(disk: DiskReader): UnfinishedCommand | null {
  return commandIn(new TextDecoder().decode(readProperties(disk)));
}

/** Throws STORAGE_STATE if this text of `meta.properties` has a mark. */
export function refuseUnfinished(text: string): void {
  const command = commandIn(text);
  if (command !== null)
    throw new QuorateError('STORAGE_STATE', `\`quorate snapshot ${command}\` was interrupted here: run it again`);
}

/** The content of `meta.properties` without the mark. */
export function unmarkedProperties(disk: DiskReader): Uint8Array {
  const command = unfinishedCommand(disk);
  const bytes = readProperties(disk);
  return command === null ? bytes : bytes.subarray(0, bytes.length - markOf(command).length);
}

export function markUnfinished(disk: Disk, command: UnfinishedCommand): void {
  const mark = new TextEncoder().encode(markOf(command));
  disk.runSync(replaceFileOps(META_PROPERTIES, concatenated([unmarkedProperties(disk), mark])));
}

export function removeUnfinishedMark(disk: Disk): void {
  disk.runSync(replaceFileOps(META_PROPERTIES, unmarkedProperties(disk)));
}
