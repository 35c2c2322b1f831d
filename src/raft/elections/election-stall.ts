/** Explains to operators why no leader can be elected, if this does not pass by itself, and what to do. */
import type { NodeId } from '../../base/ids.ts';
import type { Core } from '../core.ts';
import { votersUnheard } from '../identity/first-leader.ts';
import { WHAT_TO_DO } from '../identity/formed-apart.ts';
import { majorityOf } from '../majority.ts';
import type { Prospective } from '../roles.ts';

/** After a lost pre-vote: reports the reason if every further one will be lost too. */
export function reportElectionStall(core: Core, role: Prospective): void {
  const why = core.log.end === 0 ? whyEmptyOnesWait(core, role) : (whyNoMajority(core) ?? whyBehind(core, role));
  if (why !== null) core.outbox.emit({ kind: 'standstill', why });
}

/** After lost elections. A majority answered before each of them, so the voters are there but too slow. */
export function reportSlowElections(core: Core): void {
  if (!core.backoff.noteLost(core.nowMs)) return;
  const what = 'this controller keeps losing elections, although a majority of the voters responds';
  const cause = 'the machines, disks or network of the controllers are too slow for the timeouts';
  const todo = 'give them more processor time, or raise electionTimeoutMs and fetchTimeoutMs on all controllers';
  core.outbox.emit({ kind: 'standstill', why: `${what}: ${cause}; ${todo}` });
}

function whyEmptyOnesWait(core: Core, role: Prospective): string | null {
  const known = core.otherLogs.committed();
  if (known !== null) {
    if (!isLeaderlessForLong(core)) return null;
    const log = `controller ${placeOf(core, known.id)} has a log of this cluster that ends at offset ${known.end.offset}`;
    const what = `this directory is empty, but ${log}: the empty controllers elect no leader, because that log would be lost`;
    return `${what}. Start the others on their old directories; if those are lost, recover from controller ${known.id}: ${WHAT_TO_DO}`;
  }
  const unheard = votersUnheard(core, role);
  // Machines that are started together do not come up at the same moment.
  const isEarly = core.nowMs - core.otherLogs.startedMs < core.options.firstLeaderWaitMs / 5;
  if (!role.tally.isWon() || unheard.length === 0 || isEarly) return null;
  const they = unheard.map((id) => placeOf(core, id)).join(' and ');
  const seconds = core.options.firstLeaderWaitMs / 1000;
  const what = `this directory is empty, as in a new cluster or on a new disk, and controller ${they} has not confirmed that it is empty too`;
  return `${what}. If it stays silent for ${seconds} s, the empty controllers elect a first leader without it. If it has a log of this cluster, start it before then`;
}

function whyNoMajority(core: Core): string | null {
  const others = core.voters.filter(({ id }) => core.otherLogs.onOtherDisks.has(id));
  if (core.voters.length - others.length >= majorityOf(core.voters.length) || !isLeaderlessForLong(core)) return null;
  const they = others.map(({ id, directoryId }) => `${placeOf(core, id)} not on ${directoryId}`).join(', ');
  const what = `some controllers run on other directories than this one has in its voter set (${they}), so no majority can elect a leader`;
  const formedAgain = core.foreignLeader === null ? '' : ', and they have formed a new cluster';
  const kept = `The log in this directory is kept unchanged, up to offset ${core.log.end}`;
  return `${what}${formedAgain}. ${kept}. Start them on their old directories; if those are lost, recover from this one: ${WHAT_TO_DO}`;
}

/** A majority would elect a log that lacks committed records only if one of its disks has forgotten them. */
function whyBehind(core: Core, role: Prospective): string | null {
  if (!role.tally.hasMajorityResponded() || core.log.end >= core.reportedHighWatermark) return null;
  if (!isLeaderlessForLong(core)) return null;
  const what = `records up to offset ${core.reportedHighWatermark} were committed, but this log ends at ${core.log.end}`;
  return `${what}. Start the controllers that have them; if those are lost, see docs/disaster.md`;
}

function isLeaderlessForLong({ nowMs, otherLogs, leaderRespondedMs, options }: Core): boolean {
  return nowMs - Math.max(otherLogs.startedMs, leaderRespondedMs ?? 0) >= options.firstLeaderWaitMs;
}

function placeOf(core: Core, id: NodeId): string {
  const endpoint = core.endpointsOf(id)[0];
  return endpoint === undefined ? `${id}` : `${id} (${endpoint.host}:${endpoint.port})`;
}
