/** A large change of an administrator holds up no heartbeat, and gives way to a fencing or an election. */
import { expect, test } from 'vitest';
import { ValueChanges } from '../../../src/controller/losses/value-changes.ts';
import type { BrokerHeartbeatCommand, Command } from '../../../src/schema/commands/commands.ts';
import type { CommandResult } from '../../../src/schema/descriptions.ts';
import { codeOf, create, OPTIONS, SingleNode } from './single-node.ts';

const PARTITIONS = 60_000;
const { brokerSessionTimeoutMs, commandTimeoutMs } = OPTIONS.timers;

interface Scene {
  readonly node: SingleNode;
  /** Heartbeats of the brokers 101 and 102 that keep them unfenced. */
  readonly first: BrokerHeartbeatCommand;
  readonly second: BrokerHeartbeatCommand;
}

/** A transaction of this node stops after a few batches until the disk has flushed them. */
function scene(): Scene {
  const node = new SingleNode({ maxBatchBytes: 8_000, maxUncommittedBytes: 20_000 }, { flushBoundMs: 60_000 });
  const [first, second] = [101, 102].map((id) => node.registerBroker(id) as BrokerHeartbeatCommand);
  if (first === undefined || second === undefined) throw new Error('two brokers were registered');
  node.run(first);
  node.run(second);
  return { node, first, second };
}

function begin(node: SingleNode, command: Command = create('large', PARTITIONS)): readonly CommandResult[] {
  const results = node.submit(command);
  node.settleWithoutDisk();
  expect(node.driver.inspect().state.openTransactionOffset).not.toBeNull();
  return results;
}

/** Lets the disk work, one operation at a time. */
function runUntil(node: SingleNode, isDone: () => boolean): void {
  for (node.settleWithoutDisk(); !isDone(); node.settleWithoutDisk()) expect(node.disk.pumpOne()).toBe(true);
}

function isFenced(node: SingleNode, brokerId: number): boolean {
  return node.driver.inspect().state.brokers.get(brokerId)?.fenced === true;
}

/** The change has succeeded once, and was placed only after the fencing. */
function expectCreatedWithout(node: SingleNode, created: readonly CommandResult[], brokerId: number): void {
  expect(created).toEqual([]);
  node.settle();
  expect(created).toMatchObject([{ reply: { topics: [{ result: { partitions: PARTITIONS } }] } }]);
  for (const _ of ['as it runs', 'after a crash']) {
    const { partitions } = node.driver.inspect().state;
    expect([partitions.liveRows, partitions.assignedTo(brokerId)]).toEqual([PARTITIONS, 0]);
    node.crash();
  }
}

test('a heartbeat that changes nothing gets its reply within the transaction', () => {
  const { node, first } = scene();
  begin(node);
  const { openTransactionOffset } = node.driver.inspect().state;
  const replies = node.submit(first);
  node.settleWithoutDisk();
  expect(replies.map(codeOf)).toEqual(['reply']);
  expect(node.driver.inspect().state.openTransactionOffset).toBe(openTransactionOffset);
});

test('a refused heartbeat waits for the end of the transaction, and does not end it', () => {
  const { node, first } = scene();
  const created = begin(node);
  const { openTransactionOffset } = node.driver.inspect().state;
  const replies = node.submit({ ...first, brokerEpoch: first.brokerEpoch + 1 });
  const begins = new Set<number | null>();
  runUntil(node, () => begins.add(node.driver.inspect().state.openTransactionOffset) && replies.length > 0);
  expect([...created, ...replies].map(codeOf)).toEqual(['reply', 'STALE_BROKER_EPOCH']);
  expect(begins).toEqual(new Set([openTransactionOffset, null]));
});

test('a broker that asks to be fenced is fenced first', () => {
  const { node, second } = scene();
  const created = begin(node);
  const replies = node.submit({ ...second, wantFence: true });
  runUntil(node, () => replies.length > 0);
  expect(replies).toMatchObject([{ reply: { isFenced: true } }]);
  expectCreatedWithout(node, created, 102);
});

test('a broker whose session expires is fenced first', () => {
  const { node, first } = scene();
  node.advance(brokerSessionTimeoutMs - 100);
  node.run(first);
  const created = begin(node);
  node.advanceWithoutDisk(101);
  runUntil(node, () => isFenced(node, 102));
  expectCreatedWithout(node, created, 102);
});

test('a broker whose process has ended is fenced first', () => {
  const { node } = scene();
  const created = begin(node);
  const directories = node.driver.inspect().state.brokers.get(102)?.logDirs ?? [];
  node.driver.noteEvidence({ kind: 'processEnded', brokerId: 102, directories });
  runUntil(node, () => isFenced(node, 102));
  expectCreatedWithout(node, created, 102);
});

test("a broker's command overtakes the second attempt, and an administrator's does not", () => {
  const { node, first, second } = scene();
  const created = begin(node);
  const deleted = node.submit({ kind: 'DeleteTopics', topics: [{ name: 'large' }] });
  const { brokerId, brokerEpoch } = first;
  const allocated = node.submit({ kind: 'AllocateProducerIds', brokerId, brokerEpoch });
  node.submit({ ...second, wantFence: true });
  runUntil(node, () => allocated.length > 0);
  expect(created).toEqual([]);
  node.settle();
  expect(deleted).toMatchObject([{ reply: { topics: [{ name: 'large', failure: null }] } }]);
});

test('a change no longer gives way when half of its time has passed', () => {
  const { node, first, second } = scene();
  const created = begin(node);
  for (let passedMs = 0; passedMs <= commandTimeoutMs / 2; passedMs += 1000) {
    node.advanceWithoutDisk(1000);
    node.submit(first);
    node.submit(second);
  }
  const replies = node.submit({ ...second, wantFence: true });
  runUntil(node, () => replies.length > 0);
  expect(created.map(codeOf)).toEqual(['reply']);
  expect(node.driver.inspect().state.partitions.assignedTo(102)).toBe(PARTITIONS / 2);
});

test('a fencing holds up the heartbeats of its own broker, and no others', () => {
  const { node, first, second } = scene();
  node.run(create('large', PARTITIONS));
  const fenced = begin(node, { ...first, wantFence: true });
  const [own, other] = [node.submit(first), node.submit(second)];
  node.settleWithoutDisk();
  expect([fenced, own, other].map(([result]) => codeOf(result))).toEqual(['nothing yet', 'nothing yet', 'reply']);
});

test('a fencing gives way to nothing', () => {
  const { node, first, second } = scene();
  node.run(create('large', PARTITIONS));
  const fenced = begin(node, { ...first, wantFence: true });
  const replies = node.submit({ ...second, wantFence: true });
  runUntil(node, () => replies.length > 0);
  expect(fenced.map(codeOf)).toEqual(['reply']);
});

test('the audit log gets each value of a change that was decided twice only once', () => {
  const { node, second } = scene();
  const names = Array.from({ length: 3000 }, (_, n) => `topic-${n}`);
  node.run({ ...create(''), topics: names.flatMap((name) => create(name).topics) });
  const configs = [{ name: 'retention.ms', operation: 'SET', value: '1000' }] as const;
  const resources = names.map((resourceName) => ({ resourceType: 'TOPIC', resourceName, configs }) as const);
  const valueChanges = new ValueChanges();
  const command = { kind: 'IncrementalAlterConfigs', resources, validateOnly: false, valueChanges } as const;
  const changed = begin(node, command);
  node.submit({ ...second, wantFence: true });
  node.settle();
  expect(changed.map(codeOf)).toEqual(['reply']);
  const values = resources.map((resource) => valueChanges.ofConfigs(resource)?.values);
  expect(values).toEqual(names.map(() => [{ name: 'retention.ms', before: null, after: '1000' }]));
});
