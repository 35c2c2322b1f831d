import { expect, test } from 'vitest';
import { must } from '../../../../src/base/assert.ts';
import { DiskReports } from '../../../../src/controller/operations/moves/disk-reports.ts';
import { directory, diskReport } from '../../../fixtures/disks.ts';
import { worldOf } from '../../requests.ts';

const broker = must(worldOf('kafka').state.brokers.get(1), 'broker 1');
const restarted = { ...broker, brokerEpoch: broker.brokerEpoch + 1 };

/** Broker 1 was asked at the time 0. */
function asked() {
  const reports = new DiskReports();
  reports.request(broker, 0, 0);
  const request = must(reports.takeRequests(0)[0], 'a request');
  return { reports, respond: (nowMs: number) => reports.complete(request, diskReport(1, 50), nowMs) };
}

test('dates a report by its request, not by its arrival', () => {
  const { reports, respond } = asked();
  respond(500);
  expect([reports.request(broker, 0, 500).kind, reports.request(broker, 1, 500).kind]).toEqual(['known', 'pending']);
});

test('does not use a report from before the restart of its broker', () => {
  const { reports, respond } = asked();
  respond(100);
  expect(reports.request(restarted, 0, 100).kind).toBe('pending');
  expect(reports.takeRequests(100)).toEqual([{ broker: restarted, orders: [], names: null }]);
});

test('asks a broker again only a second after it has answered', () => {
  const { reports, respond } = asked();
  const requestsAt = (nowMs: number, registration = broker): number => {
    reports.request(registration, 0, nowMs);
    return reports.takeRequests(nowMs).length;
  };
  expect([requestsAt(5_000), requestsAt(5_000, restarted)]).toEqual([0, 0]);
  respond(5_000);
  expect([requestsAt(5_999), requestsAt(6_000)]).toEqual([0, 1]);
});

test.for([
  { replicas: 40_000, ageMs: 1_000, refreshMs: 1_000 },
  { replicas: 120_000, ageMs: 1_000, refreshMs: 3_000 },
  { replicas: 240_000, ageMs: 1_000, refreshMs: 5_000 },
  { replicas: 120_000, ageMs: 10_001, refreshMs: 1_000 },
])('waits $refreshMs ms if another broker has reported $replicas replicas $ageMs ms ago', (given) => {
  const { replicas, ageMs, refreshMs } = given;
  const reports = new DiskReports();
  const ask = (brokerId: number, nowMs: number) => {
    reports.request({ ...broker, brokerId }, 0, nowMs);
    return reports.takeRequests(nowMs);
  };
  const large = { ...diskReport(2, 50), directories: [directory(50, { replicas })] };
  reports.complete(must(ask(2, 0)[0], 'a request'), large, 0);
  reports.complete(must(ask(1, ageMs)[0], 'a request'), diskReport(1, 50), ageMs);
  expect([ask(1, ageMs + refreshMs - 1).length, ask(1, ageMs + refreshMs).length]).toEqual([0, 1]);
});

test('asks only for the followed partitions, until a caller needs all replicas', () => {
  const reports = new DiskReports();
  reports.follow(1, 't-0');
  reports.follow(2, 't-2');
  reports.request(broker, 0, 0, 'followed');
  const request = must(reports.takeRequests(0)[0], 'a request');
  reports.follow(1, 't-1');
  reports.complete(request, diskReport(1, 50), 0);
  expect(reports.request(broker, 0, 1_000, 'followed')).toMatchObject({ kind: 'known', names: new Set(['t-0']) });
  expect(reports.request(broker, 0, 1_000).kind).toBe('pending');
  expect(reports.takeRequests(1_000)).toEqual([{ broker, orders: [], names: null }]);
});

test('asks at once for all replicas when they are followed, but only once', () => {
  const reports = new DiskReports();
  const ask = (nowMs: number) => {
    reports.request(broker, 0, nowMs, 'followed');
    return reports.takeRequests(nowMs);
  };
  reports.complete(must(ask(0)[0], 'a request'), diskReport(1, 50), 0);
  reports.followAll(1);
  reports.follow(1, 't-0');
  const request = must(ask(100)[0], 'a request');
  reports.complete(request, diskReport(1, 50), 100);
  expect([request.names, ask(200), ask(1_100)[0]?.names]).toEqual([null, [], null]);
});

test('ignores the response to a request from an earlier time as the active controller', () => {
  const { reports } = asked();
  reports.complete(
    { broker, orders: [], names: null },
    { reason: 'it was sent in the last term', isPermanent: false },
    200,
  );
  expect(reports.request(broker, 0, 200).kind).toBe('pending');
});
