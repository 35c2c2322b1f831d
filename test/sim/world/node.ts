/**
 * A controller node. Its disk and clock last for the whole run. Its processes start, crash, restart and stop. They run
 * the production driver; everything around it is simulated.
 */

import { offset } from '../../../src/base/ids.ts';
import { type Random, SeededRandom } from '../../../src/base/random.ts';
import { randomUuid, type Uuid } from '../../../src/base/uuid.ts';
import type { Driver } from '../../../src/engine/driver/driver.ts';
import type { DriverOptions } from '../../../src/engine/driver/options.ts';
import type { ReplicaLogs } from '../../../src/engine/driver/ports.ts';
import type { DiskOp } from '../../../src/engine/storage/disk.ts';
import { LOG_DIRECTORY, QUORUM_STATE, snapshotIdOf } from '../../../src/engine/storage/layout.ts';
import type { Transport } from '../../../src/raft/transport.ts';
import { readBatchHeader } from '../../../src/schema/bytes/batch.ts';
import { writableState } from '../../engine/driver/writable-state.ts';
import type { Counters } from '../counters.ts';
import type { LeaderRemovals } from '../oracles/leader-removals.ts';
import type { LogMirror } from '../oracles/log-mirror.ts';
import type { NodeView } from '../oracles/oracle.ts';
import type { CrashTrigger } from '../scenario.ts';
import type { SimClock } from './clock.ts';
import { ProcessDied, SimDiskPort } from './disk.ts';
import type { SimNetwork } from './network.ts';
import type { OutsideReaders } from './outside-readers.ts';
import { SimProcess } from './process.ts';
import { luckyRandom } from './random-streams.ts';
import type { RpcLinks } from './rpc.ts';
import { SimScheduler } from './scheduler.ts';
import type { SimDisk } from './sim-disk.ts';
import type { CrashMode } from './sim-file.ts';
import type { Timeline } from './timeline.ts';

export interface NodeParts {
  readonly id: number;
  readonly timeline: Timeline;
  readonly disk: SimDisk;
  readonly mirror: LogMirror;
  readonly clock: SimClock;
  readonly network: SimNetwork;
  readonly rpc: RpcLinks;
  readonly counters: Counters;
  readonly removals: LeaderRemovals;
  readonly outsiders: OutsideReaders;
  readonly seed: number;
  /** Options for the next start. */
  readonly options: () => Omit<DriverOptions, 'incarnationId'>;
  readonly turnMs: number;
  /** The numbers of the starts that use the former release. */
  readonly formerStarts: readonly { readonly first: number; readonly last: number }[];
  /** null: its random numbers are fair. */
  readonly isLucky: boolean | null;
  readonly host: NodeHost;
  /** Left out: the controller cannot ask brokers about their logs. */
  readonly replicaLogs?: (process: SimProcess) => ReplicaLogs;
}

/** Gets notified of a node's starts and stops. */
export interface NodeHost {
  /** false: it stays down for good. */
  mayStart(node: SimNode): boolean;
  started(node: SimNode): void;
  died(node: SimNode): void;
  /** The node has stopped itself, and says why. */
  fatal(node: SimNode, error: Error): void;
  /** The node's code threw an error, or the node did not start. */
  failed(node: SimNode, error: unknown): void;
  stopped(node: SimNode): void;
  powerLost(node: SimNode, mode: CrashMode): void;
  /** Whether a fault explains that this node reports a disk that forgets. Left out: this world has no such faults. */
  mayForget?(node: SimNode, event: string): boolean;
  log(node: SimNode, level: string, event: string, detail: Readonly<Record<string, unknown>>): void;
}

const SEGMENT_ENDING = '.log';
/** The events by which a controller reports a disk that forgets. */
export const LOSS_EVENTS: ReadonlySet<string> = new Set(['records-lost', 'controller-log-shrank', 'files-gone']);

/** Longer than any scenario. */
const FOREVER_MS = 1e9;

interface ArmedCrash {
  readonly trigger: CrashTrigger['kind'];
  left: number;
  /** The steps that the trigger counts have begun. */
  hasBegun: boolean;
  readonly strike: () => void;
}

export class SimNode {
  readonly id: number;
  readonly #parts: NodeParts;
  #process: SimProcess | null = null;
  #driver: Driver | null = null;
  #incarnation = 0;
  #armed: ArmedCrash | null = null;
  #stopping = false;
  #frozen = false;
  #turnMs: number;

  constructor(parts: NodeParts) {
    this.id = parts.id;
    this.#parts = parts;
    this.#turnMs = parts.turnMs;
  }

  get process(): SimProcess | null {
    return this.#process;
  }

  get driver(): Driver | null {
    return this.#driver;
  }

  get disk(): SimDisk {
    return this.#parts.disk;
  }

  get clock(): SimClock {
    return this.#parts.clock;
  }

  get isUp(): boolean {
    return this.#process !== null;
  }

  get isPaused(): boolean {
    return this.#process?.paused === true;
  }

  /** It is shutting down, and still running. */
  get isStopping(): boolean {
    return this.#stopping;
  }

  /** Keeps the node in its present state: paused if it is running, else down. */
  freeze(): void {
    this.#frozen = true;
    this.#process?.pauseFor(FOREVER_MS);
  }

  /** Uses its own random numbers, so that others do not depend on it. */
  #incarnationId(): Uuid {
    return randomUuid(new SeededRandom(this.#parts.seed, `incarnation ${this.id}/${this.#incarnation}`));
  }

  start(): void {
    if (this.#process !== null || this.#frozen) return;
    if (!this.#parts.host.mayStart(this)) {
      this.#frozen = true;
      return;
    }
    this.#stopping = false;
    const { timeline, clock, network, host, disk, seed, isLucky, counters } = this.#parts;
    const start = ++this.#incarnation;
    const isFormer = this.#parts.formerStarts.some(({ first, last }) => first <= start && start <= last);
    const process = new SimProcess(timeline, this.id, start, (error) => host.failed(this, error), isFormer);
    this.#process = process;
    if (isFormer) counters.add('process.former');
    if (disk.cacheIsAhead) counters.add('process.afterFailedFlush');
    const fair = new SeededRandom(seed, `node ${this.id}/${this.#incarnation}`);
    const random: Random = isLucky === null ? fair : luckyRandom(fair, isLucky);
    const options = this.#parts.options();
    let noteActive = (): void => {};
    try {
      const driver = this.#parts.outsiders.startDriver(process, {
        ports: {
          disk: new SimDiskPort(timeline, process, disk),
          transport: this.#countSends(network.open(process)),
          scheduler: new SimScheduler(timeline, process, clock, random, () => this.#turnMs),
          clock,
          random,
          replicaLogs: this.#parts.replicaLogs?.(process),
          observer: {
            log: (level, event, detail) => {
              if (event === 'active-controller') noteActive();
              if (LOSS_EVENTS.has(event) && host.mayForget?.(this, event) !== true)
                host.failed(this, new Error(`false alarm: ${event} ${JSON.stringify(detail)}`));
              host.log(this, level, event, detail);
            },
            roleChanged: () => {},
            fatal: (error) => process.alive && host.fatal(this, error),
            shutdownComplete: () => process.alive && host.stopped(this),
          },
        },
        options: { ...options, incarnationId: this.#incarnationId() },
        hasDiskForgotten: () => host.mayForget?.(this, 'records-lost') === true,
      });
      if (!process.alive) return;
      this.#driver = driver;
      noteActive = this.#parts.removals.watch(driver, options.timers.brokerSessionTimeoutMs);
      network.listen(process, driver.inbox);
      host.started(this);
    } catch (error) {
      if (!(error instanceof ProcessDied)) host.failed(this, error);
    }
  }

  /** Ends the process at once. `power` says what happens to unflushed data; null: the machine keeps running. */
  kill(power: CrashMode | null, silently: boolean): void {
    const process = this.#process;
    if (process !== null) {
      process.die();
      this.#parts.network.died(process, silently);
      this.#parts.rpc.died(process, silently);
    }
    const loss = this.#parts.disk.wantsReboot ? (power ?? 'lost') : power;
    if (loss === null) this.#parts.disk.processEnded();
    else {
      this.#parts.disk.losePower(loss);
      this.#parts.host.powerLost(this, loss);
    }
    this.#process = null;
    this.#driver = null;
    this.#armed = null;
    this.#stopping = false;
    if (process !== null) this.#parts.host.died(this);
  }

  /** Schedules a crash at a disk operation, or between two sends. */
  arm(trigger: Exclude<CrashTrigger, { kind: 'now' }>, strike: () => void): void {
    this.#armed = { trigger: trigger.kind, left: trigger.count, hasBegun: false, strike };
  }

  disarm(): void {
    this.#armed = null;
  }

  /** Starts, and crashes after this number of disk operations, including those of the recovery. */
  startAndCrash(diskOps: number, strike: () => void): void {
    if (this.isUp || this.#frozen) return;
    this.arm({ kind: 'diskOps', count: diskOps }, strike);
    this.start();
  }

  /** From now on, turns take up to `turnMs`; null: as in the settings. */
  slowTurns(turnMs: number | null): void {
    this.#turnMs = turnMs ?? this.#parts.turnMs;
  }

  /** Must be called before each operation of the disk. */
  noteDiskOp(op: DiskOp): void {
    this.#count('diskOps');
    this.#countStep(op);
    if (!('path' in op) || !op.path.endsWith(SEGMENT_ENDING)) return;
    if (op.kind === 'remove') this.#count('removals');
    else if (op.kind === 'truncate') this.#count('cuts');
    else if (op.kind === 'write' && op.chunks.length > 1) this.#count('groups');
  }

  /** Counts all disk operations from the first one of an election, or of installing a snapshot. */
  #countStep(op: DiskOp): void {
    const armed = this.#armed;
    if (armed?.trigger === 'electionSteps') armed.hasBegun ||= 'path' in op && op.path.startsWith(QUORUM_STATE);
    if (armed?.trigger === 'installSteps' && op.kind === 'rename') {
      const id = snapshotIdOf(op.to.slice(LOG_DIRECTORY.length + 1));
      const raft = this.view()?.raft;
      // A node's own snapshots contain only what it knows to be committed.
      armed.hasBegun ||= id !== null && raft?.role === 'follower' && id.offset > (raft.highWatermark ?? 0);
    }
    if (armed?.hasBegun === true) this.#count(armed.trigger);
  }

  shutdown(): void {
    const { driver, process } = this;
    if (driver === null) return;
    this.#stopping = true;
    process?.run(() => driver.shutdown());
  }

  /** The node as oracles see it; null: it is down. */
  view(): NodeView | null {
    const { driver, process } = this;
    if (driver === null || process === null) return null;
    const { mirror, clock } = this.#parts;
    return driverView(process, driver, mirror, clock.monotonicMs());
  }

  #countSends(transport: Transport): Transport {
    return {
      request: (...args) => {
        this.#count('sends');
        transport.request(...args);
      },
      respond: (...args) => {
        this.#count('sends');
        transport.respond(...args);
      },
    };
  }

  /**
   * At the right moment, disconnects the process at once: the rest of its present step has no effect. The crash itself
   * is a separate event.
   */
  #count(what: CrashTrigger['kind']): void {
    const armed = this.#armed;
    if (armed === null || armed.trigger !== what || --armed.left > 0) return;
    this.#armed = null;
    this.#parts.counters.add(`crash.at.${what}`);
    this.#process?.die();
    this.#parts.timeline.after(0, 'crash', this.id, armed.strike);
  }
}

/**
 * A running controller as oracles see it: the present state of its driver, and the mirror of the disk's log for data
 * that is no longer in memory.
 */
export function driverView(process: SimProcess, driver: Driver, mirror: LogMirror, nowMs: number): NodeView {
  const { raft, state, stableOffset, active, log } = driver.inspect();
  return {
    id: process.nodeId,
    incarnation: process.incarnation,
    pausedUntilMs: process.pausedUntilMs,
    raft,
    state: writableState({ state }),
    stableOffset,
    active,
    isDue: raft.nextDeadlineMs <= nowMs,
    directoryId: () => driver.status().directoryId,
    load: () => driver.load(),
    epochAt(at) {
      if (at >= log.endOffset) return null;
      if (at < log.startOffset) return mirror.epochInSnapshot(at);
      const cached = log.readCached(offset(at), log.endOffset, 1)?.[0];
      // Records that are no longer in memory are on disk, and in the mirror of the disk's log.
      return cached === undefined ? mirror.epochAt(at) : readBatchHeader(cached).epoch;
    },
  };
}
