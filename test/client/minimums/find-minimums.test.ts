/** Controllers of release 0.2.0 describe brokers without their min.insync.replicas. */
import { expect, test } from 'vitest';
import { succeeded } from '../../../src/base/error.ts';
import { findDefaults, findMinimums, type RequestReports } from '../../../src/client/minimums/find-minimums.ts';
import { createTopic, WorldAdmin } from '../../cli/world-admin.ts';
import { worldOf } from '../../controller/requests.ts';

const IN_FILE = {
  name: 'min.insync.replicas',
  value: '2',
  source: 'STATIC_BROKER_CONFIG',
  type: 'INT',
  isSensitive: false,
  synonyms: [],
} as const;

const requestReports: RequestReports = async (_resource, brokers) =>
  brokers.map(({ brokerId }) => ({ brokerId, resources: [[IN_FILE]] }));

test('asks the brokers if the controller does not report their minimum at all', async () => {
  const world = worldOf('kafka');
  createTopic(world, 'orders', [[1]]);
  const admin = new WorldAdmin(world);
  const brokers = (await admin.execute({ kind: 'DescribeBrokers', brokerIds: null })).brokers.map(succeeded);
  expect(brokers[0]).not.toHaveProperty('minInsyncReplicas');
  expect(await findMinimums(admin, brokers, requestReports)).toEqual([[1, 2]]);
  expect(await findDefaults(admin, 'orders', brokers, requestReports)).toEqual({
    defaults: { byBroker: new Map([[1, 2]]), highest: 2 },
    warnings: [],
  });
});
