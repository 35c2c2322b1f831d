import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { SeededRandom } from '../../src/base/random.ts';
import { BrokerLifecycle } from '../../src/client/core/broker-lifecycle.ts';
import { type BrokerCoreOptions, resolveBrokerCoreOptions } from '../../src/client/core/broker-options.ts';
import { brokerCore, OPTIONS } from './fixtures.ts';

/** When the second heartbeat is due, if the first was answered at 0 ms. */
function heartbeatDueMs(options: Partial<BrokerCoreOptions>, reportedMs: number): number {
  const lifecycle = new BrokerLifecycle(resolveBrokerCoreOptions({ ...OPTIONS, ...options }), new SeededRandom(1));
  lifecycle.start(0);
  lifecycle.takeRequest(0);
  lifecycle.registered({ kind: 'RegisterBroker', brokerEpoch: 5, heartbeatIntervalMs: reportedMs }, 0, []);
  lifecycle.takeRequest(0);
  const response = { kind: 'BrokerHeartbeat', isCaughtUp: true, isFenced: true, shouldShutDown: false } as const;
  lifecycle.onHeartbeatReply(response, 0, []);
  return lifecycle.dueMs;
}

describe('the heartbeat interval', () => {
  test('is two seconds if the controller names none', () => {
    expect(heartbeatDueMs({}, 0)).toBe(2000);
  });

  test('is the one that the controller names', () => {
    expect(heartbeatDueMs({}, 300)).toBe(300);
  });

  test("is the broker's own option if that is set", () => {
    expect(heartbeatDueMs({ heartbeatIntervalMs: 700 }, 300)).toBe(700);
    expect(heartbeatDueMs({ heartbeatIntervalMs: 700 }, 0)).toBe(700);
  });

  test('must not be 0', () => {
    expect(() => heartbeatDueMs({ heartbeatIntervalMs: 0 }, 300)).toThrow("'heartbeatIntervalMs' must be");
  });
});

test('a tick at a fractional deadline does what is due, and schedules a later tick', async () => {
  await fc.assert(
    fc.property(fc.double({ min: 0, max: 1e9, noNaN: true }), (startMs) => {
      const core = brokerCore();
      let nowMs = startMs;
      core.step({ kind: 'start' }, nowMs);
      for (let i = 0; i < 12; i++) {
        nowMs = core.nextDeadlineMs;
        core.step({ kind: 'tick' }, nowMs);
        expect(core.nextDeadlineMs).toBeGreaterThan(nowMs);
      }
    }),
    { numRuns: 1_000 },
  );
});
