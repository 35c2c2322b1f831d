/** Turns planned moves between directories into those of a job, and sums up their effect on each directory. */
import { diskMove, splitPartitionName } from '../../metadata/moves/move-tables.ts';
import type { DiskReport } from '../../planner/broker-space.ts';
import { type DirectoryMove, DiskDraft } from '../../planner/disk-draft.ts';
import type { PartitionMove } from '../../schema/commands/commands.ts';

export interface DirectoryLoad {
  readonly replicas: number;
  /** The size of these replicas. */
  readonly bytes: number;
  /** Of its disk, with other files, once the broker has deleted the old logs. */
  readonly usedPercent: number;
}

export interface DirectoryChange {
  readonly brokerId: number;
  readonly path: string;
  readonly before: DirectoryLoad;
  readonly after: DirectoryLoad;
}

export function jobMovesOf(moves: readonly DirectoryMove[]): PartitionMove[] {
  return moves.map(({ brokerId, name, bytes, toPath: path }) =>
    diskMove(splitPartitionName(name), { brokerId, path }, bytes),
  );
}

/** All directories of the broker, or none if it has no moves. */
export function directoryChanges(report: DiskReport, moves: readonly DirectoryMove[]): DirectoryChange[] {
  if (moves.length === 0) return [];
  const gains = new Map(report.directories.map(({ path }) => [path, { replicas: 0, bytes: 0 }]));
  const add = (path: string, sign: 1 | -1, bytes: number): void => {
    const gain = gains.get(path) ?? { replicas: 0, bytes: 0 };
    gains.set(path, { replicas: gain.replicas + sign, bytes: gain.bytes + sign * bytes });
  };
  for (const { fromPath, toPath, bytes } of moves) {
    add(fromPath, -1, bytes);
    add(toPath, 1, bytes);
  }
  const draft = new DiskDraft({ ...report, replicas: new Map() }, 0);
  return report.directories.map(({ path, replicas, bytes, totalBytes, freeBytes }, at) => {
    const percent = (more: number): number => Math.round((100 * (totalBytes - freeBytes + more)) / totalBytes);
    const gain = gains.get(path) ?? { replicas: 0, bytes: 0 };
    const onDisk = draft.directories[at]?.disk.directories ?? [];
    const diskGain = onDisk.reduce((sum, sibling) => sum + (gains.get(sibling.path)?.bytes ?? 0), 0);
    return {
      brokerId: report.brokerId,
      path,
      before: { replicas, bytes, usedPercent: percent(0) },
      after: { replicas: replicas + gain.replicas, bytes: bytes + gain.bytes, usedPercent: percent(diskGain) },
    };
  });
}
