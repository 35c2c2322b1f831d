/**
 * Carries out a node's part in taking a sick broker out, and adds the results to its reports.
 *
 * Invariants:
 * 1. Replies repeat an order until its result has arrived. It is carried out once.
 * 2. A result is reported only while the last reply asks for it.
 * 3. An order with `afterOffset` gets no ends. Only release 0.6 gives it, and would rely on a wait for that offset.
 * 4. The saving of tails is confirmed only if the node has them all.
 * 5. Connections to another broker are ended only on an order. That a probe gets through does not prove that the broker
 *    could open new ones: the other may be at its limit of connections, or a password may have changed.
 */

import { CUT_OFF_LOCK_OUT_MS } from '../../base/brokers/watch-times.ts';
import type {
  BrokerSighting,
  ReadEndsOrder,
  ReportNodeCommand,
  ReportNodeReply,
  WatchedBroker,
} from '../../schema/commands/node-reports.ts';
import type { ComparedLog, ComparedLogEnd, LogTail } from '../../schema/commands/reports/log-comparison.ts';
import { CutOff, type CutOffCause } from './cut-off.ts';
import { LockOut, type LockOutMeans } from './lock-out.ts';
import { areDisksHung } from './own-stall.ts';

const DISCONNECT_INTERVAL_MS = 300;

export interface RemovalMeans extends LockOutMeans {
  readonly canLockOut: boolean;
  readEnds(logs: readonly ComparedLog[], done: (ends: readonly ComparedLogEnd[]) => void): void;
  saveTails(tails: readonly LogTail[], done: (areAllSaved: boolean) => void): void;
  disconnectFrom(brokers: readonly WatchedBroker[]): void;
  noteCutOff(cause: CutOffCause): void;
}

interface Job<Result> {
  readonly orderId: number;
  result?: Result;
}

export class RemovalOrders {
  readonly lockOut: LockOut;
  readonly cutOff: CutOff;
  readonly #means: RemovalMeans;
  #reading: Job<readonly ComparedLogEnd[]> | null = null;
  #saving: Job<boolean> | null = null;
  #disconnectDueMs = 0;
  #mayAct = false;

  constructor(means: RemovalMeans) {
    this.#means = means;
    this.lockOut = new LockOut(means);
    this.cutOff = new CutOff({
      sendClientsAway: (cause) => this.#sendClientsAway(cause),
      letClientsIn: () => this.lockOut.end(),
      nowMs: () => means.nowMs(),
    });
  }

  /** Whether the settings of the last active controller let the node end connections without an order. */
  get mayAct(): boolean {
    return this.#mayAct;
  }

  /** Adds the results to what the probes have seen. */
  complete(report: ReportNodeCommand): ReportNodeCommand {
    const { id, silentMs } = this.lockOut;
    const [reading, saving] = [this.#reading, this.#saving];
    const corrected = (one: BrokerSighting): BrokerSighting =>
      one.brokerId === report.nodeId && one.waitingMs > silentMs ? { ...one, waitingMs: silentMs, slowForMs: 0 } : one;
    return {
      ...report,
      // The node's own reads of the logs would make a hung disk seem busy.
      disks: this.lockOut.isRunning ? report.disks.map((disk) => ({ ...disk, isBusy: undefined })) : report.disks,
      brokers: report.brokers.map(corrected),
      clientPorts: report.clientPorts?.map(corrected),
      canLockOut: this.#means.canLockOut,
      lockOutId: id ?? undefined,
      unfencedAtOffset: this.cutOff.unfencedAtOffset,
      logEnds: reading?.result && { orderId: reading.orderId, ends: reading.result },
      savedOrderId: saving?.result === true ? saving.orderId : undefined, // invariant 4
    };
  }

  follow(reply: ReportNodeReply, report: ReportNodeCommand): void {
    const means = this.#means;
    const { readEnds, saveTails, disconnectFrom } = reply;
    this.#mayAct = reply.cutOffAfterMs !== undefined;
    this.cutOff.noteReply(reply);
    this.lockOut.noteReply(reply, report.lockOutId);
    this.step(report);
    this.#reading = this.#keepOrStart(this.#reading, readEnds, (order, done) => this.#read(order, done));
    this.#saving = this.#keepOrStart(this.#saving, saveTails, ({ tails }, done) => means.saveTails(tails, done));
    if (disconnectFrom === undefined || means.nowMs() < this.#disconnectDueMs) return;
    this.#disconnectDueMs = means.nowMs() + DISCONNECT_INTERVAL_MS;
    means.disconnectFrom(disconnectFrom);
  }

  /** Call this at each tick. */
  step(report: ReportNodeCommand): void {
    this.cutOff.step(report);
    if (this.lockOut.isRunning) this.lockOut.step(areDisksHung(report));
  }

  #sendClientsAway(cause: CutOffCause): void {
    if (!this.#means.canLockOut) return;
    this.#means.noteCutOff(cause);
    this.lockOut.beginFor(CUT_OFF_LOCK_OUT_MS);
    this.lockOut.step(false);
  }

  /** Invariant 3. */
  #read({ logs, afterOffset }: ReadEndsOrder, done: (ends: readonly ComparedLogEnd[]) => void): void {
    if (afterOffset === undefined) this.#means.readEnds(logs, done);
    else done([]);
  }

  #keepOrStart<Order extends { readonly orderId: number }, Result>(
    running: Job<Result> | null,
    order: Order | undefined,
    start: (order: Order, done: (result: Result) => void) => void,
  ): Job<Result> | null {
    if (order === undefined) return null; // invariant 2
    if (running?.orderId === order.orderId) return running; // invariant 1
    const job: Job<Result> = { orderId: order.orderId };
    start(order, (result) => {
      job.result = result;
      this.#means.reportNow();
    });
    return job;
  }
}
