/**
 * The gRPC server of a controller: RaftService, BrokerService, AdminService, health and reflection. It owns the calls
 * on the connections that it gets, and passes requests to the driver through {@link ControllerService} and
 * {@link RaftStreams}.
 */

import { readFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import {
  type ChannelOptions,
  logVerbosity,
  type Server,
  type ServerDuplexStream,
  type ServerWritableStream,
  setLogVerbosity,
  type UntypedHandleCall,
} from '@grpc/grpc-js';
import { must } from '../../base/assert.ts';
import { type Failure, QuorateError } from '../../base/error.ts';
import type { BoundUse } from '../../base/limiter.ts';
import { packageFile } from '../../base/package-files.ts';
import type { ControllerService } from '../../engine/driver/ports.ts';
import { sharedJvm } from '../../jvm/plugin-jvm.ts';
import { type Account, accountOf } from '../../net/budget/connection-budget.ts';
import { type GrpcLimits, MAX_PEER_MESSAGE_BYTES, resolveGrpcLimits } from '../../net/channel/options.ts';
import {
  ADMIN_SERVICE,
  BROKER_SERVICE,
  type BytesMethod,
  FIRST_REFLECTION_SERVICE,
  HEALTH_SERVICE,
  RAFT_SERVICE,
  REFLECTION_SERVICE,
  SERVICE_NAMES,
} from '../../net/channel/service-definitions.ts';
import { failedCall } from '../../net/channel/status.ts';
import { FramedStreams } from '../../net/peer/framed-streams.ts';
import { type RaftStreams, raftStreamLimiters } from '../../net/peer/raft-streams.ts';
import type { Arrival } from '../../net/port/port.ts';
import type { OtherHistory } from '../../raft/identity/other-history.ts';
import type { AuditLogDescription, AuditQuery } from '../../schema/audit.ts';
import type { ControllerDescription, ElectionHistory } from '../../schema/descriptions.ts';
import type { PrepareHandBack } from '../../schema/hand-back.ts';
import type { LimitUse } from '../../schema/machine-limits.ts';
import type { DescribeNode } from '../../schema/node-description.ts';
import { failureOf } from '../../schema/refuse.ts';
import type { Authorizer } from '../access/authorizer.ts';
import { containedService } from '../access/contained-service.ts';
import { ownVersion } from '../runtime/own-version.ts';
import { callerOf, consultOnCall, methodRefusal } from './access-control.ts';
import { CommandStreams } from './command-streams.ts';
import { serveFollow } from './follow-stream.ts';
import { takeFramed } from './framed-connections.ts';
import { Health } from './health.ts';
import { connectionOf, Http2Connections } from './http2-connections.ts';
import { meterCall } from './metered-streams.ts';
import { type IdentifyPeer, serveRaftStream } from './peer-guard.ts';
import { reflection } from './reflection.ts';
import { UnaryConnection } from './unary-connection.ts';
import { UnaryMethods } from './unary-methods.ts';
import { UnauthenticatedCalls } from './unauthenticated-calls.ts';

export interface GrpcServerOptions {
  readonly service: ControllerService;
  /** The elections that this node has seen. */
  readonly electionHistory: () => ElectionHistory;
  /** The changes that clients have made through this node. */
  readonly auditLog: (filter: AuditQuery) => AuditLogDescription;
  /** Left out: the command `quorate` does not run this server as a controller. */
  readonly describeNode?: DescribeNode | undefined;
  /** Left out: the node takes no part in a rolling hand-back. */
  readonly prepareHandBack?: PrepareHandBack | undefined;
  /** The limits of the rest of the process, for the controller's description. */
  readonly bounds: () => readonly BoundUse[];
  /** The duration of disk flushes; see {@link ControllerDescription}. */
  readonly flushP99Ms: () => number | null;
  readonly brokersWithNewerMetadata: () => readonly number[];
  /** Whether a registered broker may not know the records that Kafka lacks. Left out: all know them. */
  readonly hasBrokerWithoutLevels?: () => boolean;
  /** Left out by a server without backups, or without a broker; see {@link ControllerDescription}. */
  readonly backupProblem?: () => string | null;
  /** The settings by which Kafka's controller would keep out clients that this one lets in. */
  readonly unobeyedSettings?: () => readonly string[];
  readonly otherHistories?: () => readonly OtherHistory[];
  readonly peerProblem?: () => string | null;
  readonly brokerProblem?: (() => string | null) | undefined;
  readonly nearLimits?: (() => readonly LimitUse[] | null) | undefined;
  /** Receives the raft requests of other controllers: the transport's `incoming`. */
  readonly raft: RaftStreams;
  /** Left out: no controller is a voter here. */
  readonly identifyPeer?: IdentifyPeer;
  readonly limits?: Partial<GrpcLimits>;
  /** Checks the rights of clients; null: clients need not authenticate, and may do everything. */
  readonly authorizer: Authorizer | null;
}

/** A server that gets its connections from a port. */
export interface GrpcServer {
  readonly service: ControllerService;
  /**
   * Serves a client that speaks HTTP/2, or a client or controller that begins with a greeting. Its first bytes are
   * still to be read.
   */
  take(arrival: Arrival): void;
  /** The limits of this listener and of the rest of the process. */
  bounds(): readonly BoundUse[];
  /** This controller's response to DescribeCluster. */
  describe(): ControllerDescription;
  /** Sets whether a service (`SERVICE_NAMES`, or "" for all) is ready, for health checks. */
  setServing(service: string, serving: boolean): void;
  /**
   * Reports NOT_SERVING, accepts no new calls, and gives running ones `graceMs` to end; remaining streams are then
   * ended. Resolves soon after that, whatever the clients do.
   */
  close(graceMs?: number): Promise<void>;
}

/** How long to wait for connections that were ended by force. */
const FORCED_CLOSE_MS = 100;

/** Creates a server that waits for connections. */
export function createGrpcServer(options: GrpcServerOptions): GrpcServer {
  const limits = resolveGrpcLimits(options.limits);
  silenceGrpc();
  const health = new Health(Object.values(SERVICE_NAMES), limits.maxHealthWatchers);
  const duplexPaths = new Set<string>();
  const http2 = new Http2Connections({
    channel: channelOptions(limits),
    maxMessageBytes: limits.maxRequestBytes,
    maxCalls: limits.maxCallsPerConnection,
    isDuplex: (path) => duplexPaths.has(path),
  });
  const { service, raft, identifyPeer = () => 'no voter' } = options;
  const raftLimiters = raftStreamLimiters(limits);
  const commands = new CommandStreams(service, limits);
  const bounds = (): readonly BoundUse[] => [
    ...options.bounds(),
    ...raft.use(raftLimiters),
    ...commands.bounds(),
    ...unary.bounds(),
    health.limitUse(),
  ];
  const unary: UnaryMethods = new UnaryMethods(limits);
  const release = ownVersion();
  const describe = (): ControllerDescription => ({
    ...service.status(),
    release,
    bounds: bounds(),
    flushP99Ms: options.flushP99Ms(),
    brokersWithNewerMetadata: options.brokersWithNewerMetadata(),
    ...nodeProblems(options),
  });
  const calls = unary.handlers(
    options.electionHistory,
    describe,
    options.auditLog,
    options.prepareHandBack ?? refuseHandBack,
    options.describeNode ?? refuseDescription,
  );
  const add = <Name extends string>(
    methods: Record<Name, BytesMethod>,
    handlers: Record<NoInfer<Name>, Handler>,
  ): void => {
    for (const name in methods) {
      if (methods[name].requestStream) duplexPaths.add(methods[name].path);
      register(http2.server, methods[name], handlers[name]);
    }
  };
  const ofController =
    (name: 'fetch' | 'epoch'): Handler =>
    (call, account) =>
      serveRaftStream(name, call, callerOf(call), account, { raft, raftLimiters, identifyPeer });
  add(RAFT_SERVICE, {
    Fetch: ofController('fetch'),
    Epoch: ofController('epoch'),
  });
  add(BROKER_SERVICE, {
    ...calls,
    Session: (call, account) => commands.serve('session', call, callerOf(call), account),
    Follow: (call) =>
      serveFollow(call, connectionOf(call).service, limits, callerOf(call), options.hasBrokerWithoutLevels),
  });
  add(ADMIN_SERVICE, {
    ...calls,
    Commands: (call, account) => commands.serve('commands', call, callerOf(call), account),
  });
  add(HEALTH_SERVICE, { Check: (call) => health.check(call), Watch: (call, { owner }) => health.watch(call, owner) });
  // The build creates the file from `proto/`.
  const ServerReflectionInfo = reflection(() => readFileSync(packageFile('dist/descriptors.binpb')));
  add(REFLECTION_SERVICE, { ServerReflectionInfo });
  add(FIRST_REFLECTION_SERVICE, { ServerReflectionInfo });
  const framed = { streams: new FramedStreams(), raft, raftLimiters, identifyPeer, commands, limits };
  const unauthenticated = new Set<Socket>();
  return {
    service,
    take({ socket, identity }) {
      const caller = options.authorizer?.callerOf(identity) ?? null;
      if (takeFramed(socket, caller, framed)) return;
      if (caller?.isKnown === false) {
        const refusal = (): Failure =>
          must(methodRefusal(caller, ADMIN_SERVICE.Commands), 'a client without a principal has no role');
        new UnauthenticatedCalls(socket, { refusal, checkHealth: (request) => health.responseTo(request) });
        unauthenticated.add(socket.once('close', () => unauthenticated.delete(socket)));
        return;
      }
      const account = accountOf(socket);
      const contained = containedService(service, account.containment);
      const connection = {
        account,
        peer: identity.peer,
        caller,
        service: contained,
        unary: new UnaryConnection(service),
      };
      socket.once('close', () => connection.unary.close());
      http2.take(socket, connection);
    },
    bounds,
    describe,
    setServing: (service, serving) => health.set(service, serving),
    close: async (graceMs = 500) => {
      await Promise.all([framed.streams.close(graceMs), closed(http2.server, health, graceMs)]);
      for (const socket of unauthenticated) socket.destroy();
    },
  };
}

function refuseDescription(): never {
  throw new QuorateError('INVALID_REQUEST', 'only a controller that the command `quorate` runs describes its node');
}

function refuseHandBack(): never {
  const what = 'this controller runs with a cluster.yaml, or without the broker in its file';
  throw new QuorateError('INVALID_REQUEST', `${what}: start \`quorate server\` there, with the file for Kafka`);
}

/** Switches off grpc-js's own lines on stderr. Our log has the relevant errors, once and with an explanation. */
function silenceGrpc(): void {
  if (process.env.GRPC_VERBOSITY === undefined) setLogVerbosity(logVerbosity.NONE);
}

function channelOptions(limits: GrpcLimits): ChannelOptions {
  return {
    'grpc.max_receive_message_length': limits.maxRequestBytes,
    'grpc.max_send_message_length': MAX_PEER_MESSAGE_BYTES,
    // Nothing reads these statistics, and they cost time and memory for each call.
    'grpc.enable_channelz': 0,
    // Otherwise dead clients would keep streams forever.
    'grpc.keepalive_time_ms': 10_000,
    'grpc.keepalive_timeout_ms': 10_000,
  };
}

/** A call of any method. Its handler uses either `request` or the readable side. */
type Call = ServerDuplexStream<Buffer, Buffer> & ServerWritableStream<Buffer, Buffer>;
type Handler = (call: Call, account: Account) => void;

/** Serves a method: checks the client's role, runs the handler, and ends the call with the error that it throws. */
function register(server: Server, method: BytesMethod, handler: Handler): void {
  const serve = (call: Call): void => {
    const { account } = connectionOf(call);
    account.containment.watch(call);
    meterCall(call, account, method.requestStream);
    // A stream needs its listeners at once, and does its work in steps itself.
    if (method.responseStream) account.containment.run(() => handle(call, account));
    else
      account.run(() => {
        if (!call.destroyed) handle(call, account);
        return false;
      });
  };
  const handle: Handler = (call, account) => {
    let verdict: Promise<unknown> | null;
    try {
      verdict = consultOnCall(call, method);
    } catch (error) {
      verdict = Promise.reject(error);
    }
    if (verdict === null) {
      handleNow(call, account);
      return;
    }
    // Requests that arrive before the handler listens would be lost.
    if (method.requestStream) call.pause();
    verdict
      .then(
        () => {
          if (call.destroyed || call.cancelled) return;
          if (method.requestStream) call.resume();
          handleNow(call, account);
        },
        (error: unknown) => call.emit('error', failedCall(failureOf(error))),
      )
      .catch(account.containment.fail);
  };
  const handleNow: Handler = (call, account) => {
    try {
      const caller = callerOf(call);
      const refusal = caller && methodRefusal(caller, method);
      if (refusal === null && method.role !== 'anyone') account.notePermitted('client');
      if (refusal === null) handler(call, account);
      else call.emit('error', failedCall(refusal));
    } catch (error) {
      call.emit('error', failedCall(failureOf(error)));
    }
  };
  // On the wire, a single response is a stream with one message. Served as a stream, it reports when the client has
  // read the response, which gRPC does not do for unary calls.
  const definition = { serve: { ...method, responseStream: true } };
  server.addService(definition, { serve: serve as UntypedHandleCall });
}

function closed(server: Server, health: Health, graceMs: number): Promise<void> {
  health.setAllNotServing();
  return new Promise((resolve) => {
    let over: NodeJS.Timeout | null = null;
    const cut = setTimeout(() => {
      server.forceShutdown();
      // A client that is frozen or cut off never closes its side of a connection, so the server does not wait for it.
      // Otherwise a controller whose disk has failed would keep its directory locked all that time.
      over = setTimeout(resolve, FORCED_CLOSE_MS);
    }, graceMs);
    // The watchers already know NOT_SERVING. Their streams would otherwise delay the shutdown.
    health.close();
    server.tryShutdown(() => {
      clearTimeout(cut);
      if (over !== null) clearTimeout(over);
      resolve();
    });
  });
}

function nodeProblems(
  options: GrpcServerOptions,
): Pick<
  ControllerDescription,
  | 'backupProblem'
  | 'brokerProblem'
  | 'nearLimits'
  | 'otherHistories'
  | 'peerProblem'
  | 'pluginProblem'
  | 'unobeyedSettings'
> {
  const [backupProblem, brokerProblem] = [options.backupProblem?.(), options.brokerProblem?.()];
  const [nearLimits, peerProblem] = [options.nearLimits?.(), options.peerProblem?.()];
  const otherHistories = options.otherHistories?.() ?? [];
  const unobeyedSettings = options.unobeyedSettings?.() ?? [];
  const pluginProblem = sharedJvm().problems().join('; ');
  return {
    ...(backupProblem && { backupProblem }),
    ...(brokerProblem && { brokerProblem }),
    ...(otherHistories.length > 0 && { otherHistories }),
    ...(peerProblem && { peerProblem }),
    ...(pluginProblem && { pluginProblem }),
    ...(nearLimits && { nearLimits }),
    ...(unobeyedSettings.length > 0 && { unobeyedSettings }),
  };
}
