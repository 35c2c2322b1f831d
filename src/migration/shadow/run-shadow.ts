/** The life of a shadow: it loads Kafka's metadata, serves it, and reports each change of its verdict. */
import type { Host } from '../../base/host.ts';
import { shellWord } from '../../base/text/shell-word.ts';
import type { ClientCredentials } from '../../client/admin.ts';
import { ClientSecurity } from '../../client/client-tls.ts';
import { type Address, addressText, isWildcardHost } from '../../config/address.ts';
import type { NodeConfig } from '../../config/config.ts';
import { TOKEN_PARAMETER } from '../../server/console/query.ts';
import { createLogger } from '../../server/runtime/logger.ts';
import type { MigrationVerdict } from '../verdict.ts';
import { checkAddresses } from './check-addresses.ts';
import { Shadow } from './shadow.ts';
import { newToken, tokenFile } from './shadow-token.ts';

const START_POLL_MS = 50;
const VERDICT_INTERVAL_MS = 2_000;

export interface ShadowRun {
  readonly config: NodeConfig;
  readonly controllers: readonly Address[];
  /** Certificates and login for Kafka's controllers. */
  readonly credentials: ClientCredentials;
  /** How long to wait for a leader of Kafka. */
  readonly timeoutMs: number;
  /** It opens no port, and ends with its first verdict. */
  readonly checksOnly: boolean;
  /** Called while the shadow serves: with its first verdict, and with each that differs. */
  report(verdict: MigrationVerdict): void;
  /** Gets the shadow's log, formatted for a terminal. */
  writeLog(text: string): void;
}

export type ShadowEnd =
  /** It has not served, because it was only to check, or has got no metadata. */
  | { readonly kind: 'checked'; readonly verdict: MigrationVerdict }
  /** `failed`: it cannot follow any longer. The last report names the cause. */
  | { readonly kind: 'interrupted' | 'takenOver' | 'failed' };

/** Resolves when the shadow has ended, and its ports and connections are closed. */
export async function runShadow(io: Host, run: ShadowRun): Promise<ShadowEnd> {
  const { config, controllers, timeoutMs, checksOnly } = run;
  const { tls, sasl } = run.credentials;
  const warn = (message: string): void => io.err(`warning: ${message}\n`);
  const security = new ClientSecurity({ ...(tls && { tls }), ...(sasl && { sasl }) }, ({ message }) => warn(message));
  let shadow: Shadow | null = null;
  try {
    for (const problem of await checkAddresses(security.channels, controllers, timeoutMs)) warn(problem);
    shadow = new Shadow({ config, controllers, tls: security.channels });
    await untilLoaded(io, shadow, timeoutMs);
    if (io.interrupted.aborted && !checksOnly) return { kind: 'interrupted' };
    if (!checksOnly && shadow.view.hasMetadata() && !shadow.hasFailed) return await serve(io, shadow, run);
    return { kind: 'checked', verdict: await shadow.verdict() };
  } finally {
    await shadow?.stop();
    security.close();
  }
}

/** Large metadata may take long, so the timeout counts only while no leader is heard. */
async function untilLoaded(io: Host, shadow: Shadow, timeoutMs: number): Promise<void> {
  let heardMs = io.monotonicMs();
  while (!shadow.view.hasMetadata() && !shadow.hasFailed && !io.interrupted.aborted) {
    if (shadow.view.leader() !== null) heardMs = io.monotonicMs();
    if (io.monotonicMs() - heardMs >= timeoutMs) return;
    await io.pause(START_POLL_MS, io.interrupted);
  }
}

async function serve(
  io: Host,
  shadow: Shadow,
  { config, credentials, report, writeLog }: ShadowRun,
): Promise<ShadowEnd> {
  const destination = { write: writeLog };
  const token = newToken(config, credentials);
  await shadow.serve(
    createLogger({ level: config.log.level, nodeId: config.nodeId, destination, pretty: true }),
    token,
  );
  using file = token === null ? null : tokenFile(config, token);
  if (token !== null && file !== null) for (const line of accessLines(config, token, file.path)) io.err(`${line}\n`);
  let [reported, before] = ['', ''];
  while (!io.interrupted.aborted) {
    if (await shadow.hasQuorateTakenOver()) return { kind: 'takenOver' };
    const { hasFailed } = shadow;
    const verdict = await shadow.verdict();
    const key = keyOf(verdict);
    // An election of a moment is no news, so a change is reported when it is seen twice.
    if (key !== reported && (reported === '' || key === before || hasFailed)) {
      report(verdict);
      reported = key;
    }
    if (hasFailed) return { kind: 'failed' };
    before = key;
    await io.pause(VERDICT_INTERVAL_MS, io.interrupted);
  }
  return { kind: 'interrupted' };
}

function accessLines({ http, ports, security }: NodeConfig, token: string, file: string): readonly string[] {
  const reachable = (address: Address): string =>
    addressText(isWildcardHost(address.host) ? { ...address, host: 'localhost' } : address);
  const scheme = security.listeners.QUORATE.protocol === 'plaintext' ? 'http' : 'https';
  const options = `--bootstrap-controller ${ports.map(reachable).join()} --command-config ${shellWord(file)}`;
  return [
    'This shadow has credentials for the cluster, so it serves only those who have its token.',
    ...(http === null ? [] : [`Console:  ${scheme}://${reachable(http)}/?${TOKEN_PARAMETER}=${token}`]),
    `Commands: quorate cluster health ${options}`,
  ];
}

/** The text of a failed attempt to follow changes with each address that is tried. */
function keyOf({ obstacles }: MigrationVerdict): string {
  return JSON.stringify(obstacles.map(({ code, problem }) => (code === 'not-following' ? code : problem)));
}
