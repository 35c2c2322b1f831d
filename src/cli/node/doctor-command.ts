/** `quorate doctor`: checks one node, running or not. Exit code 0, or 10 if there are problems. */
import { examineNode } from '../../node/checks/examine-node.ts';
import type { ConfigOptions } from '../../node/configured-node.ts';
import type { CliContext } from '../cli-context.ts';
import { runs } from '../command.ts';
import { CONFIG_FILE, OVERRIDE, withFile } from '../config-options.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { type GlobalOptions, NODE } from '../options.ts';

/** How long another controller may take to answer. */
const DEFAULT_TIMEOUT_SECONDS = 5;

export const DOCTOR_COMMAND = runs([CONFIG_FILE, NODE, OVERRIDE], doctor);

async function doctor(context: CliContext, options: ConfigOptions & GlobalOptions, named?: string): Promise<void> {
  const timeoutMs = (options.timeout ?? DEFAULT_TIMEOUT_SECONDS) * 1000;
  const findings = await examineNode(context.io, withFile(options, named), timeoutMs);
  const problems = findings.filter(({ status }) => status === 'problem').length;
  const warnings = findings.filter(({ status }) => status === 'warning').length;
  const shown = findings.map(({ check, status, message }) => ({ check, status, message }));
  context.print({ problems, warnings, findings: shown }, () => [
    ...findings.map(({ check, status, message }) => `${status.padEnd(8)} ${check.padEnd(10)} ${message}`),
    `${count(problems, 'problem')}, ${count(warnings, 'warning')}`,
  ]);
  if (problems > 0) context.exitWith(EXIT_CODES.unhealthy);
}

function count(number: number, what: string): string {
  return `${number} ${what}${number === 1 ? '' : 's'}`;
}
