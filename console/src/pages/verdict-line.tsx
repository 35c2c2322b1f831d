/** The verdict as text on top of every page, with the controller that gave it and its age. */
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Overview } from '../../../src/server/console/api.ts';
import { get } from '../live/responses.ts';
import { goneMs, isLoggedOut, refusal, tick } from '../live/ticks.ts';
import { Changing } from '../look/bits.tsx';
import { Controller, SeverityIcon } from '../look/marks.tsx';
import { count, counted } from '../words/amounts.ts';
import { headlineOf, LOGGED_OUT, type Reason, refusedHeadline } from '../words/verdict.ts';

const MAX_SHOWN = 8;

/** For screen readers. It changes only with the verdict, not every second. */
const ANNOUNCED = {
  well: 'The cluster is healthy.',
  warn: 'The cluster is healthy, but has warnings.',
  ill: 'The cluster has problems.',
  unsure: '',
};
/** For screen readers, in place of the symbol. */
const KINDS = { ill: 'Problem: ', warn: 'Warning: ', note: 'Note: ' };

/** `isBrief`: below the headline, which links to the overview, show only the worst problem or warning. */
export function VerdictLine(props: { readonly overview: Overview | null; readonly isBrief: boolean }): JSX.Element {
  const isOut = isLoggedOut.value;
  const refused = refusal.value && refusedHeadline(refusal.value.message);
  const isBrief = props.isBrief && !isOut && refused === null;
  const { severity, text, explanation, reasons } = isOut
    ? LOGGED_OUT
    : (refused ?? headlineOf(props.overview, tick.value, goneMs.value));
  const isGone = goneMs.value !== null;
  useEffect(() => {
    // The stream of events does not say why it ended, but the status of this response does.
    if (isGone) void get('/api/overview');
  }, [isGone]);
  const needsAction = severity === 'ill' || severity === 'warn';
  return (
    <section class={`verdict ${severity} ${isBrief ? 'brief' : ''}`} aria-label="Verdict">
      <SeverityIcon severity={severity} />
      <div class="says">
        <strong>
          {isBrief && needsAction ? (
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
        {explanation !== undefined && <p class="explanation">{explanation}</p>}
        {isOut && (
          <button type="button" onClick={() => location.reload()}>
            Log in again
          </button>
        )}
        {!isBrief && <AllReasons reasons={reasons} />}
        {isBrief && needsAction && explanation === undefined && <WorstReason reasons={reasons} />}
      </div>
      <Leadership />
    </section>
  );
}

/** Shows the first reasons, and the others on request, so that forty of them do not hide the page. */
function AllReasons({ reasons }: { readonly reasons: readonly Reason[] }): JSX.Element | null {
  if (reasons.length === 0) return null;
  const rest = reasons.length > MAX_SHOWN + 1 ? reasons.slice(MAX_SHOWN) : [];
  return (
    <>
      <Reasons reasons={reasons.slice(0, reasons.length - rest.length)} />
      {rest.length > 0 && (
        <details>
          <summary>{counted(rest.length, 'more', 'more')}</summary>
          <Reasons reasons={rest} />
        </details>
      )}
    </>
  );
}

/** One line, which the style sheet cuts off. */
function WorstReason({ reasons }: { readonly reasons: readonly Reason[] }): JSX.Element {
  return (
    <div class="worst">
      <Reasons reasons={reasons.slice(0, 1)} />
      <a href="/">{reasons.length === 1 ? 'See the overview' : 'See all on the overview'}</a>
    </div>
  );
}

function Reasons({ reasons }: { readonly reasons: readonly Reason[] }): JSX.Element {
  return (
    <ul class="reasons">
      {reasons.map(({ severity, link, text }) => (
        <li key={link?.href ?? text} class={severity}>
          <SeverityIcon severity={severity} />
          <span class="words">
            <span class="hidden">{KINDS[severity]}</span>
            {link !== undefined && (
              <>
                <a class="to-list" href={link.href}>
                  <Changing value={link.name}>{link.name}</Changing>
                </a>
                .{' '}
              </>
            )}
            {text}
          </span>
        </li>
      ))}
    </ul>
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
