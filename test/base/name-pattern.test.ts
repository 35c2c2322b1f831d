import { expect, test } from 'vitest';
import { namePatternOf } from '../../src/base/settings/name-pattern.ts';

test.each([
  ['\\p{Lower}+', 'orders', 'Orders'],
  ['[\\p{Alpha}-]+\\.v\\p{Digit}', 'my-Orders.v2', 'orders.vx'],
  ['a|b', 'b', 'ab'],
])('%s matches the whole name %s, but not %s, as in Java', (pattern, matching, other) => {
  expect([matching, other].map((name) => namePatternOf(pattern)?.test(name))).toEqual([true, false]);
});

test.each(['\\Aorders\\z', '[a-z&&[^q]]+', '\\p{IsLatin}+', 'a)(b'])('refuses %s', (pattern) => {
  expect(namePatternOf(pattern)).toBeNull();
});
