/** The overview: below the verdict with all its reasons, the sick brokers, the leader and recent performance. */
import type { JSX } from 'preact';
import type { LogPage, Overview, Quorum } from '../../../src/server/console/api.ts';
import { useResponse } from '../live/responses.ts';
import { tick } from '../live/ticks.ts';
import { Changing, Since, Summary, Time, Title } from '../look/bits.tsx';
import { Controller } from '../look/marks.tsx';
import { LogLine } from '../picture/log-line.tsx';
import { Trend } from '../picture/trend.tsx';
import { count, counted, shortTime } from '../words/amounts.ts';
import { rateLegend, timeLegend } from '../words/legends.ts';
import { SickBrokers } from './sick-brokers.tsx';

const JUST_WRITTEN = 6;

export function OverviewPage({ overview }: { readonly overview: Overview | null }): JSX.Element {
  const { data: quorum } = useResponse<Quorum>('/api/quorum');
  const { samples } = overview ?? {};
  const isController = overview !== null && overview.asOf.followsKafkaAs === undefined;
  // Only a leader measures how long a commit takes.
  const isLeader = overview?.leader?.id === overview?.asOf.nodeId;
  const isSteady = quorum?.replicas.every(({ state }) => state === 'leader' || state === 'in-step') ?? true;
  return (
    <>
      <Title command={overview?.command}>Overview</Title>
      {overview !== null && <SickBrokers verdict={overview.verdict} />}
      {overview !== null && isSteady && (
        <p class="lead">
          <Leader overview={overview} />
        </p>
      )}
      {quorum !== null && !isSteady && (
        <LogLine quorum={quorum}>{overview !== null && <Leader overview={overview} />}</LogLine>
      )}
      {overview !== null && <Figures overview={overview} />}
      {samples !== undefined && (
        <div class="trends">
          <Trend
            title="Records committed"
            wallMs={samples.wallMs}
            series={[{ legend: rateLegend, values: samples.commitsPerSecond, color: '--accent' }]}
            format={(value) => count(Math.round(value))}
          />
          {isController && (
            <Trend
              key={isLeader}
              title="Duration, 99th percentile"
              wallMs={samples.wallMs}
              series={[
                ...(isLeader
                  ? [{ legend: timeLegend('commit'), values: samples.commitP99Ms, color: '--accent' } as const]
                  : []),
                { legend: timeLegend('flush'), values: samples.flushP99Ms, color: '--soft' },
              ]}
              format={shortTime}
            />
          )}
        </div>
      )}
      {isController && <JustWritten />}
    </>
  );
}

/** Uses the last tick, as the verdict does, because the overview may be a second older. */
function Leader({ overview: { leader, voters, asOf } }: { readonly overview: Overview }): JSX.Element {
  const { leaderId, epoch } = tick.value ?? asOf;
  if (leaderId === null) return <>There is no leader among the {counted(voters, 'voter')}.</>;
  const sinceMs = leader?.id === leaderId && leader.epoch === epoch ? leader.sinceMs : null;
  return (
    <>
      <Controller id={leaderId} leads /> leads {counted(voters, 'voter')} in epoch {count(epoch)}
      {sinceMs !== null && (
        <>
          , for <Since at={sinceMs} />
        </>
      )}
    </>
  );
}

function Figures({ overview: { partitions, brokers, topics } }: { readonly overview: Overview }): JSX.Element {
  const figures = [
    ['Topics', topics, '/topics'],
    ['Partitions', partitions.total, '/topics?view=map'],
    ['not on the preferred leader', partitions.notPreferred, '/topics?only=not-preferred'],
    ['Brokers', brokers.registered, '/brokers'],
  ] as const;
  return (
    <dl class="figures">
      {figures.map(([name, value, href]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>
            <a href={href}>
              <Changing value={value}>{count(value)}</Changing>
            </a>
          </dd>
        </div>
      ))}
    </dl>
  );
}

function JustWritten(): JSX.Element | null {
  const { data: page } = useResponse<LogPage>(`/api/log?limit=${JUST_WRITTEN}`);
  if (page === null) return null;
  return (
    <section>
      <h2>
        Just written <a href="/log">the log</a>
      </h2>
      <ol class="written">
        {page.records.slice(0, JUST_WRITTEN).map(({ offset, wallMs, type, summary }) => (
          <li key={offset}>
            <Time at={wallMs} />
            <span class="offset">{count(offset)}</span>
            <b>{type}</b>
            <Summary text={summary} />
          </li>
        ))}
      </ol>
    </section>
  );
}
