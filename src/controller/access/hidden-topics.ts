/** Takes the topics that a client may not describe out of a reply: out of its lists, and out of its sentences. */
import { isFailure } from '../../base/error.ts';
import type { BrokerDescription, BrokerExplanation, Command, Replies, Reply } from '../../schema/commands/commands.ts';
import type { KnownTopics } from '../../schema/commands/needs.ts';

export interface Sight {
  readonly maySee: (topic: string) => boolean;
  /** In a sentence, only the name of a topic that exists can be told from other words. */
  readonly topics: Pick<KnownTopics, 'byName'>;
}

const HIDDEN_TOPIC = '(a hidden topic)';
const HIDDEN_PARTITION = '(a hidden partition)';
/** A word such as `orders-0`. Host names look the same, but go on with a port or a domain. */
const PARTITION = /(?<![\w.-])([\w.-]+)-\d+(?![\w-]|[.:]\w)/g;
/** In the reason of a move job. */
const TOPIC = /(?<=replication factor \d+ for )topic ([\w.-]*[\w-])/g;
/** In a command that a sentence advises. */
const TOPIC_OPTION = /(?<=--topic )[\w.-]*[\w-]/g;
/** In the reasons why a partition waits for a sick broker. */
const QUOTED_TOPIC = /(?<=')[\w.-]+(?=')/g;

type Filter<K extends Reply['kind']> = (reply: Replies[K], sight: Sight) => Replies[K];

function namedTopics<R extends { readonly topics: readonly object[] }>(reply: R, { maySee }: Sight): R {
  return { ...reply, topics: reply.topics.filter((topic) => !('name' in topic) || maySee(String(topic.name))) };
}

/** A client that needs all topics must learn that it has only some. The console relies on this for its plans. */
function allTopics<R extends { readonly topics: readonly object[] }>(reply: R, sight: Sight): R {
  const visible = namedTopics(reply, sight);
  return visible.topics.length === reply.topics.length ? reply : { ...visible, hasHiddenTopics: true };
}

/** A topic may have been restored under a name that is hidden. */
const keptTopics: Filter<'ListKeptTopics'> = (reply, sight) => ({
  ...reply,
  topics: namedTopics(reply, sight).topics.map(({ uncheckedAs, ...topic }) =>
    uncheckedAs !== undefined && sight.maySee(uncheckedAs) ? { ...topic, uncheckedAs } : topic,
  ),
});

/** The replies that list topics which the client has not named, each with the way to leave hidden ones out. */
const LISTINGS: { readonly [K in Reply['kind']]?: Filter<K> } = {
  ListTopics: allTopics,
  ListKeptTopics: keptTopics,
  DescribeTopics: allTopics,
  DescribeStopImpact: namedTopics,
  DescribeLeaderships: namedTopics,
  ListPartitionReassignments: namedTopics,
  ListConfigResources: (reply, { maySee }) => ({
    ...reply,
    resources: reply.resources.filter(
      ({ resourceType, resourceName }) => resourceType !== 'TOPIC' || maySee(resourceName),
    ),
  }),
  DescribeMoveJobs: (reply, sight) => ({
    ...reply,
    healing: withoutHiddenNames(reply.healing, sight),
    jobs: reply.jobs.map((job) => ({
      ...withoutHiddenNames(job, sight),
      problems: job.problems.filter(({ topic }) => sight.maySee(topic)),
      movesInProgress: job.movesInProgress.filter(({ topic }) => sight.maySee(topic)),
    })),
  }),
  DescribeRestart: (reply, { maySee }) => {
    const { job } = reply;
    if (job === null) return reply;
    const terms = { ...job.terms, acceptedTopics: job.terms.acceptedTopics.filter(maySee) };
    return { ...reply, job: { ...job, terms } };
  },
  PreviewChange: (reply, { maySee }) => ({
    ...reply,
    losses: reply.losses.map((loss) => ({ ...loss, topics: loss.topics.filter(maySee) })),
  }),
  ElectLeaders: (reply, { maySee }) => ({
    ...reply,
    partitions: reply.partitions.filter(({ topic }) => maySee(topic)),
  }),
  // Its partitions are those that the client has named, and each has its own verdict.
  Explain: (reply, sight) => ({
    ...reply,
    brokers: reply.brokers.map((broker) => (isFailure(broker) ? broker : explanationWithoutHidden(broker, sight))),
  }),
  DescribeBrokers: (reply, sight) => ({
    ...reply,
    brokers: reply.brokers.map((broker) => (isFailure(broker) ? broker : brokerWithoutHidden(broker, sight))),
  }),
  CheckHealth: (reply, { maySee }) => {
    const rackRisks = reply.rackRisks?.map((risk) => ({ ...risk, examples: maskedPartitions(risk.examples, maySee) }));
    return { ...reply, ...(rackRisks && { rackRisks }) };
  },
};

export function listsTopics(kind: Command['kind']): boolean {
  return kind in LISTINGS;
}

export function withoutHidden<R extends Reply>(reply: R, sight: Sight): R {
  const filter = LISTINGS[reply.kind] as Filter<Reply['kind']> | undefined;
  return (filter?.(reply, sight) ?? reply) as R;
}

/** Replaces the names of hidden topics in all sentences of a value, such as the reasons why a broker is sick. */
export function withoutHiddenNames<T>(value: T, { maySee, topics }: Sight): T {
  const masked = (topic: string): string =>
    topics.byName(topic) === undefined || maySee(topic) ? topic : HIDDEN_TOPIC;
  return withTexts(value, (text) =>
    text
      .replace(TOPIC, (words, topic: string) => (maySee(topic) ? words : 'a hidden topic'))
      .replace(TOPIC_OPTION, masked)
      .replace(QUOTED_TOPIC, masked)
      .replace(PARTITION, (word, topic: string) => {
        const isVisibleTopic = topics.byName(word) !== undefined && maySee(word);
        return isVisibleTopic || topics.byName(topic) === undefined || maySee(topic) ? word : HIDDEN_PARTITION;
      }),
  );
}

/** Its listeners and its rack stay as they are, even if they look like a partition. */
export function brokerWithoutHidden(broker: BrokerDescription, sight: Sight): BrokerDescription {
  const { fencedReason, sickness, strayPartitions: strays, diskSpace } = broker;
  const masked = <T extends { readonly names: readonly string[] }>(listed: T): T => ({
    ...listed,
    names: maskedPartitions(listed.names, sight.maySee),
  });
  const directories = (diskSpace?.directories ?? []).map((one) =>
    one.deadCopies === undefined ? one : { ...one, deadCopies: masked(one.deadCopies) },
  );
  return {
    ...broker,
    fencedReason: withoutHiddenNames(fencedReason, sight),
    ...(sickness && { sickness: withoutHiddenNames(sickness, sight) }),
    ...(strays && { strayPartitions: masked(strays) }),
    ...(diskSpace && { diskSpace: { ...diskSpace, directories } }),
  };
}

/** A hidden topic that prevents an early fail-over is counted, but not named. */
function explanationWithoutHidden({ earlyFailover, ...texts }: BrokerExplanation, sight: Sight): BrokerExplanation {
  const explanation = withoutHiddenNames(texts, sight);
  if (earlyFailover === undefined) return explanation;
  const closers = earlyFailover.closers.map((one) => ({ ...one, topics: one.topics.filter(sight.maySee) }));
  return { ...explanation, earlyFailover: { ...earlyFailover, closers } };
}

/** `names`: such as `orders-0`. */
function maskedPartitions(names: readonly string[], maySee: Sight['maySee']): readonly string[] {
  return names.map((name) => (maySee(name.slice(0, name.lastIndexOf('-'))) ? name : HIDDEN_PARTITION));
}

function withTexts<T>(value: T, change: (text: string) => string): T {
  if (typeof value === 'string') return change(value) as T;
  if (Array.isArray(value)) return value.map((item) => withTexts(item, change)) as T;
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, withTexts(inner, change)])) as T;
}
