/**
 * One term of office of the active controller: its soft state and its periodic work. It is made at the activation and
 * dropped with the leadership, so nothing has to be reset.
 */

import type { Client } from './access/client.ts';
import { BrokerReturns } from './brokers/broker-returns.ts';
import { BrokerSessions } from './brokers/broker-sessions.ts';
import { resumeDepartures } from './brokers/departures.ts';
import { OpenDepartures } from './brokers/open-departures.ts';
import type { ControllerEffect } from './effects.ts';
import type { ControllerContext, Decision, LastingContext } from './operations/context.ts';
import { KeptTable } from './operations/kept/kept-table.ts';
import { Restores } from './operations/kept/restores.ts';
import { ListenerReports } from './operations/listeners/listener-reports.ts';
import { DiskReports } from './operations/moves/disk-reports.ts';
import { MachineReports } from './operations/reports/machine-reports.ts';
import { NodeRuns } from './operations/restart/node-runs.ts';
import { SickBrokers } from './operations/sickness/sick-brokers.ts';
import { SicknessNotices } from './operations/sickness/sickness-notices.ts';
import { SpaceReports } from './operations/space/space-reports.ts';
import type { Now, TickOutcome } from './outcome.ts';
import { LogEndReports } from './partitions/log-end-reports.ts';
import { PeriodicWork } from './periodic/periodic-work.ts';
import { MutationQuotas } from './topics/mutation-quotas.ts';

/** A context whose soft state is empty. */
export function newContext(lasting: LastingContext, nowMs: number): ControllerContext {
  const { state, options, crashes } = lasting;
  const sessions = new BrokerSessions(options.brokerSessionTimeoutMs);
  const returns = new BrokerReturns(options);
  const kept = new KeptTable(state, lasting.deletions, nowMs);
  const sickness = new SickBrokers({ state, options, sessions, crashes, returns }, nowMs);
  return {
    sessions,
    returns,
    departures: new OpenDepartures(),
    sickness,
    mutations: new MutationQuotas(options.quotaBurstSeconds),
    logEnds: new LogEndReports(),
    disks: new DiskReports(),
    space: new SpaceReports(state),
    listeners: new ListenerReports(state, nowMs),
    machines: new MachineReports(),
    runs: new NodeRuns(state, nowMs),
    kept,
    restores: new Restores(state, kept, nowMs),
    ...lasting,
  };
}

export class Term {
  readonly context: ControllerContext;
  readonly work: PeriodicWork;
  /** Has every field of a decision already: a spread that adds a field can create a hidden class each time. */
  readonly #decisionTemplate: Decision;
  readonly #sicknessNotices = new SicknessNotices();
  #hasTicked = false;

  constructor(lasting: LastingContext, now: Now) {
    const nowMs = now.monotonicMs;
    const context = newContext(lasting, nowMs);
    // A fenced broker that is alive will send a heartbeat. A session for a cleanly stopped one would block its
    // successor.
    const aliveIds = context.state.brokers.all().flatMap(({ brokerId, fenced }) => (fenced ? [] : [brokerId]));
    context.sessions.inherit(aliveIds, nowMs);
    resumeDepartures(context, nowMs);
    this.context = context;
    this.work = new PeriodicWork(context, nowMs);
    this.#decisionTemplate = { now, nextOffset: 0, author: null, ...context };
  }

  decision(now: Now, nextOffset: number, author: Client | null = null): Decision {
    return { ...this.#decisionTemplate, now, nextOffset, author };
  }

  tick(now: Now, nextOffset: number): TickOutcome | null {
    this.#hasTicked = true;
    return this.work.tick(this.decision(now, nextOffset));
  }

  takeEffects(nowMs: number): readonly ControllerEffect[] {
    const { logEnds, disks, space } = this.context;
    const effects = this.#hasTicked ? [...this.#takeEffectsOfTicks()] : [];
    this.#hasTicked = false;
    for (const request of logEnds.takeRequests()) effects.push({ kind: 'requestLogEnds', request });
    for (const request of disks.takeRequests(nowMs)) effects.push({ kind: 'requestDisks', request });
    // This needs no timer, because the heartbeats of the brokers start turns.
    const broker = space.takeRequest(nowMs);
    if (broker !== null) effects.push({ kind: 'requestSpace', broker });
    return effects;
  }

  *#takeEffectsOfTicks(): Generator<ControllerEffect> {
    const { context, work } = this;
    const reason = work.healing.healer.takeNotice();
    if (reason !== null) yield { kind: 'logHealingWait', reason };
    for (const grace of work.failover.takeNotices()) yield { kind: 'logGrace', grace };
    const request = work.restart.current?.turn.takeRequest() ?? null;
    if (request !== null) yield { kind: 'checkStop', request };
    // The rest reads the state, which an open transaction has changed only in part.
    if (context.state.openTransactionOffset !== null) return;
    for (const notice of this.#sicknessNotices.take(context)) yield { kind: 'logSickness', notice };
  }
}
