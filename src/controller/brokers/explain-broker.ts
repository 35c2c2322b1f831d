/** Explains why a broker does not serve, and what to do about it. */
import { counted, sentence } from '../../base/sentences.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import type { BrokerExplanation } from '../../schema/commands/explanations.ts';
import { DIRECTORY_REPAIR } from '../../schema/directory-repair.ts';
import type { QueryContext } from '../context.ts';

/** What the operator can do about each state, in complete sentences. */
export const REMEDIES = {
  heartbeat: 'Its next heartbeat unfences it: check that its process is running and can reach the controllers.',
  start: 'It serves again once its process is started.',
  catchUp: 'It serves once it has applied the rest. If it makes no progress, check its log.',
  itself: 'The broker unfences itself when it is ready: its log says what it is waiting for.',
  ask: 'Ask the active controller.',
  askKafka: "Check that its process is running. Its log, and that of Kafka's active controller, have the cause.",
} as const;

/** The fencing reason of a broker that must be started again. */
export const WAS_SHUT_DOWN = 'it was shut down';

/** Why a broker is fenced (part of a sentence), and what to do about it. */
export interface Fencing {
  readonly why: string;
  readonly remedy: string;
}

/** null: the broker is not fenced. Only the active controller gets heartbeats, so only it knows why. */
export function fencingOf(context: QueryContext, broker: BrokerRegistration): Fencing | null {
  if (!broker.fenced) return null;
  if (context.options.followsKafka)
    return { why: "only Kafka's active controller gets its heartbeats, and knows why", remedy: REMEDIES.askKafka };
  if (!context.isActive) return { why: 'only the active controller knows why', remedy: REMEDIES.ask };
  const session = context.sessions.get(broker.brokerId);
  const crash = context.crashes.crashOf(broker);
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

/** `failedReplicas`: how many of its replicas are in failed log directories. */
export function explainBroker(
  context: QueryContext,
  broker: BrokerRegistration,
  failedReplicas: number,
): BrokerExplanation {
  const { brokerId } = broker;
  const { partitions } = context.state;
  const [leads, inSync] = [partitions.leadsOf(brokerId), partitions.inIsrOf(brokerId)];
  const fencing = fencingOf(context, broker);
  if (fencing !== null) {
    const last =
      inSync === 0
        ? ''
        : ` It is the last ISR member of ${counted(inSync, 'partition')}, which must wait for it to return.`;
    const summary = `Broker ${brokerId} is fenced: it leads no partition, and clients are not sent to it.${last}`;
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
  const work = `it leads ${counted(leads, 'partition')}, and is in sync for ${inSync}`;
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
