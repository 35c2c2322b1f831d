import { expect, test } from 'vitest';
import { reservePercentOf } from '../../src/base/disk-reserve.ts';
import { BrokerSpace, type LogDirectory } from '../../src/planner/broker-space.ts';
import { directory, diskReport, GIB } from '../fixtures/disks.ts';

function spaceOf(...directories: LogDirectory[]): BrokerSpace {
  return new BrokerSpace({ brokerId: 1, directories, replicas: new Map() }, 10);
}

/** How many new replicas of this size fit. */
function capacityOf(space: BrokerSpace, gib: number): number {
  let count = 0;
  for (; space.fits(gib * GIB); count++) space.book(gib * GIB);
  return count;
}

test('keeps the reserve free, to the byte', () => {
  const space = spaceOf(directory(28));
  expect([space.fits(18 * GIB), space.fits(18 * GIB + 1)]).toEqual([true, false]);
  const booking = space.book(10 * GIB);
  expect(space.shortageFor(10 * GIB)).toEqual({ brokerId: 1, path: '/data', missingBytes: 2 * GIB });
  space.release(booking);
  expect(space.shortageFor(10 * GIB)).toBeNull();
});

test('books only the rest of a copy that has begun, in the directory that has it', () => {
  const directories = [directory(15, { path: '/a', replicas: 9 }), directory(90, { path: '/b' })];
  const space = new BrokerSpace({ ...diskReport(1, 0, { 't-0': 4 }), directories }, 10);
  expect(space.shortageFor(9 * GIB, 't-0')).toBeNull();
  expect(space.shortageFor(10 * GIB, 't-0')).toEqual({ brokerId: 1, path: '/a', missingBytes: GIB });
});

test('expects a new replica in the directory with the fewest replicas, even if another has more space', () => {
  const space = spaceOf(directory(90, { path: '/a', replicas: 5 }), directory(12, { path: '/b', replicas: 4 }));
  expect(space.shortageFor(5 * GIB)).toMatchObject({ path: '/b', missingBytes: 3 * GIB });
});

test('uses a new disk until it has as many replicas as the full one', () => {
  expect(capacityOf(spaceOf(directory(100), directory(10, { replicas: 7 })), 1)).toBe(7);
});

test('expects no replica in a cordoned directory', () => {
  expect(capacityOf(spaceOf(directory(100, { isCordoned: true }), directory(13, { replicas: 7 })), 1)).toBe(3);
});

test('counts the space of a disk once if two directories share it', () => {
  const shared = directory(30, { bytes: 35 * GIB });
  expect(capacityOf(spaceOf(shared, { ...shared, freeBytes: shared.freeBytes + 4096 }), 1)).toBe(20);
});

test('does not take two equally full disks, or two empty ones, for one', () => {
  const full = directory(30, { bytes: 70 * GIB });
  expect(capacityOf(spaceOf(full, full), 1)).toBe(40);
  expect(capacityOf(spaceOf(directory(100), directory(100)), 1)).toBe(180);
});

test('takes the default reserve for a config that is missing or not valid', () => {
  const values = [undefined, 'ten', '', '91', '-2', ' 5 ', '0', '-1'];
  expect(values.map(reservePercentOf)).toEqual([10, 10, 10, 10, 10, 5, 0, null]);
});
