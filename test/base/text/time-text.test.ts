import { expect, it } from 'vitest';
import { timeText } from '../../../src/base/text/time-text.ts';

it('formats a timestamp as ISO 8601, and an invalid one as a plain number', () => {
  expect(timeText(Date.UTC(2026, 0, 2, 3, 4, 5))).toBe('2026-01-02T03:04:05.000Z');
  expect(timeText(Number.MAX_SAFE_INTEGER)).toBe('9007199254740991 ms');
});
