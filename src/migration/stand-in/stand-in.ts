/**
 * The life of a stand-in, from the opening of Kafka's files to their conversion. Connections, disks and time are ports,
 * so the simulator runs this code. `start-stand-in.ts` gives it those of a process.
 *
 * Invariants:
 * 1. It leaves Kafka's quorum only if nothing keeps it from taking over.
 * 2. It offers the conversion only when no follower writes to Kafka's files, and none will again.
 */
import { must } from '../../base/assert.ts';
import type { Clock } from '../../base/clock.ts';
import type { Log } from '../../base/log.ts';
import type { Random } from '../../base/random.ts';
import type { Uuid } from '../../base/uuid.ts';
import type { Sections } from '../../config/config.ts';
import type { Scheduler } from '../../engine/driver/ports.ts';
import type { Disk } from '../../engine/storage/disk.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import type { Turns } from '../../server/kafka/turns.ts';
import type { NodeLayout } from '../adoption/node-layout.ts';
import { rollingHandBackEpoch } from '../adoption/stand-in-files.ts';
import { followerLimits } from '../follower/follower-limits.ts';
import { KafkaFollower } from '../follower/kafka-follower.ts';
import type { ReplayedLog } from '../follower/kafka-replayer.ts';
import type { FollowerObserver } from '../follower/ports.ts';
import type { KafkaLink } from '../kafka-link.ts';
import { type Obstacle, standInObstacles } from '../verdict.ts';
import { knownVoters } from './configured-voters.ts';
import { StandInLog } from './stand-in-log.ts';
import { convertStandIn, openStandInFiles, type StandInFiles, type StandInNode } from './stand-in-steps.ts';

const CHECK_INTERVAL_MS = 200;
const SEAL_REASON = "it hears no leader of Kafka, and a majority of the voters are stand-ins or Quorate's controllers";

export interface StandInConfig extends StandInNode {
  readonly timers: Pick<Sections['timers'], 'fetchTimeoutMs' | 'kafkaResponseTimeoutMs'>;
  /** Smaller fetches and segments than usual, so that a short log has many of them. */
  readonly sizes?: { readonly fetchBytes: number; readonly segmentBytes: number };
}

export interface StandInPorts extends FollowerObserver {
  readonly layout: NodeLayout;
  readonly link: KafkaLink;
  /** For the follower alone. */
  readonly scheduler: Scheduler;
  readonly turns: Turns;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  /** The disk on which the follower writes the files of this folder. */
  openDisk(dir: string): Disk;
  /** Throws if Kafka runs on this node. */
  checkStopped(): void;
  /** Whether the node hears Kafka's leader, and has caught up with it. */
  isReady(): boolean;
  /** Called again and again while the node is ready. */
  onReady(): void;
  /** The node has left Kafka's quorum for good. */
  sealed(takeOver: TakeOver): void;
}

/** The node must convert its log, and then start Quorate's controller. */
export interface TakeOver {
  /** A clause. */
  readonly reason: string;
  /** It may be called again if the disk was full. */
  convert(): void;
}

/** Opens Kafka's files. A node without a quorum of Kafka to follow takes over at once. Throws if it must not start. */
export function openStandIn(config: StandInConfig, ports: StandInPorts): StandIn | TakeOver {
  const files = openStandInFiles(config, ports.layout, () => ports.checkStopped());
  const reason = files.takesOverBecause;
  return reason === null ? new StandIn(config, ports, files) : takeOverOf(config, ports, reason, null);
}

/** `committed`: what has been applied of the log. */
function takeOverOf(
  config: StandInConfig,
  { layout, random, clock }: StandInPorts,
  reason: string,
  committed: ReplayedLog | null,
): TakeOver {
  return { reason, convert: () => convertStandIn(config, layout, { random, wallMs: clock.wallMs(), committed }) };
}

export class StandIn {
  readonly identity: { readonly clusterId: string; readonly directoryId: Uuid };
  readonly follower: KafkaFollower;
  readonly #ports: StandInPorts;
  /** null: no rolling hand-back has made this node a stand-in. */
  readonly firstKafkaEpoch: number | null;
  /**
   * The whole log as it was at the start; null: the follower has applied as much, or has caught up. Without a leader, a
   * follower that has just started knows only its snapshot to be committed. The users and ACLs with which the other
   * voters ask for its vote may be newer, so the whole log decides until then.
   */
  #atStart: ReplayedLog | null;
  #cancelCheck: () => void = () => {};

  constructor(config: StandInConfig, ports: StandInPorts, { dir, directoryId, log }: StandInFiles) {
    const { link, scheduler, clock } = ports;
    const { nodeId, bootstrapServers, timers, sizes } = config;
    this.identity = { clusterId: log.clusterId, directoryId };
    this.#ports = ports;
    this.#atStart = log;
    this.firstKafkaEpoch = rollingHandBackEpoch(ports.layout);
    this.follower = KafkaFollower.standIn({
      ...{ ...this.identity, nodeId, bootstrapServers, link, scheduler, clock },
      disk: ports.openDisk(dir),
      voters: knownVoters(config, null),
      listenerName: config.kafkaListenerName,
      limits: { ...followerLimits(timers), ...(sizes && { fetchBytes: sizes.fetchBytes }) },
      ...(sizes && { segmentBytes: sizes.segmentBytes }),
      observer: ports,
      maySeal: () => this.#obstacles().length === 0,
      sealed: () => {
        this.#cancelCheck();
        ports.sealed(takeOverOf(config, ports, SEAL_REASON, this.follower.committed()));
      },
    });
  }

  /** The metadata whose users and ACLs decide who may connect. */
  get state(): ReadonlyState {
    return must(this.#decidingLog(), 'a stand-in has applied its snapshot').state;
  }

  /** The first epoch of Kafka, while the node waits for a leader in a rolling hand-back; null: it does not. */
  get awaitedEpoch(): number | null {
    const first = this.firstKafkaEpoch;
    return first !== null && this.follower.status().end.epoch < first ? first : null;
  }

  /**
   * Begins to follow Kafka's leader. Open the node's ports first, so that a process whose port is in use sends nothing.
   */
  start(): void {
    const { log, turns } = this.#ports;
    this.#checkLater(new StandInLog(this.follower, log, turns.nowMs()));
    this.follower.start();
    if (this.awaitedEpoch !== null) this.follower.awaitKafka();
  }

  /** `done`: the disk is idle. No port is called from now on. */
  stop(done: () => void): void {
    this.#cancelCheck();
    this.follower.stop(done);
  }

  #checkLater(story: StandInLog): void {
    this.#cancelCheck = this.#ports.turns.after(CHECK_INTERVAL_MS, () => {
      this.#checkLater(story);
      this.#reportProgress(story);
    });
  }

  #reportProgress(story: StandInLog): void {
    const ports = this.#ports;
    const isReady = ports.isReady();
    const applied = this.follower.committed()?.end.offset ?? 0;
    if (isReady || applied > (this.#atStart?.end.offset ?? 0)) this.#atStart = null;
    story.logChanges(isReady, this.#obstacles(), ports.turns.nowMs());
    if (isReady) ports.onReady();
  }

  #decidingLog(): ReplayedLog | null {
    return this.#atStart ?? this.follower.committed();
  }

  #obstacles(): Obstacle[] {
    return standInObstacles(this.follower, this.#decidingLog());
  }
}
