/** The searches for replicas that are out of sync: those that are being copied, and those in failed directories. */
import { expect, test } from 'vitest';
import { CopyingBrokers } from '../../../src/controller/brokers/copying-brokers.ts';
import { FailedDirectories } from '../../../src/controller/brokers/failed-directories.ts';
import { DIRECTORY_LOST, DIRECTORY_UNASSIGNED } from '../../../src/metadata/partitions/directory-table.ts';
import { BareTerm } from './bare-term.ts';

const SECOND_IS_LOST = { directories: [DIRECTORY_UNASSIGNED, DIRECTORY_LOST] };

test.each([
  ['the first replica lags', { replicas: [1, 0] }, [1]],
  ['the last replica lags', {}, [1]],
  ['all are in sync', { replicas: [1], leader: 1, isr: [1] }, []],
  ['a reassignment adds the replica', { addingReplicas: [1] }, []],
  ['the replica is in a failed directory', SECOND_IS_LOST, []],
  ['there is no leader', { leader: -1 }, []],
  ['the leader is fenced', { replicas: [2, 1], leader: 2, isr: [2] }, []],
])('finds the copying brokers if %s', (_, fields, brokerIds) => {
  const term = new BareTerm([0, 1, 2]);
  const lagging = { replicas: [0, 1], leader: 0, isr: [0] };
  term.fence(2);
  term.create('t', [{ ...lagging, ...fields }]);
  term.createAndDelete('deleted', [lagging]);
  const copying = new CopyingBrokers();
  expect(copying.tryFinish(term.context)).toBe(true);
  expect([0, 1, 2].filter((brokerId) => copying.has(brokerId))).toEqual(brokerIds);
});

test('looks for copying brokers in steps', () => {
  const term = new BareTerm([1, 2, 3], { maxScanRowsPerStep: 1 });
  term.create('t', [{}, { isr: [1, 2] }]);
  const copying = new CopyingBrokers();
  expect([copying.tryFinish(term.context), copying.has(3)]).toEqual([false, false]);
  expect([copying.tryFinish(term.context), copying.has(3)]).toEqual([true, true]);
});

test('counts each replica in a failed directory once, but not on fenced or unknown brokers', () => {
  const term = new BareTerm([0, 1, 2, 3]);
  const lostOn = (brokerId: number) => ({ replicas: [0, brokerId], isr: [0], ...SECOND_IS_LOST });
  term.fence(3);
  term.create('t', [
    ...[2, 2, 3, 9].map(lostOn),
    { replicas: [1], leader: -1, directories: [DIRECTORY_LOST] },
    { isr: [1] },
  ]);
  term.createAndDelete('deleted', [lostOn(1)]);
  const failed = new FailedDirectories();
  failed.addRows(term.state, 0, 1);
  failed.addRows(term.state, 1, term.state.partitions.rowEnd);
  expect(failed.list()).toEqual([
    { brokerId: 1, replicas: 1 },
    { brokerId: 2, replicas: 2 },
  ]);
});
