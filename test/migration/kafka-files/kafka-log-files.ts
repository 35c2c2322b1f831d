/** Writes the files of a Kafka controller for a log that a test describes. */
import { epoch, offset } from '../../../src/base/ids.ts';
import { replaceFileOps } from '../../../src/engine/storage/atomic-file.ts';
import type { Disk } from '../../../src/engine/storage/disk.ts';
import { LOG_DIRECTORY, QUORUM_STATE, segmentPath } from '../../../src/engine/storage/layout.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { SingleRecord } from '../../../src/metadata/records.ts';
import type { AdoptedNode } from '../../../src/migration/kafka-files/kafka-adoption.ts';
import { writeForKafka } from '../../../src/migration/kafka-files/kafka-controller.ts';
import { BatchWriter } from '../../../src/net/kafka/log/batch.ts';
import { addControlRecord } from '../../../src/net/kafka/log/control-records.ts';
import { addRecord, recordEncoder } from '../../../src/net/kafka/log/records.ts';
import type { Voter } from '../../../src/raft/membership/voters.ts';
import type { ControlRecord } from '../../../src/raft/records.ts';
import { simEndpoint } from '../../sim/world/network.ts';

export const LEVEL: SingleRecord = { kind: 'FeatureLevel', name: 'metadata.version', level: 33 };

/** One offset of the log. */
export interface Entry {
  readonly epoch: number;
  readonly record: SingleRecord | ControlRecord;
}

export function kafkaVoter(id: number): Voter {
  return { id, directoryId: null, endpoints: [simEndpoint(id)], kraftVersion: { min: 0, max: 1 } };
}

/** The configuration of one of these static voters. */
export function adoptedNode(nodeId: number, ids: readonly number[] = [1, 2, 3]): AdoptedNode {
  const controllers = ids.map(kafkaVoter) as unknown as AdoptedNode['controllers'];
  const endpoint = simEndpoint(nodeId);
  return { nodeId, controllers, bootstrapServers: [], endpoints: [endpoint], kafkaListenerName: endpoint.name };
}

function isControl(record: Entry['record']): record is ControlRecord {
  return record.kind === 'LeaderChange' || record.kind === 'KRaftVersion' || record.kind === 'Voters';
}

export function stateOf(log: readonly Entry[]): MetadataState {
  const state = new MetadataState();
  for (const [at, { record }] of log.entries()) if (!isControl(record)) state.apply(record, at);
  return state;
}

export function segmentBytes(log: readonly Entry[], firstOffset = 0): Uint8Array {
  const batches = log.map(({ epoch, record }, index) => {
    const baseOffset = firstOffset + index;
    const batch = new BatchWriter({ baseOffset, epoch, appendTimeMs: 1000 + baseOffset, control: isControl(record) });
    if (isControl(record)) addControlRecord(batch, record);
    else addRecord(batch, record, recordEncoder(33));
    return batch.finish();
  });
  return Buffer.concat(batches);
}

/** `snapshotEnd` 0: there is no snapshot. */
export function writeKafkaFiles(disk: Disk, nodeId: number, log: readonly Entry[], snapshotEnd = 0): void {
  const properties = `version=1\ncluster.id=the-cluster\nnode.id=${nodeId}\ndirectory.id=zF_8HUlJSUKpO2C1fWeO${nodeId}g\n`;
  disk.runSync([
    { kind: 'makeDirectory', path: LOG_DIRECTORY },
    ...replaceFileOps('meta.properties', properties),
    ...replaceFileOps(segmentPath(offset(0)), segmentBytes(log)),
    ...replaceFileOps(QUORUM_STATE, `{"leaderEpoch":${log.at(-1)?.epoch ?? 0}}`),
  ]);
  if (snapshotEnd === 0) return;
  const covered = log.slice(0, snapshotEnd);
  const voters = covered.flatMap(({ record }) => (record.kind === 'Voters' ? [record.voters] : [])).at(-1) ?? null;
  const id = { offset: offset(snapshotEnd), epoch: epoch(covered.at(-1)?.epoch ?? 0) };
  writeForKafka(disk, { id, state: stateOf(covered), lastContainedLogTimestampMs: 999 + snapshotEnd, voters });
}
