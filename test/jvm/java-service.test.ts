/** A service and the pings, with a script in the place of the JVM. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import {
  MAX_QUEUED_CALLS,
  RESERVED_SLOTS,
  SHARED_SLOTS,
  SLOT_BYTES,
  SLOTS_PER_USER,
} from '../../src/jvm/call-queue.ts';
import type { CallOutcome, HostCall } from '../../src/jvm/host-process.ts';
import { CALL_TIMEOUT_MS, HostedService, type LoginCaller, type ServiceSpec } from '../../src/jvm/java-service.ts';
import { HUNG_MS, Liveness, START_TIMEOUT_MS } from '../../src/jvm/liveness.ts';

const SECRET = 'ldap://admin:secret@directory';
const THROWN = { thrown: { text: `java.io.IOException: ${SECRET}`, clientMessage: null } };

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }));
afterEach(() => void vi.useRealTimers());

/** The method `quick` responds at once. All other calls wait in `running`. */
async function start(more: Partial<ServiceSpec> = {}, opened: CallOutcome = { result: null }) {
  const log: string[] = [];
  const running: ((outcome: CallOutcome) => void)[] = [];
  const spec = { className: 'Any', title: 'the plug-in', options: () => null, ...more };
  const service = new HostedService(
    1,
    spec,
    (_level, _event, detail) => log.push(JSON.stringify(detail)),
    () => {},
  );
  const host = {
    silentMs: 0,
    call: async ({ method }: HostCall): Promise<CallOutcome> => {
      if (method === 'open') return opened;
      return method === 'quick' ? { result: 'done' } : new Promise((resolve) => running.push(resolve));
    },
  };
  await service.startIn(host);
  const call = (method: string, user?: string | LoginCaller, args: unknown = null): Promise<unknown> =>
    service.call(method, args, user).catch((thrown: Error) => thrown.message);
  return { service, host, running, log, call };
}

test('gives one user only a part of the threads', async () => {
  const { running, call } = await start();
  const slow = Array.from({ length: 100 }, () => call('slow', 'alice'));
  expect([await call('quick', 'bob'), running.length]).toEqual(['done', SLOTS_PER_USER]);
  for (const respond of running) {
    respond({ result: 'done' });
    await vi.advanceTimersByTimeAsync(0);
  }
  expect(await Promise.all(slow)).toEqual(Array(100).fill('done'));
});

test('serves a user who was quick before while a thousand others wait for a silent server', async () => {
  const { running, call } = await start();
  await call('quick', 'broker');
  await vi.advanceTimersByTimeAsync(0);
  for (let user = 0; user < 1_000; user++) void call('slow', `user ${user}`);
  const results = await Promise.all(Array.from({ length: 3 }, () => call('quick', 'broker')));
  expect([results, running.length]).toEqual([['done', 'done', 'done'], SHARED_SLOTS]);
});

test('limits the threads also if all users were quick before', async () => {
  const { running, call } = await start();
  for (let user = 0; user < 200; user++) await call('quick', `user ${user}`);
  await vi.advanceTimersByTimeAsync(0);
  for (let user = 0; user < 200; user++) void call('slow', `user ${user}`);
  expect(running).toHaveLength(SHARED_SLOTS + RESERVED_SLOTS);
});

test('runs few large calls at a time, and rejects those for which there is no memory', async () => {
  const { running, call } = await start();
  const large = 'x'.repeat(SLOTS_PER_USER * SLOT_BYTES);
  const calls = Array.from({ length: 140 }, (_, user) => call('slow', `user ${user}`, large));
  expect([running.length, await calls.at(-1)]).toEqual([
    SHARED_SLOTS / SLOTS_PER_USER,
    expect.stringContaining('too many calls wait'),
  ]);
});

/** `isValid`: its login succeeds. */
function firstLogin(address: string, claim: string, isValid = false): LoginCaller {
  return { address, principal: null, claim, mayFillHeap: false, isAccepted: () => isValid };
}

test('gives an address no further threads for the names that it makes up', async () => {
  const { running, call } = await start();
  for (let name = 0; name < 200; name++) await call('quick', firstLogin('eve', `${name}`));
  for (let name = 0; name < 200; name++) void call('slow', firstLogin('eve', `${name}`));
  expect(running).toHaveLength(SLOTS_PER_USER);
  expect(await call('quick', firstLogin('other', 'alice'))).toBe('done');
});

test('lets a user who has logged in before pass the stuck logins at the same address', async () => {
  const { call } = await start();
  const alice = firstLogin('proxy', 'alice', true);
  await call('quick', alice);
  for (let name = 0; name < 200; name++) void call('slow', firstLogin('proxy', `${name}`));
  expect(await Promise.all([call('quick', alice), call('quick', alice)])).toEqual(['done', 'done']);
});

test('serves the second login of a connection while first logins have all their threads and a full queue', async () => {
  const { running, call } = await start();
  for (let at = 0; at < MAX_QUEUED_CALLS + 100; at++) void call('slow', firstLogin(`${at % 100}`, 'alice'));
  expect(running).toHaveLength(SHARED_SLOTS);
  expect(await call('quick', { ...firstLogin('1', 'alice'), principal: 'User:alice' })).toBe('done');
});

test('checks one very large login at a time, and drops those of the address that has the most waiting', async () => {
  const { running, call } = await start();
  const large = 'x'.repeat(SLOTS_PER_USER * SLOT_BYTES);
  const ofEve = Array.from({ length: 200 }, () => call('slow', firstLogin('eve', 'eve'), large));
  const ofAlice = call('quick', firstLogin('other', 'alice'), large);
  void call('slow', firstLogin('third', 'carol'), large);
  expect([running.length, await ofEve[1]]).toEqual([1, expect.stringContaining('too many calls wait')]);
  expect(await call('quick', firstLogin('fourth', 'dave'))).toBe('done');
  running[0]?.({ result: null });
  await vi.advanceTimersByTimeAsync(0);
  running[1]?.({ result: null });
  expect(await ofAlice).toBe('done');
});

test('lets addresses take turns with logins that may fill the heap', async () => {
  const { running, call } = await start();
  const ticketFrom = (address: string): LoginCaller => ({ ...firstLogin(address, ''), mayFillHeap: true });
  for (let count = 0; count < SLOTS_PER_USER; count++) void call('slow', ticketFrom('eve'));
  const ofAlice = call('quick', ticketFrom('other'));
  expect(running).toHaveLength(1);
  running[0]?.({ result: null });
  await vi.advanceTimersByTimeAsync(0);
  running[1]?.({ result: null });
  expect(await ofAlice).toBe('done');
});

test('fails a slow call without being down, and never sends a call whose time is over', async () => {
  const { service, running, call } = await start();
  const calls = Array.from({ length: SLOTS_PER_USER + 1 }, () => call('slow', 'alice'));
  await vi.advanceTimersByTimeAsync(CALL_TIMEOUT_MS);
  expect(new Set(await Promise.all(calls))).toEqual(new Set([service.problem]));
  expect([service.problem, service.isDown]).toEqual([expect.stringContaining('no response in 30 s'), false]);
  running[0]?.({ result: null });
  await vi.advanceTimersByTimeAsync(0);
  expect([running.length, service.problem]).toEqual([SLOTS_PER_USER, null]);
});

test('stays healthy whatever happens to calls that anyone can cause', async () => {
  const { service, running, call } = await start({ isOpenToAnyone: true });
  const calls = [call('throws', 'eve'), call('slow', 'eve')];
  running[0]?.(THROWN);
  await vi.advanceTimersByTimeAsync(CALL_TIMEOUT_MS);
  await Promise.all(calls);
  expect([service.problem, service.isDown]).toEqual([null, false]);
});

test('is down when its JVM is silent or has ended, and notifies its listeners', async () => {
  const { service, host } = await start();
  const seen: boolean[] = [];
  const remove = service.onDown(() => seen.push(service.isDown));
  host.silentMs = 1_000;
  service.noteJvmSilent();
  host.silentMs = 0;
  expect(service.isDown).toBe(false);
  service.noteJvmEnded('it was killed');
  await service.startIn(host);
  remove();
  service.noteJvmEnded('it was killed');
  expect(seen).toEqual([true, true]);
});

test('gives the text of an exception to the log, and neither to the client nor to health', async () => {
  const { service, running, log, call } = await start();
  const result = call('throws');
  running[0]?.(THROWN);
  const expected = "the plug-in has failed; the controller's log says why";
  expect([await result, service.problem]).toEqual([expected, expected]);
  expect(log.at(-1)).toContain(SECRET);
});

test("passes the message of one of Kafka's own exceptions on, but only to its client", async () => {
  const { service, running, call } = await start();
  const result = call('throws');
  running[0]?.({ thrown: { text: 'PolicyViolationException: ask the team', clientMessage: 'ask the team' } });
  expect(await result).toBe('the plug-in has failed: ask the team');
  expect(service.problem).not.toContain('ask the team');
});

test('shows why it does not start, or why its JVM has ended, only to the operator', async () => {
  const { service, log, call } = await start({}, THROWN);
  await expect(service.ready).rejects.toThrow(SECRET);
  expect([await call('quick'), service.problem]).toEqual(Array(2).fill(expect.not.stringContaining('secret')));
  service.noteJvmEnded(`it has ended (${SECRET})`);
  expect([await call('quick'), service.problem]).toEqual(Array(2).fill(expect.stringMatching(/JVM has ended; [^:]+$/)));
  expect(log.at(-1)).toContain(SECRET);
});

function watch() {
  const jvm = { responds: true, events: [] as string[] };
  const liveness: Liveness = new Liveness({
    ping: () => (jvm.responds ? liveness.noteResponse() : undefined),
    isCallWaiting: () => true,
    onSilent: () => jvm.events.push('silent'),
    onHung: () => {
      jvm.events.push('hung');
      liveness.stop();
    },
  });
  liveness.noteCall();
  return jvm;
}

test('never gives up a JVM that responds to pings, and notices its silence after about a second', async () => {
  const jvm = watch();
  await vi.advanceTimersByTimeAsync(10 * CALL_TIMEOUT_MS);
  expect(jvm.events).toEqual([]);
  jvm.responds = false;
  await vi.advanceTimersByTimeAsync(1_200);
  expect(jvm.events).toEqual(['silent']);
  await vi.advanceTimersByTimeAsync(HUNG_MS);
  expect(jvm.events).toEqual(['silent', 'hung']);
});

test('waits longer for the first response of a JVM', async () => {
  const jvm = watch();
  jvm.responds = false;
  await vi.advanceTimersByTimeAsync(START_TIMEOUT_MS - 1_000);
  expect(jvm.events).toEqual([]);
  await vi.advanceTimersByTimeAsync(2_000);
  expect(jvm.events).toEqual(['hung']);
});
