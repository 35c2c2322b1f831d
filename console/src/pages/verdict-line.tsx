/** The verdict as text on top of every page, with the controller that gave it and its age. */
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Overview } from '../../../src/server/console/api.ts';
import { get } from '../live/responses.ts';
import { goneMs, isLoggedOut, refusal, tick } from '../live/ticks.ts';
import { Changing } from '../look/bits.tsx';
import { Controller, SeverityIcon } from '../look/marks.tsx';
import { type Alert, nameOf } from '../words/alerts.ts';
import { count, counted } from '../words/amounts.ts';
import { headlineOf, LOGGED_OUT, refusedHeadline, sentence } from '../words/verdict.ts';

const MAX_SHOWN = 4;

/** For screen readers. It changes only with the verdict, not every second. */
const ANNOUNCED = { well: 'The cluster is healthy.', ill: 'The cluster has problems.', unsure: '' };

/** `isBrief`: on a narrow screen, show one line that links to the overview. */
export function VerdictLine(props: { readonly overview: Overview | null; readonly isBrief: boolean }): JSX.Element {
  const { overview, isBrief } = props;
  const isOut = isLoggedOut.value;
  const refused = refusal.value && refusedHeadline(refusal.value.message);
  const { severity, text, reasons, alerts } = isOut
    ? LOGGED_OUT
    : (refused ?? headlineOf(overview, tick.value, goneMs.value));
  const isGone = goneMs.value !== null;
  useEffect(() => {
    // The stream of events does not say why it ended, but the status of this response does.
    if (isGone) void get('/api/overview');
  }, [isGone]);
  const remarks = severity === 'unsure' ? [] : (overview?.verdict?.remarks ?? []).map(sentence);
  return (
    <section class={`verdict ${severity} ${isBrief && !isOut && refused === null ? 'brief' : ''}`} aria-label="Verdict">
      <SeverityIcon severity={severity} />
      <div class="says">
        <strong>
          {isBrief && severity === 'ill' ? (
            <a class="to-overview" href="/">
              {text}
            </a>
          ) : (
            text
          )}
        </strong>
        <span class="hidden" role="status">
          {ANNOUNCED[severity]}
        </span>
        {isBrief && <AlertLinks alerts={alerts} />}
        <Sentences texts={reasons} kind="reasons" />
        {isOut && (
          <button type="button" onClick={() => location.reload()}>
            Log in again
          </button>
        )}
        <Sentences texts={remarks} kind="remarks" />
      </div>
      <Leadership />
    </section>
  );
}

function AlertLinks({ alerts }: { readonly alerts: readonly Alert[] }): JSX.Element | null {
  if (alerts.length === 0) return null;
  return (
    <ul class="reasons in-a-row">
      {alerts.map((alert) => (
        <li key={alert.href}>
          <a href={alert.href}>{nameOf(alert)}</a>
        </li>
      ))}
    </ul>
  );
}

/** Shows the first sentences, and the others on request, so that forty fenced brokers do not hide the page. */
function Sentences(props: { readonly texts: readonly string[]; readonly kind: string }): JSX.Element | null {
  const { texts, kind } = props;
  if (texts.length === 0) return null;
  const list = (some: readonly string[]): JSX.Element => (
    <ul class={kind}>
      {some.map((text) => (
        <li key={text}>{text}</li>
      ))}
    </ul>
  );
  const rest = texts.length > MAX_SHOWN + 1 ? texts.slice(MAX_SHOWN) : [];
  return (
    <>
      {list(texts.slice(0, texts.length - rest.length))}
      {rest.length > 0 && (
        <details>
          <summary>{counted(rest.length, 'more', 'more')}</summary>
          {list(rest)}
        </details>
      )}
    </>
  );
}

/** Uses only the last tick, so it waits for no response. */
function Leadership(): JSX.Element | null {
  const now = tick.value;
  if (now === null) return null;
  const { leaderId, epoch, nodeId, followsKafkaAs } = now;
  return (
    <p class="leadership">
      <Changing value={leaderId}>
        {leaderId === null ? <b class="nobody">no leader</b> : <Controller id={leaderId} leads />}
      </Changing>{' '}
      <Changing value={epoch}>epoch {count(epoch)}</Changing>{' '}
      <span class="teller" title="The node that serves this page, and whose data it shows">
        served by {followsKafkaAs === 'shadow' ? 'a shadow' : `${followsKafkaAs ? 'the stand-in for ' : ''}c${nodeId}`}
      </span>
    </p>
  );
}
