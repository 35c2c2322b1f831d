/**
 * Which brokers may read the log after metadata.version has changed. An unknown record would crash a broker at every
 * start.
 */
import { expect, test } from 'vitest';
import { ONE_UUID } from '../../../src/base/uuid.ts';
import { decodeResponse, encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import type { FeatureUpgradeType } from '../../../src/schema/commands/features.ts';
import { SmallCluster } from '../../engine/driver/small-cluster.ts';
import { TestConnection } from './following-broker.ts';

/** Records between two snapshots. */
const INTERVAL = 50;

function setLevel(cluster: SmallCluster, maxVersionLevel: number, upgradeType: FeatureUpgradeType): void {
  const updates = [{ feature: 'metadata.version', maxVersionLevel, upgradeType }];
  cluster.run({ kind: 'UpdateFeatures', updates, validateOnly: false });
}

/** The response for a broker of this release that fetches the log from its beginning; null: there is none. */
function fetchFromStart(
  cluster: SmallCluster,
  release: string,
): { readonly hasReplied: boolean; readonly snapshotEnd: number; readonly hasRecords: boolean; readonly why: string } {
  const connection = new TestConnection(cluster, 1, release);
  const epoch = cluster.driver(1).status().epoch;
  const partition = {
    partition: 0,
    currentLeaderEpoch: epoch,
    fetchOffset: 0,
    lastFetchedEpoch: 0,
    partitionMaxBytes: 0,
  };
  const topics = [{ topicId: ONE_UUID, partitions: [partition] }];
  const responses: (Uint8Array | null)[] = [];
  const request = encodeRequest('Fetch', 17, 1, 'test', { maxWaitMs: 500, maxBytes: 1_000_000, minBytes: 0, topics });
  connection.send(request, (response) => responses.push(response));
  cluster.until('an answer', () => responses.length > 0);
  connection.close();
  const [response = null] = responses;
  const reported =
    response === null ? undefined : decodeResponse('Fetch', 17, response).body.responses[0]?.partitions[0];
  return {
    hasReplied: response !== null,
    snapshotEnd: reported?.snapshotId.endOffset ?? -1,
    hasRecords: (reported?.records?.length ?? 0) > 0,
    why: connection.refusals.join(),
  };
}

test('no 3.9.2 or 4.4.0 broker gets an unknown record as metadata.version goes from 21 to 33 and back', () => {
  const cluster = new SmallCluster([1], [], { snapshotIntervalRecords: INTERVAL });
  cluster.until('a leader', () => cluster.leader !== null);
  expect(fetchFromStart(cluster, '3.9.2').hasReplied).toBe(true);
  setLevel(cluster, 33, 'UPGRADE');
  expect(fetchFromStart(cluster, '4.4.0').hasReplied).toBe(true);
  expect(fetchFromStart(cluster, '4.3.1')).toMatchObject({ hasReplied: false });
  const refused = fetchFromStart(cluster, '3.9.2');
  expect(refused).toMatchObject({ hasReplied: false, why: expect.stringContaining('the log is written at 33') });
  setLevel(cluster, 21, 'UNSAFE_DOWNGRADE');
  const why = expect.stringContaining('still has records of 33');
  const nothing = { hasReplied: true, snapshotEnd: -1, hasRecords: false, why };
  expect(fetchFromStart(cluster, '3.9.2')).toEqual(nothing);
  expect(fetchFromStart(cluster, '4.4.0')).toMatchObject({ hasRecords: true });

  const end = cluster.driver(1).status().logEndOffset;
  cluster.grow(INTERVAL);
  cluster.until('a snapshot', () => cluster.events(1).some(({ event }) => event === 'snapshot-taken'));
  const offered = fetchFromStart(cluster, '3.9.2');
  expect(offered).toMatchObject({ hasReplied: true, hasRecords: false });
  expect(offered.snapshotEnd).toBeGreaterThanOrEqual(end);
});
