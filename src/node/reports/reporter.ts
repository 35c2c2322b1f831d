/**
 * Gets a node's reports to the active controller. It has no timer: its owner calls `step`.
 *
 * Invariants:
 * 1. At most one report is in flight to each controller.
 * 2. While the active controller replies in time, no other one gets a report. Otherwise the node searches: it sends its
 *    report to all controllers again and again, and the one that replies is the active one. So the search needs neither
 *    the old active controller nor the node's own.
 * 3. A leader of a newer epoch gets a report at once.
 * 4. A controller that rejects reports, or does not know them, is tried more and more rarely.
 * 5. When the node has found the active controller, its broker must not go on waiting for one that is silent. Kafka
 *    asks a random controller after each timeout, which may be the silent one again.
 */

import { MODERATE_REPORT_INTERVAL_MS, REPORT_TIMEOUT_MS, TICK_MS } from '../../base/brokers/watch-times.ts';
import type { Failure } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import { quorateAddresses } from '../../config/listeners.ts';
import type { ReportNodeCommand, ReportNodeReply } from '../../schema/commands/node-reports.ts';
import type { CommandResult, LeaderAddress } from '../../schema/descriptions.ts';
import type { ReportLink } from './report-link.ts';
import type { Pace } from './report-pace.ts';

/** A tick may come a little early. */
const EACH_TICK_MS = 0.95 * TICK_MS;
/** Times in milliseconds. Without a delay to report, a thousand nodes must not rush a busy controller. */
const PACES: Readonly<Record<Pace, PaceTimes>> = {
  urgent: { maxIntervalMs: 0, searchAfterMs: 300, searchIntervalMs: EACH_TICK_MS },
  moderate: { maxIntervalMs: MODERATE_REPORT_INTERVAL_MS, searchAfterMs: 1_000, searchIntervalMs: 500 },
  calm: { maxIntervalMs: Number.POSITIVE_INFINITY, searchAfterMs: 2_000, searchIntervalMs: EACH_TICK_MS },
};
/** A search that takes longer is not hurried any more: the quorum is down, or runs an earlier release. */
const LONG_SEARCH = { afterMs: 10_000, slowdown: 5 };
/** Connections to the other controllers are closed after this time without a search. */
const IDLE_MS = 10_000;
/** A standby controller refuses a report well within this time. */
const SILENT_MS = 300;
const BACKOFF_MS = { first: 500, max: 60_000 };
/** Failures that an election or a restart ends. */
const PASSING: ReadonlySet<string> = new Set([
  'NOT_CONTROLLER',
  'UNREACHABLE',
  'OUTCOME_UNKNOWN',
  'SHUTTING_DOWN',
  'OVERLOADED',
  'REQUEST_TIMED_OUT',
]);
/** An operator must correct these. */
const MISTAKES: ReadonlySet<Failure['code']> = new Set([
  'CLUSTER_AUTHORIZATION_FAILED',
  'DUPLICATE_BROKER_REGISTRATION',
  'INCONSISTENT_CLUSTER_ID',
]);

/** What a node knows of the controllers without asking them. */
export interface KnownControllers {
  /** host:port of each. */
  addresses(): readonly string[];
  /** The leader that the node's own controller knows; null: none. */
  leader(): LeaderAddress | null;
  openLink(address: string): ReportLink;
}

export interface ReporterOptions {
  readonly controllers: KnownControllers;
  readonly log: Log;
  nowMs(): number;
  /** Ends the connections of the node's broker to these controllers (invariant 5). */
  leave(silent: readonly string[]): void;
  /** Gets the reply of a standby controller, and the report that has asked for it. */
  noteFencing(reply: ReportNodeReply, asked: ReportNodeCommand): void;
  compose(): Composed;
}

/** The report for this moment, and what to do with the active controller's reply to it. */
interface Composed {
  readonly report: ReportNodeCommand;
  onReply(reply: ReportNodeReply): void;
}

interface PaceTimes {
  readonly maxIntervalMs: number;
  /** How long the active controller may take to reply. */
  readonly searchAfterMs: number;
  readonly searchIntervalMs: number;
}

interface Controller {
  readonly link: ReportLink;
  isWaiting: boolean;
  sentMs: number;
  backoffMs: number;
  notBeforeMs: number;
}

export class Reporter {
  readonly #options: ReporterOptions;
  readonly #controllers = new Map<string, Controller>();
  /** The address of the controller that is taken for the active one; null: none. */
  #active: string | null = null;
  /** The newest leader that any controller has named. */
  #leader: { readonly address: string; readonly epoch: number } | null = null;
  /** null: the node does not search. */
  #searchedSinceMs: number | null = null;
  /** What the last reply has asked for. */
  #intervalMs = 0;
  #hasNews = false;
  #hasLoggedRejection = false;

  constructor(options: ReporterOptions) {
    this.#options = options;
  }

  /** Sends a report now, or after the reply to the one in flight. */
  reportNow(): void {
    this.#hasNews = true;
    if (this.#active !== null) this.#send(this.#active);
  }

  /** Does what is due. `hasNews`: the next report must not wait for its time. */
  step(pace: Pace, hasNews: boolean): void {
    const nowMs = this.#options.nowMs();
    const { maxIntervalMs, searchAfterMs, searchIntervalMs } = PACES[pace];
    this.#closeUnused(nowMs);
    if (this.#learn(this.#options.controllers.leader()) || hasNews) this.reportNow();
    const active = this.#active === null ? undefined : this.#controllers.get(this.#active);
    const silentMs = nowMs - (active?.sentMs ?? Number.NEGATIVE_INFINITY);
    if (active === undefined || (active.isWaiting && silentMs >= searchAfterMs)) this.#searchedSinceMs ??= nowMs;
    if (this.#searchedSinceMs !== null) {
      const isLong = nowMs - this.#searchedSinceMs > LONG_SEARCH.afterMs;
      this.#search(nowMs, searchIntervalMs * (isLong ? LONG_SEARCH.slowdown : 1));
      return;
    }
    if (!active?.isWaiting && silentMs >= Math.min(this.#intervalMs, maxIntervalMs)) this.reportNow();
    this.#leaveSilent(nowMs);
  }

  /** Closes all connections. A later `step` begins again. */
  close(): void {
    for (const { link } of this.#controllers.values()) link.close();
    this.#controllers.clear();
    this.#active = null;
    this.#searchedSinceMs = null;
  }

  #search(nowMs: number, intervalMs: number): void {
    const named = this.#leader === null ? [] : [this.#leader.address];
    for (const address of new Set([...named, ...this.#options.controllers.addresses()])) {
      const sentMs = this.#controllers.get(address)?.sentMs ?? Number.NEGATIVE_INFINITY;
      if (nowMs - sentMs >= intervalMs) this.#send(address);
    }
  }

  /** Invariant 5. This is repeated until the report to such a controller is given up. */
  #leaveSilent(nowMs: number): void {
    const silent = [...this.#controllers].flatMap(([address, { isWaiting, sentMs }]) =>
      address !== this.#active && isWaiting && nowMs - sentMs >= SILENT_MS ? address : [],
    );
    if (silent.length > 0) this.#options.leave(silent);
  }

  #closeUnused(nowMs: number): void {
    for (const [address, controller] of this.#controllers) {
      const { link, isWaiting, sentMs, notBeforeMs } = controller;
      const isUnused = isWaiting
        ? nowMs - sentMs >= REPORT_TIMEOUT_MS
        : address !== this.#active && nowMs - Math.max(sentMs, notBeforeMs) >= IDLE_MS;
      if (!isUnused) continue;
      link.close();
      this.#controllers.delete(address);
    }
  }

  #send(address: string): void {
    const { controllers, nowMs, compose } = this.#options;
    const controller = this.#controllers.get(address) ?? {
      ...{ link: controllers.openLink(address), isWaiting: false },
      ...{ sentMs: 0, backoffMs: 0, notBeforeMs: 0 },
    };
    this.#controllers.set(address, controller);
    if (controller.isWaiting || nowMs() < controller.notBeforeMs) return;
    controller.isWaiting = true;
    controller.sentMs = nowMs();
    let composed: Composed | null = null;
    const composeNow = (): ReportNodeCommand => {
      this.#hasNews = false;
      composed = compose();
      return composed.report;
    };
    controller.link.send(composeNow, (result: CommandResult) => {
      controller.isWaiting = false;
      if (result.kind === 'failed') this.#noteFailure(address, controller, result.failure, result.leader);
      else if (result.reply.kind === 'ReportNode' && composed !== null)
        this.#takeReply(address, controller, result.reply, composed);
    });
  }

  #takeReply(address: string, controller: Controller, reply: ReportNodeReply, { report, onReply }: Composed): void {
    controller.backoffMs = 0;
    if (reply.fencing !== undefined) {
      if (address === this.#active) this.#active = null;
      this.#options.noteFencing(reply, report);
      return;
    }
    this.#active = address;
    this.#searchedSinceMs = null;
    this.#intervalMs = reply.intervalMs;
    this.#hasLoggedRejection = false;
    onReply(reply);
    if (this.#hasNews) this.reportNow();
  }

  #noteFailure(address: string, controller: Controller, why: Failure, leader: LeaderAddress | null): void {
    if (address === this.#active) this.#active = null;
    if (!PASSING.has(why.code)) {
      controller.backoffMs = Math.min(2 * controller.backoffMs || BACKOFF_MS.first, BACKOFF_MS.max);
      controller.notBeforeMs = this.#options.nowMs() + controller.backoffMs;
    }
    if (MISTAKES.has(why.code) && !this.#hasLoggedRejection) {
      this.#hasLoggedRejection = true;
      this.#options.log('warn', 'node-report-failed', { address, error: why.message });
    }
    if (this.#learn(leader)) this.reportNow();
  }

  /** Takes a leader of a newer epoch for the active controller (invariant 3). Returns whether it is one. */
  #learn(leader: LeaderAddress | null): boolean {
    if (leader === null || leader.epoch <= (this.#leader?.epoch ?? -1)) return false;
    const [address] = quorateAddresses(leader.endpoints);
    if (address === undefined) return false;
    this.#leader = { address, epoch: leader.epoch };
    // It may have been upgraded since it rejected a report.
    const known = this.#controllers.get(address);
    if (known !== undefined) known.notBeforeMs = 0;
    this.#active = address;
    return true;
  }
}
