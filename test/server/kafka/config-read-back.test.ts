/** A tool that has changed a config reads it back from a broker at once. */
import { expect, test } from 'vitest';
import { ZERO_UUID } from '../../../src/base/uuid.ts';
import { encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import { MAX_FETCH_WAIT_MS } from '../../../src/server/kafka/broker-positions.ts';
import { SmallCluster } from '../../engine/driver/small-cluster.ts';
import { TestConnection } from './following-broker.ts';

const CONFIG = { name: 'log.retention.ms', value: '100000', configOperation: 0 };
const APIS = ['AlterConfigs', 'IncrementalAlterConfigs'] as const;

/** Brokers 101 and 102 have fetched `idleMs` ago. Returns when the change of a config is committed. */
function changeConfig(api: (typeof APIS)[number], idleMs = 0) {
  const cluster = new SmallCluster([1], []);
  cluster.until('a leader', () => cluster.leader !== null);
  cluster.settled();
  const connection = new TestConnection(cluster, 1);
  const stableOffset = (): number => cluster.driver(1).status().stableOffset;
  const fetch = (brokerId: number, fetchOffset = stableOffset()): void =>
    connection.context.positions.note(brokerId, ZERO_UUID, fetchOffset, stableOffset());
  for (const brokerId of [101, 102]) fetch(brokerId);
  cluster.advance(idleMs);
  const before = stableOffset();
  const responses: unknown[] = [];
  const resources = [{ resourceType: 4, resourceName: '', configs: [CONFIG] }];
  connection.send(encodeRequest(api, 1, 7, 'test', { resources, validateOnly: false }), (frame) =>
    responses.push(frame),
  );
  for (let waitedMs = 0; stableOffset() === before && waitedMs < 100; waitedMs++) cluster.advance(1);
  expect(stableOffset()).toBeGreaterThan(before);
  return { cluster, fetch, before, responses };
}

test.each(APIS)('%s responds as soon as each broker has fetched the change', (api) => {
  const { cluster, fetch, before, responses } = changeConfig(api);
  fetch(101);
  fetch(102, before);
  cluster.advance(1);
  expect(responses).toHaveLength(0);
  fetch(102);
  cluster.advance(1);
  expect(responses).toHaveLength(1);
  cluster.advance(MAX_FETCH_WAIT_MS);
  expect(responses).toHaveLength(1);
});

test('a broker that does not fetch the change delays the response only for a moment', () => {
  const { cluster, fetch, responses } = changeConfig('IncrementalAlterConfigs');
  cluster.advance(MAX_FETCH_WAIT_MS + 1);
  expect(responses).toHaveLength(1);
  for (const brokerId of [101, 102]) fetch(brokerId);
  cluster.advance(1);
  expect(responses).toHaveLength(1);
});

test('brokers that have stopped fetching delay no response', () => {
  const { cluster, responses } = changeConfig('IncrementalAlterConfigs', 2_000);
  cluster.advance(1);
  expect(responses).toHaveLength(1);
});
