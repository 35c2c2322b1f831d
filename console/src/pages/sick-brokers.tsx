/** The stories of sick brokers on the overview: who saw what, what was done, and what to fix. */
import type { JSX } from 'preact';
import type { Sickness } from '../../../src/schema/commands/sickness.ts';
import type { Verdict } from '../../../src/server/console/api.ts';
import { Time } from '../look/bits.tsx';

/** The verdict on top of the page names them all, each with its symptom. */
const MAX_STORIES = 3;

export function SickBrokers({ verdict }: { readonly verdict: Verdict | null }): JSX.Element {
  const stories = (verdict?.problems ?? []).flatMap(({ brokerId, sickness }) =>
    brokerId === undefined || sickness === undefined
      ? []
      : [<Story key={brokerId} id={brokerId} sickness={sickness} />],
  );
  return <>{stories.slice(0, MAX_STORIES)}</>;
}

function Story({ id, sickness }: { readonly id: number; readonly sickness: Sickness }): JSX.Element {
  return (
    <section class="sick-broker" aria-label={`Sick broker ${id}`}>
      <p class="lead">
        What happened to <a href={`/brokers/${id}`}>broker {id}</a>
      </p>
      <dl class="facts">
        <dt>Since</dt>
        <dd>
          <Time at={sickness.sinceTimestampMs} />
        </dd>
        <dt>Seen</dt>
        <dd>{sickness.seen.join(' ')}</dd>
        <dt>Done</dt>
        <dd>{sickness.done}</dd>
        <dt>What helps</dt>
        <dd>{sickness.remedy}</dd>
      </dl>
    </section>
  );
}
