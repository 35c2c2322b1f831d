/** Batches as Kafka's controllers write them, with and without voters. */
import { ONE_UUID } from '../../../../src/base/uuid.ts';
import { BatchWriter } from '../../../../src/net/kafka/log/batch.ts';
import { recordWriter } from '../../../../src/net/kafka/wire/records.ts';

const HEAD = { baseOffset: 0, epoch: 1, appendTimeMs: 5 };

/** The leader's id is 1, whatever the ids of the voters are. */
export function votersBatch(ids: readonly number[]): Uint8Array {
  const batch = new BatchWriter({ ...HEAD, control: true });
  const one = [{ voterId: 1 }];
  batch.addControl('LeaderChangeMessage', { version: 0, leaderId: 1, voters: one, grantingVoters: one });
  batch.addControl('KRaftVersionRecord', { version: 0, kRaftVersion: 1 });
  const voters = ids.map((voterId, index) => ({
    voterId,
    voterDirectoryId: ONE_UUID,
    endpoints: [{ name: 'CONTROLLER', host: 'h'.repeat(1 + 70 * index), port: 1 }],
    kRaftVersionFeature: { minSupportedVersion: 0, maxSupportedVersion: 1 },
  }));
  batch.addControl('VotersRecord', { version: 0, voters });
  return batch.finish();
}

export function topicBatch(name: string): Uint8Array {
  const batch = new BatchWriter({ ...HEAD, control: false });
  batch.add((writer) => recordWriter('TopicRecord', 0)(writer, { name, topicId: ONE_UUID }));
  return batch.finish();
}
