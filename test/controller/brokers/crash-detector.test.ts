/** What is no evidence of a crash. Each test checks that the log stays empty, so a short fencing is noticed too. */
import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { heartbeat, named } from '../requests.ts';
import { BROKER_IDS, WatchedBrokers } from './watched-brokers.ts';

/** Longer than the disconnect timeout, and shorter than a session. */
const LONG_MS = 5_000;

function expectNoFencing(brokers: WatchedBrokers, ms: number): void {
  const { endOffset } = brokers.world;
  brokers.pass(ms);
  expect([brokers.fenced, brokers.world.endOffset]).toEqual([[], endOffset]);
}

test('fences no broker that has closed only one of its two connections', () => {
  const brokers = new WatchedBrokers();
  brokers.connect(1);
  brokers.disconnect(1);
  brokers.refuse(1);
  expectNoFencing(brokers, LONG_MS);
});

test('fences no broker that is connected when this controller becomes active', () => {
  const brokers = new WatchedBrokers();
  brokers.world.controller.deactivate();
  brokers.beating.clear();
  brokers.refuse(1);
  brokers.world.activate();
  expectNoFencing(brokers, LONG_MS);
});

test('fences no broker that is looking for a new active controller because another client has used its id', () => {
  const brokers = new WatchedBrokers([]);
  brokers.world.controller.deactivate();
  brokers.disconnect(1);
  brokers.world.activate();
  brokers.note({ kind: 'connected', brokerId: 1 });
  brokers.note({ kind: 'disconnected', brokerId: 1 });
  expectNoFencing(brokers, LONG_MS);
});

test('remembers the open listener of a broker whose registration is not applied yet, if an unknown id connects', () => {
  const brokers = new WatchedBrokers([]);
  const { crashes, nowMs, state } = brokers.world;
  const broker = must(state.brokers.get(1), 'broker 1 is registered');
  const notApplied = { get: () => undefined, all: () => [], active: () => [] };
  brokers.world.controller.deactivate();
  brokers.disconnect(1);
  crashes.note({ ...broker, kind: 'listenerAccepted', address: 'broker1:9092' }, notApplied, 0, nowMs);
  crashes.note({ kind: 'connected', brokerId: 4711 }, notApplied, 0, nowMs);
  expect(crashes.watchesListenerOf(broker)).toBe(true);
});

test('gives a broker a moment longer than the others to find a new active controller', () => {
  const brokers = new WatchedBrokers();
  brokers.world.controller.deactivate();
  brokers.disconnect(1);
  brokers.refuse(1);
  brokers.world.activate();
  expectNoFencing(brokers, 20);
});

test('fences no broker for its lost connection while most brokers have lost theirs', () => {
  const brokers = new WatchedBrokers([]);
  brokers.disconnect(1, 2);
  expectNoFencing(brokers, LONG_MS);
});

test('starts the disconnect timeout of the last broker only when most are back', () => {
  const brokers = new WatchedBrokers([]);
  brokers.disconnect(...BROKER_IDS);
  brokers.pass(2_500);
  brokers.connect(2, 3);
  expectNoFencing(brokers, 2_500);
  brokers.pass(1_000);
  expect(brokers.fenced).toEqual([1]);
});

test('fences no broker whose heartbeats go on after its connection has closed', () => {
  const brokers = new WatchedBrokers([]);
  brokers.note({ kind: 'disconnected', brokerId: 1 });
  expectNoFencing(brokers, LONG_MS);
});

test('forgets the reported end of a process that sends another heartbeat', () => {
  const brokers = new WatchedBrokers();
  brokers.note({ kind: 'processEnded', brokerId: 1, directories: [named('directory 1')] });
  brokers.world.run(heartbeat(brokers.world, 1));
  expectNoFencing(brokers, LONG_MS);
});

test("does not hold the refusal of an earlier process's listener against its successor", () => {
  const brokers = new WatchedBrokers();
  brokers.disconnect(1);
  brokers.refuse(1);
  brokers.pass(0);
  expect(brokers.registerAnother()).toBe('registered');
  brokers.connect(1);
  brokers.world.run(heartbeat(brokers.world, 1));
  brokers.disconnect(1);
  expectNoFencing(brokers, 1_000);
});
