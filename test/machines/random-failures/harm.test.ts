import { expect, test } from 'vitest';
import type { LogEventName } from '../../../src/base/log-events.ts';
import { harmDone } from './harm.ts';

const [EARLIER, NOW, LATER] = ['2026-01-01T00:00:01.000Z', '2026-01-01T00:00:02.000Z', '2026-01-01T00:00:03.000Z'];

test.each<[event: LogEventName, stage: string | null, firstPause: string | null, isHarm: boolean]>([
  ['broker-sick', 'SIDELINED', null, true],
  ['broker-sick', 'SIDELINED', LATER, true],
  ['broker-sick', 'SIDELINED', EARLIER, false],
  ['broker-sick', 'REPORTED', null, false],
  ['broker-fenced', null, null, true],
  ['broker-fenced', null, EARLIER, false],
  ['kafka-broker-ended', null, EARLIER, true],
  ['kafka-broker-started', null, EARLIER, true],
  ['leaders-moved', null, null, false],
])('decides whether %s (stage %s, first pause %s) is harm', (event, stage, firstPause, isHarm) => {
  const events = [{ event, time: NOW, nodeId: 1, stage } as const];
  expect(harmDone(events, firstPause)).toHaveLength(isHarm ? 1 : 0);
});
