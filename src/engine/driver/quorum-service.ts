/**
 * Describes and changes the quorum for operators. Changes of the voters and of the leader are passed to consensus, and
 * answered when they are committed, or when it can no longer be known whether they will be.
 *
 * Invariants:
 * 1. Each request is answered once, never from within the call.
 * 2. Success: committed. OUTCOME_UNKNOWN: in the log of a former leader, or timed out. Any other error: never in the
 *    log.
 * 3. A description, a dry run's result and a rejection are confirmed like reads, unless the client asks for `local`.
 * 4. A client's right is checked in the step that decides its request. A change is checked on the whole log, so a
 *    leader that is still applying it makes changes only for super users.
 */

import { type ErrorCode, type Failure, failure } from '../../base/error.ts';
import type { NodeId, Offset } from '../../base/ids.ts';
import {
  authorizeRequest,
  CHANGE_VOTERS,
  DESCRIBE_QUORUM,
  type OtherRequest,
  TRANSFER_LEADERSHIP,
} from '../../controller/access/authorize-request.ts';
import type { VoterChange } from '../../raft/membership/voter-changes.ts';
import type { Raft } from '../../raft/raft.ts';
import type { ReplicaDescription as RaftReplica } from '../../raft/status.ts';
import type { Consistency } from '../../schema/commands/commands.ts';
import type { FailureHere, LeaderAddress, QuorumDescription, ReplicaDescription } from '../../schema/descriptions.ts';
import { notController } from './command-queue.ts';
import type { DriverContext } from './context.ts';
import type { StateWatch } from './hashes/state-watch.ts';
import type { Machine } from './machine.ts';
import type { DescribeQuorumDone, LeadershipTransferDone, QuorumChangeDone, Sender } from './ports.ts';
import { ConfirmedReads, type ConfirmedReadsDependencies } from './reads/confirmed-reads.ts';

type Dependencies = ConfirmedReadsDependencies &
  Pick<DriverContext, 'clock' | 'clusterId' | 'leader' | 'options' | 'runEffects' | 'wake' | 'withinTurn'> & {
    readonly raft: Pick<Raft, 'changeVoters' | 'describe' | 'ledEpoch' | 'transferLeadership'>;
    readonly machine: () => Pick<Machine, 'active' | 'guarded'>;
  };

/** A change of the voters that is in the log, but not committed. */
interface Waiting {
  readonly endOffset: Offset;
  readonly deadlineMs: number;
  readonly done: QuorumChangeDone;
}

/** Rejections that only tell the client to try again, here or elsewhere. They say nothing about the voters. */
const RETRIABLE: ReadonlySet<ErrorCode> = new Set<ErrorCode>(['NOT_CONTROLLER', 'SHUTTING_DOWN', 'REQUEST_TIMED_OUT']);

const STILL_APPLYING = failure(
  'NOT_CONTROLLER',
  'this controller leads, but has not applied its whole log yet; until then only super users may change the quorum',
);

export class QuorumService {
  readonly #context: Dependencies;
  readonly #stateWatch: StateWatch;
  readonly #reads: ConfirmedReads;
  #waiting: Waiting[] = [];

  constructor(context: Dependencies, stateWatch: StateWatch) {
    this.#context = context;
    this.#stateWatch = stateWatch;
    this.#reads = new ConfirmedReads(context);
  }

  get nextDeadlineMs(): number {
    return Math.min(this.#reads.nextDeadlineMs, ...this.#waiting.map(({ deadlineMs }) => deadlineMs));
  }

  describe(done: DescribeQuorumDone, consistency: Consistency = 'linearizable', sender?: Sender): void {
    const { raft, leader } = this.#context;
    this.#withinTurn(done, () => {
      const refusal = this.#refusal(sender, DESCRIBE_QUORUM);
      if (refusal !== null) done({ ...refusal, leader: null });
      else if (consistency === 'local') done(this.#description());
      else if (raft.ledEpoch === null) done({ ...notController(leader()), leader: leader() });
      else
        this.#reads.add((problem) => {
          const description = this.#description();
          this.#respond((leader) => done(problem === null ? description : { ...problem, leader }));
        });
    });
  }

  changeVoters(change: VoterChange, dryRun: boolean, done: QuorumChangeDone, sender?: Sender): void {
    const { raft, clock, options, runEffects, wake } = this.#context;
    this.#changeIfAllowed(sender, CHANGE_VOTERS, done, () => {
      const result = raft.changeVoters(change, dryRun, clock.monotonicMs());
      runEffects();
      if (result.kind === 'appended') {
        const deadlineMs = clock.monotonicMs() + options.timers.commandTimeoutMs;
        this.#waiting.push({ endOffset: result.endOffset, deadlineMs, done });
      } else {
        const rejection = result.kind === 'refused' ? result.failure : null;
        this.#confirm(rejection, (problem) => this.#completeChange(done, problem));
      }
      // Appended records must be flushed and fetched.
      wake();
    });
  }

  transferLeadership(to: NodeId | null, dryRun: boolean, done: LeadershipTransferDone, sender?: Sender): void {
    const { raft, clock, runEffects } = this.#context;
    this.#changeIfAllowed(sender, TRANSFER_LEADERSHIP, done, () => {
      const result = raft.transferLeadership(to, dryRun, clock.monotonicMs());
      runEffects();
      const fail = (problem: Failure): void => this.#respond((leader) => done({ ...problem, leader }));
      if (result.kind === 'refused') {
        this.#confirm(result.failure, (problem) => fail(problem ?? result.failure));
        return;
      }
      const succeed = (): void => this.#respond(() => done({ to: result.to }));
      if (dryRun) this.#reads.add((problem) => (problem === null ? succeed() : fail(problem)));
      else succeed();
    });
  }

  committedTo(highWatermark: Offset): void {
    this.#settle(({ endOffset }) => endOffset <= highWatermark, null);
  }

  confirmReads(round: number): void {
    this.#reads.confirm(round);
  }

  /** Uncommitted changes may still be committed, under another leader. */
  leadershipEnded(): void {
    this.#settle(() => true, unknown('leadership ended before it was committed'));
    this.#reads.failAll();
  }

  /** Sends the responses that are confirmed, and fails the requests that have timed out. */
  release(): void {
    this.#reads.release();
    const { clock, options } = this.#context;
    const nowMs = clock.monotonicMs();
    const why = `not committed within ${options.timers.commandTimeoutMs} ms`;
    this.#settle(({ deadlineMs }) => deadlineMs <= nowMs, unknown(why));
  }

  #description(): QuorumDescription {
    const { clusterId, raft, clock } = this.#context;
    const { leaderId, leaderEpoch, highWatermark, voters, observers } = raft.describe(clock.monotonicMs());
    const wallMs = clock.wallMs();
    const removedVoterIds = raft.status().removedVoters.map(({ id }) => id);
    return {
      clusterId,
      leaderId: leaderId ?? -1,
      leaderEpoch,
      highWatermark,
      voters: voters.map((replica) => describeReplica(replica, wallMs)),
      observers: observers.map((replica) => describeReplica(replica, wallMs)),
      stateAlarm: this.#stateWatch.alarm,
      ...(removedVoterIds.length > 0 && { removedVoterIds }),
    };
  }

  /**
   * Calls back with `rejection` (null: none) once it is confirmed, or with the reason why it cannot be (invariant 3).
   */
  #confirm(rejection: Failure | null, respond: (problem: Failure | null) => void): void {
    if (rejection !== null && RETRIABLE.has(rejection.code)) respond(rejection);
    else this.#reads.add((problem) => respond(problem ?? rejection));
  }

  /** Invariant 4. */
  #changeIfAllowed(
    sender: Sender | undefined,
    request: OtherRequest,
    done: (problem: FailureHere) => void,
    change: () => void,
  ): void {
    const { machine, leader, raft } = this.#context;
    this.#withinTurn(done, () => {
      const client = sender?.client ?? null;
      const needsWholeLog = client !== null && client.rules.kind !== 'roles' && !client.principal.isSuper;
      if (needsWholeLog && !machine().active.active) {
        done({ ...(raft.ledEpoch === null ? notController(leader()) : STILL_APPLYING), leader: leader() });
        return;
      }
      const refusal = this.#refusal(sender, request);
      if (refusal === null) change();
      else done({ ...refusal, leader: null });
    });
  }

  #refusal(sender: Sender | undefined, request: OtherRequest): Failure | null {
    const client = sender?.client ?? null;
    return client && authorizeRequest(client, this.#context.machine().guarded.accessState(), request);
  }

  #withinTurn(done: (problem: FailureHere) => void, work: () => void): void {
    this.#context.withinTurn(work, (why) => done({ ...why, leader: null }));
  }

  #settle(isOver: (waiting: Waiting) => boolean, problem: Failure | null): void {
    const over = this.#waiting.filter(isOver);
    if (over.length === 0) return;
    this.#waiting = this.#waiting.filter((waiting) => !isOver(waiting));
    for (const { done } of over) this.#completeChange(done, problem);
  }

  #completeChange(done: QuorumChangeDone, problem: Failure | null): void {
    this.#respond((leader) => done(problem === null ? null : { ...problem, leader }));
  }

  /**
   * Answers within a turn. Once a change is committed or refused, the response stays true even if the node stops
   * meanwhile.
   */
  #respond(callback: (leader: LeaderAddress | null) => void): void {
    const leader = this.#context.leader();
    const respond = (): void => callback(leader);
    this.#context.withinTurn(respond, respond);
  }
}

/** `wallMs` is the present time; raft knows only how long ago things were. */
function describeReplica(replica: RaftReplica, wallMs: number): ReplicaDescription {
  const timestamp = (msAgo: number | null): number | null => (msAgo === null ? null : Math.round(wallMs - msAgo));
  return {
    id: replica.id,
    directoryId: replica.directoryId,
    endpoints: replica.endpoints,
    logEndOffset: replica.logEndOffset,
    lastFetchTimestampMs: timestamp(replica.msSinceLastFetch),
    lastCaughtUpTimestampMs: timestamp(replica.msSinceCaughtUp),
  };
}

function unknown(why: string): Failure {
  return failure('OUTCOME_UNKNOWN', `${why}; check the voters before you retry`);
}
