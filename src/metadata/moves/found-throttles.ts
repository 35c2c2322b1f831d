/** Finds the throttles that limit a copy, whether a job or a client has set them, and describes them. */
import { wholeNumberOf } from '../../base/settings/config-values.ts';
import { bytesText } from '../../base/text/amount-text.ts';
import { type ConfigsView, DEFAULT_BROKER_RESOURCE } from '../configs.ts';
import {
  FOLLOWER_RATE,
  FOLLOWER_REPLICAS,
  isListed,
  LEADER_RATE,
  LEADER_REPLICAS,
  throttledEntries,
} from './throttles.ts';

const MAX_NAMED = 3;
const SIDES = [
  { verb: 'sends', list: LEADER_REPLICAS, rate: LEADER_RATE, brokers: 'senders' },
  { verb: 'receives', list: FOLLOWER_REPLICAS, rate: FOLLOWER_RATE, brokers: 'receivers' },
] as const;

export interface PartitionCopy {
  readonly topic: string;
  readonly partition: number;
  /** The brokers that lead the partition, or may lead it during the copy. */
  readonly senders: readonly number[];
  readonly receivers: readonly number[];
}

export interface FoundThrottle {
  readonly topic: string;
  readonly brokerId: number;
  readonly verb: 'sends' | 'receives';
  readonly bytesPerSecond: number;
}

/** A throttle takes effect if the topic lists the replica and its broker has a rate. */
export function findThrottles(configs: Pick<ConfigsView, 'valueOf'>, copies: Iterable<PartitionCopy>): FoundThrottle[] {
  const found = new Map<string, FoundThrottle>();
  const parsed = new Map<string, ReadonlySet<string>>();
  for (const copy of copies) {
    const { topic, partition } = copy;
    for (const { verb, list, rate, brokers } of SIDES) {
      const value = configs.valueOf('TOPIC', topic, list);
      if (value === null) continue;
      const entries = parsed.get(value) ?? throttledEntries(value);
      parsed.set(value, entries);
      for (const brokerId of copy[brokers].filter((id) => isListed(entries, partition, id))) {
        const bytesPerSecond = rateOf(configs, brokerId, rate);
        if (bytesPerSecond !== null)
          found.set(`${topic} ${brokerId} ${verb}`, { topic, brokerId, verb, bytesPerSecond });
      }
    }
  }
  return [...found.values()];
}

/** null: there is no limit. Kafka's default, the largest long, is no limit either. */
function rateOf(configs: Pick<ConfigsView, 'valueOf'>, brokerId: number, name: string): number | null {
  const value =
    configs.valueOf('BROKER', String(brokerId), name) ?? configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, name);
  const rate = wholeNumberOf(value);
  return Number.isSafeInteger(rate) ? rate : null;
}

/** For example "broker 1 sends at most 1.0 KiB/s". The lowest rates come first. */
export function limitsText(throttles: readonly FoundThrottle[]): string {
  return firstOf(
    throttles
      .toSorted((a, b) => a.bytesPerSecond - b.bytesPerSecond)
      .map(({ brokerId, verb, bytesPerSecond }) => `broker ${brokerId} ${verb} at most ${bytesText(bytesPerSecond)}/s`),
  );
}

/** Names each once, and counts those that are too many. */
export function firstOf(names: readonly string[]): string {
  const distinct = [...new Set(names)];
  const more = distinct.length > MAX_NAMED ? ` and ${distinct.length - MAX_NAMED} more` : '';
  return `${distinct.slice(0, MAX_NAMED).join(', ')}${more}`;
}

/** The command that ends all throttling of a topic. */
export function unthrottleCommand(topic: string): string {
  return `quorate configs alter --topic ${topic} --delete-config ${LEADER_REPLICAS},${FOLLOWER_REPLICAS}`;
}
