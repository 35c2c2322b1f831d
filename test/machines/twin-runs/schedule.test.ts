import { expect, test } from 'vitest';
import { CONTROLLER_IDS, NODE_IDS } from '../addresses.ts';
import { CASES, ROLES } from './cases.ts';
import { parseOptions } from './options.ts';
import { type Episode, nodesOf, scheduleOf } from './schedule.ts';

function clustersOf(line: string): readonly (readonly Episode[])[] {
  return scheduleOf(parseOptions(line.split(' '))).map(({ episodes }) => episodes);
}

test('a seed decides the schedule, which has each case once', () => {
  const names = (seed: number): readonly string[] =>
    clustersOf(`--seed ${seed}`)
      .flat()
      .map(({ name }) => name);
  expect(names(1)).toEqual(names(1));
  expect(names(1)).not.toEqual(names(2));
  expect(names(2).toSorted()).toEqual(CASES.map(({ name }) => name).toSorted());
});

test('a case hits the same node when it is repeated alone', () => {
  for (const episode of clustersOf('--seed 7').flat())
    expect(clustersOf(`--seed 7 --cases ${episode.name}`)).toEqual([[episode]]);
});

test('cases share a cluster if they have the same settings', () => {
  const cases = '--cases pause-1,crash,busy-broker';
  expect(clustersOf(cases)).toHaveLength(2);
  expect(clustersOf(`${cases} --setting num.io.threads=1`)).toHaveLength(1);
  expect(clustersOf(`${cases} --fresh`)).toHaveLength(3);
});

test('a chosen length leaves a short pause as it is', () => {
  expect(clustersOf('pause-2 --seconds 45')).toMatchObject([[{ lengthMs: 2000 }]]);
  expect(clustersOf('hung-disk --seconds 45')).toMatchObject([[{ lengthMs: 45_000 }]]);
});

test('the failing controller has its role, and the peer is another broker beside no active controller', () => {
  for (const voters of [NODE_IDS, CONTROLLER_IDS])
    for (const active of voters)
      for (const role of ROLES)
        for (let choice = 0; choice < 6; choice++) {
          const { voter, node, peer } = nodesOf({ role, choice }, voters, active);
          expect(voter === active).toBe(role === 'active');
          expect(voter === node).toBe(voters === NODE_IDS);
          expect(NODE_IDS).toEqual(expect.arrayContaining([node, peer]));
          expect([node, active]).not.toContain(peer);
        }
});

test('a verdict gets two runs on Kafka, and bad options are rejected', () => {
  expect(parseOptions([]).runs).toEqual({ kafka: 2, quorate: 1 });
  expect(parseOptions(['--controllers', 'quorate', '--runs', '5']).runs).toEqual({ kafka: 0, quorate: 5 });
  expect(() => parseOptions(['--cases', 'pause-3'])).toThrow('--cases does not know "pause-3"');
  expect(() => parseOptions(['--layout', 'mixed'])).toThrow('--layout needs one of combined, separate');
});
