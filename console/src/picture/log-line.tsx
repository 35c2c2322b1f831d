/**
 * The quorum in one picture: the log is a line that ends at the right with the end of the leader's log. Voters are
 * above the line and observers below it, as far to the left as they are behind. Silent replicas are shown separately,
 * left of the line.
 */
import type { ComponentChildren, JSX } from 'preact';
import type { Quorum, QuorumReplica } from '../../../src/server/console/api.ts';
import { Controller } from '../look/marks.tsx';
import { useWidth } from '../look/width.ts';
import { count, counted } from '../words/amounts.ts';
import { placeOf, rowsOf, spanOf, stepsOf } from './log-places.ts';

const LABEL_PX = 66;
const ROW_PX = 26;

/** `children`: text about the picture. */
export function LogLine(props: { readonly quorum: Quorum; readonly children?: ComponentChildren }): JSX.Element {
  const { quorum, children } = props;
  const [field, width] = useWidth<HTMLDivElement>();
  const { logEndOffset, highWatermark, problem, asOf } = quorum;
  const isKafka = asOf.followsKafkaAs !== undefined;
  // Only Kafka's leader knows how far its voters are. Its observers are mostly brokers.
  if (isKafka && problem !== null) return <p class="lead">{children}</p>;
  const replicas = quorum.replicas.filter(({ isVoter }) => isVoter || !isKafka);
  const counting = replicas.filter((replica) => !isAway(replica));
  const away = replicas.filter(isAway);
  const span = spanOf(counting.map(lagOf));
  const lagOfCommitted = highWatermark === null ? null : Math.max(0, logEndOffset - highWatermark);
  const voters = leaderFirst(counting.filter(({ isVoter }) => isVoter));
  const observers = counting.filter(({ isVoter }) => !isVoter);
  const place = (replica: QuorumReplica): number => placeOf(lagOf(replica), span);
  const label = width === 0 ? 1 : LABEL_PX / width;
  return (
    <figure class="log-line" aria-label={inWords({ ...quorum, replicas })}>
      {children !== undefined && <figcaption class="lead">{children}</figcaption>}
      {away.length > 0 && (
        <div class="apart">
          <ul>
            {away.map(({ id }) => (
              <li key={id}>
                <Controller id={id} isAway />
              </li>
            ))}
          </ul>
          <span class="axis">silent</span>
        </div>
      )}
      <div class="field" ref={field}>
        <Labels replicas={voters} places={voters.map(place)} label={label} side="above" />
        <div class="line">
          {lagOfCommitted !== null && (
            <i class="committed" style={{ width: `${100 * placeOf(lagOfCommitted, span)}%` }} />
          )}
          {stepsOf(span).map((lag, index) => (
            <span key={lag} class="step" style={{ left: `${100 * placeOf(lag, span)}%` }}>
              {count(lag)}
              {index === 0 && <span class="unit"> records behind</span>}
            </span>
          ))}
          <span class="step end">end {count(logEndOffset)}</span>
        </div>
        <Labels replicas={observers} places={observers.map(place)} label={label} side="below" />
      </div>
    </figure>
  );
}

function Labels(props: {
  readonly replicas: readonly QuorumReplica[];
  readonly places: readonly number[];
  readonly label: number;
  readonly side: 'above' | 'below';
}): JSX.Element {
  const { replicas, places, label, side } = props;
  const rows = rowsOf(places, label);
  const height = replicas.length === 0 ? 0 : (Math.max(...rows) + 1) * ROW_PX;
  const from = side === 'above' ? 'bottom' : 'top';
  return (
    <ul class={side} style={{ height: `${height}px` }}>
      {replicas.map((replica, index) => (
        <li
          key={replica.id}
          class={replica.state}
          style={{ left: `${100 * (places[index] ?? 0)}%`, [from]: `${(rows[index] ?? 0) * ROW_PX}px` }}
        >
          <Controller id={replica.id} leads={replica.state === 'leader'} />
        </li>
      ))}
    </ul>
  );
}

function isAway({ state, logEndOffset }: QuorumReplica): boolean {
  return state === 'silent' || logEndOffset === null;
}

function lagOf({ lag }: QuorumReplica): number {
  return lag ?? 0;
}

/** The leader comes first, next to the line. */
function leaderFirst(replicas: readonly QuorumReplica[]): readonly QuorumReplica[] {
  const rank = ({ state, id }: QuorumReplica): number => (state === 'leader' ? -1 : id);
  return replicas.toSorted((a, b) => rank(a) - rank(b));
}

/** The picture as text, for screen readers. */
function inWords({ replicas, logEndOffset }: Quorum): string {
  const each = replicas.map((replica) => {
    if (replica.state === 'leader') return `c${replica.id} leads`;
    if (isAway(replica)) return `c${replica.id} is silent`;
    return `c${replica.id} is ${counted(lagOf(replica), 'record')} behind`;
  });
  return `The log ends at ${count(logEndOffset)}: ${each.join(', ')}`;
}
