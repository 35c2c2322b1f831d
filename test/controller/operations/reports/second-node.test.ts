/** A second node is started with the id of broker 1, and its disk hangs. */
import { expect, test } from 'vitest';
import type { Uuid } from '../../../../src/base/uuid.ts';
import { named } from '../../requests.ts';
import { append } from '../sickness/evidence.ts';
import { ALL_IN_SYNC, ReportingNodes, SPREAD } from '../sickness/reporting-nodes.ts';

function report(nodes: ReportingNodes, ...directoryIds: readonly Uuid[]): unknown {
  return nodes.world.run({ ...nodes.reportOf(1), directoryIds, disks: [append(5_000)] }).reply;
}

test('refuses its reports, and leaves the running broker alone', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.pass(5_000, () =>
    expect(report(nodes, named('another disk'))).toMatchObject({ code: 'DUPLICATE_BROKER_REGISTRATION' }),
  );
  expect([nodes.layout, nodes.notices, nodes.lockOuts]).toEqual([ALL_IN_SYNC, [], []]);
});

test.each([
  ['has a new disk beside a registered one', [named('another disk'), named('directory of 1')]],
  ['has not read its directories', []],
])('takes the report of a node that %s', (_, directoryIds) => {
  expect(report(new ReportingNodes(SPREAD), ...directoryIds)).toMatchObject({ kind: 'ReportNode' });
});

test('takes the report of a node that replaces the former one, when the session of that one has ended', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.inject({ kind: 'lost', node: 1 });
  nodes.pass(9_500);
  expect(report(nodes, named('another disk'))).toMatchObject({ kind: 'ReportNode' });
});
