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

/** The addresses of consecutive requests that are all abandoned before they succeed or fail. */
function askUnsuccessfully(node: Locations, times: number, everyMs: number): (number | undefined)[] {
  return Array.from({ length: times }, (_, i) => node.ask(2, KNOWN, i * everyMs)[0]?.port);
}

test('tries each address of a node in turn while none responds', () => {
  const node = locations();
  node.reports(2, SAID);
  const asked = Array.from({ length: 7 }, () => {
    const at = node.ask(2, KNOWN, 0);
    node.failed(2, at, KNOWN);
    return at[0]?.port;
  });
  expect(asked).toEqual([1, 2, 3, 1, 2, 3, 1]);
});

test('keeps using an address until it stops responding', () => {
  const node = locations();
  node.failed(2, LOGGED, KNOWN);
  node.responded(2, CONFIGURED);
  expect(node.find(2, KNOWN)).toBe(CONFIGURED);
  node.failed(2, CONFIGURED, KNOWN);
  expect(node.find(2, KNOWN)).toBe(LOGGED);
});

test('moves to the next address when packets are lost and each round ends before its request fails', () => {
  expect(askUnsuccessfully(locations(), 5, 250)).toEqual([1, 1, 2, 2, 1]);
});

test('keeps the address when requests are abandoned only occasionally', () => {
  expect(askUnsuccessfully(locations(), 5, 10_000)).toEqual([1, 1, 1, 1, 1]);
});

test('a late failure counts only against the address that the request was sent to', () => {
  const node = locations();
  node.failed(2, LOGGED, KNOWN);
  node.ask(2, KNOWN, 0);
  node.failed(2, LOGGED, KNOWN);
  expect(node.find(2, KNOWN)).toBe(CONFIGURED);
});

test('has no address for an unknown node', () => {
  expect(locations().find(7, [])).toEqual([]);
});

test('adds up abandoned requests that are at most a fetch timeout and an election apart', () => {
  expect([299, 300, 700, 701].map((gapMs) => askUnsuccessfully(locations(), 2, gapMs)[1])).toEqual([1, 2, 2, 1]);
});

test('returns to an address that responds after all', () => {
  const node = locations();
  node.failed(2, LOGGED, KNOWN);
  node.responded(2, LOGGED);
  expect(node.find(2, KNOWN)).toBe(LOGGED);
});

test('ignores a reported address that nobody could connect to', () => {
  const node = locations();
  node.reports(7, SAID);
  node.reports(7, place(0));
  expect(node.find(7, [])).toBe(SAID);
});
