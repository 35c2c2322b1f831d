/**
 * Names the nodes that could not connect to a voter after a fail-over. Pure.
 *
 * Invariants:
 * 1. A voter gets no such problem while another one explains the failures: it is silent, it has its turn in a rolling
 *    restart, or its listener at that address fails for all controllers.
 */
import { firstNames } from '../../base/text/sentences.ts';
import type { ConnectFailureCause, UnreachableVoter } from '../../schema/commands/reports/voter-checks.ts';
import type { HealthFindings } from './health-verdict.ts';
import { knownListeners } from './listener-health.ts';
import type { VoterCondition } from './voter-states.ts';

const MAX_NAMED = 10;

const EXPLANATIONS: Readonly<Record<ConnectFailureCause, { readonly what: string; readonly check: string }>> = {
  TIMEOUT: { what: 'the attempt times out', check: "the firewalls and routes, and the voter's max.connections" },
  REFUSED: { what: 'the connection is refused', check: "the firewalls, and the voter's advertised.listeners" },
  TLS: { what: 'the TLS handshake fails', check: 'the certificates and trust stores on both sides' },
  LOGIN: { what: 'the credentials are rejected', check: "the node's password, and the voter's users and mechanisms" },
  CLOSED: {
    what: 'the voter closes the connection',
    check: "that the voter accepts the node's certificate, principal and address; its log may say why it does not",
  },
  OTHER: { what: 'the attempt fails', check: "DNS, the routes, and the voter's advertised.listeners" },
};

export function unreachableVoterMessages(
  { proposal, turn, listeners }: HealthFindings,
  voters: readonly VoterCondition[],
): readonly string[] {
  if (proposal === null || 'failed' in proposal) return [];
  const failing = knownListeners(listeners).filter(({ role, state }) => role === 'CONTROLLER' && state === 'FAILING');
  return (proposal.counts.unreachableVoters ?? [])
    .filter(({ voterId }) => voters.some(({ id, state }) => id === voterId && state !== 'silent'))
    .filter(({ voterId }) => !turn?.nodeIds.includes(voterId))
    .filter(({ voterId, address }) => !failing.some((one) => one.nodeId === voterId && one.address === address))
    .map(messageOf);
}

function messageOf({ voterId, address, nodeIds, cause, detail }: UnreachableVoter): string {
  const { what, check } = EXPLANATIONS[cause];
  const nodes = `${nodeIds.length === 1 ? 'node' : 'nodes'} ${firstNames(nodeIds.map(String), MAX_NAMED)}`;
  return (
    `${nodes} cannot open a new connection to voter ${voterId} at ${address}: ${what} (${detail}). ` +
    `A fail-over or a restart needs such a connection. Check ${check}`
  );
}
