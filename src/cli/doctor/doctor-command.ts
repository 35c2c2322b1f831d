/**
 * `quorate doctor`: checks the environment of one controller, running or not. It changes nothing, except for a temporary file in the
 * directory to measure the disk. Exit code 0, or 10 if there are problems.
 */

import { orWhy } from '../../client/health/survey.ts';
import { quorateAddresses } from '../../config/listeners.ts';
import { nodeConfig } from '../../config/node-config.ts';
import type { CliContext } from '../cli-context.ts';
import { runs } from '../command.ts';
import { loadedOrProblems } from '../config-commands.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { NODE, type NodeOptions } from '../options.ts';
import { shownToControllers } from '../tls-options.ts';
import { lookAtCertificates } from './doctor-certificates.ts';
import { lookAtDirectory } from './doctor-directory.ts';
import { lookAtDisk } from './doctor-disk.ts';
import { type Finding, ok, problem, warning } from './doctor-finding.ts';
import { lookAtNetwork } from './doctor-network.ts';
import { lookAtProcess } from './doctor-process.ts';

/** How long another controller may take to answer. */
const DEFAULT_TIMEOUT_SECONDS = 5;

export const DOCTOR_COMMAND = runs([NODE], doctor);

async function doctor(context: CliContext, options: NodeOptions): Promise<void> {
  const findings = await examine(context, options);
  const problems = findings.filter(({ status }) => status === 'problem').length;
  const warnings = findings.filter(({ status }) => status === 'warning').length;
  context.print({ problems, warnings, findings }, () => [
    ...findings.map(({ check, status, message }) => `${status.padEnd(8)} ${check.padEnd(10)} ${message}`),
    `${count(problems, 'problem')}, ${count(warnings, 'warning')}`,
  ]);
  if (problems > 0) context.exitWith(EXIT_CODES.unhealthy);
}

async function examine({ io }: CliContext, options: NodeOptions): Promise<readonly Finding[]> {
  const loaded = loadedOrProblems(options.config);
  if (!('config' in loaded)) return [...loaded.map((line) => problem('config', line)), ...lookAtProcess()];
  const config = nodeConfig(loaded.config, options.nodeId ?? null);
  const directory = lookAtDirectory(config);
  // Client certificates may be missing on this machine. Then do the other checks anyway.
  const admin = await orWhy(async () =>
    io.openAdmin({
      bootstrap: config.controllers.flatMap(({ endpoints }) => quorateAddresses(endpoints)),
      timeoutMs: (options.timeout ?? DEFAULT_TIMEOUT_SECONDS) * 1000,
      ...(await shownToControllers(options, loaded.config)),
    }),
  );
  try {
    const { findings, isUsable, holder, clusterId } = directory;
    return [
      ok('config', `${config.file} is valid, and has controller ${config.nodeId}`),
      ...loaded.warnings.map((line) => warning('config', line)),
      ...lookAtCertificates(config, io.wallMs()),
      ...findings,
      ...(isUsable ? [lookAtDisk(config.dir, config.timers.flushBoundMs, () => io.monotonicMs())] : []),
      ...(await lookAtNetwork({ config, admin, holder, clusterId, wallMs: () => io.wallMs() })),
      ...lookAtProcess(),
    ];
  } finally {
    if (typeof admin !== 'string') await admin.close();
  }
}

function count(number: number, what: string): string {
  return `${number} ${what}${number === 1 ? '' : 's'}`;
}
