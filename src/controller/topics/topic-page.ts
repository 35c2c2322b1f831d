/** Counts what goes into a response about topics, and says where its page ends. */
import type { Failure } from '../../base/error.ts';
import type { Topic } from '../../metadata/topics.ts';
import type { DescribeTopicsCommand, TopicCursor, TopicsReply } from '../../schema/commands/commands.ts';
import type { ControllerOptions } from '../options.ts';
import { ResponseSizeBudget } from '../response-size-budget.ts';

/** A page ends at this share of the largest response, because the budget counts only the least that an item takes. */
const PAGE_SHARE = 1 / 4;
/** Kafka's Metadata has no pages, and its clients take 100 MB. That is this many times the default of the limit. */
const KAFKA_FACTOR = 6;

/** A query with what its client may see. The verdict on the query adds that; what is left out is not restricted. */
export type Sighted<Query> = Query & {
  readonly sight?: {
    readonly maySee?: (topic: string) => boolean;
    readonly maySeeConfigs?: (topic: string) => boolean;
  };
};

type Command = Sighted<Pick<DescribeTopicsCommand, 'limit' | 'ignoresConfigs'>>;

export class TopicPage {
  readonly #budget: ResponseSizeBudget;
  readonly #maySee: ((topic: string) => boolean) | undefined;
  readonly #isForKafka: boolean;
  readonly #limit: number;
  readonly #maxBytes: number;
  #count = 0;
  #next: TopicCursor | null = null;
  #hasHiddenTopics = false;

  constructor({ maxResponseBytes }: ControllerOptions, { limit, sight, ignoresConfigs }: Command) {
    this.#isForKafka = ignoresConfigs === true;
    const maxBytes = maxResponseBytes * (this.#isForKafka ? KAFKA_FACTOR : 1);
    this.#budget = new ResponseSizeBudget(maxBytes);
    this.#maySee = sight?.maySee;
    this.#limit = limit === undefined ? Number.POSITIVE_INFINITY : Math.max(1, limit);
    this.#maxBytes = limit === undefined ? Number.POSITIVE_INFINITY : maxBytes * PAGE_SHARE;
  }

  get hasEnded(): boolean {
    return this.#next !== null;
  }

  /** Leaves a topic out if the client may not describe it. */
  tryHide({ name }: Topic): boolean {
    if (this.#maySee?.(name) !== false) return false;
    this.#hasHiddenTopics = true;
    return true;
  }

  /** Ends the page before this partition if it is full. */
  tryEndAt(topic: string, partition: number): boolean {
    if (this.#count < this.#limit && this.#budget.bytes <= this.#maxBytes) return false;
    this.#next = { topic, partition };
    return true;
  }

  /** Returns the failure if the response would be too large, or null. `count`: what it adds towards the limit. */
  addTopic(topic: Topic, configs: Iterable<readonly [string, string]>, count: number): Failure | null {
    this.#count += count;
    return this.#budget.reserveTopic(topic, configs);
  }

  addPartition(replicas: number): Failure | null {
    this.#count++;
    return this.#isForKafka ? this.#budget.reserveKafkaPartition(replicas) : this.#budget.reservePartition(replicas);
  }

  addFailure({ message }: Failure): Failure | null {
    return this.#budget.reserveTexts([message]);
  }

  /** What the reply says besides its topics. */
  notes(): TopicsReply {
    return { ...(this.#hasHiddenTopics && { hasHiddenTopics: true }), ...(this.#next && { nextCursor: this.#next }) };
  }
}
