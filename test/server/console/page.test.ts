/** What the console's page computes and displays, tested without a browser. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { epochsOf, stretchesOf, withWhatOthersKnow } from '../../../console/src/picture/election-lanes.ts';
import { placeOf, rowsOf, spanOf, stepsOf } from '../../../console/src/picture/log-places.ts';
import { cellOf } from '../../../console/src/picture/partition-cells.ts';
import { roundUp } from '../../../console/src/picture/round-up.ts';
import { spanSince, timeSteps } from '../../../console/src/picture/time-axis.ts';
import { count, counted, duration, shortTime, size } from '../../../console/src/words/amounts.ts';
import { rateLegend, timeLegend } from '../../../console/src/words/legends.ts';
import { groupsOf } from '../../../console/src/words/record-groups.ts';
import { headlineOf, sentence } from '../../../console/src/words/verdict.ts';
import type { Overview } from '../../../src/server/console/api.ts';
import { MockCluster } from './mock-cluster.ts';

const SECOND = 1_000;
const HOUR = 3_600 * SECOND;

describe('text formatting', () => {
  test.each([
    [-5, '0.0 s'],
    [340, '0.3 s'],
    [59_900, '59 s'],
    [200 * SECOND, '3 min 20 s'],
    [2 * HOUR, '2 h'],
    [26.5 * HOUR, '1 d 2 h'],
  ])('formats %i ms as %s', (ms, text) => expect(duration(ms)).toBe(text));

  test('formats times, counts, plurals and sentences', () => {
    expect([0.42, 3.14, 128.4, 2_400].map(shortTime)).toEqual(['0.42 ms', '3.1 ms', '128 ms', '2.4 s']);
    expect([count(48_213), counted(1, 'record'), counted(2, 'directory', 'directories')]).toEqual([
      '48,213',
      '1 record',
      '2 directories',
    ]);
    expect(['its disk is slow', 'Really?'].map(sentence)).toEqual(['Its disk is slow.', 'Really?']);
  });

  test('shows sizes in the units of the command line', () => {
    expect([583, 300 * 1024].map(size)).toEqual(['583 B', '300.0 KiB']);
  });

  test('the overview names the fenced brokers', () => {
    const cluster = new MockCluster({ controllers: 3, topics: 0 });
    const meanings = (): string[] =>
      headlineOf(cluster.overview(), cluster.tick(), null).reasons.map(({ text }) => text);
    cluster.fenceBroker(102);
    expect(meanings()).toEqual(['Broker 102 leads no partitions and serves no clients.']);
    cluster.fenceBroker(101);
    expect(meanings()).toEqual(['Brokers 101, 102 lead no partitions and serve no clients.']);
  });

  test('the headline prefers a lost connection, then a missing leader, then the last health check', () => {
    const cluster = new MockCluster({ controllers: 3, topics: 0 });
    const report = (goneMs: number | null = null) => headlineOf(cluster.overview(), cluster.tick(), goneMs);
    expect(report()).toMatchObject({ severity: 'well', text: 'Healthy. 1 more controller can be lost.', reasons: [] });
    const checked = cluster.overview();
    cluster.killLeader();
    expect(headlineOf(checked, cluster.tick(), null).text).toBe('No controller leads.');
    expect(report(12_000).text).toBe('Controller 1 has not answered for 12 s.');
    cluster.elect(1);
    expect(report()).toMatchObject({ severity: 'ill', text: 'Not healthy: 1 problem.' });
  });

  test('the headline mentions a missing leader only once', () => {
    const cluster = new MockCluster({ controllers: 3, topics: 0 });
    cluster.killLeader();
    const why = 'no controller answers (last: connect ECONNREFUSED); is the cluster running there?';
    const message = `no leader (${why}): 1 of the 3 controllers known here answers; start 2 (127.0.0.1:9092)`;
    const verdict = {
      healthy: false,
      problems: [{ code: 'no-leader', message }],
      remarks: [],
      warnings: [],
      canLose: null,
      judgedMs: 0,
    };
    expect(headlineOf({ ...cluster.overview(), verdict }, cluster.tick(), null)).toMatchObject({
      explanation: '1 of the 3 controllers known here answers; start 2 (127.0.0.1:9092).',
      reasons: [],
    });
  });

  test('the headline names a sick broker once, and still counts another broker that is fenced', () => {
    const cluster = new MockCluster({ controllers: 3, topics: 0 });
    cluster.sidelineBroker(102);
    const checked = cluster.overview();
    expect(headlineOf(checked, cluster.tick(), null)).toMatchObject({
      text: 'Not healthy: 1 problem.',
      reasons: [{ text: 'Broker 102 is sick and sidelined: its disk hangs.' }],
    });
    cluster.fenceBroker(101);
    const { reasons } = headlineOf({ ...cluster.overview(), verdict: checked.verdict }, cluster.tick(), null);
    expect(reasons.map(({ link }) => link?.name)).toEqual([undefined, '2 brokers fenced']);
  });

  test('newer counts override an earlier health check, for better or worse', () => {
    const cluster = new MockCluster({ controllers: 3, topics: 0 });
    const healthy = cluster.overview();
    cluster.fenceBroker(102);
    const fenced = cluster.overview();
    const report = (overview: Overview) => headlineOf(overview, cluster.tick(), null);
    expect(report({ ...fenced, verdict: healthy.verdict })).toMatchObject({
      severity: 'ill',
      text: 'Not healthy: 1 problem.',
      reasons: [{ link: { name: '1 broker fenced', href: '/brokers?state=fenced' } }],
    });
    expect(report({ ...healthy, verdict: fenced.verdict })).toMatchObject({ severity: 'well', reasons: [] });
  });

  test('the headline has one list: the problems in the order of their harm, then warnings, then notes', () => {
    const cluster = new MockCluster({ controllers: 3, topics: 0 });
    cluster.notes = ['broker 101 is shutting down'];
    cluster.warnings = ['broker 102 is running out of disk space'];
    cluster.fenceBroker(103);
    const overview = cluster.overview();
    const partitions = { ...overview.partitions, offline: 2 };
    const problems = [{ code: 'voter-silent', message: 'voter 3 has not fetched for 5 s' }];
    const verdict = overview.verdict && { ...overview.verdict, problems };
    const { text, reasons } = headlineOf({ ...overview, partitions, verdict }, cluster.tick(), null);
    expect(text).toBe('Not healthy: 3 problems.');
    expect(reasons.map((reason) => `${reason.severity}: ${reason.link?.name ?? reason.text}`)).toEqual([
      'ill: 2 partitions offline',
      'ill: Voter 3 has not fetched for 5 s.',
      'ill: 1 broker fenced',
      'warn: Broker 102 is running out of disk space.',
      'note: Broker 101 is shutting down.',
    ]);
  });

  test('a warning changes the headline of a healthy cluster, and a note does not', () => {
    const cluster = new MockCluster({ controllers: 3, topics: 0 });
    const report = () => headlineOf(cluster.overview(), cluster.tick(), null);
    cluster.notes = ['broker 101 is shutting down'];
    expect(report().severity).toBe('well');
    cluster.warnings = ['broker 102 is running out of disk space'];
    expect(report()).toMatchObject({ severity: 'warn', text: expect.stringContaining('needs attention') });
  });

  test('a legend puts the unit after its number, and says that nothing has happened', () => {
    expect([2, 0.5, 1_400.4].map(rateLegend)).toEqual(['2 per second', '0.5 per second', '1,400 per second']);
    expect([2.4, null].map(timeLegend('commit'))).toEqual(['commit: 2.4 ms', 'commit: idle']);
  });

  test('groups the log records of one command in the order they were written', () => {
    const records = new MockCluster({ controllers: 3 }).records(9);
    const groups = groupsOf(records);
    expect(groups.flatMap(({ records: group }) => group.toReversed())).toEqual(records);
    for (const { batchOffset, records: group } of groups)
      expect(group.every((record) => record.batchOffset === batchOffset)).toBe(true);
  });
});

describe('charts', () => {
  test('draws the log end on the right, and replicas further left the more they lag', async () => {
    expect([placeOf(0, 1_000), placeOf(1_000, 1_000)]).toEqual([1, 0]);
    expect([spanOf([]), spanOf([3, 4_211])]).toEqual([1_000, 10_000]);
    expect(stepsOf(1_000)).toEqual([1_000, 100, 10, 1]);
    const lag = fc.integer({ min: 0, max: 10 ** 9 });
    await fc.assert(
      fc.property(lag, lag, (one, other) => {
        const span = spanOf([one, other]);
        const [left, right] = [placeOf(Math.max(one, other), span), placeOf(Math.min(one, other), span)];
        return left >= 0 && right <= 1 && (one === other ? left === right : left < right);
      }),
    );
  });

  test('places labels so that they do not overlap', async () => {
    const places = fc.array(fc.double({ min: 0, max: 1, noNaN: true }), { maxLength: 12 });
    await fc.assert(
      fc.property(places, (all) => {
        const rows = rowsOf(all, 0.1);
        return all.every((place, i) =>
          all.every((other, j) => i === j || rows[i] !== rows[j] || Math.abs(place - other) >= 0.1),
        );
      }),
    );
  });

  test('axes have round numbers and not too many time labels', () => {
    expect([1, 7, 220, 8_001].map(roundUp)).toEqual([1, 8, 250, 10_000]);
    const now = Date.now();
    for (const span of [10, SECOND, HOUR, 200 * HOUR]) {
      const steps = timeSteps(now - span, now, 8);
      expect(steps.length).toBeGreaterThan(0);
      expect(steps.length).toBeLessThanOrEqual(9);
    }
    expect([spanSince(now - 5 * SECOND, now), spanSince(now - 2.2 * HOUR, now)]).toEqual([60 * SECOND, 6 * HOUR]);
  });

  test('the election chart shows a killed leader as unknown from when the others lost it', () => {
    const cluster = new MockCluster({ controllers: 3 });
    cluster.killLeader();
    cluster.elect(3);
    const lanes = cluster.lanes();
    const [killed, elected] = [1, 2].map((index) => {
      const lane = lanes[index];
      return lane === undefined ? [] : stretchesOf(lane, lanes, Date.now() + 10).map(({ role }) => role);
    });
    expect(killed?.slice(-2)).toEqual(['leader', 'unknown']);
    expect(elected?.at(-1)).toBe('leader');
    expect(epochsOf(lanes)[0]).toMatchObject({ epoch: 13, leader: { nodeId: 3 }, loss: { cause: 'connection-lost' } });
  });

  test("the election chart infers an unreachable controller's leadership from its followers", () => {
    const cluster = new MockCluster({ controllers: 3 });
    cluster.killLeader();
    cluster.elect(3);
    const known = cluster.lanes().map((lane) => (lane.isSilent ? { ...lane, changes: [] } : lane));
    const lanes = withWhatOthersKnow(known);
    const lane = lanes[1];
    const roles = lane === undefined ? [] : stretchesOf(lane, lanes, Date.now() + 10).map(({ role }) => role);
    expect(roles).toEqual(['leader', 'unknown']);
    expect(epochsOf(lanes).map(({ leader }) => leader?.nodeId)).toEqual([3, 2, 3, undefined]);
  });

  test('the partition grid shows the role of each broker in a partition', () => {
    const partition = { partition: 0, leaderEpoch: 1, removing: [], trouble: null };
    const some = { ...partition, leader: 2, replicas: [1, 2, 3, 4, 5], isr: [2, 3], adding: [5] };
    const brokers = [1, 2, 3, 4, 5, 6].map((id) => ({ id, isFenced: id === 1 }));
    expect(brokers.map((broker) => cellOf(some, broker).state)).toEqual([
      'gone',
      'leader',
      'in sync',
      'behind',
      'being added',
      null,
    ]);
  });
});
