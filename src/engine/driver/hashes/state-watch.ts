/**
 * Detects controllers with different states: each sends the leader, with a fetch, the hashes of its state at common
 * offsets. The leader compares them, and raises an alarm that stays until they agree again.
 *
 * Invariants:
 * 1. A follower sends each leader all its hashes once, and again until such a fetch was answered.
 * 2. The leader counts only hashes from members of its own quorum, in its own epoch.
 */

import type { Offset } from '../../../base/ids.ts';
import type { CorrelationId, RaftEffect } from '../../../raft/events.ts';
import { matches } from '../../../raft/membership/voters.ts';
import type { RaftRequest, RaftResponse } from '../../../raft/messages.ts';
import type { Raft } from '../../../raft/raft.ts';
import type { RaftInbox } from '../../../raft/transport.ts';
import { type StateAlarm, stateAlarmText } from '../../../schema/state-alarm.ts';
import type { DriverContext } from '../context.ts';
import { ControllerLevels, isFetchOfOwnEpoch, type MembershipDependencies, membersOf } from '../controller-levels.ts';
import { STATE_HASH_INTERVAL } from '../options.ts';
import { StateComparison } from './state-comparison.ts';
import { StateHashes } from './state-hashes.ts';

type Dependencies = MembershipDependencies &
  Pick<DriverContext, 'clock' | 'options' | 'raftOptions' | 'report' | 'transport'> & {
    readonly raft: Pick<Raft, 'ledEpoch'>;
  };

export class StateWatch {
  readonly #context: Dependencies;
  readonly hashes: StateHashes;
  readonly #comparison = new StateComparison();
  /** The hashes that the last answered fetch had sent, and in which epoch. */
  #lastSent = { version: 0, epoch: 0 };
  /** The fetch with new hashes that has no response yet. */
  #inFlight: { readonly correlationId: CorrelationId; readonly version: number; readonly epoch: number } | null = null;
  /** The leader's own hashes that were compared, and in which epoch. */
  #compared = { version: 0, epoch: 0 };
  /** The newest version of this node's hashes that has been logged. */
  #reported = 0;
  #alarm: StateAlarm | null = null;
  /** Which metadata.version the other controllers support. */
  readonly levels: ControllerLevels;

  constructor(context: Dependencies) {
    this.#context = context;
    this.levels = new ControllerLevels(context);
    this.hashes = new StateHashes(context.clock, context.options.log.stateHashIntervalRecords ?? STATE_HASH_INTERVAL);
  }

  /** The alarm, at the leader; null: none, or this node does not lead. */
  get alarm(): StateAlarm | null {
    return this.#context.raft.ledEpoch !== null ? this.#alarm : null;
  }

  /** Works until `untilMs`. Returns whether there is more to do at once. */
  run(untilMs: number, stableOffset: Offset): boolean {
    const more = this.hashes.run(untilMs, stableOffset);
    const epoch = this.#context.raft.ledEpoch;
    const { version, kept } = this.hashes;
    const newest = kept.at(-1);
    if (version !== this.#reported && newest !== undefined) {
      this.#reported = version;
      this.#context.report('debug', 'state-hash-taken', { ...newest });
    }
    if (epoch !== null && version > 0 && (this.#compared.version !== version || this.#compared.epoch !== epoch)) {
      this.#compared = { version, epoch };
      this.#compare();
    }
    return more;
  }

  /** Sends a request of this node, and adds new hashes to a fetch. */
  send({ to, endpoints, correlationId, request }: Extract<RaftEffect, { kind: 'request' }>): void {
    this.#context.transport.request(
      to,
      endpoints,
      correlationId,
      this.#outgoing(correlationId, this.levels.withLevels(request)),
    );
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
        this.#onResponse(correlationId, response);
        inbox.response(from, correlationId, response);
      },
    };
  }

  #outgoing(correlationId: CorrelationId, request: RaftRequest): RaftRequest {
    const { kept, version } = this.hashes;
    const isUpToDate = this.#lastSent.version === version && this.#lastSent.epoch === request.epoch;
    if (request.kind !== 'Fetch' || isUpToDate || kept.length === 0) return request;
    this.#inFlight = { correlationId, version, epoch: request.epoch };
    return { ...request, stateHashes: kept };
  }

  #onResponse(correlationId: CorrelationId, response: RaftResponse): void {
    const inFlight = this.#inFlight;
    if (inFlight?.correlationId !== correlationId) return;
    this.#inFlight = null;
    if (response.error === 'NONE' && response.epoch === inFlight.epoch) this.#lastSent = inFlight;
  }

  /** Called after consensus has processed the request: if its sender can be a member, it is one now. */
  #heard(request: RaftRequest): void {
    if (!isFetchOfOwnEpoch(this.#context, request) || request.stateHashes.length === 0) return;
    const { replica, stateHashes } = request;
    if (!membersOf(this.#context).some((member) => matches(member, replica))) return;
    this.#comparison.note(replica.id, replica.directoryId, stateHashes);
    this.#compare();
  }

  #compare(): void {
    const { raftOptions, report } = this.#context;
    const { self } = raftOptions;
    this.#comparison.note(self.id, self.directoryId, this.hashes.kept);
    const before = this.#alarm;
    const alarm = this.#comparison.compare(membersOf(this.#context));
    this.#alarm = alarm;
    if (alarm !== null && JSON.stringify(alarm) !== JSON.stringify(before))
      report('error', 'states-differ', { message: stateAlarmText(alarm, self.id), ...alarm });
    if (alarm === null && before !== null) report('info', 'states-agree-again', { offset: before.offset });
  }
}
