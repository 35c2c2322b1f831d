/** Checks the version of Node and the limit of open files. */

import type { NodeConfig } from '../../config/config.ts';
import { openFilesLimit } from '../../net/budget/process-limits.ts';
import { GOOD_OPEN_FILES, GOOD_OPEN_FILES_OF_BROKER } from '../../schema/machine-limits.ts';
import { reachableNodeFault } from '../../server/runtime/node-faults.ts';
import { type Finding, ok, problem, warning } from './doctor-finding.ts';

/** The minimum version in package.json. */
const MIN_NODE = [20, 19] as const;
/** The newest major version that every change is tested with. */
const RECOMMENDED_NODE = 24;
/** Major versions that get no more fixes from the Node project. */
const WITHOUT_FIXES: ReadonlySet<number> = new Set([20, 21, 23, 25]);

/** `controller` null: the node has none, or its configuration cannot be read. */
export function examineProcess(hasBroker: boolean, controller: NodeConfig | null = null): readonly Finding[] {
  const limit = openFilesLimit();
  return [
    checkNodeVersion(process.versions.node, controller),
    ...(limit === null ? [] : [checkOpenFiles(limit, hasBroker)]),
  ];
}

export function checkNodeVersion(version: string, controller: Pick<NodeConfig, 'ports'> | null = null): Finding {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  const isEnough = major > MIN_NODE[0] || (major === MIN_NODE[0] && minor >= MIN_NODE[1]);
  if (!isEnough) {
    return problem(
      'node',
      `Node ${version}: install ${RECOMMENDED_NODE}; ${MIN_NODE.join('.')} is the oldest that works`,
    );
  }
  const fault = controller && reachableNodeFault(controller, version);
  if (fault !== null) return warning('node', fault);
  if (!WITHOUT_FIXES.has(major)) return ok('node', `Node ${version}`);
  return warning('node', `Node ${version} works, but no longer gets security fixes: install ${RECOMMENDED_NODE}`);
}

export function checkOpenFiles(limit: number, hasBroker = false): Finding {
  const good = hasBroker ? GOOD_OPEN_FILES_OF_BROKER : GOOD_OPEN_FILES;
  const what = `${limit === Number.POSITIVE_INFINITY ? 'any number of' : limit} open files are allowed`;
  if (limit >= good) return ok('open-files', what);
  return warning(
    'open-files',
    `${what}; each connection and each segment needs one: raise the limit (LimitNOFILE, ulimit -n) to ${good} or more`,
  );
}
