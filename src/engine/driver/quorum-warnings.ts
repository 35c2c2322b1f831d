/**
 * Logs nodes whose requests are refused, and why a quorum makes no progress: each problem once, and at most
 * MAX_LOGGED of them. Refused nodes get only a few lines, however many ids they use.
 */

import { assertNever } from '../../base/assert.ts';
import type { Log } from '../../base/log.ts';
import { LogRate } from '../../base/log-rate.ts';
import { ONE_CLUSTER_ID } from '../../base/text/cluster-ids.ts';
import type { RaftEffect } from '../../raft/events.ts';

/** Number of different problems that are logged. */
const MAX_LOGGED = 1000;
const REFUSAL_LINES = 5;
const REFUSAL_PERIOD_MS = 600_000;
/** Minimum time between two lines about smaller fetches with the same cause. */
const FETCH_SIZE_LOG_INTERVAL_MS = 60_000;

const FETCH_SIZE_CAUSES = {
  timeout: 'the leader did not respond to a fetch in time: it is down or overloaded, or the link to it is slow',
  'slow-link': 'responses of the leader arrive slowly: the link to it has little bandwidth',
} as const;

type Warning = Extract<
  RaftEffect,
  { kind: 'refusedReplica' | 'fetchSizeReduced' | 'timeoutsChanged' | 'standstill' | 'logShrank' | 'otherHistory' }
>;

export class QuorumWarnings {
  readonly #fetchSizeLoggedMs = new Map<string, number>();
  readonly #logged = new Set<string>();
  readonly #controllerLines = new LogRate(REFUSAL_LINES, REFUSAL_PERIOD_MS);
  readonly #brokerLines = new LogRate(REFUSAL_LINES, REFUSAL_PERIOD_MS);
  readonly #report: Log;

  constructor(report: Log) {
    this.#report = report;
  }

  log(warning: Warning, ownClusterId: string, nowMs: number): void {
    if (warning.kind === 'refusedReplica') this.refused(warning, ownClusterId, nowMs);
    else if (warning.kind === 'otherHistory') this.#otherHistory(warning, nowMs);
    else if (warning.kind === 'fetchSizeReduced') this.fetchSizeReduced(warning, nowMs);
    else if (warning.kind === 'timeoutsChanged') this.timeoutsChanged(warning);
    else if (warning.kind === 'standstill') this.electionStalled(warning);
    else if (warning.kind === 'logShrank') this.#logShrank(warning);
    else assertNever(warning);
  }

  #logShrank({ id, acknowledgedOffset, logEndOffset }: Extract<RaftEffect, { kind: 'logShrank' }>): void {
    const message = `controller ${id} has restarted without records that it had flushed, and copies them again. Its machine may have been rolled back to a snapshot`;
    this.#report('warn', 'controller-log-shrank', { controllerId: id, acknowledgedOffset, logEndOffset, message });
  }

  #otherHistory({ history }: Extract<RaftEffect, { kind: 'otherHistory' }>, nowMs: number): void {
    if (this.#brokerLines.admit(nowMs) === null) return;
    const message = `broker ${history.brokerId} has metadata that this controller lacks, so the controller sends it no metadata: run quorate cluster health`;
    this.#report('warn', 'broker-history-differs', { ...history, message });
  }

  refused(
    { replica, clusterId, why }: Extract<RaftEffect, { kind: 'refusedReplica' }>,
    ownClusterId: string,
    nowMs: number,
  ): void {
    const what = `${clusterId} ${replica.id} ${replica.directoryId} ${why}`;
    if (this.#logged.has(what) || this.#controllerLines.admit(nowMs) === null) return;
    const advice = clusterId === ownClusterId ? {} : { message: ONE_CLUSTER_ID };
    if (this.#noteIfNew(what)) this.#report('warn', 'stranger-refused', { ...replica, clusterId, why, ...advice });
  }

  electionStalled({ why }: Extract<RaftEffect, { kind: 'standstill' }>): void {
    if (this.#noteIfNew(why)) this.#report('warn', 'quorum-stands-still', { why });
  }

  timeoutsChanged({ factor }: Extract<RaftEffect, { kind: 'timeoutsChanged' }>): void {
    this.#report('info', 'quorum-timeouts-changed', { factor });
  }

  fetchSizeReduced(
    { leaderId, cause, maxBytes }: Extract<RaftEffect, { kind: 'fetchSizeReduced' }>,
    nowMs: number,
  ): void {
    if (nowMs - (this.#fetchSizeLoggedMs.get(cause) ?? Number.NEGATIVE_INFINITY) < FETCH_SIZE_LOG_INTERVAL_MS) return;
    this.#fetchSizeLoggedMs.set(cause, nowMs);
    this.#report('warn', 'fetch-size-reduced', { leaderId, cause, maxBytes, message: FETCH_SIZE_CAUSES[cause] });
  }

  #noteIfNew(what: string): boolean {
    if (this.#logged.has(what) || this.#logged.size >= MAX_LOGGED) return false;
    this.#logged.add(what);
    return true;
  }
}
