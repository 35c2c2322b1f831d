import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { topicConfigConflict } from '../../../src/controller/configs/topic-conflicts.ts';
import { watchDefaults } from '../../../src/server/brokers/file-value-watch.ts';
import { changeSettings, startKafkaBroker, worldOf } from '../../controller/requests.ts';

type Configs = Readonly<Record<string, string>>;

const FILE = { 'log.retention.hours': '720', 'log.local.retention.ms': '3600000' };
const TEN_DAYS = { 'local.retention.ms': '864000000' };

/** Why a tiered topic is rejected. `files`: those of brokers 1 and 2; a broker without one does not respond. */
async function problemOf(files: readonly Configs[], topic: Configs, ofAll: Configs = {}): Promise<string | undefined> {
  const world = worldOf('kafka', { remoteStorageEnable: true });
  startKafkaBroker(world, 2);
  changeSettings(world, { resourceType: 'BROKER', resourceName: '' }, ofAll);
  const { state, options } = world;
  const watch = watchDefaults(async ({ brokerId }, names) => {
    const file = files[brokerId - 1];
    if (file === undefined) throw new Error('no route');
    return new Map(Object.entries(file).filter(([name]) => names.includes(name)));
  });
  watch.update(state);
  await setImmediate();
  const changes = Object.entries({ 'remote.storage.enable': 'true', ...topic }).map(([name, value]) => ({
    name,
    value,
  }));
  return topicConfigConflict({ state, options, fileDefaults: watch.values }, new Map(), changes)?.message;
}

test("checks a tiered topic against the brokers' files", async () => {
  expect(await problemOf([FILE], TEN_DAYS)).toBeUndefined();
  expect(await problemOf([{ 'log.retention.hours': '-1' }], TEN_DAYS)).toBeUndefined();
  expect(await problemOf([FILE], { 'retention.ms': '600000' })).toContain('local.retention.ms is 3600000');
  expect(await problemOf([{ 'log.cleanup.policy': 'compact' }], {})).toContain('cannot be compacted');
});

test('names the broker whose file conflicts, unless the log overrides that file', async () => {
  const files = [FILE, { ...FILE, 'log.retention.minutes': '120' }];
  expect(await problemOf(files, TEN_DAYS)).toMatch(/\(7200000\).*broker 2/);
  expect(await problemOf(files, TEN_DAYS, { 'log.retention.ms': '-1' })).toBeUndefined();
});

test("says why it has assumed the controller's defaults", async () => {
  expect(await problemOf([], TEN_DAYS)).toMatch(/controller's defaults, because .*no route/);
});
