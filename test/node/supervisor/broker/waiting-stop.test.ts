import { expect, onTestFinished, test, vi } from 'vitest';
import type { Registration } from '../../../../src/node/supervisor/broker/broker-process-state.ts';
import { explainWaitingStop } from '../../../../src/node/supervisor/broker/waiting-stop.ts';

test('a stopping broker that loses its controllers says once how to end its wait', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  let registration: Registration = { kind: 'unregistered' };
  const log = vi.fn();
  const stopped = new Promise<void>((resolve) => setTimeout(resolve, 300_000));
  const explained = explainWaitingStop(stopped, { registration: () => registration, pid: () => 42 }, log);
  await vi.advanceTimersByTimeAsync(5_000);
  expect(log).not.toHaveBeenCalled();
  registration = { kind: 'unavailable', why: 'no active controller responds' };
  await vi.advanceTimersByTimeAsync(295_000);
  await explained;
  expect(log.mock.calls).toEqual([
    ['warn', 'kafka-broker-stop-waits', { todo: expect.stringContaining('kill -9 42') }],
  ]);
});
