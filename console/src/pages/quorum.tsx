/** Voters and observers, and their progress. */
import type { JSX } from 'preact';
import type { AsOf, Quorum, QuorumReplica } from '../../../src/server/console/api.ts';
import { address } from '../address.ts';
import { followsKafka } from '../live/ticks.ts';
import { Changing } from '../look/bits.tsx';
import { Choices } from '../look/filters.tsx';
import { Controller } from '../look/marks.tsx';
import { type Column, numbers, Table } from '../look/table.tsx';
import { View } from '../look/view.tsx';
import { LogLine } from '../picture/log-line.tsx';
import { counted, duration, shortTime } from '../words/amounts.ts';
import { sentence } from '../words/verdict.ts';
import { TransferLeadership } from './changes.tsx';
import { FeatureLevels } from './levels.tsx';
import { Snapshot } from './snapshot.tsx';

/** Shorter times are shown as zero. */
const JUST_MS = 100;

const STATES: Readonly<Record<QuorumReplica['state'], string>> = {
  leader: 'leads',
  'in-step': 'in step',
  behind: 'behind',
  silent: 'silent',
  unknown: 'not known',
};

const VIEWS = [
  [null, 'Controllers'],
  ['features', 'Feature levels'],
  ['snapshot', 'Snapshot'],
] as const;

export function QuorumPage(): JSX.Element {
  const view = address.value.query.get('view');
  const views = <Choices label="View" name="view" choices={followsKafka.value ? VIEWS.slice(0, 2) : VIEWS} />;
  if (view === 'features') return <FeatureLevels views={views} />;
  if (view === 'snapshot') return <Snapshot views={views} />;
  return <Controllers views={views} />;
}

function Controllers({ views }: { readonly views: JSX.Element }): JSX.Element {
  return (
    <View<Quorum> title="Quorum" path="/api/quorum" above={views}>
      {(quorum) => (
        <>
          <LogLine quorum={quorum}>
            <Summary quorum={quorum} />
          </LogLine>
          <Replicas name="Voters" quorum={quorum} isVoter />
          <Replicas
            name={followsKafka.value ? 'Observers, including brokers' : 'Observers, without a vote'}
            quorum={quorum}
            isVoter={false}
          />
          <div class="filters">
            <TransferLeadership voters={othersOf(quorum)} />
          </div>
        </>
      )}
    </View>
  );
}

/** The voters that could take over leadership. */
function othersOf({ replicas, leaderId }: Quorum): readonly number[] {
  return replicas.flatMap(({ id, isVoter }) => (isVoter && id !== leaderId ? [id] : []));
}

function Summary({ quorum }: { readonly quorum: Quorum }): JSX.Element {
  const { replicas, problem, highWatermark, logEndOffset } = quorum;
  const voters = replicas.filter(({ isVoter }) => isVoter);
  const inStep = voters.filter(({ state }) => state === 'leader' || state === 'in-step').length;
  const majority = Math.floor(voters.length / 2) + 1;
  if (problem !== null) return <>{sentence(problem)}</>;
  const open = highWatermark === null ? null : logEndOffset - highWatermark;
  return (
    <>
      {inStep} of {counted(voters.length, 'voter')} in step, {majority} needed.{' '}
      {open !== null && (open === 0 ? 'All records are committed.' : `${counted(open, 'record')} not yet committed.`)}
    </>
  );
}

function Replicas(props: {
  readonly name: string;
  readonly quorum: Quorum;
  readonly isVoter: boolean;
}): JSX.Element | null {
  const { name, quorum, isVoter } = props;
  const replicas = quorum.replicas.filter((replica) => replica.isVoter === isVoter);
  if (replicas.length === 0) return null;
  return (
    <section>
      <h2>{name}</h2>
      <Table
        items={replicas}
        columns={columnsOf(quorum.asOf, isVoter)}
        keyOf={({ id }) => id}
        lookOf={({ state }) => state}
      />
    </section>
  );
}

function columnsOf({ wallMs: reportedMs, followsKafkaAs }: AsOf, isVoter: boolean): readonly Column<QuorumReplica>[] {
  const isKafka = followsKafkaAs !== undefined;
  /** Only Quorate's controllers report on themselves. */
  const reported = (column: Column<QuorumReplica>): readonly Column<QuorumReplica>[] => (isKafka ? [] : [column]);
  const ago = (wallMs: number): string =>
    reportedMs - wallMs < JUST_MS ? 'now' : `${duration(reportedMs - wallMs)} ago`;
  /** The leader is never behind itself. */
  const ofFollower =
    (of: (replica: QuorumReplica) => number | null) =>
    (replica: QuorumReplica): number | null =>
      replica.state === 'leader' ? null : of(replica);
  return [
    {
      head: isKafka && !isVoter ? 'Node' : 'Controller',
      cell: ({ id, state, role }) =>
        isKafka && !isVoter ? (
          id
        ) : (
          <Controller id={id} leads={state === 'leader'} isAway={state === 'silent' || (role === null && !isKafka)} />
        ),
    },
    { head: 'State', look: 'state', cell: ({ state }) => <Changing value={state}>{STATES[state]}</Changing> },
    ...reported({
      head: 'Says of itself',
      look: 'minor',
      cell: ({ role, epoch }) => (role === null ? 'does not answer' : `${role}, epoch ${epoch ?? '?'}`),
    }),
    numbers('Log end', ({ logEndOffset }) => logEndOffset, { none: '–', look: 'minor' }),
    numbers(
      'Behind',
      ofFollower(({ lag }) => lag),
      { none: '' },
    ),
    numbers(
      'Heard',
      ofFollower(({ lastFetchMs }) => lastFetchMs),
      { format: ago, none: '' },
    ),
    numbers(
      'Caught up',
      ofFollower(({ lastCaughtUpMs }) => lastCaughtUpMs),
      { format: ago, none: '' },
    ),
    ...reported(numbers('Flush p99', ({ flushP99Ms }) => flushP99Ms, { format: shortTime, none: '' })),
    { head: 'Address', look: 'address minor', cell: ({ endpoints }) => endpoints.join(', ') },
  ];
}
