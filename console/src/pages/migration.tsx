/**
 * On a shadow or a stand-in: whether the cluster can migrate to Quorate's controllers, and where the migration stands.
 */
import type { ComponentChildren, JSX } from 'preact';
import type { MigrationPage as Migration, NodeStatus } from '../../../src/migration/status/migration-description.ts';
import {
  noSpareTexts,
  PROGRAM_NAMES,
  phaseText,
  stateText,
  yesText,
} from '../../../src/migration/status/migration-words.ts';
import type { MigrationVerdict } from '../../../src/migration/verdict.ts';
import { useResponse } from '../live/responses.ts';
import { followsKafka, tick } from '../live/ticks.ts';
import { Changing, Failure, Title } from '../look/bits.tsx';
import { Controller } from '../look/marks.tsx';
import { type Column, numbers, Table } from '../look/table.tsx';
import { sentence } from '../words/verdict.ts';

/** After a failure the last response is hidden, because an old yes would mislead. */
export function MigrationPage(): JSX.Element {
  const { data, failure } = useResponse<Migration>(followsKafka.value ? '/api/migration' : null);
  if (tick.value !== null && !followsKafka.value) return <TakenOver />;
  return (
    <>
      <Title command={data?.command}>Migration to Quorate</Title>
      <Failure failure={failure} />
      {failure === null && (data === null ? <p class="none">Checking…</p> : <Status migration={data} />)}
    </>
  );
}

/** The page of a stand-in is still open when its node takes over. */
function TakenOver(): JSX.Element {
  return (
    <>
      <Title command="quorate adopt --status server.properties">Migration to Quorate</Title>
      <p class="lead">
        This node runs Quorate's controller. Go to the <a href="/quorum">quorum</a> to see which nodes have joined.
      </p>
    </>
  );
}

function Status({ migration }: { readonly migration: Migration }): JSX.Element {
  const { verdict, nodes, advice, pending, leaderId } = migration;
  return (
    <>
      <p class="lead">{phaseText(migration)}</p>
      <dl class="facts">
        {verdict !== null && <Verdict verdict={verdict} />}
        {leaderId !== null && <Fact name="Pending" sentences={pending.map(sentence)} />}
        <Fact name="What to do" sentences={advice} />
      </dl>
      <section>
        <h2>Voters</h2>
        <Table items={nodes} columns={columnsOf(migration)} keyOf={({ address }) => address} lookOf={lookOf} />
      </section>
    </>
  );
}

function Verdict({ verdict }: { readonly verdict: MigrationVerdict }): JSX.Element {
  const obstacles = verdict.obstacles.map(({ problem, cure }) => `${sentence(problem)} ${sentence(cure)}`);
  return (
    <>
      <dt>Can migrate</dt>
      <dd>
        <b>{verdict.canMove ? sentence(yesText(verdict)) : 'Not now.'}</b>
      </dd>
      <Fact name="Obstacles" sentences={obstacles} />
      <Fact name="No spare" sentences={noSpareTexts(verdict)} />
      <Fact name="Not checked" sentences={verdict.unchecked.map(sentence)} />
    </>
  );
}

function Fact(props: { readonly name: string; readonly sentences: readonly string[] }): JSX.Element | null {
  if (props.sentences.length === 0) return null;
  return (
    <>
      <dt>{props.name}</dt>
      <dd>
        {props.sentences.map((text) => (
          <div key={text}>{withCode(text)}</div>
        ))}
      </dd>
    </>
  );
}

/** The server puts commands between backquotes. */
function withCode(text: string): ComponentChildren {
  return text.split('`').map((part, index) => (index % 2 === 0 ? part : <code key={index}>{part}</code>));
}

/** The same classes as on the page of the quorum. */
function lookOf({ runs, isLeader, isCaughtUp, lag }: NodeStatus): string {
  if (runs === 'down' || runs === 'unreachable') return 'silent';
  return isLeader ? 'leader' : isCaughtUp || lag === null ? '' : 'behind';
}

function columnsOf({ nodes, nextId }: Migration): readonly Column<NodeStatus>[] {
  const broker: Column<NodeStatus> = { head: 'Broker', isLabelled: true, cell: (node) => node.broker };
  return [
    {
      head: 'Node',
      cell: ({ id, isLeader, isCaughtUp }) =>
        id === null ? 'not known' : <Controller id={id} leads={isLeader} isAway={!isCaughtUp} />,
    },
    {
      head: 'Runs',
      look: 'state',
      cell: ({ runs, problem }) => (
        <span title={problem ?? undefined}>
          <Changing value={runs}>{PROGRAM_NAMES[runs]}</Changing>
        </span>
      ),
    },
    { head: 'State', cell: stateText },
    numbers('Behind', ({ lag }) => lag, { none: '' }),
    ...(nodes.some((node) => node.broker !== null) ? [broker] : []),
    { head: 'Address', look: 'address minor', cell: ({ address }) => address },
    {
      head: 'May be stopped',
      isLabelled: true,
      cell: (node) => <StopVerdict node={node} isNext={node.id === nextId} />,
    },
  ];
}

function StopVerdict({ node, isNext }: { readonly node: NodeStatus; readonly isNext: boolean }): JSX.Element {
  const notes = [
    ...node.objections.map(({ message }) => sentence(message)),
    ...(isNext && node.id !== null ? ['It is next.'] : []),
    ...(node.startsTakeOver ? ['Its stop begins the take-over.'] : []),
  ];
  return (
    <>
      <b>{node.okToStop ? 'Yes.' : 'No.'}</b> {notes.join(' ')}
    </>
  );
}
