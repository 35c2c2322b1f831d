/**
 * Refuses what would delete a protected topic or its messages: a shorter retention, earlier compaction, another cleanup
 * policy, or unclean elections.
 *
 * Invariants:
 * 1. The patterns from before a request count, so no request both lifts a protection and uses that.
 * 2. The resources of a request count together. Two changes that are harmless alone may shorten a retention.
 * 3. A change that may be harmful is refused, if a default in the brokers' files is not known.
 * 4. A refusal names only a topic that the client has named.
 * 5. After any request, a topic that was protected exists, and has the same cleanup policy on every broker. If that
 *    policy deletes or compacts messages, it keeps them for at least as long as before.
 */

import {
  eachInSteps,
  HEAVY_ITEMS_PER_STEP,
  LIGHT_ITEMS_PER_STEP,
  PAUSE,
  type Pausing,
} from '../../base/collections/steps.ts';
import { type Failure, failure } from '../../base/error.ts';
import { LOSSLESS_TOPICS } from '../../base/lossless-topics.ts';
import { isTrue, itemsOf } from '../../base/settings/config-values.ts';
import { KEEP_DELETED_TOPICS, MAX_KEPT_TOPICS } from '../../base/settings/kept-topics.ts';
import { LEADER_RACKS } from '../../base/settings/leader-racks.ts';
import {
  isProtected,
  PROTECTED_TOPICS,
  type Protection,
  UNPROTECTED_TOPICS,
} from '../../base/settings/protected-topics.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import type { ConfigRecord } from '../../metadata/records.ts';
import type { ConfigResource, TopicSelector } from '../../schema/commands/commands.ts';
import { TIERED } from '../../schema/loss-text.ts';
import { UNCLEAN_LEADER_ELECTION } from '../configs/replication-rules.ts';
import type { ControllerContext } from '../context.ts';
import {
  type ConfigWrite,
  concernsRetention,
  type RetentionChange,
  RetentionChanges,
  UNLIMITED,
} from '../losses/retention-changes.ts';
import { endsTiering } from '../losses/tiering-loss.ts';
import { wayOut } from '../risks.ts';

type Context = Pick<ControllerContext, 'state' | 'options' | 'fileDefaults'>;

/** The protection during one request. */
export class TopicProtection {
  readonly #context: Context;
  readonly #protection: Protection;
  /** What the request has changed so far (invariant 2). */
  readonly #ofBrokers: ConfigWrite[] = [];
  readonly #ofTopics: ConfigWrite[] = [];
  /** One for all topics, so that the defaults of the brokers are collected once. A request names each topic once. */
  #forTopics: RetentionChanges | null = null;

  constructor(context: Context) {
    const { state, options } = context;
    const listOf = (name: string): readonly string[] =>
      itemsOf(state.configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, name) ?? '');
    this.#context = context;
    this.#protection = {
      patterns: [...options.policies.protectedTopics, ...listOf(PROTECTED_TOPICS)],
      exceptions: listOf(UNPROTECTED_TOPICS),
    };
  }

  /** Why the topic with this name must not be deleted, or null. */
  deletionProblem(name: string, selector: TopicSelector): Failure | null {
    if (!isProtected(this.#protection, name)) return null;
    return 'name' in selector
      ? violation(`topic '${name}' is protected, and cannot be deleted`, name)
      : violation('the topic with this id is protected, and cannot be deleted', 'NAME');
  }

  /** Returns why the records of a resource must not be written. Otherwise they count for the next resources. */
  *admit({ resourceType, resourceName }: ConfigResource, records: readonly ConfigRecord[]): Pausing<Failure | null> {
    if (this.#protection.patterns.length === 0) return null;
    const isOfTopic = resourceType === 'TOPIC';
    if (isOfTopic && !isProtected(this.#protection, resourceName)) return null;
    const { configs } = this.#context.state;
    const all = records.map((record) => ({
      ...record,
      before: configs.valueOf(resourceType, resourceName, record.name),
    }));
    if (all.some(endsTiering))
      return violation(
        `topic '${resourceName}' is protected, and ${TIERED}=false would delete its remote data`,
        resourceName,
      );
    const unclean = all.find(({ name }) => name === UNCLEAN_LEADER_ELECTION);
    const refusal = unclean === undefined ? null : yield* this.#uncleanProblem(unclean);
    if (refusal !== null) return refusal;
    const writes = all.filter(concernsRetention);
    if (writes.length === 0) return null;
    const problem = isOfTopic ? this.#topicProblem(resourceName, writes) : yield* this.#defaultsProblem(writes);
    if (problem !== null) return problem;
    (isOfTopic ? this.#ofTopics : this.#ofBrokers).push(...writes);
    if (!isOfTopic) this.#forTopics = null;
    return null;
  }

  /** An unclean election cuts off the messages that the new leader lacks. */
  *#uncleanProblem({ resourceType, resourceName, name, value }: ConfigWrite): Pausing<Failure | null> {
    const { state, options } = this.#context;
    const ownOf = (topic: string): string | null => state.configs.valueOf('TOPIC', topic, name);
    const inFile = String(options.uncleanLeaderElection);
    const ofAll = state.configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, name) ?? inFile;
    const harm = `${name}=true lets a leader truncate its messages`;
    if (resourceType === 'TOPIC') {
      const turnsOn = isTrue(value ?? ofAll) && !isTrue(ownOf(resourceName) ?? ofAll);
      return turnsOn ? violation(`topic '${resourceName}' is protected, and ${harm}`, resourceName) : null;
    }
    const isForAll = resourceType === 'BROKER' && resourceName === DEFAULT_BROKER_RESOURCE;
    if (!isForAll || !isTrue(value ?? inFile) || isTrue(ofAll)) return null;
    let seen = 0;
    for (const topic of state.topics.all()) {
      if (++seen % LIGHT_ITEMS_PER_STEP === 0) yield PAUSE;
      if (isProtected(this.#protection, topic.name) && ownOf(topic.name) === null)
        return violation(`a protected topic uses this default, and ${harm}. First give each its own ${name}`, "'*'");
    }
    return null;
  }

  #topicProblem(topic: string, writes: readonly ConfigWrite[]): Failure | null {
    this.#forTopics ??= new RetentionChanges(this.#context, this.#ofBrokers);
    for (const write of writes) this.#forTopics.add(write);
    const harm = harmTo(topic, this.#forTopics);
    return harm === null ? null : violation(`topic '${topic}' is protected, and ${harmText(harm)}`, topic);
  }

  *#defaultsProblem(writes: readonly ConfigWrite[]): Pausing<Failure | null> {
    const changes = new RetentionChanges(this.#context, [...this.#ofBrokers, ...writes]);
    yield* eachInSteps(this.#ofTopics, (write) => changes.add(write));
    let seen = 0;
    for (const topic of changes.ofDefaults().some(mayHarm) ? changes.candidates() : changes.namedTopics) {
      if (++seen % HEAVY_ITEMS_PER_STEP === 0) yield PAUSE;
      const harm = isProtected(this.#protection, topic) ? harmTo(topic, changes) : null;
      if (harm === null) continue;
      const cure = `First give each protected topic its own ${harm.config}`;
      return violation(`a protected topic uses this default, and ${harmText(harm)}. ${cure}`, "'*'");
    }
    return null;
  }
}

/** Without one of these, messages may be lost that the operator wants to keep, or leaders leave their rack. */
const PROTECTIONS: readonly string[] = [
  PROTECTED_TOPICS,
  LOSSLESS_TOPICS,
  KEEP_DELETED_TOPICS,
  MAX_KEPT_TOPICS,
  LEADER_RACKS,
];

/** AlterConfigs deletes every config that it leaves out, and brokers hide these from the tools that send it. */
export function droppedProtection({ resourceType }: ConfigResource, leftOut: readonly string[]): Failure | null {
  const dropped = PROTECTIONS.find((name) => leftOut.includes(name));
  if (resourceType !== 'BROKER' || dropped === undefined) return null;
  const what = `the request replaces all defaults of the brokers, and would delete ${dropped}`;
  const cure = 'name that config too, or change single configs with quorate configs alter or IncrementalAlterConfigs';
  return failure('POLICY_VIOLATION', `${what}; ${cure}`);
}

function harmTo(topic: string, changes: RetentionChanges): RetentionChange | null {
  return changes.ofTopic(topic).find((change) => mayHarm(change) && changes.applies(topic, change.config)) ?? null;
}

function mayHarm({ config, isShorter, assumed, after }: RetentionChange): boolean {
  if (config === 'cleanup.policy' || isShorter) return true;
  return assumed === 'after' || (assumed === 'before' && after !== UNLIMITED); // invariant 3
}

function harmText({ config, before, after, assumed, brokerId }: RetentionChange): string {
  if (assumed !== null) return `no broker has reported the default in its file, so its ${config} cannot be compared`;
  const verb = config === 'cleanup.policy' ? 'change' : 'fall';
  const shown = (value: string): string => (value === UNLIMITED ? 'unlimited' : value || 'none');
  const where = brokerId === null ? '' : ` on broker ${brokerId}`;
  return `its ${config} cannot ${verb} from ${shown(before)} to ${shown(after)}${where}`;
}

function violation(what: string, exception: string): Failure {
  return failure('POLICY_VIOLATION', `${what}. ${wayOut(UNPROTECTED_TOPICS, exception)}`);
}
