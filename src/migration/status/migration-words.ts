/** The words for a migration that the command line and the console share. */
import type { MigrationStatus, NodeProgram, NodeStatus } from './migration-description.ts';

export const PROGRAM_NAMES: Readonly<Record<NodeProgram, string>> = {
  kafka: 'Kafka',
  'stand-in': 'stand-in',
  quorate: 'Quorate',
  down: 'down',
  unreachable: 'unreachable',
};

/** One or two sentences. */
export function phaseText({ phase, nodes, leaderId, epoch }: MigrationStatus): string {
  const adopted = nodes.filter(({ runs }) => runs === 'stand-in' || runs === 'quorate').length;
  const leads = `node ${leaderId} leads in epoch ${epoch}`;
  const leader = leaderId === null ? 'No leader has described the quorum.' : `Kafka's ${leads}.`;
  switch (phase) {
    case 'unknown':
      return 'The state of the migration is not known.';
    case 'not-started':
      return `No running node is adopted. ${leader}`;
    case 'moving':
      return nodes.some(({ id }) => id === null)
        ? `The migration is under way. ${leader}`
        : `The migration is under way: ${adopted} of ${nodes.length} nodes adopted. ${leader}`;
    case 'taking-over':
      return 'The take-over is under way, and Quorate has no leader yet.';
    case 'done':
      return leaderId === null ? 'Quorate has taken over.' : `Quorate has taken over: ${leads}.`;
  }
}

/** A node's part in the quorum; null: it has none now, or it is not known. */
export function stateText({ isLeader, isCaughtUp, lag }: NodeStatus): string | null {
  if (isLeader) return 'leader';
  if (isCaughtUp) return 'caught up';
  return lag === null ? null : 'behind';
}
