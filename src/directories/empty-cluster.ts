/** Keeps a node whose broker has partitions from beginning an empty cluster. The broker would set them all aside. */
import { stateError } from '../base/common-errors.ts';
import type { AdminAccess } from '../client/admin.ts';
import type { CredentialOptions } from '../client/credentials.ts';
import type { NodeConfig } from '../config/config.ts';
import { namedDirectories } from '../config/kafka/named-directories.ts';
import { storedPartitions } from './broker-folders.ts';
import type { FormatPlan } from './format-plan.ts';
import { findWorkingQuorum, otherControllers } from './live-quorum.ts';

/** For a controller that is not formatted: why it is not a new one, and what to do; null: it may be new. */
export function lostMetadataProblem(node: NodeConfig): string | null {
  const dirs = namedDirectories(node);
  const used = dirs.find((dir) => dir !== node.dir && storedPartitions(dir).length > 0);
  if (used === undefined) return null;
  const what = `${used} has partitions, but their metadata is not in ${node.dir}, and an empty cluster would set them aside`;
  const join =
    'join the other controllers with --no-initial-controllers (docs/change-the-quorum.md, "A lost disk"), or ';
  const todo = `If the metadata is lost, ${otherControllers(node).length > 0 ? join : ''}restore it (docs/disaster.md)`;
  return `${what}. Is every disk mounted, and are log.dirs and metadata.log.dir as before? ${todo}`;
}

/** Throws STORAGE_STATE, unless the controller will get the metadata from others. */
export async function refuseEmptyCluster(
  io: AdminAccess,
  options: CredentialOptions,
  node: NodeConfig,
  { voters, clusterId }: FormatPlan,
): Promise<void> {
  const problem = voters?.some(({ id }) => id === node.nodeId) === true ? lostMetadataProblem(node) : null;
  if (problem !== null && (await findWorkingQuorum(io, options, node, clusterId)) === null) throw stateError(problem);
}
