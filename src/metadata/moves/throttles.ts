/**
 * Sets and removes Kafka's replication throttles for a job. A topic lists its throttled replicas as `partition:broker`,
 * and each broker has a rate for what it sends and for what it receives. The job's value of a rate is its throttle,
 * plus a headroom for the traffic that is not part of the copy.
 *
 * Invariants:
 * 1. The job notes each entry that it adds and each rate that it replaces or raises, in the same unit as the change.
 * 2. It removes only its own entries, and restores a rate only if that still has the job's value.
 * 3. It sets again what a client deletes of the throttle of an active move. It keeps a rate that a client changes,
 *    until the job's throttle is changed. It also keeps a lower rate that another client's copy uses.
 * 4. The lists of an active move have no spaces and no empty items. Kafka stores lists with those, but its brokers
 *    fail to read most of them, and then throttle nothing.
 * 5. A list of cordoned directories that the job has shortened is noted and restored like a rate.
 */
import { filledItemsOf, wholeNumberOf } from '../../base/settings/config-values.ts';
import { CORDONED_LOG_DIRS, type ConfigsView } from '../configs.ts';
import type { ConfigRecord, ConfigResourceType } from '../records.ts';
import type { StateView } from '../state-view.ts';
import type { ActiveMove, EarlierRate, MoveJob, PlannedMove } from './move-records.ts';
import { gainedBy, isDiskMove } from './move-tables.ts';

export const LEADER_REPLICAS = 'leader.replication.throttled.replicas';
export const FOLLOWER_REPLICAS = 'follower.replication.throttled.replicas';
export const LEADER_RATE = 'leader.replication.throttled.rate';
export const FOLLOWER_RATE = 'follower.replication.throttled.rate';
/** For all copies between the directories of a broker. It needs no list of replicas. */
export const DISK_RATE = 'replica.alter.log.dirs.io.max.bytes.per.second';
const RATES: readonly string[] = [LEADER_RATE, FOLLOWER_RATE];
/** Among the earlier rates, a name with this prefix has the job's value, if that is above its throttle. */
const RAISED = 'raised:';

type Throttled = Pick<ActiveMove, 'throttledLeaders' | 'throttledFollowers'>;
/** Whether a setting may have this value. */
type Fits = (name: string, value: string) => boolean;

/** Invariant 4. */
const UNREADABLE = /^,|,,|,$|[^!-~]/;
const NOT_THROTTLED: Throttled = { throttledLeaders: [], throttledFollowers: [] };

/** The entries of a topic's list of throttled replicas. */
export function throttledEntries(list: string): ReadonlySet<string> {
  return new Set(filledItemsOf(list));
}

export function isListed(entries: ReadonlySet<string>, partition: number, brokerId: number): boolean {
  return entries.has('*') || entries.has(`${partition}:${brokerId}`);
}

export function rateKey(brokerId: number, name: string): string {
  return `${brokerId} ${name}`;
}

/** The changes of settings that would remove all throttles of a job now. */
export function throttleRemovals({ configs, topics }: StateView, job: MoveJob): readonly ConfigRecord[] {
  const throttles = new Throttles(configs, job);
  throttles.removeAll(job.activeMoves, topics);
  return throttles.records();
}

/** The changes of throttles in one unit. */
export class Throttles {
  readonly #configs: ConfigsView;
  #bytesPerSecond: number;
  readonly #changes = new Map<string, ConfigRecord>();
  /** The entries of lists, by their text. Each round looks up every active move. */
  readonly #parsedLists = new Map<string, ReadonlySet<string>>();
  /** The job's earlier rates, by {@link rateKey}. */
  readonly #notes: Map<string, EarlierRate>;
  readonly #findUsedByOthers: () => ReadonlySet<number>;
  #usedByOthers: ReadonlySet<number> | null = null;

  /** `findUsedByOthers` returns the brokers whose rates limit another client's copies. It is called at most once. */
  constructor(configs: ConfigsView, job: MoveJob, findUsedByOthers: () => ReadonlySet<number> = () => new Set()) {
    this.#findUsedByOthers = findUsedByOthers;
    this.#configs = configs;
    this.#bytesPerSecond = job.throttleBytesPerSecond;
    this.#notes = new Map(job.earlierRates.map((note) => [rateKey(note.brokerId, note.name), note]));
  }

  get earlierRates(): readonly EarlierRate[] {
    return [...this.#notes.values()];
  }

  /** Whether the move needs a throttle. */
  appliesTo(move: PlannedMove): boolean {
    return this.#bytesPerSecond > 0 && (isDiskMove(move) || gainedBy(move).length > 0);
  }

  /**
   * Throttles a move if it needs that. Returns the added entries; null: a list would not fit, and nothing was changed.
   */
  add(move: PlannedMove, fits: Fits): Throttled | null {
    if (!this.appliesTo(move)) return NOT_THROTTLED;
    if (isDiskMove(move)) {
      this.#setRate(move.toDirectory.brokerId, DISK_RATE);
      return NOT_THROTTLED;
    }
    const gained = gainedBy(move);
    const leaders = this.#extended(move, LEADER_REPLICAS, move.from);
    const followers = this.#extended(move, FOLLOWER_REPLICAS, gained);
    if (![leaders, followers].every(({ name, value }) => fits(name, value))) return null;
    for (const { name, value } of [leaders, followers]) this.#set('TOPIC', move.topic, name, value);
    for (const brokerId of [...move.from, ...gained]) for (const name of RATES) this.#setRate(brokerId, name);
    return { throttledLeaders: leaders.added, throttledFollowers: followers.added };
  }

  /**
   * Sets what is missing of the throttle of an active move (invariant 3). Returns the same object if nothing is
   * missing; null: a list would not fit, and nothing was changed.
   */
  renew(move: ActiveMove, fits: Fits): ActiveMove | null {
    if (!this.appliesTo(move) || this.#isInPlace(move)) return move;
    const added = this.add(move, fits);
    if (added === null) return null;
    return {
      ...move,
      throttledLeaders: [...new Set([...move.throttledLeaders, ...added.throttledLeaders])],
      throttledFollowers: [...new Set([...move.throttledFollowers, ...added.throttledFollowers])],
    };
  }

  /** Removes the entries of a move whose topic still exists. */
  remove(move: ActiveMove): void {
    this.#removeEntries(move, LEADER_REPLICAS, move.throttledLeaders);
    this.#removeEntries(move, FOLLOWER_REPLICAS, move.throttledFollowers);
  }

  /** Removes the entries of the job's active moves, and restores the rates. */
  removeAll(activeMoves: readonly ActiveMove[], topics: Pick<StateView['topics'], 'byId'>): void {
    for (const move of activeMoves) if (topics.byId(move.topicId) !== undefined) this.remove(move);
    for (const { brokerId, name, value } of this.#replacedRates())
      if (this.#headroomOf(brokerId, name) !== null) this.#set('BROKER', String(brokerId), name, value);
    this.restoreCordons(new Set());
    this.#notes.clear();
  }

  /** Cordons only these directories of a broker, until {@link restoreCordons}. */
  shortenCordon(brokerId: number, paths: readonly string[]): void {
    const [name, own] = [CORDONED_LOG_DIRS, RAISED + CORDONED_LOG_DIRS];
    if (!this.#hasOwnCordon(brokerId))
      this.#notes.set(rateKey(brokerId, name), { brokerId, name, value: this.#get('BROKER', String(brokerId), name) });
    this.#notes.set(rateKey(brokerId, own), { brokerId, name: own, value: paths.join() });
    this.#set('BROKER', String(brokerId), name, paths.join());
  }

  /** For all brokers but these. */
  restoreCordons(except: ReadonlySet<number>): void {
    for (const { brokerId, name, value } of this.earlierRates) {
      if (name !== CORDONED_LOG_DIRS || except.has(brokerId)) continue;
      if (this.#hasOwnCordon(brokerId)) this.#set('BROKER', String(brokerId), name, value);
      this.#notes.delete(rateKey(brokerId, name));
      this.#notes.delete(rateKey(brokerId, RAISED + name));
    }
  }

  /** The renewal after a restart of the broker changes only the spaces at the end. */
  #hasOwnCordon(brokerId: number): boolean {
    const own = this.#notes.get(rateKey(brokerId, RAISED + CORDONED_LOG_DIRS));
    return own !== undefined && own.value === this.#get('BROKER', String(brokerId), CORDONED_LOG_DIRS)?.trimEnd();
  }

  /** The rates that have the job's value, and by how many bytes per second each is above the throttle. */
  headrooms(): readonly { readonly brokerId: number; readonly name: string; readonly bytes: number }[] {
    return this.#replacedRates().flatMap(({ brokerId, name }) => {
      const bytes = this.#headroomOf(brokerId, name);
      return bytes === null ? [] : { brokerId, name, bytes };
    });
  }

  /** For a rate that the job has replaced. */
  setHeadroom(brokerId: number, name: string, bytes: number): void {
    const value = String(Math.min(this.#bytesPerSecond + Math.round(bytes), Number.MAX_SAFE_INTEGER));
    const key = rateKey(brokerId, RAISED + name);
    if (value === String(this.#bytesPerSecond)) this.#notes.delete(key);
    else this.#notes.set(key, { brokerId, name: RAISED + name, value });
    this.#set('BROKER', String(brokerId), name, value);
  }

  /** Moves all rates to another throttle, which is not 0. A rate that a client has changed is replaced again. */
  changeRate(bytesPerSecond: number): void {
    const rates = this.#replacedRates().map((rate) => ({ ...rate, bytes: this.#headroomOf(rate.brokerId, rate.name) }));
    this.#bytesPerSecond = bytesPerSecond;
    for (const { brokerId, name, bytes } of rates) {
      if (bytes === null) this.#replaceRate(brokerId, name);
      else this.setHeadroom(brokerId, name, bytes);
    }
  }

  records(): ConfigRecord[] {
    return [...this.#changes.values()].filter(
      ({ resourceType, resourceName, name, value }) =>
        value !== this.#configs.valueOf(resourceType, resourceName, name),
    );
  }

  #isInPlace(move: PlannedMove): boolean {
    const gained = gainedBy(move);
    const hasRates = (brokerId: number): boolean =>
      RATES.every((name) => this.#get('BROKER', String(brokerId), name) !== null);
    const isReadable = (name: string): boolean => !UNREADABLE.test(this.#get('TOPIC', move.topic, name) ?? '');
    return (
      [LEADER_REPLICAS, FOLLOWER_REPLICAS].every(isReadable) &&
      this.#unlisted(move, LEADER_REPLICAS, move.from).length === 0 &&
      this.#unlisted(move, FOLLOWER_REPLICAS, gained).length === 0 &&
      [...move.from, ...gained].every(hasRates)
    );
  }

  #unlisted({ topic, partition }: PlannedMove, name: string, brokerIds: readonly number[]): readonly number[] {
    const value = this.#get('TOPIC', topic, name) ?? '';
    const entries = this.#parsedLists.get(value) ?? throttledEntries(value);
    this.#parsedLists.set(value, entries);
    return brokerIds.filter((brokerId) => !isListed(entries, partition, brokerId));
  }

  #extended(
    move: PlannedMove,
    name: string,
    brokerIds: readonly number[],
  ): { readonly name: string; readonly value: string; readonly added: readonly number[] } {
    const added = this.#unlisted(move, name, brokerIds);
    const entries = [...this.#entries(move.topic, name), ...added.map((brokerId) => `${move.partition}:${brokerId}`)];
    return { name, value: entries.join(','), added };
  }

  #removeEntries({ topic, partition }: ActiveMove, name: string, brokerIds: readonly number[]): void {
    const own = brokerIds.map((brokerId) => `${partition}:${brokerId}`);
    const entries = this.#entries(topic, name);
    const kept = entries.filter((entry) => !own.includes(entry));
    if (kept.length < entries.length) this.#set('TOPIC', topic, name, kept.length === 0 ? null : kept.join(','));
  }

  #entries(topic: string, name: string): readonly string[] {
    return filledItemsOf(this.#get('TOPIC', topic, name) ?? '');
  }

  #setRate(brokerId: number, name: string): void {
    const [key, value] = [rateKey(brokerId, name), this.#get('BROKER', String(brokerId), name)];
    if (value !== null && this.#notes.has(key)) return;
    const isLower = value !== null && wholeNumberOf(value) < this.#bytesPerSecond;
    // With the note, the rate counts as one that a client has changed.
    if (isLower && this.#isUsedByOthers(brokerId)) this.#notes.set(key, { brokerId, name, value });
    else this.#replaceRate(brokerId, name);
  }

  #isUsedByOthers(brokerId: number): boolean {
    this.#usedByOthers ??= this.#findUsedByOthers();
    return this.#usedByOthers.has(brokerId);
  }

  #replaceRate(brokerId: number, name: string): void {
    const value = this.#get('BROKER', String(brokerId), name);
    this.#notes.set(rateKey(brokerId, name), { brokerId, name, value });
    this.setHeadroom(brokerId, name, 0);
  }

  #replacedRates(): readonly EarlierRate[] {
    return this.earlierRates.filter(({ name }) => name === DISK_RATE || RATES.includes(name));
  }

  /** null: a client has changed the rate. */
  #headroomOf(brokerId: number, name: string): number | null {
    const own = this.#notes.get(rateKey(brokerId, RAISED + name))?.value ?? String(this.#bytesPerSecond);
    return this.#get('BROKER', String(brokerId), name) === own ? Number(own) - this.#bytesPerSecond : null;
  }

  #get(resourceType: ConfigResourceType, resourceName: string, name: string): string | null {
    const changed = this.#changes.get(`${resourceName} ${name}`);
    return changed === undefined ? this.#configs.valueOf(resourceType, resourceName, name) : changed.value;
  }

  #set(resourceType: ConfigResourceType, resourceName: string, name: string, value: string | null): void {
    this.#changes.set(`${resourceName} ${name}`, { kind: 'Config', resourceType, resourceName, name, value });
  }
}
