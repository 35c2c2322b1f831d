/** However a driver stops, every command gets a result and the host is notified. */
import { expect, test } from 'vitest';
import type { FollowSink } from '../../../src/engine/driver/ports.ts';
import type { CommandResult } from '../../../src/schema/descriptions.ts';
import { codeOf, create, nodeWithBroker } from './single-node.ts';

/** Counts what it receives, and is full after each message. */
class FullSink implements FollowSink {
  pieces = 0;
  snapshotBegin = (): boolean => this.#take();
  snapshotChunk = (): boolean => this.#take();
  snapshotEnd = (): boolean => this.#take();
  batches = (): boolean => this.#take();
  failed = (): void => {};
  #take(): boolean {
    this.pieces++;
    return false;
  }
}

test('a command that commits during a graceful stop gets its reply', () => {
  const node = nodeWithBroker();
  const created = node.submit(create('t', 1));
  node.settleWithoutDisk();
  node.driver.shutdown();
  node.settle();
  expect(node.stopped).toBe(true);
  expect(created.map(codeOf)).toEqual(['reply']);
});

test('a graceful stop during a transaction answers earlier commands and discards the transaction', () => {
  const node = nodeWithBroker({ maxUncommittedBytes: 20_000, maxBatchBytes: 20_000 });
  const created = node.submit(create('t', 1));
  const large = node.submit(create('large', 60_000));
  node.settleWithoutDisk();
  expect(node.driver.inspect().state.openTransactionOffset).not.toBeNull();
  node.driver.shutdown();
  node.settle();
  expect(node.stopped).toBe(true);
  expect(created.map(codeOf)).toEqual(['reply']);
  expect(large.map(codeOf)).toEqual(['NOT_CONTROLLER']);
  node.crash();
  expect(node.fatal).toBeNull();
  expect(node.run({ kind: 'ListTopics' }).topics.map((topic) => topic.name)).toEqual(['t']);
});

test("a graceful stop also answers a command submitted from the last reply's callback", () => {
  const node = nodeWithBroker();
  const results: CommandResult[] = [];
  node.driver.submit({ kind: 'ListTopics' }, (first) => {
    results.push(first);
    node.driver.submit({ kind: 'ListTopics' }, (second) => results.push(second));
  });
  node.driver.shutdown();
  node.settle();
  expect(node.stopped).toBe(true);
  expect(results.map(codeOf)).toEqual(['NOT_CONTROLLER', 'SHUTTING_DOWN']);
});

test('a graceful stop that ends by timeout leaves no timer running', () => {
  const node = nodeWithBroker();
  node.submit(create('t', 1));
  node.settleWithoutDisk();
  node.driver.shutdown();
  node.advanceWithoutDisk(400);
  expect(node.driver.status().role).toBe('resigned');
  expect(node.wakeAtMs).toBe(Number.POSITIVE_INFINITY);
  node.settle();
  expect(node.stopped).toBe(true);
  expect(node.wakeAtMs).toBe(Number.POSITIVE_INFINITY);
});

test('reports a failure if the disk fails while a graceful stop closes the log', () => {
  const node = nodeWithBroker();
  node.disk.fault = (op) => (op.kind === 'write' ? { code: 'IO', message: `write ${op.path}: EIO` } : null);
  node.driver.shutdown();
  node.settle();
  expect(node.stopped).toBe(false);
  expect(node.fatal?.message).toContain('EIO');
});

test('sends nothing more to a broker after a fatal error, even if its stream drains', () => {
  const node = nodeWithBroker();
  const sink = new FullSink();
  const handle = node.driver.follow({ position: null, followerName: 'slow' }, sink);
  node.settle();
  node.run(create('t', 1));
  node.disk.fault = (op) => (op.kind === 'flush' ? { code: 'IO', message: 'flush: EIO' } : null);
  node.submit(create('u', 1));
  node.settle();
  expect(node.fatal).not.toBeNull();
  expect(sink.pieces).toBe(1);
  handle.resume();
  node.settle();
  expect(sink.pieces).toBe(1);
});
