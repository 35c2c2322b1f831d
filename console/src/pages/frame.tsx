/** The frame around every view: the navigation and the verdict. */
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Overview as OverviewData } from '../../../src/server/console/api.ts';
import { address } from '../address.ts';
import { get, useResponse } from '../live/responses.ts';
import { followsKafka, goneMs, tick } from '../live/ticks.ts';
import { Title } from '../look/bits.tsx';
import { headlineOf } from '../words/verdict.ts';
import { AccessPage } from './access.tsx';
import { AuditPage } from './audit.tsx';
import { BrokersPage } from './brokers.tsx';
import { ElectionsPage } from './elections.tsx';
import { GroupsPage } from './groups.tsx';
import { LabPage } from './lab.tsx';
import { LogPage } from './log.tsx';
import { MigrationPage } from './migration.tsx';
import { OverviewPage } from './overview.tsx';
import { QuorumPage } from './quorum.tsx';
import { TopicsPage } from './topics.tsx';
import { VerdictLine } from './verdict-line.tsx';

interface View {
  readonly name: string;
  /** Maximum number of further parts of the path, such as the name of a topic. */
  readonly parts?: number;
  /** It shows what only Quorate's controllers keep. */
  readonly needsController?: true;
  readonly page: (props: { readonly overview: OverviewData | null }) => JSX.Element;
}

/** Views by the first part of the path. src/server/http/console-page.ts serves the page under the same names. */
const VIEWS: ReadonlyMap<string, View> = new Map([
  ['', { name: 'Overview', page: OverviewPage }],
  ['migration', { name: 'Migration', page: MigrationPage }],
  ['quorum', { name: 'Quorum', page: QuorumPage }],
  ['elections', { name: 'Elections', page: ElectionsPage, needsController: true }],
  ['brokers', { name: 'Brokers', page: BrokersPage, parts: 1 }],
  ['topics', { name: 'Topics', page: TopicsPage, parts: 2 }],
  ['groups', { name: 'Groups', page: GroupsPage, parts: 1 }],
  ['access', { name: 'Access', page: AccessPage }],
  ['audit', { name: 'Audit', page: AuditPage, needsController: true }],
  ['log', { name: 'Log', page: LogPage, needsController: true }],
  ['lab', { name: 'Lab', page: LabPage }],
]);

/** Released addresses of views that have another name now. */
const FORMER_NAMES: ReadonlyMap<string, string> = new Map([['move', 'migration']]);

export function Frame(): JSX.Element {
  const { data: overview } = useResponse<OverviewData>('/api/overview');
  const [named = '', ...rest] = address.value.path;
  const first = FORMER_NAMES.get(named) ?? named;
  const found = VIEWS.get(first);
  const view = rest.length > (found?.parts ?? 0) ? undefined : found;
  const main = useRef<HTMLElement>(null);
  const place = address.value.path.join('/');
  const before = useRef(place);
  useEffect(() => {
    if (before.current !== place) main.current?.focus({ preventScroll: true });
    before.current = place;
  }, [place]);
  // A hidden tab is not updated, and keeps its last title.
  const { severity } = headlineOf(overview, tick.value, goneMs.value);
  const title = `${severity === 'ill' ? '⚠ ' : ''}${[...(view === undefined ? ['Page not found'] : [...rest, view.name]), 'Quorate'].join(' · ')}`;
  useEffect(() => {
    document.title = title;
  }, [title]);
  const Page = view?.needsController && followsKafka.value ? NotKept : (view?.page ?? Nowhere);
  return (
    <>
      <a class="skip" href="#main">
        To the content
      </a>
      <Navigation first={first} overview={overview} />
      <KafkaNotice />
      <VerdictLine overview={overview} isBrief={first !== '' && first !== 'lab'} />
      <main id="main" ref={main} tabIndex={-1} class={goneMs.value === null || first === 'lab' ? '' : 'old'}>
        <Page overview={overview} key={place} />
      </main>
    </>
  );
}

function Navigation(props: { readonly first: string; readonly overview: OverviewData | null }): JSX.Element {
  const hasLab = useLab();
  const clusterId = props.overview?.clusterId || null;
  const hasKafka = props.overview?.brokers.kind === 'kafka';
  const isOffered = ([path]: readonly [string, View]): boolean =>
    path === 'lab' ? hasLab : path === 'migration' ? followsKafka.value : path !== 'groups' || hasKafka;
  return (
    <header>
      <a class="brand" href="/">
        <img src="/icon.svg" alt="" width="20" height="20" />
        Quorate
      </a>
      <nav aria-label="Views">
        {[...VIEWS]
          .filter(isOffered)
          .filter(([, view]) => !(view.needsController && followsKafka.value))
          .map(([path, { name }]) => (
            <a key={path} href={`/${path}`} aria-current={path === props.first ? 'page' : undefined}>
              {name}
            </a>
          ))}
      </nav>
      {clusterId !== null && (
        <span class="cluster" title="Cluster id">
          {clusterId}
        </span>
      )}
    </header>
  );
}

/** Whether there is a lab. Asks again after a lost connection, because another controller may answer. */
function useLab(): boolean {
  const [hasLab, setLab] = useState(false);
  const isGone = goneMs.value !== null;
  useEffect(() => {
    if (isGone) return;
    void get('/api/lab').then((response) => setLab('data' in response && response.data !== null));
  }, [isGone]);
  return hasLab;
}

function KafkaNotice(): JSX.Element | null {
  const kind = tick.value?.followsKafkaAs;
  if (kind === undefined) return null;
  return (
    <aside class="notice" aria-label="Read-only">
      <b>This cluster runs on Kafka's controllers.</b> This {kind === 'shadow' ? 'shadow' : 'stand-in'} shows their
      metadata, and nothing can be changed here. It does not see heartbeats, flush times, past elections or who changed
      what.
    </aside>
  );
}

function NotKept(): JSX.Element {
  return (
    <>
      <Title>Not available</Title>
      <p>This page needs Quorate's controllers.</p>
    </>
  );
}

function Nowhere(): JSX.Element {
  return (
    <>
      <Title>Page not found</Title>
      <p>
        This address does not exist. Go to the <a href="/">overview</a>.
      </p>
    </>
  );
}
