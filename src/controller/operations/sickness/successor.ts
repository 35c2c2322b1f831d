/**
 * Chooses the follower that takes a leadership from a broker whose process may still exist.
 *
 * Such a leader may have acknowledged messages with acks=1 that no follower has, and truncates them after the change.
 *
 * Invariants:
 * 1. The best follower that is known to lack nothing leads.
 * 2. Otherwise the one with the longest known log does, whatever the topic's producers are.
 * 3. The brokers write their own topics with acks=all, so every follower in sync has all that was acknowledged.
 */
import type { ComparedLogEnd, LogTail } from '../../../schema/commands/commands.ts';
import { isTopicOfBrokers } from '../../topics/policies.ts';
import type { Leadership } from './log-comparison.ts';

export type TailStart = Pick<LogTail, 'fromOffset' | 'fromEpoch'>;

/** `risky`: messages with acks=1 may be lost. `tail`: where they begin; null: that is not known. */
export type Move =
  | { readonly kind: 'safe'; readonly leader: number }
  | { readonly kind: 'risky'; readonly leader: number; readonly tail: TailStart | null };

/** `endAt` returns undefined if the end of that broker's log is not known. */
export function chooseSuccessor(
  { topic, successors }: Pick<Leadership, 'topic' | 'successors'>,
  leaderId: number,
  endAt: (brokerId: number) => ComparedLogEnd | undefined,
): Move {
  const [best] = successors;
  if (isTopicOfBrokers(topic)) return { kind: 'safe', leader: best }; // invariant 3
  const leader = endAt(leaderId);
  const followers = successors.flatMap((id) => {
    const end = endAt(id);
    return end === undefined ? [] : [{ id, end }];
  });
  const complete = followers.find(({ end }) => leader !== undefined && lacksNothing(end, leader));
  if (complete !== undefined) return { kind: 'safe', leader: complete.id }; // invariant 1
  // A follower with an older epoch has not truncated its log yet, so its offsets may be those of other messages.
  const [longest] = followers.sort((a, b) => b.end.endEpoch - a.end.endEpoch || b.end.endOffset - a.end.endOffset);
  if (longest === undefined) return { kind: 'risky', leader: best, tail: null };
  return { kind: 'risky', leader: longest.id, tail: leader === undefined ? null : tailAfter(longest.end, leader) }; // invariant 2
}

function lacksNothing(follower: ComparedLogEnd, leader: ComparedLogEnd): boolean {
  return follower.endOffset >= leader.plainEndOffset && follower.endEpoch >= leader.plainEpoch;
}

function tailAfter({ endOffset, endEpoch }: ComparedLogEnd, leader: ComparedLogEnd): TailStart {
  return { fromOffset: endOffset, fromEpoch: endEpoch < leader.endEpoch ? endEpoch + 1 : undefined };
}
