/**
 * A controller whose brokers replicate under Kafka's throttles, as `ReplicationQuotaManager` applies them:
 *
 * - A leader counts its whole response for each listed partition, headers included, to every follower. It leaves a
 *   partition out only for a follower that is not in the ISR.
 * - A follower counts the records of each listed partition. It leaves one out only while it lags, and then backs off.
 * - A quota is exceeded while the bytes in the last eleven samples of a second, by their time, are above the rate.
 */
import { SeededRandom } from '../../../../src/base/random.ts';
import type { PartitionView } from '../../../../src/metadata/image-readers.ts';
import type { PartitionMove } from '../../../../src/metadata/moves/move-records.ts';
import { runningJob } from '../../../../src/metadata/moves/move-tables.ts';
import { asRequested, diskReport, GIB } from '../../../fixtures/disks.ts';
import { between } from '../../../sim/world/random-streams.ts';
import { createTopics, topic } from '../../requests.ts';
import type { World } from '../../world.ts';
import { catchUp, jobOf, moveWorld, partitionsNamed, successorOf } from './move-world.ts';

export const MIB: number = 1024 * 1024;
const STEP_MS = 200;
const FETCH_BYTES = MIB;
const FETCHES_PER_STEP = 10;
const BACKOFF_MS = 1_000;
const SAMPLE_MS = 1_000;
const SAMPLES = 11;

type Side = 'leader' | 'follower';

class Quota {
  #samples: { readonly startMs: number; bytes: number }[] = [];

  record(bytes: number, nowMs: number): void {
    const last = this.#samples.at(-1);
    if (last !== undefined && nowMs - last.startMs < SAMPLE_MS) last.bytes += bytes;
    else this.#samples.push({ startMs: nowMs, bytes });
  }

  isExceeded(bytesPerSecond: number, nowMs: number): boolean {
    this.#samples = this.#samples.filter(({ startMs }) => nowMs - startMs < SAMPLES * SAMPLE_MS);
    const elapsedMs = Math.max(SAMPLE_MS, nowMs - (this.#samples[0]?.startMs ?? nowMs));
    return (1_000 * this.#samples.reduce((sum, { bytes }) => sum + bytes, 0)) / elapsedMs > bytesPerSecond;
  }
}

export interface BusyPartition extends Pick<PartitionMove, 'from' | 'to'> {
  readonly mib: number;
  readonly mibPerSecond: number;
}

export class ThrottledBrokers {
  world: World = moveWorld({ requestsDisks: true });
  /** The headers of the responses to followers in sync, as a part of their records. */
  overhead = 0.05;
  /** What producers write at a time in ms, as a multiple of their usual rate. */
  load: (nowMs: number) => number = () => 1;
  /** Whether new replicas fetch nothing, as with a hung disk. */
  isStalled = false;
  /** The times at which the controller has changed a broker's rate. */
  readonly rateChanges: number[] = [];
  readonly #partitions: readonly BusyPartition[];
  /** By partition: the end of the leader's log, and what retention has deleted. */
  readonly #logs: { end: number; start: number }[];
  /** By partition and broker: the end of a new replica. */
  readonly #copies = new Map<string, number>();
  readonly #backoffs = new Map<string, number>();
  readonly #quotas = new Map<string, Quota>();
  readonly #random = new SeededRandom(1, 'producers');

  constructor(partitions: readonly BusyPartition[]) {
    this.#partitions = partitions;
    this.#logs = partitions.map(({ mib }) => ({ end: mib * MIB, start: 0 }));
    const assignments = partitions.map(({ from }, partition) => ({ partition, replicas: from }));
    createTopics(this.world, [topic('t', { assignments })]);
  }

  startJob(mibPerSecond: number): void {
    const moves = this.#partitions.map(({ from, to }, partition) => ({ topic: 't', partition, from, to, bytes: 0 }));
    this.world.run(jobOf(moves, { throttleBytesPerSecond: mibPerSecond * MIB }));
  }

  /** What the new replicas lack. */
  get missingMib(): number {
    const lags = partitionsNamed(this.world, 't').flatMap(({ partition, isr }) =>
      (this.#partitions[partition]?.to ?? []).map((id) => (isr.includes(id) ? 0 : this.#lagOf(partition, id))),
    );
    return lags.reduce((sum, lag) => sum + lag, 0) / MIB;
  }

  /** Lets the time pass, and returns how many MiB per second the copies have gained. */
  gainIn(seconds: number): number {
    const before = this.missingMib;
    for (let ms = 0; ms < 1_000 * seconds; ms += STEP_MS) this.#step();
    return (before - this.missingMib) / seconds;
  }

  /** Returns the seconds until the job has ended, or Infinity. */
  runToEnd(maxSeconds: number): number {
    for (let ms = 0; ms < 1_000 * maxSeconds; ms += STEP_MS) {
      if (runningJob(this.world.state) === null) return ms / 1_000;
      this.#step();
    }
    return Number.POSITIVE_INFINITY;
  }

  /** Retention deletes old segments that the new replicas have copied. */
  deleteOldest(mib: number): void {
    for (const log of this.#logs) log.start += mib * MIB;
  }

  failOver(): void {
    this.world = successorOf(this.world);
  }

  #step(): void {
    const { world } = this;
    world.nowMs += STEP_MS;
    while (world.controller.nextDeadlineMs() <= world.nowMs) {
      const records = world.tick()?.batches.flat() ?? [];
      if (records.some((record) => record.kind === 'Config' && record.resourceType === 'BROKER'))
        this.rateChanges.push(world.nowMs);
    }
    const views = partitionsNamed(world, 't');
    for (const { request } of world.take('requestDisks')) {
      const { brokerId } = request.broker;
      const sizes = views
        .filter(({ replicas }) => replicas.includes(brokerId))
        .map((view) => [`t-${view.partition}`, this.#sizeOf(view, brokerId) / GIB]);
      const report = diskReport(brokerId, 90, Object.fromEntries(sizes));
      world.controller.noteDisks(request, asRequested(request, report), world.nowMs);
    }
    for (const view of views) this.#produce(view);
    // Fetchers take their partitions in turns.
    const first = between(this.#random, 0, views.length - 1);
    const moving = [...views.slice(first), ...views.slice(0, first)].filter((view) => view.addingReplicas.length > 0);
    for (let fetch = 0; fetch < FETCHES_PER_STEP; fetch++)
      for (const view of moving)
        for (const brokerId of view.addingReplicas) if (!view.isr.includes(brokerId)) this.#fetch(view, brokerId);
    for (const view of moving) {
      const complete = view.addingReplicas.filter((brokerId) => this.#lagOf(view.partition, brokerId) === 0);
      catchUp(world, 't', view, complete);
    }
  }

  #produce({ partition, leader, isr }: PartitionView): void {
    const rate = (this.#partitions[partition]?.mibPerSecond ?? 0) * MIB * this.load(this.world.nowMs);
    const bytes = Math.round((((rate * STEP_MS) / 1_000) * between(this.#random, 80, 120)) / 100);
    const log = this.#logs[partition];
    if (log !== undefined) log.end += bytes;
    for (const brokerId of isr.filter((id) => id !== leader)) {
      this.#quotaOf('leader', partition, leader)?.record(bytes * (1 + this.overhead), this.world.nowMs);
      this.#quotaOf('follower', partition, brokerId)?.record(bytes, this.world.nowMs);
    }
  }

  #fetch({ partition, leader }: PartitionView, brokerId: number): void {
    const { nowMs } = this.world;
    const fetcher = `${brokerId} ${leader}`;
    if (this.isStalled || nowMs < (this.#backoffs.get(fetcher) ?? 0)) return;
    if (this.#isHeldBack('follower', partition, brokerId)) this.#backoffs.set(fetcher, nowMs + BACKOFF_MS);
    else if (!this.#isHeldBack('leader', partition, leader)) {
      const bytes = Math.min(FETCH_BYTES, this.#lagOf(partition, brokerId));
      const key = `${partition} ${brokerId}`;
      this.#copies.set(key, (this.#copies.get(key) ?? 0) + bytes);
      this.#quotaOf('leader', partition, leader)?.record(bytes, nowMs);
      this.#quotaOf('follower', partition, brokerId)?.record(bytes, nowMs);
    }
  }

  #isHeldBack(side: Side, partition: number, brokerId: number): boolean {
    const rate = this.world.state.configs.valueOf('BROKER', `${brokerId}`, `${side}.replication.throttled.rate`);
    return (
      rate !== null && this.#quotaOf(side, partition, brokerId)?.isExceeded(Number(rate), this.world.nowMs) === true
    );
  }

  /** null: the replica is not listed. */
  #quotaOf(side: Side, partition: number, brokerId: number): Quota | null {
    const list = this.world.state.configs.valueOf('TOPIC', 't', `${side}.replication.throttled.replicas`);
    if (!`,${list},`.includes(`,${partition}:${brokerId},`)) return null;
    const quota = this.#quotas.get(`${side} ${brokerId}`) ?? new Quota();
    this.#quotas.set(`${side} ${brokerId}`, quota);
    return quota;
  }

  #lagOf(partition: number, brokerId: number): number {
    return (this.#logs[partition]?.end ?? 0) - (this.#copies.get(`${partition} ${brokerId}`) ?? 0);
  }

  #sizeOf({ partition, isr }: PartitionView, brokerId: number): number {
    const { start = 0, end = 0 } = this.#logs[partition] ?? {};
    return end - start - (isr.includes(brokerId) ? 0 : this.#lagOf(partition, brokerId));
  }
}
