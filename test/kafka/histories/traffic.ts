/** Writes, reads and deletes the messages of a history's topics, and keeps a ledger for each. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { must } from '../../../src/base/assert.ts';
import { ERROR_NUMBERS } from '../../../src/base/error.ts';
import type { Batch, StoredMessage } from './client.ts';
import { type Cluster, eventually } from './cluster.ts';
import type { Topic } from './history.ts';
import { Ledger, type Message, type TopicOutcome } from './ledger.ts';

const DAY_MS = 86_400_000;
/** A leader may need a moment to act on the metadata that it already shows. */
const RETRY_MS = 5_000;
const RETRIED: readonly number[] = [ERROR_NUMBERS.NOT_LEADER_OR_FOLLOWER, ERROR_NUMBERS.UNKNOWN_TOPIC_OR_PARTITION];
/** Without a quorum, a write waits for replicas that cannot leave the ISR. */
const TIMEOUT_WITHOUT_QUORUM_MS = 1_000;
const CLEANUP_TIMEOUT_MS = 15_000;
const TAIL_MESSAGES = 20;
/** So many keys take turns. One more is for the messages that fill a log. */
const KEYS = 5;

type Contents = ReadonlyMap<string, readonly StoredMessage[]>;

export class Traffic {
  /** The day of the current step. */
  day = 0;
  readonly #cluster: Cluster;
  readonly #topics: readonly Topic[];
  readonly #ledgers: ReadonlyMap<string, Ledger>;
  /** The time of day 0. A history ends before today, so that retention can tell its days apart. */
  readonly #beginMs: number;

  constructor(cluster: Cluster, topics: readonly Topic[], days: number) {
    this.#cluster = cluster;
    this.#topics = topics;
    this.#ledgers = new Map(topics.map(({ name, isCompacted }) => [name, new Ledger(isCompacted)]));
    this.#beginMs = Date.now() - (days + 2) * DAY_MS;
  }

  get names(): readonly string[] {
    return [...this.#ledgers.keys()];
  }

  /** Writes two messages with acks=all to each topic. Returns the topics that have acknowledged them. */
  write(topics: readonly string[], label = ''): Promise<readonly string[]> {
    const messages = ['a', 'b'].map((letter, index) => this.#message(`${label}${letter}`, (this.day + index) % KEYS));
    return this.#send(topics, messages, 0.25, -1);
  }

  /**
   * Writes messages with acks=1, while the followers are paused. A fetch that was already waiting still gets
   * the first batch, but none gets the second.
   */
  async writeTails(topics: readonly string[]): Promise<void> {
    const tail = Array.from({ length: TAIL_MESSAGES }, (_, index) => this.#message(`tail${index}`, KEYS));
    await this.#send(topics, tail.slice(0, 1), 0, 1);
    await this.#send(topics, tail.slice(1), 0, 1);
  }

  /** Writes large messages with acks=all, each as a batch of its own. `at`: the part of the day that has passed. */
  async fill(topics: readonly string[], ids: readonly string[], bytes: number, at: number): Promise<void> {
    let taking = topics;
    for (const id of ids) taking = await this.#send(taking, [{ id, key: id, isTombstone: false, bytes }], at, -1);
  }

  /** The cluster may lose these messages, by default all so far. */
  giveUp(topic: string, ids?: readonly string[]): void {
    this.#ledger(topic).allowDeletion(ids);
  }

  async deleteRecords(topics: readonly string[], part: 'all' | 'half'): Promise<void> {
    const before = await this.#read(topics);
    for (const [port, led] of this.#cluster.byLeader([...before.keys()])) {
      const doomed = new Map(
        led.map((topic) => {
          const all = before.get(topic) ?? [];
          return [topic, part === 'all' ? all : all.slice(0, Math.ceil(all.length / 2))];
        }),
      );
      const ends = new Map([...doomed].map(([topic, messages]) => [topic, (messages.at(-1)?.offset ?? -1) + 1]));
      for (const [topic, messages] of doomed) this.#ledger(topic).allowDeletion(idsOf(messages));
      for (const topic of await this.#cluster.client.deleteRecords(port, ends))
        this.#ledger(topic).noteDeleted(idsOf(doomed.get(topic)));
    }
    await this.#untilLogStartsAreSaved();
  }

  /** Lowers the retention, so that the messages of all earlier days expire. */
  async expire(port: number, topics: readonly string[]): Promise<void> {
    const before = await this.#read(topics);
    for (const topic of topics) this.#ledger(topic).allowDeletion();
    const retentionMs = Math.round(Date.now() - this.#timeOf(-0.1));
    const changed = await this.#cluster.client.setRetention(port, topics, retentionMs);
    await this.#awaitCleanup(before, changed, (messages) => messages.length === 0);
    await this.#untilLogStartsAreSaved();
  }

  /** Deletes a key with a tombstone. A later message begins a new segment, so that the cleaner takes the old ones. */
  async compact(topics: readonly string[]): Promise<void> {
    const before = await this.#read(topics);
    const tombstone = { ...this.#message('tombstone', this.day % KEYS), isTombstone: true };
    const marked = await this.#send(topics, [tombstone], 0, -1);
    const rolled = await this.#send(marked, [this.#message('roll', KEYS)], 0.1, -1);
    await this.#awaitCleanup(before, rolled, (messages) =>
      messages.every(({ id, key }) => key !== tombstone.key || id === tombstone.id),
    );
  }

  /** Creates those of the topics that have a running broker, and waits until the brokers know them. */
  async create(port: number, names: readonly string[]): Promise<readonly string[]> {
    const topics = this.#topics.filter(({ name }) => names.includes(name));
    const created = await this.#cluster.client.createTopics(port, topics);
    await this.#cluster.settle(({ partitions }) => created.every((name) => partitions.has(name)));
    return created;
  }

  async createAgain(port: number, names: readonly string[]): Promise<void> {
    const { client, serving } = this.#cluster;
    const possible = this.#topics.filter(({ replicas }) => replicas.some((id) => serving.includes(id)));
    const topics = names.filter((name) => possible.some((topic) => topic.name === name));
    const before = await this.#read(topics);
    for (const topic of topics) this.#ledger(topic).allowDeletion();
    const deleted = await client.deleteTopics(port, topics);
    for (const topic of deleted) this.#ledger(topic).noteDeleted(idsOf(before.get(topic)));
    await this.#cluster.settle(({ partitions }) => deleted.every((name) => !partitions.has(name)));
    await this.create(port, topics);
  }

  /** Writes to every topic, which also commits all that its leader has, and then reads it. */
  async outcomes(timeoutMs: number, names = this.names): Promise<Record<string, TopicOutcome>> {
    const contents = new Map<string, readonly StoredMessage[]>();
    const writable = new Set<string>();
    await eventually(async () => {
      const refusing = names.filter((name) => !writable.has(name));
      for (const topic of await this.write(refusing)) writable.add(topic);
      const unread = names.filter((name) => refusing.includes(name) || !contents.has(name));
      for (const [topic, messages] of await this.#read(unread)) contents.set(topic, messages);
      if (writable.size === names.length && contents.size === names.length) return true;
      await this.#cluster.look();
      return false;
    }, timeoutMs);
    const outcomeOf = (name: string): TopicOutcome =>
      this.#ledger(name).outcome(idsOf(contents.get(name)), writable.has(name));
    return Object.fromEntries(names.map((name) => [name, outcomeOf(name)]));
  }

  /** `at`: the part of the day that has passed. Returns the topics that have taken the messages. */
  async #send(topics: readonly string[], messages: readonly Message[], at: number, acks: 1 | -1): Promise<string[]> {
    const { client, canServe } = this.#cluster;
    const timeoutMs = canServe ? undefined : TIMEOUT_WITHOUT_QUORUM_MS;
    const taken: string[] = [];
    const sendTo = ([port, led]: readonly [number, readonly string[]]): Promise<boolean> => {
      let left = led;
      return eventually(async () => {
        const batches = left.map((topic): Batch => ({ topic, timestampMs: this.#timeOf(at), messages }));
        const errors = await client.produce(port, batches, acks, timeoutMs);
        taken.push(...left.filter((topic) => errors.get(topic) === ERROR_NUMBERS.NONE));
        left = left.filter((topic) => RETRIED.includes(errors.get(topic) ?? ERROR_NUMBERS.NONE));
        return left.length === 0;
      }, timeoutMs ?? RETRY_MS);
    };
    await Promise.all([...this.#cluster.byLeader(topics)].map(sendTo));
    for (const topic of topics) this.#ledgers.get(topic)?.noteSent(messages, acks === -1 && taken.includes(topic));
    return taken;
  }

  /** Leaves out the topics that cannot be read. */
  async #read(topics: readonly string[]): Promise<Contents> {
    const contents = new Map<string, readonly StoredMessage[]>();
    const readFrom = async ([port, led]: readonly [number, readonly string[]]): Promise<void> => {
      for (const topic of led) {
        const messages = await this.#cluster.client.read(port, topic);
        if (messages !== null) contents.set(topic, messages);
      }
    };
    await Promise.all([...this.#cluster.byLeader(topics)].map(readFrom));
    return contents;
  }

  /** Waits until the readable ones among the topics are clean, and notes what has gone since `before`. */
  async #awaitCleanup(
    before: Contents,
    topics: readonly string[],
    isClean: (messages: readonly StoredMessage[]) => boolean,
  ): Promise<void> {
    let left = topics.filter((topic) => before.has(topic));
    await eventually(async () => {
      for (const [topic, messages] of await this.#read(left)) {
        if (!isClean(messages)) continue;
        this.#ledger(topic).noteDeleted(idsOf(before.get(topic)).filter((id) => !idsOf(messages).includes(id)));
        left = left.filter((other) => other !== topic);
      }
      return left.length === 0;
    }, CLEANUP_TIMEOUT_MS);
  }

  /** A broker that is killed before it has saved the starts of its logs brings deleted messages back, on any engine. */
  async #untilLogStartsAreSaved(): Promise<void> {
    const { serving, nodes } = this.#cluster;
    const files = serving.map((id) => join(nodes.disk(id), 'log-start-offset-checkpoint'));
    // The first file may have been in the making already.
    for (let round = 0; round < 2; round++) {
      const sinceMs = Date.now();
      const isNewer = (file: string): boolean => (statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0) > sinceMs;
      await eventually(() => files.every(isNewer), CLEANUP_TIMEOUT_MS);
    }
  }

  #message(suffix: string, key: number): Message {
    return { id: `${this.day}${suffix}`, key: `key${key}`, isTombstone: false };
  }

  #timeOf(partOfDay: number): number {
    return Math.round(this.#beginMs + (this.day + partOfDay) * DAY_MS);
  }

  #ledger(topic: string): Ledger {
    return must(this.#ledgers.get(topic), `the history has no topic ${topic}`);
  }
}

function idsOf(messages: readonly StoredMessage[] = []): readonly string[] {
  return messages.map(({ id }) => id);
}
