/** The error with which a process stops when another one runs as the same node. */
import { QuorateError } from '../../base/error.ts';
import type { RaftEffect } from '../../raft/events.ts';
import type { NodeStatus } from '../../schema/descriptions.ts';

export function anotherProcess(
  { nodeId, directoryId }: Pick<NodeStatus, 'nodeId' | 'directoryId'>,
  { leaderId, refusedForMs }: Extract<RaftEffect, { kind: 'anotherProcess' }>,
): QuorateError {
  const forMs = `for ${Math.round(refusedForMs)} ms`;
  const how =
    leaderId === nodeId
      ? `that process is the leader, and the other nodes have rejected this one ${forMs}`
      : `leader ${leaderId} has served that process and rejected this one ${forMs}`;
  const what = `another process is running as node ${nodeId} with the same directory (id ${directoryId}): ${how}`;
  const todo =
    'Was the directory copied while the original is still in use? Run only the process that is up to date. ' +
    'To add a controller, format an empty directory with a new node id (docs/change-the-quorum.md)';
  return new QuorateError('STORAGE_STATE', `${what}. ${todo}`);
}
