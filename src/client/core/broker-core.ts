/**
 * BrokerClient's logic as a state machine: events and the time are passed in, effects are returned. It combines four
 * independent parts: the link to the active controller, the lifecycle, the metadata, the ISR changes.
 *
 * Everything uses one link to the active controller. If it breaks, all requests and the follow stream end, and start
 * again on the next link, each by its own rules for requests that may have been applied.
 *
 * Invariants:
 * 1. A request is sent only on the open link, and its response counts only while that link is open.
 * 2. Metadata is followed, and ISR changes are sent, only on a link that the active controller has answered on.
 * 3. After `stopped` or `fatal` nothing more is sent, and every ISR change has been answered.
 */
import { assertNever } from '../../base/assert.ts';
import { type Failure, failure } from '../../base/error.ts';
import type { Random } from '../../base/random.ts';
import { ReplayError } from '../../metadata/apply/replay-error.ts';
import type { MetadataState } from '../../metadata/metadata-state.ts';
import type { CommandResult, LeaderAddress } from '../../schema/descriptions.ts';
import type { BrokerCommand, BrokerEffect, BrokerEvent, StreamNumber } from './broker-events.ts';
import { BrokerLifecycle } from './broker-lifecycle.ts';
import { type BrokerCoreOptions, type ResolvedBrokerCoreOptions, resolveBrokerCoreOptions } from './broker-options.ts';
import { ControllerLink, type LinkNumber, longestBackoffMs } from './controller-link.ts';
import { IsrChanges } from './isr-changes.ts';
import { MetadataFollower } from './metadata-follower.ts';
import { partitionStateOf } from './partition-state.ts';

interface PendingRequest {
  readonly kind: BrokerCommand['kind'];
  readonly sentMs: number;
}

export class BrokerCore {
  readonly #options: ResolvedBrokerCoreOptions;
  readonly #link: ControllerLink;
  readonly #lifecycle: BrokerLifecycle;
  readonly #follower: MetadataFollower;
  readonly #isrChanges: IsrChanges;
  readonly #pending = new Map<number, PendingRequest>();
  #lastCorrelationId = 0;
  #followNotBeforeMs = 0;
  #followFailures = 0;
  #started = false;
  #ended = false;
  /** Effects of the current step. */
  #out: BrokerEffect[] = [];

  /** `random` is used for backoff and for choosing a controller. Throws INVALID_ARGUMENT. */
  constructor(options: BrokerCoreOptions, random: Random) {
    this.#options = resolveBrokerCoreOptions(options);
    this.#link = new ControllerLink(this.#options.bootstrap, random, this.#options);
    this.#lifecycle = new BrokerLifecycle(this.#options, random);
    this.#isrChanges = new IsrChanges(this.#options, (topicId, partition) => {
      const { image } = this.#follower;
      return image === null ? null : partitionStateOf(image, topicId, partition);
    });
    this.#follower = new MetadataFollower(this.#options.brokerId, {
      watches: () => this.#isrChanges.watches,
      touched: (topicId, partition) => this.#isrChanges.touched(topicId, partition, this.#out),
    });
  }

  get options(): ResolvedBrokerCoreOptions {
    return this.#options;
  }

  /** The metadata that this broker has; null until it has caught up for the first time. */
  get metadata(): MetadataState | null {
    return this.#follower.image;
  }

  get brokerEpoch(): number | null {
    return this.#lifecycle.brokerEpoch;
  }

  get isFenced(): boolean {
    return this.#lifecycle.isFenced;
  }

  /** When the next `tick` is due. */
  get nextDeadlineMs(): number {
    if (!this.#started || this.#ended) return Number.POSITIVE_INFINITY;
    let at = Math.min(this.#link.nextDeadlineMs, this.#lifecycle.giveUpMs);
    if (this.#link.open !== null) at = Math.min(at, this.#lifecycle.dueMs);
    for (const { sentMs } of this.#pending.values()) at = Math.min(at, sentMs + this.#options.requestTimeoutMs);
    if (this.#link.confirmed !== null) {
      at = Math.min(at, this.#isrChanges.dueMs);
      if (this.#follower.stream === null) at = Math.min(at, this.#followNotBeforeMs);
    }
    return at;
  }

  /** Processes one event and returns the effects, in order. */
  step(event: BrokerEvent, nowMs: number): readonly BrokerEffect[] {
    const out: BrokerEffect[] = [];
    this.#out = out;
    if (this.#ended) {
      if (event.kind !== 'alterIsr') return out;
      const result = failure('SHUTTING_DOWN', 'the broker has stopped');
      return [{ kind: 'isrAltered', requestNumber: event.requestNumber, result }];
    }
    this.#take(event, nowMs);
    if (this.#started) this.#drive(nowMs);
    return out;
  }

  #take(event: BrokerEvent, nowMs: number): void {
    switch (event.kind) {
      case 'start':
        this.#started = true;
        this.#lifecycle.start(nowMs);
        this.#link.want(nowMs, this.#out);
        break;
      case 'tick':
        break;
      case 'ready':
        this.#lifecycle.ready(nowMs);
        break;
      case 'shutdown':
        this.#started = true;
        this.#lifecycle.shutdown(nowMs, this.#out);
        break;
      case 'close':
        this.#started = true;
        this.#lifecycle.close(this.#out);
        break;
      case 'alterIsr':
        this.#isrChanges.submit(event, this.#out);
        break;
      case 'linkLost':
        this.#linkLost(event.link, event.reason, nowMs);
        break;
      case 'linkForeign':
        this.#linkForeign(event.link, event.failure, nowMs);
        break;
      case 'linkRefused':
        this.#linkRefused(event.link, event.failure, nowMs);
        break;
      case 'reply':
        this.#reply(event.link, event.correlationId, event.result, nowMs);
        break;
      case 'snapshotBegin':
      case 'snapshotRecords':
      case 'snapshotEnd':
      case 'batches':
      case 'followFailed':
        this.#follow(event, nowMs);
        break;
      default:
        assertNever(event);
    }
  }

  /** Does everything that is due. */
  #drive(nowMs: number): void {
    this.#lifecycle.giveUpIfLate(nowMs, this.#out);
    if (this.#lifecycle.isOver) {
      this.#end();
      return;
    }
    this.#dropSilentLink(nowMs);
    if (this.#link.tick(nowMs, this.#out)) this.#lifecycle.linkOpened(nowMs);
    if (this.#link.open !== null && this.#lifecycle.dueMs <= nowMs) {
      this.#send(this.#lifecycle.takeRequest(this.#follower.endOffset), nowMs);
    }
    const confirmed = this.#link.confirmed;
    const brokerEpoch = this.#lifecycle.brokerEpoch;
    if (confirmed === null || brokerEpoch === null) return;
    if (this.#isrChanges.dueMs <= nowMs) {
      const command = this.#isrChanges.takeRequest(brokerEpoch);
      if (command !== null) this.#send(command, nowMs);
    }
    if (this.#follower.stream === null && this.#followNotBeforeMs <= nowMs) {
      this.#out.push({ kind: 'follow', link: confirmed, ...this.#follower.begin() });
    }
  }

  #send(command: BrokerCommand, nowMs: number): void {
    const link = this.#link.open;
    if (link === null) return;
    const correlationId = ++this.#lastCorrelationId;
    this.#pending.set(correlationId, { kind: command.kind, sentMs: nowMs });
    this.#out.push({ kind: 'send', link, correlationId, command });
  }

  #reply(link: LinkNumber, correlationId: number, result: CommandResult, nowMs: number): void {
    const request = this.#pending.get(correlationId);
    if (link !== this.#link.open || request === undefined) return;
    this.#pending.delete(correlationId);
    if (result.kind === 'failed') {
      this.#requestFailed(request.kind, result.failure, result.leader, link, nowMs);
      return;
    }
    this.#link.confirm(link);
    const { reply } = result;
    if (reply.kind !== request.kind) {
      this.#linkLost(link, `got a ${reply.kind} response to a ${request.kind} request`, nowMs);
    } else if (reply.kind === 'RegisterBroker') {
      this.#lifecycle.registered(reply, nowMs, this.#out);
    } else if (reply.kind === 'BrokerHeartbeat') {
      this.#lifecycle.onHeartbeatReply(reply, nowMs, this.#out);
    } else if (reply.kind === 'AlterPartition') {
      this.#isrChanges.replied(reply, nowMs, this.#out);
    }
  }

  #requestFailed(
    kind: BrokerCommand['kind'],
    why: Failure,
    leader: LeaderAddress | null,
    link: LinkNumber,
    nowMs: number,
  ): void {
    if (kind !== 'AlterPartition') this.#lifecycle.failed(why, nowMs, this.#out);
    else if (why.code === 'STALE_BROKER_EPOCH') this.#lifecycle.registrationLost(why, this.#out);
    else this.#isrChanges.failed(why, nowMs, this.#out);
    if (why.code !== 'NOT_CONTROLLER' && why.code !== 'SHUTTING_DOWN') return;
    if (this.#link.redirect(link, leader, nowMs, this.#out)) this.#forgetLink();
  }

  #linkLost(link: LinkNumber, reason: string, nowMs: number): void {
    this.#linkGone(link, failure('UNREACHABLE', `lost the controller at ${this.#link.address}: ${reason}`), nowMs);
  }

  /** Keeps trying: another controller may accept this broker, and certificates and passwords may be renewed. */
  #linkForeign(link: LinkNumber, { code, message }: Failure, nowMs: number): void {
    if (link !== this.#link.open) return;
    const why = failure(code, `controller at ${this.#link.address}: ${message}`);
    this.#lifecycle.noteFailure(why);
    this.#linkGone(link, why, nowMs);
  }

  #linkGone(link: LinkNumber, why: Failure, nowMs: number): void {
    if (!this.#link.lost(link, nowMs, this.#out)) return;
    this.#out.push({ kind: 'trouble', failure: why });
    this.#forgetLink();
  }

  /** Ends a registration attempt. A registered broker keeps trying, because its certificate may be renewed. */
  #linkRefused(link: LinkNumber, why: Failure, nowMs: number): void {
    if (link !== this.#link.open) return;
    this.#linkLost(link, why.message, nowMs);
    this.#lifecycle.failed(why, nowMs, this.#out);
  }

  #forgetLink(): void {
    this.#pending.clear();
    this.#lifecycle.linkLost();
    this.#isrChanges.linkLost(this.#out);
    this.#follower.streamGone();
    this.#followNotBeforeMs = 0;
  }

  #dropSilentLink(nowMs: number): void {
    const link = this.#link.open;
    if (link === null) return;
    for (const { kind, sentMs } of this.#pending.values()) {
      if (nowMs < sentMs + this.#options.requestTimeoutMs) continue;
      this.#linkLost(link, `no response to ${kind} for ${Math.round(nowMs - sentMs)} ms`, nowMs);
      return;
    }
  }

  #follow(event: Extract<BrokerEvent, { readonly stream: StreamNumber }>, nowMs: number): void {
    const brokerEpoch = this.#lifecycle.brokerEpoch;
    if (brokerEpoch === null || event.stream !== this.#follower.stream) return;
    try {
      const { changed, replaced, failed } = this.#follower.take(event, brokerEpoch, this.#out);
      if (replaced) this.#isrChanges.allTouched(this.#out);
      if (replaced) this.#lifecycle.published(nowMs);
      if (changed) {
        this.#followFailures = 0;
        const endOffset = this.#follower.endOffset;
        this.#out.push({ kind: 'metadataChanged', endOffset });
      }
      if (failed !== null) this.#followAgain(event.stream, failed, nowMs);
    } catch (thrown) {
      if (!(thrown instanceof ReplayError)) throw thrown;
      this.#lifecycle.fail(failure('CORRUPT', `cannot apply the metadata stream: ${thrown.message}`), this.#out);
    }
  }

  #followAgain(stream: StreamNumber, why: Failure, nowMs: number): void {
    const failures = this.#followFailures++;
    this.#followNotBeforeMs = nowMs + (failures === 0 ? 0 : longestBackoffMs(this.#options, failures));
    this.#out.push({ kind: 'stopFollow', stream }, { kind: 'trouble', failure: why });
  }

  #end(): void {
    this.#ended = true;
    this.#pending.clear();
    this.#isrChanges.failAll(failure('SHUTTING_DOWN', 'the broker is stopping'), this.#out);
    this.#link.close(this.#out);
  }
}
