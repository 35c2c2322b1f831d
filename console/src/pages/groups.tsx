/** Consumer groups of Kafka's brokers: their members, what they read, and their lag. */
import type { JSX } from 'preact';
import type { GroupMember, GroupPartition, GroupRow } from '../../../src/brokers/readings.ts';
import type { GroupDetail, GroupList } from '../../../src/server/console/kafka/kafka-api.ts';
import { address } from '../address.ts';
import { type Column, numbers, Table } from '../look/table.tsx';
import { List, View } from '../look/view.tsx';
import { counted } from '../words/amounts.ts';
import { PartitionLink } from './topic-bits.tsx';

const GROUPS: readonly Column<GroupRow>[] = [
  {
    head: 'Group',
    look: 'topic',
    by: ({ id }) => id,
    cell: ({ id }) => (
      <a href={`/groups/${encodeURIComponent(id)}`}>
        <bdi>{id}</bdi>
      </a>
    ),
  },
  { head: 'State', look: 'state', by: ({ state }) => state, cell: ({ state }) => state },
  numbers('Lag', ({ lag }) => lag),
  numbers('Members', ({ members }) => members),
  numbers('Topics', ({ topics }) => topics),
  { head: 'Protocol', look: 'minor', cell: ({ type }) => type },
];

const MEMBERS: readonly Column<GroupMember>[] = [
  { head: 'Client', look: 'topic', cell: ({ clientId }) => <bdi>{clientId}</bdi> },
  { head: 'Host', cell: ({ host }) => host },
  {
    head: 'Reads',
    look: 'topic',
    cell: ({ assigned }) =>
      assigned.map(({ topic, partitions }) => `${topic}: ${rangesOf(partitions)}`).join('; ') || 'no partition',
  },
  { head: 'Member id', look: 'minor', cell: ({ id }) => <bdi>{id}</bdi> },
];

const PARTITIONS: readonly Column<GroupPartition>[] = [
  { head: 'Partition', look: 'topic', cell: (place) => <PartitionLink {...place} view="messages" /> },
  numbers('Lag', ({ lag }) => lag),
  numbers('Committed offset', ({ committed }) => committed),
  numbers('End', ({ end }) => end, { none: 'no leader' }),
];

export function GroupsPage(): JSX.Element {
  const [, id] = address.value.path;
  if (id !== undefined) return <OneGroup id={id} />;
  return (
    <List<GroupRow, GroupList>
      title="Consumer groups"
      path="/api/kafka/groups"
      names={['text', 'offset']}
      search="Find by name"
      none="There are no consumer groups."
      problemOf={({ silent }) =>
        silent.length === 0
          ? null
          : `${silent.length === 1 ? 'Broker' : 'Brokers'} ${silent.join(', ')} did not answer, so some groups may be missing here.`
      }
      columns={() => GROUPS}
      keyOf={({ id: group }) => group}
    />
  );
}

function OneGroup({ id }: { readonly id: string }): JSX.Element {
  return (
    <View<GroupDetail>
      title={<bdi>{id}</bdi>}
      up={['/groups', 'All consumer groups']}
      path={`/api/kafka/groups/${encodeURIComponent(id)}`}
    >
      {({ group, members, partitions }) => (
        <>
          <p class="lead">
            {group.state}
            {group.members !== null && `, ${counted(group.members, 'member')}`}
            {group.lag !== null && `, ${counted(group.lag, 'message')} behind`}
          </p>
          {members.length > 0 && (
            <section>
              <h2>Members</h2>
              <Table items={members} columns={MEMBERS} keyOf={(member) => member.id} />
            </section>
          )}
          {partitions.length === 0 ? (
            <p class="none">The group has not committed any offset.</p>
          ) : (
            <section>
              <h2>Partitions</h2>
              <Table
                items={partitions}
                columns={PARTITIONS}
                keyOf={({ topic, partition }) => `${topic}-${partition}`}
              />
            </section>
          )}
        </>
      )}
    </View>
  );
}

/** `0–3, 7` */
function rangesOf(partitions: readonly number[]): string {
  const ranges: [number, number][] = [];
  for (const partition of partitions.toSorted((a, b) => a - b)) {
    const last = ranges.at(-1);
    if (last !== undefined && last[1] === partition - 1) last[1] = partition;
    else ranges.push([partition, partition]);
  }
  return ranges.map(([from, to]) => (from === to ? String(from) : `${from}–${to}`)).join(', ');
}
