/** Reports the version of Node, and checks the limit of open files. bin/quorate refuses a Node that is too old. */

import { openFilesLimit } from '../../net/budget/process-limits.ts';
import { GOOD_OPEN_FILES, GOOD_OPEN_FILES_OF_BROKER } from '../../schema/machine-limits.ts';
import { type Finding, ok, warning } from './doctor-finding.ts';

export function examineProcess(hasBroker: boolean): readonly Finding[] {
  const limit = openFilesLimit();
  return [ok('node', `Node ${process.versions.node}`), ...(limit === null ? [] : [checkOpenFiles(limit, hasBroker)])];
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
