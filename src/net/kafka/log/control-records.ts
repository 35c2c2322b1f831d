/** Writes the control records of consensus and of snapshots as Kafka's. */
import { assertNever } from '../../../base/assert.ts';
import { ZERO_UUID } from '../../../base/uuid.ts';
import type { AnyControlRecord } from '../../../schema/bytes/control-records.ts';
import type { BatchWriter } from './batch.ts';

/** Kafka writes and reads only version 0 of each. */
const VERSION = 0;

/**
 * The id by which a Kafka broker knows a controller. The broker and the controller of one node share an id, but a Kafka
 * process stops when a leader or voter that is not itself has its own id. So this one broker is given another id,
 * counted from the end as Kafka's clients count those of group coordinators.
 */
export function idForBroker(controllerId: number, brokerId: number): number {
  return controllerId === brokerId ? 2_147_483_647 - controllerId : controllerId;
}

/** Adds one control record to a control batch. `brokerId`: the broker that reads it; -1: no particular broker. */
export function addControlRecord(batch: BatchWriter, record: AnyControlRecord, brokerId: number = -1): void {
  const idOf = (id: number): number => idForBroker(id, brokerId);
  switch (record.kind) {
    case 'LeaderChange':
      batch.addControl('LeaderChangeMessage', {
        version: VERSION,
        leaderId: idOf(record.leaderId),
        voters: record.voters.map(({ id }) => ({ voterId: idOf(id) })),
        grantingVoters: record.grantingVoters.map(({ id }) => ({ voterId: idOf(id) })),
      });
      return;
    case 'KRaftVersion':
      batch.addControl('KRaftVersionRecord', { version: VERSION, kRaftVersion: record.kraftVersion });
      return;
    case 'Voters':
      batch.addControl('VotersRecord', {
        version: VERSION,
        voters: record.voters.map((voter) => ({
          voterId: idOf(voter.id),
          voterDirectoryId: voter.directoryId ?? ZERO_UUID,
          endpoints: voter.endpoints,
          kRaftVersionFeature: {
            minSupportedVersion: voter.kraftVersion.min,
            maxSupportedVersion: voter.kraftVersion.max,
          },
        })),
      });
      return;
    case 'SnapshotHeader':
      batch.addControl('SnapshotHeaderRecord', {
        version: VERSION,
        lastContainedLogTimestamp: record.lastContainedLogTimestampMs,
      });
      return;
    case 'SnapshotFooter':
      batch.addControl('SnapshotFooterRecord', { version: VERSION });
      return;
    default:
      assertNever(record);
  }
}
