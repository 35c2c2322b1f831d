/** Controllers that are too slow to name their leader are no evidence that the quorum is lost. */

import { stateError } from '../base/common-errors.ts';
import { knock } from '../brokers/probe/dial.ts';
import { type AdminAccess, withConnection } from '../client/admin.ts';
import { type CredentialOptions, clientCredentials } from '../client/credentials.ts';
import { orWhy } from '../client/health/survey.ts';
import { parseAddress } from '../config/address.ts';
import type { NodeConfig } from '../config/config.ts';
import { majorityOf } from '../raft/majority.ts';
import { otherControllers } from './live-quorum.ts';

const WAIT_MS = 3000;

/** Throws STORAGE_STATE if a majority of the configured controllers run, and do not say that they have no leader. */
export async function refuseSilentMajority(
  io: AdminAccess,
  options: CredentialOptions,
  node: NodeConfig,
  clusterId: string,
): Promise<void> {
  const others = otherControllers(node);
  const majority = majorityOf(others.length + 1);
  const bootstrap = await thoseThat(others, isListening);
  if (bootstrap.length < majority) return;
  const connection = { bootstrap, timeoutMs: WAIT_MS, ...(await clientCredentials(options, node)) };
  const unclear = await withConnection(io, connection, (admin) =>
    thoseThat(bootstrap, async (address) => {
      const status = await orWhy(() => admin.describeCluster({ address }));
      return typeof status === 'string' || (status.clusterId === clusterId && status.leader !== null);
    }),
  );
  if (unclear.length < majority) return;
  throw stateError(
    `the controllers at ${unclear.join(', ')} run, but were too slow to name their leader, so this quorum may still work; try again, or stop them if they are lost`,
  );
}

async function thoseThat(
  addresses: readonly string[],
  holds: (address: string) => Promise<boolean>,
): Promise<readonly string[]> {
  const results = await Promise.all(addresses.map(holds));
  return addresses.filter((_, at) => results[at]);
}

async function isListening(text: string): Promise<boolean> {
  const address = parseAddress(text);
  return address !== null && (await knock(address, WAIT_MS)) === null;
}
