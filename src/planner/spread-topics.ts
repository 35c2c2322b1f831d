/**
 * Spreads the replicas of each topic over the brokers.
 *
 * Invariants:
 * 1. A replica goes only to a broker that has at least two fewer of its topic. So every move makes the topic more even.
 * 2. The broker with the most gives to the one with the fewest. So a new broker fills, and the others get no copies.
 */
import { type Draft, PARTITIONS_PER_STEP, type Steps } from './draft.ts';
import { fullestOf, Replicas } from './holdings.ts';
import type { IndexRange } from './layout.ts';
import { Pace } from './pace.ts';
import type { CountRange } from './topic-counts.ts';
import { TopicReplicas } from './topic-replicas.ts';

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
  if (newBrokers.size > 0 && !draft.ranks.isEmpty) yield* fillNewLeaders(draft, [...newBrokers]);
}

/**
 * The rack that leads a topic mostly has one replica of each partition, so a broker there leads as many as it has.
 * A new one needs copies anyway, and gets enough of them to lead its full share.
 */
function* fillNewLeaders(draft: Draft, newBrokers: readonly number[]): Steps {
  const isInFirstRack = (index: number, broker: number): boolean => draft.ranks.at(index)?.[broker] === 0;
  const goalOf = ({ start }: IndexRange): Goal | null => {
    const countOf = (broker: number): number => draft.topicReplicas.of(start, broker);
    const receivers = newBrokers.filter((broker) => isInFirstRack(start, broker));
    const fewest = Math.min(...receivers.map(countOf));
    const isUneven = draft.targets.some((broker) => isInFirstRack(start, broker) && countOf(broker) >= fewest + 2);
    return isUneven ? (_, to) => receivers.includes(to) : null;
  };
  yield* spreadEachTopic(draft, true, goalOf, isInFirstRack);
}

/** `goalOf` returns null for a topic that is even enough. */
function* spreadEachTopic(
  draft: Draft,
  movesAny: boolean,
  goalOf: (topic: IndexRange, counts: CountRange) => Goal | null,
  mayGive: (index: number, broker: number) => boolean = () => true,
): Steps {
  const pace = new Pace();
  const spreader = new Spreader(draft, pace, movesAny);
  for (const topic of draft.layout.topics()) {
    for (let sweep = 0; sweep < MAX_SWEEPS && topic.end - topic.start > 1; sweep++) {
      const counts = draft.topicReplicas.rangeOf(topic.start, draft.targetSet);
      const goal = counts.max - counts.min < 2 ? null : goalOf(topic, counts);
      if (goal === null || (yield* spreader.sweep(topic, goal, mayGive)) === 0) break;
    }
    if (pace.spend(topic.end - topic.start)) yield null;
  }
}

class Spreader {
  readonly #draft: Draft;
  readonly #replicas: Replicas;
  readonly #movable: TopicReplicas;
  readonly #pace: Pace;
  readonly #movesAny: boolean;

  constructor(draft: Draft, pace: Pace, movesAny: boolean) {
    this.#draft = draft;
    this.#replicas = new Replicas(draft);
    this.#movable = new TopicReplicas(draft.brokers.length);
    this.#pace = pace;
    this.#movesAny = movesAny;
  }

  /** Returns the number of moves. */
  *sweep(topic: IndexRange, goal: Goal, mayGive: (index: number, broker: number) => boolean): Steps<number> {
    const draft = this.#draft;
    const loads = draft.loadsOf(topic.start);
    this.#movable.clear();
    for (let start = topic.start; start < topic.end; start += PARTITIONS_PER_STEP) {
      const end = Math.min(topic.end, start + PARTITIONS_PER_STEP);
      this.#addMovable(start, end);
      if (this.#pace.spend(end - start)) yield null;
    }
    const givers = [...this.#movable.brokers].filter((broker) => mayGive(topic.start, broker));
    const sources = new Map<number, Source>();
    for (let moves = 0; ;) {
      const from = fullestOf(givers, draft.topicReplicas, topic.start, loads);
      if (from === null) return moves;
      const receivers = this.#receiversOf(topic, from, goal);
      if (receivers.length === 0) return moves;
      const source = sources.get(from) ?? this.#sourceOf(from);
      sources.set(from, source);
      if (this.#tryToGive(source, receivers)) moves++;
      else givers.splice(givers.indexOf(from), 1);
      if (this.#pace.spend(WORK_PER_MOVE)) yield null;
    }
  }

  #addMovable(start: number, end: number): void {
    const draft = this.#draft;
    const { layout } = draft;
    for (let index = start; index < end; index++) {
      if (!(this.#movesAny || draft.isTouched(index)) || draft.isFixed(index)) continue;
      for (let slot = layout.startOf(index), last = layout.endOf(index); slot < last; slot++) {
        const broker = draft.brokerAt(slot);
        if (draft.isTarget(broker)) this.#movable.add(broker, index);
      }
    }
  }

  #sourceOf(broker: number): Source {
    const indexes = this.#movable.indexesOf(broker);
    return { broker, indexes, next: 0, closedBrokers: new Set(), closedRacks: new Set() };
  }

  /** Those with the fewest of the topic come first; among equals, the lightest. */
  #receiversOf({ start }: IndexRange, from: number, goal: Goal): readonly number[] {
    const { order } = this.#draft.loadsOf(start);
    const counts = this.#draft.topicReplicas.byBroker(start);
    const limit = (counts[from] as number) - 2;
    const receivers: number[] = [];
    for (let at = 0; at < order.length; at++) {
      const broker = order[at] as number;
      if ((counts[broker] as number) <= limit && goal(from, broker)) receivers.push(broker);
    }
    return receivers.sort((a, b) => (counts[a] as number) - (counts[b] as number));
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
