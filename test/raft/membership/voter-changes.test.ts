/** Adding and removing voters, and transferring leadership. */
import { expect, test } from 'vitest';
import type { SelfKey } from '../../../src/raft/options.ts';
import { endpointsOf } from '../cluster.ts';
import { fetchOf, keyFor, readOffsetOf } from '../peer-messages.ts';
import { elected, leading, outcomeOf, type Replica } from '../replica.ts';

function add(node: Replica, key: SelfKey, kraftVersion = { min: 0, max: 1 }): string {
  const voter = { ...key, endpoints: endpointsOf(key.id), kraftVersion };
  return outcomeOf(node.raft.changeVoters({ kind: 'add', voter }, false, node.nowMs));
}

function remove(node: Replica, key: SelfKey): string {
  return outcomeOf(node.raft.changeVoters({ kind: 'remove', ...key }, false, node.nowMs));
}

function stopping(): Replica {
  return leading().write().step({ kind: 'shutdown' });
}

function handingOver(): Replica {
  const node = leading().write();
  node.raft.transferLeadership(2, false, 0);
  return node;
}

test.each([
  ['while it stops', stopping, /^SHUTTING_DOWN/],
  ['while it hands over', handingOver, /^NOT_CONTROLLER/],
  ['in a static quorum', () => leading({ kraftVersion: 0 }), /^UNSUPPORTED_VERSION/],
  ['before its first commit', () => elected(), /^REQUEST_TIMED_OUT.*does not know yet/],
])('changes no voter %s', (_name, start, outcome) => {
  expect(remove(start(), keyFor(3))).toMatch(outcome);
});

test('does not mistake another directory for the voter with that id', () => {
  expect(add(leading(), keyFor(3, 9))).toMatch(/^DUPLICATE_VOTER.*remove that voter first/);
  expect(remove(leading(), keyFor(3, 9))).toMatch(/^VOTER_NOT_FOUND/);
});

test.each([
  [1, 1, /^appended/],
  [0, 0, /quorum is at 1/],
  [2, 3, /quorum is at 1/],
  [-1, 1, /is invalid/],
  [0, 2 ** 20, /is invalid/],
])('checks a new voter that supports kraft.version %i to %i', (min, max, outcome) => {
  expect(add(leading().receive(fetchOf(4, 6)), keyFor(4), { min, max })).toMatch(outcome);
});

test('adds a replica only if it had the whole log within the last 600 ms', () => {
  const laggingFor = (ms: number) => leading().receive(fetchOf(4, 6)).write().runTo(ms, fetchOf(2, 7), fetchOf(4, 6));
  expect(add(leading().receive(fetchOf(4, 4)), keyFor(4))).toContain('is 2 records behind');
  expect(add(laggingFor(600), keyFor(4))).toBe('appended');
  expect(add(laggingFor(601), keyFor(4))).toContain('is 1 record');
});

test('puts an added voter in the order of ids, and forgets that it was removed', () => {
  const node = leading({ voters: [1, 3], removed: [keyFor(2), keyFor(4)] }).receive(fetchOf(2, 6));
  add(node, keyFor(2));
  expect(node.status).toMatchObject({ voters: [{ id: 1 }, { id: 2 }, { id: 3 }], removedVoters: [keyFor(4)] });
});

test('remembers each removed replica once, the newest last', () => {
  const others = [keyFor(3, 9), keyFor(4, 3)];
  const node = leading({ removed: [keyFor(3), ...others] });
  remove(node, keyFor(3));
  expect(node.status.removedVoters).toEqual([...others, keyFor(3)]);
});

test('sends a read offset as soon as a removal has made its confirmation unnecessary', () => {
  const node = leading({ voters: [1, 2] }).receive(readOffsetOf(4));
  remove(node, keyFor(2));
  expect(node.responseTo()).toMatchObject({ readOffset: 6 });
});

test.each([
  ['keeps its vote while the leader is new', 6, 600, 3],
  ['keeps its vote while the new disk is behind', 4, 601, 3],
  ['loses its vote to a new disk that has caught up', 6, 601, 2],
])('a silent voter %s', (_name, end, untilMs, voters) => {
  const newDisk = fetchOf(3, end, { replica: keyFor(3, 9), joins: true });
  expect(elected().flush().receive(newDisk).runTo(untilMs, fetchOf(2, 6), newDisk).status.voters).toHaveLength(voters);
});

test.each([
  ['while it stops', stopping, /^SHUTTING_DOWN/],
  ['as the only voter', () => leading({ voters: [1] }), /^INVALID_REQUEST/],
  ['if no voter has caught up', () => elected().receive(fetchOf(2, 4)), /^INELIGIBLE_REPLICA/],
])('does not transfer leadership %s', (_name, start, outcome) => {
  expect(outcomeOf(start().raft.transferLeadership(null, false, 0))).toMatch(outcome);
});
