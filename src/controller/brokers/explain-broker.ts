/** Explains why a broker does not serve, and what to do about it. */

import { LOGIN_MAY_FAIL, PRESUMED_STOPPED_MS, STILL_FETCHING_MS } from '../../base/brokers/broker-silence.ts';
import { counted, firstNames, sentence } from '../../base/text/sentences.ts';
import { timeText } from '../../base/text/time-text.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import { demotionOf, demotionText } from '../../metadata/demotions.ts';
import type { BrokerExplanation } from '../../schema/commands/explanations.ts';
import { DIRECTORY_REPAIR } from '../../schema/directory-repair.ts';
import { SYMPTOM_TEXTS } from '../../schema/symptom-texts.ts';
import type { QueryContext } from '../context.ts';
import { lacksOf } from './broker-lacks.ts';

/** What the operator can do about each state, in complete sentences. */
export const REMEDIES = {
  heartbeat: 'Its next heartbeat unfences it: check that its process is running and can reach the controllers.',
  start: 'It serves again once its process is started.',
  catchUp: 'It serves once it has applied the rest. If it makes no progress, check its log.',
  itself: 'The broker unfences itself when it is ready: its log says what it is waiting for.',
  recover:
    'It serves once it has loaded its logs, which can take long after a crash. Do not restart it: its log shows the progress.',
  wait: 'Its process is running. Read its log before you restart it: it may be starting.',
  login: 'Put a valid password into its file, and restart it.',
  failedLogins:
    'If the broker is at one of these addresses, put a valid password into its file, and restart it. The log of the active controller names the user. Otherwise check that its process is running.',
  ask: 'Ask the active controller.',
  askKafka: "Check that its process is running. Its log, and that of Kafka's active controller, have the cause.",
} as const;

/** The fencing reason of a broker that must be started again. */
export const WAS_SHUT_DOWN = 'it was shut down';

/** The last fetch of a dying process may arrive this long after the first sign of its crash. */
const LAST_FETCH_MS = 500;
const MAX_NAMED_HOSTS = 5;

/** Why a broker is fenced (part of a sentence), and what to do about it. */
export interface Fencing {
  readonly why: string;
  readonly remedy: string;
}

/** null: the broker is not fenced. Only the active controller gets heartbeats, so only it knows why. */
export function fencingOf(context: QueryContext, broker: BrokerRegistration): Fencing | null {
  const fencing = causeOfFencing(context, broker);
  // Other parts recognize a clean stop by its reason.
  if (fencing === null || !context.isActive || fencing.why === WAS_SHUT_DOWN) return fencing;
  const old = context.brokerClients.oldPasswordOf(broker.brokerId);
  if (old !== null) {
    const why = `${fencing.why}; it had authenticated as ${old.user}, whose password has been changed or removed since`;
    return { why, remedy: REMEDIES.login };
  }
  const hosts = context.sessions.failedLogins.hosts(context.now.monotonicMs);
  if (hosts.length === 0 || isRunningWhileFenced(context, broker) !== false) return fencing;
  const why = `${fencing.why}; ${LOGIN_MAY_FAIL}, because attempts to authenticate from ${firstNames(hosts, MAX_NAMED_HOSTS)} keep failing`;
  return { why, remedy: REMEDIES.failedLogins };
}

function causeOfFencing(context: QueryContext, broker: BrokerRegistration): Fencing | null {
  if (!broker.fenced) return null;
  if (context.options.followsKafka)
    return { why: "only Kafka's active controller gets its heartbeats, and knows why", remedy: REMEDIES.askKafka };
  if (!context.isActive) return { why: 'only the active controller knows why', remedy: REMEDIES.ask };
  const sickness = context.sickness.of(broker.brokerId);
  if (sickness !== null && context.sickness.isHeldFenced(broker.brokerId)) {
    const why =
      sickness.stage === 'RECOVERING' ? 'it was sick, and must stay well first' : SYMPTOM_TEXTS[sickness.symptom];
    return { why, remedy: sickness.remedy };
  }
  const session = context.sessions.get(broker.brokerId);
  const crash = context.crashes.crashOf(broker);
  const running = fencingOfRunning(context, broker);
  if (running !== null) return running;
  if (crash !== null && session?.ended !== true) {
    const fencing = session?.fencing ?? null;
    return { why: fencing?.cause === crash.cause ? fencing.reason : crash.evidence, remedy: REMEDIES.start };
  }
  if (session === undefined || !session.heard) {
    const why = 'it has sent no heartbeat since this controller became active';
    return { why, remedy: REMEDIES.heartbeat };
  }
  const silentMs = context.now.monotonicMs - session.lastContactMs;
  const past = session.fencing === null ? '' : `${session.fencing.reason}; since then `;
  if (session.ended) return { why: WAS_SHUT_DOWN, remedy: REMEDIES.start };
  if (silentMs >= context.options.brokerSessionTimeoutMs) {
    const why = session.fencing?.reason ?? `its session expired: no heartbeat for ${Math.round(silentMs)} ms`;
    return { why, remedy: REMEDIES.heartbeat };
  }
  if (session.lacksDirectory)
    return { why: 'all of its log directories are offline', remedy: sentence(DIRECTORY_REPAIR) };
  const wantedEnd = broker.registrationOffset + 1;
  if (session.metadataEndOffset < wantedEnd) {
    const missing = wantedEnd - session.metadataEndOffset;
    const why = `${past}it is catching up: it has applied the metadata to ${session.metadataEndOffset}, ${missing} record(s) short of its registration`;
    return { why, remedy: REMEDIES.catchUp };
  }
  if (session.wantFence) return { why: `${past}it has caught up and asks to stay fenced`, remedy: REMEDIES.itself };
  if (broker.inControlledShutdown) {
    return { why: `${past}it is shutting down, and registers again at its next start`, remedy: REMEDIES.start };
  }
  return { why: `${past}it has caught up and waits for its next heartbeat`, remedy: REMEDIES.heartbeat };
}

/**
 * The same for a Kafka broker that is starting, or that fetches without sending heartbeats; null: neither is known.
 * While it recovers its logs, a broker may send no heartbeat for minutes, but it goes on fetching.
 */
function fencingOfRunning(context: QueryContext, broker: BrokerRegistration): Fencing | null {
  const { sessions, crashes, state, options, now } = context;
  if (state.brokers.clusterKind() !== 'kafka') return null;
  const session = sessions.get(broker.brokerId);
  if (session?.ended === true) return null;
  const fetchedMs = sessions.fetchedMs(broker.brokerId) ?? Number.NEGATIVE_INFINITY;
  const isFetching = now.monotonicMs - fetchedMs < STILL_FETCHING_MS;
  const crash = crashes.crashOf(broker);
  if (crash !== null) {
    if (!isFetching || fetchedMs <= crash.sinceMs + LAST_FETCH_MS) return null;
    return { why: 'it is starting after a crash, and has not registered yet', remedy: REMEDIES.recover };
  }
  const beats = session?.heard === true && now.monotonicMs - session.lastContactMs < options.brokerSessionTimeoutMs;
  if ((!beats && !isFetching) || (beats && session.lacksDirectory)) return null;
  const sinceMs = session?.startingSinceMs ?? null;
  // A Kafka broker asks to stay fenced only until it has loaded its logs.
  if (sinceMs === null && session?.wantFence !== true) {
    const past = session?.fencing ? `${session.fencing.reason}; now ` : '';
    return beats ? null : { why: `${past}it fetches the metadata, but sends no heartbeats`, remedy: REMEDIES.wait };
  }
  const starting = sinceMs === null ? 'it is starting' : `it has been starting since ${timeText(sinceMs)}`;
  const missing = broker.registrationOffset + 1 - (session?.metadataEndOffset ?? 0);
  if (beats && missing > 0)
    return {
      why: `${starting}, and has ${counted(missing, 'metadata record')} left to apply`,
      remedy: REMEDIES.catchUp,
    };
  return { why: `${starting}, and is loading or recovering its logs`, remedy: REMEDIES.recover };
}

/** Whether the process of a fenced broker runs; null: it is not fenced, or this controller gets no heartbeats. */
export function isRunningWhileFenced(context: QueryContext, broker: BrokerRegistration): boolean | null {
  if (!broker.fenced || !context.isActive || context.options.followsKafka) return null;
  const session = context.sessions.get(broker.brokerId);
  if (session?.heard === true && context.now.monotonicMs - session.lastContactMs < PRESUMED_STOPPED_MS) return true;
  return fencingOfRunning(context, broker) !== null;
}

/** `failedReplicas`: how many of its replicas are in failed log directories. */
export function explainBroker(
  context: QueryContext,
  broker: BrokerRegistration,
  failedReplicas: number,
): BrokerExplanation {
  let explanation = withSickness(context, explainState(context, broker, failedReplicas));
  for (const { problem, remedy } of lacksOf(context, broker))
    explanation = withCause(explanation, sentence(problem), sentence(remedy));
  const demotion = demotionOf(context.state, broker.brokerId);
  if (demotion === null) return explanation;
  const reason = `It was ${demotionText(demotion)}, so it leads only partitions that no other replica can lead.`;
  return withCause(explanation, reason, `To let it lead again, run: quorate brokers promote ${broker.brokerId}`);
}

function withCause(explanation: BrokerExplanation, reason: string, remedy: string): BrokerExplanation {
  const after = (first: string | null, second: string): string => (first === null ? second : `${first} ${second}`);
  return { ...explanation, reason: after(explanation.reason, reason), remedy: after(explanation.remedy, remedy) };
}

/** The sickness is the cause of the broker's state, so its story replaces the reason and the remedy. */
function withSickness(context: QueryContext, explanation: BrokerExplanation): BrokerExplanation {
  const { brokerId } = explanation;
  const sickness = context.sickness.of(brokerId);
  if (sickness === null) return explanation;
  const { symptom, stage, sinceTimestampMs, seen, done, remedy } = sickness;
  const sick = `Broker ${brokerId} ${stage === 'RECOVERING' ? 'was' : 'has been'} sick since ${timeText(sinceTimestampMs)}`;
  const state = explanation.state === 'unfenced' ? sentence(workText(context, brokerId)) : explanation.summary;
  const reason = [...seen, done].join(' ');
  return { ...explanation, summary: `${sick}: ${SYMPTOM_TEXTS[symptom]}. ${state}`, reason, remedy };
}

function explainState(context: QueryContext, broker: BrokerRegistration, failedReplicas: number): BrokerExplanation {
  const { brokerId } = broker;
  const { partitions } = context.state;
  const [leads, inSync] = [partitions.leadsOf(brokerId), partitions.inIsrOf(brokerId)];
  const fencing = fencingOf(context, broker);
  if (fencing !== null) {
    const last =
      inSync <= leads
        ? ''
        : ` It is the last ISR member of ${counted(inSync - leads, 'partition')}, which must wait for it to return.`;
    const work =
      leads === 0
        ? 'it leads no partition, and clients are not sent to it'
        : `clients are not sent to it, so the ${counted(leads, 'partition')} that it still leads ${leads === 1 ? 'is' : 'are'} offline`;
    const summary = `Broker ${brokerId} is fenced: ${work}.${last}`;
    return { brokerId, state: 'fenced', summary, reason: sentence(fencing.why), remedy: fencing.remedy };
  }
  if (broker.inControlledShutdown) {
    return {
      brokerId,
      state: 'stopping',
      summary: `Broker ${brokerId} is shutting down, and still leads ${counted(leads, 'partition')}.`,
      reason: 'It has asked to stop. Other brokers take over its partitions first.',
      remedy: REMEDIES.start,
    };
  }
  const work = workText(context, brokerId);
  if (failedReplicas > 0) {
    return {
      brokerId,
      state: 'unfenced',
      summary: `Broker ${brokerId} serves only in part: ${work}.`,
      reason: `A log directory has failed, with ${counted(failedReplicas, 'replica')} in it.`,
      remedy: sentence(DIRECTORY_REPAIR),
    };
  }
  const summary = `Broker ${brokerId} serves: ${work}.`;
  return { brokerId, state: 'unfenced', summary, reason: null, remedy: null };
}

function workText({ state: { partitions } }: QueryContext, brokerId: number): string {
  return `it leads ${counted(partitions.leadsOf(brokerId), 'partition')}, and is in sync for ${partitions.inIsrOf(brokerId)}`;
}
