/** What a seed decides about the gate: the producers without idempotence, the operator's configs, and unread logs. */
import { SeededRandom } from '../../../src/base/random.ts';
import { chance, pick, shuffled } from '../world/random-streams.ts';
import { type PlannedTopic, SHAPES, topicOf } from './topics.ts';

export const PLAIN_PRODUCERS = ['acks0', 'acks1', 'acksAll'] as const;
/** `unreadable`: every read fails. `late`: a read takes seconds. `formerRelease`: the node has release 0.9.0. */
export const READ_FAULTS = ['unreadable', 'late', 'formerRelease'] as const;

export interface GatePlan {
  /** The value of `quorate.early.failover.topics`: whole names, or a star. */
  readonly earlyTopics: readonly string[];
  /** The nodes that do not say in time what their logs hold; null: all do. */
  readonly readFault: { readonly kind: (typeof READ_FAULTS)[number]; readonly nodes: readonly number[] } | null;
}

/** The topics are those beside the ones with idempotent producers. Without `hasPlain`, there are none. */
export function drawClients(
  seed: number,
  nodes: readonly number[],
  hasPlain: boolean,
): GatePlan & { readonly topics: readonly PlannedTopic[] } {
  const random = new SeededRandom(seed, 'clients');
  const kind = pick(random, READ_FAULTS);
  const affected = chance(random, 0.5) ? nodes : nodes.filter(() => chance(random, 0.5));
  const readFault = chance(random, 0.2) ? { kind, nodes: affected } : null;
  if (!hasPlain) return { topics: [], earlyTopics: [], readFault };
  const topics = shuffled(random, PLAIN_PRODUCERS)
    .slice(0, pick(random, [1, 1, 2]))
    .map((producers) => topicOf(producers, chance(random, 0.5) ? SHAPES[0] : pick(random, SHAPES)));
  const names = topics.map(({ name }) => name);
  const earlyTopics = pick(random, [[], [], [], [], names.slice(0, 1), ['*']]);
  if (chance(random, 0.15)) {
    const topic = topicOf(pick(random, ['acks1', 'idempotent'] as const), SHAPES[0]);
    topics.push({ ...topic, name: `lossless-${topic.name}`, isLossless: true });
  }
  return { topics, earlyTopics, readFault };
}

export function readFaultAt({ readFault }: GatePlan, nodeId: number): (typeof READ_FAULTS)[number] | null {
  return readFault?.nodes.includes(nodeId) === true ? readFault.kind : null;
}

/** Whether the operator has accepted that the topic loses its last messages, or stores them twice. */
export function isNamed({ earlyTopics }: GatePlan, { name, isLossless }: PlannedTopic): boolean {
  return isLossless !== true && (earlyTopics.includes(name) || earlyTopics.includes('*'));
}

/** Whether the topic's leaders must stay, and keep their clients, for as long as on Kafka. */
export function isGuarded(plan: GatePlan, topic: PlannedTopic): boolean {
  return topic.isLossless === true || (topic.producers !== 'idempotent' && !isNamed(plan, topic));
}

/** Whether one replica would acknowledge acks=all alone, if the other were taken out. */
export function isPair({ replicationFactor, minIsr }: PlannedTopic): boolean {
  return replicationFactor === 2 && minIsr === 1;
}

/** Whether nothing may keep the controllers from acting early, whichever broker fails. */
export function isGateOpen(plan: GatePlan & { readonly topics: readonly PlannedTopic[] }): boolean {
  return plan.readFault === null && !plan.topics.some((topic) => isGuarded(plan, topic) || isPair(topic));
}

/** The names of counters for the plan's cases. */
export function casesOf(plan: GatePlan & { readonly topics: readonly PlannedTopic[] }): readonly string[] {
  const { topics, earlyTopics, readFault } = plan;
  return [
    isGateOpen(plan) ? 'gate.open' : 'gate.closed',
    ...topics.map(({ producers, isLossless }) => (isLossless === true ? 'topic.lossless' : `topic.${producers}`)),
    ...earlyTopics.map((name) => (name === '*' ? 'topic.allNamed' : 'topic.named')),
    ...(readFault === null ? [] : [`reads.${readFault.kind}`]),
  ];
}
