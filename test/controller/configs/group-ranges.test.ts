/** Group configs in a cluster that overrides their allowed ranges. */

import { beforeEach, expect, test } from 'vitest';
import { SETTINGS } from '../../../src/config/settings.ts';
import { changeSettings } from '../requests.ts';
import { activeWorld, type World } from '../world.ts';

const SESSION = 'consumer.session.timeout.ms';
const HEARTBEAT = 'consumer.heartbeat.interval.ms';

let world: World;
beforeEach(() => {
  const groupSettings = new Map([
    ['group.consumer.min.session.timeout.ms', 1000],
    ['group.consumer.max.session.timeout.ms', 20_000],
    ['group.consumer.min.heartbeat.interval.ms', 500],
    ['group.share.min.session.timeout.ms', 1000],
    ['group.share.heartbeat.interval.ms', 500],
  ]);
  world = activeWorld({ groupSettings });
});

/** Sets the configs of a group. Returns the error, or null. */
function problemOf(settings: Readonly<Record<string, string>>): string | null {
  return changeSettings(world, { resourceType: 'GROUP', resourceName: 'g' }, settings)?.message ?? null;
}

test("a range configured for the cluster replaces Kafka's default range", () => {
  expect(problemOf({ [SESSION]: '999' })).toContain('it must be a whole number, 1000 to 20000');
  expect(problemOf({ [SESSION]: '45000' })).toContain('1000 to 20000');
  expect(problemOf({ [SESSION]: '10000' })).toBeNull();
});

test('rejects a session timeout that ends before the next heartbeat, whichever of the two is set', () => {
  expect(problemOf({ [SESSION]: '5000' })).toBe(`${SESSION} (5000) must be longer than ${HEARTBEAT} (5000)`);
  expect(problemOf({ [SESSION]: '5000', [HEARTBEAT]: '1000' })).toBeNull();
  expect(problemOf({ [HEARTBEAT]: '6000' })).toContain('must be longer');
  expect(problemOf({ 'share.delivery.count.limit': '3' })).toBeNull();
});

test("compares a session timeout with the time between heartbeats in the controller's file", () => {
  expect(problemOf({ 'share.session.timeout.ms': '2000' })).toBeNull();
});

test.each([
  ['share.record.lock.duration.ms', 'share.max.record.lock.duration.ms', 120_000],
  ['share.record.lock.duration.ms', 'share.min.record.lock.duration.ms', 3000],
  ['share.delivery.count.limit', 'share.max.delivery.count.limit', 20],
  ['share.partition.max.record.locks', 'share.max.partition.max.record.locks', 8000],
  ['consumer.assignment.interval.ms', 'consumer.max.assignment.interval.ms', 30_000],
  ['streams.num.standby.replicas', 'streams.max.standby.replicas', 3],
  ['streams.num.warmup.replicas', 'streams.max.warmup.replicas', 30],
  ['streams.task.offset.interval.ms', 'streams.min.task.offset.interval.ms', 5000],
])('%s is limited by group.%s', (name, key, value) => {
  const defaults = Object.values(SETTINGS.groups).map((each) => [each.kafka?.key ?? '', each.default] as const);
  expect(defaults.map(([each]) => each)).toContain(`group.${key}`);
  world = activeWorld({ groupSettings: new Map(defaults) });
  expect(problemOf({ [name]: String(value) })).toContain('it must be');
  world = activeWorld({ groupSettings: new Map([...defaults, [`group.${key}`, value]]) });
  expect(problemOf({ [name]: String(value) })).toBeNull();
});
