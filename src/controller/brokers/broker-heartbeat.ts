/**
 * BrokerHeartbeat: keeps the session alive, and moves the broker between fenced, unfenced, controlled shutdown and shut
 * down. A move also changes the broker's partitions. Nearly all heartbeats change nothing.
 */

import { assertNever } from '../../base/assert.ts';
import { sometimes } from '../../base/coverage.ts';
import { isFailure } from '../../base/error.ts';
import { timeText } from '../../base/text/time-text.ts';
import type { Uuid } from '../../base/uuid.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import { CORDONED_DIRECTORIES } from '../../metadata/features.ts';
import type { BrokerRegistrationChangeRecord } from '../../metadata/records.ts';
import type { BrokerHeartbeatCommand, BrokerHeartbeatReply } from '../../schema/commands/commands.ts';
import type { ControllerContext, Decision } from '../context.ts';
import { findSender } from '../lookups.ts';
import { failed, type Outcome, replyOnly, type Steps, unit } from '../outcome.ts';
import { arrivalSteps, departureSteps, directoryLossSteps } from './broker-moves.ts';
import type { BrokerSession } from './broker-sessions.ts';
import { type BrokerState, type NextBrokerState, nextBrokerState } from './broker-state.ts';
import { beginDeparture } from './departures.ts';
import { WAS_SHUT_DOWN } from './explain-broker.ts';

/** Decides a heartbeat. */
export function brokerHeartbeat(decision: Decision, command: BrokerHeartbeatCommand): Outcome {
  const broker = findSender(decision.state, command);
  if (isFailure(broker)) return failed(broker);
  const session = decision.sessions.touch(command.brokerId, decision.now.monotonicMs);
  decision.crashes.noteHeartbeat(command.brokerId, decision.now.monotonicMs);
  session.metadataEndOffset = Math.max(session.metadataEndOffset, command.metadataEndOffset);
  session.wantFence = command.wantFence;
  session.offlineLogDirs = command.offlineLogDirs;
  decision.sickness.noteHeartbeat(broker, decision.now.monotonicMs);

  const registered = new Set(command.offlineLogDirs.length === 0 ? [] : broker.logDirs);
  const lost = new Set(command.offlineLogDirs.filter((directory) => registered.has(directory)));
  const hasDirectory = broker.logDirs.length === 0 || lost.size < broker.logDirs.length;
  session.lacksDirectory = !hasDirectory;
  const state = brokerStateOf(broker);
  if (state === 'CONTROLLED_SHUTDOWN') session.shutdownEndOffset ??= decision.nextOffset;
  const leadsPartitions = decision.state.partitions.leadsOf(broker.brokerId) > 0;
  // A fenced leader first gives up the partitions of a failed directory. Its next heartbeat unfences it.
  const mustResign = leadsPartitions && lost.size > 0;
  const isReady = hasDirectory && !mustResign && !broker.inControlledShutdown && isCaughtUp(broker, session);
  const isDeparting = decision.departures.isInHeadStart(broker.brokerId);
  const next = nextBrokerState({
    state,
    wantFence: command.wantFence || !hasDirectory,
    wantShutDown: command.wantShutDown,
    mayUnfence: isReady && !isDeparting && !decision.sickness.isHeldFenced(broker.brokerId),
    leadsPartitions,
    othersKnow: !isDeparting && othersKnow(decision, session),
  });
  const reply: BrokerHeartbeatReply = {
    kind: 'BrokerHeartbeat',
    isCaughtUp: isCaughtUp(broker, session),
    isFenced: next === 'FENCED' || next === 'SHUTDOWN_NOW',
    shouldShutDown: next === 'SHUTDOWN_NOW',
  };
  noteMove(decision, session, state, next, hasDirectory);
  if (state === 'FENCED' && next === 'UNFENCED') {
    decision.returns.noteArrival(broker.brokerId, decision.now.monotonicMs);
    decision.sickness.noteArrival(broker.brokerId, decision.now.monotonicMs);
  }
  // The last directory stays registered. A broker without an online directory is fenced anyway, and an empty list would
  // mean "all online".
  const logDirs = lost.size > 0 && hasDirectory ? broker.logDirs.filter((directory) => !lost.has(directory)) : null;
  if (state === 'CONTROLLED_SHUTDOWN' && next === state) sometimes('controller: controlled shutdown delayed');
  if (state === 'CONTROLLED_SHUTDOWN' && next === 'SHUTDOWN_NOW')
    sometimes('controller: controlled shutdown completed');
  const steps = moveSteps(decision, broker, state, next, logDirs, cordonedBy(decision, broker, command));
  if (steps === null) return replyOnly(reply);
  const whole = unit(`broker ${broker.brokerId}: ${state} to ${next}`, steps, () => reply);
  if (next === 'CONTROLLED_SHUTDOWN' && state !== next)
    decision.sessions.noteDeparture(broker.brokerId, whole, decision.nextOffset);
  return whole;
}

/** The broker's state according to its registration. */
export function brokerStateOf(broker: BrokerRegistration): BrokerState {
  if (broker.fenced) return 'FENCED';
  return broker.inControlledShutdown ? 'CONTROLLED_SHUTDOWN' : 'UNFENCED';
}

/** A record that changes only the broker's registration. */
export function registrationChange(
  broker: BrokerRegistration,
  change: Partial<
    Pick<BrokerRegistrationChangeRecord, 'fenced' | 'inControlledShutdown' | 'logDirs' | 'cordonedLogDirs'>
  >,
): BrokerRegistrationChangeRecord {
  return {
    kind: 'BrokerRegistrationChange',
    brokerId: broker.brokerId,
    brokerEpoch: broker.brokerEpoch,
    fenced: change.fenced ?? null,
    inControlledShutdown: change.inControlledShutdown ?? null,
    logDirs: change.logDirs ?? null,
    cordonedLogDirs: change.cordonedLogDirs ?? null,
  };
}

/** Whether the broker has applied its own registration. */
function isCaughtUp(broker: BrokerRegistration, session: BrokerSession): boolean {
  return session.metadataEndOffset >= broker.registrationOffset + 1;
}

function othersKnow(context: ControllerContext, leaving: BrokerSession): boolean {
  const needed = leaving.shutdownEndOffset;
  if (needed === null) return false;
  return context.state.brokers
    .active()
    .every((broker) => (context.sessions.get(broker.brokerId)?.metadataEndOffset ?? 0) >= needed);
}

function noteMove(
  decision: Decision,
  session: BrokerSession,
  state: BrokerState,
  next: NextBrokerState,
  hasDirectory: boolean,
): void {
  session.ended = next === 'SHUTDOWN_NOW';
  if (next !== 'FENCED') session.startingSinceMs = null;
  if (state !== 'CONTROLLED_SHUTDOWN') session.shutdownEndOffset = null;
  const sinceMs = decision.now.monotonicMs;
  if (next === 'SHUTDOWN_NOW') session.fencing = { cause: 'requested', reason: WAS_SHUT_DOWN, sinceMs };
  else if (next === 'FENCED' && state !== 'FENCED') {
    const why = hasDirectory ? 'it asked to be fenced' : 'all of its log directories are offline';
    session.fencing = { cause: 'requested', reason: `${why} at ${timeText(decision.now.wallMs)}`, sinceMs };
  }
}

function* oneBatch(record: BrokerRegistrationChangeRecord): Steps {
  yield [record];
}

/** The cordoned directories, if they changed and the metadata level has a record for them. */
function cordonedBy(
  { state }: Decision,
  { cordonedLogDirs: before }: BrokerRegistration,
  { cordonedLogDirs = null }: BrokerHeartbeatCommand,
): readonly Uuid[] | null {
  if (cordonedLogDirs === null || state.features.metadataVersion < CORDONED_DIRECTORIES) return null;
  const after = new Set(cordonedLogDirs);
  return after.size === before.length && before.every((directory) => after.has(directory)) ? null : [...after];
}

/** The records of the move, or null if there is nothing to write. */
function moveSteps(
  decision: Decision,
  broker: BrokerRegistration,
  state: BrokerState,
  next: NextBrokerState,
  logDirs: readonly Uuid[] | null,
  cordonedLogDirs: readonly Uuid[] | null,
): Steps | null {
  const change = (fields: Parameters<typeof registrationChange>[1]): BrokerRegistrationChangeRecord =>
    registrationChange(broker, { ...fields, logDirs, cordonedLogDirs });
  const stays = next === state || (state === 'FENCED' && next === 'SHUTDOWN_NOW');
  if (stays && logDirs !== null) return directoryLossSteps(decision, broker, { ...broker, logDirs }, change({}));
  if (stays) return cordonedLogDirs === null ? null : oneBatch(change({}));
  switch (next) {
    case 'UNFENCED': {
      const arrived = { ...broker, fenced: false, logDirs: logDirs ?? broker.logDirs };
      return arrivalSteps(decision, arrived, change({ fenced: false }));
    }
    case 'CONTROLLED_SHUTDOWN':
      return beginDeparture(decision, broker, change({ inControlledShutdown: true }));
    case 'FENCED':
    case 'SHUTDOWN_NOW':
      return departureSteps(decision, { broker, unclean: false, last: change({ fenced: true }) });
    default:
      return assertNever(next);
  }
}
