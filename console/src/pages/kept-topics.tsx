/** Deleted topics whose files the nodes keep. */
import { type Signal, useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import type { ChangeResult, KeptTopic, KeptTopicList } from '../../../src/server/console/api.ts';
import { Time } from '../look/bits.tsx';
import { CHANGES, type Column, numbers } from '../look/table.tsx';
import { List } from '../look/view.tsx';
import { size } from '../words/amounts.ts';
import { Change, type ChangeDraft, Field, type Fields } from './changes.tsx';

const COLUMNS: readonly Column<KeptTopic>[] = [
  { head: 'Topic', look: 'topic', cell: ({ name }) => <bdi>{name}</bdi> },
  { head: 'Deleted', isLabelled: true, cell: ({ deletedMs }) => <Time at={deletedMs} /> },
  { head: 'Kept until', isLabelled: true, cell: ({ expiresMs }) => <Time at={expiresMs} /> },
  { head: 'Partitions', isLabelled: true, cell: (topic) => `${topic.keptPartitions} of ${topic.partitions}` },
  numbers('Size', ({ bytes }) => bytes, { format: size }),
  { head: 'On', isLabelled: true, cell: ({ brokerIds }) => brokerIds.map((id) => `b${id}`).join(', ') },
];

export function KeptTopics({ views }: { readonly views: JSX.Element }): JSX.Element {
  // A topic leaves the list by its own change. So the dialogs are outside of the rows, and can show their results.
  const chosen = useSignal<Choice | null>(null);
  const button = (verb: Choice['verb'], topic: KeptTopic): JSX.Element => (
    <button type="button" aria-label={`${verb} ${topic.name}`} onClick={() => choose(chosen, verb, topic)}>
      {verb}…
    </button>
  );
  const changes: Column<KeptTopic> = {
    head: CHANGES,
    look: 'change',
    cell: (topic) => (
      <>
        {button('Restore', topic)} {button('Purge', topic)}
      </>
    ),
  };
  return (
    <>
      <List<KeptTopic, KeptTopicList>
        title="Topics"
        path="/api/kept-topics"
        names={['text', 'offset']}
        above={views}
        search="Find by name"
        problemOf={problemOf}
        none="No deleted topic is kept."
        columns={() => [...COLUMNS, changes]}
        keyOf={({ topicId }) => topicId}
      />
      {chosen.value !== null && <Dialog key={chosen.value.count} {...chosen.value} />}
    </>
  );
}

interface Choice {
  readonly verb: 'Restore' | 'Purge';
  readonly topic: KeptTopic;
  /** Each click opens a new dialog. */
  readonly count: number;
}

function choose(chosen: Signal<Choice | null>, verb: Choice['verb'], topic: KeptTopic): void {
  chosen.value = { verb, topic, count: (chosen.value?.count ?? 0) + 1 };
}

function Dialog({ verb, topic: { name, topicId } }: Choice): JSX.Element {
  const which = { topic: name, topicId };
  const dialog = { name: `${verb} ${name}`, verb: `${verb} it`, isOffered: false, opensAtOnce: true };
  if (verb === 'Purge') return <Change {...dialog} read={() => ({ kind: 'purge-topic', ...which })} />;
  const read = ({ newName = name }: Fields): ChangeDraft => ({ kind: 'restore-topic', ...which, newName });
  return (
    <Change {...dialog} read={read} details={lacksOf}>
      <Field label="Name" name="newName" defaultValue={name} required />
      <p class="none">If a topic has the old name by now, choose another.</p>
    </Change>
  );
}

function lacksOf({ lacks = [] }: ChangeResult): readonly JSX.Element[] {
  return lacks.map((lack) => (
    <p key={lack} class="plan-note">
      {lack}
    </p>
  ));
}

function problemOf(list: KeptTopicList): string | null {
  const notKept = [...new Set(list.items.flatMap((topic) => topic.notKept ?? []))].map((text) => `${text}.`);
  return [keepingProblem(list) ?? [], notKept].flat().join(' ') || null;
}

function keepingProblem({ keepMs, isComplete, silentBrokerIds }: KeptTopicList): string | null {
  if (keepMs === 0) return 'Deleted topics are not kept, because quorate.keep.deleted.topics.ms is 0.';
  if (silentBrokerIds.length > 0)
    return `No node reports kept files for ${silentBrokerIds.map((id) => `b${id}`).join(', ')}. Only a running quorate server with a Kafka broker keeps deleted topics.`;
  return isComplete ? null : 'Some nodes have not reported all their files yet.';
}
