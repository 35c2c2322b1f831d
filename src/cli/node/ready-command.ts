/** `quorate ready`: tells container platforms and restart scripts whether the node on this machine serves. */

import { askReadiness } from '../../node/checks/ask-readiness.ts';
import type { ConfigOptions } from '../../node/configured-node.ts';
import type { CliContext } from '../cli-context.ts';
import { runs } from '../command.ts';
import { CONFIG_FILE, OVERRIDE, withFile } from '../config-options.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { type GlobalOptions, NODE } from '../options.ts';

const DEFAULT_TIMEOUT_SECONDS = 5;

export const READY_COMMAND = runs([CONFIG_FILE, NODE, OVERRIDE], ready);

async function ready(
  { io, print, exitWith }: CliContext,
  given: ConfigOptions & GlobalOptions,
  named?: string,
): Promise<void> {
  const options = withFile(given, named);
  const timeoutMs = (options.timeout ?? DEFAULT_TIMEOUT_SECONDS) * 1000;
  const { nodeId, kind, problem } = await askReadiness(io, options, timeoutMs);
  const reason = problem === null || kind === 'controller' ? {} : { reason: problem };
  print({ nodeId, ready: problem === null, ...reason }, () => [
    `${kind} ${nodeId} is ${problem === null ? 'ready' : `not ready: ${problem}`}`,
  ]);
  if (problem !== null) exitWith(EXIT_CODES.unhealthy);
}
