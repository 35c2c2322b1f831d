/**
 * Results of elections, compared with the state of partitions and brokers: the smallest history that breaks the
 * invariant.
 */
import { beforeEach, test } from 'vitest';
import { type Failure, failure } from '../../../src/base/error.ts';
import type { ElectionType, ElectLeadersReply } from '../../../src/schema/commands/commands.ts';
import { CommittedLog, change, completedCommand, partitionChange, receivedCommand } from './committed-log.ts';
import { BrokerContents, PartitionContents } from './contents.ts';
import { ElectionResults } from './election-results.ts';
import { breaks } from './fixture.ts';

const STALE_MS = 100;

let log: CommittedLog;
let oracle: ElectionResults;
beforeEach(() => {
  const now = (): number => log.nowMs;
  const contents = new PartitionContents({ now });
  const brokers = new BrokerContents(now);
  oracle = new ElectionResults({ contents, brokers, maxStalenessMs: STALE_MS });
  log = new CommittedLog(contents, { unit: (_, state) => brokers.note(state) });
  log.topic();
  log.nowMs = 1000;
});

type Results = ElectLeadersReply['partitions'];
const one = (why: Failure['code'] | null, partition = 0): Results => [
  { topic: 't', partition, failure: why === null ? null : failure(why, 'so it is') },
];
const elected = (electionType: ElectionType, partitions: Results, isNamed = false, receivedMs = log.nowMs): void => {
  const named = isNamed ? partitions.map(({ topic, partition }) => ({ topic, partition })) : null;
  const from = receivedCommand({ kind: 'ElectLeaders', electionType, partitions: named }, receivedMs);
  oracle.completed(completedCommand(from, { kind: 'reply', reply: { kind: 'ElectLeaders', partitions } }, log.nowMs));
};

test('reports a preferred election that skips or omits an available first replica (M30)', () => {
  log.commit(partitionChange({ leader: 2 }));
  log.nowMs = 2000;
  breaks('M30', () => elected('PREFERRED', one('PREFERRED_LEADER_NOT_AVAILABLE')));
  breaks('M30', () => elected('PREFERRED', one('ELECTION_NOT_NEEDED'), true));
  breaks('M30', () => elected('PREFERRED', []));
  breaks('M30', () => elected('PREFERRED', one(null)));
  log.nowMs = 2010;
  log.commit(partitionChange({ leader: 1 }));
  elected('PREFERRED', one(null), false, 2000);
  elected('PREFERRED', one('ELECTION_NOT_NEEDED'), true);
  // The state of a moment ago.
  elected('PREFERRED', []);
  log.nowMs = 3000;
  breaks('M30', () => elected('PREFERRED', one(null)));
});

test('reports a preferred election of another replica, unless there was no leader (M30)', () => {
  log.commit(partitionChange({ leader: 2 }));
  log.nowMs = 2000;
  log.commit(partitionChange({ leader: 3 }));
  breaks('M30', () => elected('PREFERRED', one(null)));
  log.nowMs = 3000;
  log.commit(partitionChange({ leader: -1 }));
  log.nowMs = 3010;
  log.commit(partitionChange({ leader: 2 }));
  elected('PREFERRED', one(null), false, 3010);
});

test('accepts "not available" for a preferred replica that is fenced or out of the ISR (M30)', () => {
  log.commit(partitionChange({ leader: 2, isr: [2, 3] }));
  log.nowMs = 2000;
  elected('PREFERRED', one('PREFERRED_LEADER_NOT_AVAILABLE'));
  log.commit(partitionChange({ isr: [1, 2, 3] }));
  log.nowMs = 3000;
  breaks('M30', () => elected('PREFERRED', one('PREFERRED_LEADER_NOT_AVAILABLE')));
  log.commit(change(1, 0, { fenced: true }));
  elected('PREFERRED', one('PREFERRED_LEADER_NOT_AVAILABLE'));
});

test('requires an unclean election to pick an active replica, and only if there is no leader (M30)', () => {
  log.commit(partitionChange({ leader: 1, isr: [1] }));
  log.nowMs = 2000;
  elected('UNCLEAN', []);
  breaks('M30', () => elected('UNCLEAN', one('ELIGIBLE_LEADERS_NOT_AVAILABLE')));
  elected('UNCLEAN', one('ELECTION_NOT_NEEDED'), true);
  log.commit(partitionChange({ leader: -1 }), change(1, 0, { fenced: true }));
  log.nowMs = 3000;
  breaks('M30', () => elected('UNCLEAN', one('ELIGIBLE_LEADERS_NOT_AVAILABLE')));
  breaks('M30', () => elected('UNCLEAN', []));
  log.commit(change(2, 2, { fenced: true }), change(3, 4, { fenced: true }));
  elected('UNCLEAN', one('ELIGIBLE_LEADERS_NOT_AVAILABLE'));
});

test('requires an election to report exactly the missing partitions as unknown (M30)', () => {
  elected('PREFERRED', one('UNKNOWN_TOPIC_OR_PARTITION', 1), true);
  breaks('M30', () => elected('PREFERRED', one('ELECTION_NOT_NEEDED', 1), true));
  breaks('M30', () => elected('PREFERRED', one('UNKNOWN_TOPIC_OR_PARTITION'), true));
});
