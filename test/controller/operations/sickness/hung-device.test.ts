/** The device of broker 1 hangs. Its node cannot read the logs, and heartbeats go on. */
import { expect, test } from 'vitest';
import { successorOf } from '../moves/move-world.ts';
import { type Fault, ReportingNodes } from './reporting-nodes.ts';

const UNCHANGED = ['1: 1,2,3', '1: 1,2,3', '2: 1,2,3'];
const ALL_MOVED = ['2: 2,3', '2: 2,3', '2: 2,3'];
const STUCK_FLUSH: Fault = { kind: 'hung-disk', node: 1, operation: 'FLUSH' };
const STUCK_BROKER: Fault = { kind: 'long-queue', node: 1 };

/** Broker 1 leads t0 and t1. */
function cluster(): ReportingNodes {
  const led = [1, 2, 3];
  return new ReportingNodes([led, led, [2, 1, 3]]);
}

function hang(nodes: ReportingNodes, faults: readonly Fault[] = [STUCK_FLUSH, STUCK_BROKER]): ReportingNodes {
  nodes.unreadable.add(1);
  nodes.notFetching.add(1);
  nodes.inject(...faults);
  nodes.pass(4_000);
  return nodes;
}

test.each<[string, readonly Fault[]]>([
  ['appends wait', [{ kind: 'hung-disk', node: 1 }]],
  ['only flushes and the broker wait', [STUCK_FLUSH, STUCK_BROKER]],
  ['flushes wait and appends are slow', [STUCK_FLUSH, { kind: 'slow-disk', node: 1, operation: 'APPEND' }]],
])('moves all leaderships if %s, and fences the broker once', (_, faults) => {
  const nodes = hang(cluster(), faults);
  expect([nodes.sick, nodes.layout]).toEqual([['1 DISK_HUNG SIDELINED'], ALL_MOVED]);
  nodes.pass(20_000, () => expect(nodes.fenced).toEqual([1]));
  expect(nodes.lockOuts).toEqual([1]);
});

test('does not start again when a flush shows why the broker stands still', () => {
  const nodes = cluster();
  nodes.unreadable.add(1);
  nodes.inject({ kind: 'frozen', node: 1 });
  nodes.pass(800);
  nodes.inject(STUCK_FLUSH);
  nodes.pass(3_200);
  expect([nodes.layout, nodes.lockOuts]).toEqual([ALL_MOVED, [1]]);
});

test('locks out a broker that still serves but cannot follow the next controller, when Kafka would fence it', () => {
  const nodes = cluster();
  nodes.inject(STUCK_FLUSH);
  nodes.world = successorOf(nodes.world);
  nodes.silent.add(1);
  nodes.pass(8_800);
  expect([nodes.layout, nodes.lockOuts]).toEqual([UNCHANGED, []]);
  nodes.pass(1_200);
  expect([nodes.layout, nodes.isLockedOut(1)]).toEqual([ALL_MOVED, true]);
});

test('leaves a broker alone that waits while its flushes queue at a busy device', () => {
  const nodes = cluster();
  nodes.inject({ kind: 'busy-disk', node: 1, operation: 'FLUSH' }, STUCK_BROKER);
  nodes.pass(10_000);
  expect([nodes.notices, nodes.layout]).toEqual([[], UNCHANGED]);
});
