/** Two processes with one broker id: the second may register only when the first is known to be gone. */
import { expect, test } from 'vitest';
import { BrokerSessions } from '../../../src/controller/brokers/broker-sessions.ts';
import { brokerEpochOf, heartbeat, named, registration } from '../requests.ts';
import { BROKER_IDS, WatchedBrokers } from './watched-brokers.ts';

const REJECTED = 'DUPLICATE_BROKER_REGISTRATION';

test('rejects a second process while the first is unfenced, even if it claims a clean stop', () => {
  const brokers = new WatchedBrokers();
  expect(brokers.registerAnother(brokerEpochOf(brokers.world, 1))).toBe(REJECTED);
});

test('replaces a fenced process with a live session only by one that knows of its clean stop', () => {
  const brokers = new WatchedBrokers();
  const brokerEpoch = brokerEpochOf(brokers.world, 1);
  brokers.world.run(heartbeat(brokers.world, 1, { wantFence: true }));
  expect(brokers.registerAnother()).toBe(REJECTED);
  expect(brokers.registerAnother(brokerEpoch + 1)).toBe(REJECTED);
  expect(brokers.registerAnother(brokerEpoch)).toBe('registered');
});

test('rejects a second process while the first may still reconnect', () => {
  const brokers = new WatchedBrokers([]);
  brokers.disconnect(1);
  brokers.pass(2_500);
  expect(brokers.registerAnother()).toBe(REJECTED);
  brokers.pass(1_000);
  expect(brokers.registerAnother()).toBe('registered');
});

test('lets a process with other disks wait for the session, although the first looks crashed', () => {
  const brokers = new WatchedBrokers([]);
  const mistyped = registration(1, { incarnationId: named('another machine'), logDirs: [named('another disk')] });
  brokers.disconnect(1);
  brokers.pass(3_500);
  expect(brokers.world.run(mistyped).reply).toMatchObject({ code: REJECTED });
  brokers.pass(brokers.world.options.brokerSessionTimeoutMs);
  expect(brokers.world.run(mistyped).reply).toMatchObject({ kind: 'RegisterBroker' });
});

test('rejects a second process once the first has come back from an outage', () => {
  const brokers = new WatchedBrokers();
  brokers.disconnect(...BROKER_IDS);
  brokers.refuse(...BROKER_IDS);
  brokers.pass(1_000);
  brokers.connect(...BROKER_IDS);
  brokers.pass(1_000);
  expect(brokers.registerAnother()).toBe(REJECTED);
});

test('protects the successor of a process that has ended before its first heartbeat', () => {
  const brokers = new WatchedBrokers();
  brokers.disconnect(1);
  brokers.note({ kind: 'processEnded', brokerId: 1, directories: [named('directory 1')] });
  brokers.pass(0);
  expect(brokers.registerAnother()).toBe('registered');
  brokers.note({ kind: 'connected', brokerId: 1 });
  brokers.pass(100);
  expect(brokers.registerAnother()).toBe(REJECTED);
});

test('does not hold the lost connection of an earlier process against its successor', () => {
  const brokers = new WatchedBrokers();
  brokers.disconnect(...BROKER_IDS);
  brokers.refuse(1);
  brokers.pass(100);
  expect(brokers.registerAnother()).toBe('registered');
  brokers.connect(2, 3);
  brokers.pass(5_000);
  expect(brokers.registerAnother()).toBe(REJECTED);
});

test('renews the session of a process that registers again', () => {
  const brokers = new WatchedBrokers();
  brokers.beating.delete(1);
  brokers.pass(5_000);
  brokers.world.run(registration(1, { logDirs: [named('directory 1')] }));
  brokers.pass(5_000);
  expect([brokers.fenced, brokers.registerAnother()]).toEqual([[], REJECTED]);
});

test("does not let a successor's new session hide an older one that expires", () => {
  const sessions = new BrokerSessions(9_000);
  sessions.inherit([1, 2], 0);
  sessions.begin(1, { monotonicMs: 5_000, wallMs: 0 });
  expect(sessions.nextSilent(() => true)).toMatchObject({ brokerId: 2 });
});
