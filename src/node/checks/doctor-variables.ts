/** Lets `doctor` check a broker with the variables of its running node. A shell lacks those of the service. */
import { readFile, readlink } from 'node:fs/promises';
import { resolve } from 'node:path';
import { readUserFile } from '../../base/io/user-file.ts';
import type { Environment } from '../../config/environment/placeholders.ts';
import type { NodeBroker } from '../configured-node.ts';
import { supervisorPidOf } from '../supervisor/broker/broker-status.ts';
import { changedEnvironment } from '../supervisor/restart/environment-file.ts';
import { ifReadable, readNumber } from '../watch/limits/kernel-files.ts';
import { type Finding, ok, problem, warning } from './doctor-finding.ts';

const DIRECTORIES = ['KAFKA_HOME', 'JAVA_HOME', 'LOG_DIR', 'QUORATE_KAFKA_CACHE'];
/** The checks whose problems may come from a missing variable. */
const CHECKS = ['java', 'kafka'];

/** This process has the node's variables until `examine` ends, because Java and Maven inherit them. */
export async function withNodeVariables(
  broker: NodeBroker,
  examine: () => Promise<readonly Finding[]>,
): Promise<readonly Finding[]> {
  const pid = await ifReadable(supervisorPidOf(broker));
  if (pid === process.pid) return examine();
  const variables = pid === null ? null : await variablesOf(pid);
  if (variables === null) return (await examine()).map((finding) => fromShell(finding, pid !== null));
  const own = { ...process.env };
  setVariables(variables);
  try {
    return [ok('config', `Java and Kafka are checked with the variables of process ${pid}`), ...(await examine())];
  } finally {
    setVariables(own);
  }
}

/** Those of the node's next restart; null: they cannot be read, or belong to another user. */
async function variablesOf(pid: number): Promise<Environment | null> {
  // They choose the programs that the checks run, so root must not take them from the service's user.
  if ((await readNumber(`/proc/${pid}/status`, /^Uid:\s+(\d+)/m)) !== process.geteuid?.()) return null;
  const text = await ifReadable(readFile(`/proc/${pid}/environ`, 'utf8'));
  const cwd = await ifReadable(readlink(`/proc/${pid}/cwd`));
  if (text === null || cwd === null) return null;
  const started: Environment = Object.fromEntries(
    [...text.matchAll(/([^=\0]+)=([^\0]*)/g)].map(([, name, value]) => [name, value]),
  );
  const file = started.QUORATE_ENVIRONMENT_FILE;
  const written = file
    ? await ifReadable(Promise.try(() => readUserFile(resolve(cwd, file), 'config').toString()))
    : null;
  const changed = changedEnvironment(started, '', written?.replace(/^\s*SERVER_ARGS\s*=.*$/gm, '') ?? '');
  const next = { ...(typeof changed === 'string' ? started : changed) };
  for (const name of DIRECTORIES) if (next[name]) next[name] = resolve(cwd, next[name]);
  return next;
}

function setVariables(variables: Environment): void {
  for (const name of Object.keys(process.env)) delete process.env[name];
  Object.assign(process.env, variables);
}

function fromShell(finding: Finding, isRunning: boolean): Finding {
  const { check, status, message, code } = finding;
  if (status !== 'problem' || !CHECKS.includes(check)) return finding;
  const what = `${message}. This was checked with the variables of this shell`;
  return isRunning
    ? warning(check, `${what}. To use those of the running node, run doctor as its user`)
    : problem(check, `${what}. If a service runs the node, first export its variables`, code);
}
