import { expect, test } from 'vitest';
import {
  bestLeader,
  bestRestoredLeader,
  electionLoss,
  type ReplicaLog,
  type ReportedLog,
} from '../../../src/metadata/partitions/log-end.ts';
import { logFrom, logTo } from '../../fixtures/reported-logs.ts';

/** Of brokers 1, 2 and so on. Broker 1 is Kafka's choice. */
type Logs = readonly (ReportedLog | null)[];

function replicasWith(logs: Logs): readonly ReplicaLog[] {
  return logs.map((logEnd, at) => ({ brokerId: at + 1, isAvailable: true, logEnd }));
}

test.each<[string, Logs]>([
  ['has not reported', [null, logTo(100)]],
  ['is the only one that has reported', [logTo(5), null]],
  ['is as long as the other log', [logTo(100), logTo(100)]],
  ['was emptied, and an old leader still has the deleted messages', [logFrom(105), logTo(120)]],
  ['has messages, and a longer log was emptied before an unclean election', [logTo(60, 2), logFrom(100)]],
  ['has deleted messages that a longer log still has', [logFrom(50, { 0: 100 }), logFrom(49, { 0: 120 })]],
  ['has messages that a later epoch has replaced', [logTo(100), logFrom(0, { 0: 99, 1: 150 })]],
  ['ends in an epoch that the longer log lacks', [logFrom(0, { 0: 50, 1: 60 }), logFrom(0, { 0: 70, 2: 150 })]],
  ['ends in an epoch that the longer log has deleted', [logTo(60), logFrom(80, { 1: 100 })]],
  ['has messages without an epoch', [{ ...logTo(60), epoch: -1, epochEnds: [] }, logTo(100)]],
  ['lacks only messages that a third log has deleted', [logTo(60), logTo(100), logFrom(100)]],
])("Kafka's choice stands if it %s", (_, logs) => {
  expect(bestLeader(1, replicasWith(logs))).toBe(1);
});

test.each<[string, Logs]>([
  ['goes on in the same epoch', [logTo(99), logTo(100)]],
  ['goes on in later epochs', [logTo(50), logFrom(0, { 0: 50, 1: 60, 4: 70 })]],
  ['goes on, and retention has deleted more of it', [logFrom(10, { 0: 90 }), logFrom(40, { 0: 100 })]],
  ['goes on where an emptied log ends', [logFrom(105), logFrom(105, { 3: 110 })]],
  ['is compared with a new disk', [logTo(0), logFrom(70, { 3: 110 })]],
  ['was emptied, and the others are new or stale', [logTo(0), logFrom(105), logTo(120)]],
  ['has a later epoch than a longer one', [logTo(50), logFrom(0, { 0: 60, 1: 70 }), logTo(100)]],
  ['is the first of two equal ones', [logTo(50), logTo(60), logTo(60)]],
])('another log leads if it %s', (_, logs) => {
  expect(bestLeader(1, replicasWith(logs))).toBe(2);
});

test.each<[string, Logs, number]>([
  ['a later epoch beats a longer log', [logTo(120), logFrom(0, { 0: 100, 1: 105 })], 2],
  ['the longest log leads wherever retention has left the starts', [logTo(0), logFrom(10, { 0: 90 }), logTo(99)], 3],
  ['a log that starts after an emptied one leads', [logTo(120), logFrom(100), logFrom(100, { 1: 105 })], 3],
  ['an emptied log beats a new one', [logTo(0), logFrom(105)], 2],
  ['an emptied saved leader keeps the deleted messages away', [logFrom(105), logTo(120)], 1],
  ['an emptied log does not replace the messages of the saved leader', [logTo(60, 2), logFrom(100)], 1],
  ['a stale log does not beat an emptied one where the partition was moved', [logTo(0), logTo(120), logFrom(105)], 3],
  ['the saved leader stands while its log is not known', [null, logTo(5)], 1],
])('after a restore, %s', (_, logs, leader) => {
  expect(bestRestoredLeader(1, replicasWith(logs))).toBe(leader);
});

test.each<[string, Logs, string]>([
  ['the messages that an emptied leader lacks', [logFrom(100), logTo(60, 2)], 'its newer messages would be lost'],
  ['the offsets of an emptied log', [logTo(60, 2), logFrom(100)], 'at least 40 offsets would be lost'],
  ['a later epoch that has diverged', [logTo(100), logFrom(0, { 0: 99, 1: 150 })], 'at least 50 offsets would be lost'],
])('the forecast of an election names %s', (_, logs, words) => {
  expect(electionLoss(1, replicasWith(logs))).toMatchObject({
    mayLoseRecords: true,
    words: expect.stringContaining(words),
  });
});
