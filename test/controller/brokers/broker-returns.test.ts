import { expect, test } from 'vitest';
import { BrokerReturns } from '../../../src/controller/brokers/broker-returns.ts';
import { resolveControllerOptions } from '../../../src/controller/options.ts';

function newReturns(autoLeaderRebalance = true): BrokerReturns {
  const times = { leaderReturnDelayMs: 5_000, leaderImbalanceCheckIntervalMs: 60_000 };
  return new BrokerReturns(resolveControllerOptions({ clusterId: 'c', autoLeaderRebalance, ...times }));
}

test('is due when the first broker has stayed up, or a second after replicas have caught up', () => {
  const returns = newReturns();
  returns.noteReplicaChange(0);
  returns.noteArrival(1, 0);
  returns.noteArrival(2, 100);
  expect(returns.dueMs).toBe(5_000);
  returns.beginSearch(6_000);
  returns.noteReplicaChange(7_000);
  expect(returns.dueMs).toBe(8_000);
});

test('a broker that crashes again is not ready, and is unstable until it has stayed up for 30 seconds', () => {
  const returns = newReturns();
  returns.noteCrash(1, 0);
  returns.noteArrival(1, 0);
  returns.noteCrash(1, 1_000);
  expect(returns.isReady(1, 10_000)).toBe(false);
  returns.noteArrival(1, 10_000);
  expect([returns.isUnstable(1, 39_999), returns.isUnstable(1, 40_000)]).toEqual([true, false]);
});

test('a new broker does not inherit the crashes of an earlier one with its id', () => {
  const returns = newReturns();
  returns.noteCrash(1, 0);
  returns.noteNewBroker(1);
  returns.noteArrival(1, 0);
  returns.noteCrash(1, 0);
  returns.noteArrival(1, 0);
  expect(returns.isReady(1, 5_000)).toBe(true);
});

test('a promotion does not shorten the wait after a start, and lasts until the next start', () => {
  const returns = newReturns();
  returns.noteArrival(1, 0);
  returns.notePromotion(1, 100);
  expect([returns.isPromoted(1), returns.isReady(1, 4_999)]).toEqual([true, false]);
  returns.noteArrival(1, 9_000);
  expect(returns.isPromoted(1)).toBe(false);
});

test.each([
  [true, 60_000],
  [false, 300_000],
])('if regular balancing is %s, a broker stays ready for %i ms', (isBalancing, readyMs) => {
  const returns = newReturns(isBalancing);
  returns.notePromotion(1, 0);
  returns.beginSearch(readyMs);
  expect(returns.isReady(1, readyMs)).toBe(true);
  returns.beginSearch(readyMs + 1);
  expect(returns.isReady(1, readyMs + 1)).toBe(false);
});
