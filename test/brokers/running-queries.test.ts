import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { RunningQueries } from '../../src/brokers/running-queries.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('rejects a query beyond the limit, and takes further ones when the others have timed out', async () => {
  const running = new RunningQueries();
  const codes = Array.from({ length: 21 }, () =>
    running.run(() => new Promise(() => {})).catch(({ code }: { readonly code: string }) => code),
  );
  vi.advanceTimersByTime(8_001);
  expect(await Promise.all(codes)).toEqual([...Array<string>(20).fill('REQUEST_TIMED_OUT'), 'OVERLOADED']);
  expect(await running.run(async () => 'done')).toBe('done');
  expect(vi.getTimerCount()).toBe(0);
});
