import { expect, test } from 'vitest';
import { CutLinks } from '../../../../../src/controller/operations/sickness/network/cut-links.ts';
import type { WatchReport } from '../../../../../src/controller/operations/sickness/watch-report.ts';
import { report, sighting, unreachable } from '../evidence.ts';
import { SickScene } from '../scene.ts';

/** Brokers 1 and 2 are in rack a, 3 and 4 in b, and 5 in c. Brokers 6 and 7 have no rack. */
function linksWith(...reports: readonly WatchReport[]): CutLinks {
  return new CutLinks(reports, new SickScene([], { size: 7, racks: 'aabbc' }).state.brokers);
}

const ONE_MISSES_THREE = report(1, { brokers: [unreachable(3)] });

test('each direction of a probed pair is decided by its own probe', () => {
  const links = linksWith(ONE_MISSES_THREE, report(3, { brokers: [sighting(1)] }));
  expect(links.isCut(1, 3)).toBe(true);
  expect(links.isCut(3, 1)).toBe(false);
});

test('a broker that accepts connections is not cut off, however long it does not respond', () => {
  const links = linksWith(report(1, { brokers: [sighting(3, { waitingMs: 60_000 })] }));
  expect(links.isCut(1, 3)).toBe(false);
});

test('a pair without a probe is cut in both directions if all probes between its racks fail', () => {
  const links = linksWith(ONE_MISSES_THREE);
  expect(links.isCut(2, 4)).toBe(true);
  expect(links.isCut(4, 2)).toBe(true);
});

test('a pair without a probe is unknown if the probes between its racks disagree, in any order of the reports', () => {
  const success = report(4, { brokers: [sighting(1)] });
  for (const links of [linksWith(ONE_MISSES_THREE, success), linksWith(success, ONE_MISSES_THREE)]) {
    expect(links.isKnown(2, 4)).toBe(false);
    expect(links.isCut(2, 4)).toBe(false);
  }
});

test("a pair is unknown without a probe between its racks; a node's probe of its own broker does not count", () => {
  const links = linksWith(report(1, { brokers: [sighting(1), unreachable(3)] }));
  expect(links.isKnown(1, 5)).toBe(false);
  expect(links.isKnown(1, 2)).toBe(false);
});

test('a probe in one direction stands for the other, if that has none', () => {
  const links = linksWith(
    report(6, { brokers: [unreachable(7), sighting(1)] }),
    report(2, { brokers: [unreachable(6)] }),
  );
  expect(links.isCut(1, 6)).toBe(false);
  expect(links.isKnown(1, 6)).toBe(true);
  expect(links.isCut(7, 6)).toBe(true);
});

test('brokers without a rack do not stand for each other', () => {
  const links = linksWith(report(1, { brokers: [unreachable(6)] }));
  expect(links.isCut(2, 6)).toBe(true);
  expect(links.isCut(1, 7)).toBe(false);
});

test('a node without a broker says nothing about the links between brokers', () => {
  expect(linksWith({ ...ONE_MISSES_THREE, hasBroker: false }).isCut(1, 3)).toBe(false);
});

test('a broker is never cut off from itself', () => {
  expect(linksWith(report(1, { brokers: [unreachable(1)] })).isCut(1, 1)).toBe(false);
});
