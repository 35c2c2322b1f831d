/**
 * Fakes for tests of the gRPC server: a scripted ControllerService, a recording inbox, a listener for them, and sample
 * requests.
 */

import type { BrokerEvidence, FetchEvidence } from '../../../src/base/brokers/broker-evidence.ts';
import { failure, isFailure } from '../../../src/base/error.ts';
import { epoch, type NodeId, offset } from '../../../src/base/ids.ts';
import type { Log } from '../../../src/base/log.ts';
import { ONE_UUID, uuidToBytes, ZERO_UUID } from '../../../src/base/uuid.ts';
import { wholeOf } from '../../../src/controller/access/allowed-part.ts';
import { authorizeCommand } from '../../../src/controller/access/authorize-command.ts';
import type { AccessState } from '../../../src/controller/access/client.ts';
import type { ControllerService, FollowHandle, FollowSink, Sender } from '../../../src/engine/driver/ports.ts';
import { RaftStreams } from '../../../src/net/peer/raft-streams.ts';
import { Port } from '../../../src/net/port/port.ts';
import type { TlsSource } from '../../../src/net/tls/tls-source.ts';
import type { CorrelationId, ReplyTo } from '../../../src/raft/events.ts';
import type {
  FetchRequest,
  FetchResponse,
  RaftRequest,
  RaftResponse,
  VoteRequest,
} from '../../../src/raft/messages.ts';
import type { RaftInbox } from '../../../src/raft/transport.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';
import type {
  CommandResult,
  ElectionHistory,
  FinalizedFeatures,
  FollowRequest,
  LeaderAddress,
  NodeStatus,
  QuorumDescription,
} from '../../../src/schema/descriptions.ts';
import { Authorizer } from '../../../src/server/access/authorizer.ts';
import type { AccessRules } from '../../../src/server/access/principals.ts';
import { createGrpcServer, type GrpcServer, type GrpcServerOptions } from '../../../src/server/grpc/server.ts';
import { sent } from '../../schema/proto.ts';

export const LEADER: LeaderAddress = {
  id: 2,
  epoch: epoch(7),
  endpoints: [{ name: 'QUORATE', host: 'two.example', port: 9090 }],
};

/** Of a node that has seen no election. */
export const NO_HISTORY: ElectionHistory = { nodeId: 1, wallMs: 0, changes: [] };

/** One follower of the fake. */
export interface FakeFollow {
  readonly request: FollowRequest;
  readonly sink: FollowSink;
  resumed: number;
  cancelled: boolean;
}

export class FakeService implements ControllerService {
  readonly evidence: (BrokerEvidence | FetchEvidence)[] = [];
  readonly submitted: { readonly command: Command; readonly done: (result: CommandResult) => void }[] = [];
  readonly follows: FakeFollow[] = [];
  /** The result to return a turn later; null: the test responds itself. */
  respond: (command: Command) => CommandResult | null = () => null;
  /** null: this node does not lead. */
  quorum: QuorumDescription | null = null;
  /** What a follower's resume does. */
  onResume: (follow: FakeFollow) => void = () => {};
  onFollow: (follow: FakeFollow) => void = () => {};

  /** The state on which it checks the rights of clients, as the driver does; null: it checks none. */
  accessState: (() => AccessState) | null = null;

  submit(whole: Command, respond: (result: CommandResult) => void, sender?: Sender): void {
    const [client, state] = [sender?.client, this.accessState?.()];
    const part = client && state ? authorizeCommand(client, state, whole) : wholeOf(whole);
    if (isFailure(part)) {
      setImmediate(() => respond({ kind: 'failed', failure: part, leader: null }));
      return;
    }
    const { command } = part;
    const done: typeof respond = (result) =>
      respond(result.kind === 'reply' ? { ...result, reply: part.completion()(result.reply) } : result);
    this.submitted.push({ command, done });
    const result = this.respond(command);
    if (result !== null) setImmediate(() => done(result));
  }

  describeQuorum(done: Parameters<ControllerService['describeQuorum']>[0]): void {
    const { quorum } = this;
    setImmediate(() => done(quorum ?? { ...failure('NOT_CONTROLLER', 'node 2 leads'), leader: LEADER }));
  }

  readonly changes: unknown[] = [];

  changeVoters(...[change, dryRun, done]: Parameters<ControllerService['changeVoters']>): void {
    this.changes.push({ change, dryRun });
    setImmediate(() =>
      done(this.quorum === null ? { ...failure('NOT_CONTROLLER', 'node 2 leads'), leader: LEADER } : null),
    );
  }

  transferLeadership(...[to, dryRun, done]: Parameters<ControllerService['transferLeadership']>): void {
    this.changes.push({ to, dryRun });
    setImmediate(() =>
      done(this.quorum === null ? { ...failure('NOT_CONTROLLER', 'node 2 leads'), leader: LEADER } : { to: to ?? 3 }),
    );
  }

  follow(request: FollowRequest, sink: FollowSink): FollowHandle {
    const follow: FakeFollow = { request, sink, resumed: 0, cancelled: false };
    this.follows.push(follow);
    setImmediate(() => this.onFollow(follow));
    return {
      resume: () => {
        follow.resumed++;
        this.onResume(follow);
      },
      cancel: () => {
        follow.cancelled = true;
      },
    };
  }

  noteEvidence(evidence: BrokerEvidence | FetchEvidence): void {
    this.evidence.push(evidence);
  }

  finalizedFeatures(): FinalizedFeatures {
    return { levels: [['metadata.version', 21]], endOffset: offset(10) };
  }

  status(): NodeStatus {
    return {
      clusterId: 'the-cluster',
      nodeId: 1,
      directoryId: ZERO_UUID,
      role: 'follower',
      epoch: epoch(7),
      leader: LEADER,
      active: false,
      highWatermark: offset(10),
      logEndOffset: offset(12),
      stableOffset: offset(10),
      appliedOffset: offset(10),
    };
  }
}

/** The events that an inbox has received. */
export type Heard =
  | { readonly kind: 'request'; readonly replyTo: ReplyTo; readonly request: RaftRequest }
  | { readonly kind: 'requestCancelled'; readonly replyTo: ReplyTo }
  | {
      readonly kind: 'response';
      readonly from: NodeId;
      readonly correlationId: CorrelationId;
      readonly response: RaftResponse;
    }
  | { readonly kind: 'requestFailed'; readonly to: NodeId; readonly correlationId: CorrelationId }
  | { readonly kind: 'connectionLost'; readonly to: NodeId };

export class FakeInbox implements RaftInbox {
  readonly heard: Heard[] = [];
  onRequest: (replyTo: ReplyTo, request: RaftRequest) => void = () => {};
  #waiting: { readonly fits: (heard: Heard) => boolean; readonly resolve: (heard: Heard) => void }[] = [];

  request(replyTo: ReplyTo, request: RaftRequest): void {
    this.#hear({ kind: 'request', replyTo, request });
    this.onRequest(replyTo, request);
  }

  requestCancelled(replyTo: ReplyTo): void {
    this.#hear({ kind: 'requestCancelled', replyTo });
  }

  response(from: NodeId, correlationId: CorrelationId, response: RaftResponse): void {
    this.#hear({ kind: 'response', from, correlationId, response });
  }

  requestFailed(to: NodeId, correlationId: CorrelationId): void {
    this.#hear({ kind: 'requestFailed', to, correlationId });
  }

  responseArriving(): void {}

  responseInTransit(): void {}

  connectionLost(to: NodeId): void {
    this.#hear({ kind: 'connectionLost', to });
  }

  /** Waits for the next event of this kind. */
  next<K extends Heard['kind']>(kind: K): Promise<Extract<Heard, { kind: K }>> {
    return new Promise((resolve) => {
      this.#waiting.push({
        fits: (heard) => heard.kind === kind,
        resolve: (heard) => resolve(heard as Extract<Heard, { kind: K }>),
      });
    });
  }

  count(kind: Heard['kind']): number {
    return this.heard.filter((heard) => heard.kind === kind).length;
  }

  #hear(heard: Heard): void {
    this.heard.push(heard);
    const ready = this.#waiting.filter(({ fits }) => fits(heard));
    this.#waiting = this.#waiting.filter((waiting) => !ready.includes(waiting));
    for (const { resolve } of ready) resolve(heard);
  }
}

export function correlation(value: number): CorrelationId {
  return value as CorrelationId;
}

/** A log that discards everything. */
export const quiet = (): void => {};

/** A gRPC server with a port of its own. */
export interface Listener extends GrpcServer {
  readonly port: number;
}

export interface ListenerOptions extends Omit<Partial<GrpcServerOptions>, 'authorizer'> {
  readonly log?: Log;
  readonly port?: number;
  readonly authorizer?: Authorizer;
  /** Default: 127.0.0.1. */
  readonly host?: string;
  /** Left out: plain text. */
  readonly security?: { readonly tls: TlsSource; readonly access: AccessRules | null };
}

/** A local listener that logs nothing, with defaults for the options that a test omits. */
export async function startListener({
  port = 0,
  host = '127.0.0.1',
  security,
  log = quiet,
  ...options
}: ListenerOptions): Promise<Listener> {
  const access = security?.access ?? null;
  const server = createGrpcServer({
    service: new FakeService(),
    electionHistory: () => NO_HISTORY,
    auditLog: () => ({ nodeId: 1, sinceMs: 0, entries: [], omitted: 0 }),
    bounds: () => [],
    flushP99Ms: () => null,
    brokersWithNewerMetadata: () => [],
    raft: new RaftStreams(quiet),
    authorizer: access && new Authorizer(access, log),
    ...options,
  });
  const bound = await Port.open({
    host,
    port,
    tls: security?.tls ?? null,
    mutual: access !== null,
    handlers: { grpc: server.take, kafka: ({ socket }) => socket.destroy() },
    log,
  });
  return {
    ...server,
    port: bound.number,
    close(graceMs) {
      bound.close();
      return server.close(graceMs);
    },
  };
}

/** The common fields of all requests from controller 1. */
export const HEAD = { clusterId: 'c', replica: { id: 1, directoryId: ONE_UUID }, incarnationId: null, epoch: epoch(4) };

export const FETCH: FetchRequest = {
  kind: 'Fetch',
  ...HEAD,
  fetchOffset: offset(7),
  lastFetchedEpoch: epoch(3),
  highWatermark: null,
  maxBytes: 1_000_000,
  maxWaitMs: 100,
  readRound: 0,
  joins: false,
  stateHashes: [],
  committedVoters: [],
  newestMetadataVersion: 0,
  newestQuorateVersion: 0,
  sentTo: '',
  endpoints: [],
};

export const FETCHED: FetchResponse = {
  kind: 'Fetch',
  error: 'NONE',
  epoch: epoch(4),
  leader: null,
  highWatermark: offset(9),
  readRound: 0,
  logStartOffset: offset(0),
  content: { kind: 'records', fetchOffset: offset(7), endOffset: offset(9), maxBytes: 1_000_000 },
};

export const VOTE: VoteRequest = {
  kind: 'Vote',
  ...HEAD,
  preVote: true,
  voter: { id: 2, directoryId: null },
  lastOffset: offset(7),
  lastOffsetEpoch: epoch(3),
  endpoints: [],
};

/** A frame of the `Epoch` stream that asks for what only a later release knows. */
export function laterRequestFrame(correlationId: number): Uint8Array {
  const request = { clusterId: 'c', replicaId: 1, directoryId: uuidToBytes(ONE_UUID) };
  return sent('EpochRequest', { correlationId, request });
}
