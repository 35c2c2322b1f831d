/** Who changed what, and when. */
import type { JSX } from 'preact';
import { effectLines } from '../../../src/base/text/effect-lines.ts';
import type { Audit } from '../../../src/server/console/api.ts';
import { address } from '../address.ts';
import { Summary, Time } from '../look/bits.tsx';
import { SearchField } from '../look/filters.tsx';
import { type Column, Table } from '../look/table.tsx';
import { View } from '../look/view.tsx';
import { counted } from '../words/amounts.ts';
import { sentence } from '../words/verdict.ts';

type Entry = Audit['entries'][number];

const COLUMNS: readonly Column<Entry>[] = [
  { head: 'Time', cell: ({ wallMs }) => <Time at={wallMs} /> },
  { head: 'User', isLabelled: true, cell: ({ principal }) => <bdi>{principal ?? 'not authenticated'}</bdi> },
  { head: 'System user', isLabelled: true, cell: ({ systemUser }) => systemUser && <bdi>{systemUser}</bdi> },
  { head: 'Address', look: 'minor', cell: (entry) => entry.address },
  { head: 'Command', cell: ({ command, isUncertain }) => (isUncertain ? `${command} (outcome unknown)` : command) },
  { head: 'Resource', look: 'long', cell: ({ resource }) => <Summary text={resource} /> },
  { head: 'Detail', look: 'long', cell: (entry) => <Detail entry={entry} /> },
];

function Detail({ entry: { detail, effects } }: { readonly entry: Entry }): JSX.Element {
  return (
    <>
      <Summary text={detail ?? ''} />
      {effects !== undefined &&
        effectLines(effects).map((line) => (
          <div key={line}>
            <Summary text={line} />
          </div>
        ))}
      {effects?.revert && (
        <details>
          <summary>Revert</summary>
          <p class="command">
            <code>{effects.revert}</code>
          </p>
        </details>
      )}
    </>
  );
}

export function AuditPage(): JSX.Element {
  const topic = address.value.query.get('text')?.trim() ?? '';
  return (
    <View<Audit>
      title="Audit"
      path={topic === '' ? '/api/audit' : `/api/audit?topic=${encodeURIComponent(topic)}`}
      above={<SearchField label="Full name of a topic" />}
    >
      {(audit) => <Entries audit={audit} />}
    </View>
  );
}

function Entries({ audit: { entries, omitted, sinceMs, warnings } }: { readonly audit: Audit }): JSX.Element {
  return (
    <>
      {warnings.map((warning) => (
        <p key={warning} class="failure">
          {sentence(warning)}
        </p>
      ))}
      {sinceMs !== null && (
        <p class="none">
          {entries.length === 0 && 'No changes found. '}
          The audit log reaches back to <Time at={sinceMs} />.
          {omitted > 0 && ` The list leaves out ${counted(omitted, 'older change')}.`}
        </p>
      )}
      {entries.length > 0 && (
        <Table items={entries.toReversed()} columns={COLUMNS} keyOf={(entry) => entries.indexOf(entry)} />
      )}
    </>
  );
}
