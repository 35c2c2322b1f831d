/** A table of the controllers at one time, with a row for each. */

import { LOG_DIRECTORY, QUORUM_STATE, snapshotIdOf } from '../../../src/engine/storage/layout.ts';
import { formatImageHash, imageHash } from '../../../src/metadata/image-hash.ts';
import { quorumStateIn } from '../oracles/quorum-state-on-disk.ts';
import type { SimNode } from '../world/node.ts';
import type { World } from '../world/world.ts';

const HEAD = [
  'node',
  'role',
  'epoch',
  'leader',
  'vote',
  'start',
  'end',
  'flushed',
  'hw',
  'stable',
  'applied',
  'image',
  'snapshot',
  'safe on disk',
];

/**
 * `vote`: the candidate and the epoch, as stored on disk. `safe on disk`: the part of the log that would survive a
 * power loss.
 */
export function nodeTable(world: World): string[] {
  return alignedRows([HEAD, ...[...world.nodes.values()].map((node) => rowOf(world, node))]);
}

export function alignedRows(rows: readonly (readonly (string | number)[])[]): string[] {
  const widths: number[] = [];
  for (const row of rows) {
    for (const [i, cell] of row.entries()) widths[i] = Math.max(widths[i] ?? 0, String(cell).length);
  }
  return rows.map((row) =>
    row
      .map((cell, i) => String(cell).padEnd(widths[i] ?? 0))
      .join('  ')
      .trimEnd(),
  );
}

function rowOf(world: World, node: SimNode): (string | number)[] {
  const { names, mirror } = world.oracles.disk(node.id);
  const snapshot = names
    .list(LOG_DIRECTORY)
    .flatMap((name) => snapshotIdOf(name) ?? [])
    .at(-1);
  const disk = [
    snapshot === undefined ? '-' : `${snapshot.offset}@${snapshot.epoch}`,
    `${mirror.durableEnd(names)} of ${mirror.endOffset}`,
  ];
  const vote = voteOf(node);
  const view = node.view();
  if (view === null) {
    return [node.id, node.isUp ? 'starting' : 'down', '', '', vote, '', '', '', '', '', '', '', ...disk];
  }
  const { raft, state } = view;
  const role = view.active ? 'leader, active' : raft.role;
  return [
    node.id,
    node.process?.paused === true ? `${role}, paused` : role,
    raft.epoch,
    raft.leader?.id ?? '-',
    vote,
    raft.logStartOffset,
    raft.logEndOffset,
    raft.durableEndOffset,
    raft.highWatermark ?? '-',
    view.stableOffset,
    state.appliedEndOffset,
    formatImageHash(imageHash(state)).slice(0, 8),
    ...disk,
  ];
}

function voteOf(node: SimNode): string {
  const file = node.disk.names.file(QUORUM_STATE)?.volatile;
  if (file === undefined) return '-';
  const { epoch, votedId } = quorumStateIn(file);
  return votedId === null ? '-' : `${votedId} in ${epoch}`;
}
