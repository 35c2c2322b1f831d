/** Small components that all views use. */
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { ApiFailure } from '../../../src/server/console/api.ts';
import { NO_RESPONSE } from '../live/responses.ts';
import { clusterNow, goneMs } from '../live/ticks.ts';
import { duration } from '../words/amounts.ts';
import { clockTime, exactTime } from '../words/times.ts';
import { sentence } from '../words/verdict.ts';

/** A point in time, local and short. The tooltip has the exact time. */
export function Time({ at }: { readonly at: number }): JSX.Element {
  return (
    <time dateTime={exactTime(at)} title={exactTime(at)}>
      {clockTime(at, clusterNow.value)}
    </time>
  );
}

/** Time since `at`, by the cluster's clock: `2 h 10 min`. */
export function Since({ at }: { readonly at: number }): JSX.Element {
  return (
    <time dateTime={exactTime(at)} title={exactTime(at)}>
      {duration(clusterNow.value - at)}
    </time>
  );
}

const MARKED_MS = 1_800;

/** Highlights its content for a moment when `value` changes. */
export function Changing(props: {
  readonly value: string | number | boolean | null;
  readonly children: ComponentChildren;
}): JSX.Element {
  const { value, children } = props;
  const before = useRef(value);
  const [isMarked, mark] = useState(false);
  useEffect(() => {
    if (before.current === value) return;
    before.current = value;
    mark(true);
    const timer = setTimeout(() => mark(false), MARKED_MS);
    return () => clearTimeout(timer);
  }, [value]);
  return <span class={isMarked ? 'changing marked' : 'changing'}>{children}</span>;
}

/** A sentence about a record. It always runs from left to right, even if it begins with a name in another script. */
export function Summary({ text }: { readonly text: string }): JSX.Element {
  return (
    <span class="summary" dir="ltr">
      {text}
    </span>
  );
}

/** The command that prints the same data. One click selects all of it. */
export function CommandLine({ command }: { readonly command: string | undefined }): JSX.Element | null {
  if (command === undefined) return null;
  return (
    <p class="command">
      <span class="hidden">The same on the command line: </span>
      <code>{command}</code>
    </p>
  );
}

export interface TitleProps {
  readonly children: ComponentChildren;
  readonly command?: string | undefined;
  /** A link to the list that this view is a part of. */
  readonly up?: readonly [href: string, text: string] | undefined;
}

/** The heading of a view. */
export function Title({ children, command, up }: TitleProps): JSX.Element {
  return (
    <>
      <div class="title">
        <h1>{children}</h1>
        <CommandLine command={command} />
      </div>
      {up !== undefined && (
        <p class="way">
          <a href={up[0]}>{up[1]}</a>
        </p>
      )}
    </>
  );
}

/** Shows a failure as long as it lasts. If no controller answers, the top of the page already says so. */
export function Failure({ failure }: { readonly failure: ApiFailure | null }): JSX.Element | null {
  if (failure === null || (failure.code === NO_RESPONSE && goneMs.value !== null)) return null;
  return (
    <p class="failure" role="alert">
      {sentence(failure.message)} <code>{failure.code}</code>
    </p>
  );
}
