/**
 * Runs the follower of Kafka's quorum on a link, a disk and a scheduler, as a shadow or as a stand-in.
 *
 * Invariants:
 * 1. Once it has sealed, stopped or failed, it sends no request and no response, and starts no write.
 * 2. `sealed` is called when the disk is idle and all that is known to be committed is applied. So the files continue
 *    `committed()`, and neither changes again.
 */
import { assert, assertNever, must } from '../../base/assert.ts';
import type { Clock } from '../../base/clock.ts';
import { errorOf, QuorateError } from '../../base/error.ts';
import { epoch, type NodeId, ZERO_EPOCH, ZERO_OFFSET } from '../../base/ids.ts';
import type { Uuid } from '../../base/uuid.ts';
import type { Address } from '../../config/address.ts';
import type { Scheduler } from '../../engine/driver/ports.ts';
import type { Disk } from '../../engine/storage/disk.ts';
import type { RequestBody, ResponseFields } from '../../net/kafka/wire/apis.ts';
import type { KafkaLink, LinkFailure } from '../kafka-link.ts';
import { CommittedReplay } from './committed-replay.ts';
import {
  type ElectionRequest,
  type FileChange,
  FOLLOWER_LIMITS,
  type FollowerEffect,
  type FollowerEvent,
  type FollowerLimits,
  type StoredVoter,
} from './core/events.ts';
import { FollowerCore, NOTHING_STORED } from './core/follower-core.ts';
import { KafkaFiles } from './kafka-files.ts';
import type { ReplayedLog } from './kafka-replayer.ts';
import type { FollowedQuorum, FollowerObserver, FollowerStatus, KafkaVoter } from './ports.ts';
import { QuorumLookup } from './quorum-lookup.ts';

export interface FollowerOptions {
  readonly link: KafkaLink;
  /** For this follower alone, because a scheduler has one timer. */
  readonly scheduler: Scheduler;
  readonly clock: Clock;
  readonly observer: FollowerObserver;
  /** null: whichever cluster answers. */
  readonly clusterId: string | null;
  readonly bootstrapServers: readonly Address[];
  /** Those of controller.quorum.voters, or none. */
  readonly voters: readonly KafkaVoter[];
  /** The listener on which voters are reached; null: their first. */
  readonly listenerName: string | null;
  /** Default: `FOLLOWER_LIMITS`. */
  readonly limits?: Partial<FollowerLimits>;
}

export interface StandInOptions extends FollowerOptions {
  readonly clusterId: string;
  /** The directory that has Kafka's `__cluster_metadata-0`. */
  readonly disk: Disk;
  readonly nodeId: NodeId;
  readonly directoryId: Uuid;
  /** The size from which a new segment is begun. */
  readonly segmentBytes?: number;
  /** Whether Quorate can take over this cluster. Called again and again while it is time to seal. */
  maySeal(): boolean;
  /** It has left Kafka's quorum for good, and the files may be converted (invariant 2). */
  sealed(): void;
}

/** Called once, later. null: close the connection, because the node no longer takes part in Kafka's quorum. */
type Respond<A extends ElectionRequest['kind']> = (response: ResponseFields<A> | null) => void;

interface StandIn {
  readonly options: StandInOptions;
  readonly files: KafkaFiles;
}

export class KafkaFollower implements FollowedQuorum {
  readonly #options: FollowerOptions;
  readonly #standIn: StandIn | null;
  readonly #limits: FollowerLimits;
  readonly #core: FollowerCore;
  readonly #replay = new CommittedReplay();
  readonly #lookup: QuorumLookup;
  readonly #responders = new Map<number, Respond<'Vote'>>();
  #phase: 'following' | 'sealing' | 'ended' = 'following';
  #lastRequestId = 0;
  #pendingWrites = 0;
  #whenIdle: (() => void)[] = [];
  #isTurnDeferred = false;
  #hasChanged = false;
  #failure: string | null = null;

  private constructor(options: FollowerOptions, standIn: StandIn | null, stored: StoredVoter) {
    const { link, clock, clusterId, bootstrapServers, voters, listenerName } = options;
    const self = standIn === null ? null : { id: standIn.options.nodeId, directoryId: standIn.options.directoryId };
    this.#options = options;
    this.#standIn = standIn;
    this.#limits = { ...FOLLOWER_LIMITS, ...options.limits };
    const config = { self, clusterId, bootstrapServers, voters, listenerName, limits: this.#limits };
    this.#core = new FollowerCore(config, stored, clock.monotonicMs());
    this.#lookup = new QuorumLookup(link, clock, listenerName, (event) => this.#handle(event));
  }

  static shadow(options: FollowerOptions): KafkaFollower {
    return new KafkaFollower(options, null, NOTHING_STORED);
  }

  /** Opens Kafka's files and applies the newest snapshot, so `committed()` is never null. Throws QuorateError. */
  static standIn(options: StandInOptions): KafkaFollower {
    const { files, stored } = KafkaFiles.open(options.disk, options.segmentBytes);
    const follower = new KafkaFollower(options, { options, files }, stored);
    follower.#replay.load(stored.snapshot ?? { id: { offset: ZERO_OFFSET, epoch: ZERO_EPOCH }, batches: [] });
    while (!follower.#replay.isIdle) {
      const result = follower.#replayStep();
      if (result instanceof QuorateError) throw result;
    }
    return follower;
  }

  start(): void {
    this.#handle({ kind: 'tick' });
  }

  status(): FollowerStatus {
    const core = this.#core;
    const { leaderHeardAtMs } = core;
    return {
      clusterId: core.clusterId,
      epoch: epoch(core.epoch),
      leader: this.#phase === 'following' ? core.leader : null,
      msSinceLeader: leaderHeardAtMs === null ? null : this.#options.clock.monotonicMs() - leaderHeardAtMs,
      voters: core.voters,
      haveVotersChanged: core.haveVotersChanged,
      isVoter: core.isVoter,
      ...(core.vote !== null && { vote: core.vote }),
      highWatermark: core.highWatermark,
      end: core.end,
      problem: this.#failure ?? core.problem,
    };
  }

  committed(): ReplayedLog | null {
    return this.#replay.current;
  }

  vote(body: RequestBody<'Vote'>, done: Respond<'Vote'>): void {
    this.#serve({ kind: 'Vote', id: ++this.#lastRequestId, body }, done);
  }

  beginEpoch(body: RequestBody<'BeginQuorumEpoch'>, done: Respond<'BeginQuorumEpoch'>): void {
    this.#serve({ kind: 'BeginQuorumEpoch', id: ++this.#lastRequestId, body }, done);
  }

  endEpoch(body: RequestBody<'EndQuorumEpoch'>, done: Respond<'EndQuorumEpoch'>): void {
    this.#serve({ kind: 'EndQuorumEpoch', id: ++this.#lastRequestId, body }, done);
  }

  /** Gives Kafka's first controller of a rolling hand-back its time to start, from now on. */
  awaitKafka(): void {
    this.#handle({ kind: 'kafkaAwaited' });
  }

  /** Leaves Kafka's quorum now, without asking `maySeal`. That is safe at any moment, which the simulator shows. */
  seal(): void {
    assert(this.#standIn !== null, 'a shadow cannot seal');
    if (this.#phase === 'following') this.#leave('sealing');
  }

  /** `done`: the disk is idle. Neither the observer nor `sealed` is called from now on. */
  stop(done: () => void = () => {}): void {
    this.#whenIdle.push(done);
    this.#leave('ended');
  }

  #serve(request: ElectionRequest, done: Respond<'Vote'>): void {
    if (this.#phase !== 'following' || this.#standIn === null) {
      this.#options.scheduler.defer(() => done(null));
      return;
    }
    this.#responders.set(request.id, done);
    // The response may be ready at once, and the caller is not called back from within its call.
    this.#options.scheduler.defer(() => this.#handle(request));
  }

  #handle(event: FollowerEvent): void {
    if (this.#phase !== 'following') return;
    const core = this.#core;
    const { clock, scheduler } = this.#options;
    const [leaderId, epochBefore] = [core.leader?.id, core.epoch];
    const effects = core.step(event, clock.monotonicMs());
    const isLearned = event.kind === 'votersLearned' || event.kind === 'clusterIdLearned';
    if (isLearned || core.leader?.id !== leaderId || core.epoch !== epochBefore) this.#hasChanged = true;
    if (this.#standIn === null) this.#lookup.queryIfNeeded(core);
    scheduler.wakeAt(core.wakeAtMs, () => this.#handle({ kind: 'tick' }));
    for (const effect of effects) if (this.#phase === 'following') this.#perform(effect);
    if (this.#hasChanged || !this.#replay.isIdle || core.isDueToSeal) this.#deferTurn();
  }

  #perform(effect: FollowerEffect): void {
    const { link } = this.#options;
    const timeoutMs = this.#limits.requestTimeoutMs;
    const failed = (id: number, { failure, message }: LinkFailure): FollowerEvent => ({
      kind: 'fetchFailed',
      id,
      failure,
      message,
    });
    switch (effect.kind) {
      case 'fetch':
        link.request(effect.to, 'Fetch', effect.body, timeoutMs, (result) =>
          this.#handle('body' in result ? { kind: 'fetched', id: effect.id, ...result } : failed(effect.id, result)),
        );
        return;
      case 'fetchSnapshot':
        link.request(effect.to, 'FetchSnapshot', effect.body, timeoutMs, (result) =>
          this.#handle(
            'body' in result ? { kind: 'snapshotFetched', id: effect.id, ...result } : failed(effect.id, result),
          ),
        );
        return;
      case 'probe':
        link.probe(effect.to, timeoutMs, (result) =>
          this.#handle({
            kind: 'probed',
            id: effect.id,
            result: 'program' in result ? result.program : result.failure,
          }),
        );
        return;
      case 'write':
        this.#write(effect.change);
        return;
      case 'respond': {
        const respond = must(this.#responders.get(effect.id), 'a request gets one response');
        this.#responders.delete(effect.id);
        respond(effect.body);
        return;
      }
      case 'load':
        this.#replay.load(effect.snapshot);
        return;
      case 'commit':
        this.#replay.add(effect.batches);
        return;
      case 'fail':
        this.#fail(errorOf(effect.failure));
        return;
      default:
        assertNever(effect);
    }
  }

  #write(change: FileChange): void {
    const { options, files } = must(this.#standIn, 'follower-core invariant 4: a shadow writes nothing');
    this.#pendingWrites++;
    // One lane, so that writes end in the order in which the core has asked for them.
    options.disk.run('log', files.apply(change), (error) => {
      this.#pendingWrites--;
      if (error === null) this.#handle({ kind: 'written' });
      else this.#fail(new QuorateError(error.code === 'NO_SPACE' ? 'NO_SPACE' : 'KAFKA_STORAGE_ERROR', error.message));
      if (this.#phase !== 'following') this.#deferTurn();
    });
  }

  #deferTurn(): void {
    if (this.#isTurnDeferred) return;
    this.#isTurnDeferred = true;
    this.#options.scheduler.defer(() => {
      this.#isTurnDeferred = false;
      this.#turn();
    });
  }

  /** Applies one step of committed records, and makes the calls that must not come from within another call. */
  #turn(): void {
    if (this.#phase === 'ended') {
      if (this.#pendingWrites === 0) for (const done of this.#whenIdle.splice(0)) done();
      return;
    }
    const result = this.#replayStep();
    if (result instanceof QuorateError) {
      this.#fail(result);
      return;
    }
    if (result || this.#hasChanged) {
      this.#hasChanged = false;
      this.#options.observer.changed();
    }
    if (this.#replay.isIdle) this.#sealIfDue();
    else this.#deferTurn();
  }

  #sealIfDue(): void {
    const options = this.#standIn?.options;
    if (this.#phase === 'following' && this.#core.isDueToSeal && options?.maySeal() === true) this.seal();
    else if (this.#phase === 'sealing' && this.#pendingWrites === 0) {
      this.#phase = 'ended';
      options?.sealed();
    }
  }

  /** Returns whether `committed()` has changed. */
  #replayStep(): boolean | QuorateError {
    try {
      return this.#replay.step();
    } catch (thrown) {
      if (!(thrown instanceof QuorateError)) throw thrown;
      const { code, message } = thrown;
      const where = `after offset ${this.#replay.current?.end.offset ?? 0}`;
      return new QuorateError(code, `Kafka's metadata ${where} cannot be read: ${message}`, { cause: thrown });
    }
  }

  #fail(error: QuorateError): void {
    if (this.#phase === 'ended') return;
    this.#failure = error.message;
    this.#leave('ended');
    this.#options.observer.failed(error);
  }

  #leave(phase: 'sealing' | 'ended'): void {
    const { scheduler } = this.#options;
    if (this.#phase === 'following') scheduler.wakeAt(Number.POSITIVE_INFINITY, () => {});
    this.#phase = phase;
    for (const respond of this.#responders.values()) scheduler.defer(() => respond(null));
    this.#responders.clear();
    this.#deferTurn();
  }
}
