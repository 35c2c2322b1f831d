/** Useful information about a cluster that does not make it unhealthy. Pure. */

import { demotionText, isUnproven, UNPROVEN } from '../../metadata/demotions.ts';
import { type BrokerMinimum, SET_MINIMUM_FOR_ALL, unknownMinimumTexts } from '../../metadata/min-isr.ts';
import type { BrokerDescription } from '../../schema/commands/commands.ts';
import type { ElectionHistory } from '../../schema/descriptions.ts';
import { records, seconds } from './amounts.ts';
import { keptRemarks } from './disks/kept-remarks.ts';
import { strayRemarks } from './disks/stray-remarks.ts';
import type { HealthFindings } from './health-verdict.ts';
import { certificateRemarks, flawRemarks, knownListeners, uncheckedRemarks } from './listener-health.ts';
import { machineRemarks } from './machine-remarks.ts';
import { outdatedRemarks, releasesText, runningReleases } from './outdated-remarks.ts';
import { rackRemarks } from './rack-remarks.ts';
import { repairRemarks } from './repair-remarks.ts';
import { recoveryRemarks } from './sick-brokers.ts';
import { recentMoveRemark, spaceRemarks } from './space-remarks.ts';
import type { SurveyedController } from './survey.ts';
import { featureRemarks, unsupervisedRemarks } from './unused-remarks.ts';
import { lagOf, type VoterCondition, voterStates } from './voter-states.ts';

/** How long a disk problem is mentioned. */
export const RECENT_MS: number = 10 * 60_000;

/** Clocks are mentioned if they differ by more than this. The responses that are compared may be some seconds apart. */
const SKEW_MS = 30_000;

export function remarksOn(findings: HealthFindings): string[] {
  const { controllers, quorum, proposal, brokers, jobs, internalTopics = [] } = findings;
  const remarks: string[] = [];
  const states = typeof quorum === 'string' ? [] : voterStates(quorum);
  const silent = new Set(states.filter(({ state }) => state === 'silent').map(({ id }) => id));
  for (const { id, address, status } of controllers) {
    if (typeof status !== 'string' || (id !== null && silent.has(id))) continue;
    remarks.push(
      id === null
        ? `the controller at ${address} cannot be reached from here: ${status.replace(`${address}: `, '')}`
        : `controller ${id} cannot be reached from here: ${status}`,
    );
  }
  // Kafka's observers are its brokers, which are always a few records behind.
  if (typeof quorum !== 'string' && !quorum.ledByKafka) {
    for (const observer of quorum.observers) {
      const lag = lagOf(observer, quorum);
      if (lag > 0) remarks.push(`observer ${observer.id} is ${records(lag)} behind the leader`);
    }
  }
  const known = typeof brokers === 'string' ? [] : (brokers ?? []);
  for (const { brokerId } of known.filter(({ inControlledShutdown }) => inControlledShutdown))
    remarks.push(`broker ${brokerId} is shutting down`);
  for (const { brokerId, configCheck } of known)
    if (configCheck?.state === 'UNKNOWN')
      remarks.push(`it is not known whether broker ${brokerId} uses its stored configs: ${configCheck.problem}`);
  for (const { brokerId, demotion } of known) {
    if (isUnproven(demotion))
      remarks.push(`broker ${brokerId} stays demoted, because ${UNPROVEN}; see: quorate cluster restart --status`);
    else if (demotion?.by === 'CONTROLLER')
      remarks.push(`broker ${brokerId} has its turn in a rolling restart; see: quorate cluster restart --status`);
    else if (demotion !== undefined)
      remarks.push(
        `broker ${brokerId} was ${demotionText(demotion)}; to let it lead again, run: quorate brokers promote ${brokerId}`,
      );
  }
  const voterIds = states.map(({ id }) => id);
  const canRepair = typeof quorum !== 'string' && !quorum.ledByKafka && proposal !== null && 'counts' in proposal;
  const outsideTurn = known.filter(({ brokerId }) => !findings.turn?.nodeIds.includes(brokerId));
  const releases = runningReleases(controllers, known);
  return [
    ...(canRepair ? repairRemarks(outsideTurn, proposal.counts, jobs, controllers) : []),
    ...internalTopics,
    ...(canRepair && findings.turn === undefined
      ? outdatedRemarks(proposal.counts.outdatedNodes ?? [], voterIds, known)
      : []),
    ...(releases.length > 1 ? [releasesText(releases)] : []),
    ...recoveryRemarks(known),
    ...remarks,
    ...warningsOn(findings),
    ...uncheckedRemarks(knownListeners(findings.listeners)),
    ...rackRemarks(known, voterIds, proposal !== null && 'counts' in proposal ? proposal.counts : {}),
    ...strayRemarks(known),
    ...(canRepair ? keptRemarks(proposal.counts) : []),
    ...minimumRemarks(known),
    ...(typeof quorum === 'string' || quorum.ledByKafka ? [] : soleVoterRemarks(controllers, states)),
    ...staleRestore(controllers),
    ...limitRemarks(controllers),
    ...(canRepair
      ? [...unsupervisedRemarks(proposal.counts, outsideTurn), ...featureRemarks(proposal.counts, known)]
      : []),
  ];
}

/** The remarks about something that will do harm unless an operator acts. The console gives them their own colour. */
export function warningsOn(findings: HealthFindings): readonly string[] {
  const { controllers, brokers, histories } = findings;
  const known = typeof brokers === 'string' ? [] : (brokers ?? []);
  return [
    ...listenerWarnings(findings),
    ...spaceRemarks(known, recentMoveRemark(findings.jobs, findings.quorum)),
    ...machineRemarks(controllers, known),
    ...controllers.flatMap(backupRemarks),
    ...controllers.flatMap(unobeyedRemarks),
    ...histories.flatMap(diskRemarks),
    ...clockRemarks(histories),
  ];
}

/** The remarks about listeners that need an operator. The time is that of the controllers. */
export function listenerWarnings({ listeners, histories }: HealthFindings): readonly string[] {
  const known = knownListeners(listeners);
  return [...certificateRemarks(known, Math.max(0, ...histories.map(({ wallMs }) => wallMs))), ...flawRemarks(known)];
}

/**
 * An unknown minimum is only a remark. A partition under its minimum also has a replica that is not in sync, and that
 * is a problem unless the replica is only being added.
 */
function minimumRemarks(brokers: readonly BrokerDescription[]): string[] {
  const unknown = brokers.flatMap(({ brokerId, fenced, minInsyncReplicas }): BrokerMinimum[] => {
    const problem = minInsyncReplicas?.problem ?? null;
    return fenced || problem === null ? [] : [[brokerId, problem]];
  });
  const effect = `So the count of partitions under min ISR may be too low; if that lasts, ${SET_MINIMUM_FOR_ALL}`;
  return unknownMinimumTexts(unknown).map((text) => `${text}. ${effect}`);
}

/** As after a recovery, whose last step is easily forgotten. */
function soleVoterRemarks(controllers: readonly SurveyedController[], voters: readonly VoterCondition[]): string[] {
  const others = voters.length === 1 ? withoutVote(controllers, voters) : 0;
  if (others === 0) return [];
  const what = `only 1 of the ${1 + others} controllers known here can vote, so it must not be lost`;
  return [
    `${what}; make the others voters (quorate quorum add-controller), or take removed ones out of the configuration`,
  ];
}

/** Number of controllers that are not voters. An unreachable one without an id may be a voter under another address. */
function withoutVote(controllers: readonly SurveyedController[], voters: readonly VoterCondition[]): number {
  const isVoter = (id: number | null): boolean => voters.some((voter) => voter.id === id);
  const unnamed = controllers.filter(({ id }) => id === null).length;
  const named = controllers.filter(({ id }) => id !== null && !isVoter(id)).length;
  const reachable = controllers.filter(({ id, status }) => isVoter(id) && typeof status !== 'string').length;
  return named + Math.max(0, unnamed - (voters.length - reachable));
}

function backupRemarks({ status }: SurveyedController): string[] {
  if (typeof status === 'string' || status.backupProblem === undefined) return [];
  return [`the last backup of controller ${status.nodeId} has failed: ${status.backupProblem}`];
}

export function unobeyedRemarks({ status }: SurveyedController): string[] {
  if (typeof status === 'string') return [];
  return (status.unobeyedSettings ?? []).map((line) => `controller ${status.nodeId} does not obey a setting: ${line}`);
}

/** A cluster can work well after a restore, and still lack topics that its brokers had. */
function staleRestore(controllers: readonly SurveyedController[]): string[] {
  const ids = new Set(
    controllers.flatMap(({ status }) => (typeof status === 'string' ? [] : status.brokersWithNewerMetadata)),
  );
  if (ids.size === 0) return [];
  return [
    `${ids.size === 1 ? 'broker' : 'brokers'} ${[...ids].join(', ')} had newer metadata than the restored one: later ` +
      'changes are lost, and the messages of later topics are in directories named *-stray (docs/disaster.md)',
  ];
}

/** The last time that a controller gave up leadership because of its disk, if that was recent. */
function diskRemarks({ nodeId, wallMs, changes }: ElectionHistory): string[] {
  const last = changes.filter(({ cause }) => cause === 'slow-flush' || cause === 'no-space').at(-1);
  if (last === undefined || wallMs - last.wallMs > RECENT_MS) return [];
  const ago = seconds(Math.max(0, wallMs - last.wallMs));
  return [`controller ${nodeId} resigned ${ago} ago because of its disk: ${last.reason}`];
}

/** Controllers whose clock differs from the others: times in logs, tokens and certificates depend on it. */
function clockRemarks(histories: readonly ElectionHistory[]): string[] {
  const times = histories.map(({ wallMs }) => wallMs).sort((a, b) => a - b);
  const usualMs = times[Math.floor((times.length - 1) / 2)] ?? 0;
  return histories
    .filter(({ wallMs }) => Math.abs(wallMs - usualMs) > SKEW_MS)
    .map(({ nodeId, wallMs }) => {
      const apart = `${seconds(Math.abs(wallMs - usualMs))} ${wallMs < usualMs ? 'behind' : 'ahead of'}`;
      return `the clock of controller ${nodeId} is ${apart} the others': synchronise all controllers with a time server`;
    });
}

/** Limits of controllers that are reached, and those that have refused something. */
function limitRemarks(controllers: readonly SurveyedController[]): string[] {
  return controllers.flatMap(({ status }) => {
    if (typeof status === 'string') return [];
    return status.bounds
      .filter(({ inUse, limit, refused }) => inUse >= limit || refused > 0)
      .map(({ name, inUse, limit, refused }) => {
        const what = inUse >= limit ? `${name} is at its limit` : `${name} was at its limit earlier`;
        return `${status.nodeId < 0 ? 'the shadow' : `controller ${status.nodeId}`}: ${what}: ${inUse} of ${limit}, ${refused} refused since it started`;
      });
  });
}
