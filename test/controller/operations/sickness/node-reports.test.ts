import { expect, test } from 'vitest';
import { limitFactorOf } from '../../../../src/controller/operations/sickness/circumstances.ts';
import { NodeReports } from '../../../../src/controller/operations/sickness/node-reports.ts';
import type { WatchReport } from '../../../../src/controller/operations/sickness/watch-report.ts';
import { append, report, sighting, unreachable } from './evidence.ts';

/** They arrive at 1 s, and the next ones are due a second later. */
function reportsWith(...all: WatchReport[]): NodeReports {
  const reports = new NodeReports();
  for (const each of all) reports.note(each, 1_000, 1_000);
  return reports;
}

test.each<[string, number, Partial<WatchReport>]>([
  ['a probe that has just begun', 3_000, { disks: [append(149)] }],
  ['a waiting disk', 2_000, { disks: [append(0), append(150)] }],
  ['a slow broker', 2_000, { brokers: [sighting(1), sighting(2, { slowForMs: 1 })] }],
  ['a blocked port for clients', 2_000, { clientPorts: [sighting(1), unreachable(2)] }],
])('a report of %s expires after %i ms', (_, validMs, fields) => {
  const reports = reportsWith(report(1, { canLockOut: true, ...fields }));
  for (const ageMs of [validMs - 1, validMs]) {
    expect(reports.current(1_000 + ageMs)).toHaveLength(ageMs < validMs ? 1 : 0);
    reports.dropExpired(1_000 + ageMs);
    expect(reports.canLockOut(1)).toBe(ageMs < validMs);
  }
});

test('the ids of orders follow the wall clock, and rise even if it does not', () => {
  const reports = new NodeReports();
  expect([50.5, 50.5, 10, 90].map((wallMs) => reports.takeOrderId({ monotonicMs: 0, wallMs }))).toEqual([
    50, 51, 52, 90,
  ]);
});

test('knows from its report what a node can do', () => {
  const reports = reportsWith(
    report(1, { canLockOut: true, lockOutId: 0 }),
    report(2, { canLockOut: false }),
    report(3),
    report(4, { hasBroker: false, canLockOut: false }),
  );
  const ids = [1, 2, 3, 4, 5];
  expect(ids.filter((id) => reports.canReadLogs(id))).toEqual([1, 2]);
  expect(ids.filter((id) => reports.hasEarlierRelease(id))).toEqual([3]);
  expect(ids.filter((id) => reports.canLockOut(id))).toEqual([1]);
  expect(ids.filter((id) => reports.isLockedOut(id))).toEqual([1]);
});

test('counts only a recent response to another node that can still connect', () => {
  const brokers = [
    sighting(1),
    sighting(2, { waitingMs: 499 }),
    sighting(3, { waitingMs: 500 }),
    sighting(4, { hasResponded: false }),
    unreachable(5, 0),
  ];
  const reports = reportsWith(report(1, { brokers }), report(2));
  expect([1, 2, 3, 4, 5, 6].filter((id) => reports.hasResponded(id, 1_000, 1_500))).toEqual([2]);
});

test('remembers a response for a minute, although its report has expired', () => {
  const reports = reportsWith(report(1, { brokers: [sighting(2)] }));
  reports.dropExpired(60_999);
  expect(reports.hasResponded(2, 100_000, 60_999)).toBe(true);
  reports.dropExpired(61_000);
  expect(reports.hasResponded(2, 100_000, 61_000)).toBe(false);
});

test('the limits are five times as long only while more than half of the nodes are overloaded', () => {
  const factorWith = (count: number): number =>
    limitFactorOf([1, 2, 3, 4].map((id) => report(id, { isOverloaded: id <= count })));
  expect([0, 2, 3].map(factorWith)).toEqual([1, 1, 5]);
});
