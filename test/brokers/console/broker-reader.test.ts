/** The console's responses about groups and sizes, from two brokers that are mocks. */

import { FetchIsolationLevels, ListOffsetTimestamps } from '@platformatic/kafka';
import {
  describeGroupsV5,
  describeLogDirsV4,
  listGroupsV5,
  listOffsetsV8,
  metadataV12,
  offsetFetchV9,
} from '@platformatic/kafka/apis';
import { expect, test } from 'vitest';
import type { BrokerAddress } from '../../../src/brokers/broker-login.ts';
import { BrokerReader } from '../../../src/brokers/console/broker-reader.ts';
import { consumerGroupDescribe } from '../../../src/brokers/console/group-members.ts';
import { LibraryConnections } from '../../../src/brokers/console/library-connections.ts';

const MEMBER = { id: 'm', clientId: 'c', host: '10.0.0.1', assigned: [] };
const orders = (...partitions: object[]): object[] => [{ name: 'orders', partitions }];

/**
 * Broker 1 coordinates the group `old`, broker 2 the group `new`. Broker n leads partition n − 1, and partition 2 has
 * no leader.
 */
function resultOf(id: number, api: unknown, asked: readonly unknown[]): unknown {
  const groupId = id === 1 ? 'old' : 'new';
  switch (api) {
    case listGroupsV5:
      return { groups: [{ groupId, groupState: 'Stable', groupType: id === 1 ? 'Classic' : 'Consumer' }] };
    case describeGroupsV5: {
      const member = { memberId: 'm', clientId: 'c', clientHost: '/10.0.0.1', memberAssignment: Buffer.alloc(0) };
      return { groups: [{ groupId, protocolType: 'consumer', members: [member] }] };
    }
    case consumerGroupDescribe:
      return [{ groupId, members: [MEMBER, MEMBER] }];
    case offsetFetchV9: {
      const partitions = (id === 1 ? [2, 1, 0] : [1, 0]).map((partitionIndex) => ({
        partitionIndex,
        committedOffset: BigInt(id),
      }));
      return { groups: [{ groupId, topics: orders(...partitions) }] };
    }
    case metadataV12:
      return { topics: orders(...[1, 2, -1].map((leaderId, partitionIndex) => ({ partitionIndex, leaderId }))) };
    case listOffsetsV8: {
      const [topic] = asked[2] as { partitions: { timestamp: bigint }[] }[];
      // A transaction is open since offset 1.
      const isEnd = topic?.partitions[0]?.timestamp === ListOffsetTimestamps.LATEST;
      const offset = isEnd && asked[1] === FetchIsolationLevels.READ_UNCOMMITTED ? BigInt(10 * id) : 1n;
      return { topics: orders({ partitionIndex: id - 1, errorCode: 0, offset }) };
    }
    case describeLogDirsV4:
      return { results: [{ topics: orders({ partitionIndex: 0, partitionSize: BigInt(100 / id) }) }] };
    default:
      throw new Error('an unexpected request');
  }
}

class MockBrokers extends LibraryConnections {
  override async ask<R>({ id }: BrokerAddress, api: unknown, ...asked: unknown[]): Promise<R> {
    return resultOf(id, api, asked) as R;
  }
}

const reader = new BrokerReader(
  new MockBrokers(
    [1, 2].map((id) => ({ id, host: 'mock', port: id })),
    {},
  ),
);

test('lists groups with their lag, which is unknown if a partition has no leader', async () => {
  expect(await reader.groups({ text: '', offset: 0, limit: 10 })).toEqual({
    total: 2,
    silent: [],
    items: [
      { id: 'new', type: 'consumer', state: 'Stable', members: 2, topics: 1, lag: 26 },
      { id: 'old', type: 'classic', state: 'Stable', members: 1, topics: 1, lag: null },
    ],
  });
});

test('lists the partitions of a group in order, without a lag for leaderless ones', async () => {
  expect(await reader.group({ id: 'old' })).toMatchObject({
    members: [MEMBER],
    partitions: [
      { topic: 'orders', partition: 0, committed: 1, end: 10, lag: 9 },
      { topic: 'orders', partition: 1, committed: 1, end: 20, lag: 19 },
      { topic: 'orders', partition: 2, committed: 1, end: null, lag: null },
    ],
  });
  expect(await reader.group({ id: 'none' })).toBeNull();
});

test('takes offsets from the leaders and sizes from the largest replicas', async () => {
  const [topic] = await reader.sizes({ topics: [{ name: 'orders', partitions: 3 }] });
  expect(topic?.partitions).toEqual([
    { partition: 0, start: 1, end: 10, bytes: 100 },
    { partition: 1, start: 1, end: 20, bytes: null },
    { partition: 2, start: null, end: null, bytes: null },
  ]);
});

test('leaves out the groups and topics that are not visible, also from counts and lag', async () => {
  const visible = { groups: new Set(['new']), topics: new Set<string>() };
  const listed = await reader.groups({ text: '', offset: 0, limit: 10, visible });
  expect(listed).toMatchObject({ total: 1, items: [{ id: 'new', topics: 0, lag: null }] });
  expect(await reader.group({ id: 'new', visible })).toMatchObject({ partitions: [] });
  expect(await reader.group({ id: 'old', visible })).toBeNull();
});
