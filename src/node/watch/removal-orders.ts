/**
 * Carries out a node's part in taking a sick broker out, and adds the results to its reports.
 *
 * Invariants:
 * 1. Replies repeat an order until its result has arrived. It is carried out once.
 * 2. A result is reported only while the last reply asks for it.
 * 3. Connections to another broker are ended only on an order. That a probe gets through does not prove that the broker
 *    could open new ones: the other may be at its limit of connections, or a password may have changed.
 */

import { CUT_OFF_LOCK_OUT_MS } from '../../base/brokers/watch-times.ts';
import type {
  BrokerSighting,
  ReportNodeCommand,
  ReportNodeReply,
  WatchedBroker,
} from '../../schema/commands/node-reports.ts';
import { type LogReading, MAX_READ_TOPICS, type ReadLogsOrder } from '../../schema/commands/reports/log-reading.ts';
import { CutOff, type CutOffCause } from './cut-off.ts';
import { LockOut, type LockOutMeans } from './lock-out.ts';
import { areDisksHung } from './own-stall.ts';

const DISCONNECT_INTERVAL_MS = 300;

export interface RemovalMeans extends LockOutMeans {
  readonly canLockOut: boolean;
  /** `topics` null: all. */
  readLogs(topics: readonly string[] | null, done: (reading: LogReading) => void): void;
  disconnectFrom(brokers: readonly WatchedBroker[]): void;
  noteCutOff(cause: CutOffCause): void;
}

interface Reading {
  readonly orderId: number;
  result?: LogReading;
}

export class RemovalOrders {
  readonly lockOut: LockOut;
  readonly cutOff: CutOff;
  readonly #means: RemovalMeans;
  #reading: Reading | null = null;
  #disconnectDueMs = 0;
  #mayAct = false;

  constructor(means: RemovalMeans) {
    this.#means = means;
    this.lockOut = new LockOut(means);
    this.cutOff = new CutOff({
      sendClientsAway: (cause) => this.#sendClientsAway(cause),
      letClientsIn: () => this.lockOut.end(),
      readAllLogs: (done) => means.readLogs(null, done),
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
    const reading = this.#reading;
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
      logsRead: reading?.result && { orderId: reading.orderId, ...reading.result },
    };
  }

  follow(reply: ReportNodeReply, report: ReportNodeCommand): void {
    const means = this.#means;
    const { readLogs, disconnectFrom } = reply;
    this.#mayAct = reply.cutOffAfterMs !== undefined;
    this.cutOff.noteReply(reply);
    this.lockOut.noteReply(reply, report.lockOutId);
    this.step(report);
    if (readLogs === undefined)
      this.#reading = null; // invariant 2
    else if (readLogs.orderId !== this.#reading?.orderId) this.#read(readLogs); // invariant 1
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

  #read({ orderId, topics }: ReadLogsOrder): void {
    const reading: Reading = { orderId };
    this.#reading = reading;
    this.#means.readLogs(topics ?? null, ({ plainTopics, isComplete }) => {
      const fits = plainTopics.length <= MAX_READ_TOPICS;
      reading.result = { plainTopics: plainTopics.slice(0, MAX_READ_TOPICS), isComplete: isComplete && fits };
      this.#means.reportNow();
    });
  }
}
