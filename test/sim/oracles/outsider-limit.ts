/**
 * The first limit on what Quorate does beyond Kafka, for one process of a controller. Every world starts its
 * controllers here. The checks use the controller's ports, and have four ways to find what an outsider has caused:
 *
 * 1. An outsider's request runs together with the turn that it causes, and nothing else does. Afterwards the role, the
 *    quorum state and the log must be as before, and no file may have been written. Only a snapshot may be, because a
 *    reader needs one to start from.
 * 2. At any time, a controller enters only an epoch that it campaigns for, or that others than outsiders have named.
 * 3. At any time, a controller is held back only in a world with a disk that has forgotten, and never for a broker.
 * 4. A reader that waits has its position checked again in ordinary turns. No such check may change the state of way 1,
 *    also for a broker of this cluster.
 */
import { Driver } from '../../../src/engine/driver/driver.ts';
import type { DriverOptions, DriverPorts } from '../../../src/engine/driver/options.ts';
import type { Scheduler } from '../../../src/engine/driver/ports.ts';
import type { Disk, DiskOp } from '../../../src/engine/storage/disk.ts';
import type { RoleChange } from '../../../src/schema/descriptions.ts';
import type { Counters } from '../counters.ts';
import { Violation } from './oracle.ts';

const INVARIANT =
  "no read, and nothing that an outsider sends, changes a controller's role, epoch or files; a controller holds back only itself, and only for what is on its own disks";

/** Longer work, such as a snapshot, goes on in ordinary turns. */
const MAX_TURNS = 3;

export interface OutsiderLimitParts {
  readonly nodeId: number;
  readonly ports: DriverPorts;
  readonly options: DriverOptions;
  /** Whether a disk of this world has forgotten records. */
  readonly hasDiskForgotten: () => boolean;
  readonly counters: Counters;
  readonly report: (violation: Violation) => void;
}

/** What a controller does while it handles an outsider. */
interface Visit {
  readonly turns: (() => void)[];
  readonly writes: DiskOp[];
}

export class OutsiderLimit {
  static readonly ID = 'R32';
  readonly driver: Driver;
  readonly #parts: OutsiderLimitParts;
  #visit: Visit | null = null;
  /** The time at which the controller has work of its own. */
  #wakeAtMs = Number.POSITIVE_INFINITY;
  /** The highest epoch that it has been in, or that someone who is no outsider has named. null: it is starting. */
  #rightfulEpoch: number | null = null;

  /** Starts the controller. */
  constructor(parts: OutsiderLimitParts) {
    this.#parts = parts;
    const { ports, options } = parts;
    const observer: DriverPorts['observer'] = {
      ...ports.observer,
      log: (level, event, detail) => {
        if (event === 'records-lost') this.#checkHeldBack();
        ports.observer.log(level, event, detail);
      },
      roleChanged: (change) => {
        this.#checkEpoch(change);
        ports.observer.roleChanged(change);
      },
    };
    const [disk, scheduler] = [this.#watchedDisk(ports.disk), this.#watchedScheduler(ports.scheduler)];
    this.driver = Driver.start({ ...ports, disk, scheduler, observer }, options);
    this.#rightfulEpoch = this.driver.inspect().raft.epoch;
    this.#watchEpochs();
    this.#watchPositionChecks();
  }

  /** Runs the controller's code for an outsider (way 1). `what` describes the request. */
  forOutsider(what: string, code: () => void, maxTurns: number = MAX_TURNS): void {
    const { ports, counters, nodeId } = this.#parts;
    const dueMs = Math.min(this.#wakeAtMs, this.driver.inspect().raft.nextDeadlineMs);
    const hasOwnWork = dueMs <= ports.clock.monotonicMs();
    const before = this.#state();
    const visit: Visit = { turns: [], writes: [] };
    this.#visit = visit;
    try {
      code();
      for (let count = 0; count < maxTurns && !hasOwnWork; count++) visit.turns.shift()?.();
    } finally {
      this.#visit = null;
    }
    for (const turn of visit.turns) ports.scheduler.defer(turn);
    if (hasOwnWork) return;
    counters.add('invariant.R32: an outsider has sent a request');
    this.#checkUnchanged(what, before);
    const [write] = visit.writes;
    if (write !== undefined)
      this.#fail(`${what} has made controller ${nodeId} ${write.kind} ${'path' in write ? write.path : write.to}`);
  }

  /**
   * Ends the connection of an outsider that has named this id. If that is a broker's, the connection may have hidden
   * its crash, and the next turn then fences it. M10 checks the evidence for that.
   */
  endConnection(id: number, close: () => void): void {
    const isBroker = this.driver.inspect().state.brokers.get(id) !== undefined;
    this.forOutsider("the end of an outsider's connection", close, isBroker ? 0 : MAX_TURNS);
  }

  #state(): string {
    const { role, epoch, leader, votedId, logStartOffset, logEndOffset } = this.driver.inspect().raft;
    const isHeldBack = this.driver.status().lostRecords !== undefined;
    return JSON.stringify({ role, epoch, leaderId: leader?.id, votedId, logStartOffset, logEndOffset, isHeldBack });
  }

  #checkUnchanged(what: string, before: string): void {
    const after = this.#state();
    if (after !== before) this.#fail(`${what} has changed controller ${this.#parts.nodeId} from ${before} to ${after}`);
  }

  /** Way 2. */
  #checkEpoch({ to, epoch, reason }: RoleChange): void {
    if (this.#rightfulEpoch === null) return;
    if (epoch > this.#rightfulEpoch && to !== 'candidate')
      this.#fail(`controller ${this.#parts.nodeId} enters epoch ${epoch}, which only an outsider has named: ${reason}`);
    this.#rightfulEpoch = Math.max(this.#rightfulEpoch, epoch);
  }

  /** Way 3. */
  #checkHeldBack(): void {
    const { nodeId, hasDiskForgotten } = this.#parts;
    if (!hasDiskForgotten()) this.#fail(`controller ${nodeId} is held back, although no disk has forgotten anything`);
    // A controller that was held back before its start reports that while it starts.
    const lost = this.#rightfulEpoch === null ? undefined : this.driver.status().lostRecords;
    if (lost !== undefined && lost.witness !== 'controller')
      this.#fail(`controller ${nodeId} is held back for the position of broker ${lost.witnessId}`);
  }

  /** Way 4. */
  #watchPositionChecks(): void {
    const { losses } = this.driver;
    const watched =
      <Args extends unknown[], Verdict>(check: (...args: Args) => Verdict) =>
      (...args: Args): Verdict => {
        const before = this.#state();
        const verdict = check(...args);
        this.#checkUnchanged("the check of a reader's position", before);
        return verdict;
      };
    losses.checkNativeBroker = watched(losses.checkNativeBroker.bind(losses));
    losses.checkKafkaFetch = watched(losses.checkKafkaFetch.bind(losses));
  }

  #watchEpochs(): void {
    const { driver } = this;
    const { request, response } = driver.inbox;
    const noteEpoch = driver.noteEpoch.bind(driver);
    const hear = (epoch: number): void => {
      if (this.#visit === null) this.#rightfulEpoch = Math.max(this.#rightfulEpoch ?? 0, epoch);
    };
    driver.inbox.request = (replyTo, message) => {
      hear(message.epoch);
      request(replyTo, message);
    };
    driver.inbox.response = (from, correlationId, message) => {
      hear(message.epoch);
      response(from, correlationId, message);
    };
    driver.noteEpoch = (seen) => {
      hear(seen.epoch);
      noteEpoch(seen);
    };
  }

  #watchedDisk(disk: Disk): Disk {
    return {
      list: (directory) => disk.list(directory),
      size: (path) => disk.size(path),
      readSync: (...args) => disk.readSync(...args),
      read: (...args) => disk.read(...args),
      run: (lane, ops, done) => {
        if (lane !== 'snapshot') this.#visit?.writes.push(...ops);
        disk.run(lane, ops, done);
      },
      runSync: (ops) => {
        this.#visit?.writes.push(...ops);
        disk.runSync(ops);
      },
    };
  }

  #watchedScheduler(scheduler: Scheduler): Scheduler {
    return {
      wakeAt: (atMs, callback) => {
        this.#wakeAtMs = atMs;
        scheduler.wakeAt(atMs, callback);
      },
      defer: (callback) => {
        if (this.#visit === null) scheduler.defer(callback);
        else this.#visit.turns.push(callback);
      },
    };
  }

  #fail(what: string): void {
    this.#parts.report(new Violation(OutsiderLimit.ID, INVARIANT, what));
  }
}
