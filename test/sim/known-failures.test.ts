import { expect, test } from 'vitest';
import { isKnownFailure } from './known-failures.ts';

test('a seed is a known failure only if every invariant that it breaks is known in its profile', () => {
  expect(isKnownFailure('zones', [{ oracle: 'D3' }, { oracle: 'Z1' }])).toBe(true);
  expect(isKnownFailure('zones', [{ oracle: 'D3' }, { oracle: 'Z4' }])).toBe(false);
  expect(isKnownFailure('sickness', [{ oracle: 'D3' }])).toBe(false);
  expect(isKnownFailure('zones', [])).toBe(false);
});
