/** The least even topic of a plan as text, for the command line and the console. */
import { counted } from '../../base/text/sentences.ts';
import type { CountRange } from '../../planner/topic-counts.ts';
import type { TopicSpread, WorstTopics } from './worst-topics.ts';

export function worstTopicLines({ before, after }: WorstTopics): readonly string[] {
  if (before === null || after === null) return [];
  return [`Least even topic now: ${spreadText(before)}.`, `Least even topic afterwards: ${spreadText(after)}.`];
}

function spreadText({ topic, preferredLeaders, leaderRack, replicas }: TopicSpread): string {
  const where = leaderRack === undefined ? '' : ` per broker of rack ${leaderRack},`;
  return `${topic}, with ${rangeText(preferredLeaders, 'preferred leader')}${where} and ${rangeText(replicas, 'replica')} per broker`;
}

function rangeText({ min, max }: CountRange, noun: string): string {
  return `${min === max ? '' : `${min} to `}${counted(max, noun)}`;
}
