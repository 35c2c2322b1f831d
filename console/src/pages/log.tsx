/** The metadata log as it grows, with the records of each command. */
import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import type { LogPage as LogPageData, LogRecord } from '../../../src/server/console/api.ts';
import { address, setQuery } from '../address.ts';
import { Summary, Time } from '../look/bits.tsx';
import { pathWithQuery, SearchField } from '../look/filters.tsx';
import { View } from '../look/view.tsx';
import { count, counted } from '../words/amounts.ts';
import { groupsOf, type RecordGroup } from '../words/record-groups.ts';

/** Commands with more records are collapsed. */
const MANY = 8;
const FIRST_OF_MANY = 4;
const TYPES: readonly string[] = [
  ...['Topic', 'RemoveTopic', 'Partition', 'Partitions', 'PartitionChange', 'PartitionChanges', 'Config'],
  ...['RegisterBroker', 'BrokerRegistrationChange', 'UnregisterBroker', 'FeatureLevel', 'ProducerIds'],
  ...['BeginTransaction', 'EndTransaction', 'AbortTransaction', 'LeaderChange', 'Voters', 'KRaftVersion'],
];

export function LogPage(): JSX.Element {
  return (
    <View<LogPageData>
      title="Log"
      path={pathWithQuery('/api/log', ['before', 'type', 'text', 'noOps'])}
      above={<Filters />}
    >
      {(data) => <Records page={data} />}
    </View>
  );
}

function Filters(): JSX.Element {
  const { query } = address.value;
  return (
    <>
      <SearchField label="Find a topic, a broker, any value" />
      <label>
        Type{' '}
        <select
          value={query.get('type') ?? ''}
          onChange={({ currentTarget }) => setQuery({ type: currentTarget.value, before: null }, 'new entry')}
        >
          <option value="">all</option>
          {TYPES.map((type) => (
            <option key={type}>{type}</option>
          ))}
        </select>
      </label>
      <label>
        <input
          type="checkbox"
          checked={query.get('noOps') === 'true'}
          onChange={({ currentTarget }) => setQuery({ noOps: currentTarget.checked ? 'true' : null }, 'new entry')}
        />{' '}
        no-op records too
      </label>
    </>
  );
}

function Records({ page }: { readonly page: LogPageData }): JSX.Element {
  const { records, startOffset, endOffset, logStartOffset } = page;
  // Highlight only records that arrived after this view was opened.
  const begun = useRef(endOffset);
  const isLive = !address.value.query.has('before');
  return (
    <>
      <p class="pager">
        <span>
          {counted(records.length, 'record')} between {count(startOffset)} and {count(endOffset)}
        </span>
        {isLive ? (
          <button type="button" onClick={() => setQuery({ before: String(endOffset) }, 'new entry')}>
            hold
          </button>
        ) : (
          <button type="button" onClick={() => setQuery({ before: null }, 'new entry')}>
            follow the newest records
          </button>
        )}
      </p>
      <ol class="log">
        {groupsOf(records).map((group) => (
          <Group key={group.batchOffset} group={group} isNew={isLive && group.batchOffset >= begun.current} />
        ))}
      </ol>
      {startOffset > logStartOffset ? (
        <button type="button" onClick={() => setQuery({ before: String(startOffset) }, 'new entry')}>
          older than {count(startOffset)} →
        </button>
      ) : (
        <p class="none">
          Here the log begins.{logStartOffset > 0 && ` Records before ${count(logStartOffset)} are in a snapshot.`}
        </p>
      )}
    </>
  );
}

function Group({ group, isNew }: { readonly group: RecordGroup; readonly isNew: boolean }): JSX.Element {
  const { records } = group;
  const [first] = records;
  const shown = records.length > MANY ? records.slice(0, FIRST_OF_MANY) : records;
  return (
    <li class={isNew ? 'group new' : 'group'}>
      <p class="when">
        {first !== undefined && <Time at={first.wallMs} />}
        <span>epoch {first?.epoch}</span>
      </p>
      <div>
        {shown.map((record) => (
          <Record key={record.offset} record={record} />
        ))}
        {shown.length < records.length && (
          <details>
            <summary>{counted(records.length - shown.length, 'more record')} of the same command</summary>
            {records.slice(shown.length).map((record) => (
              <Record key={record.offset} record={record} />
            ))}
          </details>
        )}
      </div>
    </li>
  );
}

function Record({ record }: { readonly record: LogRecord }): JSX.Element {
  const { offset, type, summary, data } = record;
  return (
    <details>
      <summary>
        <span class="offset">{count(offset)}</span> <b>{type}</b> <Summary text={summary} />
      </summary>
      <dl class="facts">
        {Object.entries(data).map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{typeof value === 'string' ? value : JSON.stringify(value)}</dd>
          </div>
        ))}
      </dl>
    </details>
  );
}
