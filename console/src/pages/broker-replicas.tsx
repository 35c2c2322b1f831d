/** The partitions on a broker, and how much of its disks they use. */
import type { JSX } from 'preact';
import type { LogDirectory, ReplicaOnDisk } from '../../../src/brokers/readings.ts';
import type { BrokerReplica, BrokerRow, Page } from '../../../src/server/console/api.ts';
import type { BrokerDisks } from '../../../src/server/console/kafka/kafka-api.ts';
import { useResponse } from '../live/responses.ts';
import { Changing, Failure } from '../look/bits.tsx';
import { Pager, pathWithQuery } from '../look/filters.tsx';
import { type Column, numbers, Table } from '../look/table.tsx';
import { size } from '../words/amounts.ts';
import { useSpaceLook } from './broker-space.tsx';
import { PartitionLink } from './topic-bits.tsx';

const DIRECTORIES: readonly Column<LogDirectory>[] = [
  {
    head: 'Log directory',
    look: 'topic',
    cell: ({ path, hasFailed }) => (
      <>
        <bdi>{path}</bdi> {hasFailed && <span class="problem bad">failed</span>}
      </>
    ),
  },
  numbers('Replicas', ({ replicas, hasFailed }) => (hasFailed ? null : replicas)),
  numbers('Size', ({ bytes, hasFailed }) => (hasFailed ? null : bytes), { format: size }),
  { head: 'Disk', isLabelled: true, cell: (directory) => <Volume {...directory} /> },
];

type Row = BrokerReplica & { readonly onDisk?: ReplicaOnDisk | null };

const ON_DISK: readonly Column<Row>[] = [
  {
    head: 'Log directory',
    look: 'topic',
    isLabelled: true,
    by: ({ onDisk }) => onDisk?.directory ?? '',
    cell: ({ onDisk }) => <bdi>{onDisk ? directoryText(onDisk) : 'not known'}</bdi>,
  },
  numbers('Size', ({ onDisk }) => onDisk?.bytes ?? null, { format: size }),
];

function directoryText({ directory, movingTo }: ReplicaOnDisk): string {
  return movingTo === null ? directory : `${directory} → ${movingTo}`;
}

export function BrokerReplicas({ broker: { id, kind } }: { readonly broker: BrokerRow }): JSX.Element {
  const { data, failure } = useResponse<Page<BrokerReplica>>(pathWithQuery(`/api/replicas/${id}`, ['offset']));
  const { data: disks } = useResponse<BrokerDisks>(
    kind === 'kafka' ? pathWithQuery(`/api/kafka/disks/${id}`, ['offset']) : null,
  );
  return (
    <>
      {kind !== 'kafka' && <p class="none">Native brokers do not report their disk use.</p>}
      {disks?.problem === null && (
        <Table items={disks.directories} columns={DIRECTORIES} keyOf={({ path }) => path} isPart />
      )}
      {typeof disks?.problem === 'string' && <p class="none">The disk use is not known: {disks.problem}.</p>}
      <Failure failure={failure} />
      {data?.total === 0 && <p class="none">The broker has no replicas.</p>}
      {data !== null && data.total > 0 && (
        <section>
          <div class="filters">
            <h2>Partitions</h2>
            <Pager total={data.total} shown={data.items.length} />
          </div>
          <Table
            items={disks?.problem === null ? disks.largest : data.items}
            columns={[...columnsOf(id), ...(disks?.problem === null ? ON_DISK : [])]}
            keyOf={({ topic, partition }) => `${topic} ${partition}`}
            isPart={data.total > data.items.length}
          />
        </section>
      )}
    </>
  );
}

function Volume({ path, volume }: LogDirectory): JSX.Element {
  const look = useSpaceLook(path);
  if (volume === null) return <>not known</>;
  const { totalBytes, freeBytes } = volume;
  return (
    <span class={`progress ${look}`}>
      {size(freeBytes)} free of {size(totalBytes)}
      <progress aria-label={`Used space of ${path}`} value={totalBytes - freeBytes} max={totalBytes} />
    </span>
  );
}

function columnsOf(id: number): readonly Column<Row>[] {
  return [
    {
      head: 'Partition',
      look: 'topic',
      by: ({ topic, partition }) => `${topic} ${partition}`,
      cell: (replica) => <PartitionLink {...replica} />,
    },
    {
      head: 'This replica',
      by: (replica) => roleOf(id, replica),
      cell: (replica) => <Changing value={roleOf(id, replica)}>{roleOf(id, replica)}</Changing>,
    },
    { head: 'Brokers', isLabelled: true, cell: ({ replicas }) => replicas.map((each) => `b${each}`).join(', ') },
    { head: 'In sync', isLabelled: true, cell: ({ isr, replicas }) => `${isr.length} of ${replicas.length}` },
  ];
}

function roleOf(id: number, { leader, isr, adding, removing }: BrokerReplica): string {
  const leaves = removing.includes(id) ? ', moves away' : '';
  if (leader === id) return `leads${leaves}`;
  if (leader < 0) return `has no leader${leaves}`;
  if (isr.includes(id)) return `in sync${leaves}`;
  return adding.includes(id) ? 'is being copied' : `out of sync${leaves}`;
}
