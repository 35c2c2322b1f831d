/** Exceeds each limit of consensus, and checks the error code and the counters. */
import { expect, test } from 'vitest';
import { type Epoch, offset } from '../../src/base/ids.ts';
import type { RaftRequest } from '../../src/raft/messages.ts';
import type { RaftOptionsInput } from '../../src/raft/options.ts';
import type { Raft } from '../../src/raft/raft.ts';
import { because } from '../../src/raft/role-change-reason.ts';
import { ask, directoryOf, errorsOf, fetchRequest, raftOf, restored, soleLeader } from './one-raft.ts';

function head(id: number): Pick<Extract<RaftRequest, { kind: 'ReadOffset' }>, 'clusterId' | 'replica' | 'epoch'> & {
  readonly incarnationId: null;
} {
  return { clusterId: 'c', replica: { id, directoryId: directoryOf(id) }, incarnationId: null, epoch: 1 as Epoch };
}

const SNAPSHOT = { snapshotId: { offset: offset(3), epoch: 1 as Epoch }, position: 0, maxBytes: 10 };

interface Case {
  readonly limitName: string;
  readonly options: Partial<RaftOptionsInput>;
  readonly asked: string;
  readonly request: (id: number) => RaftRequest;
}

const CASES: readonly Case[] = [
  {
    limitName: 'parked_fetches',
    options: { maxParkedFetches: 2 },
    asked: 'fetches',
    request: (id) => fetchRequest(id),
  },
  { limitName: 'observers', options: { maxObservers: 2 }, asked: 'fetches', request: (id) => fetchRequest(id) },
  {
    limitName: 'observers',
    options: { maxObservers: 2 },
    asked: 'snapshot fetches',
    request: (id) => ({ kind: 'FetchSnapshot', ...head(id), ...SNAPSHOT }),
  },
  {
    limitName: 'read_offset_questions',
    options: { maxParkedFetches: 2 },
    asked: 'read offset requests',
    request: (id) => ({ kind: 'ReadOffset', ...head(id) }),
  },
];

/** Its first record is not committed yet, so that requests wait. */
function newLeader(options: Partial<RaftOptionsInput>): Raft {
  const raft = raftOf(1, restored([1]), options);
  for (const version of [1, 2]) raft.step({ kind: 'statePersisted', version }, 0);
  raft.takeEffects();
  return raft;
}

function use(raft: Raft, name: string, nowMs = 0): unknown {
  return raft.bounds(nowMs).find((use) => use.name === name);
}

test.each(CASES)(
  'rejects $asked beyond the limit $limitName, and keeps the count after resigning',
  ({ limitName: limitUse, options, request }) => {
    const raft = newLeader(options);
    expect(use(raft, limitUse)).toEqual({ name: limitUse, inUse: 0, limit: 2, refused: 0 });
    for (const id of [2, 3, 4]) ask(raft, request(id));
    expect(errorsOf(raft).filter((error) => error === 'OVERLOADED')).toHaveLength(1);
    expect(use(raft, limitUse)).toEqual({ name: limitUse, inUse: 2, limit: 2, refused: 1 });
    raft.step({ kind: 'resign', reason: because('slow-flush', 'a test') }, 0);
    expect(use(raft, limitUse)).toEqual({ name: limitUse, inUse: 0, limit: 2, refused: 1 });
  },
);

test('an observer whose session has expired does not count towards the limit', () => {
  const raft = soleLeader({ observerSessionMs: 1_000 });
  for (const id of [2, 3]) ask(raft, fetchRequest(id));
  expect(use(raft, 'observers', 1_000)).toMatchObject({ inUse: 2 });
  expect(use(raft, 'observers', 1_001)).toMatchObject({ inUse: 0 });
});
