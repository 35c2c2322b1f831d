/**
 * Draws a history of disks from a seed. The seeds take turns in the four pairs of a layout and a release. A change here
 * gives every seed another history, so choose the one in tools/kafka-steps.mjs again.
 */
import { SeededRandom } from '../../../../src/base/random.ts';
import { KAFKA_VERSION } from '../../../../src/jvm/kafka-release.ts';
import { pick } from '../../../../src/schema/fields.ts';
import { COMBINED, SEPARATE, type Topic } from '../history.ts';
import { BROKER, type DiskEvent, type DiskHistory } from './history.ts';

type Kind = DiskEvent['kind'];
type Policy = keyof typeof POLICIES;

const OLDEST_RELEASE = '3.9.2';
const FIRST_TOPICS = 9;
/** A topic that deletes by size keeps at least so much on its brokers. */
export const KEPT_BYTES = 600_000;
const HOURLY_SEGMENTS = { 'segment.ms': '3600000' };

const POLICIES = {
  stored: {},
  time: { 'retention.ms': `${365 * 86_400_000}` },
  size: { 'retention.bytes': `${KEPT_BYTES}`, ...HOURLY_SEGMENTS },
  compacted: {},
  tiered: { 'remote.storage.enable': 'true', 'local.retention.bytes': `${KEPT_BYTES}`, ...HOURLY_SEGMENTS },
} as const;

/** Each kind stands as often as it should be drawn. */
const DURING_A_MOVE: readonly Kind[] = [
  ...(['disk-dies', 'disk-dies', 'disk-dies', 'disk-fills', 'disk-fills', 'restart', 'restart', 'restart'] as const),
  ...(['delete', 'delete', 'restore', 'restore', 'cancel', 'finish', 'finish', 'finish'] as const),
];
const BETWEEN_MOVES: readonly Kind[] = ['move', 'move', 'restart', 'restart', 'delete', 'restore'];

/** A shorter history of a seed is the beginning of a longer one. */
export function drawDiskHistory(seed: number, length: number): DiskHistory {
  const drawing = new Drawing(seed);
  const traits = {
    hasMetadataDisk: drawing.oneOf([true, false]),
    retentionFor: drawing.oneOf(['broker', 'all']),
    deadDisk: drawing.oneOf(['remove', 'remove', 'replace']),
    asksFirst: drawing.oneOf([true, false]),
  };
  const steps = Array.from({ length }, (_, index) => ({
    day: index + 1,
    event: drawing.nextEvent(),
    creates: drawing.addTopic(),
  }));
  const release = seed % 4 < 2 ? KAFKA_VERSION : OLDEST_RELEASE;
  return { seed, release, layout: seed % 2 === 1 ? COMBINED : SEPARATE, ...traits, topics: drawing.topics, steps };
}

class Drawing {
  readonly topics: Topic[] = [];
  readonly #random: SeededRandom;
  readonly #policies: readonly Policy[];
  #kinds: readonly Kind[] = ['move'];
  #hasDeleted = false;
  #hasDeadDisk = false;

  constructor(seed: number) {
    this.#random = new SeededRandom(seed, 'disks');
    // Tiered storage makes each start slower, so most histories have none.
    const tiered = this.oneOf([[], [], ['tiered', 'tiered', 'tiered']]);
    this.#policies = ['stored', 'stored', 'stored', 'time', 'size', 'compacted', ...tiered];
    while (this.topics.length < FIRST_TOPICS) this.addTopic();
  }

  nextEvent(): DiskEvent {
    let event: DiskEvent | null = null;
    while (event === null) event = this.#event(this.oneOf(this.#kinds));
    const { kind } = event;
    if (kind === 'move') this.#kinds = DURING_A_MOVE;
    else if (kind === 'finish' || kind === 'cancel' || kind === 'disk-dies') this.#kinds = BETWEEN_MOVES;
    if (kind === 'delete' || kind === 'restore') this.#hasDeleted = kind === 'delete';
    this.#hasDeadDisk ||= kind === 'disk-dies';
    return event;
  }

  oneOf<const T>(values: readonly T[]): T {
    return pick(values, this.#random);
  }

  /** null: such an event cannot happen now. */
  #event(kind: Kind): DiskEvent | null {
    switch (kind) {
      case 'move':
        return {
          kind,
          by: this.oneOf(['empty-disk', 'empty-disk', 'empty-disk', 'plan']),
          disk: this.#random.nextInt(6),
        };
      case 'disk-dies':
        return this.#hasDeadDisk ? null : { kind, side: this.oneOf(['source', 'source', 'target']) };
      case 'disk-fills':
        return { kind, side: this.oneOf(['source', 'target']) };
      case 'restart':
        return {
          kind,
          who: this.oneOf(['broker', 'broker', 'broker', 'active-controller']),
          how: this.oneOf(['stop', 'kill']),
        };
      case 'delete':
        return { kind, which: this.oneOf(['one', 'all']) };
      case 'restore':
        return this.#hasDeleted ? { kind } : null;
      default:
        return { kind };
    }
  }

  /** Returns its name. */
  addTopic(): string {
    const name = `t${this.topics.length + 1}`;
    this.topics.push(this.#topic(name));
    return name;
  }

  #topic(name: string): Topic {
    const replicas = this.oneOf([[BROKER], [BROKER], [BROKER, 2, 3], [2, 3, BROKER]]);
    const policy = this.oneOf(this.#policies);
    const minIsr = Math.min(replicas.length, 2);
    return {
      name,
      replicas,
      minIsr,
      allowsUnclean: false,
      isCompacted: policy === 'compacted',
      configs: POLICIES[policy],
    };
  }
}
