/** Whether a broker may be stopped, and whether it is demoted or decommissioned. */
import type { JSX } from 'preact';
import type { BrokerRow, Jobs, StopCheck } from '../../../src/server/console/api.ts';
import { type ApiResponse, useResponse } from '../live/responses.ts';
import { sentence } from '../words/verdict.ts';
import { Change, type ChangeDraft, Field, type Fields } from './changes.tsx';
import { Decommission, Recommission } from './job-changes.tsx';
import { isRunning, progressText } from './job-progress.tsx';

const MAX_TOPICS = 10;

export function BrokerMaintenance({ broker }: { readonly broker: BrokerRow }): JSX.Element {
  const { id } = broker;
  const check = useResponse<StopCheck>(`/api/stop-check/${id}`);
  const { data: jobs } = useResponse<Jobs>('/api/jobs');
  const isMarked = jobs?.decommissionedBrokerIds.includes(id);
  const job = jobs?.jobs.find(({ brokerIds }) => brokerIds.includes(id));
  const isUnfinished = job === undefined || (!isRunning(job) && job.state !== 'COMPLETED');
  return (
    <dl class="facts">
      <dt>OK to stop</dt>
      <dd>
        <Verdict check={check} />
      </dd>
      <dt>Demoted</dt>
      <dd>
        <Demotion broker={broker} />
      </dd>
      <dt>Decommissioned</dt>
      <dd>
        {jobs === null ? 'Not known.' : <Mark id={id} jobs={jobs} />}{' '}
        <Decommission id={id} isOffered={isMarked === false || (isMarked === true && isUnfinished)} />{' '}
        <Recommission id={id} isOffered={isMarked === true} />
      </dd>
    </dl>
  );
}

/** After a failure the last verdict is hidden, because an old yes would mislead. */
function Verdict({ check: { data, failure } }: { readonly check: ApiResponse<StopCheck> }): JSX.Element {
  if (failure !== null) return <>Not known. {sentence(failure.message)}</>;
  if (data === null) return <>Checking…</>;
  const { okToStop, reasons, topics } = data;
  return (
    <>
      <b class="stop-verdict">{okToStop ? 'Yes.' : 'No.'}</b> {reasons.map(sentence).join(' ')}
      {topics.slice(0, MAX_TOPICS).map((topic, index) => (
        <span key={topic}>
          {index === 0 ? ' Topics: ' : ', '}
          <a href={`/topics/${encodeURIComponent(topic)}`}>{topic}</a>
        </span>
      ))}
      {topics.length > MAX_TOPICS && ' and more'}
    </>
  );
}

/** A promotion also ends the wait of a sick broker whose symptom is gone. */
function Demotion({ broker: { id, demotion, sickness } }: { readonly broker: BrokerRow }): JSX.Element {
  const isDemoted = demotion !== undefined;
  const demote = ({ reason = '' }: Fields): ChangeDraft => ({ kind: 'demote', brokerId: id, reason });
  const promote = (): ChangeDraft => ({ kind: 'promote', brokerId: id });
  return (
    <>
      <b>{isDemoted ? 'Yes.' : 'No.'}</b>{' '}
      <Change name={`Demote broker ${id}`} label="Demote" verb="Demote it" isOffered={!isDemoted} read={demote}>
        <Field label="Reason" name="reason" placeholder="for others to read" />
      </Change>{' '}
      <Change
        name={`Promote broker ${id}`}
        label="Promote"
        verb="Promote it"
        isOffered={isDemoted || sickness !== undefined}
        read={promote}
      />
    </>
  );
}

function Mark({ id, jobs }: { readonly id: number; readonly jobs: Jobs }): JSX.Element {
  if (!jobs.decommissionedBrokerIds.includes(id)) return <b>No.</b>;
  const job = jobs.jobs.find(({ brokerIds }) => brokerIds.includes(id));
  return (
    <>
      <b>Yes.</b> It gets no new replicas.{' '}
      {job !== undefined && (
        <>
          <a href="/topics?view=jobs">Job {job.jobId}</a> ({job.state.toLowerCase()}) has moved {progressText(job)}.
        </>
      )}
    </>
  );
}
