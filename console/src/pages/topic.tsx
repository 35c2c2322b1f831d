/** One topic, and the brokers of its partitions. */
import type { JSX } from 'preact';
import type { TopicDetail } from '../../../src/server/console/api.ts';
import type { TopicSizes } from '../../../src/server/console/kafka/kafka-api.ts';
import { address } from '../address.ts';
import { useResponse } from '../live/responses.ts';
import { Choices, Pager, pathWithQuery } from '../look/filters.tsx';
import { View } from '../look/view.tsx';
import { PartitionGrid, type PartitionGridProps } from '../picture/partition-grid.tsx';
import { counted } from '../words/amounts.ts';
import { ElectLeaders } from './changes.tsx';
import { SetReplicationFactor } from './job-changes.tsx';
import { AllSettings } from './settings.tsx';
import { Alerts, PROBLEM_FILTERS } from './topic-bits.tsx';

const VIEWS = [
  [null, 'Partitions'],
  ['settings', 'Settings'],
] as const;

export function OneTopic({ name, hasKafka }: { readonly name: string; readonly hasKafka: boolean }): JSX.Element {
  const isAboutSettings = address.value.query.get('view') === 'settings';
  const path = pathWithQuery(`/api/topics/${encodeURIComponent(name)}`, ['only', 'offset']);
  const { data: sizes } = useResponse<TopicSizes>(hasKafka ? `/api/kafka/sizes/${encodeURIComponent(name)}` : null);
  return (
    <View<TopicDetail> title={<bdi>{name}</bdi>} up={['/topics', 'All topics']} path={path}>
      {(data) => (
        <>
          <p class="lead">
            {counted(data.topic.partitions, 'partition')}, {counted(data.topic.replicationFactor, 'replica')} each{' '}
            <Alerts topic={data.topic} />
          </p>
          <div class="filters">
            <Choices label="View" name="view" choices={VIEWS} />
          </div>
          {isAboutSettings ? (
            <AllSettings resourceType="TOPIC" resourceName={name} />
          ) : (
            <Partitions topic={data} sizes={sizes?.topics[0] ?? null} />
          )}
        </>
      )}
    </View>
  );
}

function Partitions({ topic, sizes }: PartitionGridProps): JSX.Element {
  return (
    <>
      <div class="filters">
        <Choices label="Only" name="only" choices={PROBLEM_FILTERS} />
        <Pager total={topic.total} shown={topic.items.length} />
        <span class="gap" />
        <SetReplicationFactor topic={topic.topic.name} now={topic.topic.replicationFactor} />
        <ElectLeaders topic={topic.topic.name} />
      </div>
      {topic.items.length === 0 ? (
        <p class="none">No partition matches.</p>
      ) : (
        <PartitionGrid topic={topic} sizes={sizes} />
      )}
    </>
  );
}
