/**
 * `quorate shadow`: follows Kafka's own controllers, serves their metadata read-only, and says whether the cluster can
 * move. Exit code 0: it was stopped, Quorate has taken over, or (`--check`) the cluster can move; 10: it cannot.
 */
import { must } from '../../base/assert.ts';
import { usageError } from '../../base/common-errors.ts';
import { sentence } from '../../base/text/sentences.ts';
import { ClientSecurity } from '../../client/client-tls.ts';
import { clientCredentials } from '../../client/credentials.ts';
import { addressText, parseAddress } from '../../config/address.ts';
import type { NodeConfig } from '../../config/config.ts';
import { checkAddresses } from '../../migration/shadow/check-addresses.ts';
import { Shadow } from '../../migration/shadow/shadow.ts';
import type { MoveVerdict } from '../../migration/verdict.ts';
import { createLogger } from '../../server/runtime/logger.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import { type OptionsOf, runs } from '../command.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { listenAddress } from '../node/controller-command.ts';
import { NODE, option } from '../options.ts';
import { shadowConfig } from './shadow-config.ts';

/** Not the usual ports of a node, so that a shadow can run beside one. */
const DEFAULT_HTTP = { host: '127.0.0.1', port: 9180 };
const DEFAULT_LISTEN = { host: '127.0.0.1', port: 9183 };
const DEFAULT_TIMEOUT_SECONDS = 10;
const START_POLL_MS = 50;
const VERDICT_INTERVAL_MS = 2_000;

const SHADOW = [
  option('--check', 'only say whether the cluster can move (exit code 0 or 10), and open no port'),
  option(
    '--http <host:port>',
    `serve the console, metrics and probes here (default: ${addressText(DEFAULT_HTTP)})`,
    listenAddress,
  ),
  option(
    '--listen <host:port>',
    `serve the commands of quorate here (default: ${addressText(DEFAULT_LISTEN)})`,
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
  const config = shadowConfig(io, options, { listen, http, clusterId });
  const timeoutMs = 1000 * (options.timeout ?? DEFAULT_TIMEOUT_SECONDS);
  const { tls, sasl } = await clientCredentials(options, null);
  const warn = (message: string): void => io.err(`warning: ${message}\n`);
  const security = new ClientSecurity({ ...(tls && { tls }), ...(sasl && { sasl }) }, ({ message }) => warn(message));
  let shadow: Shadow | null = null;
  try {
    for (const problem of await checkAddresses(security.channels, controllers, timeoutMs)) warn(problem);
    shadow = new Shadow({ config, controllers, tls: security.channels });
    await untilLoaded(io, shadow, timeoutMs);
    if (io.interrupted.aborted && options.check !== true) return;
    if (options.check !== true && shadow.view.hasMetadata() && !shadow.hasFailed) {
      await serve(context, shadow, config);
      return;
    }
    const verdict = await shadow.verdict();
    context.print(verdict, () => verdictLines(verdict));
    if (!verdict.canMove) context.exitWith(EXIT_CODES.unhealthy);
  } finally {
    await shadow?.stop();
    security.close();
  }
}

/** Large metadata may take long, so the timeout counts only while no leader is heard. */
async function untilLoaded(io: CliIo, shadow: Shadow, timeoutMs: number): Promise<void> {
  let heardMs = io.monotonicMs();
  while (!shadow.view.hasMetadata() && !shadow.hasFailed && !io.interrupted.aborted) {
    if (shadow.view.leader() !== null) heardMs = io.monotonicMs();
    if (io.monotonicMs() - heardMs >= timeoutMs) return;
    await io.pause(START_POLL_MS, io.interrupted);
  }
}

async function serve(context: CliContext, shadow: Shadow, config: NodeConfig): Promise<void> {
  const { io } = context;
  const destination = { write: (line: string): void => io.err(line) };
  await shadow.serve(createLogger({ level: config.log.level, nodeId: config.nodeId, destination, pretty: true }));
  let [printed, before] = ['', ''];
  while (!io.interrupted.aborted) {
    if (await shadow.hasQuorateTakenOver()) {
      io.err("Quorate's controllers have taken over, so this shadow ends. Use their console from now on.\n");
      return;
    }
    const { hasFailed } = shadow;
    const verdict = await shadow.verdict();
    const key = keyOf(verdict);
    // An election of a moment is no news, so a change is printed when it is seen twice.
    if (key !== printed && (printed === '' || key === before || hasFailed)) {
      context.printItem(verdict, () => verdictLines(verdict).join('\n'));
      printed = key;
    }
    if (hasFailed) return context.exitWith(EXIT_CODES.unhealthy);
    before = key;
    await io.pause(VERDICT_INTERVAL_MS, io.interrupted);
  }
}

/** The text of a failed attempt to follow changes with each address that is tried. */
function keyOf({ obstacles }: MoveVerdict): string {
  return JSON.stringify(obstacles.map(({ code, problem }) => (code === 'not-following' ? code : problem)));
}

function verdictLines({ canMove, obstacles, unchecked }: MoveVerdict): string[] {
  const lines: [label: string, text: string][] = [['Can move:', canMove ? 'yes' : 'no']];
  for (const { problem, cure } of obstacles) lines.push(['Obstacle:', `${problem}. ${sentence(cure)}`]);
  for (const text of unchecked) lines.push(['Not checked:', text]);
  return lines.map(([label, text]) => `${label.padEnd(13)}${text}`);
}
