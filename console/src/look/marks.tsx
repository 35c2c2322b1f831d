/**
 * The symbols of the console, the same on all pages. A controller has a shape, which depends on its id, and a short
 * name. A crown marks leaders, a fence marks fenced brokers. The symbols differ in shape, so that nobody depends on
 * colours.
 */
import type { JSX } from 'preact';

/** Shapes in a square of 16 by 16. Consecutive ids have different shapes. */
const SHAPES: readonly string[] = [
  'M8 2.2 13.8 8 8 13.8 2.2 8z',
  'M8 2a6 6 0 1 0 0 12A6 6 0 0 0 8 2z',
  'M2.8 2.8h10.4v10.4H2.8z',
  'M8 2.2 14.2 13.4H1.8z',
  'M8 1.8 14.2 6.4 11.8 13.8H4.2L1.8 6.4z',
  'M8 13.8 1.8 2.6h12.4z',
  'M8 1.6 13.6 4.8v6.4L8 14.4 2.4 11.2V4.8z',
  'M5.6 2h4.8v3.6H14v4.8h-3.6V14H5.6v-3.6H2V5.6h3.6z',
];

export interface ControllerProps {
  readonly id: number;
  readonly leads?: boolean;
  /** It does not count now, and is drawn with a dashed line. */
  readonly isAway?: boolean;
}

export function ControllerMark({ id, leads = false, isAway = false }: ControllerProps): JSX.Element {
  const state = leads ? 'leads' : isAway ? 'away' : '';
  return (
    <svg class={`mark ${state}`} viewBox="0 0 16 16" aria-hidden="true">
      <path d={SHAPES[id % SHAPES.length]} />
    </svg>
  );
}

/** `◆ c1`, with a crown if it leads. */
export function Controller(props: ControllerProps): JSX.Element {
  const { id, leads = false, isAway = false } = props;
  const title = `controller ${id}${leads ? ', the leader' : ''}${isAway ? ', does not count now' : ''}`;
  return (
    <span class={`node ${leads ? 'leads' : ''}`} title={title}>
      <ControllerMark {...props} />
      <span class="name">c{id}</span>
      {leads && <Crown />}
    </span>
  );
}

export function Broker({ id, isFenced = false }: { readonly id: number; readonly isFenced?: boolean }): JSX.Element {
  return (
    <span class={`node ${isFenced ? 'fenced' : ''}`} title={`broker ${id}${isFenced ? ', fenced' : ''}`}>
      <span class="name">b{id}</span>
      {isFenced && <Fence />}
    </span>
  );
}

/** Marks the leader of a quorum or a partition. */
export function Crown(): JSX.Element {
  return (
    <svg class="sign crown" viewBox="0 0 16 16" aria-hidden="true">
      <path d="M2 13V4.6l3.6 3L8 2.6l2.4 5 3.6-3V13z" />
    </svg>
  );
}

export function Fence(): JSX.Element {
  return (
    <svg class="sign fence" viewBox="0 0 16 16" aria-hidden="true">
      <path d="M3.5 14V4M8 14V2.5M12.5 14V4M1.5 6.8h13M1.5 11h13" />
    </svg>
  );
}

export type Severity = 'well' | 'warn' | 'ill' | 'unsure' | 'note';

/** A tick, an exclamation mark in a circle or in a triangle, a question mark, a dash. */
export function SeverityIcon({ severity }: { readonly severity: Severity }): JSX.Element {
  return (
    <svg class={`sign mood ${severity}`} viewBox="0 0 16 16" aria-hidden="true">
      {severity === 'well' && <path d="M2.5 8.5 6.3 12.3 13.5 4" />}
      {severity === 'warn' && <path d="M8 1.4a6.6 6.6 0 1 0 0 13.2A6.6 6.6 0 0 0 8 1.4zM8 4.4v4.4M8 10.2v1.4" />}
      {severity === 'note' && <path d="M4.5 8h7" />}
      {severity === 'ill' && <path d="M8 1.8 14.8 14H1.2zM8 6v4M8 11.6v1" />}
      {severity === 'unsure' && <path d="M5 5.4C5 1.4 11 1.6 11 5.2 11 7.6 8 7.6 8 10M8 12.4v1.2" />}
    </svg>
  );
}
