/** Dialogs that plan, start and cancel move jobs, and that switch healing. */
import type { ComponentChildren, JSX } from 'preact';
import type { BrokerChange, BrokerLoad } from '../../../src/client/moves/broker-changes.ts';
import type { DirectoryChange, DirectoryLoad } from '../../../src/client/moves/disk-changes.ts';
import type { ChangeResult, Jobs, PlanPreview } from '../../../src/server/console/api.ts';
import { useResponse } from '../live/responses.ts';
import { type Column, Table } from '../look/table.tsx';
import { count, counted, size } from '../words/amounts.ts';
import { sentence } from '../words/verdict.ts';
import { Change, type ChangeDraft, Field, type Fields } from './changes.tsx';
import { JobProgress } from './job-progress.tsx';

const MEBIBYTE = 2 ** 20;

type JobFields = Pick<Extract<ChangeDraft, { readonly kind: 'rebalance' }>, 'throttle' | 'ignoresRacks'>;

function JobChange(props: {
  readonly name: string;
  readonly label?: string;
  readonly isOffered?: boolean;
  readonly read: (job: JobFields, fields: Fields) => ChangeDraft;
  readonly children?: ComponentChildren;
}): JSX.Element {
  const { read, children, ...dialog } = props;
  const readAll = (fields: Fields): ChangeDraft =>
    read({ throttle: Math.round(Number(fields.throttle) * MEBIBYTE), ignoresRacks: 'racks' in fields }, fields);
  return (
    <Change {...dialog} verb="Start the job" read={readAll} details={detailsOf}>
      {children}
      <Field label="Throttle" name="throttle" type="number" min="0.01" step="any" placeholder="no limit" />
      <p class="none">MiB per second for each broker. The job adds what producers write.</p>
      <Field label="Ignore racks" name="racks" type="checkbox" />
    </Change>
  );
}

export function Rebalance(): JSX.Element {
  return (
    <JobChange name="Rebalance the partitions" label="Rebalance" read={(job) => ({ kind: 'rebalance', ...job })} />
  );
}

export function Decommission({ id, isOffered }: { readonly id: number; readonly isOffered: boolean }): JSX.Element {
  const read = (job: JobFields): ChangeDraft => ({ kind: 'decommission', brokerId: id, ...job });
  return <JobChange name={`Decommission broker ${id}`} label="Decommission" isOffered={isOffered} read={read} />;
}

export function SetReplicationFactor({ topic, now }: { readonly topic: string; readonly now: number }): JSX.Element {
  const read = (job: JobFields, { factor }: Fields): ChangeDraft => {
    return { kind: 'set-replication-factor', topic, factor: Number(factor), ...job };
  };
  return (
    <JobChange name="Change the replication factor" read={read}>
      <Field label="Replicas" name="factor" type="number" min="1" defaultValue={String(now)} required />
    </JobChange>
  );
}

export function Recommission({ id, isOffered }: { readonly id: number; readonly isOffered: boolean }): JSX.Element {
  const read = (): ChangeDraft => ({ kind: 'recommission', brokerId: id });
  const texts = { name: `Recommission broker ${id}`, label: 'Recommission', verb: 'Recommission it' };
  return <Change {...texts} isOffered={isOffered} read={read} />;
}

export function CancelJob({ id, isOffered }: { readonly id: number; readonly isOffered: boolean }): JSX.Element {
  const read = (): ChangeDraft => ({ kind: 'cancel-job', jobId: id });
  return <Change name={`Cancel job ${id}`} label="Cancel" verb="Stop the job" isOffered={isOffered} read={read} />;
}

/** `isOn` null: neither is offered. */
export function SwitchHealing({ isOn }: { readonly isOn: boolean | null }): JSX.Element {
  const to = (enabled: boolean) => (): ChangeDraft => ({ kind: 'switch-healing', enabled });
  return (
    <>
      <Change name="Turn healing off" verb="Turn it off" isOffered={isOn === true} read={to(false)} />
      <Change name="Turn healing on" verb="Turn it on" isOffered={isOn === false} read={to(true)} />
    </>
  );
}

function detailsOf({ plan, jobId }: ChangeResult): ComponentChildren {
  if (plan !== undefined) return <Plan plan={plan} />;
  return jobId !== undefined && <StartedJob id={jobId} />;
}

function Plan({ plan }: { readonly plan: PlanPreview }): JSX.Element {
  const { partitions, copiedReplicas, copiedBytes, brokers, worstTopicLines, notes } = plan;
  const bytes = copiedBytes === null ? '' : ` (${size(copiedBytes)})`;
  const writes = [
    beforeAndAfter('Writes', (load) => `${size(load.writtenBytesPerSecond)}/s`),
    beforeAndAfter('As leader', (load) => `${size(load.leaderBytesPerSecond)}/s`),
  ];
  const columns: readonly Column<BrokerChange>[] = [
    { head: 'Broker', cell: ({ brokerId, rack }) => `b${brokerId}${rack === null ? '' : ` (${rack})`}` },
    beforeAndAfter('Replicas', ({ replicas }) => count(replicas)),
    beforeAndAfter('Preferred leaders', ({ preferredLeaders }) => count(preferredLeaders)),
    ...(copiedBytes === null ? [] : [beforeAndAfter('Size', (load) => size(load.bytes))]),
    ...(brokers.some(({ before }) => before.writtenBytesPerSecond > 0) ? writes : []),
  ];
  return (
    <>
      <p>
        <b>
          The plan changes {counted(partitions, 'partition')} and copies{' '}
          {copiedReplicas === 0 ? 'nothing' : `${counted(copiedReplicas, 'replica')}${bytes}`}.
        </b>
      </p>
      {notes.map((note) => (
        <p key={note} class="plan-note">
          {sentence(note)}
        </p>
      ))}
      <Table items={brokers} columns={columns} keyOf={({ brokerId }) => brokerId} />
      {plan.disks !== undefined && (
        <Table items={plan.disks} columns={DISK_COLUMNS} keyOf={({ brokerId, path }) => `${brokerId} ${path}`} />
      )}
      {worstTopicLines.map((line) => (
        <p key={line}>{line}</p>
      ))}
    </>
  );
}

const DISK_COLUMNS: readonly Column<DirectoryChange>[] = [
  { head: 'Log directory', look: 'topic', cell: ({ brokerId, path }) => <bdi>{`b${brokerId} ${path}`}</bdi> },
  beforeAndAfter<DirectoryLoad>('Replicas', ({ replicas }) => count(replicas)),
  beforeAndAfter<DirectoryLoad>('Size', ({ bytes }) => size(bytes)),
  beforeAndAfter<DirectoryLoad>('Disk used', ({ usedPercent }) => `${usedPercent}%`),
];

function beforeAndAfter<Load = BrokerLoad>(
  head: string,
  text: (load: Load) => string,
): Column<{ readonly before: Load; readonly after: Load }> {
  const cell = ({ before, after }: { readonly before: Load; readonly after: Load }): string =>
    text(before) === text(after) ? text(before) : `${text(before)} → ${text(after)}`;
  return { head, cell, look: 'number', isLabelled: true };
}

function StartedJob({ id }: { readonly id: number }): JSX.Element {
  const job = useResponse<Jobs>('/api/jobs').data?.jobs.find(({ jobId }) => jobId === id);
  return (
    <p>
      {job !== undefined && (
        <>
          <b>{sentence(job.state.toLowerCase())}</b> <JobProgress job={job} />{' '}
        </>
      )}
      <a href="/topics?view=jobs">All move jobs</a>
    </p>
  );
}
