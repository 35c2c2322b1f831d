import { expect, test } from 'vitest';
import { generate } from './generate/generate.ts';
import { formatToken, parseToken, scenarioOf } from './token.ts';

test.each([
  ['without a path', { commit: '0123abc', profile: 'lite', seed: 42, path: '' }],
  ['with a path', { commit: 'unknown', profile: 'swarm', seed: 0, path: '0:3:17' }],
] as const)('a token %s round-trips', (_, token) => {
  expect(parseToken(formatToken(token))).toEqual(token);
});

test.each(['sim:v2:abc:lite:1', 'sim:v1:abc:huge:1', 'sim:v1:abc:lite:x', '17'])(
  'does not parse %s as a token',
  (text) => {
    expect(parseToken(text)).toBeNull();
  },
);

test('a token gives the generated scenario, or a smaller one if it has a shrink path', () => {
  const token = { commit: 'here', profile: 'lite', seed: 9, path: '' } as const;
  expect(scenarioOf(token)).toEqual(generate('lite', 9));
  const smaller = scenarioOf({ ...token, path: '0:0' });
  expect(smaller.config.activeMs).toBeLessThan(generate('lite', 9).config.activeMs);
  expect(() => scenarioOf({ ...token, path: '0:99999' })).toThrow(/leads nowhere/);
});
