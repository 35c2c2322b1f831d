import { expect, test } from 'vitest';
import { isRunning } from '../../../src/client/health/broker-life.ts';
import { brokerDescription } from '../../fixtures/descriptions.ts';

test.each([
  [true, 'its disk hangs'],
  [false, 'check whether it is starting'],
])("takes the controller's verdict %s, whatever the reason for the fencing says", (runsWhileFenced, fencedReason) => {
  const broker = brokerDescription({ fenced: true, msSinceLastContact: null, fencedReason, runsWhileFenced });
  expect(isRunning(broker)).toBe(runsWhileFenced);
});

test.each([
  ['it is starting after a crash, and has not registered yet', null, true],
  ['it has been starting since 2023-11-14T22:13:30.000Z, and is loading or recovering its logs', 60_000, true],
  ['its session expired; now it fetches the metadata, but sends no heartbeats', 60_000, true],
  ['it was shut down', 4_999, true],
  ['it was shut down', 5_000, false],
  ['it has sent no heartbeat since this controller became active', null, false],
])('understands "%s" after %s ms from a controller of release 0.3.0', (fencedReason, msSinceLastContact, runs) => {
  expect(isRunning(brokerDescription({ fenced: true, fencedReason, msSinceLastContact }))).toBe(runs);
});
