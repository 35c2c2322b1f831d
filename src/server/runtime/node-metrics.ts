/**
 * The metrics of a running controller. Values that need no counting are read on request. Owns the partition counts and
 * the samples of the last minutes, which the console shows, too.
 */

import { stat, statfs } from 'node:fs';
import { join } from 'node:path';
import type { Clock } from '../../base/clock.ts';
import type { BoundUse } from '../../base/limiter.ts';
import type { MetricsConfig, NodeConfig } from '../../config/config.ts';
import type { FileMinimums } from '../../controller/configs/file-minimums.ts';
import type { Driver } from '../../engine/driver/driver.ts';
import { snapshotPath } from '../../engine/storage/layout.ts';
import type { SnapshotFile } from '../../engine/storage/snapshot-files.ts';
import type { PeerTransport } from '../../net/peer/peer-transport.ts';
import type { BackupSchedule } from '../backups/backup-schedule.ts';
import type { Samples } from '../console/api.ts';
import { CONTROLLER_METRICS } from '../metrics/controller-metrics.ts';
import { expose } from '../metrics/exposition.ts';
import type { Measures } from '../metrics/measures.ts';
import { PartitionSurvey } from '../metrics/partition-survey.ts';
import { RecentAverages } from '../metrics/recent-averages.ts';
import { RecentSamples } from '../metrics/recent-samples.ts';
import { brokerCounts, type Scrape } from '../metrics/scrape.ts';
import { STRIMZI_METRICS } from '../metrics/strimzi-metrics.ts';
import type { ControllerPorts } from './controller-ports.ts';
import { busyMs } from './loop-monitor.ts';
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
    this.#averages = new RecentAverages([measures.commit, measures.queue, measures.leaderless]);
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
    return expose(
      compat === 'strimzi' ? { ...CONTROLLER_METRICS, ...STRIMZI_METRICS } : CONTROLLER_METRICS,
      this.#scrape(),
    );
  }

  #scrape(): Scrape {
    const { driver, measures, transport, ports, bounds, clock } = this.#parts;
    const inspection = driver.inspect();
    const wallMs = clock.wallMs();
    return {
      ...inspection,
      status: driver.status(),
      partitions: this.survey.counts(),
      failedDirectories: this.survey.failedDirectories(),
      brokers: brokerCounts(inspection.state),
      voterCount: inspection.raft.voters.length,
      measures,
      recent: this.#averages,
      sickBrokers: driver.sickBrokers(),
      listeners: driver.listeners(),
      followingVoters: driver.followingVoters(),
      traffic: transport.traffic,
      bounds: bounds(),
      certificates: ports.certificates,
      disk: this.#disk,
      diskSpaces: driver.diskSpaces(),
      snapshotAgeMs: this.snapshotMs === null ? null : Math.max(0, wallMs - this.snapshotMs),
      backups: this.#parts.backups?.status() ?? null,
      wallMs,
      busyMs: busyMs(),
      version: this.#version,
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
