/** Filters for lists. The browser's address contains all of them. */
import type { JSX } from 'preact';
import { address, pathWith, setQuery, withQuery } from '../address.ts';
import { count } from '../words/amounts.ts';

/** How many items of a list the server sends at a time. */
const LIMIT = 100;

/** The search field of the view. The key `/` moves the focus to it. */
export function SearchField({ label }: { readonly label: string }): JSX.Element {
  return (
    <input
      type="search"
      aria-label={label}
      placeholder={`${label}  /`}
      value={address.value.query.get('text') ?? ''}
      spellcheck={false}
      onInput={({ currentTarget }) => setQuery({ text: currentTarget.value, offset: null, before: null }, 'same entry')}
    />
  );
}

/**
 * A set of links of which one is selected. The first usually has the value `null`, which means no filter. Choosing a
 * sort order here replaces the sorting by column.
 */
export function Choices(props: {
  readonly label: string;
  readonly name: string;
  readonly choices: readonly (readonly [value: string | null, text: string])[];
}): JSX.Element {
  const { query } = address.value;
  const isOrder = props.name === 'order';
  const chosen = isOrder && query.has('sort') ? undefined : query.get(props.name);
  return (
    <nav class="choices" aria-label={props.label}>
      {props.choices.map(([value, text]) => (
        <a
          key={text}
          href={withQuery({ [props.name]: value, offset: null, ...(isOrder && { sort: null }) })}
          aria-current={value === chosen ? 'true' : undefined}
        >
          {text}
        </a>
      ))}
    </nav>
  );
}

/** `1–100 of 4,211`, with buttons for the previous and the next page. */
export function Pager({ total, shown }: { readonly total: number; readonly shown: number }): JSX.Element {
  const offset = offsetOf(address.value.query);
  const go = (to: number): void => setQuery({ offset: to <= 0 ? null : String(to) }, 'new entry');
  const range = shown === 0 ? 'none' : `${count(offset + 1)}–${count(offset + shown)} of ${count(total)}`;
  return (
    <p class="pager">
      <span>{total > shown || offset > 0 ? range : `${count(total)} found`}</span>
      {total > shown && (
        <>
          <button type="button" disabled={offset === 0} onClick={() => go(Math.min(offset, total) - LIMIT)}>
            ← previous
          </button>
          <button type="button" disabled={offset + shown >= total} onClick={() => go(offset + LIMIT)}>
            next →
          </button>
        </>
      )}
    </p>
  );
}

/** Offset of the page of the list that the address selects. */
export function offsetOf(query: URLSearchParams): number {
  const offset = Number(query.get('offset'));
  return Number.isSafeInteger(offset) && offset > 0 ? offset : 0;
}

/** The path of an API request with the filters in the address that the server supports. */
export function pathWithQuery(path: string, names: readonly string[]): string {
  const { query } = address.value;
  const requested = new URLSearchParams();
  for (const name of names) {
    const value = query.get(name);
    if (value !== null && value !== '') requested.set(name, value);
  }
  return pathWith(path, requested);
}
