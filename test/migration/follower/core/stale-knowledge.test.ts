/** What a stand-in must not act on: late responses, incomplete commits, and what it saw under an earlier leader. */
import { describe, expect, test } from 'vitest';
import { must } from '../../../../src/base/assert.ts';
import {
  FOLLOWER_LIMITS,
  type FollowerEffect,
  type ProbeResult,
} from '../../../../src/migration/follower/core/events.ts';
import { continues, FollowedLog } from '../../../../src/migration/follower/core/followed-log.ts';
import { FollowerCore, NOTHING_STORED } from '../../../../src/migration/follower/core/follower-core.ts';
import { SealRule } from '../../../../src/migration/follower/core/seal-rule.ts';
import { batch, bytesOf, CLUSTER_ID, fetchResponse, NO_OP, peer, uuidOf } from './kafka-messages.ts';

const MINUTE_MS = 60_000;

describe('a follower', () => {
  /** Node 1, which knows that node 2 leads epoch 1. */
  function standIn(voterIds: readonly number[] = [1, 2, 3]): FollowerCore {
    const self = { id: 1, directoryId: uuidOf(1) };
    const config = { self, clusterId: CLUSTER_ID, bootstrapServers: [], listenerName: null, limits: FOLLOWER_LIMITS };
    const stored = { ...NOTHING_STORED, quorumState: { epoch: 1, leaderId: 2, voted: null } };
    return new FollowerCore({ ...config, voters: voterIds.map(peer) }, stored, 0);
  }

  function fetchIdIn(effects: readonly FollowerEffect[]): number {
    return must(effects.flatMap((effect) => (effect.kind === 'fetch' ? effect.id : []))[0], 'a fetch is sent');
  }

  const firstBatch = (leaderEpoch: number): ReturnType<typeof fetchResponse> =>
    fetchResponse({ leaderId: 2, leaderEpoch, highWatermark: 1, records: bytesOf([batch(0, 1)]) });

  test('takes only the response to its present fetch', () => {
    const core = standIn();
    const earlier = fetchIdIn(core.step({ kind: 'tick' }, 0));
    core.step({ kind: 'fetchFailed', id: earlier, failure: 'silent', message: 'timed out' }, 0);
    const present = fetchIdIn(core.step({ kind: 'tick' }, MINUTE_MS));
    core.step({ kind: 'fetched', id: earlier, body: firstBatch(1) }, MINUTE_MS);
    expect(core.end.offset).toBe(0);
    core.step({ kind: 'fetched', id: present, body: firstBatch(1) }, MINUTE_MS);
    expect(core.end.offset).toBe(1);
  });

  test('takes no records from a response of a newer epoch than its fetch had', () => {
    const core = standIn();
    core.step({ kind: 'fetched', id: fetchIdIn(core.step({ kind: 'tick' }, 0)), body: firstBatch(2) }, 0);
    expect([core.epoch, core.end.offset]).toEqual([2, 0]);
  });

  test.each([
    ['seals beside a sealed majority', [1, 2, 3], true],
    ['does not seal if it is no voter', [2, 3, 4], false],
  ])('%s', (_name, voterIds, isDue) => {
    const core = standIn(voterIds);
    for (const effect of core.step({ kind: 'tick' }, 0))
      if (effect.kind === 'probe') core.step({ kind: 'probed', id: effect.id, result: 'quorate' }, 0);
    expect(core.isDueToSeal).toBe(isDue);
  });
});

describe('the followed log', () => {
  test('is not continued by a batch of an older epoch', () => {
    expect([1, 2].map((epoch) => continues({ offset: 5, epoch: 2 }, batch(5, epoch)))).toEqual([false, true]);
  });

  test('commits a batch only when the high watermark has reached its end', () => {
    const log = new FollowedLog(null);
    log.append([batch(0, 1, [NO_OP, NO_OP])]);
    expect([1, 2].map((highWatermark) => log.commit(highWatermark).length)).toEqual([0, 1]);
  });
});

describe('the seal rule', () => {
  const OTHERS = [2, 3];

  /** A rule that hears a leader, and has probed the other voters once. */
  function ruleAfter(results: readonly ProbeResult[]): SealRule {
    const rule = new SealRule(FOLLOWER_LIMITS);
    rule.noteLeaderHeard();
    probe(rule, results, 0);
    return rule;
  }

  function probe(rule: SealRule, results: readonly ProbeResult[], nowMs: number): void {
    const probes = rule.startProbes(OTHERS.map(peer), nowMs);
    expect(probes).toHaveLength(OTHERS.length);
    for (const [index, sent] of probes.entries())
      if (sent.kind === 'probe') rule.noteProbe(sent.id, must(results[index], 'each voter has a result'), nowMs);
  }

  function isDueWithoutLeader(rule: SealRule, results: readonly ProbeResult[]): boolean {
    const nowMs = 2 * MINUTE_MS;
    rule.noteLeaderLost(nowMs);
    rule.noteFetchFailed(nowMs);
    probe(rule, results, nowMs);
    return rule.isDue(OTHERS, false, nowMs);
  }

  test('does not take silence for a conversion if it has seen no voter stop', () => {
    expect(isDueWithoutLeader(ruleAfter(['standIn', 'standIn']), ['silent', 'silent'])).toBe(false);
  });

  test('does not count on a stand-in that fell silent while there was a leader', () => {
    expect(isDueWithoutLeader(ruleAfter(['standIn', 'kafka']), ['silent', 'closed'])).toBe(true);
    const rule = ruleAfter(['standIn', 'kafka']);
    probe(rule, ['silent', 'kafka'], MINUTE_MS);
    expect(isDueWithoutLeader(rule, ['silent', 'closed'])).toBe(false);
  });

  test('gives Kafka the whole time for each election', () => {
    const rule = ruleAfter(['standIn', 'kafka']);
    rule.noteFetchFailed(0);
    rule.noteLeaderHeard();
    expect(isDueWithoutLeader(rule, ['standIn', 'kafka'])).toBe(false);
  });

  test('forgets a resignation when it hears a leader again', () => {
    const rule = ruleAfter(['standIn', 'kafka']);
    rule.resignedId = 3;
    rule.noteLeaderHeard();
    expect(isDueWithoutLeader(rule, ['standIn', 'kafka'])).toBe(false);
  });
});
