import { expect, test } from 'vitest';
import type { DiskUsage } from '../../../src/brokers/readings.ts';
import type { ConsoleNode } from '../../../src/server/console/console-node.ts';
import { disksView } from '../../../src/server/console/maintenance/replicas-view.ts';
import { Query } from '../../../src/server/console/query.ts';
import type { Viewer } from '../../../src/server/console/rights/visible-topics.ts';
import { createTopic, worldWith } from '../../cli/world-admin.ts';

const USAGE: DiskUsage = {
  directories: [],
  replicas: [
    { topic: 'orders', partition: 0, bytes: 10, directory: '/a', movingTo: null },
    { topic: 'orders', partition: 2, bytes: 30, directory: '/b', movingTo: '/a' },
    { topic: 'payroll', partition: 0, bytes: 99, directory: '/a', movingTo: null },
  ],
};

/** The user may not see the topic `payroll`, and the broker does not report orders-1. */
function viewOf(search: string): ReturnType<typeof disksView> {
  const world = worldWith([null]);
  createTopic(world, 'orders', [[1], [1], [1]]);
  createTopic(world, 'payroll', [[1]]);
  const node = {
    config: { nodeId: 1, timers: { fetchTimeoutMs: 1_000 } },
    driver: { inspect: () => ({ state: world.state, raft: { epoch: 1, leader: null }, msSinceLeader: 0 }) },
    metrics: { survey: { minimums: () => ({ byBroker: new Map(), highest: 1 }) } },
  } as unknown as ConsoleNode;
  const rights = { filter: async () => (name: string) => name !== 'payroll' };
  const viewer = { rights, state: () => world.state } as unknown as Viewer;
  return disksView(node, 1, new Query(new URLSearchParams(search), ['offset', 'limit']), viewer, USAGE);
}

test('lists the largest partitions of a broker first, with their directory, also across pages', async () => {
  expect((await viewOf('limit=2')).largest).toMatchObject([
    { partition: 2, onDisk: { directory: '/b', movingTo: '/a' } },
    { partition: 0, onDisk: { directory: '/a' } },
  ]);
  expect((await viewOf('offset=2')).largest).toMatchObject([{ partition: 1, onDisk: null }]);
});

test('leaves out the topics that the user may not see', async () => {
  expect(JSON.stringify(await viewOf(''))).not.toContain('payroll');
});
