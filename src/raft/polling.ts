/**
 * Does what is due in the present role: expired timers and messages to send. Runs after every event until nothing
 * changes.
 */
import { assertNever, broken } from '../base/assert.ts';
import type { Core } from './core.ts';
import {
  deadlineOfRound,
  deadlineOfUnattached,
  pollCandidate,
  pollProspective,
  pollUnattached,
} from './elections/election.ts';
import { maybeResignForIsolated } from './elections/isolated-replicas.ts';
import { deadlineOfResigned, pollResigned, pollStop } from './handover.ts';
import { deadlineOfLeader, pollLeader } from './leadership.ts';
import { respondToReadOffsets } from './reads/read-offsets.ts';
import { respondToParked } from './replication/fetch-serving.ts';
import { deadlineOfFollower, pollFollower } from './replication/follower.ts';
import { pollReceiving } from './replication/snapshot-transfer.ts';
import type { Role } from './roles.ts';

/** More role changes than one event can cause. */
const MAX_CHANGES = 16;

export function poll(core: Core): void {
  for (let changes = 0; ; changes++) {
    pollStop(core);
    if (core.stop === 'done' || core.lostRecords !== null) return;
    if (changes >= MAX_CHANGES) broken(`polling: the role keeps changing, now ${core.role.kind}`);
    const before = core.role;
    pollRole(core);
    if (core.role === before) return;
  }
}

function pollRole(core: Core): void {
  const { role } = core;
  switch (role.kind) {
    case 'unattached':
      pollUnattached(core, role);
      return;
    case 'prospective':
      pollProspective(core, role);
      return;
    case 'candidate':
      pollCandidate(core, role);
      return;
    case 'follower':
      pollFollower(core, role);
      if (core.role === role) pollReceiving(core, role);
      return;
    case 'leader':
      if (maybeResignForIsolated(core)) return;
      respondToParked(core, role, 'expired');
      respondToReadOffsets(core, role);
      pollLeader(core, role);
      return;
    case 'resigned':
      pollResigned(core, role);
      return;
    default:
      assertNever(role);
  }
}

/** When `poll` has something to do, if nothing happens before. */
export function nextDeadlineMs(core: Core): number {
  const { role } = core;
  if (core.stop === 'done' || core.lostRecords !== null) return Number.POSITIVE_INFINITY;
  return Math.min(core.pending.earliestDeadlineMs(), deadlineOfRole(core, role));
}

function deadlineOfRole(core: Core, role: Role): number {
  switch (role.kind) {
    case 'unattached':
      return deadlineOfUnattached(core, role);
    case 'prospective':
    case 'candidate':
      return deadlineOfRound(role);
    case 'follower':
      return deadlineOfFollower(core, role);
    case 'leader':
      return deadlineOfLeader(core, role);
    case 'resigned':
      return deadlineOfResigned(role);
    default:
      return assertNever(role);
  }
}
