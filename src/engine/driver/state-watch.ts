/**
 * Detects controllers with different states: each sends the leader, with a fetch, the hashes of its state at common
 * offsets. The leader compares them, and raises an alarm that stays until they agree again.
 *
 * Invariants
 *   W1  a follower sends each leader all its hashes once, and again until such a fetch was answered
 *   W2  the leader counts only hashes from members of its own quorum, in its own epoch
 */
import type { Clock } from '../../base/clock.ts';
import type { Offset } from '../../base/ids.ts';
import type { MetadataState } from '../../metadata/metadata-state.ts';
import type { CorrelationId, RaftEffect } from '../../raft/events.ts';
import type { RaftRequest, RaftResponse } from '../../raft/messages.ts';
import type { RaftOptions } from '../../raft/options.ts';
import type { Raft } from '../../raft/raft.ts';
import { type StateAlarm, stateAlarmText } from '../../schema/state-alarm.ts';
import { ControllerLevels } from './controller-levels.ts';
import type { DriverObserver } from './options.ts';
import type { RaftInbox, Transport } from './ports.ts';
import { type ComparedMember, StateComparison } from './state-comparison.ts';
import { StateHashes } from './state-hashes.ts';

export interface StateWatchParts {
  readonly raftOptions: Pick<RaftOptions, 'self' | 'clusterId'>;
  readonly raft: Pick<Raft, 'ledEpoch' | 'describe'>;
  readonly clock: Clock;
  /** Number of offsets between two hashes; see {@link StateHashes}. */
  readonly hashInterval: number;
  readonly report: DriverObserver['log'];
}

export class StateWatch {
  readonly #parts: StateWatchParts;
  readonly #hashes: StateHashes;
  readonly #comparison = new StateComparison();
  /** The hashes that the last answered fetch had sent, and in which epoch. */
  #told = { version: 0, epoch: 0 };
  /** The fetch with new hashes that has no answer yet. */
  #telling: { readonly correlationId: CorrelationId; readonly version: number; readonly epoch: number } | null = null;
  /** The leader's own hashes that were compared, and in which epoch. */
  #compared = { version: 0, epoch: 0 };
  /** The newest version of this node's hashes that has been logged. */
  #reported = 0;
  #alarm: StateAlarm | null = null;
  /** Which metadata.version the other controllers support. */
  readonly levels: ControllerLevels;

  constructor(parts: StateWatchParts) {
    this.#parts = parts;
    this.levels = new ControllerLevels(parts);
    this.#hashes = new StateHashes(parts.clock, parts.hashInterval);
  }

  /** The alarm, at the leader; null: none, or this node does not lead. */
  get alarm(): StateAlarm | null {
    return this.#parts.raft.ledEpoch !== null ? this.#alarm : null;
  }

  applied(state: MetadataState, startOffset: number): void {
    this.#hashes.applied(state, startOffset);
  }

  /** The state was rolled back to `endOffset`. */
  rolledBack(endOffset: Offset): void {
    this.#hashes.rolledBack(endOffset);
  }

  /** Another state replaces this one. */
  replaced(): void {
    this.#hashes.abandon();
  }

  /** Works until `untilMs`. Returns whether there is more to do at once. */
  run(untilMs: number, stableOffset: Offset): boolean {
    const more = this.#hashes.run(untilMs, stableOffset);
    const epoch = this.#parts.raft.ledEpoch;
    const { version, kept } = this.#hashes;
    const newest = kept.at(-1);
    if (version !== this.#reported && newest !== undefined) {
      this.#reported = version;
      this.#parts.report('debug', 'state-hash-taken', { ...newest });
    }
    if (epoch !== null && version > 0 && (this.#compared.version !== version || this.#compared.epoch !== epoch)) {
      this.#compared = { version, epoch };
      this.#compare();
    }
    return more;
  }

  /** Sends a request of this node, and adds new hashes to a fetch. */
  send(
    transport: Transport,
    { to, endpoints, correlationId, request }: Extract<RaftEffect, { kind: 'request' }>,
  ): void {
    transport.request(to, endpoints, correlationId, this.#outgoing(correlationId, this.levels.told(request)));
  }

  /** Wraps the inbox, to note the hashes in incoming fetches. */
  watched(inbox: RaftInbox): RaftInbox {
    return {
      ...inbox,
      request: (replyTo, request) => {
        inbox.request(replyTo, request);
        this.#heard(request);
        this.levels.heard(request);
      },
      response: (from, correlationId, response) => {
        this.#answered(correlationId, response);
        inbox.response(from, correlationId, response);
      },
    };
  }

  #outgoing(correlationId: CorrelationId, request: RaftRequest): RaftRequest {
    const { kept, version } = this.#hashes;
    const isTold = this.#told.version === version && this.#told.epoch === request.epoch;
    if (request.kind !== 'Fetch' || isTold || kept.length === 0) return request;
    this.#telling = { correlationId, version, epoch: request.epoch };
    return { ...request, stateHashes: kept };
  }

  #answered(correlationId: CorrelationId, response: RaftResponse): void {
    const telling = this.#telling;
    if (telling?.correlationId !== correlationId) return;
    this.#telling = null;
    if (response.error === 'NONE' && response.epoch === telling.epoch) this.#told = telling;
  }

  /** Called after consensus has processed the request: if its sender can be a member, it is one now. */
  #heard(request: RaftRequest): void {
    if (request.kind !== 'Fetch' || request.stateHashes.length === 0) return;
    const { raftOptions, raft } = this.#parts;
    if (request.epoch !== raft.ledEpoch || request.clusterId !== raftOptions.clusterId) return;
    const { id, directoryId } = request.replica;
    const isMember = this.#members().some(
      (member) => member.id === id && (member.directoryId === null || member.directoryId === directoryId),
    );
    if (!isMember) return;
    this.#comparison.note(id, directoryId, request.stateHashes);
    this.#compare();
  }

  #compare(): void {
    const { raftOptions, report } = this.#parts;
    const { self } = raftOptions;
    this.#comparison.note(self.id, self.directoryId, this.#hashes.kept);
    const before = this.#alarm;
    const alarm = this.#comparison.judge(this.#members());
    this.#alarm = alarm;
    if (alarm !== null && JSON.stringify(alarm) !== JSON.stringify(before))
      report('error', 'states-differ', { message: stateAlarmText(alarm, self.id), ...alarm });
    if (alarm === null && before !== null) report('info', 'states-agree-again', { offset: before.offset });
  }

  #members(): ComparedMember[] {
    const { voters, observers } = this.#parts.raft.describe(this.#parts.clock.monotonicMs());
    return [
      ...voters.map(({ id, directoryId }) => ({ id, directoryId, isVoter: true })),
      ...observers.map(({ id, directoryId }) => ({ id, directoryId, isVoter: false })),
    ];
  }
}
