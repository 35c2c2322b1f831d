/** Topics: a list, a map of all partitions, or one topic. */
import type { JSX } from 'preact';
import type { TopicSize } from '../../../src/brokers/readings.ts';
import type { Overview, TopicRow } from '../../../src/server/console/api.ts';
import type { TopicSizes } from '../../../src/server/console/kafka/kafka-api.ts';
import { address } from '../address.ts';
import { useResponse } from '../live/responses.ts';
import { followsKafka } from '../live/ticks.ts';
import { Choices, pathWithQuery } from '../look/filters.tsx';
import { type Column, numbers } from '../look/table.tsx';
import { List } from '../look/view.tsx';
import { size } from '../words/amounts.ts';
import { bytesIn, messagesIn } from '../words/contents.ts';
import { CreateTopic, ElectLeaders } from './changes.tsx';
import { JobsView } from './jobs.tsx';
import { KeptTopics } from './kept-topics.tsx';
import { Moves } from './moves.tsx';
import { PartitionMapView } from './partition-map.tsx';
import { OneTopic } from './topic.tsx';
import { Alerts, PROBLEM_FILTERS } from './topic-bits.tsx';
import { OnePartition } from './why.tsx';

const VIEWS = [
  [null, 'List'],
  ['map', 'Map of all partitions'],
  ['moves', 'Moves'],
  ['jobs', 'Move jobs'],
] as const;
const KEPT_VIEW = ['kept', 'Deleted'] as const;
const ORDERS = [
  [null, 'by name'],
  ['trouble', 'worst first'],
] as const;
const FILTERS = ['text', 'only', 'order', 'offset'];

export function TopicsPage({ overview }: { readonly overview: Overview | null }): JSX.Element {
  const hasKafka = overview?.brokers.kind === 'kafka';
  const { path, query } = address.value;
  const [, name, partition] = path;
  if (name !== undefined && partition !== undefined)
    return <OnePartition topic={name} partition={partition} hasKafka={hasKafka} />;
  if (name !== undefined) return <OneTopic name={name} hasKafka={hasKafka} />;
  const keepsTopics = hasKafka && !followsKafka.value;
  const views = <Choices label="View" name="view" choices={keepsTopics ? [...VIEWS, KEPT_VIEW] : VIEWS} />;
  if (query.get('view') === 'kept') return <KeptTopics views={views} />;
  if (query.get('view') === 'moves') return <Moves views={views} />;
  if (query.get('view') === 'jobs') return <JobsView views={views} />;
  if (query.get('view') === 'map') return <PartitionMapView views={views} />;
  return <TopicsList views={views} hasKafka={hasKafka} />;
}

function TopicsList({ views, hasKafka }: { readonly views: JSX.Element; readonly hasKafka: boolean }): JSX.Element {
  const { data: sizes } = useResponse<TopicSizes>(hasKafka ? pathWithQuery('/api/kafka/sizes', FILTERS) : null);
  return (
    <List<TopicRow>
      title="Topics"
      path="/api/topics"
      names={FILTERS}
      above={
        <>
          {views}
          <span class="gap" />
          <CreateTopic />
          <ElectLeaders topic={null} />
        </>
      }
      search="Find by name"
      filters={
        <>
          <Choices label="Only" name="only" choices={[...PROBLEM_FILTERS, ['with-overrides', 'with settings']]} />
          <Choices label="Order" name="order" choices={ORDERS} />
        </>
      }
      none="There are no topics."
      columns={() => columnsOf(sizes?.topics ?? null)}
      keyOf={({ id }) => id}
    />
  );
}

/** `sizes` null: unknown. */
function columnsOf(sizes: readonly TopicSize[] | null): readonly Column<TopicRow>[] {
  const sizeOf = (topic: TopicRow): TopicSize['partitions'] =>
    sizes?.find(({ name }) => name === topic.name)?.partitions ?? [];
  return [
    {
      head: 'Topic',
      look: 'topic',
      by: ({ name }) => name,
      cell: ({ name }) => (
        <a href={`/topics/${encodeURIComponent(name)}`}>
          <bdi>{name}</bdi>
        </a>
      ),
    },
    numbers('Partitions', ({ partitions }) => partitions),
    numbers('Replicas', ({ replicationFactor }) => replicationFactor),
    ...(sizes === null
      ? []
      : [
          numbers<TopicRow>('Messages', (topic) => messagesIn(sizeOf(topic))),
          numbers<TopicRow>('Size', (topic) => bytesIn(sizeOf(topic)), { format: size }),
        ]),
    { head: 'Problems', cell: (topic) => <Alerts topic={topic} /> },
    {
      head: 'Config overrides',
      look: 'settings',
      cell: ({ configs }) =>
        configs.map(({ name, value }) => (
          <code key={name}>
            {name}={value}
          </code>
        )),
    },
  ];
}
