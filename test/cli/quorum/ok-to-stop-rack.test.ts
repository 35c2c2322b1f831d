/** `cluster ok-to-stop --rack`, with the voters 1, 2 and 3. */
import { expect, test } from 'vitest';
import { kafkaFeatures, named, startBroker } from '../../controller/requests.ts';
import { activeWorld } from '../../controller/world.ts';
import { QUORUM, runOn } from '../fake-admin.ts';
import { createTopic, WorldAdmin } from '../world-admin.ts';

const NOW_MS = 1_700_000_000_000;
const CHECK = 'cluster ok-to-stop --min-insync-replicas 1';

type Racks = Readonly<Record<number, string | null>>;

function clusterWith(brokers: Racks, controllers: Racks = {}): WorldAdmin {
  const world = activeWorld();
  for (const [id, rack] of Object.entries(brokers))
    startBroker(world, Number(id), { brokerKind: 'kafka', features: kafkaFeatures(), logDirs: [named(id)], rack });
  const report = { kind: 'ReportNode', hasBroker: false, isOverloaded: false, disks: [], brokers: [] } as const;
  for (const [id, rack] of Object.entries(controllers)) {
    // The world takes the report of a controller only from one that it knows.
    world.nodeId = Number(id);
    world.run({ ...report, nodeId: Number(id), rack: rack ?? undefined });
  }
  const admin = new WorldAdmin(world);
  const voters = QUORUM.voters.map((each) => ({
    ...each,
    logEndOffset: QUORUM.highWatermark,
    lastFetchTimestampMs: NOW_MS,
    lastCaughtUpTimestampMs: NOW_MS,
  }));
  admin.describeQuorum = async () => ({ ...QUORUM, voters, observers: [] });
  return admin;
}

test('checks all brokers of a rack together, without the permission of a health check', async () => {
  const admin = clusterWith({ 1: 'a', 2: 'b', 3: 'c', 4: 'a' });
  createTopic(admin.world, 'orders', [[1, 4]]);
  expect(await runOn(admin, `${CHECK} --rack b`)).toMatchObject({
    exitCode: 0,
    out: 'OK to stop:  yes\nNodes:       2 (rack b)\nVoters left: 1, 3 (2 of 3 needed)\n',
  });
  expect(await runOn(admin, `${CHECK} --rack a`)).toMatchObject({
    exitCode: 10,
    out: expect.stringContaining('Offline:     topic orders'),
  });
  expect(admin.asked.map(({ kind }) => kind)).not.toContain('CheckHealth');
});

test('counts the separate controllers of the rack', async () => {
  const admin = clusterWith({ 101: 'a', 102: 'b' }, { 1: 'a', 2: 'b', 3: 'a' });
  const { out } = await runOn(admin, `${CHECK} --rack a -o json`);
  expect(JSON.parse(out)).toMatchObject({ nodeIds: [1, 3, 101], problems: [{ code: 'no-majority' }] });
});

test.each<[string, Racks, Racks, string]>([
  ['voter', { 101: 'a' }, { 1: 'a', 2: 'b', 3: null }, 'node 3'],
  ['broker', { 101: 'a', 102: null }, { 1: 'a', 2: 'b', 3: 'c' }, 'node 102'],
])('gives no verdict while the rack of a %s is not known', async (_, brokers, controllers, node) => {
  expect(await runOn(clusterWith(brokers, controllers), `${CHECK} --rack a`)).toMatchObject({
    out: '',
    err: expect.stringContaining(`the rack of ${node} is not known`),
  });
});

test.each([
  [' --rack d', "no node is in rack 'd'. The racks are: a, b, c"],
  [' --rack a --id 2', 'give --id or --rack, not both'],
  ['', 'name the nodes that stop with --id or --rack'],
])('rejects the options "%s"', async (options, message) => {
  expect(await runOn(clusterWith({ 1: 'a', 2: 'b', 3: 'c' }), CHECK + options)).toMatchObject({
    exitCode: 2,
    err: expect.stringContaining(message),
  });
});
