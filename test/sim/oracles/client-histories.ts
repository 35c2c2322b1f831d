import { isFailure } from '../../../src/base/error.ts';
import type { NodeId } from '../../../src/base/ids.ts';
import { type Command, isRead, type Replies } from '../../../src/schema/commands/commands.ts';
import { type BrokerInput, type BrokerOutput, brokerModel } from '../linearizability/broker-model.ts';
import { Histories } from '../linearizability/histories.ts';
import { type PartitionInput, type PartitionOutput, partitionModel } from '../linearizability/partition-model.ts';
import { type TopicInput, type TopicOutput, topicModel } from '../linearizability/topic-model.ts';
import { type CompletedCommand, Oracle, type ReceivedCommand } from './oracle.ts';

/**
 * Collects all commands of clients by topic name, broker and partition. Each lasts from its arrival at a controller
 * until the answer. Commands with a "not applied" error are left out: the history must be valid without them (C3).
 */
export class ClientHistories extends Oracle {
  readonly id = 'C1';
  readonly invariant =
    'operations on a topic, a broker or a partition happen one at a time, between question and answer';
  readonly #maxStalenessMs: number;
  readonly #unawareMs: (controller: NodeId) => number;
  readonly #topics = new Histories('topic', topicModel);
  readonly #brokers = new Histories('broker', brokerModel);
  readonly #partitions = new Histories('partition', partitionModel);
  readonly #open = new Map<number, ReceivedCommand>();
  #undecided = 0;

  /**
   * `maxStalenessMs`: how much older than the question the state in a read's answer may be. `unawareMs`: the same for
   * answers that are not confirmed by a quorum (heartbeats, rejections), for a controller that may not know that it was
   * replaced.
   */
  constructor(maxStalenessMs: number, unawareMs: (controller: NodeId) => number = () => 0) {
    super();
    this.#maxStalenessMs = maxStalenessMs;
    this.#unawareMs = unawareMs;
  }

  get operations(): number {
    return this.#topics.operations + this.#brokers.operations + this.#partitions.operations;
  }

  /** Number of histories that were too large to check. */
  get undecided(): number {
    return this.#undecided;
  }

  override asked(received: ReceivedCommand): void {
    this.#open.set(received.number, received);
  }

  override completed(completed: CompletedCommand): void {
    this.#open.delete(completed.number);
    const { command, result } = completed;
    // Local reads may be arbitrarily old. `LocalReads` checks them.
    if ('consistency' in command && command.consistency === 'local') return;
    if (result.kind === 'reply') this.#replied(completed, command, result.reply);
    else if (result.failure.code === 'OUTCOME_UNKNOWN') this.#unknown(completed);
    else this.#failed(completed, result.failure.code);
  }

  override atEnd(): void {
    for (const received of this.#open.values()) this.#unknown(received);
    this.#open.clear();
    for (const histories of [this.#topics, this.#brokers, this.#partitions]) {
      const { what, undecided } = histories.problem();
      this.#undecided += undecided;
      if (what !== null) this.fail(what);
    }
  }

  #replied(completed: CompletedCommand, command: Command, reply: Replies[Command['kind']]): void {
    switch (reply.kind) {
      case 'CreateTopics':
        if (command.kind !== 'CreateTopics' || command.validateOnly) break;
        for (const [index, { name, result }] of reply.topics.entries()) {
          const input: TopicInput = { kind: 'create', partitions: command.topics[index]?.partitions ?? 0 };
          if (!isFailure(result)) this.#topic(completed, name, input, { kind: 'created', id: result.topicId });
          else if (result.code === 'TOPIC_ALREADY_EXISTS') this.#topic(completed, name, input, { kind: 'exists' });
        }
        break;
      case 'DeleteTopics':
        for (const { name, topicId, failure } of reply.topics) {
          if (name === null) continue;
          if (failure === null) this.#topic(completed, name, { kind: 'delete' }, { kind: 'deleted', id: topicId });
          else if (isUnknownTopic(failure.code)) this.#topic(completed, name, { kind: 'delete' }, { kind: 'missing' });
        }
        break;
      case 'CreatePartitions':
        if (command.kind !== 'CreatePartitions' || command.validateOnly) break;
        for (const [index, { name, failure }] of reply.topics.entries()) {
          const input: TopicInput = { kind: 'grow', count: command.topics[index]?.count ?? 0 };
          if (failure === null) this.#topic(completed, name, input, { kind: 'grown' });
          else if (isUnknownTopic(failure.code)) this.#topic(completed, name, input, { kind: 'missing' });
          else if (failure.code === 'INVALID_PARTITIONS') this.#topic(completed, name, input, { kind: 'not more' });
        }
        break;
      case 'ListTopics': {
        const listed = new Map(reply.topics.map((topic) => [topic.name, topic]));
        for (const name of new Set([...this.#topics.keys, ...listed.keys()])) {
          const topic = listed.get(name);
          if (topic === undefined) this.#topic(completed, name, { kind: 'read' }, { kind: 'missing' });
          else this.#seen(completed, name, topic.topicId, topic.partitions);
        }
        break;
      }
      case 'DescribeTopics':
        for (const topic of reply.topics) {
          if (isFailure(topic)) {
            if (!('name' in topic.topic) || !isUnknownTopic(topic.code)) continue;
            this.#topic(completed, topic.topic.name, { kind: 'read' }, { kind: 'missing' });
            continue;
          }
          this.#seen(completed, topic.name, topic.topicId, topic.partitions.length);
          for (const { partition, partitionEpoch } of topic.partitions) {
            this.#partition(
              completed,
              `${topic.topicId}-${partition}`,
              { kind: 'read' },
              { kind: 'seen', epoch: partitionEpoch },
            );
          }
        }
        break;
      case 'RegisterBroker':
        if (command.kind !== 'RegisterBroker') break;
        this.#broker(
          completed,
          command.brokerId,
          { kind: 'register', incarnation: command.incarnationId },
          {
            kind: 'registered',
            epoch: reply.brokerEpoch,
          },
        );
        break;
      case 'UnregisterBroker':
        if (command.kind !== 'UnregisterBroker') break;
        this.#broker(completed, command.brokerId, { kind: 'unregister' }, { kind: 'unregistered' });
        break;
      case 'BrokerHeartbeat':
        if (command.kind !== 'BrokerHeartbeat') break;
        this.#broker(completed, command.brokerId, { kind: 'act', epoch: command.brokerEpoch }, { kind: 'current' });
        break;
      case 'DescribeBrokers':
        for (const broker of reply.brokers) {
          const output: BrokerOutput = isFailure(broker)
            ? { kind: 'missing' }
            : { kind: 'seen', incarnation: broker.incarnationId, epoch: broker.brokerEpoch };
          this.#broker(completed, broker.brokerId, { kind: 'read' }, output);
        }
        break;
      case 'AlterPartition':
        if (command.kind === 'AlterPartition') this.#altered(completed, command, reply);
        break;
      default:
        break;
    }
  }

  #altered(
    completed: CompletedCommand,
    command: Extract<Command, { kind: 'AlterPartition' }>,
    reply: Replies['AlterPartition'],
  ): void {
    this.#broker(completed, command.brokerId, { kind: 'act', epoch: command.brokerEpoch }, { kind: 'current' });
    for (const { topicId, partitions } of reply.topics) {
      const requests = command.topics.find((topic) => topic.topicId === topicId)?.partitions ?? [];
      for (const { partition, result } of partitions) {
        const request = requests.find((wanted) => wanted.partition === partition);
        if (request === undefined) continue;
        const key = `${topicId}-${partition}`;
        const input: PartitionInput = { kind: 'swap', epoch: request.partitionEpoch };
        if (!isFailure(result))
          this.#partition(completed, key, input, { kind: 'swapped', epoch: result.partitionEpoch });
        else if (result.code === 'INVALID_UPDATE_VERSION') this.#partition(completed, key, input, { kind: 'too late' });
      }
    }
  }

  /** Some errors of a whole command reveal the state of its object. */
  #failed(completed: CompletedCommand, code: string): void {
    const { command } = completed;
    if (code === 'STALE_BROKER_EPOCH' && (command.kind === 'BrokerHeartbeat' || command.kind === 'AlterPartition')) {
      this.#broker(completed, command.brokerId, { kind: 'act', epoch: command.brokerEpoch }, { kind: 'stale' });
    }
    if (code === 'BROKER_ID_NOT_REGISTERED' && command.kind === 'UnregisterBroker') {
      this.#broker(completed, command.brokerId, { kind: 'unregister' }, { kind: 'missing' });
    }
  }

  /** The command may have been applied, or may still be. */
  #unknown({ command, receivedMs }: ReceivedCommand): void {
    switch (command.kind) {
      case 'CreateTopics':
        if (command.validateOnly) break;
        for (const { name, partitions } of command.topics)
          this.#topics.unknown(name, { kind: 'create', partitions }, receivedMs);
        break;
      case 'DeleteTopics':
        for (const topic of command.topics)
          if ('name' in topic) this.#topics.unknown(topic.name, { kind: 'delete' }, receivedMs);
        break;
      case 'CreatePartitions':
        for (const { name, count } of command.topics) this.#topics.unknown(name, { kind: 'grow', count }, receivedMs);
        break;
      case 'RegisterBroker':
        this.#brokers.unknown(
          String(command.brokerId),
          { kind: 'register', incarnation: command.incarnationId },
          receivedMs,
        );
        break;
      case 'UnregisterBroker':
        this.#brokers.unknown(String(command.brokerId), { kind: 'unregister' }, receivedMs);
        break;
      default:
        break;
    }
  }

  #seen(completed: CompletedCommand, name: string, id: string, partitions: number): void {
    this.#topic(completed, name, { kind: 'read' }, { kind: 'seen', id, partitions });
  }

  #topic(completed: CompletedCommand, name: string, input: TopicInput, output: TopicOutput): void {
    this.#topics.completed(name, input, output, completed.receivedMs, completed.completedMs, this.#staleMs(completed));
  }

  #broker(completed: CompletedCommand, id: number, input: BrokerInput, output: BrokerOutput): void {
    this.#brokers.completed(
      String(id),
      input,
      output,
      completed.receivedMs,
      completed.completedMs,
      this.#staleMs(completed),
    );
  }

  #partition(completed: CompletedCommand, key: string, input: PartitionInput, output: PartitionOutput): void {
    this.#partitions.completed(
      key,
      input,
      output,
      completed.receivedMs,
      completed.completedMs,
      this.#staleMs(completed),
    );
  }

  #staleMs({ command, controller }: CompletedCommand): number {
    return isRead(command) ? this.#maxStalenessMs : Math.max(this.#maxStalenessMs, this.#unawareMs(controller));
  }
}

function isUnknownTopic(code: string): boolean {
  return code === 'UNKNOWN_TOPIC_OR_PARTITION' || code === 'UNKNOWN_TOPIC_ID';
}
