/**
 * `--check-restart`, which a running node lets the installed release make. The node writes a request to its standard
 * input, and reads the comparison, the warnings and the errors from its standard error.
 */
import { json } from 'node:stream/consumers';
import { usageError } from '../../../base/common-errors.ts';
import { succeeded } from '../../../base/error.ts';
import { type Admin, withConnection } from '../../../client/admin.ts';
import { ANYTHING } from '../../../schema/commands/acls.ts';
import type { CheckTerms } from '../../../schema/commands/node-run.ts';
import { requireStartable } from '../../checks/check-node.ts';
import { examineBackups } from '../../checks/doctor-backups.ts';
import { PURPOSES, type Purpose } from '../../checks/purposes.ts';
import { storesInUse } from '../../checks/stores-in-use.ts';
import type { ConfiguredNode } from '../../configured-node.ts';
import { disksOf } from '../../disks/node-disks.ts';
import type { NodeHost } from '../../node-host.ts';
import { connectionOf } from '../../own-connection.ts';
import { compareSetups } from './comparison/compare-setups.ts';
import type { Circumstances, NodeSetup } from './comparison/node-setup.ts';
import { readSetup } from './comparison/read-setup.ts';
import { type RunningCluster, upgradeObjections } from './comparison/upgrade-rules.ts';

/** The variable that announces a request. Release 0.4.0 neither sends nor reads one. */
export const PROTOCOL = { RESTART_CHECK_PROTOCOL: '1' } as const;
/** The last line of a check that has passed. An empty or foreign program may end with 0 too. */
export const CAN_RESTART = 'This node could start again.';
/** Begins the line that has the comparison, as JSON. */
export const COMPARISON = 'comparison: ';

export interface CheckRequest extends CheckTerms, Pick<Circumstances, 'voters'> {
  readonly running: NodeSetup;
}

/** Returns the exit code, or throws why the node could not start. A refusal comes before any JVM is started. */
export async function checkRestart(io: NodeHost, node: ConfiguredNode, purpose: Purpose): Promise<number> {
  if (node.around.environment.RESTART_CHECK_PROTOCOL === PROTOCOL.RESTART_CHECK_PROTOCOL) {
    const { running, acceptedKeys, ...cluster } = (await json(process.stdin)) as CheckRequest;
    const stores = node.controller && (await storesInUse(node, node.controller, PURPOSES[purpose], io.wallMs()));
    const next = readSetup(stores === null ? node : { ...node, controller: stores.controller }, io.wallMs());
    const ofUpgrade = await upgradeObjections(running, next, node.controller, runningCluster(io, node));
    const comparison = await compareSetups(running, next, cluster, acceptedKeys, ofUpgrade);
    io.err(`${COMPARISON}${JSON.stringify(comparison)}\n`);
    if (comparison.refusals.length > 0) return 1;
    if (next.backupDir !== running.backupDir) await requireBackups(io, node);
  }
  await requireStartable(io, node, purpose, disksOf(io, node));
  io.err(`${CAN_RESTART}\n`);
  return 0;
}

function runningCluster(io: NodeHost, node: ConfiguredNode): RunningCluster {
  const ask = async <T>(query: (admin: Admin) => Promise<T>): Promise<T> =>
    withConnection(io, await connectionOf(node), query);
  return {
    async brokers() {
      const { brokers } = await ask((admin) => admin.execute({ kind: 'DescribeBrokers', brokerIds: null }));
      return brokers.map(succeeded);
    },
    acls: async () => (await ask((admin) => admin.execute({ kind: 'DescribeAcls', filter: ANYTHING }))).acls,
  };
}

async function requireBackups(io: NodeHost, { controller, broker }: ConfiguredNode): Promise<void> {
  for (const { status, message } of controller === null ? [] : await examineBackups(controller, broker?.dirs ?? [])) {
    if (status === 'problem') throw usageError(`quorate.backup.dir: ${message}`);
    if (status === 'warning') io.err(`warning: ${message}\n`);
  }
}
