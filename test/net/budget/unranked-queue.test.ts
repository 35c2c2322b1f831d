/** The time that unknown clients get, with a clock that only their work and the test move. */
import { Socket } from 'node:net';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { type Account, ConnectionBudget, UNLIMITED } from '../../../src/net/budget/connection-budget.ts';

let budget: ConnectionBudget;
/** A fake timer cannot fire within a step, so the time of the work is kept beside the timers' clock. */
let workedMs = 0;

beforeEach(() => {
  vi.useFakeTimers({ now: 0, toFake: ['setTimeout', 'setImmediate', 'Date'] });
  workedMs = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => Date.now() + workedMs);
  budget = new ConnectionBudget(UNLIMITED);
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

function from(remoteAddress: string, socket: Socket = new Socket()): Account {
  return budget.open(Object.defineProperty(socket, 'remoteAddress', { value: remoteAddress }));
}

/** Returns a function that says how much time the connection has got. */
function workForEver(account: Account, stepMs: number): () => number {
  let ownMs = 0;
  account.run(() => {
    workedMs += stepMs;
    ownMs += stepMs;
    return true;
  });
  return () => ownMs;
}

function runUntil(isDone: () => boolean): void {
  while (!isDone()) {
    expect(vi.getTimerCount()).toBeGreaterThan(0);
    vi.advanceTimersToNextTimer();
  }
}

function runFor(ms: number): void {
  const untilMs = performance.now() + ms;
  runUntil(() => performance.now() >= untilMs);
}

/** A handshake and a login in five steps, one after the other. Returns whether they are done. */
function logIn(account: Account): () => boolean {
  let steps = 0;
  account.run(() => {
    workedMs += 2;
    if (++steps === 5) account.notePermitted('member');
    return steps < 5;
  });
  return () => steps === 5;
}

test.each([2, 60])('gives all unknown clients together half of the time, with steps of %d ms', (stepMs) => {
  for (let host = 0; host < 20; host++) workForEver(from(`10.0.0.${host}`), stepMs);
  runFor(5_000);
  const before = workedMs;
  runFor(10_000);
  expect((workedMs - before) / 10_000).toBeCloseTo(0.5, 1);
});

test('rests after a long step, even after a quiet time', () => {
  workForEver(from('10.0.0.1'), 60);
  workForEver(from('10.0.0.2'), 60);
  runUntil(() => workedMs === 120);
  expect(performance.now()).toBe(180);
});

test('lets brokers in soon after the process was paused in the middle of a step', () => {
  from('10.0.0.1').run(() => {
    workedMs += 20_000;
    return false;
  });
  const startMs = performance.now();
  for (const address of ['10.0.0.1', '10.0.0.2']) runUntil(logIn(from(address)));
  expect(performance.now() - startMs).toBeLessThan(500);
});

test('gives an address no more time for more connections, or for longer steps', () => {
  const many = Array.from({ length: 50 }, () => workForEver(from('10.0.0.1'), 2));
  const [long, modest] = [workForEver(from('10.0.0.2'), 60), workForEver(from('10.0.0.3'), 2)];
  runFor(20_000);
  expect(many.reduce((sum, ms) => sum + ms(), 0) / modest()).toBeCloseTo(1, 1);
  expect(long() / modest()).toBeCloseTo(1, 1);
  expect(Math.min(...many.map((ms) => ms()))).toBeGreaterThan(0);
});

test('lets a broker in before a hundred busy addresses, however often it connects', () => {
  for (let host = 0; host < 100; host++) workForEver(from(`10.0.0.${host}`), 60);
  runFor(30_000);
  for (let round = 0; round < 100; round++) {
    const startMs = performance.now();
    runUntil(logIn(from('10.0.1.1')));
    expect(performance.now() - startMs).toBeLessThan(300);
  }
});

test('lets a known broker in at the very beginning of a flood', () => {
  runUntil(logIn(from('10.0.1.1')));
  for (let host = 0; host < 100; host++) workForEver(from(`10.0.0.${host}`), 60);
  const startMs = performance.now();
  runUntil(logIn(from('10.0.1.1')));
  expect(performance.now() - startMs).toBeLessThan(300);
});

test('does not slow down brokers that connect one after the other, for longer than a burst', () => {
  for (let host = 0; host < 1000; host++) runUntil(logIn(from(`10.0.${host >> 8}.${host & 255}`)));
  expect(performance.now()).toBeLessThan(1.2 * workedMs);
});

test('goes on with the steps of a connection in their order when it gets a rank', () => {
  workForEver(from('10.0.0.1'), 60);
  const [account, done]: [Account, number[]] = [from('10.0.0.2'), []];
  for (const step of [1, 2, 3]) account.run(() => done.push(step) < 0);
  account.notePermitted('client');
  runUntil(() => done.length === 3);
  expect(done).toEqual([1, 2, 3]);
  expect(workedMs).toBe(60);
});

test('lets a closed connection clean up without waiting for the turn of its address', () => {
  workForEver(from('10.0.0.1'), 60);
  const socket = new Socket();
  const cleanUp = vi.fn(() => false);
  from('10.0.0.1', socket).run(cleanUp);
  socket.emit('close');
  runUntil(() => cleanUp.mock.calls.length > 0);
  expect(workedMs).toBe(60);
});
