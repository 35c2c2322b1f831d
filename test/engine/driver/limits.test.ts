/** Exceeds each limit of the driver, and checks the error code and the counters. */
import { expect, test } from 'vitest';
import { type Epoch, offset } from '../../../src/base/ids.ts';
import type { BoundUse } from '../../../src/base/limiter.ts';
import type { DriverOptions } from '../../../src/engine/driver/options.ts';
import { RaftResponses } from '../../../src/engine/driver/raft-responses.ts';
import { SnapshotStore } from '../../../src/engine/driver/snapshots/snapshot-store.ts';
import { snapshotPath } from '../../../src/engine/storage/layout.ts';
import type { ReplyTo } from '../../../src/raft/events.ts';
import type { FetchSnapshotResponse, RaftResponse } from '../../../src/raft/messages.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';
import { LogHarness, newDisk } from '../storage/log-harness.ts';
import { defaultDependencies } from './context.ts';
import { codeOf, nodeWithBroker, SingleNode } from './single-node.ts';

function create(name: string): Command {
  const topic = { name, partitions: 1, replicationFactor: 1, assignments: null, configs: [] };
  return { kind: 'CreateTopics', topics: [topic], validateOnly: false };
}

const LIST_HERE: Command = { kind: 'ListTopics', consistency: 'local' };

function limitUseOf(node: SingleNode, name: string): Omit<BoundUse, 'name'> {
  const found = node.driver.bounds().find((use) => use.name === name);
  if (found === undefined) throw new Error(`no bound ${name}`);
  const { name: _, ...use } = found;
  return use;
}

/** `ask` makes one more request. Its error code is reported while the disk is stalled. */
interface Case {
  readonly name: string;
  readonly limits: Partial<DriverOptions['limits']>;
  readonly ask: (node: SingleNode, index: number, heartbeat: Command) => () => string;
  readonly code: string;
}

const submitted = (node: SingleNode, command: Command): (() => string) => {
  const results = node.submit(command);
  return () => codeOf(results[0]);
};

const CASES: readonly Case[] = [
  {
    name: 'waiting_commands',
    limits: { maxWaitingCommands: 3 },
    ask: (node, index) => submitted(node, create(`t${index}`)),
    code: 'OVERLOADED',
  },
  {
    name: 'waiting_heartbeats',
    limits: { maxWaitingCommands: 3 },
    ask: (node, _index, heartbeat) => submitted(node, heartbeat),
    code: 'OVERLOADED',
  },
  {
    name: 'waiting_reads',
    limits: { maxWaitingCommands: 3 },
    ask: (node) => submitted(node, LIST_HERE),
    code: 'OVERLOADED',
  },
  {
    name: 'follow_streams',
    limits: { maxFollowStreams: 3 },
    ask: (node) => {
      let code = 'nothing yet';
      const more = (): boolean => true;
      const failed = (why: { readonly code: string }): void => {
        code = why.code;
      };
      const sink = { snapshotBegin: more, snapshotChunk: more, snapshotEnd: more, batches: more, failed };
      node.driver.follow({ position: null, followerName: 'test' }, sink);
      return () => code;
    },
    code: 'OVERLOADED',
  },
];

test.each(CASES)('$name rejects and counts the requests beyond its limit', ({ name, limits, ask, code }) => {
  const node = nodeWithBroker(limits);
  const heartbeat = node.registerBroker(102);
  expect(limitUseOf(node, name)).toEqual({ inUse: 0, limit: 3, refused: 0 });
  const asked = Array.from({ length: 5 }, (_, index) => ask(node, index, heartbeat));
  expect(limitUseOf(node, name)).toEqual({ inUse: 3, limit: 3, refused: 2 });
  node.settle();
  expect(asked.map((report) => report()).filter((reported) => reported === code)).toHaveLength(2);
});

test.each(['waiting_commands', 'waiting_heartbeats'])(
  '%s also counts the commands that wait for their commit',
  (name) => {
    const node = nodeWithBroker({ maxWaitingCommands: 3 });
    const heartbeat = node.registerBroker(102);
    const one = (index: number): Command => (name === 'waiting_commands' ? create(`t${index}`) : heartbeat);
    const taken = [1, 2, 3].map((index) => node.submit(one(index)));
    // A command without records waits for the commit of earlier commands.
    node.settleWithoutDisk();
    expect(taken.flat()).toEqual([]);
    const refused = node.submit(one(4));
    node.settleWithoutDisk();
    expect(codeOf(refused[0])).toBe('OVERLOADED');
    expect(limitUseOf(node, name)).toEqual({ inUse: 3, limit: 3, refused: 1 });
    node.settle();
    expect(limitUseOf(node, name)).toEqual({ inUse: 0, limit: 3, refused: 1 });
    expect(codeOf(node.submit(one(5))[0])).toBe('nothing yet');
  },
);

test('rejects and counts a command that does not fit the uncommitted tail, and keeps the count later', () => {
  const limit = 1_000;
  const node = nodeWithBroker({ maxBatchBytes: limit, maxUncommittedBytes: limit });
  expect(limitUseOf(node, 'uncommitted_bytes')).toEqual({ inUse: 0, limit, refused: 0 });
  const results = Array.from({ length: 40 }, (_, index) => node.submit(create(`topic-${index}`)));
  node.settleWithoutDisk();
  const { inUse, refused } = limitUseOf(node, 'uncommitted_bytes');
  expect(inUse).toBeGreaterThan(limit / 2);
  expect(inUse).toBeLessThanOrEqual(limit);
  node.settle();
  const codes = results.map(([result]) => codeOf(result));
  expect(codes.filter((code) => code === 'UNCOMMITTED_TAIL_FULL')).toHaveLength(refused);
  expect(refused).toBeGreaterThan(0);
  node.submit(create('stalled'));
  node.settleWithoutDisk();
  node.disk.fault = () => ({ code: 'NO_SPACE', message: 'full' });
  while (node.driver.status().role === 'leader' && node.disk.pumpOne()) node.settleWithoutDisk();
  expect(node.driver.status().role).not.toBe('leader');
  expect(limitUseOf(node, 'uncommitted_bytes')).toEqual({ inUse: 0, limit, refused });
});

test('a transaction waits for space in the uncommitted tail instead of failing', () => {
  const node = nodeWithBroker({ maxBatchBytes: 8_000, maxUncommittedBytes: 20_000 });
  const topic = { name: 'large', partitions: 60_000, replicationFactor: 1, assignments: null, configs: [] };
  node.run({ kind: 'CreateTopics', topics: [topic], validateOnly: false });
  expect(limitUseOf(node, 'uncommitted_bytes').refused).toBe(0);
});

test('rejects and counts snapshot chunk requests beyond the limit until earlier reads finish', () => {
  const disk = newDisk();
  const { log } = new LogHarness(disk);
  const clock = { monotonicMs: () => 0, wallMs: () => 0 };
  const store = new SnapshotStore(
    { ...defaultDependencies(), disk, log, clock, raft: { snapshotWritten: () => {} } },
    [],
  );
  const snapshotId = { offset: offset(7), epoch: 1 as Epoch };
  disk.runSync([{ kind: 'write', path: snapshotPath(snapshotId), position: 0, chunks: [Uint8Array.of(1, 2, 3)] }]);
  store.add({ id: snapshotId, sizeBytes: 3 });
  const errors: string[] = [];
  const context = {
    transport: { request: () => {}, respond: (_to: ReplyTo, response: RaftResponse) => errors.push(response.error) },
    log,
    isStopped: () => false,
    fatal: (error: Error) => expect.unreachable(error.message),
  };
  const responses = new RaftResponses(context, store);
  const { limit } = responses.limitUse();
  const response: FetchSnapshotResponse = {
    kind: 'FetchSnapshot',
    error: 'NONE',
    epoch: 1 as Epoch,
    leader: null,
    content: { kind: 'slice', snapshotId, position: 0, maxBytes: 10 },
  };
  for (let i = 0; i < limit + 2; i++) responses.respond(i as ReplyTo, response);
  expect(errors).toEqual(['OVERLOADED', 'OVERLOADED']);
  expect(responses.limitUse()).toEqual({ name: 'snapshot_pieces', inUse: limit, limit, refused: 2 });
  disk.pump();
  expect(errors.filter((error) => error === 'NONE')).toHaveLength(limit);
  expect(responses.limitUse().inUse).toBe(0);
});

test('lists each limit once, and the same limits in every role', () => {
  const node = new SingleNode();
  const names = node.driver.bounds().map(({ name }) => name);
  expect(new Set(names).size).toBe(names.length);
  node.submit(create('stalled'));
  node.settleWithoutDisk();
  node.advanceWithoutDisk(301);
  expect(node.driver.bounds().map(({ name }) => name)).toEqual(names);
});
