/** All settings of a topic or a broker. Changed ones come first. */
import type { JSX } from 'preact';
import type { Setting, SettingList } from '../../../src/server/console/api.ts';
import { useResponse } from '../live/responses.ts';
import { CommandLine, Failure } from '../look/bits.tsx';
import { type Column, Table } from '../look/table.tsx';
import { sentence } from '../words/verdict.ts';
import { SetSetting } from './admin-changes.tsx';

export interface SettingsProps {
  readonly resourceType: 'TOPIC' | 'BROKER';
  readonly resourceName: string;
}

const COLUMNS: readonly Column<Setting>[] = [
  {
    head: 'Setting',
    cell: ({ name, isChanged, documentation }) => (
      <>
        {isChanged ? <b>{name}</b> : name}
        {documentation !== null && <span class="reason">{documentation}</span>}
      </>
    ),
  },
  { head: 'Value', look: 'topic', cell: (setting) => <Value setting={setting} /> },
  { head: 'Set by', isLabelled: true, cell: ({ source, isAssumed }) => (isAssumed ? null : source) },
];

function Value({ setting }: { readonly setting: Setting }): JSX.Element {
  const { value, isSecret, isAssumed, difference } = setting;
  if (isSecret) return <>hidden</>;
  const text = value === null || value === '' ? 'none' : <code>{value}</code>;
  if (!isAssumed && difference === null) return <>{text}</>;
  return (
    <>
      {isAssumed ? 'not known' : 'differs'}
      <span class="reason">
        {difference === null ? <>{text} unless a broker's file sets it</> : sentence(difference)}
      </span>
    </>
  );
}

export function AllSettings({ resourceType, resourceName }: SettingsProps): JSX.Element {
  const folder = resourceType === 'TOPIC' ? 'topics' : 'brokers';
  const { data, failure } = useResponse<SettingList>(`/api/settings/${folder}/${encodeURIComponent(resourceName)}`);
  if (data === null) return <Failure failure={failure} />;
  const changedFirst = data.items.toSorted((a, b) => Number(b.isChanged) - Number(a.isChanged));
  return (
    <>
      <Failure failure={failure} />
      {data.problem !== null && <p class="failure">{sentence(data.problem)}</p>}
      <div class="filters">
        <SetSetting resourceType={resourceType} resourceName={resourceName} settings={data.items} />
      </div>
      <Table items={changedFirst} columns={COLUMNS} keyOf={({ name }) => name} />
      <CommandLine command={data.command} />
    </>
  );
}
