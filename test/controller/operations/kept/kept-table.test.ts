import { expect, test } from 'vitest';
import { named } from '../../requests.ts';
import { copyOf, deletedTopic, KEEP_MS, KeptTerm, ON_ALL, SILENT_MS, stagedAs } from './kept-term.ts';

const ORDERS = deletedTopic('orders', { deletedOffset: 50 });
const OTHER = deletedTopic('other', { deletedOffset: 60 });
const NO_ORDERS = { keep: [], purge: [], forget: [], release: [] };
const PURGED = { state: 'PURGED', partitions: [] } as const;

function keptNames(term: KeptTerm): readonly string[] {
  return term.kept.entries(term.now).map(({ topic }) => topic.name);
}

test.each([
  [9, 100],
  [10, 100],
  [11, 200],
])('after report 10 of a node and then its report %i, the node keeps %i bytes', (sequence, bytes) => {
  const term = new KeptTerm();
  term.report(1, { sequence: 10, copies: [copyOf(ORDERS, { bytes: 100 })] });
  term.report(1, { sequence, copies: [copyOf(ORDERS, { bytes: 200 })] });
  expect(term.kept.bytesByBroker().get(1)).toBe(bytes);
});

test('gives no orders in reply to a partial report, or to one that was overtaken', () => {
  const term = new KeptTerm();
  term.reportCopy(2, ORDERS);
  expect(term.report(1, { isComplete: false })).toMatchObject(NO_ORDERS);
  expect(term.report(1).keep).toEqual([ORDERS]);
  expect(term.report(1, { sequence: 0 })).toMatchObject(NO_ORDERS);
});

/** What leads to each kind of order for node 1, and the topic that the order is about. */
const CAUSES = {
  keep: (term: KeptTerm) => term.createAndDelete('keep'),
  purge: (term: KeptTerm) => term.kept.purge(term.entryOf(deletedTopic('purge'))),
  forget: (term: KeptTerm) => {
    term.nowMs += 1_000;
  },
  release: (term: KeptTerm) => term.kept.noteChecked(term.entryOf(ORDERS), named('release'), term.nowMs),
};

test.each<[(keyof typeof CAUSES)[]]>([
  [['keep']],
  [['purge']],
  [['forget']],
  [['release']],
  [['keep', 'purge']],
  [['purge', 'forget']],
  [['forget', 'release']],
])('gives an idle node the orders %j, and repeats them until a report shows their effect', (kinds) => {
  const term = new KeptTerm();
  term.create('release');
  const expiring = copyOf(deletedTopic('forget'), { ageMs: KEEP_MS - 1_000 });
  const copies = [copyOf(deletedTopic('purge')), expiring, copyOf(ORDERS, stagedAs('release'))];
  expect(term.report(1, { copies })).toMatchObject(NO_ORDERS);
  for (const kind of kinds) CAUSES[kind](term);
  const expected = { ...NO_ORDERS, ...Object.fromEntries(kinds.map((kind) => [kind, [named(kind)]])) };
  for (const orders of [term.report(1), term.report(1)])
    expect({ ...orders, keep: orders.keep.map(({ topicId }) => topicId) }).toMatchObject(expected);
  const done = [
    copyOf(deletedTopic('keep')),
    copyOf(deletedTopic('purge'), PURGED),
    copyOf(ORDERS, { ...stagedAs('release'), partitions: [] }),
  ];
  const forgotten = kinds.includes('forget') ? [named('forget')] : [];
  expect(term.report(1, { copies: done, forgotten })).toMatchObject(NO_ORDERS);
});

test('passes a topic on to an idle node, and again if that node forgets it too early', () => {
  const term = new KeptTerm();
  term.report(1);
  term.reportCopy(2, ORDERS);
  expect(term.report(1).keep).toEqual([ORDERS]);
  expect(term.reportCopy(1, ORDERS).keep).toEqual([]);
  expect(term.report(1, { forgotten: [ORDERS.topicId] }).keep).toEqual([ORDERS]);
});

test('lets a node give up its files only for the topic that was checked', () => {
  const term = new KeptTerm();
  term.reportCopy(1, ORDERS, stagedAs('copy'));
  term.reportCopy(2, ORDERS, stagedAs('earlier copy'));
  term.reportCopy(3, ORDERS);
  expect(term.kept.noteChecked(term.entryOf(ORDERS), named('copy'), term.nowMs)).toEqual([1]);
  expect([1, 2, 3].map((id) => term.report(id).release)).toEqual([[named('copy')], [], []]);
});

test('asks no node to keep a topic whose deletion was rolled back, and takes the facts of its next deletion', () => {
  const term = new KeptTerm();
  term.create('orders');
  term.context.deletions.note(ORDERS.topicId, 7, term.now);
  expect(term.report(1).keep).toEqual([]);
  const deletedOffset = term.endOffset;
  term.write({ kind: 'RemoveTopic', topicId: ORDERS.topicId });
  expect(term.report(1).keep).toMatchObject([{ deletedOffset }]);
});

test('forgets neither the copies nor the purge of a topic when it applies a deletion that it knows of', () => {
  const term = new KeptTerm();
  term.reportCopy(1, ORDERS);
  term.reportCopy(2, OTHER, PURGED);
  term.beginSession(2);
  for (const name of ['orders', 'other']) term.createAndDelete(name);
  expect([...term.entryOf(ORDERS).copies.keys()]).toEqual([1]);
  expect(term.entryOf(OTHER).isPurged).toBe(true);
});

test('has a topic from its deletion until the moment when its time runs out', () => {
  const term = new KeptTerm();
  term.createAndDelete('orders');
  expect(keptNames(term)).toEqual(['orders']);
  term.nowMs += KEEP_MS - 1;
  expect(keptNames(term)).toEqual(['orders']);
  term.nowMs += 1;
  expect(keptNames(term)).toEqual([]);
});

test('drops an expired topic once the running nodes have forgotten it, except for those of release 0.6.0', () => {
  const term = new KeptTerm();
  const { ageMs: _, ...withoutAge } = copyOf(ORDERS);
  term.reportCopy(1, ORDERS, { ageMs: KEEP_MS });
  term.reportCopy(2, ORDERS);
  term.report(3, { copies: [withoutAge] });
  term.fence(2);
  term.nowMs += 1_000;
  term.report(1, { forgotten: [ORDERS.topicId] });
  expect(term.kept.names()).toEqual(['orders']);
  term.nowMs += 1_000;
  term.report(1);
  expect(term.kept.names()).toEqual([]);
});

test('displaces just enough topics to keep no more than 200,000 partitions', () => {
  const term = new KeptTerm();
  const partitions = new Array(20_000).fill(ON_ALL);
  const names = [...'abcdefghijkl'];
  term.report(1, {
    copies: names.map((name, deletedOffset) => copyOf(deletedTopic(name, { partitions, deletedOffset }))),
  });
  term.nowMs += 1_000;
  expect(keptNames(term)).toEqual(names.slice(2));
});

test('promises to keep a topic only once a node has reported, and while a node with a replica does', () => {
  const term = new KeptTerm();
  term.create('orders', [{ replicas: [1] }]);
  const keptForMs = () => term.kept.keptForMs([...term.state.topics.all()], term.nowMs);
  expect(keptForMs()).toBe(0);
  term.report(1);
  expect(keptForMs()).toBe(KEEP_MS);
  term.nowMs += SILENT_MS;
  term.report(2);
  expect(keptForMs()).toBe(0);
});

test('waits for the complete report of a node, but not after six intervals of silence', () => {
  const term = new KeptTerm([3, 1, 2]);
  term.report(1);
  term.report(2, { isComplete: false });
  term.nowMs += SILENT_MS - 1;
  expect([1, 2, 3].map((id) => term.kept.standingOf(id, term.nowMs))).toEqual(['CURRENT', 'AWAITED', 'AWAITED']);
  expect(term.kept.brokersWith('SILENT', term.nowMs + 1)).toEqual([1, 2, 3]);
});

test('forgets what a node had staged when it begins a new session', () => {
  const term = new KeptTerm();
  expect(term.reportCopy(1, ORDERS, stagedAs('copy', true)).settle).toEqual([
    { newTopicId: named('copy'), isCreated: false },
  ]);
  term.beginSession(1);
  expect(term.report(1).settle).toEqual([]);
});

test('knows that a topic was created if it exists, if a node keeps it, or if it has just been deleted', () => {
  const term = new KeptTerm();
  term.create('existing');
  term.reportCopy(1, ORDERS);
  term.createAndDelete('deleted');
  const created = ['existing', 'orders', 'deleted'];
  expect([...created, 'unknown'].filter((name) => term.kept.wasCreated(named(name)))).toEqual(created);
});

test.each([
  [{ name: 'other', deletedOffset: 60 }, false],
  [{ name: 'orders', deletedOffset: 40 }, false],
  [{ name: 'orders', deletedOffset: 60 }, true],
])('after the deletion %j, it is %s that the name of orders was reused since offset 50', (fields, isReused) => {
  const term = new KeptTerm();
  term.reportFromAll(copyOf(ORDERS), copyOf({ ...OTHER, ...fields }));
  expect(term.kept.isNameReused(term.entryOf(ORDERS))).toBe(isReused);
});

test('takes a name for reused if a topic has it now, or if the order of two deletions is not known', () => {
  const term = new KeptTerm();
  const old = deletedTopic('old');
  term.reportFromAll(copyOf(ORDERS), copyOf(old), copyOf({ ...old, topicId: named('second') }));
  term.create('orders', [{}], named('new'));
  expect([ORDERS, old].map((topic) => term.kept.isNameReused(term.entryOf(topic)))).toEqual([true, true]);
});

test('describes a topic by the files of all nodes, and by the highest age that one has reported', () => {
  const term = new KeptTerm();
  const topic = deletedTopic('orders', { deletedMs: 5, partitions: [ON_ALL, ON_ALL, ON_ALL] });
  term.reportCopy(3, topic, { partitions: [0, 1], bytes: 30, ageMs: KEEP_MS - 700 });
  term.reportCopy(2, topic, { partitions: [], bytes: 0 });
  term.reportCopy(1, topic, { partitions: [1], bytes: 4 });
  expect(term.kept.describe(term.entryOf(topic), term.now)).toEqual({
    name: 'orders',
    topicId: topic.topicId,
    deletedMs: 5,
    expiresMs: term.now.wallMs + 700,
    partitions: 3,
    keptPartitions: 2,
    bytes: 34,
    brokerIds: [1, 3],
    isRestored: false,
  });
});

const SHARING = stagedAs('copy');
const OUT_OF_SPACE = { ...SHARING, state: 'NO_SPACE', partitions: [] } as const;

test.each([
  [1, 'both nodes have its files', SHARING, SHARING],
  [1, 'one node took no part', SHARING, {}],
  [1, 'one node needed the space', SHARING, OUT_OF_SPACE],
  [0, 'both nodes needed the space', OUT_OF_SPACE, OUT_OF_SPACE],
  [0, 'one node has given up the files after a check', SHARING, { ...SHARING, partitions: [] }],
  [0, 'the files are purged', SHARING, PURGED],
])('counts %i unchecked restores if %s', (count, _, first, second) => {
  const term = new KeptTerm();
  term.create('copy');
  term.reportCopy(1, ORDERS, first);
  term.reportCopy(2, ORDERS, second);
  const { isRestored, uncheckedAs } = term.kept.describe(term.entryOf(ORDERS), term.now);
  expect([isRestored, uncheckedAs]).toEqual([true, count === 1 ? 'copy' : undefined]);
  expect(term.kept.uncheckedRestores(term.now)).toBe(count);
});

test('health counts a kept topic with the files of all nodes, until they are gone', () => {
  const term = new KeptTerm();
  term.reportCopy(1, ORDERS, { bytes: 100 });
  term.reportCopy(2, ORDERS, { bytes: 50 });
  expect(term.kept.keptSizes(term.now)).toEqual([150]);
  for (const brokerId of [1, 2]) term.reportCopy(brokerId, ORDERS, OUT_OF_SPACE);
  expect(term.kept.keptSizes(term.now)).toEqual([]);
});
