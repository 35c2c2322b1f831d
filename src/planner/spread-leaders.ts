/**
 * Spreads the preferred leaders of each topic over the brokers. Two brokers need not share a partition, so a leadership
 * is handed along a chain: each broker in it gives one partition to the next, and only the ends change their counts.
 *
 * Invariants:
 * 1. A chain ends at a broker that leads at least two fewer of the topic than its first.
 * 2. In the end there is no such chain. Then no order of the replicas that may change spreads the topic better.
 */
import type { Draft, Steps } from './draft.ts';
import { append, fullestOf } from './holdings.ts';
import type { IndexRange } from './layout.ts';
import type { Leaders } from './leaders.ts';
import { Pace } from './pace.ts';

const WORK_PER_BROKER = 5;

/** One link of a chain. */
interface Link {
  readonly index: number;
  readonly from: number;
}

/** `tiers`: which partitions may change. A later one is used only for what the earlier ones leave uneven. */
export function* spreadLeaders(draft: Draft, leaders: Leaders, tiers: readonly ((index: number) => boolean)[]): Steps {
  const pace = new Pace();
  for (const topic of draft.layout.topics()) {
    for (const mayChange of topic.end - topic.start > 1 ? tiers : []) {
      const { min, max } = leaders.counts.rangeOf(topic.start, draft.targetSet);
      if (max - min >= 2) yield* new Chains(draft, leaders, topic, pace).spread(mayChange);
    }
    if (pace.spend(topic.end - topic.start)) yield null;
  }
}

class Chains {
  readonly #draft: Draft;
  readonly #leaders: Leaders;
  readonly #topic: IndexRange;
  readonly #pace: Pace;
  /** By leader and follower: their partitions. Those that have got another leader are dropped when they are met. */
  readonly #shared = new Map<number, Map<number, number[]>>();
  /** The brokers at which a chain may begin. */
  readonly #sources = new Set<number>();

  constructor(draft: Draft, leaders: Leaders, topic: IndexRange, pace: Pace) {
    this.#draft = draft;
    this.#leaders = leaders;
    this.#topic = topic;
    this.#pace = pace;
  }

  *spread(mayChange: (index: number) => boolean): Steps {
    const [leaders, { start, end }] = [this.#leaders, this.#topic];
    for (let index = start; index < end; index++) {
      if (mayChange(index) && leaders.isMovable(index)) this.#offer(index);
      if (this.#pace.spend(1)) yield null;
    }
    // The lowest count that a search hopes for. It rises if the brokers with fewer cannot be reached.
    let hope = 0;
    for (;;) {
      const first = fullestOf(this.#sources, leaders.counts, start, leaders.totals.loads);
      const { min } = leaders.counts.rangeOf(start, this.#draft.targetSet);
      if (first === null || this.#countOf(first) - min < 2) return;
      const limit = this.#countOf(first) - 2;
      const { links, last } = this.#search(first, Math.min(limit, Math.max(hope, min)));
      if (this.#countOf(last) <= limit) {
        hope = Math.max(hope, this.#countOf(last));
        this.#handOn(links, last);
      } else {
        for (const broker of links.keys()) this.#sources.delete(broker);
      }
      if (this.#pace.spend(WORK_PER_BROKER * links.size)) yield null;
    }
  }

  /** The brokers that `first` reaches, and the one of them with the fewest. It stops at a count that is `enough`. */
  #search(first: number, enough: number): { readonly links: ReadonlyMap<number, Link | null>; readonly last: number } {
    const { loads } = this.#leaders.totals;
    const links = new Map<number, Link | null>([[first, null]]);
    let last = first;
    for (const from of links.keys()) {
      for (const [to, indexes] of this.#shared.get(from) ?? []) {
        if (links.has(to)) continue;
        while (indexes.length > 0 && this.#leaders.leaderOf(indexes.at(-1) as number) !== from) indexes.pop();
        const index = indexes.at(-1);
        if (index === undefined) continue;
        links.set(to, { index, from });
        if ((this.#countOf(to) - this.#countOf(last) || loads.of(to) - loads.of(last)) < 0) last = to;
      }
      if (this.#countOf(last) <= enough) break;
    }
    return { links, last };
  }

  #handOn(links: ReadonlyMap<number, Link | null>, last: number): void {
    for (let to = last, link = links.get(to); link; to = link.from, link = links.get(to)) {
      this.#leaders.move(link.index, link.from, to);
      this.#offer(link.index);
    }
  }

  #offer(index: number): void {
    const leader = this.#leaders.leaderOf(index);
    const byFollower = this.#shared.get(leader) ?? new Map<number, number[]>();
    this.#shared.set(leader, byFollower);
    this.#sources.add(leader);
    const draft = this.#draft;
    for (let slot = draft.layout.startOf(index) + 1, end = draft.layout.endOf(index); slot < end; slot++)
      if (this.#leaders.mayLead(index, draft.brokerAt(slot))) append(byFollower, draft.brokerAt(slot), index);
  }

  #countOf(broker: number): number {
    return this.#leaders.counts.of(this.#topic.start, broker);
  }
}
