/**
 * Attaches a broker to a cluster: registers it, keeps its session alive, follows the metadata, and reports which
 * partitions it leads and follows. BrokerCore makes all decisions; this class has the gRPC connection, the timer and
 * the promises.
 *
 * @example
 * const broker = new BrokerClient({
 *   brokerId: 1,
 *   bootstrap: ['localhost:9091'],
 *   listeners: [{ name: 'PLAINTEXT', host: 'localhost', port: 9092, securityProtocol: 'PLAINTEXT' }],
 *   onBecomeLeader: ({ topic, partition, leaderEpoch }) => …,
 * });
 * await broker.start();
 * await broker.ready();
 */

import { setTimeout as sleep } from 'node:timers/promises';
import type { ClientReadableStream, ServiceError } from '@grpc/grpc-js';
import { assertNever } from '../base/assert.ts';
import { errorOf, type Failure, failure, isFailure, QuorateError } from '../base/error.ts';
import type { OffsetAndEpoch } from '../base/ids.ts';
import { randomUuid, type Uuid } from '../base/uuid.ts';
import type { LeaderRecoveryState } from '../metadata/records.ts';
import { callFailureOf } from '../net/channel/status.ts';
import type { AlteredPartition } from '../schema/commands/commands.ts';
import { AdminClient } from './admin-client.ts';
import { ClientSecurity, type SecurityOptions } from './client-tls.ts';
import { type ClusterMetadata, clusterMetadata } from './cluster-metadata.ts';
import { ControllerConnection } from './controller-connection.ts';
import { BrokerCore } from './core/broker-core.ts';
import type { BrokerEffect, BrokerEvent, IsrMember, LocalPartition, StreamNumber } from './core/broker-events.ts';
import { type BrokerCoreOptions, type BrokerOptions, resolveBrokerCoreOptions } from './core/broker-options.ts';
import { type LinkNumber, lostLink } from './core/controller-link.ts';
import { CoreLoop } from './core-loop.ts';
import { orFailure } from './encoded.ts';
import { FollowReader } from './follow/follow-reader.ts';
import { leadersClusterId } from './leaders-cluster-id.ts';
import { systemRandom } from './system-random.ts';

/** A replica that this broker no longer has. */
export interface StoppedReplica {
  readonly topic: string;
  readonly topicId: Uuid;
  readonly partition: number;
  /** True: the topic was deleted. False: the replica has moved to other brokers. */
  readonly deleted: boolean;
  /**
   * True: this broker has seen the record that removed the replica. False: the replica is missing in metadata that
   * replaced the old one as a whole, such as after a long absence. The cluster may also have been formatted again by
   * mistake: keep the data.
   */
  readonly seen: boolean;
}

/**
 * Events for the broker, one call for each, in the order of the metadata log. Each leader epoch of a partition is
 * reported once. An error that a handler throws is a bug of its owner, and becomes an uncaught exception.
 */
export interface BrokerHandlers {
  /** This broker leads the partition from this leader epoch on. */
  readonly onBecomeLeader?: (partition: LocalPartition) => void;
  /** Another broker leads the partition (leader −1: none), and this broker has a replica. */
  readonly onBecomeFollower?: (partition: LocalPartition & { readonly leader: number }) => void;
  /** The ISR or the replicas of a partition have changed, and this broker still leads it. */
  readonly onLeaderUpdated?: (partition: LocalPartition) => void;
  /** This broker no longer has a replica: the topic was deleted, or the replica was moved. */
  readonly onStopReplica?: (replica: StoppedReplica) => void;
  /** The metadata has changed; {@link BrokerClient.metadata} is the newest. */
  readonly onMetadata?: (metadata: ClusterMetadata) => void;
  /** The controller has fenced or unfenced this broker. A fenced broker leads no partition. */
  readonly onFenced?: (fenced: boolean) => void;
  /**
   * The broker cannot continue: its registration was refused or is lost. Restart the process, as the message says.
   * Without this handler the error becomes an uncaught exception, unless {@link BrokerClient.start} or
   * {@link BrokerClient.ready} throws it, so that it does not go unnoticed.
   */
  readonly onFatal?: (error: QuorateError) => void;
  /** Something failed and will be retried. For logs. */
  readonly onTrouble?: (failure: Failure) => void;
}

/** See {@link BrokerOptions} for times and limits. */
export interface BrokerClientOptions extends BrokerOptions, BrokerHandlers, SecurityOptions {
  /** The cluster to join. Default: the cluster of the bootstrap addresses. */
  readonly clusterId?: string;
  /** The broker's rack: replicas are spread over racks. Default null: none. */
  readonly rack?: string | null;
  /**
   * The ids of its online log directories. They must be the same after a restart: a replica whose directory is not
   * among them cannot lead. Default: none, for a broker that keeps no data or does not distinguish its directories.
   */
  readonly logDirs?: readonly Uuid[];
}

interface Pending<T> {
  readonly promise: Promise<T>;
  readonly resolve: (value: T) => void;
  readonly reject: (error: QuorateError) => void;
}

/**
 * Attaches a broker of your own to a cluster: it registers, sends heartbeats, and reports changes of its partitions.
 */
export class BrokerClient {
  readonly #options: BrokerClientOptions;
  readonly #security: ClientSecurity;
  readonly #loop = new CoreLoop<BrokerEvent, BrokerEffect>(
    () => this.#core,
    (effect) => this.#run(effect),
  );
  readonly #connections = new Map<LinkNumber, ControllerConnection>();
  readonly #streams = new Map<StreamNumber, ClientReadableStream<Buffer>>();
  readonly #isrRequests = new Map<number, Pending<AlteredPartition>>();
  readonly #registered = pending<void>();
  readonly #unfenced = pending<void>();
  readonly #stopped = pending<{ readonly clean: boolean }>();
  /** Aborts the search for the cluster. */
  readonly #closing = new AbortController();
  #core: BrokerCore | null = null;
  #clusterId: string | null = null;
  #startCalled = false;
  #closed = false;
  #lastRequest = 0;
  /** Number of calls of `start` and `ready` that would report an error. */
  #waiting = 0;

  /** Throws INVALID_ARGUMENT for a file of `tls` that cannot be used. */
  constructor(options: BrokerClientOptions) {
    this.#options = options;
    this.#security = new ClientSecurity(options, ({ code, message }) =>
      this.#notify(options.onTrouble, failure(code, message)),
    );
  }

  /** The id of the broker's cluster; null before {@link start} has found it. */
  get clusterId(): string | null {
    return this.#clusterId;
  }

  /** The broker epoch that this process got from the controller; null before registration. */
  get brokerEpoch(): number | null {
    return this.#core?.brokerEpoch ?? null;
  }

  /** Whether the broker is fenced: the controller has not unfenced it yet, or has fenced it again. */
  get isFenced(): boolean {
    return this.#core?.isFenced ?? true;
  }

  /** The newest metadata that this broker has; null until it has caught up for the first time. */
  get metadata(): ClusterMetadata | null {
    const image = this.#core?.metadata ?? null;
    return image === null ? null : clusterMetadata(image);
  }

  /**
   * Registers the broker and begins to follow the metadata. Resolves once it is registered (fenced: call {@link ready}
   * next). Throws if the controller refuses it, such as with INCONSISTENT_CLUSTER_ID.
   */
  async start(): Promise<void> {
    if (this.#startCalled) throw new QuorateError('INVALID_REQUEST', 'a broker client can be started only once');
    this.#startCalled = true;
    try {
      this.#core = this.#newCore(this.#options.clusterId ?? (await this.#findClusterId()));
    } catch (thrown) {
      const why = this.#closed ? closedError() : thrown;
      // Otherwise callers of `ready` would wait forever.
      if (why instanceof QuorateError) this.#fail(why);
      throw why;
    }
    this.#loop.post({ kind: 'start' });
    await this.#wait(this.#registered.promise);
  }

  /** Tells the controller that the broker can serve. Resolves once the controller has unfenced it. */
  async ready(): Promise<void> {
    this.#loop.post({ kind: 'ready' });
    await this.#wait(this.#unfenced.promise);
  }

  /**
   * Requests another ISR for a partition that this broker leads. Members are given by id (with the present epoch in the
   * metadata) or with the broker epoch that was checked. Returns the partition after the change. Throws, among others,
   * NOT_LEADER_OR_FOLLOWER, FENCED_LEADER_EPOCH, INVALID_UPDATE_VERSION (decide again with the newest metadata),
   * INELIGIBLE_REPLICA (a member is fenced, shutting down or restarted), OPERATION_NOT_ATTEMPTED (replaced by a newer
   * request for the same partition).
   */
  alterIsr(
    topic: string | { readonly topicId: Uuid },
    partition: number,
    isr: readonly (number | IsrMember)[],
    options: { readonly leaderRecoveryState?: LeaderRecoveryState } = {},
  ): Promise<AlteredPartition> {
    const image = this.#core?.metadata ?? null;
    const topicId = typeof topic === 'string' ? image?.topics.byName(topic)?.id : topic.topicId;
    if (image === null || topicId === undefined) {
      const name = typeof topic === 'string' ? topic : topic.topicId;
      return Promise.reject(
        new QuorateError('UNKNOWN_TOPIC_OR_PARTITION', `the topic '${name}' is not in this broker's metadata`),
      );
    }
    const members = isr.map((member) =>
      typeof member === 'number'
        ? { brokerId: member, brokerEpoch: image.brokers.get(member)?.brokerEpoch ?? -1 }
        : member,
    );
    const requestNumber = ++this.#lastRequest;
    const request = pending<AlteredPartition>();
    this.#isrRequests.set(requestNumber, request);
    const leaderRecoveryState = options.leaderRecoveryState ?? null;
    this.#loop.post({ kind: 'alterIsr', requestNumber, topicId, partition, isr: members, leaderRecoveryState });
    return request.promise;
  }

  /**
   * Controlled shutdown: moves all leadership away, then stops. `clean` is false if the controllers did not confirm it
   * within `shutdownTimeoutMs`, or the registration was lost. They then fence this broker when its session ends.
   */
  shutdown(): Promise<{ readonly clean: boolean }> {
    if (this.#core === null) return this.close().then(() => ({ clean: true }));
    this.#loop.post({ kind: 'shutdown' });
    return this.#stopped.promise;
  }

  /** Stops at once. The controller fences this broker when its listener closes, or else when its session ends. */
  close(): Promise<void> {
    this.#closed = true;
    if (this.#core === null) this.#fail(closedError());
    else this.#loop.post({ kind: 'close' });
    return Promise.resolve();
  }

  async #wait(outcome: Promise<void>): Promise<void> {
    this.#waiting++;
    try {
      await outcome;
    } finally {
      this.#waiting--;
    }
  }

  #newCore(clusterId: string): BrokerCore {
    if (this.#closed) throw closedError();
    this.#clusterId = clusterId;
    return new BrokerCore(this.#coreOptions(clusterId), systemRandom);
  }

  #coreOptions(clusterId: string): BrokerCoreOptions {
    const { rack = null, logDirs = [] } = this.#options;
    return { ...this.#options, clusterId, incarnationId: randomUuid(systemRandom), rack, logDirs };
  }

  async #findClusterId(): Promise<string> {
    // Invalid options are reported before any connection is opened.
    const { registrationTimeoutMs, retryBackoffMaxMs } = resolveBrokerCoreOptions(this.#coreOptions('not known yet'));
    const { bootstrap, tls, sasl } = this.#options;
    const secured = { ...(tls === undefined ? {} : { tls }), ...(sasl === undefined ? {} : { sasl }) };
    const admin = AdminClient.connect({ bootstrap, ...secured });
    const { signal } = this.#closing;
    signal.addEventListener('abort', () => void admin.close(), { once: true });
    const giveUpMs = performance.now() + registrationTimeoutMs;
    try {
      for (;;) {
        try {
          return await leadersClusterId(admin, bootstrap);
        } catch (thrown) {
          if (!(thrown instanceof QuorateError) || this.#closed) throw thrown;
          if (thrown.code === 'CLUSTER_AUTHORIZATION_FAILED' || performance.now() >= giveUpMs) throw thrown;
          this.#notify(this.#options.onTrouble, failure(thrown.code, thrown.message));
        }
        await sleep(retryBackoffMaxMs, undefined, { signal });
      }
    } finally {
      await admin.close();
    }
  }

  #run(effect: BrokerEffect): void {
    const options = this.#options;
    switch (effect.kind) {
      case 'openLink':
        this.#open(effect.link, effect.address);
        break;
      case 'closeLink':
        this.#connections.get(effect.link)?.close();
        this.#connections.delete(effect.link);
        // Its streams end with the connection.
        this.#streams.clear();
        break;
      case 'send':
        this.#connections.get(effect.link)?.send(effect.correlationId, effect.command);
        break;
      case 'follow':
        this.#follow(effect.link, effect.stream, effect.position);
        break;
      case 'stopFollow':
        this.#streams.get(effect.stream)?.cancel();
        this.#streams.delete(effect.stream);
        break;
      case 'isrAltered': {
        const request = this.#isrRequests.get(effect.requestNumber);
        this.#isrRequests.delete(effect.requestNumber);
        if (isFailure(effect.result)) request?.reject(errorOf(effect.result));
        else request?.resolve(effect.result);
        break;
      }
      case 'registered':
        this.#registered.resolve();
        break;
      case 'stopped':
        this.#fail(closedError());
        this.#stopped.resolve({ clean: effect.clean });
        break;
      case 'fatal':
        this.#fail(errorOf(effect.failure));
        this.#stopped.resolve({ clean: false });
        this.#reportFatal(errorOf(effect.failure));
        break;
      case 'becomeLeader':
        this.#notify(options.onBecomeLeader, effect);
        break;
      case 'becomeFollower':
        this.#notify(options.onBecomeFollower, effect);
        break;
      case 'leaderUpdated':
        this.#notify(options.onLeaderUpdated, effect);
        break;
      case 'stopReplica':
        this.#notify(options.onStopReplica, effect);
        break;
      case 'metadataChanged':
        if (this.metadata !== null) this.#notify(options.onMetadata, this.metadata);
        break;
      case 'fenced':
        if (!effect.fenced) this.#unfenced.resolve();
        this.#notify(options.onFenced, effect.fenced);
        break;
      case 'trouble':
        this.#notify(options.onTrouble, effect.failure);
        break;
      default:
        assertNever(effect);
    }
  }

  #open(link: LinkNumber, address: string): void {
    const connection = new ControllerConnection(address, this.#security.channels, 'session', {
      open: () => {},
      lost: (why, isForeign) => this.#loop.post(lostLink(link, why, isForeign)),
      onResult: (correlationId, result) => this.#loop.post({ kind: 'reply', link, correlationId, result }),
    });
    this.#connections.set(link, connection);
  }

  #follow(link: LinkNumber, stream: StreamNumber, position: OffsetAndEpoch | null): void {
    const call = this.#connections.get(link)?.follow({
      position,
      followerName: `broker ${this.#options.brokerId}`,
      brokerId: this.#options.brokerId,
      unfolded: false,
    });
    // The connection has ended, and the core will soon be notified.
    if (call === undefined || call === null) return;
    this.#streams.set(stream, call);
    const reader = new FollowReader();
    const fail = (why: Failure): void => this.#loop.post({ kind: 'followFailed', stream, failure: why });
    call.on('data', (frame: Buffer) => {
      const messages = orFailure(() => reader.read(frame));
      if (isFailure(messages)) fail(messages);
      else for (const message of messages) this.#loop.post({ ...message, stream });
    });
    call.on('error', (error: ServiceError) => fail(callFailureOf(error).failure));
    call.on('end', () => fail(failure('UNREACHABLE', 'the controller ended the metadata stream')));
  }

  /** Rejects all promises that can no longer be fulfilled. */
  #fail(error: QuorateError): void {
    this.#closed = true;
    this.#closing.abort();
    this.#security.close();
    this.#registered.reject(error);
    this.#unfenced.reject(error);
  }

  #reportFatal(error: QuorateError): void {
    if (this.#options.onFatal === undefined && this.#waiting === 0) throwUncaught(error);
    this.#notify(this.#options.onFatal, error);
  }

  #notify<T>(handler: ((value: T) => void) | undefined, value: T): void {
    try {
      handler?.(value);
    } catch (thrown) {
      throwUncaught(thrown);
    }
  }
}

function throwUncaught(thrown: unknown): void {
  queueMicrotask(() => {
    throw thrown;
  });
}

function closedError(): QuorateError {
  return new QuorateError('SHUTTING_DOWN', 'the broker client has stopped');
}

function pending<T>(): Pending<T> {
  let resolve: (value: T) => void = () => {};
  let reject: (error: QuorateError) => void = () => {};
  const promise = new Promise<T>((onValue, onError) => {
    resolve = onValue;
    reject = onError;
  });
  // Prevents an unhandled rejection if nothing waits yet; later callers still get the error.
  promise.catch(() => {});
  return { promise, resolve, reject };
}
