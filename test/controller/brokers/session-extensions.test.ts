/** The exact limits within which a new or a slow active controller extends a session of 9 seconds. */
import { expect, test } from 'vitest';
import { areMostAway, isLargeOutage, maySidelineAll } from '../../../src/controller/brokers/common-faults.ts';
import { FailoverGrace } from '../../../src/controller/brokers/failover-grace.ts';
import { SlowController } from '../../../src/controller/brokers/slow-controller.ts';
import type { SicknessView } from '../../../src/controller/operations-view.ts';
import { BareTerm, SESSION_MS } from './bare-term.ts';

function respondedAgo(agoMs: number): Partial<SicknessView> {
  return { reports: { hasResponded: (_, withinMs) => agoMs < withinMs } };
}

/** A commit has just been slow. The `silent` brokers have sent their last heartbeat a session ago. */
function slowTerm(silent: readonly number[], term = new BareTerm()): BareTerm {
  for (const brokerId of silent) term.beat(brokerId);
  term.nowMs += SESSION_MS;
  term.context.sessions.slowCommitMs = term.nowMs;
  return term;
}

test.each([
  [1, 1, false, false],
  [2, 3, true, true],
  [2, 4, false, true],
  [2, 6, false, true],
  [2, 7, false, false],
])(
  'with %i of %i brokers away, it is %s that most are, and %s that the outage is large',
  (away, all, isMajority, isLarge) => {
    expect([areMostAway(away, all), isLargeOutage(away, all)]).toEqual([isMajority, isLarge]);
  },
);

test.each([
  ['a', 'a', true],
  ['--', '-----', false],
  ['--', '------', true],
  ['ab', 'aabbcc', true],
  ['ab', 'aabbc', false],
  ['aa', 'aabc', true],
  ['aaaa', 'aaaabc', true],
  ['aa', 'aabb', false],
  ['aa', 'aab-', false],
  ['--', '--ab', false],
])('whether the brokers in the racks %s of %s may all be sidelined: %s', (affected, serving, expected) => {
  const inRacks = (racks: string) => [...racks].map((rack) => ({ rack: rack === '-' ? null : rack }));
  expect(maySidelineAll(inRacks(affected), inRacks(serving))).toBe(expected);
});

test('a new controller awaits no broker that was fenced, and has no deadline without combined nodes', () => {
  const term = new BareTerm();
  term.fence(1);
  const grace = new FailoverGrace(term.view(), 0);
  grace.noteBusyDisk(1, SESSION_MS);
  expect([grace.tryExtend(1, SESSION_MS), grace.dueMs]).toEqual([false, Number.POSITIVE_INFINITY]);
});

test.each([
  [[3_000], true],
  [[3_001], false],
  [[null, 10], true],
])("if the controllers with a broker's id fetched %j ms ago, it is %s that it gets more time", (agoMs, isExtended) => {
  const voter = { id: 1, directoryId: null, isVoter: true, newestMetadataVersion: null, newestQuorateVersion: null };
  const otherControllers = () => agoMs.map((msSinceLastFetch) => ({ ...voter, msSinceLastFetch }));
  const grace = new FailoverGrace({ ...new BareTerm().view(), otherControllers, isController: (id) => id === 1 }, 100);
  expect(grace.dueMs).toBe(3_100);
  grace.tick();
  expect(grace.tryExtend(1, 100 + SESSION_MS)).toBe(isExtended);
});

test('a controller that joins later is no sign that the node of a broker has outlived the fail-over', () => {
  const controllerIds = [2];
  const grace = new FailoverGrace({ ...new BareTerm().view(), isController: (id) => controllerIds.includes(id) }, 0);
  grace.tick();
  controllerIds.push(1);
  expect(grace.tryExtend(1, SESSION_MS)).toBe(false);
});

test.each([
  [5_999, true],
  [6_000, false],
])('%i ms after a response or a busy disk, it is %s that a new controller waits', (agoMs, waits) => {
  const term = new BareTerm([1]);
  const responding = new FailoverGrace(term.view(respondedAgo(agoMs)), 0);
  const busy = new FailoverGrace(term.view(), 0);
  busy.noteBusyDisk(1, SESSION_MS - agoMs);
  expect([responding.tryExtend(1, SESSION_MS), busy.tryExtend(1, SESSION_MS)]).toEqual([waits, waits]);
});

test('a new controller does not wait for a broker that responds, but whose disk hangs', () => {
  const view = new BareTerm([1]).view({ ...respondedAgo(0), hangs: () => true });
  expect(new FailoverGrace(view, 0).tryExtend(1, SESSION_MS)).toBe(false);
});

test.each([
  [2_999, true],
  [3_000, false],
])('%i ms after a response or a fetch, it is %s that a slow controller waits', (agoMs, waits) => {
  const term = slowTerm([1]);
  expect(new SlowController(term.view(respondedAgo(agoMs))).tryExtend(1, term.nowMs)).toBe(waits);
  term.context.sessions.noteFetch(1, term.nowMs - agoMs);
  expect(new SlowController(term.view()).tryExtend(1, term.nowMs)).toBe(waits);
});

test('a slow controller waits neither for a native broker, nor for one that it has never heard', () => {
  const native = new BareTerm([]);
  native.registerNative(1);
  for (const term of [slowTerm([1], native), slowTerm([])])
    expect(new SlowController(term.view(respondedAgo(0))).tryExtend(1, term.nowMs)).toBe(false);
});

test('a slow controller waits a second at a time, until half a session after most brokers were late', () => {
  const term = slowTerm([1, 2]);
  const slow = new SlowController(term.view());
  slow.tryExtend(1, term.nowMs);
  term.beat(2);
  expect(term.context.sessions.nextSilent(() => true)).toEqual({ brokerId: 1, dueMs: term.nowMs + 1_000 });
  expect([4_499, 4_500].map((ms) => slow.tryExtend(1, term.nowMs + ms))).toEqual([true, false]);
});
