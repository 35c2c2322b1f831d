/**
 * Compares the configs of topics among Kafka's voters and the followed metadata. A Kafka node can keep the configs of a
 * deleted topic, and give them to the next topic of that name. No record shows this, so each voter is asked.
 *
 * Invariants:
 * 1. A difference counts only if it stays the same through several rounds, so a change under way does not.
 * 2. A voter that did not describe every topic is named as unchecked.
 */
import { ERROR_NUMBERS } from '../base/error.ts';
import type { Uuid } from '../base/uuid.ts';
import { CONFIG_RESOURCE_TYPES } from '../metadata/records.ts';
import type { ResponseBody } from '../net/kafka/wire/apis.ts';
import type { FollowedQuorum, KafkaVoter } from './follower/ports.ts';
import type { KafkaLink, LinkFailure } from './kafka-link.ts';

/** Kafka's source of a config that is set for the topic itself. */
const DYNAMIC_TOPIC_CONFIG = 1;
const TOPICS_PER_REQUEST = 200;
const REQUEST_TIMEOUT_MS = 5_000;
const FURTHER_ROUNDS = 2;
const ROUND_PAUSE_MS = 1_000;
/** A response has about 2 KB for each topic, so a topic on which all agree is not asked for again for this long. */
const AGREEMENT_MS = 300_000;

export interface ConfigDifference {
  readonly topic: string;
  readonly name: string;
  /** Whether the followed metadata has the config. */
  readonly isInLog: boolean;
  readonly setOnIds: readonly number[];
  readonly unsetOnIds: readonly number[];
}

export interface ComparedConfigs {
  readonly differences: readonly ConfigDifference[];
  /** Clauses. */
  readonly unchecked: readonly string[];
}

export interface ComparisonTime {
  monotonicMs(): number;
  pause(ms: number): Promise<void>;
}

/** For each config that a voter knows, whether the topic sets it. */
type TopicConfigs = ReadonlyMap<string, boolean>;

/** What is known of one set of voters. */
interface Findings {
  readonly voterIds: string;
  readonly untilMs: number;
  readonly agreed: Set<Uuid>;
  /** Why a voter was not compared. */
  readonly problems: Map<number, string>;
}

export class VoterConfigs {
  readonly #quorum: FollowedQuorum;
  readonly #link: Pick<KafkaLink, 'request'>;
  readonly #time: ComparisonTime;
  #findings: Findings | null = null;

  constructor(quorum: FollowedQuorum, link: Pick<KafkaLink, 'request'>, time: ComparisonTime) {
    this.#quorum = quorum;
    this.#link = link;
    this.#time = time;
  }

  /** `voters`: those that run Kafka, and have caught up. */
  async compare(voters: readonly KafkaVoter[]): Promise<ComparedConfigs> {
    const findings = this.#findingsFor(voters);
    const topics = [...(this.#quorum.committed()?.state.topics.all() ?? [])].filter(
      ({ id }) => !findings.agreed.has(id),
    );
    let differences = await this.#round(
      voters,
      findings,
      topics.map(({ name }) => name),
    );
    for (let round = 0; round < FURTHER_ROUNDS && differences.length > 0; round++) {
      await this.#time.pause(ROUND_PAUSE_MS);
      const before = new Set(differences.map((difference) => JSON.stringify(difference)));
      const again = await this.#round(voters, findings, [...new Set(differences.map(({ topic }) => topic))]);
      differences = again.filter((difference) => before.has(JSON.stringify(difference)));
    }
    const unchecked = [...findings.problems].map(
      ([id, problem]) => `whether voter ${id} has the same configs of topics as the others: ${problem}`,
    );
    return { differences, unchecked };
  }

  #findingsFor(voters: readonly KafkaVoter[]): Findings {
    const [voterIds, nowMs] = [voters.map(({ id }) => id).join(), this.#time.monotonicMs()];
    if (this.#findings?.voterIds !== voterIds || nowMs >= this.#findings.untilMs)
      this.#findings = { voterIds, untilMs: nowMs + AGREEMENT_MS, agreed: new Set(), problems: new Map() };
    return this.#findings;
  }

  async #round(voters: readonly KafkaVoter[], findings: Findings, topics: string[]): Promise<ConfigDifference[]> {
    const differences: ConfigDifference[] = [];
    let responding = voters;
    for (let from = 0; from < topics.length; from += TOPICS_PER_REQUEST) {
      const names = topics.slice(from, from + TOPICS_PER_REQUEST);
      const results = await Promise.all(responding.map((voter) => this.#describe(voter, names, findings)));
      for (const name of names) {
        const state = this.#quorum.committed()?.state;
        const topic = state?.topics.byName(name);
        if (state === undefined || topic === undefined) continue;
        const described = responding.map(({ id }, index) => [id, results[index]?.get(name)] as const);
        const found = differencesOf(name, state.configs.configsOf('TOPIC', name), described);
        differences.push(...found);
        const isComplete = described.every(([id, configs]) => configs !== undefined || findings.problems.has(id));
        if (found.length === 0 && isComplete) findings.agreed.add(topic.id);
      }
      responding = responding.filter((_, index) => results[index] !== null);
    }
    return differences;
  }

  /** By topic, without those that the voter does not have yet; null: it has not responded. */
  async #describe(
    { id, address }: KafkaVoter,
    topics: readonly string[],
    { problems }: Findings,
  ): Promise<ReadonlyMap<string, TopicConfigs> | null> {
    const resourceType = CONFIG_RESOURCE_TYPES.TOPIC;
    const resources = topics.map((resourceName) => ({ resourceType, resourceName, configurationKeys: null }));
    const response = await new Promise<{ readonly body: ResponseBody<'DescribeConfigs'> } | LinkFailure>((resolve) =>
      this.#link.request(address, 'DescribeConfigs', { resources }, REQUEST_TIMEOUT_MS, resolve),
    );
    if (!('body' in response)) {
      problems.set(id, response.message);
      return null;
    }
    const byTopic = new Map<string, TopicConfigs>();
    for (const { errorCode, resourceName, configs } of response.body.results) {
      if (errorCode === ERROR_NUMBERS.NONE)
        byTopic.set(
          resourceName,
          new Map(configs.map((each) => [each.name, each.configSource === DYNAMIC_TOPIC_CONFIG])),
        );
      else if (errorCode === ERROR_NUMBERS.TOPIC_AUTHORIZATION_FAILED)
        problems.set(id, 'use a principal with the permission DESCRIBE_CONFIGS on all topics');
      else if (errorCode !== ERROR_NUMBERS.UNKNOWN_TOPIC_OR_PARTITION)
        problems.set(id, `it responds with error ${errorCode} for topic ${resourceName}`);
    }
    return byTopic;
  }
}

/** Kafka rewrites values when it describes them, and an old config never replaces a new one. So only names count. */
function differencesOf(
  topic: string,
  inLog: ReadonlyMap<string, string>,
  described: readonly (readonly [voterId: number, configs: TopicConfigs | undefined])[],
): ConfigDifference[] {
  const names = new Set(described.flatMap(([, configs]) => [...(configs?.keys() ?? [])]));
  return [...names].sort().flatMap((name) => {
    const idsWith = (isSet: boolean): number[] =>
      described.flatMap(([id, configs]) => (configs?.get(name) === isSet ? [id] : []));
    const difference = { topic, name, isInLog: inLog.has(name), setOnIds: idsWith(true), unsetOnIds: idsWith(false) };
    return (difference.isInLog ? difference.unsetOnIds : difference.setOnIds).length > 0 ? [difference] : [];
  });
}
