/**
 * An operator's rules for topics and configs. The controller enforces them for every client. They replace Kafka's
 * `create.topic.policy.class.name` and `alter.config.policy.class.name`.
 */
import { must } from '../../base/assert.ts';
import { type Failure, failure } from '../../base/error.ts';
import { namePatternOf } from '../../base/settings/name-pattern.ts';
import { TOPICS_OF_BROKERS } from '../../base/settings/protected-topics.ts';

export interface Policies {
  /** The fewest replicas that a partition of a new topic may have. */
  readonly minReplicationFactor: number;
  /** The most partitions that a topic may have. */
  readonly maxPartitionsPerTopic: number;
  /** A regular expression that the whole name of a new topic must match; null: any name. */
  readonly topicNamePattern: string | null;
  /** Names of configs that no client may change. */
  readonly fixedSettings: readonly string[];
  /** Names of topics that no client may delete or empty. Each may end with a star. */
  readonly protectedTopics: readonly string[];
}

export const NO_POLICIES: Policies = {
  minReplicationFactor: 1,
  maxPartitionsPerTopic: Number.POSITIVE_INFINITY,
  topicNamePattern: null,
  fixedSettings: [],
  protectedTopics: [],
};

/** Brokers need these topics, so the rules for new topics do not apply. */
export function isTopicOfBrokers(name: string): boolean {
  return TOPICS_OF_BROKERS.includes(name);
}

/** Returns why a topic must not be created with this name, or null. Compiles the pattern once for many names. */
export function topicNamePolicy({ topicNamePattern: pattern }: Policies): (name: string) => Failure | null {
  if (pattern === null) return () => null;
  const whole = must(namePatternOf(pattern), 'the configuration has a valid pattern');
  return (name) =>
    whole.test(name)
      ? null
      : violation(`the name '${name}' does not match ${pattern}`, 'topicNamePattern', 'choose another name');
}

/** Returns why a topic must not have this many partitions, or null. */
export function partitionsPolicy({ maxPartitionsPerTopic: max }: Policies, partitions: number): Failure | null {
  if (partitions <= max) return null;
  return violation(
    `a topic may have at most ${max} partitions, not ${partitions}`,
    'maxPartitionsPerTopic',
    'ask for fewer',
  );
}

/** Returns why partitions must not have this few replicas, or null. */
export function replicationPolicy({ minReplicationFactor: min }: Policies, replicationFactor: number): Failure | null {
  if (replicationFactor >= min) return null;
  const what = `each partition must have at least ${min} replicas, not ${replicationFactor}`;
  return violation(what, 'minReplicationFactor', 'ask for more');
}

/** Returns why a client must not change this config, or null. `otherNames`: the configs that it changes too. */
export function configPolicy(
  { fixedSettings }: Policies,
  name: string,
  otherNames: readonly string[] = [],
): Failure | null {
  const fixed = [name, ...otherNames].find((each) => fixedSettings.includes(each));
  if (fixed === undefined) return null;
  const why = fixed === name ? '' : `, because it sets '${fixed}'`;
  return violation(`'${name}' cannot be changed${why}`, 'fixedSettings', 'leave it as it is');
}

function violation(what: string, rule: keyof Policies, wayOut: string): Failure {
  return failure('POLICY_VIOLATION', `${what} (policies.${rule} of the controllers); ${wayOut}`);
}
