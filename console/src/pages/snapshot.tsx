/** The newest snapshot of the controller that answers, and the command that saves one to a file. */
import type { JSX } from 'preact';
import type { SnapshotState } from '../../../src/server/console/api.ts';
import { useResponse } from '../live/responses.ts';
import { CommandLine, Failure, Since, Title } from '../look/bits.tsx';
import { count, counted, size } from '../words/amounts.ts';

export function Snapshot({ views }: { readonly views: JSX.Element }): JSX.Element {
  const { data, failure } = useResponse<SnapshotState>('/api/snapshot');
  return (
    <>
      <Title>Quorum</Title>
      <div class="filters">{views}</div>
      <Failure failure={failure} />
      {data !== null && (
        <>
          <p class="lead">
            {data.snapshot === null
              ? `Controller ${data.asOf.nodeId} has not written a snapshot yet: its log has all records.`
              : `Controller ${data.asOf.nodeId} has a snapshot of everything below offset ${count(data.snapshot.endOffset)}.`}
          </p>
          <dl class="facts">
            {data.snapshot !== null && <Newest snapshot={data.snapshot} />}
            <dt>Log</dt>
            <dd>
              {counted(data.logEndOffset - data.logStartOffset, 'record')}, from offset {count(data.logStartOffset)} on
            </dd>
          </dl>
          <h2>Save all metadata to a file</h2>
          <CommandLine command={data.command} />
        </>
      )}
    </>
  );
}

function Newest({ snapshot }: { readonly snapshot: NonNullable<SnapshotState['snapshot']> }): JSX.Element {
  const { epoch, bytes, wallMs } = snapshot;
  return (
    <>
      <dt>Epoch</dt>
      <dd>{count(epoch)}</dd>
      <dt>Size</dt>
      <dd>{size(bytes)}</dd>
      {wallMs !== null && <dt>Written</dt>}
      {wallMs !== null && (
        <dd>
          <Since at={wallMs} /> ago
        </dd>
      )}
    </>
  );
}
