/**
 * Logs what the active controller did to brokers, leaders and move jobs, whatever caused it: one line for each
 * decision, once it is committed. Decisions that are undone before that are not logged.
 */

import type { Offset } from '../../base/ids.ts';
import type { Log } from '../../base/log.ts';
import type { Uuid } from '../../base/uuid.ts';
import type { FencingDecision } from '../../controller/brokers/broker-sessions.ts';
import { expandRecord } from '../../metadata/expand-record.ts';
import type { MoveJob } from '../../metadata/moves/move-records.ts';
import { hasEnded } from '../../metadata/moves/move-tables.ts';
import {
  type BrokerRegistrationChangeRecord,
  type MetadataRecord,
  NO_LEADER,
  NO_LEADER_CHANGE,
} from '../../metadata/records.ts';
import { idsOf, nodesAt } from '../../metadata/restart-job.ts';

/** Logs what a decision did to a broker, and how many leaders it changed. */
type Line = (leaders: Readonly<Record<string, number>>) => void;

type HasOneReplica = (topicId: Uuid, partition: number) => boolean;

interface Decision {
  /** Number of partitions that got another leader. */
  moved: number;
  /** Number of partitions that lost their leader. */
  leaderless: number;
  /** Number of partitions whose new leader may lack records that another replica has. */
  unclean: number;
  readonly lines: Line[];
}

export class DecisionLog {
  readonly #log: Log;
  readonly #whyFenced: (brokerId: number) => FencingDecision | null;
  readonly #nowMs: () => number;
  readonly #hasOneReplica: HasOneReplica;
  /** The decision of a transaction that has not ended. */
  #open: Decision | null = null;
  /** A job whose throttle is changed before its first move looks like a new one. */
  #startedJobId = 0;
  #waiting: { readonly endOffset: Offset; readonly decision: Decision }[] = [];

  /** `whyFenced` and `hasOneReplica` are called when the record is written. */
  constructor(
    log: Log,
    whyFenced: (brokerId: number) => FencingDecision | null,
    nowMs: () => number,
    hasOneReplica: HasOneReplica,
  ) {
    this.#hasOneReplica = hasOneReplica;
    this.#nowMs = nowMs;
    this.#log = log;
    this.#whyFenced = whyFenced;
  }

  /** Notes a batch that the active controller appended. */
  wrote(records: readonly MetadataRecord[], endOffset: Offset): void {
    const mark = records[0]?.kind;
    if (mark === 'BeginTransaction') {
      this.#open = newDecision();
    } else if (mark === 'AbortTransaction') {
      this.#open = null;
    } else if (mark === 'EndTransaction') {
      if (this.#open !== null) this.#decided(this.#open, endOffset);
      this.#open = null;
    } else {
      const decision = this.#open ?? newDecision();
      for (const record of records) this.#note(decision, record);
      if (this.#open === null) this.#decided(decision, endOffset);
    }
  }

  stableTo(stableOffset: Offset): void {
    for (
      let first = this.#waiting[0];
      first !== undefined && first.endOffset <= stableOffset;
      first = this.#waiting[0]
    ) {
      this.#waiting.shift();
      this.#write(first.decision);
    }
  }

  /** Leadership is over: uncommitted decisions may be undone. */
  clear(): void {
    this.#open = null;
    this.#waiting = [];
  }

  #decided(decision: Decision, endOffset: Offset): void {
    if (decision.lines.length + decision.moved + decision.leaderless > 0) this.#waiting.push({ endOffset, decision });
  }

  #write({ moved: leadersMoved, leaderless: leadersLost, unclean, lines }: Decision): void {
    const leaders = leadersMoved + leadersLost === 0 ? {} : { leadersMoved, leadersLost };
    if (lines.length === 0) this.#log('info', 'leaders-moved', leaders);
    for (const line of lines) line(leaders);
    if (unclean > 0) this.#log('warn', 'unclean-elections', { partitions: unclean });
  }

  #note(decision: Decision, record: MetadataRecord): void {
    switch (record.kind) {
      case 'RegisterBroker': {
        const { brokerId, incarnationId } = record;
        decision.lines.push((leaders) =>
          this.#log('info', 'broker-registered', { brokerId, incarnationId, ...leaders }),
        );
        return;
      }
      case 'UnregisterBroker': {
        const { brokerId } = record;
        decision.lines.push((leaders) => this.#log('info', 'broker-unregistered', { brokerId, ...leaders }));
        return;
      }
      case 'BrokerRegistrationChange':
        this.#noteChange(decision, record);
        return;
      case 'BrokerDecommission': {
        const { brokerId, decommissioned } = record;
        decision.lines.push(() => {
          if (decommissioned) this.#log('info', 'broker-decommissioned', { brokerId });
          else this.#log('info', 'broker-recommissioned', { brokerId });
        });
        return;
      }
      case 'BrokerDemotion': {
        const { brokerId, demotion } = record;
        decision.lines.push(() => {
          if (demotion === null) this.#log('info', 'broker-promoted', { brokerId });
          else this.#log('info', 'broker-demoted', { brokerId, by: demotion.by, reason: demotion.reason });
        });
        return;
      }
      case 'RestartJob': {
        const { restartId, state, problem } = record.job;
        const detail = {
          restartId,
          state,
          nodeIds: idsOf(nodesAt(record.job, 'CURRENT')),
          ...(problem && { problem }),
        };
        decision.lines.push(() => this.#log(state === 'FAILED' ? 'error' : 'info', 'restart-job-changed', detail));
        return;
      }
      case 'MoveJob':
        this.#noteJob(decision, record);
        return;
      case 'PartitionChange':
        if (record.leader !== null) count(decision, record.leader);
        this.#noteUnclean(decision, record);
        return;
      case 'PartitionChanges':
        for (const leader of record.leaders ?? []) if (leader !== NO_LEADER_CHANGE) count(decision, leader);
        if (record.recovery?.includes(1))
          for (const change of expandRecord(record)) this.#noteUnclean(decision, change);
        return;
      default:
    }
  }

  /** The only replica is marked as recovering when it returns from a crash. No other could have had more records. */
  #noteUnclean(decision: Decision, change: MetadataRecord): void {
    if (change.kind !== 'PartitionChange' || change.leaderRecoveryState !== 'RECOVERING') return;
    if (!this.#hasOneReplica(change.topicId, change.partition)) decision.unclean++;
  }

  #noteJob({ lines }: Decision, job: MoveJob): void {
    const { jobId, type, reason, state, plannedMoves, completedMoves, skippedMoves, replicasLeft } = job;
    const common = { jobId, type, reason, plannedMoves };
    if (hasEnded(job)) {
      const problems = job.problems.map((each) => `${each.topic}-${each.partition}: ${each.reason}`);
      const tookMs = job.endTimestampMs - job.startTimestampMs;
      const fields = { ...common, state, completedMoves, skippedMoves, replicasLeft, problems, tookMs };
      lines.push(() => this.#log(state === 'INCOMPLETE' ? 'warn' : 'info', 'move-job-ended', fields));
    } else if (state === 'RUNNING' && completedMoves + skippedMoves + job.activeMoves.length === 0) {
      const { brokerIds, plannedBytes, throttleBytesPerSecond } = job;
      const fields = { ...common, brokerIds, plannedBytes, throttleBytesPerSecond };
      lines.push(() => {
        if (this.#startedJobId !== jobId) this.#log('info', 'move-job-started', fields);
        this.#startedJobId = jobId;
      });
    }
  }

  #noteChange(
    { lines }: Decision,
    { brokerId, fenced, inControlledShutdown, logDirs }: BrokerRegistrationChangeRecord,
  ): void {
    // Only a failure changes the directories of a registration.
    if (logDirs !== null)
      lines.push((leaders) =>
        this.#log('warn', 'broker-directory-failed', { brokerId, onlineLogDirs: logDirs, ...leaders }),
      );
    if (fenced === true) {
      const { cause = null, reason = null, sinceMs = this.#nowMs() } = this.#whyFenced(brokerId) ?? {};
      lines.push((leaders) => {
        const tookMs = Math.round(this.#nowMs() - sinceMs);
        this.#log('info', 'broker-fenced', { brokerId, cause, reason, tookMs, ...leaders });
      });
    } else if (fenced === false) {
      lines.push((leaders) => this.#log('info', 'broker-unfenced', { brokerId, ...leaders }));
    } else if (inControlledShutdown === true) {
      lines.push((leaders) => this.#log('info', 'broker-stopping', { brokerId, ...leaders }));
    }
  }
}

function newDecision(): Decision {
  return { moved: 0, leaderless: 0, unclean: 0, lines: [] };
}

function count(decision: Decision, leader: number): void {
  if (leader === NO_LEADER) decision.leaderless++;
  else decision.moved++;
}
