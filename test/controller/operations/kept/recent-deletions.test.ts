import { expect, test } from 'vitest';
import { KEEP_DELETED_TOPICS } from '../../../../src/base/settings/kept-topics.ts';
import { partitionsRecord } from '../../../fixtures/records.ts';
import { named } from '../../requests.ts';
import { KeptTerm } from './kept-term.ts';

function namesSince({ context }: KeptTerm, version = 0): readonly string[] {
  return context.deletions.since(version).map(({ topic }) => topic.name);
}

test('notes who could read a topic, and which replicas were complete or being added', () => {
  const term = new KeptTerm();
  term.addAcl('alice');
  term.createAndDelete('orders', [
    { isr: [1], elr: [3], leaderEpoch: 4 },
    { isr: [1, 2], addingReplicas: [3] },
  ]);
  const [deletion] = term.context.deletions.since(0);
  expect(deletion?.topic.readers?.allowed).toEqual(['User:alice at *']);
  expect(deletion?.topic.partitions).toEqual([
    { replicas: [1, 2, 3], inSync: [1, 3], leader: 1, leaderEpoch: 4 },
    { replicas: [1, 2, 3], inSync: [1, 2], leader: 1, leaderEpoch: 0, adding: [3] },
  ]);
});

test('does not count a replica as complete if its disk has failed', () => {
  const term = new KeptTerm();
  const directories = ['disk of 1', 'failed disk', 'disk of 3'].map(named);
  term.createAndDelete('orders', [{ isr: [1], elr: [2, 3], directories }]);
  expect(term.context.deletions.since(0)[0]?.topic.partitions[0]?.inSync).toEqual([1, 3]);
});

test('notes nothing about an unknown topic, with a time of 0, or for native brokers', () => {
  const term = new KeptTerm();
  term.context.deletions.note(named('unknown'), 1, term.now);
  term.configure(KEEP_DELETED_TOPICS, '0');
  term.createAndDelete('orders');
  const native = new KeptTerm([]);
  native.registerNative(1);
  native.createAndDelete('orders', [{ replicas: [1] }]);
  expect([namesSince(term), namesSince(native)]).toEqual([[], []]);
});

test('counts a deletion that was rolled back and repeated as the newest one', () => {
  const term = new KeptTerm();
  term.create('a');
  term.context.deletions.note(named('a'), 1, term.now);
  term.createAndDelete('b');
  const { version } = term.context.deletions;
  term.write({ kind: 'RemoveTopic', topicId: named('a') });
  expect([namesSince(term), namesSince(term, version)]).toEqual([['b', 'a'], ['a']]);
});

test.each([
  [599_999, ['a', 'b']],
  [600_000, ['b']],
])('with %i ms between two deletions, remembers %j', (gapMs, names) => {
  const term = new KeptTerm();
  term.createAndDelete('a');
  term.nowMs += gapMs;
  term.createAndDelete('b');
  expect(namesSince(term)).toEqual(names);
});

test('remembers no topic of more than 20,000 partitions', () => {
  const term = new KeptTerm([0]);
  const topicId = named('large');
  term.write({ kind: 'Topic', name: 'large', topicId }, partitionsRecord({ topicId, count: 20_000 }));
  term.context.deletions.note(topicId, term.endOffset, term.now);
  expect(namesSince(term)).toEqual(['large']);
  term.write(partitionsRecord({ topicId, firstPartition: 20_000, count: 1 }));
  term.context.deletions.note(topicId, term.endOffset, term.now);
  expect(namesSince(term)).toEqual([]);
});
