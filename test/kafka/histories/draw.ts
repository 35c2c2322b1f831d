/**
 * Draws a history from a seed. Odd seeds have combined nodes, and even seeds separate controllers. A change here gives
 * every seed another history, so choose those in tools/kafka-steps.mjs again.
 */
import { SeededRandom } from '../../../src/base/random.ts';
import { pick } from '../../../src/schema/fields.ts';
import {
  COMBINED,
  canServe,
  DISKS,
  type Event,
  type History,
  type Layout,
  nodesOf,
  SEPARATE,
  type Step,
  type Topic,
} from './history.ts';

type Kind = Event['kind'];

const TOPICS = 48;
const SIGNALS: readonly NodeJS.Signals[] = ['SIGQUIT', 'SIGQUIT', 'SIGHUP', 'SIGINT', 'SIGUSR2', 'SIGPIPE'];

export const WEIGHTS: Readonly<Record<Kind, number>> = {
  kill: 8,
  stop: 3,
  start: 5,
  pause: 2,
  signal: 2,
  'delete-records': 3,
  expire: 3,
  compact: 2,
  'elect-unclean': 3,
  'create-again': 1,
  reassign: 2,
  'back-up': 1,
  'replace-disk': 3,
  'lose-volume': 1,
  'foreign-broker': 2,
  'foreign-tool': 1,
};

/** A shorter history of a seed is the beginning of a longer one. */
export function drawHistory(seed: number, length: number): History {
  const layout = seed % 2 === 1 ? COMBINED : SEPARATE;
  const drawing = new Drawing(seed, layout);
  const steps = Array.from({ length }, (_, index) => drawing.nextStep(index + 1));
  return { seed, layout, topics: drawing.topics, steps };
}

class Drawing {
  readonly topics: readonly Topic[];
  readonly #random: SeededRandom;
  readonly #layout: Layout;
  /** Each kind, as often as its weight in this history. The weights differ, so that some kinds pile up. */
  readonly #kinds: readonly Kind[];
  #running: readonly number[];

  constructor(seed: number, layout: Layout) {
    this.#random = new SeededRandom(seed, 'history');
    this.#layout = layout;
    this.#running = nodesOf(layout);
    this.topics = Array.from({ length: TOPICS }, (_, index) => this.#topic(`t${index + 1}`));
    this.#kinds = Object.entries(WEIGHTS).flatMap(([kind, weight]) =>
      Array<Kind>(weight * this.#oneOf([1, 2, 4])).fill(kind as Kind),
    );
  }

  nextStep(day: number): Step {
    let event: Event | null = null;
    while (event === null) event = this.#event(this.#nextKind());
    this.#apply(event);
    // Some topics are busy, and others hardly ever get a message.
    const written = this.topics.filter((_, index) => this.#random.nextInt(2 + (index % 4) ** 2) === 0);
    const purges = this.#oneOf([this.#someTopics(2, false), []]);
    return { day, event, writes: written.map(({ name }) => name), purges };
  }

  /** While the cluster is down, little can happen but that more nodes fail, or that some start. */
  #nextKind(): Kind {
    return this.#oneOf(canServe(this.#layout, this.#running) ? this.#kinds : ['start', 'start', 'start', 'kill']);
  }

  /** null: such an event cannot happen now. */
  #event(kind: Kind): Event | null {
    const running = this.#running;
    const down = nodesOf(this.#layout).filter((id) => !running.includes(id));
    if (running.length === 0 && kind !== 'start') return null;
    switch (kind) {
      case 'kill':
        return {
          kind,
          nodes: this.#someNodes(running),
          tails: this.#oneOf([this.#someTopics(2), this.#someTopics(2), []]),
        };
      case 'stop':
        return { kind, nodes: this.#someNodes(running) };
      case 'start':
        return down.length === 0 ? null : { kind, nodes: this.#oneOf([down, down, this.#someNodes(down)]) };
      case 'pause':
        return { kind, nodes: this.#someNodes(running), isLong: this.#oneOf([true, false]) };
      case 'signal':
        return { kind, node: this.#oneOf(running), signal: this.#oneOf(SIGNALS) };
      case 'delete-records':
        return { kind, topics: this.#someTopics(2, false), part: this.#oneOf(['all', 'half']) };
      case 'expire':
        return { kind, topics: this.#someTopics(2, false) };
      case 'compact':
        return { kind, topics: this.#someTopics(1, true) };
      case 'elect-unclean':
        return this.#layout.brokers.some((id) => down.includes(id)) ? { kind, topics: this.#someTopics(2) } : null;
      case 'create-again':
        return { kind, topics: this.#someTopics(8) };
      case 'reassign':
        return { kind, topics: this.#someTopics(5), replicas: this.#replicas() };
      case 'back-up':
        return { kind };
      case 'replace-disk':
        return { kind, node: this.#oneOf(nodesOf(this.#layout)), disk: this.#oneOf(DISKS) };
      case 'lose-volume':
        return { kind, node: this.#oneOf(running) };
      case 'foreign-broker':
        return { kind, hasOurId: this.#oneOf([true, true, true, false]) };
      case 'foreign-tool':
        return {
          kind,
          replicaId: this.#oneOf([-1, 2, 4711]),
          offset: this.#oneOf([5, 300, 1_000_000]),
          epoch: this.#oneOf([1, 2, 5, 1000]),
        };
    }
  }

  #apply(event: Event): void {
    const add = (nodes: readonly number[]): void => {
      this.#running = nodesOf(this.#layout).filter((id) => nodes.includes(id) || this.#running.includes(id));
    };
    if (event.kind === 'kill' || event.kind === 'stop')
      this.#running = this.#running.filter((id) => !event.nodes.includes(id));
    else if (event.kind === 'start') add(event.nodes);
    else if (event.kind === 'replace-disk') add(nodesForReplacement(this.#layout, event.node));
  }

  #topic(name: string): Topic {
    const replicas = this.#replicas();
    return {
      name,
      replicas,
      minIsr: Math.min(replicas.length, this.#oneOf([1, 1, 2])),
      allowsUnclean: this.#random.nextInt(6) === 0,
      isCompacted: this.#random.nextInt(6) === 0,
    };
  }

  #replicas(): readonly number[] {
    return this.#shuffled(this.#layout.brokers).slice(0, this.#oneOf([1, 2, 2, 2, 2, 3, 3, 3]));
  }

  /** Any set that is not empty, and most often one node. */
  #someNodes(nodes: readonly number[]): readonly number[] {
    const count = this.#oneOf([1, 1, 1 + this.#random.nextInt(nodes.length)]);
    return this.#shuffled(nodes)
      .slice(0, count)
      .sort((a, b) => a - b);
  }

  /** About one in `oneIn` of the topics, or of those that are, or are not, compacted. */
  #someTopics(oneIn: number, isCompacted?: boolean): readonly string[] {
    const fitting = this.topics.filter((topic) => isCompacted === undefined || topic.isCompacted === isCompacted);
    return fitting.filter(() => this.#random.nextInt(oneIn) === 0).map(({ name }) => name);
  }

  #shuffled(nodes: readonly number[]): readonly number[] {
    const ranked = nodes.map((id) => ({ id, rank: this.#random.nextUint32() }));
    return ranked.sort((a, b) => a.rank - b.rank).map(({ id }) => id);
  }

  #oneOf<const T>(values: readonly T[]): T {
    return pick(values, this.#random);
  }
}

/**
 * The nodes that run after a node has got another disk. A controller gets one only while all others run, because no
 * quorum can keep its metadata otherwise.
 */
export function nodesForReplacement({ controllers }: Layout, node: number): readonly number[] {
  return controllers.includes(node) ? controllers : [node];
}
