/** What the clients did and saw. They write each event as a line of JSON, with its wall time in `atMs`. */
import { readFileSync } from 'node:fs';

/** A message at a place in the log. `partition`: topic and number, as in `pairs-2`. */
export interface Placed {
  readonly partition: string;
  readonly offset: number;
  readonly id: number;
}

/** A client begins to send a message. Ids are unique, and grow. Without an `ack`, the outcome is unknown. */
export interface Send {
  readonly kind: 'send';
  readonly client: string;
  readonly id: number;
  readonly partition: string;
  readonly transaction: number | null;
  /** The message that the client has read, and now copies. */
  readonly copyOf: number | null;
}

/** A transaction begins that also commits an offset. The offset is its own number, and no other one uses the group. */
export interface Begin {
  readonly kind: 'begin';
  readonly client: string;
  readonly transaction: number;
  readonly transactionalId: string;
  readonly group: string;
}

export type HistoryEvent = { readonly atMs: number } & Untimed;

export type Untimed =
  | { readonly kind: 'start'; readonly transactionVersion: number }
  | Send
  /** `offset` is null if the broker recognized a retry, and no longer knew its offset. */
  | { readonly kind: 'ack'; readonly id: number; readonly offset: number | null }
  | Begin
  /** The client asks for a commit, and then learns that it succeeded. Or it asks for an abort. */
  | { readonly kind: 'commit' | 'committed' | 'abort'; readonly transaction: number }
  /**
   * The coordinator has accepted more work of this transactional id, so it sends no marker of the transaction any more.
   */
  | { readonly kind: 'completed'; readonly transaction: number }
  /** At the end, a group has this offset. */
  | { readonly kind: 'stored'; readonly group: string; readonly offset: number }
  /**
   * At the end, a partition has an open transaction that its coordinator has completed. It was last written at
   * `writtenMs`.
   */
  | {
      readonly kind: 'hanging';
      readonly partition: string;
      readonly transactionalId: string | null;
      readonly writtenMs: number;
    }
  /** A consumer gets a partition or rewinds it, so it may read messages again. */
  | { readonly kind: 'seek'; readonly client: string; readonly partition: string }
  /** A consumer with `read_committed` gets a message. */
  | ({ readonly kind: 'read'; readonly client: string } & Placed)
  /** The same for the last consumer, which reads all topics from their beginning when nothing writes any more. */
  | ({ readonly kind: 'logged' } & Placed)
  | { readonly kind: 'error'; readonly client: string; readonly error: string };

export type History = readonly HistoryEvent[];

export const PRODUCERS = ['default', 'tuned', 'committer', 'copier'] as const;
export const MEMBERS: readonly string[] = ['member-1', 'member-2'];
/** The copier reads the messages of this client. */
export const COPIED_CLIENT = 'committer';

/** `aborted` includes each transaction whose client failed before it asked for a commit. */
export type Outcome = 'committed' | 'aborted' | 'unknown';

export function readHistory(file: string): History {
  return readFileSync(file, 'utf8')
    .split('\n')
    .flatMap((line) => (line === '' ? [] : JSON.parse(line)));
}

export function eventsOf<Kind extends HistoryEvent['kind']>(
  history: History,
  kind: Kind,
): readonly (HistoryEvent & { readonly kind: Kind })[] {
  return history.filter((event): event is HistoryEvent & { readonly kind: Kind } => event.kind === kind);
}

export function transactionOutcomes(history: History): ReadonlyMap<number, Outcome> {
  const outcomes = new Map<number, Outcome>();
  for (const event of history) {
    if ((event.kind === 'begin' || event.kind === 'send') && event.transaction !== null)
      outcomes.set(event.transaction, 'aborted');
    else if (event.kind === 'commit') outcomes.set(event.transaction, 'unknown');
    else if (event.kind === 'committed') outcomes.set(event.transaction, 'committed');
  }
  return outcomes;
}

export function groupBy<T, Key>(items: Iterable<T>, keyOf: (item: T) => Key): ReadonlyMap<Key, readonly T[]> {
  const groups = new Map<Key, T[]>();
  for (const item of items) {
    const group = groups.get(keyOf(item));
    if (group === undefined) groups.set(keyOf(item), [item]);
    else group.push(item);
  }
  return groups;
}
