/** Parts that the list of topics and the page of a topic share. */
import type { JSX } from 'preact';
import type { TopicRow } from '../../../src/server/console/api.ts';
import { Changing } from '../look/bits.tsx';
import { PROBLEMS } from '../words/alerts.ts';
import { count } from '../words/amounts.ts';

/** Filters for topics and partitions with problems. */
export const PROBLEM_FILTERS = [
  [null, 'all'],
  ['offline', 'offline'],
  ['under-min-isr', 'under min ISR'],
  ['under-replicated', 'under-replicated'],
  ['not-preferred', 'not preferred'],
] as const;

/** How many partitions have each problem. */
export function Alerts({ topic }: { readonly topic: TopicRow }): JSX.Element {
  return (
    <>
      {PROBLEMS.map(([name, text, tone]) => {
        const value = name === 'recovering' ? 0 : topic[name];
        return (
          value > 0 && (
            <span key={name} class={`problem ${tone}`}>
              <Changing value={value}>
                {count(value)} {text}
              </Changing>
            </span>
          )
        );
      })}
    </>
  );
}

/** A link to one partition. */
export function PartitionLink(props: {
  readonly topic: string;
  readonly partition: number;
  readonly view?: 'messages';
}): JSX.Element {
  const { topic, partition, view } = props;
  return (
    <a href={`/topics/${encodeURIComponent(topic)}/${partition}${view === undefined ? '' : `?view=${view}`}`}>
      <bdi>{topic}</bdi>, partition {partition}
    </a>
  );
}
