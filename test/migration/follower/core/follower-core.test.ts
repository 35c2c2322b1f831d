/** A stand-in among Kafka voters that do anything that Raft allows, in any order, and with power losses. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { must } from '../../../../src/base/assert.ts';
import { ERROR_NUMBERS } from '../../../../src/base/error.ts';
import { SeededRandom } from '../../../../src/base/random.ts';
import {
  type FileChange,
  FOLLOWER_LIMITS,
  type FollowerEffect,
  type FollowerEvent,
  type StoredVoter,
} from '../../../../src/migration/follower/core/events.ts';
import { FollowerCore, NOTHING_STORED } from '../../../../src/migration/follower/core/follower-core.ts';
import type { CheckedBatch } from '../../../../src/net/kafka/log/checked-batch.ts';
import * as kafka from './kafka-messages.ts';

const CONFIG = {
  self: { id: 1, directoryId: kafka.uuidOf(1) },
  clusterId: kafka.CLUSTER_ID,
  bootstrapServers: [],
  voters: [1, 2, 3].map(kafka.peer),
  listenerName: null,
  limits: FOLLOWER_LIMITS,
};

type Fetch = Extract<FollowerEffect, { kind: 'fetch' }>;
/** The epoch of each record. */
type Epochs = readonly number[];

class Quorum {
  readonly #random: SeededRandom;
  /** The log of each epoch's leader. Former leaders go on serving. */
  readonly #logs = new Map<number, number[]>([[1, [1]]]);
  readonly #votes = new Map<number, number>();
  readonly #campaigns: kafka.Campaign[] = [];
  #epoch = 1;
  #highWatermark = 0;
  #disk: StoredVoter = NOTHING_STORED;
  #writes: FileChange[] = [];
  #fetches: Fetch[] = [];
  #core = new FollowerCore(CONFIG, NOTHING_STORED, 0);
  #nowMs = 0;
  #newestEpochSent = 0;
  /** What the core has reported as committed since its start. */
  committed: number[] = [];

  constructor(seed: number) {
    this.#random = new SeededRandom(seed);
  }

  get leaderLog(): number[] {
    return must(this.#logs.get(this.#epoch), 'the newest epoch has a leader');
  }

  actAtRandom(): void {
    const actions = [
      ...Array.from({ length: 4 }, () => [() => this.#flush(), () => this.#serveFetch(), () => this.#wait(60)]).flat(),
      () => this.leaderLog.push(this.#epoch),
      () => this.leaderLog.push(this.#epoch),
      () => this.#commit(),
      () => this.#elect(),
      () => this.#campaign(),
      () => this.#campaign(),
      () => this.#announce(),
      () => this.#loseResponse(),
      () => this.#losePowerSeldom(),
    ];
    actions[this.#random.nextInt(actions.length)]?.();
  }

  /** A new leader commits all of its log, and nothing fails any more. */
  heal(): void {
    this.#elect();
    this.#elect();
    this.#commit();
    for (let round = 0; round < 80; round++) {
      this.#flush();
      this.#serveFetch();
      this.#wait(100);
    }
  }

  #step(event: FollowerEvent): void {
    for (const effect of this.#core.step(event, this.#nowMs)) {
      if (effect.kind === 'fail') throw new Error(effect.failure.message);
      if (effect.kind === 'write') this.#writes.push(effect.change);
      if (effect.kind === 'fetch') this.#checkFetch(effect);
      if (effect.kind === 'respond') this.#checkResponse(effect);
      if (effect.kind === 'commit') {
        this.committed.push(...epochsOf(effect.batches));
        expect(this.committed).toEqual(this.leaderLog.slice(0, Math.min(this.committed.length, this.#highWatermark)));
      }
    }
  }

  #checkFetch(fetch: Fetch): void {
    const { fetchOffset, lastFetchedEpoch, currentLeaderEpoch = -1 } = partitionOf(fetch);
    const { batches, quorumState } = this.#disk;
    expect([fetchOffset, lastFetchedEpoch]).toEqual([batches.length, batches.at(-1)?.epoch ?? 0]);
    expect(currentLeaderEpoch).toBe(quorumState.epoch);
    expect(currentLeaderEpoch).toBeGreaterThanOrEqual(this.#newestEpochSent);
    this.#newestEpochSent = currentLeaderEpoch;
    this.#fetches.push(fetch);
  }

  #checkResponse({ id, body }: Extract<FollowerEffect, { kind: 'respond' }>): void {
    // The response to a leader that resigns tells it nothing.
    if (body.errorCode === ERROR_NUMBERS.BROKER_NOT_AVAILABLE) return;
    const { leaderEpoch, voteGranted } = must(body.topics[0]?.partitions[0], 'the request was valid');
    expect(this.#disk.quorumState.epoch).toBeGreaterThanOrEqual(leaderEpoch);
    this.#newestEpochSent = Math.max(this.#newestEpochSent, leaderEpoch);
    const campaign = this.#campaigns[id];
    if (!voteGranted || campaign === undefined) return;
    const { replicaId, replicaEpoch, lastOffset, lastOffsetEpoch } = campaign;
    expect(this.#votes.get(replicaEpoch) ?? replicaId).toBe(replicaId);
    this.#votes.set(replicaEpoch, replicaId);
    const { batches } = this.#disk;
    expect(lastOffsetEpoch - (batches.at(-1)?.epoch ?? 0) || lastOffset - batches.length).toBeGreaterThanOrEqual(0);
  }

  #wait(ms: number): void {
    this.#nowMs += ms;
    this.#step({ kind: 'tick' });
  }

  #flush(): void {
    const change = this.#writes.shift();
    if (change === undefined) return;
    const { batches } = this.#disk;
    if (change.kind === 'quorumState') this.#disk = { ...this.#disk, quorumState: change.state };
    if (change.kind === 'append') this.#disk = { ...this.#disk, batches: [...batches, ...change.batches] };
    if (change.kind === 'truncate') this.#disk = { ...this.#disk, batches: batches.slice(0, change.endOffset) };
    this.#step({ kind: 'written' });
  }

  #losePowerSeldom(): void {
    if (this.#random.nextInt(3) > 0) return;
    [this.#writes, this.#fetches, this.committed] = [[], [], []];
    this.#core = new FollowerCore(CONFIG, this.#disk, this.#nowMs);
  }

  #commit(): void {
    this.#highWatermark = this.leaderLog.length;
  }

  /** The new leader has all that is committed, and any part of the rest of any such log. */
  #elect(): void {
    const committed = this.leaderLog.slice(0, this.#highWatermark);
    const logs = [...this.#logs.values()].filter((log) => committed.every((epoch, at) => log[at] === epoch));
    const log = must(logs[this.#random.nextInt(logs.length)], "the leader's log has all");
    const length = committed.length + this.#random.nextInt(log.length - committed.length + 1);
    this.#epoch++;
    this.#logs.set(this.#epoch, [...log.slice(0, length), this.#epoch]);
  }

  #campaign(): void {
    const replicaEpoch = this.#epoch + this.#random.nextInt(2);
    const lastOffsetEpoch = Math.max(0, replicaEpoch - 1 - this.#random.nextInt(3));
    const lastOffset = this.#random.nextInt(this.leaderLog.length + 2);
    const campaign = { replicaId: 2 + this.#random.nextInt(2), replicaEpoch, lastOffset, lastOffsetEpoch };
    this.#step({ kind: 'Vote', id: this.#campaigns.push(campaign) - 1, body: kafka.voteRequest(campaign) });
  }

  #announce(): void {
    const epoch = Math.max(1, this.#epoch - this.#random.nextInt(2));
    if (this.#random.nextInt(2) === 0)
      this.#step({ kind: 'BeginQuorumEpoch', id: -1, body: kafka.beginRequest(leaderOf(epoch), epoch) });
    else this.#step({ kind: 'EndQuorumEpoch', id: -1, body: kafka.endRequest(leaderOf(epoch), epoch) });
  }

  #takeFetch(): Fetch | undefined {
    return this.#fetches.splice(this.#random.nextInt(this.#fetches.length || 1), 1)[0];
  }

  #loseResponse(): void {
    const fetch = this.#takeFetch();
    if (fetch !== undefined) this.#step({ kind: 'fetchFailed', id: fetch.id, failure: 'silent', message: 'lost' });
  }

  #serveFetch(): void {
    const fetch = this.#takeFetch();
    if (fetch !== undefined)
      this.#step({ kind: 'fetched', id: fetch.id, body: kafka.fetchResponse(this.#outcome(fetch)) });
  }

  #outcome(fetch: Fetch): kafka.FetchOutcome {
    const { fetchOffset, lastFetchedEpoch = 0, currentLeaderEpoch: epoch = 0 } = partitionOf(fetch);
    const log = this.#logs.get(epoch);
    const isDeposed = epoch < this.#epoch && this.#random.nextInt(3) === 0;
    if (log === undefined || isDeposed || fetch.to.host !== kafka.peer(leaderOf(epoch)).address.host)
      return { leaderId: leaderOf(this.#epoch), leaderEpoch: this.#epoch, error: 'NOT_LEADER_OR_FOLLOWER' };
    const leader = { leaderId: leaderOf(epoch), leaderEpoch: epoch };
    const endOffset = log.findLastIndex((one) => one <= lastFetchedEpoch) + 1;
    const shared = log[endOffset - 1] ?? 0;
    if (shared !== lastFetchedEpoch || endOffset < fetchOffset)
      return { ...leader, highWatermark: this.#highWatermark, divergingEpoch: { epoch: shared, endOffset } };
    const next = log.slice(fetchOffset, fetchOffset + 1 + this.#random.nextInt(4));
    const records = kafka.bytesOf(next.map((one, index) => kafka.batch(fetchOffset + index, one)));
    return { ...leader, records, highWatermark: epoch === this.#epoch ? this.#highWatermark : -1 };
  }
}

function leaderOf(epoch: number): number {
  return 2 + (epoch % 2);
}

function partitionOf({ body }: Fetch): Fetch['body']['topics'][number]['partitions'][number] {
  return must(body.topics[0]?.partitions[0], 'a fetch names the partition');
}

function epochsOf(batches: readonly CheckedBatch[]): Epochs {
  return batches.map(({ epoch }) => epoch);
}

it('acknowledges only flushed records, votes once in an epoch, commits only what is committed, and catches up', async () => {
  const run = (seed: number): void => {
    const quorum = new Quorum(seed);
    for (let step = 0; step < 300; step++) quorum.actAtRandom();
    quorum.heal();
    expect(quorum.committed).toEqual(quorum.leaderLog);
  };
  await fc.assert(fc.property(fc.nat(), run), { numRuns: 30 });
});
