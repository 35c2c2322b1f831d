/** The racks in which the leaders of each topic should be. The controller and the plans share this rule. */
import { isTopicPattern, matchesTopic } from '../lossless-topics.ts';
import { itemsOf } from './config-values.ts';

/** A config of the cluster. Each item is `RACK` for all topics, or `TOPIC:RACK`. The topic may end with a star. */
export const LEADER_RACKS = 'quorate.leader.racks';

/** A comma separates the items, for Kafka's tools too. So one in the name of a rack is written as in a URL. */
const COMMA = '%2C';
const NO_RACKS: readonly string[] = [];

interface Item {
  readonly pattern: string;
  readonly rack: string;
}

export function isLeaderRackItem(text: string): boolean {
  return itemOf(text) !== null;
}

/** How the config names this rack. */
export function rackInConfig(rack: string): string {
  return rack.replaceAll(',', COMMA);
}

/** The name of a topic has no colon, but that of a rack may. */
function itemOf(text: string): Item | null {
  const colon = text.indexOf(':');
  const pattern = colon < 0 ? '*' : text.slice(0, colon).trim();
  const rack = text
    .slice(colon + 1)
    .trim()
    .replaceAll(COMMA, ',');
  return isTopicPattern(pattern) && rack !== '' ? { pattern, rack } : null;
}

export class LeaderRacks {
  /** Every rack that the config names, once. */
  readonly racks: readonly string[];
  readonly #byPattern = new Map<string, readonly string[]>();
  /** The patterns with a star, the longest first. */
  readonly #prefixes: readonly string[];

  /** `value` null: the config is not set. Items that are not valid count for nothing: Kafka's controllers store any. */
  constructor(value: string | null) {
    const items = itemsOf(value ?? '').flatMap((text) => itemOf(text) ?? []);
    for (const { pattern, rack } of items) {
      const earlier = this.#byPattern.get(pattern) ?? [];
      if (!earlier.includes(rack)) this.#byPattern.set(pattern, [...earlier, rack]);
    }
    this.racks = [...new Set(items.map(({ rack }) => rack))];
    this.#prefixes = [...this.#byPattern.keys()].filter((one) => one.endsWith('*')).sort((a, b) => b.length - a.length);
  }

  /** The best first. Only the items that match the topic most exactly count. Their topics share one list. */
  of(topic: string): readonly string[] {
    const pattern = this.#byPattern.has(topic) ? topic : this.#prefixes.find((one) => matchesTopic(one, topic));
    return pattern === undefined ? NO_RACKS : (this.#byPattern.get(pattern) ?? NO_RACKS);
  }
}

/** 0 for the best rack. All that are not in the list share the last rank. */
export function rankIn(racks: readonly string[], rack: string | null): number {
  const at = rack === null ? -1 : racks.indexOf(rack);
  return at < 0 ? racks.length : at;
}
