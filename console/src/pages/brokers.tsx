/** The brokers, and why some of them do not serve. */
import type { JSX } from 'preact';
import { hasSymptom, STAGE_WORDS, symptomText } from '../../../src/schema/sickness-text.ts';
import type { AsOf, BrokerDetail, BrokerList, BrokerRow } from '../../../src/server/console/api.ts';
import { address } from '../address.ts';
import { clusterNow } from '../live/ticks.ts';
import { Changing } from '../look/bits.tsx';
import { Choices } from '../look/filters.tsx';
import { Broker } from '../look/marks.tsx';
import { type Column, numbers, Table } from '../look/table.tsx';
import { List, View } from '../look/view.tsx';
import { counted, duration } from '../words/amounts.ts';
import { sentence } from '../words/verdict.ts';
import { BrokerMaintenance } from './broker-maintenance.tsx';
import { BrokerReplicas } from './broker-replicas.tsx';
import { FREE_SPACE, ShownSpace, SpaceFacts } from './broker-space.tsx';
import { AllSettings } from './settings.tsx';
import { WhyBroker } from './why.tsx';

const STATES = [
  [null, 'all'],
  ['unfenced', 'serving'],
  ['fenced', 'fenced'],
  ['stopping', 'stopping'],
] as const;
const VIEWS = [
  [null, 'Registration'],
  ['partitions', 'Partitions and disks'],
  ['settings', 'Settings'],
] as const;

export function BrokersPage(): JSX.Element {
  const [, id] = address.value.path;
  return id === undefined ? <BrokersList /> : <OneBroker id={id} />;
}

function BrokersList(): JSX.Element {
  return (
    <List<BrokerRow, BrokerList>
      title="Brokers"
      path="/api/brokers"
      names={['state', 'text', 'offset']}
      search="Find by id, rack or address"
      filters={<Choices label="State" name="state" choices={STATES} />}
      none="No broker is registered."
      problemOf={({ problem }) => problem}
      columns={({ asOf, items }) => columnsOf(asOf, items)}
      keyOf={({ id }) => id}
      lookOf={lookOf}
    />
  );
}

function stateText(state: BrokerRow['state'], sickness: BrokerRow['sickness']): string {
  if (sickness === undefined) return STATES.find(([value]) => value === state)?.[1] ?? state;
  return state === 'unfenced' ? STAGE_WORDS[sickness.stage] : `${state}, ${STAGE_WORDS[sickness.stage]}`;
}

function lookOf({ state, sickness }: BrokerRow): string {
  return hasSymptom(sickness) ? `${state} sick` : state;
}

function columnsOf(asOf: AsOf, brokers: readonly BrokerRow[], showsReasons = true): readonly Column<BrokerRow>[] {
  const session: Column<BrokerRow> = { head: 'Session', cell: (broker) => <Session broker={broker} asOf={asOf} /> };
  return [
    {
      head: 'Broker',
      by: ({ id }) => id,
      cell: ({ id, state }) => (
        <a href={`/brokers/${id}`}>
          <Broker id={id} isFenced={state === 'fenced'} />
        </a>
      ),
    },
    {
      head: 'State',
      look: 'state',
      cell: ({ state, reason, demotion, sickness }) => (
        <>
          <Changing value={stateText(state, sickness)}>{stateText(state, sickness)}</Changing>
          {showsReasons && sickness !== undefined && <span class="reason">{sentence(symptomText(sickness))}</span>}
          {showsReasons && reason !== null && !hasSymptom(sickness) && <span class="reason">{sentence(reason)}</span>}
          {demotion !== undefined && <span class="reason">{sentence(demotion)}</span>}
        </>
      ),
    },
    ...(asOf.followsKafkaAs === undefined ? [session] : []),
    numbers('Leads', ({ leads }) => leads),
    numbers('In ISRs', ({ inIsrs }) => inIsrs),
    ...(brokers.some(({ diskSpace }) => diskSpace !== undefined) ? [FREE_SPACE] : []),
    { head: 'Rack', isLabelled: true, by: ({ rack }) => rack ?? '', cell: ({ rack }) => rack },
    { head: 'Listeners', look: 'address', cell: ({ listeners }) => listeners.join(', ') },
    numbers('Epoch', ({ brokerEpoch }) => brokerEpoch, { look: 'minor' }),
    numbers('Directories', ({ directories }) => directories, { look: 'minor' }),
    { head: 'Kind', look: 'minor', cell: ({ kind }) => (kind === 'kafka' ? 'Kafka' : 'native') },
  ];
}

/** The remaining session time as a bar: full after a heartbeat, empty when the broker is fenced. */
function Session({ broker, asOf }: { readonly broker: BrokerRow; readonly asOf: AsOf }): JSX.Element {
  const { msSinceLastContact, sessionTimeoutMs, state } = broker;
  if (msSinceLastContact === null) return <span class="session">not known</span>;
  const silentMs = msSinceLastContact + Math.max(0, clusterNow.value - asOf.wallMs);
  const left = state === 'fenced' ? 0 : Math.max(0, 1 - silentMs / sessionTimeoutMs);
  const text = `heard ${duration(silentMs)} ago`;
  return (
    <span
      class={left < 0.34 ? 'session short' : 'session'}
      title={`${text}; its session lasts ${duration(sessionTimeoutMs)}`}
    >
      <svg width="72" height="4" aria-hidden="true">
        <rect class="all" width="72" height="4" />
        <rect class="left" width={72 * left} height="4" />
      </svg>
      {text}
    </span>
  );
}

function OneBroker({ id }: { readonly id: string }): JSX.Element {
  const view = address.value.query.get('view');
  return (
    <View<BrokerDetail>
      title={`Broker ${id}`}
      up={['/brokers', 'All brokers']}
      path={`/api/brokers/${encodeURIComponent(id)}`}
    >
      {(data) => (
        <>
          <WhyBroker id={id} />
          <BrokerMaintenance broker={data.broker} />
          <div class="filters">
            <Choices label="View" name="view" choices={VIEWS} />
          </div>
          {view === 'settings' && <AllSettings resourceType="BROKER" resourceName={id} />}
          {view === 'partitions' && (
            <ShownSpace.Provider value={data.broker.diskSpace}>
              <BrokerReplicas broker={data.broker} />
            </ShownSpace.Provider>
          )}
          {view !== 'settings' && view !== 'partitions' && <Detail detail={data} />}
        </>
      )}
    </View>
  );
}

function Detail({ detail }: { readonly detail: BrokerDetail }): JSX.Element {
  const { broker, incarnationId, features, directories, problem, asOf } = detail;
  return (
    <>
      {problem !== null && <p class="failure">{sentence(problem)}</p>}
      {/* The explanation above has the reason. */}
      <Table items={[broker]} columns={columnsOf(asOf, [broker], false)} keyOf={({ id }) => id} lookOf={lookOf} />
      <dl class="facts">
        <dt>Incarnation</dt>
        <dd>{incarnationId}</dd>
        <dt>{counted(directories.length, 'directory', 'directories')}</dt>
        <dd>{directories.join(', ') || 'none named'}</dd>
        {broker.diskSpace !== undefined && <SpaceFacts space={broker.diskSpace} />}
        <dt>Features</dt>
        <dd>{features.map(({ name, min, max }) => `${name} ${min} to ${max}`).join(', ') || 'none'}</dd>
      </dl>
    </>
  );
}
