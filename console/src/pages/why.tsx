/**
 * Explains the state of a broker or a partition, how to fix it, and what elections would do. The texts come from the
 * active controller.
 */
import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import { earlyFailoverFacts } from '../../../src/client/early-failover/early-failover-text.ts';
import { logEndText } from '../../../src/metadata/partitions/log-end.ts';
import type { Explained, ExplainedBroker, ExplainedPartition } from '../../../src/server/console/api.ts';
import type { MessagePage } from '../../../src/server/console/kafka/kafka-api.ts';
import { address } from '../address.ts';
import { useResponse } from '../live/responses.ts';
import { Choices, pathWithQuery } from '../look/filters.tsx';
import { Broker } from '../look/marks.tsx';
import { type Column, Table } from '../look/table.tsx';
import { View, type ViewProps } from '../look/view.tsx';
import { MovePartition } from './admin-changes.tsx';
import { Messages } from './messages.tsx';

const STANDINGS: Readonly<Record<ExplainedPartition['replicas'][number]['standing'], string>> = {
  leader: 'leader',
  'in-sync': 'in sync',
  eligible: 'eligible',
  'last-known-leader': 'led last',
  'out-of-sync': 'out of sync',
};

const REPLICAS: readonly Column<ExplainedPartition['replicas'][number]>[] = [
  {
    head: 'Replica',
    cell: ({ brokerId }) => (
      <a href={`/brokers/${brokerId}`}>
        <Broker id={brokerId} />
      </a>
    ),
  },
  { head: 'Standing', cell: ({ standing, isAvailable }) => `${STANDINGS[standing]}${isAvailable ? '' : ', offline'}` },
  { head: 'In words', cell: ({ words }) => words },
];

const LOG_END: Column<ExplainedPartition['replicas'][number]> = {
  head: 'Log end',
  isLabelled: true,
  cell: ({ logEnd }) => (logEnd === undefined ? 'not known' : logEndText(logEnd)),
};

const PARTITION_VIEWS = [
  [null, 'Replicas'],
  ['messages', 'Newest messages'],
] as const;

export function WhyBroker({ id }: { readonly id: string }): JSX.Element | null {
  const { data } = useResponse<ExplainedBroker>(`/api/explain/brokers/${encodeURIComponent(id)}`);
  // The nodes read their logs again and again while this page is open. Meanwhile, the last result stays.
  const lastRead = useRef<ExplainedBroker | null>(null);
  if (data === null) return null;
  if (data.earlyFailover?.isReading !== true) lastRead.current = data;
  const earlyFailover = (lastRead.current?.brokerId === data.brokerId ? lastRead.current : data).earlyFailover;
  const facts = earlyFailoverFacts({ ...data, ...(earlyFailover && { earlyFailover }) });
  return (
    <>
      <Why explained={data} />
      {facts.length > 0 && (
        <dl class="facts">
          {facts.map(([label, text], at) => (
            <div key={at}>
              <dt>{label}</dt>
              <dd>{text}</dd>
            </div>
          ))}
        </dl>
      )}
    </>
  );
}

function Why({ explained: { summary, reason, remedy } }: { readonly explained: Explained }): JSX.Element {
  return (
    <>
      <p class="lead">{summary}</p>
      {(reason !== null || remedy !== null) && (
        <dl class="facts">
          {reason !== null && <dt>Why</dt>}
          {reason !== null && <dd>{reason}</dd>}
          {remedy !== null && <dt>What helps</dt>}
          {remedy !== null && <dd>{remedy}</dd>}
        </dl>
      )}
    </>
  );
}

export function OnePartition(props: {
  readonly topic: string;
  readonly partition: string;
  /** The brokers are Kafka's. Native brokers do not show their messages. */
  readonly hasKafka: boolean;
}): JSX.Element {
  const { topic, partition, hasKafka } = props;
  const place = `${encodeURIComponent(topic)}/${encodeURIComponent(partition)}`;
  const common: Omit<ViewProps<never>, 'path' | 'children'> = {
    title: (
      <>
        <bdi>{topic}</bdi>, partition {partition}
      </>
    ),
    up: [`/topics/${encodeURIComponent(topic)}`, 'All partitions of this topic'],
    above: hasKafka ? <Choices label="View" name="view" choices={PARTITION_VIEWS} /> : undefined,
  };
  if (address.value.query.get('view') === 'messages')
    return (
      <View<MessagePage> {...common} path={pathWithQuery(`/api/kafka/messages/${place}`, ['before'])}>
        {(page) => <Messages page={page} />}
      </View>
    );
  return (
    <View<ExplainedPartition> {...common} path={`/api/explain/partitions/${place}`}>
      {(explained) => (
        <>
          <Why explained={explained} />
          <Table
            items={explained.replicas}
            columns={hasKafka && explained.state === 'offline' ? REPLICAS.toSpliced(2, 0, LOG_END) : REPLICAS}
            keyOf={({ brokerId }) => brokerId}
          />
          <div class="filters">
            <MovePartition
              topic={topic}
              partition={explained.partition}
              replicas={explained.replicas.map(({ brokerId }) => brokerId)}
            />
          </div>
          <dl class="facts">
            <dt>Preferred election</dt>
            <dd>{explained.preferredElection.words}</dd>
            <dt>Unclean election</dt>
            <dd>{explained.uncleanElection.words}</dd>
          </dl>
        </>
      )}
    </View>
  );
}
