/** The whole controller, while the network between racks is cut. */
import { describe, expect, test } from 'vitest';
import { isIsolated } from '../../../../../src/schema/stalls.ts';
import { ALL_IN_SYNC, type Fault, ReportingNodes, SICK_BROKERS, SPREAD } from '../reporting-nodes.ts';

function cutsBetween(some: readonly number[], others: readonly number[]): readonly Fault[] {
  return some.flatMap((node) => others.map((other): Fault => ({ kind: 'cut', node, other })));
}

function lose(nodes: ReportingNodes, ids: readonly number[]): void {
  nodes.inject(...ids.map((node): Fault => ({ kind: 'lost', node })));
}

/** For each node, the brokers that its last reply has told it to disconnect from. */
function resetsOf(nodes: ReportingNodes): readonly (readonly number[])[] {
  return nodes.ids.map((id) => nodes.replies.get(id)?.disconnectFrom?.map(({ brokerId }) => brokerId) ?? []);
}

describe('at a broken link', () => {
  test('each of two racks keeps the partition that has two of its three replicas there', () => {
    const replicas = [
      [1, 2, 3],
      [3, 4, 1],
    ];
    const nodes = new ReportingNodes(replicas, { racks: 'aabbc' }, 5);
    nodes.inject(...cutsBetween([1, 2], [3, 4]));
    nodes.pass(3_000);
    expect(nodes.layout).toEqual(['1: 1,2', '3: 3,4']);
    const cured = nodes.partitions;
    nodes.pass(40_000, () => expect(nodes.fenced).toEqual([]));
    expect(nodes.partitions).toEqual(cured);
    expect(nodes.lockOuts).toEqual([]);
  });

  test('no connection is reset, because it works again after the repair, and a new one may fail', () => {
    const nodes = new ReportingNodes(SPREAD, { minInsyncReplicas: 3 });
    nodes.inject(...cutsBetween([2], [3]));
    nodes.pass(8_000, () => expect(resetsOf(nodes)).toEqual([[], [], []]));
    expect(nodes.layout).toEqual(['1: 1,2,3', '1: 1,2,3', '1: 1,2,3']);
    expect(nodes.lockOuts).toEqual([]);
  });

  test('each end drops the other as a follower', () => {
    const nodes = new ReportingNodes(SPREAD);
    nodes.inject(...cutsBetween([2], [3]));
    nodes.pass(5_000);
    expect(nodes.layout).toEqual(['1: 1,2,3', '2: 1,2', '3: 1,3']);
  });

  test('both ends get their leaderships back after the repair', () => {
    const nodes = new ReportingNodes(SPREAD, { minInsyncReplicas: 3 });
    nodes.inject(...cutsBetween([2], [3]));
    nodes.pass(3_000);
    expect(nodes.layout).not.toEqual(ALL_IN_SYNC);
    nodes.mend();
    nodes.pass(15_000);
    expect(nodes.layout).toEqual(ALL_IN_SYNC);
  });

  test('a broker that does not reach the controller is left to its session, and one notice says so', () => {
    // With a shorter limit, the controller would act before the heartbeat is overdue.
    const nodes = new ReportingNodes(SPREAD, { sickBrokers: { ...SICK_BROKERS, stallMs: 2_000 } });
    nodes.inject(...cutsBetween([1], [2]));
    nodes.mute.add(2);
    nodes.silent.add(2);
    nodes.pass(8_000);
    expect(nodes.layout).toEqual(ALL_IN_SYNC);
    expect(nodes.fenced).toEqual([]);
    expect(nodes.notices).toMatchObject([{ brokerId: 2, isCutOff: true }]);
    nodes.pass(2_000);
    expect(nodes.fenced).toEqual([2]);
  });
});

describe('lost brokers', () => {
  test.each([
    [1, 2, false],
    [1, 3, true],
    [2, 4, false],
    [2, 5, true],
    [3, 5, false],
    [3, 3, false],
  ])('%i of %i brokers on one side are isolated: %s', (side, size, expected) => {
    expect(isIsolated(size - side, size - 1)).toBe(expected);
  });

  test('a rack with two of five brokers is sidelined', () => {
    const nodes = new ReportingNodes([[1, 4, 5]], { racks: 'aabbc' }, 5);
    lose(nodes, [1, 2]);
    nodes.pass(4_000);
    expect(nodes.sick).toEqual(['1 LOST SIDELINED', '2 LOST SIDELINED']);
    expect(nodes.fenced).toEqual([1, 2]);
  });

  test('a rack with three of five brokers is not sidelined, because its nodes would keep their clients', () => {
    const nodes = new ReportingNodes([[1, 4, 5]], { racks: 'aaabc' }, 5);
    lose(nodes, [1, 2, 3]);
    nodes.pass(8_000, () => expect(nodes.fenced).toEqual([]));
    expect(nodes.sick).toEqual(['1 LOST REPORTED', '2 LOST REPORTED', '3 LOST REPORTED']);
    expect(nodes.layout).toEqual(['1: 1,4,5']);
    expect(nodes.sicknessOf(1)?.done).toContain('So they are fenced only when their sessions expire.');
  });

  test('one of two brokers is left to its session', () => {
    const nodes = new ReportingNodes([[1, 2]], { minInsyncReplicas: 1 }, 2);
    lose(nodes, [1]);
    nodes.pass(8_000, () => expect(nodes.fenced).toEqual([]));
    expect(nodes.sick).toEqual(['1 LOST REPORTED']);
    nodes.pass(2_000);
    expect(nodes.layout).toEqual(['2: 2']);
  });

  test('brokers that have long been down do not count as the other side', () => {
    const nodes = new ReportingNodes([[1, 2, 3]], { minInsyncReplicas: 1 });
    lose(nodes, [3]);
    nodes.pass(15_000);
    lose(nodes, [1]);
    nodes.pass(8_000);
    expect(nodes.sick).toEqual(['1 LOST REPORTED']);
  });
});

describe('after the session of a broker has expired', () => {
  /** Broker 1 responds to all probes, and has just been fenced. */
  function expired(reportOnly: boolean): ReportingNodes {
    const nodes = new ReportingNodes(SPREAD, { sickBrokers: { ...SICK_BROKERS, reportOnly } });
    nodes.silent.add(1);
    nodes.pass(8_900);
    expect(resetsOf(nodes)).toEqual([[], [], []]);
    nodes.pass(100);
    expect(nodes.fenced).toEqual([1]);
    return nodes;
  }

  test('the other nodes reset their connections to it for 5 s', () => {
    const nodes = expired(false);
    nodes.pass(4_900);
    expect(resetsOf(nodes)).toEqual([[], [1], [1]]);
    nodes.pass(200);
    expect(resetsOf(nodes)).toEqual([[], [], []]);
  });

  test('the resets end as soon as it is unfenced', () => {
    const nodes = expired(false);
    nodes.silent.clear();
    nodes.pass(1_000);
    expect(nodes.fenced).toEqual([]);
    expect(resetsOf(nodes)).toEqual([[], [], []]);
  });

  test('no connection is reset if the controller may only report', () => {
    const nodes = expired(true);
    nodes.pass(5_000, () => expect(resetsOf(nodes)).toEqual([[], [], []]));
  });
});
