/** The processes of `quorate dev`, with buttons to disturb them, beside the quorum and its elections. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type {
  ApiFailure,
  Elections,
  Lab,
  LabProcess,
  LabRequest,
  PartitionMap,
  Quorum,
} from '../../../src/server/console/api.ts';
import { post, useResponse } from '../live/responses.ts';
import { clusterNow, goneMs } from '../live/ticks.ts';
import { Changing, Failure, Title } from '../look/bits.tsx';
import { Broker, Controller } from '../look/marks.tsx';
import { withWhatOthersKnow } from '../picture/election-lanes.ts';
import { ElectionPicture } from '../picture/election-picture.tsx';
import { LogLine } from '../picture/log-line.tsx';
import { PartitionSquares } from './partition-map.tsx';

const SHOWN_MS = 60_000;

export function LabPage(): JSX.Element {
  const { data: lab, failure } = useResponse<Lab | null>('/api/lab');
  const { data: quorum } = useResponse<Quorum>('/api/quorum');
  const { data: elections } = useResponse<Elections>('/api/elections');
  const { data: map } = useResponse<PartitionMap>('/api/partitions/map');
  const nowMs = clusterNow.value;
  return (
    <>
      <Title command="quorate dev">Lab</Title>
      <Failure failure={failure} />
      {lab === null ? (
        <p>The lab is only available with `quorate dev`, which runs all processes on this machine.</p>
      ) : (
        <div class="lab">
          <section>
            <h2>Processes</h2>
            <Processes lab={lab} leaderId={quorum?.leaderId ?? null} />
            <Experiments />
          </section>
          <section class={goneMs.value === null ? '' : 'old'}>
            <h2>The quorum</h2>
            {quorum !== null && <LogLine quorum={quorum} />}
            <h2>
              The last minute <a href="/elections">all elections</a>
            </h2>
            {elections !== null && (
              <ElectionPicture
                lanes={withWhatOthersKnow(elections.lanes)}
                fromMs={nowMs - SHOWN_MS}
                toMs={nowMs}
                nowMs={nowMs}
              />
            )}
            <h2>
              Partitions <a href="/topics">all topics</a>
            </h2>
            {map !== null && <PartitionSquares map={map} />}
          </section>
        </div>
      )}
    </>
  );
}

function Processes({ lab, leaderId }: { readonly lab: Lab; readonly leaderId: number | null }): JSX.Element {
  const [failure, setFailure] = useState<ApiFailure | null>(null);
  const act = async (request: LabRequest): Promise<void> => {
    const response = await post('/api/lab', request);
    setFailure('failure' in response ? response.failure : null);
  };
  return (
    <>
      <ul class="processes">
        {lab.processes.map((process) => (
          <li key={process.name} class={process.state}>
            {process.kind === 'controller' ? (
              <Controller
                id={process.id}
                leads={process.id === leaderId}
                isAway={process.state === 'paused' || process.state === 'ended'}
              />
            ) : (
              <Broker id={process.id} />
            )}
            <span class="state">
              <Changing value={`${process.state} ${process.isCutOff}`}>{stateOf(process)}</Changing>
            </span>
            <span class="actions">
              {actionsOf(process).map(([action, text]) => (
                <button
                  key={action}
                  type="button"
                  aria-label={`${text} ${process.name}`}
                  onClick={() => void act({ name: process.name, action })}
                >
                  {text}
                </button>
              ))}
            </span>
          </li>
        ))}
      </ul>
      <Failure failure={failure} />
    </>
  );
}

function stateOf({ state, isCutOff, ended, pid }: LabProcess): string {
  if (state === 'ended') return ended ?? 'ended';
  if (state === 'external') return 'runs, started outside the lab';
  const text = state === 'paused' ? 'paused' : `runs, pid ${pid}`;
  return isCutOff ? `${text}, isolated` : text;
}

function actionsOf({ state, kind, isCutOff }: LabProcess): readonly (readonly [LabRequest['action'], string])[] {
  if (state === 'ended') return [['start', 'start']];
  if (state === 'external') return [];
  const link = isCutOff ? (['reconnect', 'reconnect'] as const) : (['cut-off', 'isolate'] as const);
  return [
    state === 'paused' ? ['continue', 'continue'] : ['pause', 'pause'],
    ...(kind === 'controller' ? [link] : []),
    ['kill', 'kill'],
  ];
}

const EXPERIMENTS: readonly (readonly [title: string, text: string])[] = [
  [
    'Kill the leader',
    'the controller with the crown. The others notice within milliseconds and elect a new leader. Start it again: it follows the new leader and catches up.',
  ],
  [
    'Lose the majority',
    'pause two of three controllers. The third one cannot lead alone: nothing can be changed, and brokers keep running with the metadata that they have. Continue one of the two, and there is a leader again.',
  ],
  [
    'Isolate the leader',
    'it runs, but cannot reach the others, as in a network partition. They elect a new leader in a newer epoch, and the old one steps down by itself. Reconnect it: records that only it had written are gone, acknowledged changes are not.',
  ],
];

function Experiments(): JSX.Element {
  return (
    <>
      <h2>Three experiments</h2>
      <ol class="experiments">
        {EXPERIMENTS.map(([title, text]) => (
          <li key={title}>
            <b>{title}:</b> {text}
          </li>
        ))}
      </ol>
    </>
  );
}
