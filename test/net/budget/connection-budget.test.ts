import { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ConnectionBudget } from '../../../src/net/budget/connection-budget.ts';

const LIMITS = { maxConnections: 1000, maxBytes: 1000 };

test('creates one error for all unread responses of a connection that it closes', async () => {
  let finishWrite = (): void => {};
  const socket = new Duplex({
    read: () => {},
    write: (_chunk, _encoding, done) => {
      finishWrite = done;
    },
  });
  const account = new ConnectionBudget(LIMITS).open(socket as Socket);
  socket.write('in progress');
  const errors = Array.from({ length: 100 }, () => new Promise((done) => socket.write(Buffer.alloc(100), done)));
  account.noteWrite();
  expect(account.isOpen).toBe(false);
  finishWrite();
  expect(new Set(await Promise.all(errors)).size).toBe(1);
});

test('shares the time between new connections and the work of clients', async () => {
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  let isOver = false;
  onTestFinished(() => {
    isOver = true;
    clock.mockRestore();
  });
  const budget = new ConnectionBudget(LIMITS);
  let steps = 0;
  const account = budget.open(new Socket());
  account.notePermitted('client');
  account.run(() => {
    nowMs += 5;
    steps++;
    return !isOver;
  });
  for (let turn = 0; turn < 100; turn++) {
    nowMs += 0.25;
    budget.open(new Socket());
    await setImmediate();
  }
  expect(steps).toBeGreaterThan(3);
  expect(steps).toBeLessThan(10);
});
