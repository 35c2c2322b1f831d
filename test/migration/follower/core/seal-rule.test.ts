import { describe, expect, it } from 'vitest';
import { FOLLOWER_LIMITS, type ProbeResult } from '../../../../src/migration/follower/core/events.ts';
import { SealRule } from '../../../../src/migration/follower/core/seal-rule.ts';
import { peer } from './kafka-messages.ts';

const LOST_AT_MS = 10_000;
const NEVER = Number.POSITIVE_INFINITY;

/** `hangs`: the probe ends with `silent` at its timeout. The others end at once. */
type Behavior = ProbeResult | 'hangs';

interface Story {
  /** What the other voters do while a leader is heard. Default: they run Kafka. */
  readonly before?: readonly Behavior[];
  readonly after: readonly Behavior[];
  /** The index of the voter that has ended its epoch. */
  readonly resigned?: number;
  readonly isRejected?: boolean;
  /** Default: a fetch fails at each moment without a leader. */
  readonly isDiskStalled?: boolean;
  /** A rolling hand-back makes it a stand-in at this time, counted from the loss of the leader. */
  readonly awaitsKafkaAtMs?: readonly number[];
}

/** The time from the loss of the leader until it is due. */
function sealsAfterMs({
  before,
  after,
  resigned,
  isRejected = false,
  isDiskStalled = false,
  awaitsKafkaAtMs = [],
}: Story): number {
  const rule = new SealRule(FOLLOWER_LIMITS);
  const ids = after.map((_, index) => index);
  let hanging: { readonly id: number; readonly endsAtMs: number }[] = [];
  rule.noteLeaderHeard();
  for (let nowMs = 0; nowMs < 20 * LOST_AT_MS; nowMs += 100) {
    if (nowMs === LOST_AT_MS) {
      rule.noteLeaderLost(nowMs);
      rule.resignedId = resigned ?? null;
    }
    if (awaitsKafkaAtMs.includes(nowMs - LOST_AT_MS)) rule.awaitKafka(nowMs);
    if (nowMs >= LOST_AT_MS && !isDiskStalled) rule.noteFetchFailed(nowMs);
    for (const { id, endsAtMs } of hanging) if (endsAtMs === nowMs) rule.noteProbe(id, 'silent', nowMs);
    hanging = hanging.filter(({ endsAtMs }) => endsAtMs > nowMs);
    for (const probe of rule.startProbes(ids.map(peer), nowMs)) {
      if (probe.kind !== 'probe') continue;
      const behavior = (nowMs < LOST_AT_MS ? before : after)?.[Number(probe.to.host.at(-1))] ?? 'kafka';
      if (behavior === 'hangs') hanging.push({ id: probe.id, endsAtMs: nowMs + FOLLOWER_LIMITS.requestTimeoutMs });
      else rule.noteProbe(probe.id, behavior, nowMs);
    }
    if (rule.isDue(ids, isRejected, nowMs)) return nowMs - LOST_AT_MS;
  }
  return NEVER;
}

describe('a stand-in', () => {
  it.each<[string, Story, number]>([
    ['at once when the last Kafka node has stopped', { after: ['standIn', 'closed'] }, 0],
    ['at once when the last Kafka node has resigned', { after: ['standIn', 'kafka'], resigned: 1 }, 0],
    ['at once as the only voter', { after: [] }, 0],
    ['at once when a majority is sealed', { after: ['quorate', 'quorate', 'quorate', 'kafka'] }, 0],
    ['after a timeout when the last Kafka node is frozen', { after: ['standIn', 'hangs'] }, 2000],
    ['only after a timeout when connections to Kafka break', { after: ['standIn', 'silent'] }, 2000],
    ['after a timeout when another node is sealed and Kafka answers', { after: ['quorate', 'kafka'] }, 2000],
    ['after the time for an election when Kafka answers', { after: ['standIn', 'standIn', 'kafka', 'closed'] }, 10_000],
    ['soon when the other is busy converting', { before: ['standIn'], after: ['hangs', 'closed'] }, 200],
    [
      'after two minutes when the Kafka of a hand-back does not come',
      { after: ['standIn', 'closed'], awaitsKafkaAtMs: [0] },
      120_000,
    ],
    ['later when that wait is renewed', { after: ['standIn', 'closed'], awaitsKafkaAtMs: [0, 5000] }, 125_000],
    [
      'after ten seconds when a hand-back leaves another voter with Quorate',
      { after: ['quorate', 'closed'], awaitsKafkaAtMs: [0] },
      10_000,
    ],
    [
      'at once when the Kafka of a hand-back has led and stopped',
      { after: ['standIn', 'closed'], awaitsKafkaAtMs: [-5000] },
      0,
    ],
  ])('seals %s', (_, story, ms) => {
    expect(sealsAfterMs(story)).toBe(ms);
  });

  it.each<[string, Story]>([
    ['when it is alone', { after: ['closed', 'closed'] }],
    ['when stand-ins are only half of the voters', { after: ['standIn', 'closed', 'closed'] }],
    ['when the other stand-in has stopped', { before: ['standIn'], after: ['closed', 'closed'] }],
    ['when it is cut off from all others', { before: ['standIn'], after: ['hangs', 'hangs'] }],
    ['with a silent node that was no stand-in', { after: ['hangs', 'closed'] }],
    ['when its own disk keeps it from fetching', { after: ['standIn', 'kafka'], isDiskStalled: true }],
    ['when Kafka rejects its login', { after: ['standIn', 'rejected'] }],
    ['when Kafka rejects its fetches', { after: ['standIn', 'kafka'], isRejected: true }],
  ])('does not seal %s', (_, story) => {
    expect(sealsAfterMs(story)).toBe(NEVER);
  });

  it('does not count what it saw while there was a leader', () => {
    expect(sealsAfterMs({ before: ['standIn', 'closed'], after: ['standIn', 'kafka'] })).toBe(10_000);
  });
});
