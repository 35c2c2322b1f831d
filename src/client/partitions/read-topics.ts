/**
 * The one way to read many topics: page by page, so that no response is too large and the caller need not keep them.
 *
 * Invariants:
 * 1. Each topic comes once and whole, in the order of the query's list, or else of the names. A topic that is created
 *    or deleted meanwhile may be missing, but partitions of two topics with one name are never joined.
 * 2. The result is the same with a controller that ignores cursors, limits and filters, as 0.9.0 does.
 * 3. A controller that repeats a page ends the read with an error.
 */
import { isFailure, QuorateError } from '../../base/error.ts';
import { needsMinIsr } from '../../metadata/partitions/partition-filters.ts';
import type {
  DescribeTopicsCommand,
  DescribeTopicsReply,
  ListTopicsCommand,
  ListTopicsReply,
  TopicCursor,
  TopicDescription,
  TopicSelector,
} from '../../schema/commands/commands.ts';
import { queryOptionsOf } from '../../schema/commands/query.ts';
import type { Admin } from '../admin.ts';
import { type FindMinimums, TopicFilter } from './topic-filter.ts';

/** The topics in a page of a list, the partitions in a page of a description, and the names in one request. */
const LIST_PAGE = 20_000;
const PAGE = 5_000;
const MAX_NAMES = 1_000;

type Reader = Pick<Admin, 'execute'>;
type Described = DescribeTopicsReply['topics'][number];

export type ListQuery = Pick<ListTopicsCommand, 'kind' | 'consistency'>;

/** With `filter` or `brokerId`, topics without such a partition are left out. */
export interface DescribeQuery
  extends Pick<DescribeTopicsCommand, 'kind' | 'consistency' | 'topics' | 'filter' | 'brokerId'> {
  /** For the filters about the minimum ISR. It is called at most once, for the first topic without its own value. */
  readonly findMinimums?: FindMinimums;
  /** For the same filters. It gets each topic whose configs the client may not see, so that the default is assumed. */
  readonly onHiddenMinimum?: (topic: string) => void;
}

/** Yields at least one reply. `hasHiddenTopics` of any reply counts. */
export function readTopics(admin: Reader, query: ListQuery): AsyncGenerator<ListTopicsReply, void>;
export function readTopics(admin: Reader, query: DescribeQuery): AsyncGenerator<DescribeTopicsReply, void>;
export function readTopics(
  admin: Reader,
  query: ListQuery | DescribeQuery,
): AsyncGenerator<ListTopicsReply | DescribeTopicsReply, void> {
  return query.kind === 'ListTopics' ? listed(admin, query) : described(admin, query);
}

/** All replies of {@link readTopics} as one. */
export function readAllTopics(admin: Reader, query: ListQuery): Promise<ListTopicsReply>;
export function readAllTopics(admin: Reader, query: DescribeQuery): Promise<DescribeTopicsReply>;
export async function readAllTopics(admin: Reader, query: ListQuery | DescribeQuery): Promise<object> {
  const parts: readonly (ListTopicsReply | DescribeTopicsReply)[] = await Array.fromAsync(
    readTopics(admin, query as DescribeQuery),
  );
  // The first part has the oldest `readFrom`.
  return Object.assign({}, ...parts.toReversed(), { topics: parts.flatMap(({ topics }): readonly object[] => topics) });
}

async function* listed(admin: Reader, query: ListQuery): AsyncGenerator<ListTopicsReply, void> {
  let cursor: TopicCursor | undefined;
  do {
    const from = cursor?.topic ?? '';
    const { nextCursor, ...page } = await admin.execute({ ...query, limit: LIST_PAGE, ...(cursor && { cursor }) });
    if (!isBeyond(nextCursor, cursor)) throw noProgress();
    yield { ...page, topics: page.topics.filter(({ name }) => name >= from) };
    cursor = nextCursor;
  } while (cursor !== undefined);
}

async function* described(admin: Reader, query: DescribeQuery): AsyncGenerator<DescribeTopicsReply, void> {
  const { findMinimums, onHiddenMinimum, ...command } = query;
  const filter = new TopicFilter(query, needsMinIsr(query.filter) ? findMinimums : undefined);
  const place = new Place(query.topics);
  /** What applies to all further replies. */
  let listing: Pick<ListTopicsReply, 'hasHiddenTopics'> | null = null;
  do {
    let page: DescribeTopicsReply;
    try {
      page = await admin.execute({ ...command, ...filter.defaults(), ...place.request(), limit: PAGE });
    } catch (thrown) {
      // Only a controller that knows no pages refuses one. It is asked by name, for ever fewer topics at a time.
      if (!(thrown instanceof QuorateError && thrown.code === 'MESSAGE_TOO_LARGE')) throw thrown;
      if (query.topics === null && listing === null) {
        const { topics, hasHiddenTopics } = await readAllTopics(admin, {
          kind: 'ListTopics',
          ...queryOptionsOf(query),
        });
        listing = hasHiddenTopics ? { hasHiddenTopics } : {};
        place.goOnByName(topics);
      } else if (!place.tryAskForLess()) throw thrown;
      continue;
    }
    const { nextCursor: _, ...rest } = page;
    // A topic of the list that is missing now was deleted since.
    const topics = place.advance(page).filter((topic) => query.topics !== null || !isFailure(topic));
    if (needsMinIsr(query.filter))
      for (const topic of topics) if (!isFailure(topic) && topic.areConfigsHidden) onHiddenMinimum?.(topic.name);
    yield { ...rest, ...listing, topics: await filter.kept(topics) };
  } while (!place.isAtEnd);
}

/** Invariant 3. */
function isBeyond(next: TopicCursor | undefined, asked: TopicCursor | undefined): boolean {
  if (next === undefined || asked === undefined) return true;
  return next.topic === asked.topic ? next.partition > asked.partition : next.topic > asked.topic;
}

function noProgress(): QuorateError {
  const what = 'the controller has sent a page of topics that does not lead beyond the previous one';
  return new QuorateError('UNKNOWN_SERVER_ERROR', `${what}; check that the address is that of a controller`);
}

/** Where a reader is, with the pieces of the topic in which its last page has ended. */
class Place {
  isAtEnd = false;
  #selectors: readonly TopicSelector[] | null;
  #at = 0;
  #maxNames = MAX_NAMES;
  #cursor: TopicCursor | undefined;
  #pieces: TopicDescription[] = [];

  constructor(selectors: readonly TopicSelector[] | null) {
    this.#selectors = selectors;
  }

  request(): Pick<DescribeTopicsCommand, 'topics' | 'cursor'> {
    const topics = this.#selectors?.slice(this.#at, this.#at + this.#maxNames) ?? null;
    // The cursor would also apply to a second mention of its topic, so a topic that is continued is asked for alone.
    if (topics !== null && this.#cursor !== undefined) return { topics: topics.slice(0, 1), cursor: this.#cursor };
    return { topics, ...(this.#cursor && { cursor: this.#cursor }) };
  }

  goOnByName(all: readonly { readonly name: string }[]): void {
    const from = this.#cursor?.topic ?? '';
    this.#selectors = all.flatMap(({ name }) => (name >= from ? { name } : []));
    [this.#cursor, this.#pieces] = [undefined, []];
  }

  tryAskForLess(): boolean {
    this.#maxNames = (this.request().topics?.length ?? 0) >> 1;
    return this.#maxNames > 0;
  }

  /** Takes the reply to {@link request}, and returns the topics that are complete. */
  advance({ topics: all, nextCursor }: DescribeTopicsReply): readonly Described[] {
    const [cursor, pieces, asked] = [this.#cursor, this.#pieces, this.request().topics];
    const topics = all.filter((topic) => asked !== null || isFailure(topic) || topic.name >= (cursor?.topic ?? ''));
    const [first] = topics;
    this.#pieces = [];
    if (cursor !== undefined && pieces.length > 0 && first !== undefined && !isFailure(first)) {
      const partitions = first.partitions.filter(({ partition }) => partition >= cursor.partition);
      if (first.topicId === pieces[0]?.topicId) {
        this.#pieces = pieces;
        topics[0] = { ...first, partitions };
      } else if (first.name === cursor.topic) {
        // It was deleted and created again, so it is read from its start.
        this.#cursor = asked === null ? { topic: cursor.topic, partition: 0 } : undefined;
        return [];
      }
    }
    const isInside = nextCursor !== undefined && nextCursor.partition > 0;
    // Refusals may follow the topic that is not complete. They come again after it.
    const end = isInside ? topics.findLastIndex((topic) => !isFailure(topic)) : topics.length;
    const staysInList = asked !== null && nextCursor !== undefined && !isInside && end === 0;
    if (!isBeyond(nextCursor, cursor) || staysInList || end < 0) throw noProgress();
    const complete = topics.slice(0, end);
    const [head] = complete;
    if (head !== undefined && !isFailure(head) && this.#pieces.length > 0) {
      complete[0] = { ...head, partitions: [...this.#pieces, head].flatMap(({ partitions }) => partitions) };
      this.#pieces = [];
    }
    if (isInside) this.#pieces.push(topics[end] as TopicDescription);
    this.#cursor = asked === null || isInside ? nextCursor : undefined;
    this.#at += nextCursor === undefined ? (asked?.length ?? 0) : end;
    this.isAtEnd = nextCursor === undefined && this.#at >= (this.#selectors?.length ?? 0);
    return complete;
  }
}
