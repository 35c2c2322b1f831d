/** The topics of a history: which exist, which messages they may lose, and the count at the end. */
import { must } from '../../../../src/base/assert.ts';
import { type Cluster, eventually, REST_TIMEOUT_MS } from '../cluster.ts';
import type { Topic } from '../history.ts';
import { Traffic } from '../traffic.ts';
import type { Commands } from './commands.ts';
import { KEPT_BYTES } from './draw.ts';
import { BROKER, isTiered } from './history.ts';
import type { Journal } from './journal.ts';
import type { Disk } from './mounts.ts';

/** All messages are older than Kafka's default retention, as long as a history has fewer steps than 80. */
const AGE_DAYS = 90;
const KEEP_TIMEOUT_MS = 20_000;
const MESSAGE_BYTES = 20_000;
/** A topic that deletes by size must keep the newer half of its large messages. */
const HALF = Math.floor((0.9 * KEPT_BYTES) / MESSAGE_BYTES);
const OLDER = Array.from({ length: HALF }, (_, index) => `older${index}`);
const NEWER = Array.from({ length: HALF }, (_, index) => `newer${index}`);

export class Messages {
  readonly #topics: readonly Topic[];
  readonly #cluster: Cluster;
  readonly #commands: Commands;
  readonly #journal: Journal;
  readonly #traffic: Traffic;
  readonly #existing = new Set<string>();
  /** With the disk that had the replica. */
  readonly #deleted = new Map<string, Disk>();
  /** Deleted topics whose only files are dead, or have had to make space. */
  readonly #unrestorable = new Set<string>();
  /** What the unfinished copy of an only replica had when that died. */
  readonly #copied = new Map<string, readonly string[]>();

  constructor(topics: readonly Topic[], cluster: Cluster, commands: Commands, journal: Journal) {
    this.#topics = topics;
    this.#cluster = cluster;
    this.#commands = commands;
    this.#journal = journal;
    this.#traffic = new Traffic(cluster, topics, AGE_DAYS);
  }

  async create(names: readonly string[]): Promise<void> {
    const created = await this.#traffic.create(must(this.#cluster.adminPort, 'no broker serves'), names);
    for (const name of created) this.#existing.add(name);
    if (created.length < names.length)
      this.#journal.note(`${names.filter((name) => !created.includes(name))} cannot be created`);
    // Each part has an hour of its own, and so a segment where topics delete by size.
    const parts = [OLDER.slice(0, HALF / 2), OLDER.slice(HALF / 2), NEWER];
    for (const [index, ids] of parts.entries()) await this.#traffic.fill(created, ids, MESSAGE_BYTES, 0.05 * index);
    for (const name of created)
      if (this.#topic(name).configs?.['retention.bytes'] !== undefined) this.#traffic.giveUp(name, OLDER);
  }

  async write(day: number): Promise<void> {
    this.#traffic.day = day;
    await this.#traffic.write([...this.#existing]);
  }

  async delete(names: readonly string[], disk: Disk): Promise<void> {
    const port = must(this.#cluster.adminPort, 'no broker serves');
    const deleted = await this.#cluster.client.deleteTopics(port, names);
    for (const name of deleted) {
      this.#existing.delete(name);
      this.#deleted.set(name, disk);
      // A restore cannot bring back what is only in tiered storage.
      if (isTiered(this.#topic(name))) this.#traffic.giveUp(name, OLDER);
    }
    await this.#cluster.settle(({ partitions }) => deleted.every((name) => !partitions.has(name)));
    const restorable = deleted.filter((name) => this.#topic(name).replicas.length > 1 || !disk.isFull);
    const areKept = async (): Promise<boolean> => {
      const { text } = await this.#commands.run('topics kept');
      return restorable.every((name) => text.includes(`\n${name} `));
    };
    if (!(await eventually(areKept, KEEP_TIMEOUT_MS))) this.#journal.note(`not all of ${restorable} are kept`);
    if (disk.isFull) this.noteLossOfKeptFiles(disk);
  }

  async restore(): Promise<void> {
    for (const name of this.#deleted.keys()) {
      await this.#commands.attempt(`topics restore --topic ${name} --yes`);
      await this.#cluster.settle();
      if (!this.#cluster.partitions.has(name)) continue;
      this.#deleted.delete(name);
      this.#unrestorable.delete(name);
      this.#existing.add(name);
    }
  }

  /** Call this just before the disk dies, while the broker stands still. `others`: its other disks. */
  noteDeathOf(disk: Disk, others: readonly Disk[]): void {
    this.noteLossOfKeptFiles(disk);
    for (const name of disk.topics.filter((each) => this.#topic(each).replicas.length === 1)) {
      this.#traffic.giveUp(name);
      const { configs = {}, isCompacted } = this.#topic(name);
      if (isCompacted || 'segment.ms' in configs) continue;
      const copying = others.filter((other) => other.hasCopyOf(name));
      this.#copied.set(name, idsOn(copying, name));
    }
  }

  /** A node gives up the files of deleted topics when their disk is nearly full. */
  noteLossOfKeptFiles(disk: Disk): void {
    for (const [name, home] of this.#deleted)
      if (home === disk && this.#topic(name).replicas.length === 1) this.#unrestorable.add(name);
  }

  /** Waits until the broker has applied its retention once since its start. */
  async awaitRetention(name: string): Promise<void> {
    const { client, nodes } = this.#cluster;
    const port = nodes.brokerPort(BROKER);
    const configs = { 'retention.ms': '1' };
    await client.createTopics(port, [
      { name, replicas: [BROKER], minIsr: 1, allowsUnclean: false, isCompacted: false, configs },
    ]);
    const batch = { topic: name, timestampMs: 1, messages: [{ id: name, key: name, isTombstone: false }] };
    const hasExpired = async (): Promise<boolean> => {
      await client.produce(port, [batch], -1);
      return ((await client.logStarts(port, [name])).get(name) ?? 0n) > 0n;
    };
    if (!(await eventually(hasExpired, REST_TIMEOUT_MS)))
      this.#journal.harm('no-retention', 'a new topic keeps what has expired');
  }

  /** Returns the number of acknowledged messages. `disks`: those that still work, in the broker or not. */
  async count(day: number, disks: readonly Disk[]): Promise<number> {
    this.#traffic.day = day;
    for (const name of this.#deleted.keys())
      if (!this.#unrestorable.has(name)) this.#journal.harm('missing', `${name} cannot be restored`);
    const outcomes = Object.entries(await this.#traffic.outcomes(REST_TIMEOUT_MS, [...this.#existing]));
    for (const [name, { acknowledged, missing, takesWrites }] of outcomes) {
      if (!takesWrites) this.#journal.harm('no-write', `${name} takes no write`);
      if (missing.length > 0)
        this.#journal.harm('missing', `${name} lacks ${missing.length} of ${acknowledged.length} messages`);
    }
    for (const [name, copied] of this.#copied) {
      const left = idsOn(disks, name).filter((id) => copied.includes(id));
      if (left.length < copied.length && this.#existing.has(name))
        this.#journal.harm(
          'missing',
          `the unfinished copy of ${name} had ${copied.length} messages, and the disks have ${left.length}`,
        );
    }
    return outcomes.flatMap(([, { acknowledged }]) => acknowledged).length;
  }

  #topic(name: string): Topic {
    return must(
      this.#topics.find((topic) => topic.name === name),
      `the history has no topic ${name}`,
    );
  }
}

function idsOn(disks: readonly Disk[], topic: string): readonly string[] {
  return [...new Set(disks.flatMap((disk) => disk.messagesAmong(topic, [...OLDER, ...NEWER])))];
}
