/**
 * Node 1 in any role, with a clock and a record of its effects. The test plays all other nodes.
 *
 * By default the voters are 1, 2 and 3, the epoch is 3, and the log has 5 records of epoch 2. Every random delay is the
 * shortest possible: an election round takes 150 ms, and the next one begins 30 ms after a lost one.
 */

import { assert, must } from '../../src/base/assert.ts';
import { epoch, type NodeId, offset } from '../../src/base/ids.ts';
import type { Random } from '../../src/base/random.ts';
import { Core, refusalOf } from '../../src/raft/core.ts';
import type { QuorumState, RaftEffect, RaftEvent, ReplyTo, RoleName } from '../../src/raft/events.ts';
import type { RestoredLog } from '../../src/raft/log-view.ts';
import type { TransferResult, VoterChangeResult } from '../../src/raft/membership/voter-changes.ts';
import type { ReplicaKey, Voter } from '../../src/raft/membership/voters.ts';
import type { RaftRequest, RaftResponse } from '../../src/raft/messages.ts';
import { type RaftOptions, type RaftOptionsInput, resolveRaftOptions } from '../../src/raft/options.ts';
import { Raft } from '../../src/raft/raft.ts';
import type { VotersRecord } from '../../src/raft/records.ts';
import { because } from '../../src/raft/role-change-reason.ts';
import type { Prospective } from '../../src/raft/roles.ts';
import type { RaftStatus } from '../../src/raft/status.ts';
import { enterProspective } from '../../src/raft/transitions.ts';
import { endpointsOf } from './cluster.ts';
import { draft, NO_STATE, restored } from './one-raft.ts';
import { fetchOf, keyFor } from './peer-messages.ts';

type Effect<K extends RaftEffect['kind']> = Extract<RaftEffect, { kind: K }>;
type Kind = RaftRequest['kind'];

export interface Setup {
  readonly voters?: readonly (NodeId | Voter)[];
  readonly removed?: readonly ReplicaKey[];
  readonly kraftVersion?: number;
  readonly state?: Partial<QuorumState>;
  readonly log?: Partial<RestoredLog>;
  readonly options?: Partial<RaftOptionsInput>;
  readonly startMs?: number;
}

export const NEVER: number = Number.POSITIVE_INFINITY;
export const FIVE_VOTERS: Setup = { voters: [1, 2, 3, 4, 5] };
export const OBSERVER: Setup = { voters: [2, 3] };
export const EMPTY: Setup = { log: restored([1, 2, 3]) };
const LOWEST: Random = { nextUint32: () => 0, nextInt: () => 0, bytes: (n) => new Uint8Array(n) };

export function voterOf(id: NodeId, fields: Partial<Voter> = {}): Voter {
  return { ...keyFor(id), endpoints: endpointsOf(id), kraftVersion: { min: 0, max: 1 }, ...fields };
}

export function votersRecord(voters: readonly (NodeId | Voter)[], removed: readonly ReplicaKey[] = []): VotersRecord {
  return { kind: 'Voters', voters: voters.map((each) => (typeof each === 'number' ? voterOf(each) : each)), removed };
}

function startOf(setup: Setup): [RaftOptions, RestoredLog, Random, number] {
  const log = restored([], {
    quorumState: { ...NO_STATE, leaderEpoch: epoch(3), ...setup.state },
    epochs: [{ epoch: epoch(2), startOffset: offset(0) }],
    logEndOffset: offset(5),
    controlRecords: [
      { offset: 1, record: { kind: 'KRaftVersion', kraftVersion: setup.kraftVersion ?? 1 } },
      { offset: 2, record: votersRecord(setup.voters ?? [1, 2, 3], setup.removed) },
    ],
    ...setup.log,
  });
  const options = resolveRaftOptions({ clusterId: 'c', self: keyFor(1), endpoints: endpointsOf(1), ...setup.options });
  return [options, log, LOWEST, setup.startMs ?? 0];
}

/** The shared state alone, for tests of a single rule. */
export function coreOf(setup: Setup = {}): Core {
  return new Core(...startOf(setup));
}

/** Begins a pre-vote in which these voters have responded. */
export function preVoteIn(core: Core, granted: readonly NodeId[], rejected: readonly NodeId[] = []): Prospective {
  enterProspective(core, because('no-leader', 'the test begins a pre-vote'));
  const { role } = core;
  assert(role.kind === 'prospective', 'the pre-vote has begun');
  for (const id of granted) role.tally.settle(id, 'granted');
  for (const id of rejected) role.tally.settle(id, 'rejected');
  return role;
}

export class Replica {
  readonly raft: Raft;
  nowMs: number;
  /** Whether the quorum state becomes durable only with `persistState`, and not at once. */
  hasSlowDisk = false;
  lastReplyTo = 0 as ReplyTo;
  readonly #effects: RaftEffect[] = [];

  constructor(setup: Setup = {}) {
    this.raft = new Raft(...startOf(setup));
    this.nowMs = setup.startMs ?? 0;
    this.#collect();
  }

  get status(): RaftStatus {
    return this.raft.status();
  }

  /** All effects of this kind since the start. */
  emitted<K extends RaftEffect['kind']>(kind: K): Effect<K>[] {
    this.#collect();
    return this.#effects.filter((effect): effect is Effect<K> => effect.kind === kind);
  }

  sent(kind: Kind, to?: NodeId): Effect<'request'>[] {
    return this.emitted('request').filter((each) => each.request.kind === kind && each.to === (to ?? each.to));
  }

  step(event: RaftEvent): this {
    this.raft.step(event, this.nowMs);
    this.#collect();
    return this;
  }

  /** Sets the clock without regard to deadlines, as after a pause of the process. */
  jumpTo(nowMs: number): this {
    this.nowMs = nowMs;
    return this.step({ kind: 'tick' });
  }

  /** Wakes the node at each of its deadlines. Returns when the condition came true, or NEVER. */
  timeOf(condition: () => boolean, limitMs: number = this.nowMs + 2000): number {
    while (!condition()) {
      const { nextDeadlineMs } = this.raft;
      if (nextDeadlineMs > limitMs) return NEVER;
      assert(nextDeadlineMs > this.nowMs, 'a deadline that has passed would keep the driver busy');
      this.jumpTo(nextDeadlineMs);
    }
    return this.nowMs;
  }

  timeOfRole(role: RoleName): number {
    return this.timeOf(() => this.status.role === role);
  }

  timeOfNext(kind: Kind, to?: NodeId): number {
    const before = this.sent(kind, to).length;
    return this.timeOf(() => this.sent(kind, to).length > before);
  }

  /** Lets time pass. The `repeated` requests arrive every 100 ms, and at the end. */
  runTo(endMs: number, ...repeated: readonly RaftRequest[]): this {
    while (this.nowMs < endMs) {
      const nextMs = repeated.length > 0 ? Math.min(endMs, this.nowMs + 100) : endMs;
      this.timeOf(() => false, nextMs);
      this.jumpTo(nextMs).receive(...repeated);
    }
    return this;
  }

  receive(...requests: readonly RaftRequest[]): this {
    for (const request of requests) {
      this.lastReplyTo = (this.lastReplyTo + 1) as ReplyTo;
      this.step({ kind: 'request', replyTo: this.lastReplyTo, request });
    }
    return this;
  }

  /** The response to a request, by default the last one; undefined while it waits. */
  responseTo(replyTo: ReplyTo = this.lastReplyTo): RaftResponse | undefined {
    const found = this.emitted('respond').filter((effect) => effect.replyTo === replyTo);
    assert(found.length <= 1, 'a request gets only one response');
    return found[0]?.response;
  }

  call(request: RaftRequest): RaftResponse | undefined {
    return this.receive(request).responseTo();
  }

  /** Responds to the last request of this kind. By default the response has no error, no content and no vote. */
  respond<K extends Kind>(from: NodeId, kind: K, fields: Partial<Extract<RaftResponse, { kind: K }>> = {}): this {
    const { correlationId, request } = this.lastSent(kind, from);
    const response = { ...refusalOf(request, { error: 'NONE', epoch: request.epoch, leader: null }), ...fields };
    return this.step({ kind: 'response', from, correlationId, response });
  }

  fail(to: NodeId, kind: Kind): this {
    return this.step({ kind: 'requestFailed', to, correlationId: this.lastSent(kind, to).correlationId });
  }

  lastSent(kind: Kind, to?: NodeId): Effect<'request'> {
    return must(this.sent(kind, to).at(-1), `no ${kind} was sent`);
  }

  /** Appends one record, and flushes it. */
  write(): this {
    assert(this.raft.append(draft(10), this.nowMs).kind === 'appended', 'the record is accepted');
    return this.flush();
  }

  flush(): this {
    const { generation, logEndOffset } = this.status;
    return this.step({ kind: 'persisted', generation, endOffset: logEndOffset });
  }

  persistState(): this {
    return this.step({ kind: 'statePersisted', version: this.emitted('persistState').at(-1)?.version ?? 0 });
  }

  #collect(): void {
    const effects = this.raft.takeEffects();
    this.#effects.push(...effects);
    if (!this.hasSlowDisk && effects.some(({ kind }) => kind === 'persistState')) this.persistState();
  }
}

/** Has sent its first fetch to leader 2. */
export function following(setup: Setup = {}): Replica {
  return new Replica({ ...setup, state: { leaderId: 2, ...setup.state } });
}

/** Has asked for pre-votes. */
export function preVoting(setup: Setup = {}): Replica {
  return new Replica(setup);
}

/** Has asked for votes in epoch 4. */
export function campaigning(setup: Setup = {}): Replica {
  return winRound(preVoting(setup), 'prospective');
}

/** Leads epoch 4, and has announced that. Its first record, at offset 5, is not committed. */
export function elected(setup: Setup = {}): Replica {
  return winRound(campaigning(setup), 'candidate');
}

/** Leads epoch 4. All voters have fetched the whole log, which ends at offset 6. */
export function leading(setup: Setup = {}): Replica {
  const node = elected(setup).flush();
  for (const { id } of node.status.voters)
    if (id !== 1) node.respond(id, 'BeginQuorumEpoch').receive(fetchOf(id, node.raft.logEndOffset));
  return node;
}

function winRound(node: Replica, role: RoleName): Replica {
  for (const { id } of node.status.voters)
    if (id !== 1 && node.status.role === role) node.respond(id, 'Vote', { voteGranted: true });
  return node;
}

/** The code and message of a failure, or the kind of another result. */
export function outcomeOf(result: VoterChangeResult | TransferResult): string {
  return result.kind === 'refused' ? `${result.failure.code}: ${result.failure.message}` : result.kind;
}
