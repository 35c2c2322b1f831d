import { beforeEach, expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { FileMinimums } from '../../../src/controller/configs/file-minimums.ts';
import type { BrokerRegistration } from '../../../src/metadata/brokers.ts';
import { changeSettings, heartbeat, startKafkaBroker, worldOf } from '../requests.ts';
import type { World } from '../world.ts';

let world: World;
let files: FileMinimums;
beforeEach(() => {
  world = worldOf('kafka');
  files = new FileMinimums();
});

const broker = (brokerId = 1): BrokerRegistration => must(world.state.brokers.get(brokerId), 'it is registered');
const requested = (nowMs = 0): number[] => files.takeRequests(world.state, nowMs).map(({ brokerId }) => brokerId);

function registerAgain(): void {
  world.run({ kind: 'UnregisterBroker', brokerId: 1 });
  startKafkaBroker(world, 1);
}

test('requests the value once for each registration', () => {
  expect([requested(), requested(1e9)]).toEqual([[1], []]);
  files.complete(broker(), 2, 0);
  expect([files.get(broker()), files.changes, requested(1e9)]).toEqual([2, 1, []]);
  registerAgain();
  expect([files.get(broker()), requested()]).toEqual([expect.stringContaining('not reported'), [1]]);
});

test('ignores the value of an earlier registration that arrives late', () => {
  const earlier = broker();
  requested();
  registerAgain();
  expect(requested()).toEqual([]);
  files.complete(earlier, 3, 0);
  expect(requested()).toEqual([1]);
  expect(files.get(broker())).toContain('not reported');
});

test('asks neither a fenced nor a native broker', () => {
  world.run(heartbeat(world, 1, { wantFence: true }));
  expect(requested()).toEqual([]);
  world = worldOf('native');
  expect(requested()).toEqual([]);
});

test.each(['', '1'])("asks only while the log has no value for the brokers '%s'", (resourceName) => {
  changeSettings(world, { resourceType: 'BROKER', resourceName }, { 'min.insync.replicas': '2' });
  expect(requested()).toEqual([]);
  world.write([{ kind: 'Config', resourceType: 'BROKER', resourceName, name: 'min.insync.replicas', value: null }]);
  expect(requested()).toEqual([1]);
});

test('keeps the reason of a failure, and waits twice as long after each, up to a minute', () => {
  let nowMs = 0;
  requested();
  for (const backoffMs of [250, 500, 1_000, 2_000, 4_000, 8_000, 16_000, 32_000, 60_000, 60_000]) {
    files.complete(broker(), 'no login', nowMs);
    nowMs += backoffMs;
    expect([requested(nowMs - 1), requested(nowMs)]).toEqual([[], [1]]);
  }
  expect([files.get(broker()), files.changes]).toEqual(['no login', 0]);
});

test('repeats only the failed requests when the backoffs are reset', () => {
  for (const brokerId of [2, 3]) startKafkaBroker(world, brokerId);
  requested();
  files.complete(broker(1), 2, 0);
  files.complete(broker(2), 'no login', 0);
  files.resetBackoffs(0);
  expect(requested()).toEqual([2]);
});

test('has at most four requests in flight', () => {
  for (const brokerId of [2, 3, 4, 5, 6]) startKafkaBroker(world, brokerId);
  expect(requested()).toEqual([1, 2, 3, 4]);
  files.complete(broker(1), 2, 0);
  expect(requested()).toEqual([5]);
});
