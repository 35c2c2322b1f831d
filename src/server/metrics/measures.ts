/** Counts events as they happen, because they cannot be read later. */

import type { Clock } from '../../base/clock.ts';
import type { LogDetail } from '../../base/log.ts';
import type { LogEventName } from '../../base/log-events.ts';
import { AppliedElections } from './applied-elections.ts';
import type { Series } from './exposition.ts';
import { Histogram } from './histogram.ts';

const MAX_NAMED = 100;

/** Counts the requests of clients that exceeded their quota and must wait. */
export class HeldBackCounts {
  readonly #counts = new Map<string, { readonly labels: Readonly<Record<string, string>>; requests: number }>();
  #others = 0;

  count(user: string, clientId: string): void {
    const labels = { user, client_id: clientId };
    const known = this.#counts.get(JSON.stringify(labels));
    if (known !== undefined) known.requests++;
    else if (this.#counts.size < MAX_NAMED) this.#counts.set(JSON.stringify(labels), { labels, requests: 1 });
    else this.#others++;
  }

  series(): Series {
    const named = [...this.#counts.values()].map(({ labels, requests }) => [labels, requests] as const);
    return this.#others === 0 ? named : [...named, [{ user: '(others)' }, this.#others]];
  }
}

export class Measures {
  readonly commit = new Histogram();
  readonly queue = new Histogram();
  readonly processing = new Histogram();
  readonly flush = new Histogram();
  readonly fetch = new Histogram();
  readonly loopDelay = new Histogram();
  readonly leaderless = new Histogram();
  readonly fencing = new Histogram();
  readonly fencingsByCause = new Map<string, number>();
  readonly heldBack = new HeldBackCounts();
  readonly appliedElections = new AppliedElections();
  readonly timedOut = { commands: 0, heartbeats: 0 };
  elections = 0;
  leaderChanges = 0;
  brokerFencings = 0;
  sidelinings = 0;
  uncleanElections = 0;
  metadataErrors = 0;
  snapshotFailures = 0;
  snapshotsLoaded = 0;
  statesDiffer = false;
  readonly #clock: Clock;
  /** By broker: when the sickness began for which it was last sidelined. One sickness is logged several times. */
  readonly #sidelinedFor = new Map<unknown, unknown>();
  #lastLeaderId: unknown = null;
  /** Since when no leader is known; null: there is one. */
  #leaderlessSinceMs: number | null;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#leaderlessSinceMs = clock.monotonicMs();
  }

  /** Receives the node's log events. */
  logged(event: LogEventName, detail: LogDetail): void {
    if (event === 'role-changed') this.roleChanged(detail.to, detail.leaderId);
    else if (event === 'broker-fenced') this.#brokerFenced(String(detail.cause), Number(detail.tookMs ?? 0));
    else if (event === 'broker-sick') this.#brokerSick(detail);
    else if (event === 'client-held-back') this.heldBack.count(String(detail.user), String(detail.clientId));
    else if (event === 'unclean-elections') this.uncleanElections += Number(detail.partitions);
    else if (event === 'record-not-applicable') this.metadataErrors++;
    else if (event === 'snapshot-failed') this.snapshotFailures++;
    else if (event === 'snapshot-loaded') this.snapshotsLoaded++;
    else if (event === 'states-differ') this.statesDiffer = true;
    else if (event === 'states-agree-again') this.statesDiffer = false;
  }

  #brokerFenced(cause: string, tookMs: number): void {
    this.brokerFencings++;
    this.fencingsByCause.set(cause, (this.fencingsByCause.get(cause) ?? 0) + 1);
    if (cause !== 'requested') this.fencing.observe(tookMs);
  }

  #brokerSick({ brokerId, stage, sinceTimestampMs }: LogDetail): void {
    if (stage !== 'SIDELINED' || this.#sidelinedFor.get(brokerId) === sinceTimestampMs) return;
    this.#sidelinedFor.set(brokerId, sinceTimestampMs);
    this.sidelinings++;
  }

  roleChanged(to: unknown, leaderId: unknown): void {
    if (to === 'candidate') this.elections++;
    const nowMs = this.#clock.monotonicMs();
    if (leaderId === null) {
      this.#leaderlessSinceMs ??= nowMs;
      return;
    }
    if (this.#leaderlessSinceMs !== null) this.leaderless.observe(nowMs - this.#leaderlessSinceMs);
    this.#leaderlessSinceMs = null;
    if (leaderId !== this.#lastLeaderId) this.leaderChanges++;
    this.#lastLeaderId = leaderId;
  }
}
