/** Group configs in a cluster that overrides their allowed ranges. */

import { beforeEach, expect, test } from 'vitest';
import { changeSettings } from '../requests.ts';
import { activeWorld, type World } from '../world.ts';

const SESSION = 'consumer.session.timeout.ms';
const HEARTBEAT = 'consumer.heartbeat.interval.ms';

let world: World;
beforeEach(() => {
  const groupRanges = new Map([
    [SESSION, [1000, 20_000]],
    [HEARTBEAT, [500, 15_000]],
  ] as const);
  world = activeWorld({ groupRanges });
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
