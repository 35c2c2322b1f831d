/**
 * The partitions of a topic as a matrix, with a row for each partition and a column for each broker that has a replica.
 */
import type { JSX } from 'preact';
import type { TopicSize } from '../../../src/brokers/readings.ts';
import type { PartitionRow, TopicDetail } from '../../../src/server/console/api.ts';
import { Broker, Crown } from '../look/marks.tsx';
import { type Column, numbers, Table } from '../look/table.tsx';
import { PROBLEMS } from '../words/alerts.ts';
import { size } from '../words/amounts.ts';
import { bytesIn, messagesIn } from '../words/contents.ts';
import { type Cell, type CellState, cellOf } from './partition-cells.ts';

const LEGEND: readonly Exclude<CellState, null>[] = ['leader', 'in sync', 'behind', 'gone', 'being added'];

const PROBLEM_COLUMN: Column<PartitionRow> = {
  head: 'Trouble',
  cell: ({ trouble: problem }) => {
    const [, text, tone] = PROBLEMS.find(([name]) => name === problem) ?? [];
    return text !== undefined && <span class={`problem ${tone}`}>{text}</span>;
  },
};

export interface PartitionGridProps {
  readonly topic: TopicDetail;
  /** null: unknown. */
  readonly sizes: TopicSize | null;
}

export function PartitionGrid({ topic, sizes }: PartitionGridProps): JSX.Element {
  return (
    <>
      <p class="legend">
        {LEGEND.map((state) => (
          <span key={state}>
            <Sign cell={{ state, isPreferred: false, isRemoved: false }} />
            {state}
          </span>
        ))}
        <span>
          <Sign cell={{ state: 'in sync', isPreferred: true, isRemoved: false }} />
          underlined: the preferred leader
        </span>
      </p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard */}
      <section class="wide" tabIndex={0} aria-label="Partitions and brokers">
        <Table
          look="matrix"
          items={topic.items}
          columns={columnsOf(topic, sizes)}
          keyOf={({ partition }) => partition}
          isPart={topic.total > topic.items.length}
        />
      </section>
    </>
  );
}

/** `sizes` null: unknown. */
function columnsOf(topic: TopicDetail, sizes: TopicSize | null): readonly Column<PartitionRow>[] {
  const { brokers, items } = topic;
  const path = ({ partition }: PartitionRow): string => `/topics/${encodeURIComponent(topic.topic.name)}/${partition}`;
  const own = ({ partition }: PartitionRow): TopicSize['partitions'] =>
    sizes?.partitions.filter((size) => size.partition === partition) ?? [];
  const messages = numbers<PartitionRow>('Messages', (row) => messagesIn(own(row)));
  return [
    {
      head: 'Partition',
      look: 'number',
      by: ({ partition }) => partition,
      cell: (row) => <a href={path(row)}>{row.partition}</a>,
    },
    ...brokers.map(
      (broker): Column<PartitionRow> => ({
        head: (
          <a href={`/brokers/${broker.id}`}>
            <Broker {...broker} />
          </a>
        ),
        cell: (row) => <Sign cell={cellOf(row, broker)} broker={broker.id} />,
      }),
    ),
    ...(items.some(({ trouble: problem }) => problem !== null) ? [PROBLEM_COLUMN] : []),
    ...(sizes === null
      ? []
      : [
          { ...messages, cell: (row: PartitionRow) => <a href={`${path(row)}?view=messages`}>{messages.cell(row)}</a> },
          numbers<PartitionRow>('Size', (row) => bytesIn(own(row)), { format: size }),
        ]),
    numbers('Leader epoch', ({ leaderEpoch }) => leaderEpoch),
  ];
}

/** `broker`: id; missing in the legend. */
function Sign({ cell, broker }: { readonly cell: Cell; readonly broker?: number }): JSX.Element | null {
  const { state, isPreferred, isRemoved } = cell;
  if (state === null) return null;
  const remarks = [state, isPreferred && 'the preferred leader', isRemoved && 'is being removed'].filter(Boolean);
  return (
    <span
      class={`cell ${state.replace(' ', '-')} ${isPreferred ? 'preferred' : ''} ${isRemoved ? 'removed' : ''}`}
      title={broker === undefined ? undefined : `broker ${broker}: ${remarks.join(', ')}`}
    >
      {state === 'leader' && <Crown />}
      {broker !== undefined && <span class="hidden">{state}</span>}
    </span>
  );
}
