import { expect, test } from 'vitest';
import { NodeRuns } from '../../../../src/controller/operations/restart/node-runs.ts';
import type { NodeRun } from '../../../../src/schema/commands/node-run.ts';
import { startBroker } from '../../requests.ts';
import { activeWorld } from '../../world.ts';

const RUN: NodeRun = { runId: 'a', changes: [], problem: null, isStopping: false, hasFailedStart: false, check: null };
const IDS = [1, 2, 3, 4, 5];

/** Brokers 1 and 3 share a rack, and broker 2 has another. Nodes 4 and 5 are controllers. All are asked for a check. */
function requestedChecks() {
  const world = activeWorld();
  for (const id of [1, 2, 3]) startBroker(world, id, { rack: `r${id % 2}` });
  const runs = new NodeRuns(world.state, 0);
  const reported = new Map(IDS.map((id) => [id, RUN]));
  const asked = new Map<number, number | undefined>();
  /** These nodes report. Returns those that are told to check. */
  const report = (ids = IDS, nowMs = 0): readonly number[] => {
    for (const id of ids) asked.set(id, runs.note(id, reported.get(id) ?? RUN, nowMs).checkId);
    return ids.filter((id) => asked.get(id) !== undefined);
  };
  const finish = (id: number): void => {
    reported.set(id, { ...RUN, check: { checkId: asked.get(id) ?? 0, problem: null, maxMetadataVersion: 0 } });
    report([id]);
  };
  report();
  for (const id of IDS) runs.requestCheck(id, { monotonicMs: 0, wallMs: 1 }, []);
  return { runs, reported, report, finish };
}

test('lets one rack check at a time, and a node without a rack alone', () => {
  const { report, finish } = requestedChecks();
  for (const expected of [[1, 3], [2], [4], [5]]) {
    expect(report()).toEqual(expected);
    for (const id of expected) {
      expect(report()).toEqual(expected.filter((other) => other >= id));
      finish(id);
    }
  }
  expect(report()).toEqual([]);
});

test('the racks also take turns when a change of all files has ended the results of their checks', () => {
  const { reported, report, finish } = requestedChecks();
  for (let turn = 0; turn < 4; turn++) for (const id of report()) finish(id);
  for (const id of IDS) reported.set(id, RUN);
  expect(report()).toEqual([1, 3]);
});

test('a node that falls silent or stops during its check holds up no other', () => {
  const { reported, report } = requestedChecks();
  expect(report()).toEqual([1, 3]);
  expect(report([2, 4, 5], 60_000)).toEqual([2]);
  reported.set(2, { ...RUN, isStopping: true });
  expect(report([2, 4, 5], 60_000)).toEqual([4]);
});

test('only the next two of the nodes that wait for their check report often', () => {
  const { runs, report, finish } = requestedChecks();
  const hurried = (nowMs = 0): readonly number[] => IDS.filter((id) => runs.isNextToCheck(id, nowMs));
  for (const id of report()) finish(id);
  expect(hurried()).toEqual([2, 4]);
  expect(report([2])).toEqual([2]);
  expect(hurried()).toEqual([4, 5]);
  expect(hurried(60_000)).toEqual([]);
});
