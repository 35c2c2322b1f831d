/** Applies the records of broker registrations. */
import { isReservedDirectoryId, type Uuid } from '../../base/uuid.ts';
import type { BrokerRegistration } from '../brokers.ts';
import type { BrokerRegistrationChangeRecord, RecordOf, RegisterBrokerRecord } from '../records.ts';
import type { StateParts } from '../state-parts.ts';
import { ReplayError } from './replay-error.ts';

type BrokerRecord = RegisterBrokerRecord | RecordOf<'UnregisterBroker'> | BrokerRegistrationChangeRecord;

export function applyRegisterBroker(state: StateParts, record: RegisterBrokerRecord, offset: number): void {
  const { brokerId, brokerEpoch, incarnationId } = record;
  const before = state.brokers.get(brokerId);
  const refuse = refuser(record, offset);
  if (!isId(brokerId)) refuse('the broker id must be an integer from 0 to 2^31 - 1');
  if (!Number.isSafeInteger(brokerEpoch) || brokerEpoch < 0) refuse(`${brokerEpoch} is not a broker epoch`);
  if (before !== undefined && brokerEpoch < before.brokerEpoch) {
    refuse(`its epoch would go back from ${before.brokerEpoch} to ${brokerEpoch}`);
  }
  if (before !== undefined && brokerEpoch === before.brokerEpoch && incarnationId !== before.incarnationId) {
    refuse(`two incarnations share the epoch ${brokerEpoch}`);
  }
  checkDirectories(state, record.logDirs, brokerId, refuse);
  put(state, offset, {
    brokerId,
    incarnationId,
    brokerEpoch,
    registrationOffset: offset,
    listeners: record.listeners,
    features: record.features,
    rack: record.rack,
    fenced: record.fenced,
    inControlledShutdown: record.inControlledShutdown,
    logDirs: record.logDirs,
    cordonedLogDirs: record.cordonedLogDirs,
  });
}

export function applyUnregisterBroker(state: StateParts, record: RecordOf<'UnregisterBroker'>, offset: number): void {
  const previous = current(state, record, offset);
  state.onUndo(offset, () => state.brokers.put(previous));
  state.brokers.remove(record.brokerId);
}

/** As in Kafka, each field that is given replaces only itself: fencing leaves `inControlledShutdown` as it is. */
export function applyBrokerRegistrationChange(
  state: StateParts,
  record: BrokerRegistrationChangeRecord,
  offset: number,
): void {
  const before = current(state, record, offset);
  if (record.logDirs !== null) checkDirectories(state, record.logDirs, record.brokerId, refuser(record, offset));
  put(state, offset, {
    ...before,
    fenced: record.fenced ?? before.fenced,
    inControlledShutdown: record.inControlledShutdown ?? before.inControlledShutdown,
    logDirs: record.logDirs ?? before.logDirs,
    cordonedLogDirs: record.cordonedLogDirs ?? before.cordonedLogDirs,
  });
}

function put(state: StateParts, offset: number, registration: BrokerRegistration): void {
  const { brokerId } = registration;
  const previous = state.brokers.get(brokerId);
  state.onUndo(offset, () => (previous === undefined ? state.brokers.remove(brokerId) : state.brokers.put(previous)));
  state.brokers.put(registration);
}

/** The registration that the record changes. The record must name its epoch. */
function current(state: StateParts, record: BrokerRecord, offset: number): BrokerRegistration {
  const registration = state.brokers.get(record.brokerId);
  if (registration?.brokerEpoch === record.brokerEpoch) return registration;
  const refuse = refuser(record, offset);
  if (registration === undefined) return refuse('it is not registered');
  return refuse(`its epoch is ${registration.brokerEpoch}, not ${record.brokerEpoch}`);
}

function checkDirectories(
  state: StateParts,
  directories: readonly Uuid[],
  brokerId: number,
  refuse: (reason: string) => never,
): void {
  const seen = new Set<Uuid>();
  for (const directory of directories) {
    if (isReservedDirectoryId(directory)) refuse(`the directory id ${directory} is reserved`);
    if (seen.has(directory)) refuse(`the directory id ${directory} is named twice`);
    const owner = state.brokers.ownerOf(directory);
    if (owner !== undefined && owner !== brokerId) refuse(`the directory id ${directory} belongs to broker ${owner}`);
    seen.add(directory);
  }
}

function isId(id: number): boolean {
  return Number.isInteger(id) && id >= 0 && id < 2 ** 31;
}

function refuser({ kind, brokerId }: BrokerRecord, offset: number): (reason: string) => never {
  return (reason) => {
    throw new ReplayError(kind, offset, `broker ${brokerId}: ${reason}`);
  };
}

export function applyBrokerDemotion(
  state: StateParts,
  { brokerId, demotion }: RecordOf<'BrokerDemotion'>,
  offset: number,
): void {
  state.onUndo(offset, state.demotedBrokers.restorer({ brokerId }));
  if (demotion === null) state.demotedBrokers.remove({ brokerId });
  else state.demotedBrokers.put({ brokerId, demotion });
}

export function applyRestartJob(state: StateParts, { job }: RecordOf<'RestartJob'>, offset: number): void {
  state.onUndo(offset, state.restartJobs.restorer(job));
  state.restartJobs.put(job);
}
