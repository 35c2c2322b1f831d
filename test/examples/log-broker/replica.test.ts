/** Tests which requests a single replica accepts and rejects. The golden scripts test replicas together. */
import { beforeEach, describe, expect, test } from 'vitest';
import type { Acks, IsrMember, LedPartition, Produced } from '../../../examples/log-broker/src/core/leader.ts';
import type { LogFailure } from '../../../examples/log-broker/src/core/log-error.ts';
import { resolveReplicaOptions } from '../../../examples/log-broker/src/core/options.ts';
import { Replica } from '../../../examples/log-broker/src/core/replica.ts';
import { must } from '../../../src/base/assert.ts';
import { MemoryLog } from './memory-log.ts';

const PARTITION: LedPartition = {
  leaderEpoch: 5,
  partitionEpoch: 7,
  isr: [1, 2],
  replicas: [1, 2, 3],
  leaderRecoveryState: 'RECOVERED',
};
/** A time in 2026. */
const WALL_MS = 1_780_000_000_000;
const PULL = { brokerId: 2, brokerEpoch: 40, leaderEpoch: 5, offset: 0, lastEpoch: null };

let log: MemoryLog;
let replica: Replica;
let asked: (readonly IsrMember[])[];
let dead: number[];

beforeEach(() => {
  log = new MemoryLog();
  asked = [];
  dead = [];
  const ports = {
    brokerId: 1,
    name: 't-0',
    alterIsr: (members: readonly IsrMember[]) => asked.push(members),
    isAlive: (brokerId: number) => !dead.includes(brokerId),
    changed: () => undefined,
  };
  const options = { replicaLagMs: 1000, maxWaitingProduces: 2, maxMessageBytes: 10 };
  replica = new Replica(log, ports, resolveReplicaOptions(options));
});

/** Produces messages, and returns all responses. */
function produce(texts: readonly string[], acks: Acks = -1, minInsyncReplicas = 1): (Produced | LogFailure)[] {
  const responses: (Produced | LogFailure)[] = [];
  const messages = texts.map((text) => ({ key: null, value: Buffer.from(text) }));
  const reply = (response: Produced | LogFailure): number => responses.push(response);
  replica.produce({ messages, wallMs: WALL_MS, acks, minInsyncReplicas, deadlineMs: 500, reply }, 0);
  return responses;
}

function flush(): void {
  log.flush();
  replica.flushed(0);
}

function leader() {
  const { role } = replica;
  if (role.kind !== 'leader') throw new Error('it does not lead');
  return role.leader;
}

describe('a replica without a role', () => {
  test('rejects every request because it is not the leader', () => {
    expect(produce(['a'])).toMatchObject([{ code: 'NOT_LEADER_OR_FOLLOWER', maybeAppended: false }]);
    expect(replica.read(0, 100)).toMatchObject({ code: 'NOT_LEADER_OR_FOLLOWER' });
    expect(replica.notePull({ ...PULL, leaderEpoch: -1 }, 0)).toMatchObject({ code: 'NOT_LEADER_OR_FOLLOWER' });
  });

  test('a follower rejects every request, and names the leader', () => {
    replica.becomeFollower(3, 5);
    expect(replica.read(0, 100)).toMatchObject({ message: 'broker 1 does not lead t-0: its leader is broker 3' });
    replica.becomeFollower(-1, 6);
    expect(replica.read(0, 100)).toMatchObject({ message: 'broker 1 does not lead t-0: it has no leader now' });
  });
});

test('stamps messages with the wall clock, not the monotonic clock', () => {
  replica.becomeLeader(PARTITION, 0);
  produce(['a', 'b'], 1);
  expect(log.entries.map(({ timestampMs }) => timestampMs)).toEqual([WALL_MS, WALL_MS]);
});

test('rejects a pull with another leader epoch, and does not count it as an acknowledgement', () => {
  replica.becomeLeader(PARTITION, 0);
  const responses = produce(['a']);
  flush();
  const acknowledging = { ...PULL, offset: 1, lastEpoch: 5 };
  expect(replica.notePull({ ...acknowledging, leaderEpoch: 4 }, 0)).toMatchObject({ code: 'FENCED_LEADER_EPOCH' });
  expect(replica.notePull({ ...acknowledging, leaderEpoch: 6 }, 0)).toMatchObject({ code: 'UNKNOWN_LEADER_EPOCH' });
  expect(replica.handlePull({ ...acknowledging, leaderEpoch: 4 })).toMatchObject({ kind: 'refused' });
  expect(replica.highWatermark).toBe(0);
  expect(replica.notePull(acknowledging, 0)).toBeNull();
  expect(replica.highWatermark).toBe(1);
  expect(responses).toEqual([{ baseOffset: 0, leaderEpoch: 5 }]);
});

test('ignores a role change with the same or an older leader epoch', () => {
  replica.becomeLeader(PARTITION, 0);
  const before = leader();
  replica.becomeFollower(2, 4);
  replica.becomeFollower(2, 5);
  replica.becomeLeader(PARTITION, 0);
  expect(leader()).toBe(before);
  replica.updated({ ...PARTITION, leaderEpoch: 4, partitionEpoch: 9, isr: [1] }, 0);
  expect(leader().isr).toEqual([1, 2]);
});

test('a role change keeps the high watermark, and fails waiting writes as possibly appended', () => {
  replica.becomeLeader({ ...PARTITION, isr: [1] }, 0);
  produce(['a']);
  flush();
  expect(replica.highWatermark).toBe(1);
  const waiting = produce(['b'], 1);
  replica.becomeFollower(2, 6);
  expect(waiting).toMatchObject([{ code: 'NOT_LEADER_OR_FOLLOWER', maybeAppended: true }]);
  expect(replica.highWatermark).toBe(1);
  replica.becomeLeader({ ...PARTITION, leaderEpoch: 7 }, 0);
  expect(replica.highWatermark).toBe(1);
});

describe('produce', () => {
  beforeEach(() => replica.becomeLeader(PARTITION, 0));

  test('responds before the flush with acks=0, and after it with acks=1', () => {
    expect(produce(['a'], 0)).toEqual([{ baseOffset: 0, leaderEpoch: 5 }]);
    const responses = produce(['b', 'c'], 1);
    expect(responses).toEqual([]);
    flush();
    expect(responses).toEqual([{ baseOffset: 1, leaderEpoch: 5 }]);
  });

  test('rejects an invalid write as not appended, and keeps it out of the log', () => {
    expect(produce([])).toMatchObject([{ code: 'INVALID_REQUEST', maybeAppended: false }]);
    expect(produce(['12345678901'])).toMatchObject([{ code: 'MESSAGE_TOO_LARGE', maybeAppended: false }]);
    expect(produce(['a'], -1, 3)).toMatchObject([{ code: 'NOT_ENOUGH_REPLICAS', maybeAppended: false }]);
    expect(log.endOffset).toBe(0);
    produce(['a']);
    produce(['b']);
    expect(produce(['c'])).toMatchObject([{ code: 'OVERLOADED', maybeAppended: false }]);
    expect(log.endOffset).toBe(2);
  });

  test('fails a write that times out once, as possibly appended', () => {
    const responses = produce(['a']);
    flush();
    replica.tick(499);
    expect(responses).toEqual([]);
    replica.tick(500);
    replica.notePull({ ...PULL, offset: 1, lastEpoch: 5 }, 501);
    expect(responses).toMatchObject([{ code: 'REQUEST_TIMED_OUT', maybeAppended: true }]);
  });
});

describe('pulls', () => {
  beforeEach(() => replica.becomeLeader(PARTITION, 0));

  test('rejects a pull from a broker that has no replica', () => {
    expect(replica.notePull({ ...PULL, brokerId: 9 }, 0)).toMatchObject({ code: 'NOT_LEADER_OR_FOLLOWER' });
  });

  test('rejects a pull with a stale broker epoch', () => {
    produce(['a']);
    flush();
    expect(replica.notePull({ ...PULL, brokerEpoch: 41 }, 0)).toBeNull();
    const late = { ...PULL, offset: 1, lastEpoch: 5 };
    expect(replica.notePull(late, 0)).toMatchObject({ code: 'STALE_BROKER_EPOCH' });
    expect(replica.highWatermark).toBe(0);
  });

  test('returns the truncation point for a pull past the end or with an unknown epoch', () => {
    produce(['a', 'b']);
    flush();
    for (const [offset, lastEpoch] of [
      [3, 5],
      [2, 4],
      [2, null],
    ] as const) {
      expect(replica.notePull({ ...PULL, offset, lastEpoch }, 0)).toBeNull();
    }
    expect(replica.handlePull({ ...PULL, offset: 3, lastEpoch: 5 })).toEqual({
      kind: 'diverging',
      end: { epoch: 5, endOffset: 2 },
    });
    expect(replica.handlePull({ ...PULL, offset: 2, lastEpoch: 4 })).toEqual({
      kind: 'diverging',
      end: { epoch: -1, endOffset: 0 },
    });
    expect(replica.highWatermark).toBe(0);
    expect(must(leader().followers.get(2), 'it follows').endOffset).toBeNull();
  });
});

describe('pulls to a leader with older entries', () => {
  test('returns the end of the previous epoch for a pull with an unknown epoch', () => {
    const messages = ['a', 'b', 'c'].map((text) => ({ key: null, value: Buffer.from(text) }));
    log.append(messages, 3, 0);
    replica.becomeLeader(PARTITION, 0);
    const pull = { ...PULL, offset: 2, lastEpoch: 4 };
    expect(replica.handlePull(pull)).toEqual({ kind: 'diverging', end: { epoch: 3, endOffset: 3 } });
    expect(replica.handlePull({ ...pull, lastEpoch: 3 })).toMatchObject({ kind: 'entries' });
    expect(replica.handlePull({ ...pull, offset: 4, lastEpoch: 3 })).toMatchObject({ kind: 'diverging' });
  });
});

test('requests the next ISR change only after the previous one has a response', () => {
  replica.becomeLeader({ ...PARTITION, isr: [1], replicas: [1, 2, 3] }, 0);
  replica.notePull(PULL, 0);
  replica.notePull({ ...PULL, brokerId: 3, brokerEpoch: 41 }, 0);
  expect(asked).toEqual([
    [
      { brokerId: 1, brokerEpoch: -1 },
      { brokerId: 2, brokerEpoch: 40 },
    ],
  ]);
  leader().isrAltered([1, 2], 8, 0);
  replica.notePull({ ...PULL, brokerId: 3, brokerEpoch: 41 }, 0);
  expect(asked.at(-1)?.map(({ brokerId }) => brokerId)).toEqual([1, 2, 3]);
});

test('after a rejected ISR change, keeps the old ISR and backs off', () => {
  replica.becomeLeader({ ...PARTITION, isr: [1] }, 0);
  replica.notePull(PULL, 0);
  leader().isrRefused(100);
  replica.notePull(PULL, 299);
  expect(asked).toHaveLength(1);
  replica.notePull(PULL, 300);
  expect(asked).toHaveLength(2);
});

test('neither adds a fenced or stopping broker to the ISR nor waits for it', () => {
  replica.becomeLeader({ ...PARTITION, isr: [1] }, 0);
  dead = [2];
  replica.notePull(PULL, 0);
  expect(asked).toEqual([]);
  const responses = produce(['a']);
  flush();
  expect(responses).toEqual([{ baseOffset: 0, leaderEpoch: 5 }]);
});

test('does not wait for a restarted broker that has much to copy', () => {
  replica.becomeLeader({ ...PARTITION, isr: [1] }, 0);
  produce(['a']);
  flush();
  replica.notePull({ ...PULL, offset: 1, lastEpoch: 5 }, 0);
  leader().isrRefused(0);
  replica.notePull({ ...PULL, brokerEpoch: 41 }, 10);
  const responses = produce(['b']);
  flush();
  expect(responses).toEqual([{ baseOffset: 1, leaderEpoch: 5 }]);
});

test('does not add a broker to the ISR until it keeps up with the leader', () => {
  replica.becomeLeader({ ...PARTITION, isr: [1, 3] }, 0);
  produce(['a']);
  flush();
  replica.notePull({ ...PULL, brokerId: 3, offset: 1, lastEpoch: 5 }, 0);
  produce(['b']);
  flush();
  // It has everything below the high watermark, but has never reached the end of the log.
  replica.notePull({ ...PULL, offset: 1, lastEpoch: 5 }, 10);
  expect(asked).toEqual([]);
  replica.notePull({ ...PULL, offset: 2, lastEpoch: 5 }, 20);
  expect(asked).toHaveLength(1);
  leader().isrAltered([1, 3, 2], 8, 20);
  replica.tick(30);
  expect(asked).toHaveLength(1);
});

test('reports at once that it has recovered after an unclean election', () => {
  replica.becomeLeader({ ...PARTITION, isr: [1], leaderRecoveryState: 'RECOVERING' }, 0);
  replica.tick(0);
  expect(asked).toEqual([[{ brokerId: 1, brokerEpoch: -1 }]]);
  leader().isrAltered([1], 8, 0);
  replica.tick(0);
  expect(asked).toHaveLength(1);
});

test('ignores an ISR update that is older than the current one', () => {
  replica.becomeLeader({ ...PARTITION, isr: [1] }, 0);
  leader().isrAltered([1, 2], 9, 0);
  replica.updated({ ...PARTITION, partitionEpoch: 8, isr: [1, 3] }, 0);
  leader().isrAltered([1], 7, 0);
  expect(leader().isr).toEqual([1, 2]);
  replica.updated({ ...PARTITION, partitionEpoch: 10, isr: [1, 3] }, 0);
  expect(leader().isr).toEqual([1, 3]);
});

test('forgets a replica that moves away, and makes a new replica catch up', () => {
  replica.becomeLeader({ ...PARTITION, isr: [1], replicas: [1, 2] }, 0);
  replica.updated({ ...PARTITION, partitionEpoch: 8, isr: [1], replicas: [1, 4] }, 0);
  expect([...leader().followers.keys()]).toEqual([4]);
  expect(must(leader().followers.get(4), 'it follows').behindMs(1, 0)).toBe(Number.POSITIVE_INFINITY);
});
