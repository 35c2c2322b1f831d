import { expect, test } from 'vitest';
import type { Uuid } from '../../../../src/base/uuid.ts';
import { findKept } from '../../../../src/controller/operations/kept/find-kept.ts';
import { listKeptTopics, purgeTopic } from '../../../../src/controller/operations/kept/kept-commands.ts';
import type { PurgeTopicCommand } from '../../../../src/schema/commands/kept-topics.ts';
import { copyOf, deletedTopic, KeptTerm, stagedAs } from './kept-term.ts';

const FIRST = deletedTopic('first', { name: 'orders', deletedOffset: 1 });
const SECOND = deletedTopic('second', { name: 'orders', deletedOffset: 2 });

function purge(term: KeptTerm, fields: Partial<PurgeTopicCommand> = {}): unknown {
  return term.perform(
    purgeTopic(term.decision, { kind: 'PurgeTopic', name: 'orders', topicId: null, validateOnly: false, ...fields }),
  );
}

function find(term: KeptTerm, topicId: Uuid | null = null, newName = 'orders'): unknown {
  return findKept(term.decision, { name: 'orders', topicId, newName });
}

test('lists the topics that have files, and says whether a node is about to report more', () => {
  const term = new KeptTerm();
  const list = () => term.perform(listKeptTopics(term.decision));
  expect(list()).toMatchObject({ isComplete: false });
  term.reportFromAll(copyOf(FIRST), copyOf(SECOND, { partitions: [] }));
  expect(list()).toMatchObject({ isComplete: true, topics: [{ topicId: FIRST.topicId }] });
  term.reportCopy(2, SECOND, { state: 'KEEPING' });
  expect(list()).toMatchObject({
    isComplete: false,
    topics: [{ topicId: SECOND.topicId }, { topicId: FIRST.topicId }],
  });
});

test('purges nothing before all running nodes have reported', () => {
  const term = new KeptTerm();
  term.reportCopy(1, FIRST);
  expect(purge(term)).toMatchObject({ topics: [], remainingBrokerIds: [2, 3] });
  expect(term.report(1).purge).toEqual([]);
});

test('repeats the name and the id of a topic that is not kept', () => {
  const term = new KeptTerm();
  term.reportFromAll(copyOf(FIRST));
  expect(purge(term, { name: 'other' })).toMatchObject({
    message: expect.stringContaining("no deleted topic 'other' is kept"),
  });
  const message = expect.stringContaining(`'orders' with the id ${SECOND.topicId} is kept`);
  expect(purge(term, { topicId: SECOND.topicId })).toMatchObject({ code: 'UNKNOWN_TOPIC_OR_PARTITION', message });
});

test('a dry run purges nothing, and waits for no earlier purge', () => {
  const term = new KeptTerm();
  term.reportFromAll(copyOf(FIRST, { state: 'PURGED', isRemoving: true, removalError: 'EPERM' }), copyOf(SECOND));
  expect(purge(term, { validateOnly: true })).toMatchObject({
    topics: [{ topicId: SECOND.topicId }],
    remainingBrokerIds: [],
  });
  expect(term.report(1).purge).toEqual([]);
});

test('a purge waits for each node that may have files of any topic with the name', () => {
  const term = new KeptTerm([1, 2, 3, 4]);
  term.reportFromAll(copyOf(FIRST, { state: 'NO_SPACE' }));
  term.reportCopy(1, SECOND, { state: 'KEPT' });
  term.reportCopy(2, SECOND, { state: 'KEEPING' });
  term.reportCopy(3, SECOND, { state: 'NO_SPACE' });
  expect(purge(term)).toMatchObject({ remainingBrokerIds: [1, 2, 4] });
});

test('a purge by id ends the restore of that topic, and leaves its namesake alone', () => {
  const term = new KeptTerm();
  term.reportFromAll(copyOf(FIRST), copyOf(SECOND));
  for (const { topicId } of [FIRST, SECOND]) term.context.restores.ask(topicId, term.nowMs);
  purge(term, { topicId: FIRST.topicId });
  expect(term.report(1)).toMatchObject({ purge: [FIRST.topicId], inspect: [{ topicId: SECOND.topicId }] });
});

test.each([
  ['has files', {}],
  ['is about to have files', { state: 'KEEPING', partitions: [] }],
] as const)('demands an id if a second topic with the name %s', (_, fields) => {
  const term = new KeptTerm();
  term.reportFromAll(copyOf(FIRST), copyOf(SECOND, fields));
  const message = expect.stringMatching(`--topic-id.*${SECOND.topicId}.*${FIRST.topicId}`);
  expect(find(term)).toMatchObject({ code: 'INVALID_REQUEST', message });
  expect(find(term, SECOND.topicId)).toMatchObject({ topic: SECOND });
});

test('says which of two topics was restored before, and gives no size before the nodes have reported it', () => {
  const term = new KeptTerm();
  // The restored topic has been deleted again.
  term.reportFromAll(copyOf(FIRST, stagedAs('orders')), copyOf(SECOND, { state: 'KEEPING', partitions: [], bytes: 0 }));
  const choices = `${SECOND.topicId} \\(.*Z, size not known yet\\), ${FIRST.topicId} \\(.*Z, 300 B, restored before\\)$`;
  expect(find(term)).toMatchObject({ message: expect.stringMatching(choices) });
});

test('chooses a topic without files only to finish its restore', () => {
  const term = new KeptTerm();
  term.create('copy');
  term.reportFromAll(copyOf(FIRST, { ...stagedAs('copy'), partitions: [] }), copyOf(SECOND));
  expect(find(term, null, 'copy')).toMatchObject({ topic: FIRST });
  expect(find(term)).toMatchObject({ topic: SECOND });
});
