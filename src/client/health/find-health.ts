/** Collects the facts about a cluster's health. Commits a no-op record, like any other change. */
import { QuorateError, succeeded } from '../../base/error.ts';
import { brokerKindOf, whyInactive } from '../../metadata/brokers.ts';
import { idsOf, nodesAt } from '../../metadata/restart-job.ts';
import { needsUpgrade } from '../../schema/command-frames.ts';
import type { BrokerDescription, CheckHealthReply } from '../../schema/commands/commands.ts';
import { needsSpace } from '../../schema/disk-space-text.ts';
import { withMarks } from '../moves/marked-brokers.ts';
import type { HealthAdmin } from './health-admin.ts';
import { evaluateHealth, type HealthFindings, type Proposal } from './health-verdict.ts';
import {
  brokersForNewTopics,
  type ConfigsOf,
  DEFAULT_INTERNAL_FACTOR,
  internalTopicWarnings,
} from './internal-topics.ts';
import { type FoundListeners, knownListeners } from './listener-health.ts';
import { orWhy, refusedCaller, type Survey } from './survey.ts';
import { voterStates } from './voter-states.ts';

/** Long enough for a check to confirm that a listener cannot be reached, or that configs differ. */
const CHECK_WAIT = { attempts: 40, pauseMs: 250 };

/** Commits a record and returns the result. */
export type Propose = () => Promise<NonNullable<Proposal>>;

/** All other requests are sent through `admin`. Without `configsOf`, no broker is asked. */
export async function findHealth(
  admin: HealthAdmin,
  survey: Survey,
  propose: Propose,
  configsOf?: ConfigsOf,
): Promise<HealthFindings> {
  const { controllers } = survey;
  const queried = controllers.filter(({ status }) => typeof status !== 'string' && !status.followsKafka);
  const statuses = await Promise.all(
    queried.map(({ address }) => orWhy(() => admin.describeElectionHistory({ address }))),
  );
  const histories = statuses.flatMap((history) => (typeof history === 'string' ? [] : [history]));
  if (typeof survey.quorum === 'string')
    return { controllers, quorum: survey.quorum, proposal: null, brokers: null, histories };
  const loading = loadingLeader(survey.quorum.leaderId, controllers);
  const result = loading === null ? await propose() : { failed: loading };
  if ('failed' in result) return { controllers, quorum: survey.quorum, proposal: result, brokers: null, histories };
  // A shadow or a stand-in proposes nothing: it waits until the records of Kafka's leader are committed.
  const proposal = survey.quorum.ledByKafka ? { ...result, tookMs: null } : result;
  const brokers = await orWhy(() => describedBrokers(admin));
  // Asked after the commit, so that it shows which voters have the new record.
  const quorum = await orWhy(() => admin.describeQuorum());
  const needsJobs = !survey.quorum.ledByKafka && mayNeedRepair(brokers, result.counts);
  // Jobs only add remarks. A controller that cannot describe them changes no verdict.
  const lacksSpace =
    typeof brokers !== 'string' && brokers.some(({ diskSpace }) => diskSpace?.directories.some(needsSpace));
  const asksJobs = needsJobs || (lacksSpace && !survey.quorum.ledByKafka);
  const jobs = asksJobs ? await orWhy(() => admin.execute({ kind: 'DescribeMoveJobs' })) : undefined;
  const canAsk = configsOf !== undefined && typeof brokers !== 'string' && !survey.quorum.ledByKafka;
  const internalTopics = canAsk ? await orWhy(() => checkInternalTopics(admin, brokers, configsOf)) : undefined;
  const listeners = survey.quorum.ledByKafka ? undefined : await findListeners(admin);
  const isWhole = !needsJobs && result.counts.underReplicatedPartitions === 0 && areVotersInStep(quorum);
  // A turn only explains other problems, so a failure of the query changes no verdict.
  const turn = survey.quorum.ledByKafka || isWhole ? undefined : await orWhy(() => findTurn(admin));
  return {
    controllers,
    quorum,
    proposal,
    brokers,
    histories,
    ...(listeners !== undefined && { listeners }),
    ...(typeof turn === 'object' && { turn }),
    ...(typeof jobs === 'object' && { jobs }),
    ...(typeof internalTopics === 'object' && { internalTopics }),
  };
}

/** Just after a start or a fail-over, a yes would be a guess. So it waits a little for the checks under way. */
export async function awaitChecks(
  admin: HealthAdmin,
  first: HealthFindings,
  pause: (ms: number) => Promise<void>,
): Promise<HealthFindings> {
  let findings = first;
  for (let attempt = 0; attempt < CHECK_WAIT.attempts; attempt++) {
    const awaitsListeners = knownListeners(findings.listeners).some(({ state }) => state === 'PENDING');
    const known = typeof findings.brokers === 'string' ? [] : (findings.brokers ?? []);
    const awaitsBrokers = known.some(isBeingChecked) && !(typeof first.quorum !== 'string' && first.quorum.ledByKafka);
    if (!(awaitsListeners || awaitsBrokers) || !evaluateHealth(findings).healthy) break;
    await pause(CHECK_WAIT.pauseMs);
    if (awaitsListeners) findings = { ...findings, listeners: await findListeners(admin) };
    if (awaitsBrokers) findings = { ...findings, brokers: await orWhy(() => describedBrokers(admin)) };
  }
  return findings;
}

/** The first report of its disks says whether it has dead copies. */
function isBeingChecked(broker: BrokerDescription): boolean {
  const { configCheck, diskSpace } = broker;
  const awaitsDisks = whyInactive(broker) === null && diskSpace?.directories.length === 0 && !diskSpace.requestFailed;
  return awaitsDisks || configCheck?.state === 'PENDING';
}

async function findListeners(admin: HealthAdmin): Promise<FoundListeners> {
  try {
    return (await admin.execute({ kind: 'DescribeListeners' })).listeners;
  } catch (thrown) {
    if (!(thrown instanceof QuorateError)) throw thrown;
    return needsUpgrade(thrown) ? undefined : thrown.message;
  }
}

async function findTurn(admin: HealthAdmin): Promise<HealthFindings['turn']> {
  const { job, activity } = await admin.execute({ kind: 'DescribeRestart' });
  return job?.state === 'RUNNING' ? { nodeIds: idsOf(nodesAt(job, 'CURRENT')), activity } : undefined;
}

function areVotersInStep(quorum: HealthFindings['quorum']): boolean {
  return (
    typeof quorum !== 'string' && voterStates(quorum).every(({ state }) => state === 'leader' || state === 'in-step')
  );
}

/** It asks only the brokers of a small cluster, so that the usual check needs nothing but the controllers. */
async function checkInternalTopics(
  admin: HealthAdmin,
  brokers: readonly BrokerDescription[],
  configsOf: ConfigsOf,
): Promise<readonly string[]> {
  if (!brokers.some((broker) => brokerKindOf(broker) === 'kafka')) return [];
  const usable = brokersForNewTopics(await withMarks(admin, brokers, {}));
  return usable.length < DEFAULT_INTERNAL_FACTOR ? internalTopicWarnings(admin, usable, configsOf) : [];
}

function mayNeedRepair(brokers: readonly BrokerDescription[] | string, counts: CheckHealthReply): boolean {
  return counts.failedDirectories.length > 0 || (typeof brokers !== 'string' && brokers.some(({ fenced }) => fenced));
}

/** With so many offsets to load, a leader takes a while, and the command does not wait for it. */
const LONG_LOAD = 100_000;

/** Why the leader commits nothing yet after a start with a large log; null: it is not loading. */
function loadingLeader(leaderId: number, controllers: Survey['controllers']): string | null {
  const status = controllers.find(({ id }) => id === leaderId)?.status;
  if (status === undefined || typeof status === 'string' || status.active || status.followsKafka) return null;
  const { appliedOffset, logEndOffset } = status;
  if (logEndOffset - appliedOffset < LONG_LOAD) return null;
  const share = Math.floor((100 * appliedOffset) / logEndOffset);
  return `controller ${leaderId} leads, but has loaded only ${share} % of its metadata; it accepts commands once it has loaded the rest`;
}

/**
 * Commits a record with the command for this purpose. Throws if the client is not authorized. `nowMs`: a monotonic
 * clock.
 */
export async function proposed(admin: HealthAdmin, nowMs: () => number): Promise<NonNullable<Proposal>> {
  const startMs = nowMs();
  const counts = await orWhy(() => admin.execute({ kind: 'CheckHealth' }), refusedCaller);
  return typeof counts === 'string'
    ? { failed: counts }
    : { tookMs: Math.round((nowMs() - startMs) * 10) / 10, counts };
}

async function describedBrokers(admin: HealthAdmin): Promise<readonly BrokerDescription[]> {
  const { brokers } = await admin.execute({ kind: 'DescribeBrokers', brokerIds: null });
  return brokers.map(succeeded);
}
