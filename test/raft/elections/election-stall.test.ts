/** What a node reports after a lost pre-vote. The node has started at 1 s. */
import { expect, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import type { Core } from '../../../src/raft/core.ts';
import { reportElectionStall } from '../../../src/raft/elections/election-stall.ts';
import { position } from '../peer-messages.ts';
import { coreOf, EMPTY, preVoteIn, preVoting, type Setup, voterOf } from '../replica.ts';

function reportAt(nowMs: number, core: Core, granted: number[], rejected: number[] = []): string {
  core.nowMs = nowMs;
  reportElectionStall(core, preVoteIn(core, granted, rejected));
  return core.outbox
    .take()
    .flatMap((effect) => (effect.kind === 'standstill' ? [effect.why] : []))
    .join();
}

function started(setup: Setup = {}): Core {
  return coreOf({ ...setup, startMs: 1000 });
}

test('an empty majority says after 2 s which voter it waits for', () => {
  expect(reportAt(3000, started(EMPTY), [2])).toMatch(/controller 3 \(node3:9003\) has not confirmed.* for 10 s/);
  expect(reportAt(2999, started(EMPTY), [2])).toBe('');
  expect(reportAt(3000, started(EMPTY), [])).toBe('');
  expect(reportAt(3000, started(EMPTY), [2, 3])).toBe('');
});

test('an empty voter says after 10 s which log it would lose', () => {
  const report = (nowMs: number) => {
    const core = started(EMPTY);
    core.otherLogs.noteEnd(3, position(50, 2), true, 1000);
    return reportAt(nowMs, core, [2]);
  };
  expect(report(10_999)).toBe('');
  expect(report(11_000)).toMatch(/ends at offset 50.*recover from controller 3/);
});

test('says after 10 s that a majority runs on other directories, and whether it has a leader', () => {
  const report = (nowMs: number, ids: number[], foreignLeader: Core['foreignLeader'] = null) => {
    const core = started({ voters: [1, 2, voterOf(3, { endpoints: [] })] });
    for (const id of ids) core.otherLogs.onOtherDisks.add(id);
    core.foreignLeader = foreignLeader;
    return reportAt(nowMs, core, [], ids);
  };
  expect([report(10_999, [2, 3]), report(11_000, [2])]).toEqual(['', '']);
  expect(report(11_000, [2, 3])).toMatch(/2 \(node2:9002\) not on .*, 3 not on .*no majority can elect a leader\./);
  expect(report(11_000, [2, 3], { id: 2, epoch: epoch(1) })).toContain('formed a new cluster');
});

test('says 10 s after the last leader that its log lacks committed records, if a majority responds', () => {
  const report = (nowMs: number, committed: number, rejected: number[]) => {
    const core = started();
    core.leaderRespondedMs = 5000;
    core.reportedHighWatermark = offset(committed);
    return reportAt(nowMs, core, [], rejected);
  };
  expect(report(15_000, 6, [2])).toContain('up to offset 6 were committed, but this log ends at 5');
  expect([report(14_999, 6, [2]), report(15_000, 5, [2]), report(15_000, 6, [])]).toEqual(['', '', '']);
});

test('learns from each pre-vote which voters run on other directories', () => {
  const node = preVoting({ options: { firstLeaderWaitMs: 10 } }).runTo(10);
  const otherDisk = { error: 'INVALID_VOTER_KEY' } as const;
  expect(node.respond(2, 'Vote', otherDisk).respond(3, 'Vote', otherDisk).emitted('standstill')).toHaveLength(1);
  node.timeOfRole('prospective');
  expect(node.respond(2, 'Vote', otherDisk).respond(3, 'Vote').emitted('standstill')).toHaveLength(1);
});
