/** The browser's address selects the view and its filters, so that every view can be linked to. */
import { type ReadonlySignal, signal } from '@preact/signals';

export interface Address {
  /** The parts of the path, decoded: `['topics', 'orders']`. */
  readonly path: readonly string[];
  readonly query: URLSearchParams;
}

const current = signal<Address>(read());

export const address: ReadonlySignal<Address> = current;

function read(): Address {
  const path = location.pathname.split('/').filter((part) => part !== '');
  return { path: path.map(decoded), query: new URLSearchParams(location.search) };
}

/** Returns the text unchanged if its escapes are invalid. */
function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

export function go(to: string): void {
  history.pushState(null, '', to);
  current.value = read();
  scrollTo(0, 0);
}

/** Changes of filters; null removes one. */
export type QueryChanges = Readonly<Record<string, string | null>>;

/** The address of this view with other filters. */
export function withQuery(changes: QueryChanges): string {
  const query = new URLSearchParams(current.value.query);
  for (const [name, value] of Object.entries(changes)) {
    if (value === null || value === '') query.delete(name);
    else query.set(name, value);
  }
  return pathWith(location.pathname, query);
}

/**
 * Sets filters. Typing replaces the current entry of the browser's history, so that the back button leaves the view
 * instead of removing a letter.
 */
export function setQuery(changes: QueryChanges, how: 'new entry' | 'same entry'): void {
  if (how === 'new entry') history.pushState(null, '', withQuery(changes));
  else history.replaceState(null, '', withQuery(changes));
  current.value = read();
}

export function pathWith(path: string, query: URLSearchParams): string {
  const text = query.toString();
  return text === '' ? path : `${path}?${text}`;
}

/** Makes links within the console change the view without loading the page again. */
export function startRouting(): void {
  addEventListener('popstate', () => {
    current.value = read();
  });
  document.addEventListener('click', (event) => {
    if (event.defaultPrevented || event.button !== 0 || event.metaKey || event.ctrlKey || event.shiftKey) return;
    const link = event.target instanceof Element ? event.target.closest('a') : null;
    const to = link?.getAttribute('href') ?? '';
    if (!to.startsWith('/') || link?.hasAttribute('target')) return;
    event.preventDefault();
    go(to);
  });
}
