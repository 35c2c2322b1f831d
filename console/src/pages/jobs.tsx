/** Move jobs with their progress, and the state of healing. */
import type { JSX } from 'preact';
import type { Healing, Job, Jobs } from '../../../src/server/console/api.ts';
import { useResponse } from '../live/responses.ts';
import { Changing, Time } from '../look/bits.tsx';
import { CHANGES, type Column, numbers, Table } from '../look/table.tsx';
import { View } from '../look/view.tsx';
import { counted, size } from '../words/amounts.ts';
import { sentence } from '../words/verdict.ts';
import { CancelJob, Rebalance, SwitchHealing } from './job-changes.tsx';
import { isRunning, JobProgress } from './job-progress.tsx';
import { PartitionLink } from './topic-bits.tsx';

const MAX_PROBLEMS = 3;

const COLUMNS: readonly Column<Job>[] = [
  { head: 'Job', cell: ({ jobId, type }) => `${jobId}: ${type.toLowerCase().replace('_', ' ')}` },
  { head: 'State', cell: ({ state }) => <Changing value={state}>{state.toLowerCase()}</Changing> },
  { head: 'Moved', isLabelled: true, cell: (job) => <JobProgress job={job} /> },
  numbers('Moving', ({ moving }) => moving),
  numbers('Skipped', ({ skippedMoves }) => skippedMoves),
  {
    head: 'Throttle',
    isLabelled: true,
    cell: ({ throttleBytesPerSecond: rate }) => (rate === 0 ? 'none of its own' : `${size(rate)}/s`),
  },
  { head: 'Started', isLabelled: true, cell: ({ startTimestampMs }) => <Time at={startTimestampMs} /> },
  { head: 'Reason', look: 'long', cell: (job) => <Reason {...job} /> },
  {
    head: CHANGES,
    look: 'change',
    cell: ({ jobId, state }) => <CancelJob id={jobId} isOffered={state === 'RUNNING'} />,
  },
];

export function JobsView({ views }: { readonly views: JSX.Element }): JSX.Element {
  const above = (
    <>
      {views}
      <span class="gap" />
      <Rebalance />
    </>
  );
  return (
    <View<Jobs> title="Topics" path="/api/jobs" above={above}>
      {({ jobs, asOf }) => (
        <>
          {asOf.followsKafkaAs === undefined && <HealingFacts newest={jobs[0]} />}
          {jobs.length === 0 ? (
            <p class="none">There are no move jobs.</p>
          ) : (
            <Table items={jobs} columns={COLUMNS} keyOf={({ jobId }) => jobId} />
          )}
        </>
      )}
    </View>
  );
}

/** Why the job was started, and why moves were skipped. */
function Reason({ reason, replicasLeft, problems }: Job): JSX.Element {
  return (
    <>
      {reason}
      {replicasLeft > 0 && <span class="reason">{counted(replicasLeft, 'replica')} not moved</span>}
      {problems.slice(0, MAX_PROBLEMS).map((problem) => (
        <span key={`${problem.topic} ${problem.partition}`} class="reason">
          <PartitionLink {...problem} />: {problem.reason}
        </span>
      ))}
    </>
  );
}

function HealingFacts({ newest }: { readonly newest: Job | undefined }): JSX.Element {
  const { data, failure } = useResponse<Healing>('/api/healing');
  const status = failure === null ? (data?.status ?? null) : null;
  const problem = failure?.message ?? data?.problem ?? null;
  return (
    <dl class="facts">
      <dt>Healing</dt>
      <dd>
        {status !== null && <HealingText status={status} newest={newest} />}
        {problem !== null && `Not known, because the active controller does not answer (${problem}).`}{' '}
        <SwitchHealing isOn={status === null ? null : status.enabled && !status.paused} />
      </dd>
    </dl>
  );
}

function HealingText(props: {
  readonly status: NonNullable<Healing['status']>;
  readonly newest: Job | undefined;
}): JSX.Element {
  const { status, newest } = props;
  const [state, text] = healingWords(status, newest?.type === 'HEALING' && isRunning(newest) ? newest : null);
  return (
    <>
      <b class="healing-state">{state}</b> {text}
      {status.override !== null && ' A command has overridden the setting healing.enabled.'}
    </>
  );
}

function healingWords(status: NonNullable<Healing['status']>, job: Job | null): readonly [state: string, text: string] {
  if (!status.enabled) return ['Off.', 'The command "quorate healing on" turns it on.'];
  const state = status.paused ? 'Paused.' : 'On.';
  const rest = status.waitReason === null ? '' : ` ${sentence(status.waitReason)}`;
  if (job !== null) return [state, `It has started job ${job.jobId} to ${job.reason}.${rest}`];
  return [state, status.waitReason === null ? 'There is nothing to heal.' : sentence(status.waitReason)];
}
