/** Move jobs and their progress. */
import type { JSX } from 'preact';
import type { Job, Jobs } from '../../../src/server/console/api.ts';
import { Changing, Time } from '../look/bits.tsx';
import { type Column, numbers, Table } from '../look/table.tsx';
import { View } from '../look/view.tsx';
import { count, counted, size } from '../words/amounts.ts';

const COLUMNS: readonly Column<Job>[] = [
  { head: 'Job', cell: ({ jobId, type }) => `${jobId}: ${type.toLowerCase().replace('_', ' ')}` },
  { head: 'State', cell: ({ state }) => <Changing value={state}>{state.toLowerCase()}</Changing> },
  { head: 'Moved', isLabelled: true, cell: progressText },
  numbers('Moving', ({ moving }) => moving),
  numbers('Skipped', ({ skippedMoves }) => skippedMoves),
  {
    head: 'Throttle',
    isLabelled: true,
    cell: ({ throttleBytesPerSecond: rate }) => (rate === 0 ? 'none' : `${size(rate)}/s`),
  },
  { head: 'Started', isLabelled: true, cell: ({ startTimestampMs }) => <Time at={startTimestampMs} /> },
  { head: 'Reason', look: 'long', cell: ({ reason }) => reason },
];

export function JobsView({ views }: { readonly views: JSX.Element }): JSX.Element {
  return (
    <View<Jobs> title="Topics" path="/api/jobs" above={views}>
      {({ jobs }) =>
        jobs.length === 0 ? (
          <p class="none">There are no move jobs.</p>
        ) : (
          <Table items={jobs} columns={COLUMNS} keyOf={({ jobId }) => jobId} />
        )
      }
    </View>
  );
}

/** `3 of 12 partitions, 1 GB of 4 GB` */
export function progressText({ completedMoves, plannedMoves, completedBytes, plannedBytes }: Job): string {
  const bytes = plannedBytes === 0 ? '' : `, ${size(completedBytes)} of ${size(plannedBytes)}`;
  return `${count(completedMoves)} of ${counted(plannedMoves, 'partition')}${bytes}`;
}
