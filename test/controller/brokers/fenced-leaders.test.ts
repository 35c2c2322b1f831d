/** Which partitions a departing broker leaves, and when. */
import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { fenceCrashed } from '../../../src/controller/brokers/broker-fencing.ts';
import { completeDeparture, resumeDepartures } from '../../../src/controller/brokers/departures.ts';
import { keptLeaderships, leadsUntilMs } from '../../../src/controller/brokers/fenced-leaders.ts';
import { leaveBusyTopics } from '../../../src/controller/brokers/leave-busy-topics.ts';
import { ELR_FEATURE } from '../../../src/metadata/features.ts';
import { named } from '../requests.ts';
import { BareTerm, SESSION_MS } from './bare-term.ts';

const NEVER = Number.POSITIVE_INFINITY;

function complete(term: BareTerm): void {
  term.perform(must(completeDeparture(term.decision), 'a departure is due'));
}

test.each<[string, (term: BareTerm) => unknown]>([
  ['has asked to be fenced', (term) => term.beat(1, { wantFence: true })],
  ['was shut down', (term) => term.beat(1, { wantShutDown: true })],
  ['is shutting down', (term) => term.change(1, { inControlledShutdown: true })],
  ['has lost all directories', (term) => term.beat(1, { offlineLogDirs: [named('disk of 1')] })],
  ['is unregistered', (term) => term.unregister(1)],
])('a Kafka broker leads until the end of its session, unless it %s', (_, resign) => {
  const term = new BareTerm();
  term.beat(1);
  expect(leadsUntilMs(term.context, term.broker(1))).toBe(term.nowMs + SESSION_MS);
  resign(term);
  expect(leadsUntilMs(term.context, term.state.brokers.get(1))).toBe(0);
});

test('a native broker keeps no leadership', () => {
  const term = new BareTerm([]);
  term.registerNative(1);
  term.beat(1);
  expect(leadsUntilMs(term.context, term.broker(1))).toBe(0);
});

test.each([
  ['may run', ['alone', 'sick-successor']],
  ['has ended', ['alone']],
])('a fenced broker whose process %s goes on leading %j', (process, kept) => {
  const term = new BareTerm();
  const replicas = { usual: [1, 2], alone: [1], 'sick-successor': [1, 3], followed: [3, 1] };
  for (const [name, each] of Object.entries(replicas)) term.create(name, [{ replicas: each }]);
  term.beat(1);
  if (process === 'has ended') term.endProcess(1);
  term.context.crashes.takeCrash(term.nowMs);
  const keeps = keptLeaderships(term.view({ showsSymptom: (brokerId) => brokerId === 3 }), 1);
  expect(
    [...term.state.topics.all()]
      .filter((topic) => keeps(topic.rowOf(0)))
      .map(({ name }) => name)
      .sort(),
  ).toEqual(kept);
});

test('checks a crashed leader without a successor each second, and takes its partition when its session ends', () => {
  const term = new BareTerm();
  const { departures } = term.context;
  term.create('t', [{ isr: [1] }]);
  term.beat(1);
  term.nowMs += SESSION_MS - 1_300;
  term.endProcess(1);
  term.perform(must(fenceCrashed(term.decision), 'the broker has crashed'));
  expect(departures.dueMs).toBe(term.nowMs + 1_000);
  term.nowMs += 1_000;
  expect([completeDeparture(term.decision), departures.dueMs]).toEqual([null, term.nowMs + 300]);
  term.nowMs += 300;
  complete(term);
  expect(term.partitionsOf('t')).toMatchObject([{ leader: -1, isr: [1] }]);
});

test('a broker that shuts down gives up even a partition without a successor at once', () => {
  const term = new BareTerm();
  term.create('t', [{ isr: [1] }]);
  term.beat(1, { wantShutDown: true });
  expect(term.partitionsOf('t')).toMatchObject([{ leader: -1 }]);
  expect(term.context.departures.dueMs).toBe(NEVER);
});

test.each([false, true])(
  'repeats an unwritten departure after a second, and then rests, if requests for log ends are %s',
  (requestsLogEnds) => {
    const term = new BareTerm([1, 2, 3], { requestsLogEnds, maxBatchOffsets: 3 });
    const { departures } = term.context;
    term.create('t', [{ isr: [1] }, { leader: -1, isr: [1, 2] }, {}, {}]);
    term.fence(1);
    resumeDepartures(term.context, term.nowMs);
    expect(completeDeparture(term.decision)).not.toBeNull();
    expect(departures.dueMs).toBe(term.nowMs + 1_000);
    expect(completeDeparture(term.decision)).toBeNull();
    term.nowMs += 1_000;
    complete(term);
    expect(term.partitionsOf('t').map(({ isr }) => isr)).toEqual([[1], [2], [2, 3], [2, 3]]);
    expect(departures.dueMs).toBe(term.nowMs + 1_000);
    term.nowMs += 1_000;
    expect([completeDeparture(term.decision), departures.dueMs]).toEqual([null, NEVER]);
  },
);

test('ends the departure of a broker that leads nothing, although its session lasts', () => {
  const term = new BareTerm();
  term.create('t', [{ leader: -1, isr: [1] }]);
  term.beat(1);
  for (const brokerId of [1, 2]) term.fence(brokerId);
  resumeDepartures(term.context, term.nowMs);
  expect(term.context.departures.dueIds(term.nowMs)).toEqual([1]);
  expect([completeDeparture(term.decision), term.context.departures.dueMs]).toEqual([null, NEVER]);
});

test('with ELR, moves even the last member of an ISR there', () => {
  const term = new BareTerm();
  term.write({ kind: 'FeatureLevel', name: ELR_FEATURE, level: 1 });
  term.create('t', [
    { leader: 2, isr: [2] },
    { leader: -1, isr: [1] },
  ]);
  term.fence(1);
  resumeDepartures(term.context, term.nowMs);
  complete(term);
  expect(term.partitionsOf('t')[1]).toMatchObject({ isr: [], elr: [1] });
});

test('lets a broker stop only when the others have applied the second unit of its departure too', () => {
  const term = new BareTerm([1, 2], { maxChangesPerBroker: 1 });
  term.create('busy', [{ replicas: [1, 2] }]);
  term.create('quiet', new Array(4).fill({ replicas: [1, 2] }));
  term.context.busyTopics.note(['busy']);
  term.beat(1, { wantShutDown: true });
  term.beat(2);
  term.nowMs += 500;
  complete(term);
  expect(term.beat(1, { wantShutDown: true })).toMatchObject({ shouldShutDown: false });
  term.beat(2);
  expect(term.beat(1, { wantShutDown: true })).toMatchObject({ shouldShutDown: true });
});

test('the first unit leaves out the busy partitions that the broker keeps, or that no other can lead', () => {
  const term = new BareTerm([1, 2, 3], { maxChangesPerBroker: 2 });
  term.create('busy', [{}, { isr: [1] }, {}]);
  term.create('quiet', new Array(7).fill({}));
  term.context.busyTopics.note(['busy']);
  term.write(...leaveBusyTopics(term.context, 1, (row) => row === term.state.topics.byName('busy')?.rowOf(0)));
  expect(term.partitionsOf('busy').map(({ leader }) => leader)).toEqual([1, 1, 2]);
});

test('is due for the earliest of several departures', () => {
  const { departures } = new BareTerm([]).context;
  departures.add(1, 20, 'check');
  departures.add(2, 10, 'headStart');
  expect([departures.dueMs, departures.dueIds(10)]).toEqual([10, [2]]);
});
