import { expect, test } from 'vitest';
import { conflictOf, type Failure } from '../failure.ts';
import { votersOf } from '../node-properties.ts';
import { parseOptions } from './options.ts';
import { nodesOf, scheduleOf } from './schedule.ts';

const LAYOUT = 'six-brokers';
const ACTIVE = 8;

test('a pair is the same alone and in a range, and all pairs share a cluster', () => {
  const [series, ...others] = scheduleOf(parseOptions(['--pairs', '1-40']));
  const [alone] = scheduleOf(parseOptions(['--pairs', '7']))[0]?.episodes ?? [];
  expect(others).toEqual([]);
  expect(series?.episodes).toHaveLength(40);
  expect(JSON.stringify(series?.episodes.find(({ name }) => name === 'pair-7'))).toBe(JSON.stringify(alone));
});

test('no hidden fault keeps its failure from beginning, or hits the active controller', () => {
  const episodes = scheduleOf(parseOptions(['--pairs', '1-300'])).flatMap((series) => series.episodes);
  for (const episode of episodes) {
    const nodes = nodesOf(episode, votersOf(LAYOUT), ACTIVE, true);
    const target = { controllers: 'quorate', layout: LAYOUT, ...nodes } as const;
    const hidden: readonly Failure[] = episode.hiddenFault?.failures?.(target) ?? [];
    const stopped = hidden.flatMap(({ kind, node }) => (kind === 'stopped-node' ? node : []));
    expect(stopped, episode.title).not.toContain(target.node);
    expect(
      hidden.map(({ node }) => node),
      episode.title,
    ).not.toContain(ACTIVE);
    for (const failure of episode.failures?.(target) ?? []) expect(conflictOf(failure, hidden)).toBeNull();
  }
});

test.each([
  [['--pairs', '5-2'], /a number or a range/],
  [['--pairs', 'all'], /a number or a range/],
  [['--pairs', '1', 'crash'], /no cases/],
  [['--pairs', '1', '--layout', 'combined'], /controllers in racks/],
])('refuses %j', (args, message) => {
  expect(() => parseOptions(args)).toThrow(message);
});
