import { expect, test } from 'vitest';
import { LockOut } from '../../../src/node/watch/lock-out.ts';
import type { ReportNodeReply } from '../../../src/schema/commands/node-reports.ts';

const STEP_MS = 50;
const REPLY: ReportNodeReply = { kind: 'ReportNode', isEnabled: true, intervalMs: 0, watched: [], end: null };

/** A node that has just locked the clients of its broker out. */
class LockedNode {
  epoch = 7;
  offset = 10;
  isLockedOut = false;
  isFrozen = false;
  areDisksHung = false;
  #nowMs = 0;
  readonly #queries: ((offset: number) => void)[] = [];
  readonly lockOut = new LockOut({
    runningEpoch: () => this.epoch,
    isLockedOut: () => this.isLockedOut,
    lockOut: (done) => {
      this.isLockedOut = true;
      done();
    },
    letIn: () => {
      this.isLockedOut = false;
    },
    queryOffset: (done) => this.#queries.push(done),
    reportNow: () => {},
    nowMs: () => this.#nowMs,
  });

  constructor() {
    this.pass(STEP_MS, { lockOutEpoch: 7 });
  }

  /** Without `orders`, no controller replies. Returns whether the clients are still locked out. */
  pass(ms: number, orders?: Partial<ReportNodeReply>): boolean {
    for (const endMs = this.#nowMs + ms; this.#nowMs < endMs;) {
      this.#nowMs += STEP_MS;
      if (orders !== undefined) this.lockOut.noteReply({ ...REPLY, ...orders }, this.lockOut.id ?? undefined);
      this.lockOut.step(this.areDisksHung);
      if (!this.isFrozen) this.#queries.pop()?.(this.offset);
    }
    return this.isLockedOut;
  }
}

test('lets clients in only when the broker shows an image after the one with the change', () => {
  const node = new LockedNode();
  const isOutAt = (offset: number): boolean => {
    node.offset = offset;
    return node.pass(2_000, { letIn: { offset: 20, timeoutMs: 9_000 } });
  };
  expect([19, 25, 26].map(isOutAt)).toEqual([true, true, false]);
});

test('lets clients in at once if nothing has changed', () => {
  expect(new LockedNode().pass(STEP_MS, { letIn: { offset: 0, timeoutMs: 9_000 } })).toBe(false);
});

test.each([
  ['no controller replies', undefined],
  ['a new controller replies', { letIn: { offset: 20, timeoutMs: 0 } }],
  ['a controller of the former release replies', {}],
])('gives a working broker its clients back after 2.5 s if %s', (_, orders) => {
  const node = new LockedNode();
  expect([node.pass(2_450, orders), node.pass(STEP_MS, orders)]).toEqual([true, false]);
});

test.each(['isFrozen', 'areDisksHung'] as const)('keeps clients out without a controller while %s', (fault) => {
  const node = new LockedNode();
  node[fault] = true;
  expect(node.pass(60_000)).toBe(true);
  node[fault] = false;
  expect([node.pass(2_400), node.pass(200)]).toEqual([true, false]);
});

test('gives the lock-out another id after a gap', () => {
  const node = new LockedNode();
  node.isLockedOut = false;
  expect(node.lockOut.id).toBeNull();
  node.pass(STEP_MS);
  expect(node.lockOut.id).toBe(2);
});

test('keeps no client out of the next process', () => {
  const node = new LockedNode();
  node.epoch = 8;
  expect(node.pass(STEP_MS, { lockOutEpoch: 7 })).toBe(false);
});

test('keeps up its own lock-out when the reply to an earlier report arrives', () => {
  const node = new LockedNode();
  node.lockOut.beginFor(10_000);
  node.lockOut.noteReply(REPLY, undefined);
  expect(node.pass(1_000)).toBe(true);
  expect(node.pass(1_000, { letIn: { offset: 0, timeoutMs: 5_000 } })).toBe(false);
});
