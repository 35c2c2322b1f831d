/** The single steps of RestoreTopic, and what may happen between them. */
import { expect, test } from 'vitest';
import { must } from '../../../../src/base/assert.ts';
import { restoreTopic } from '../../../../src/controller/operations/kept/restore-topic.ts';
import { release, reservations, reserve } from '../../../../src/controller/topics/reserved-names.ts';
import type { RestoreTopicCommand } from '../../../../src/schema/commands/kept-topics.ts';
import type { KeptTaskResult } from '../../../../src/schema/commands/reports/kept-reports.ts';
import { keptLog } from '../../../fixtures/kept-node.ts';
import { named } from '../../requests.ts';
import { restoreCommand } from './kept-cluster.ts';
import { copyOf, deletedTopic, KeptTerm, ON_ALL, SILENT_MS, stagedAs } from './kept-term.ts';

const ORDERS = deletedTopic('orders', { partitions: [ON_ALL, ON_ALL] });
const DISKS = [named('first disk'), named('second disk')];
const NEW_PLAN = { waitsFor: 'a new plan, because the cluster has changed' };
const ALL = [1, 2, 3];

type Change = (term: KeptTerm) => unknown;

function step(term: KeptTerm, fields: Partial<RestoreTopicCommand> = {}): unknown {
  return term.perform(restoreTopic(term.decision, { ...restoreCommand('my.copy'), ...fields }));
}

/** These nodes fetch their tasks, and report the results. */
function work(term: KeptTerm, brokerIds: readonly number[], fields: Partial<KeptTaskResult> = {}): void {
  for (const brokerId of brokerIds) {
    const { inspect, stage } = term.report(brokerId);
    const { logDirs } = term.broker(brokerId);
    const logs = [0, 1].map((partition) =>
      keptLog({ partition, directoryId: must(logDirs[partition % logDirs.length], 'it has a disk') }),
    );
    const result = { error: null, logs: inspect.length > 0 ? logs : [], coordinators: null, staged: [], ...fields };
    term.report(brokerId, { results: [...inspect, ...stage].map(({ taskId }) => ({ taskId, ...result })) });
  }
}

function inspecting(): KeptTerm {
  const term = new KeptTerm([2, 3]);
  term.register(1, DISKS);
  term.reportFromAll(copyOf(ORDERS));
  step(term);
  return term;
}

function staging(): KeptTerm {
  const term = inspecting();
  work(term, ALL);
  step(term);
  return term;
}

function silenceFirstNode(term: KeptTerm): void {
  term.nowMs += SILENT_MS;
  for (const brokerId of [2, 3]) term.report(brokerId);
}

function loseReservation(term: KeptTerm): void {
  term.write(...reservations(term.state).map(({ newTopicId }) => release(newTopicId)));
}

test('says at each step which nodes it waits for, and repeats no order that is done', () => {
  const term = new KeptTerm();
  term.report(1);
  expect(step(term)).toMatchObject({ topic: null, waitsFor: 'nodes 2, 3 to report' });
  term.reportCopy(2, ORDERS);
  term.reportCopy(3, ORDERS, { state: 'KEEPING' });
  expect(step(term)).toMatchObject({ waitsFor: 'nodes 1, 3 to keep the files' });
  term.reportFromAll(copyOf(ORDERS));
  for (const task of ['to read the files', 'to put the files in place']) {
    expect(step(term)).toMatchObject({ waitsFor: `nodes 1, 2, 3 ${task}` });
    work(term, [1, 2]);
    expect(term.report(1)).toMatchObject({ inspect: [], stage: [] });
    expect(step(term)).toMatchObject({ waitsFor: `node 3 ${task}` });
    work(term, [3]);
  }
  expect(step(term)).toMatchObject({ stage: 'CREATED' });
  expect(reservations(term.state)).toEqual([]);
});

test.each<[string, Change]>([
  ['a broker is fenced', (term) => term.fence(1)],
  ['a broker has started again', (term) => term.register(1, DISKS)],
  ['a node is silent', silenceFirstNode],
  ['one of two disks has failed', (term) => term.change(1, { logDirs: DISKS.slice(1) })],
  ['a topic has got the name', (term) => term.create('my.copy')],
  ['a topic has got a colliding name', (term) => term.create('my_copy')],
  ['the name is not reserved', loseReservation],
])('creates no topic from the staged folders if %s', (_, change) => {
  const term = staging();
  work(term, ALL);
  change(term);
  expect(step(term)).toMatchObject(NEW_PLAN);
});

test("prefers another broker's log to a copy whose original is on a failed disk", () => {
  const term = inspecting();
  const [failed, working] = DISKS.map((directoryId) => ({ directoryId }));
  const tiered = { partition: 0, firstOffset: 4 };
  term.change(1, { logDirs: DISKS.slice(1) });
  work(term, [1], { logs: [keptLog({ ...tiered, ...failed }), keptLog({ partition: 0, endOffset: 0, ...working })] });
  work(term, [2], { logs: [keptLog({ ...tiered, directoryId: named('disk of 2') })] });
  work(term, [3], { logs: [] });
  expect(step(term)).toMatchObject({ gapCodes: expect.arrayContaining(['no-early-segments:0']) });
});

test('lets no node stage folders for a name that is not reserved', () => {
  const term = staging();
  loseReservation(term);
  expect(term.report(1).stage).toEqual([]);
});

test('uses the folders of a node that has begun a new session after it had finished', () => {
  const term = staging();
  work(term, ALL);
  term.beginSession(1);
  term.reportCopy(1, ORDERS);
  expect(step(term)).toMatchObject({ stage: 'CREATED' });
});

test('does not finish a restore for a client that wants another name', () => {
  const term = staging();
  work(term, ALL);
  expect(step(term, { newName: 'other' })).toMatchObject({ waitsFor: 'another restore of this topic' });
});

test('keeps a slow staging and its name for as long as its client asks', () => {
  const term = staging();
  for (let turn = 0; turn < 3; turn++) {
    term.nowMs += 15_000;
    term.reportFromAll();
    expect(term.context.restores.tick(term.now)).toBeNull();
    step(term);
  }
  work(term, ALL);
  expect(step(term)).toMatchObject({ stage: 'CREATED' });
});

test('plans again without a node that could not stage its folders', () => {
  const term = staging();
  work(term, [1], { error: 'ENOSPC' });
  expect(step(term)).toMatchObject(NEW_PLAN);
  expect(step(term, { newName: 'other' })).toMatchObject({
    gaps: [expect.stringContaining('(broker 1 has failed: ENOSPC)')],
  });
});

test.each<[string, Change]>([
  ['folders on one node', (term) => term.reportCopy(2, ORDERS, stagedAs('other', true))],
  ['the name reserved', (term) => term.write(reserve({ newTopicId: named('other'), name: 'my.copy', brokerIds: [1] }))],
])('waits while an earlier restore still has %s', (_, change) => {
  const term = inspecting();
  work(term, ALL);
  change(term);
  expect(step(term)).toMatchObject({ waitsFor: 'the nodes to clear up after an earlier restore' });
});

test.each<[string, Change]>([
  ['has left the cluster', (term) => term.unregister(1)],
  ['is down', (term) => term.fence(1)],
  ['has no node that reports kept files', silenceFirstNode],
  ['needed the disk space', (term) => term.reportCopy(1, ORDERS, { state: 'NO_SPACE', partitions: [] })],
  ['has failed: EIO', (term) => work(term, [1], { error: 'EIO', logs: [] })],
  ['has damaged files', (term) => work(term, [1], { logs: [keptLog(), keptLog({ partition: 1, isDamaged: true })] })],
])("explains that the leader's files are missing because its broker %s", (why, change) => {
  const term = inspecting();
  work(term, [2, 3]);
  change(term);
  expect(step(term)).toMatchObject({ stage: 'PLANNED', gaps: [expect.stringContaining(`(broker 1 ${why})`)] });
});

test('fails if no node has files, and lets the nodes look again for the next command', () => {
  const term = inspecting();
  term.reportCopy(1, ORDERS, { ...stagedAs('checked and deleted'), partitions: [] });
  term.reportCopy(2, ORDERS, { ...stagedAs('never created', true), partitions: [] });
  work(term, ALL, { logs: [] });
  const message = expect.stringMatching(
    /\(broker 1 has given its files[^;]+\)\. If a node with a replica is down, start it/,
  );
  expect(step(term)).toMatchObject({ code: 'UNKNOWN_TOPIC_OR_PARTITION', message });
  expect(step(term)).toMatchObject({ waitsFor: 'nodes 1, 2, 3 to read the files' });
});

test('treats a restored topic as unchecked while one node still shares files with it', () => {
  const term = inspecting();
  term.create('my.copy');
  term.reportFromAll(copyOf(ORDERS, { ...stagedAs('my.copy'), partitions: [] }));
  term.reportCopy(2, ORDERS, stagedAs('my.copy'));
  work(term, ALL);
  expect(step(term)).toMatchObject({ stage: 'EXISTS', unchecked: { topicId: named('my.copy') } });
  expect(step(term, { newName: 'other' })).toMatchObject({
    message: expect.stringContaining('first delete the topic my.copy'),
  });
});

test('lets the nodes give up their files after a check, but not for a dry run or a topic that does not exist', () => {
  const term = inspecting();
  const checkedTopicId = named('my.copy');
  term.reportCopy(1, ORDERS, stagedAs('my.copy'));
  expect(step(term, { checkedTopicId })).toMatchObject({ code: 'UNKNOWN_TOPIC_ID' });
  term.create('my.copy');
  step(term, { checkedTopicId, validateOnly: true });
  expect(term.report(1).release).toEqual([]);
  expect(step(term, { checkedTopicId })).toMatchObject({ waitsFor: 'node 1 to give up the kept files' });
  term.reportCopy(1, ORDERS, { ...stagedAs('my.copy'), partitions: [] });
  expect(step(term, { checkedTopicId })).toMatchObject({ stage: 'EXISTS' });
});
