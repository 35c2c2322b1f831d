import { expect, test } from 'vitest';
import type { Client } from '../../../src/controller/access/client.ts';
import { fencingOf, REMEDIES, WAS_SHUT_DOWN } from '../../../src/controller/brokers/explain-broker.ts';
import { FailedLogins } from '../../../src/controller/brokers/failed-logins.ts';
import { registerCommand } from '../../fixtures/records.ts';
import { client } from '../access/clients.ts';
import { BareTerm } from './bare-term.ts';

const MECHANISM = 'SCRAM-SHA-256';

function loggedIn(user: string, password: 'old' | 'current'): Client {
  return client(user, { password: { user, mechanism: MECHANISM, isOld: () => password === 'old' } });
}

function failOften(logins: FailedLogins, host: string, nowMs: number): void {
  for (let count = 0; count < 5; count++) logins.note(host, nowMs);
}

test('an old password is needed only while a registered broker has logged in with it', () => {
  const { brokerClients } = new BareTerm([1, 2]).context;
  brokerClients.note(registerCommand({ brokerId: 1 }), loggedIn('one', 'old'));
  brokerClients.note(registerCommand({ brokerId: 2 }), loggedIn('two', 'current'));
  brokerClients.note(registerCommand({ brokerId: 3 }), loggedIn('three', 'old'));
  expect(['one', 'two', 'three'].filter((user) => brokerClients.needsOldPassword(user, MECHANISM))).toEqual(['one']);
  expect(brokerClients.needsOldPassword('one', 'SCRAM-SHA-512')).toBe(false);
  brokerClients.note(registerCommand({ brokerId: 1 }), null);
  expect(brokerClients.known().map(([brokerId]) => brokerId)).toEqual([2]);
});

test.each([
  [5, 15_000, 15_000, ['a']],
  [4, 0, 0, []],
  [5, 15_001, 0, []],
  [5, 0, 15_001, []],
])('after %i failed logins %i ms apart, and %i ms more, the failing hosts are %j', (count, gapMs, laterMs, hosts) => {
  const logins = new FailedLogins();
  for (let attempt = 1; attempt <= count; attempt++) logins.note('a', attempt * gapMs);
  expect(logins.hosts(count * gapMs + laterMs)).toEqual(hosts);
});

test('remembers the 256 hosts whose logins have failed last', () => {
  const logins = new FailedLogins();
  for (const host of ['a', 'b', 'a']) failOften(logins, host, 0);
  for (let other = 0; other < 255; other++) logins.note(`host${other}`, 0);
  expect(logins.hosts(0)).toEqual(['a']);
});

test('the active controller blames a changed password for a fencing, but not for a clean stop', () => {
  const term = new BareTerm();
  term.context.brokerClients.note(registerCommand({ brokerId: 1 }), loggedIn('one', 'old'));
  expect(fencingOf(term.view(), term.broker(1))).toBeNull();
  term.fence(1);
  expect(fencingOf(term.view(), term.broker(1))).toEqual({
    why: expect.stringContaining('authenticated as one'),
    remedy: REMEDIES.login,
  });
  expect(fencingOf({ ...term.view(), isActive: false }, term.broker(1))?.remedy).toBe(REMEDIES.ask);
  term.beat(1, { wantShutDown: true });
  expect(fencingOf(term.view(), term.broker(1))?.why).toBe(WAS_SHUT_DOWN);
});

test('names failing hosts only for a fenced broker that is silent', () => {
  const term = new BareTerm();
  failOften(term.context.sessions.failedLogins, 'a', term.nowMs);
  term.fence(1);
  expect(fencingOf(term.view(), term.broker(1))?.why).toContain('attempts to authenticate from a keep failing');
  term.beat(1, { wantFence: true });
  expect(fencingOf(term.view(), term.broker(1))?.why).not.toContain('attempts to authenticate');
});

test("a broker's user is not known for addresses that were registered at another controller", () => {
  const { brokerClients } = new BareTerm([1]).context;
  const at = (host: string) =>
    registerCommand({ listeners: [{ name: 'INNER', host, port: 9092, securityProtocol: 'SASL_SSL' }] });
  const provedUser = { name: 'voter', mechanism: 'PLAIN' };
  brokerClients.note(at('own'), client('voter', { provedUser }));
  expect([brokerClients.userOf(at('own')), brokerClients.userOf(at('other'))]).toEqual([provedUser, undefined]);
});
