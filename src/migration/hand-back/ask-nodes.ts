/** Sends PrepareHandBack to one controller or stand-in, over a connection of its own. */
import type { Failure } from '../../base/error.ts';
import type { ClientCredentials } from '../../client/admin.ts';
import { askController } from '../../client/ask-controller.ts';
import { ClientSecurity } from '../../client/client-tls.ts';
import { ADMIN_SERVICE } from '../../net/channel/service-definitions.ts';
import {
  type HandBackProgress,
  type HandBackRequest,
  handBackProgress,
  handBackRequest,
} from '../../schema/hand-back.ts';

const TIMEOUT_MS = 3_000;

/** `address`: host:port. */
export type AskNode = (address: string, request: HandBackRequest) => Promise<HandBackProgress | Failure>;

/** Runs `work` with a function that asks a node with this login. */
export async function withNodeRequests<T>(
  io: { err(text: string): void },
  { tls, sasl }: ClientCredentials,
  work: (ask: AskNode) => Promise<T>,
): Promise<T> {
  const security = new ClientSecurity({ ...(tls && { tls }), ...(sasl && { sasl }) }, ({ message }) =>
    io.err(`warning: ${message}\n`),
  );
  const closing = new AbortController();
  const ask: AskNode = (address, request) => {
    const bytes = handBackRequest.encode(request);
    const call = { method: ADMIN_SERVICE.PrepareHandBack, bytes, read: handBackProgress.decode };
    return askController(call, address, security.channels, TIMEOUT_MS, closing.signal);
  };
  try {
    return await work(ask);
  } finally {
    closing.abort();
    security.close();
  }
}

/** Whether the node may only be busy: it closes its ports while it converts its log. */
export function isSilence({ code }: Failure): boolean {
  return ['UNREACHABLE', 'REQUEST_TIMED_OUT', 'SHUTTING_DOWN', 'OUTCOME_UNKNOWN', 'OVERLOADED'].includes(code);
}

/** Why a node cannot take part, and what to do, as a clause. */
export function refusalText(id: number, problem: Failure): string {
  if (problem.code === 'UNSUPPORTED_VERSION')
    return `node ${id} runs a release without the rolling hand-back: upgrade Quorate there, and restart it`;
  if (isSilence(problem))
    return `node ${id} does not respond (${problem.message}): start \`quorate server\` there, or remove the node with \`quorate cluster remove-node\``;
  return `node ${id}: ${problem.message}`;
}
