import { expect, test } from 'vitest';
import { Locations } from '../../../src/raft/membership/locations.ts';
import type { Endpoint } from '../../../src/raft/membership/voters.ts';
import { resolveRaftOptions } from '../../../src/raft/options.ts';
import { endpointsOf } from '../cluster.ts';
import { directoryOf } from '../one-raft.ts';

const place = (port: number): readonly Endpoint[] => [{ name: 'QUORATE', host: 'node2', port }];
const [LOGGED, CONFIGURED, SAID] = [place(1), place(2), place(3)];
const KNOWN = [LOGGED];

function locations(): Locations {
  const self = { id: 1, directoryId: directoryOf(1) };
  const bootstrapPeers = [{ id: 2, endpoints: CONFIGURED }];
  return new Locations(resolveRaftOptions({ clusterId: 'c', self, endpoints: endpointsOf(1), bootstrapPeers }));
}

/** Where questions go that are put one after the other, none of which is answered or fails: too little time for that. */
function askInVain(node: Locations, times: number, everyMs: number): (number | undefined)[] {
  return Array.from({ length: times }, (_, i) => node.ask(2, KNOWN, i * everyMs)[0]?.port);
}

test('locations: nobody answers: each place has its turn, again and again', () => {
  const node = locations();
  node.says(2, SAID);
  const asked = Array.from({ length: 7 }, () => {
    const at = node.ask(2, KNOWN, 0);
    node.failed(2, at, KNOWN);
    return at[0]?.port;
  });
  expect(asked).toEqual([1, 2, 3, 1, 2, 3, 1]);
});

test('locations: one place answers: it is kept until it falls silent', () => {
  const node = locations();
  node.failed(2, LOGGED, KNOWN);
  node.answered(2, CONFIGURED);
  expect(node.find(2, KNOWN)).toBe(CONFIGURED);
  node.failed(2, CONFIGURED, KNOWN);
  expect(node.find(2, KNOWN)).toBe(LOGGED);
});

test('locations: packets vanish, and each round ends before a question can fail: the next place has its turn', () => {
  expect(askInVain(locations(), 5, 250)).toEqual([1, 1, 2, 2, 1]);
});

test('locations: questions given up now and then say nothing', () => {
  expect(askInVain(locations(), 5, 10_000)).toEqual([1, 1, 1, 1, 1]);
});

test('locations: a late failure at a place that was left counts against that one alone', () => {
  const node = locations();
  node.failed(2, LOGGED, KNOWN);
  node.ask(2, KNOWN, 0);
  node.failed(2, LOGGED, KNOWN);
  expect(node.find(2, KNOWN)).toBe(CONFIGURED);
});

test('locations: a node that nobody knows is nowhere', () => {
  expect(locations().find(7, [])).toEqual([]);
});
