/** The words for a migration that the command line and the console share. */
import { firstNames } from '../../base/text/sentences.ts';
import type { MigrationVerdict } from '../verdict.ts';
import type { MigrationStatus, NodeProgram, NodeStatus } from './migration-description.ts';

export const PROGRAM_NAMES: Readonly<Record<NodeProgram, string>> = {
  kafka: 'Kafka',
  'stand-in': 'stand-in',
  quorate: 'Quorate',
  down: 'down',
  unreachable: 'unreachable',
};

const MAX_NAMED_TOPICS = 20;

/** The verdict if nothing stands in the way. Scripts wait for its first word. */
export function yesText({ needsStop }: MigrationVerdict): string {
  return needsStop ? 'yes, but only with a stop: a rolling migration needs at least 3 voters' : 'yes';
}

/** What a rolling migration does to the topics without a replica to spare, as sentences; empty: there are none. */
export function noSpareTexts({ topicsWithoutSpare: names }: MigrationVerdict): readonly string[] {
  if (names.length === 0) return [];
  const harm = 'These topics have no replica to spare, so they are offline or refuse writes while a node restarts';
  const todo = 'Raise their replication factor, or give `quorate adopt --status` the option `--accept-no-spare all`';
  return [`${harm}: ${firstNames(names, MAX_NAMED_TOPICS)}. ${todo}.`];
}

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
