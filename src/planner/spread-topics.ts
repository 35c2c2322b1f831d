/**
 * Spreads the replicas of each topic over the brokers.
 *
 * Invariants:
 * 1. A replica goes only to a broker that has at least two fewer of its topic. So every move makes the topic more even.
 * 2. The broker with the most gives to the one with the fewest. So a new broker fills, and the others get no copies.
 */
import type { Draft, Steps } from './draft.ts';
import { fullestOf, Replicas } from './holdings.ts';
import type { IndexRange } from './layout.ts';
import { Pace } from './pace.ts';
import type { CountRange } from './topic-counts.ts';

/** Racks may allow a move only after another one. This limits the time. */
const MAX_SWEEPS = 8;
const WORK_PER_MOVE = 10;

/** What one broker can give of a topic, and where none of it can go. */
interface Source {
  readonly broker: number;
  readonly indexes: number[];
  /** Where the next search of `indexes` begins. Partitions that were of no use are then tried last. */
  next: number;
  readonly closedBrokers: Set<number>;
  readonly closedRacks: Set<number | undefined>;
}

/** Whether a replica should go from one broker to another that has at least two fewer. */
type Goal = (from: number, to: number) => boolean;

/** Revises where the required moves put their replicas. That costs nothing, so each topic gets as even as it can. */
export function* spreadNewReplicas(draft: Draft): Steps {
  yield* spreadEachTopic(draft, false, () => () => true);
}

/**
 * Moves any replica. A controller places a topic in stripes, so a broker has the factor times its leaders, and that may
 * be some more than another broker has. Such a topic is even enough: to level it would copy much of a large cluster.
 */
export function* spreadTopics(draft: Draft): Steps {
  const { layout, targets, topicReplicas } = draft;
  const newBrokers = new Set(targets.filter((broker) => broker >= layout.brokerIds.length));
  yield* spreadEachTopic(draft, true, ({ start, end }, { min, max }) => {
    const countOf = (broker: number): number => topicReplicas.of(start, broker);
    const [partitions, replicas] = [end - start, topicReplicas.totalOf(start)];
    const low = Math.floor((replicas * Math.floor(partitions / targets.length)) / partitions);
    const high = Math.ceil((replicas * Math.ceil(partitions / targets.length)) / partitions);
    const share = Math.floor(replicas / targets.length);
    if (min >= low && max <= high && (newBrokers.size === 0 || min >= share)) return null;
    return (from, to) => countOf(from) > high || countOf(to) < (newBrokers.has(to) ? share : low);
  });
}

/** `goalOf` returns null for a topic that is even enough. */
function* spreadEachTopic(
  draft: Draft,
  movesAny: boolean,
  goalOf: (topic: IndexRange, counts: CountRange) => Goal | null,
): Steps {
  const pace = new Pace();
  const spreader = new Spreader(draft, pace, movesAny);
  for (const topic of draft.layout.topics()) {
    for (let sweep = 0; sweep < MAX_SWEEPS && topic.end - topic.start > 1; sweep++) {
      const counts = draft.topicReplicas.rangeOf(topic.start, draft.targetSet);
      const goal = counts.max - counts.min < 2 ? null : goalOf(topic, counts);
      if (goal === null || (yield* spreader.sweep(topic, goal)) === 0) break;
    }
    if (pace.spend(topic.end - topic.start)) yield null;
  }
}

class Spreader {
  readonly #draft: Draft;
  readonly #replicas: Replicas;
  readonly #pace: Pace;
  readonly #movesAny: boolean;

  constructor(draft: Draft, pace: Pace, movesAny: boolean) {
    this.#draft = draft;
    this.#replicas = new Replicas(draft);
    this.#pace = pace;
    this.#movesAny = movesAny;
  }

  /** Returns the number of moves. */
  *sweep(topic: IndexRange, goal: Goal): Steps<number> {
    const draft = this.#draft;
    const [counts, loads] = [draft.topicReplicas, draft.loadsOf(topic.start)];
    const countOf = (broker: number): number => counts.of(topic.start, broker);
    const sources = yield* this.#sourcesOf(topic);
    for (let moves = 0; ; ) {
      const from = fullestOf(sources.keys(), counts, topic.start, loads);
      if (from === null) return moves;
      const limit = countOf(from) - 2;
      const receivers = loads.order.filter((broker) => countOf(broker) <= limit && goal(from, broker));
      if (receivers.length === 0) return moves;
      receivers.sort((a, b) => countOf(a) - countOf(b) || loads.of(a) - loads.of(b));
      if (this.#tryToGive(sources.get(from) as Source, receivers)) moves++;
      else sources.delete(from);
      if (this.#pace.spend(WORK_PER_MOVE)) yield null;
    }
  }

  /** By broker. This reads every replica of a large cluster, so it makes no list for each partition. */
  *#sourcesOf({ start, end }: IndexRange): Steps<Map<number, Source>> {
    const draft = this.#draft;
    const { layout } = draft;
    const sources = new Map<number, Source>();
    const add = (index: number): void => {
      for (let slot = layout.startOf(index), last = layout.endOf(index); slot < last; slot++) {
        const broker = draft.brokerAt(slot);
        const source = sources.get(broker);
        if (source !== undefined) source.indexes.push(index);
        else if (draft.isTarget(broker))
          sources.set(broker, { broker, indexes: [index], next: 0, closedBrokers: new Set(), closedRacks: new Set() });
      }
    };
    for (let index = start; index < end; index++) {
      if ((this.#movesAny || draft.isTouched(index)) && !draft.isFixed(index)) add(index);
      if (this.#pace.spend(1)) yield null;
    }
    return sources;
  }

  #tryToGive(source: Source, receivers: Iterable<number>): boolean {
    const [draft, replicas] = [this.#draft, this.#replicas];
    const { broker: from, indexes, closedBrokers, closedRacks } = source;
    for (const to of receivers) {
      if (closedRacks.has(draft.racks[to]) || closedBrokers.has(to)) continue;
      let lacksSpace = false;
      for (let tried = 0; tried < indexes.length; tried++) {
        const at = (source.next + tried) % indexes.length;
        const index = indexes[at] as number;
        if (!replicas.lacksAtMostSpace(index, from, to)) continue;
        if (!this.#movesAny && !replicas.revisesChoice(index, from, to)) continue;
        lacksSpace = !draft.fits(index, to);
        if (lacksSpace) continue;
        replicas.move(index, from, to);
        indexes[at] = indexes.at(-1) as number;
        indexes.pop();
        source.next = at + 1;
        return true;
      }
      if (lacksSpace) draft.tooFull.add(to);
      if (indexes.some((index) => replicas.keepsRacks(index, from, to))) closedBrokers.add(to);
      else closedRacks.add(draft.racks[to]);
    }
    return false;
  }
}
