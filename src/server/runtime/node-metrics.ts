/**
 * The metrics of a running controller. Values that need no counting are read on request. Owns the partition counts and
 * the samples of the last minutes, which the console shows, too.
 */

import { stat, statfs } from 'node:fs';
import { join } from 'node:path';
import type { Clock } from '../../base/clock.ts';
import { offset } from '../../base/ids.ts';
import type { BoundUse } from '../../base/limiter.ts';
import type { MetricsConfig, NodeConfig } from '../../config/config.ts';
import { hasStaticVoters } from '../../config/node-config.ts';
import type { FileMinimums } from '../../controller/configs/file-minimums.ts';
import type { Driver } from '../../engine/driver/driver.ts';
import type { DriverInspection } from '../../engine/driver/inspection.ts';
import { snapshotPath } from '../../engine/storage/layout.ts';
import type { SnapshotFile } from '../../engine/storage/snapshot-files.ts';
import type { PeerTransport } from '../../net/peer/peer-transport.ts';
import { readBatchHeader } from '../../schema/bytes/batch.ts';
import type { NodeStatus } from '../../schema/descriptions.ts';
import type { BackupSchedule } from '../backups/backup-schedule.ts';
import type { Samples } from '../console/api.ts';
import type { KafkaListener } from '../kafka/listener.ts';
import { CONTROLLER_METRICS } from '../metrics/controller-metrics.ts';
import { expose } from '../metrics/exposition.ts';
import type { KafkaScrape } from '../metrics/kafka-metric.ts';
import type { MBeanFeed } from '../metrics/mbean-feed.ts';
import type { Measures } from '../metrics/measures.ts';
import { PartitionSurvey } from '../metrics/partition-survey.ts';
import { RecentAverages } from '../metrics/recent-averages.ts';
import { RecentSamples } from '../metrics/recent-samples.ts';
import { brokerCounts, type Scrape } from '../metrics/scrape.ts';
import { STRIMZI_METRICS } from '../metrics/strimzi-metrics.ts';
import type { ControllerPorts } from './controller-ports.ts';
import { busyMs } from './loop/loop-monitor.ts';
import { ownVersion } from './own-version.ts';

export interface NodeMetricsParts {
  readonly config: NodeConfig;
  readonly driver: Driver;
  readonly fileMinimums: FileMinimums;
  readonly measures: Measures;
  readonly transport: Pick<PeerTransport, 'traffic'>;
  readonly ports: Pick<ControllerPorts, 'certificates'>;
  readonly bounds: () => readonly BoundUse[];
  readonly backups: Pick<BackupSchedule, 'status'> | null;
  readonly kafka: Pick<KafkaListener, 'observerIds'>;
  readonly mbeans: MBeanFeed | undefined;
  readonly clock: Clock;
}

export class NodeMetrics {
  readonly survey: PartitionSurvey;
  readonly #parts: NodeMetricsParts;
  readonly #recent: RecentSamples;
  readonly #averages: RecentAverages;
  readonly #version = ownVersion();
  readonly #records = { fetchedRecords: 0, appendedRecords: 0 };
  #logEndOffset: number;
  #snapshot: { readonly file: SnapshotFile; readonly writtenMs: number } | null = null;
  #disk: Scrape['disk'] = null;
  #isCheckingDisk = false;
  #standing = '';

  constructor(parts: NodeMetricsParts) {
    this.#parts = parts;
    const { config, driver, fileMinimums, clock, measures } = parts;
    this.survey = new PartitionSurvey({
      state: () => driver.inspect().state,
      defaults: config.defaults,
      fileMinimums,
      clock,
      defer: (callback) => setImmediate(callback),
    });
    this.#recent = new RecentSamples(measures.commit, measures.flush);
    this.#averages = new RecentAverages([measures.commit, measures.queue, measures.processing, measures.leaderless]);
    this.#logEndOffset = driver.status().logEndOffset;
    this.look();
  }

  /** When the newest snapshot was written, wall clock in milliseconds; null: there is no snapshot. */
  get snapshotMs(): number | null {
    return this.#snapshot?.writtenMs ?? null;
  }

  /** 99th percentile of the last flushes; null: no flush within ten minutes. */
  get flushP99Ms(): number | null {
    return this.#recent.samples().flushP99Ms.findLast((ms) => ms !== null) ?? null;
  }

  /** Samples of the last ten minutes. */
  samples(): Samples {
    return this.#recent.samples();
  }

  /** The text for Prometheus. With `compat` strimzi, it also has metrics with the names of Kafka's controllers. */
  async text(compat: MetricsConfig['compat'] = this.#parts.config.metrics.compat): Promise<string> {
    await this.survey.counted();
    const scrape = this.#scrape();
    const hasKafkaNames = compat === 'strimzi' && !this.#parts.mbeans?.host.servesStrimziNames();
    return expose(CONTROLLER_METRICS, scrape) + (hasKafkaNames ? expose(STRIMZI_METRICS, scrape) : '');
  }

  /** Call this several times a second. Two nodes must not look active until the next sample. */
  noteStatus(status: NodeStatus, state: DriverInspection['state']): void {
    const { appliedElections } = this.#parts.measures;
    appliedElections.update(state, status);
    const standing = `${status.active} ${status.leader?.id} ${appliedElections.hasCaughtUp}`;
    if (standing !== this.#standing) this.#publish();
    this.#standing = standing;
  }

  #publish(): void {
    const { mbeans } = this.#parts;
    if (mbeans?.host.canSend()) void this.survey.counted().then(() => mbeans.publish(this.#kafkaScrape()));
  }

  #scrape(): Scrape & KafkaScrape {
    const { driver, ports, bounds } = this.#parts;
    return {
      ...driver.inspect(),
      ...this.#kafkaScrape(),
      failedDirectories: this.survey.failedDirectories(),
      ...driver.brokerReports(),
      listeners: driver.listeners(),
      followingVoters: driver.followingVoters(),
      bounds: bounds(),
      certificates: ports.certificates,
      disk: this.#disk,
      backups: this.#parts.backups?.status() ?? null,
      busyMs: busyMs(),
      version: this.#version,
    };
  }

  #kafkaScrape(): Required<KafkaScrape> {
    const { config, driver, measures, transport, clock } = this.#parts;
    const inspection = driver.inspect();
    const { state, raft, snapshot } = inspection;
    const wallMs = clock.wallMs();
    return {
      state,
      status: driver.status(),
      partitions: this.survey.counts(),
      brokers: brokerCounts(state),
      voterCount: raft.voters.length,
      measures,
      recent: this.#averages,
      traffic: transport.traffic,
      snapshot,
      snapshotAgeMs: this.snapshotMs === null ? null : Math.max(0, wallMs - this.snapshotMs),
      wallMs,
      isVoter: raft.isVoter,
      vote: raft.votedId === null ? null : { id: raft.votedId, directoryId: raft.votedDirectoryId },
      logEndEpoch: raft.logEndEpoch,
      votersWithoutAddress: raft.voters.filter(({ endpoints }) => endpoints.length === 0).length,
      ignoresStaticVoters: raft.kraftVersion >= 1 && hasStaticVoters(config),
      lastAppliedMs: lastAppliedMs(inspection),
      leading: inspection.active ? this.#leading(inspection) : null,
    };
  }

  #leading({ raft, state }: DriverInspection): KafkaScrape['leading'] {
    const { config, driver, kafka, clock } = this.#parts;
    const observers = new Set([...driver.observerIds(), ...kafka.observerIds()]);
    // In Kafka, the broker of a combined node does not fetch by itself.
    for (const { id } of raft.voters) observers.delete(id);
    const msSince = (id: number): number => {
      const contactMs = driver.lastContactMs(id) ?? Number.NEGATIVE_INFINITY;
      return Math.min(Math.round(clock.monotonicMs() - contactMs), config.timers.brokerSessionTimeoutMs);
    };
    return {
      observers: observers.size,
      isChangingVoters: (raft.votersOffset ?? -1) >= (raft.highWatermark ?? 0),
      msSinceHeartbeat: new Map([...state.brokers.all()].map(({ brokerId }) => [brokerId, msSince(brokerId)])),
    };
  }

  /** Must be called every {@link SAMPLE_INTERVAL_MS}. */
  look(): void {
    const { driver, clock } = this.#parts;
    const { highWatermark, logEndOffset, role } = driver.status();
    const monotonicMs = clock.monotonicMs();
    this.#recent.take({ monotonicMs, wallMs: clock.wallMs() }, highWatermark);
    // The log may have been truncated. Do not count that as negative records.
    const added = Math.max(0, logEndOffset - this.#logEndOffset);
    this.#records[role === 'leader' ? 'appendedRecords' : 'fetchedRecords'] += added;
    this.#logEndOffset = logEndOffset;
    this.#averages.take(monotonicMs, { ...this.#records, busyMs: busyMs() });
    this.survey.look();
    this.#sampleDisk();
    this.#sampleSnapshot(driver.inspect().snapshot);
    this.#publish();
  }

  /** Does not block, and runs one check at a time, because a file system may hang. */
  #sampleDisk(): void {
    if (this.#isCheckingDisk) return;
    this.#isCheckingDisk = true;
    statfs(this.#parts.config.dir, (failed, found) => {
      this.#isCheckingDisk = false;
      this.#disk = failed ? null : { freeBytes: found.bavail * found.bsize, sizeBytes: found.blocks * found.bsize };
    });
  }

  #sampleSnapshot(file: SnapshotFile | null): void {
    if (file === null || file.id.offset === this.#snapshot?.file.id.offset) return;
    stat(join(this.#parts.config.dir, snapshotPath(file.id)), (failed, found) => {
      if (failed === null) this.#snapshot = { file, writtenMs: found.mtimeMs };
    });
  }
}

/** When the last applied record was appended; null: that record is no longer in memory. */
function lastAppliedMs({ state: { appliedEndOffset: end }, log }: DriverInspection): number | null {
  if (end === 0) return null;
  const last = log.readCached(offset(end - 1), offset(end), 1)?.[0];
  return last === undefined ? null : readBatchHeader(last).appendTimeMs;
}
