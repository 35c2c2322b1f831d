import { describe, expect, test } from 'vitest';
import type { NodeId } from '../../addresses.ts';
import { findAnomalies } from '../anomalies.ts';
import { coordinatorPartitionOf } from '../coordinators.ts';
import type { History, HistoryEvent } from '../history.ts';
import { type Finding, findingsOf, type Incident } from './findings.ts';
import type { Outage } from './outages.ts';
import { progressProblems } from './summary.ts';
import { WRITERS } from './writers.ts';

const [transaction, client] = [7, 'java-long-1'];
const send = (id: number, partition: string): HistoryEvent => ({
  kind: 'send',
  atMs: 1000,
  client,
  id,
  partition,
  transaction,
  copyOf: null,
});
const logged = (id: number, partition: string, offset = 0): HistoryEvent => ({
  kind: 'logged',
  atMs: 60_000,
  id,
  partition,
  offset,
});
/** Its markers are on their way from second 5 to second 9. Its message in `mixed-0` is missing. */
const TORN: History = [
  { kind: 'begin', atMs: 1000, client, transaction, transactionalId: client, group: 'group' },
  send(1, 'busy-0'),
  send(2, 'mixed-0'),
  { kind: 'commit', atMs: 5000, transaction },
  { kind: 'committed', atMs: 5100, transaction },
  { kind: 'completed', atMs: 9000, transaction },
  { kind: 'stored', atMs: 60_000, group: 'group', offset: transaction },
  logged(1, 'busy-0'),
];
const OUTAGE: Outage = { partition: 'mixed-0', fromMs: 4000, toMs: 8000, isr: [1], candidates: [] };

function incident(node: NodeId, fromMs = 3000): Incident {
  const fault = {
    kind: 'lost-machine',
    text: `lost-machine of node ${node}`,
    nodes: [node],
    fromMs,
    mendedMs: 7000,
  } as const;
  return { fromMs: 3000, toMs: 20_000, faults: [fault] };
}

function findings(history: History, outages: readonly Outage[], incidents = [incident(1)]): readonly Finding[] {
  return findingsOf(findAnomalies(history, ['skipped by the group']), { history, outages, incidents });
}

const hanging = (transactionalId: string | null): HistoryEvent => ({
  kind: 'hanging',
  atMs: 60_000,
  partition: 'mixed-0',
  transactionalId,
  writtenMs: 1000,
});

describe('a finding', () => {
  test('shows the transaction, the failure, and when the partition had no leader', () => {
    expect(findings(TORN, [{ ...OUTAGE, isr: [1, 2, 3], candidates: [2, 3] }])).toEqual([
      {
        counts: true,
        kinds: ['lost', 'torn transaction'],
        lines: [
          'transaction 7 of java-long-1, outcome committed: begin 00:00:01.000, commit 00:00:05.000, completed 00:00:09.000',
          'lost: message 2 of mixed-0 was committed',
          'torn transaction: the log has 1 of the 2 messages of transaction 7',
          'failure: lost-machine of node 1, from 00:00:03.000 to 00:00:07.000',
          'mixed-0 had no leader from 00:00:04.000 for 4.00 s (in sync before: 1, 2, 3; not fenced: 2, 3)',
        ],
      },
    ]);
  });

  test('does not count if the partition had lost all its in-sync replicas', () => {
    expect(findings([...TORN, hanging(client)], [OUTAGE])).toMatchObject([
      { counts: false, kinds: ['lost', 'torn transaction', 'hanging transaction'] },
    ]);
  });

  test.each<[string, History, Outage[], Incident[]?]>([
    ['the partition always had a leader', TORN, []],
    ['only another partition had no leader', TORN, [{ ...OUTAGE, partition: 'busy-0' }]],
    ['the leader was back before the commit', TORN, [{ ...OUTAGE, toMs: 4900 }]],
    ['the leader went after the markers', TORN, [{ ...OUTAGE, fromMs: 9100, toMs: 12_000 }]],
    ['an in-sync replica was not fenced', TORN, [{ ...OUTAGE, candidates: [1] }]],
    ['the fenced replica had no failure', TORN, [OUTAGE], [incident(2)]],
    ['the fenced replica failed only later', TORN, [OUTAGE], [incident(1, 4500)]],
    ['a second outage was avoidable', TORN, [OUTAGE, { ...OUTAGE, fromMs: 8500, toMs: 8600, candidates: [1] }]],
    [
      'a message is doubled, which no missing marker explains',
      [...TORN, logged(2, 'mixed-0'), logged(2, 'mixed-0', 1)],
      [OUTAGE],
    ],
    [
      'the offset is lost too, though its partition had a leader',
      TORN.filter(({ kind }) => kind !== 'stored'),
      [OUTAGE],
    ],
    ['nobody knows the producer of a hanging transaction', [hanging(null)], [OUTAGE]],
  ])('counts if %s', (_, history, outages, incidents) => {
    expect(findings(history, outages, incidents).map(({ counts }) => counts)).toEqual([true]);
  });
});

describe('the writers', () => {
  test.each(['java-long', 'librdkafka-long'])('%s have all coordinators', (prefix) => {
    const names = WRITERS.map(({ name }) => name).filter((name) => name.startsWith(prefix));
    expect(names.map(coordinatorPartitionOf).sort()).toEqual([0, 1, 2]);
  });

  test('must each commit, or the run proves nothing', () => {
    const problems = progressProblems(TORN, 1_000, 1);
    expect(problems).toContain('too little progress: 0 commits of librdkafka-rare-idle, but the run needs 1');
    expect(problems.filter((problem) => problem.includes(client))).toEqual([]);
  });
});
