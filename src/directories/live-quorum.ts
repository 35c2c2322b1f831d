/**
 * Keeps commands from creating a second quorum beside a working one. The voters of the working one would follow the
 * newer epoch.
 */

import { stateError } from '../base/common-errors.ts';
import { type ErrorCode, QuorateError } from '../base/error.ts';
import { type AdminAccess, withConnection } from '../client/admin.ts';
import { type CredentialOptions, clientCredentials } from '../client/credentials.ts';
import { addressText } from '../config/address.ts';
import type { NodeConfig } from '../config/config.ts';
import { quorateAddresses } from '../config/listeners.ts';
import type { QuorumDescription } from '../schema/descriptions.ts';

/** Errors which mean that no controller answers, or that none knows a leader. */
const NO_LEADER_CODES: readonly ErrorCode[] = ['UNREACHABLE', 'REQUEST_TIMED_OUT', 'NOT_CONTROLLER'];
/** How long to wait for a controller that may still lead. */
const LEADER_WAIT_MS = 3000;

interface NewQuorum {
  readonly clusterId: string;
  /** The advice in the error. */
  readonly todo: string;
  /** Whether the working quorum waits for this controller. Then there is no error. */
  readonly expects?: (quorum: QuorumDescription) => boolean;
}

/**
 * Throws STORAGE_STATE if another configured controller knows a leader of this cluster. True: it does, but expects this
 * one.
 */
export async function refuseIfLed(
  io: AdminAccess,
  options: CredentialOptions,
  node: NodeConfig,
  { clusterId, todo, expects }: NewQuorum,
): Promise<boolean> {
  const quorum = await findWorkingQuorum(io, options, node, clusterId);
  if (quorum === null) return false;
  if (expects?.(quorum) === true) return true;
  const what = `controller ${quorum.leaderId} leads epoch ${quorum.leaderEpoch}`;
  throw stateError(`${what}, so this quorum works; ${todo}`);
}

/** null: no other configured controller knows a leader of this cluster. */
export async function findWorkingQuorum(
  io: AdminAccess,
  options: CredentialOptions,
  node: NodeConfig,
  clusterId: string,
): Promise<QuorumDescription | null> {
  const shown = await clientCredentials(options, node);
  const bootstrap = otherControllers(node);
  if (bootstrap.length === 0) return null;
  const quorum = await withConnection(io, { bootstrap, timeoutMs: LEADER_WAIT_MS, ...shown }, (admin) =>
    admin.describeQuorum().catch((thrown: unknown) => {
      if (thrown instanceof QuorateError && NO_LEADER_CODES.includes(thrown.code)) return null;
      throw thrown;
    }),
  );
  return quorum?.clusterId === clusterId ? quorum : null;
}

/** The addresses of the other controllers in the configuration. */
export function otherControllers({ nodeId, controllers, bootstrapServers }: NodeConfig): readonly string[] {
  const voters = controllers.filter(({ id }) => id !== nodeId).flatMap(({ endpoints }) => quorateAddresses(endpoints));
  return [...new Set([...voters, ...bootstrapServers.map(addressText)])];
}
