/**
 * `quorate shadow`: follows Kafka's own controllers, serves their metadata read-only, and says whether the cluster can
 * migrate. Exit code 0: it was stopped, Quorate has taken over, or (`--check`) the cluster can migrate; 10: it cannot.
 */

import { must } from '../../base/assert.ts';
import { usageError } from '../../base/common-errors.ts';
import { sentence } from '../../base/text/sentences.ts';
import { clientCredentials } from '../../client/credentials.ts';
import { addressText, parseAddress } from '../../config/address.ts';
import { differencesAround } from '../../migration/differences.ts';
import { runShadow } from '../../migration/shadow/run-shadow.ts';
import { defaultNode, shadowConfig } from '../../migration/shadow/shadow-config.ts';
import { noSpareTexts, yesText } from '../../migration/status/migration-words.ts';
import type { MigrationVerdict } from '../../migration/verdict.ts';
import { readNode } from '../../node/read-config.ts';
import type { CliContext } from '../cli-context.ts';
import { type OptionsOf, runs } from '../command.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { listenAddress } from '../node/controller-command.ts';
import { NODE, option } from '../options.ts';
import { differenceLines } from './differences-text.ts';
import { NO_SPARE_LABEL, VERDICT_LABEL } from './status-text.ts';

/** Not the usual ports of a node, so that a shadow can run beside one. */
const DEFAULT_HTTP = { host: '127.0.0.1', port: 9180 };
const DEFAULT_LISTEN = { host: '127.0.0.1', port: 9183 };
const DEFAULT_TIMEOUT_SECONDS = 10;

const SHADOW = [
  option('--check', 'only check whether the cluster can migrate, then exit with 0 if it can, or 10 if it cannot'),
  option(
    '--http <host:port>',
    `serve the console, metrics and probes here (default: ${addressText(DEFAULT_HTTP)})`,
    listenAddress,
  ),
  option(
    '--listen <host:port>',
    `answer read-only quorate commands at this address (default: ${addressText(DEFAULT_LISTEN)})`,
    listenAddress,
  ),
  option('--cluster-id <id>', 'follow only the cluster with this id'),
  NODE,
] as const;

export const SHADOW_COMMAND = runs(SHADOW, run);

async function run(context: CliContext, options: OptionsOf<typeof SHADOW>): Promise<void> {
  const { io } = context;
  const named = options.bootstrapController ?? options.bootstrapServer;
  if (named === undefined) throw usageError("name Kafka's controllers with --bootstrap-controller host:port");
  const controllers = named.map((text) => must(parseAddress(text), 'the option must have checked its addresses'));
  const { listen = DEFAULT_LISTEN, http = DEFAULT_HTTP, clusterId = null } = options;
  const node = options.config === undefined ? defaultNode() : readNode(io, options);
  const differences = differencesAround(null);
  // The verdict is printed whenever it changes, but the list only once.
  const unprinted = [...differenceLines(differences)];
  const linesOf = (verdict: MigrationVerdict): string[] => [...verdictLines(verdict), ...unprinted.splice(0)];
  const end = await runShadow(io, {
    config: shadowConfig(node, { listen, http, clusterId }),
    controllers,
    credentials: await clientCredentials(options, null),
    timeoutMs: 1000 * (options.timeout ?? DEFAULT_TIMEOUT_SECONDS),
    checksOnly: options.check === true,
    report: (verdict) => context.printItem({ ...verdict, differences }, () => linesOf(verdict)),
    writeLog: context.errUnescaped,
  });
  if (end.kind === 'takenOver')
    io.err("Quorate's controllers have taken over, so this shadow ends. Use their console from now on.\n");
  if (end.kind === 'checked') context.print({ ...end.verdict, differences }, () => linesOf(end.verdict));
  if (end.kind === 'failed' || (end.kind === 'checked' && !end.verdict.canMove)) context.exitWith(EXIT_CODES.unhealthy);
}

export function verdictLines(verdict: MigrationVerdict): string[] {
  const { canMove, obstacles, unchecked } = verdict;
  const lines: [label: string, text: string][] = [[VERDICT_LABEL, canMove ? yesText(verdict) : 'no']];
  for (const { problem, cure } of obstacles) lines.push(['Obstacle:', `${problem}. ${sentence(cure)}`]);
  for (const text of noSpareTexts(verdict)) lines.push([NO_SPARE_LABEL, text]);
  for (const text of unchecked) lines.push(['Not checked:', text]);
  return lines.map(([label, text]) => `${label.padEnd(13)}${text}`);
}
