/** Unary methods: one command, one response. For other languages and tools; our own client uses the streams. */

import type { ServerWritableStream } from '@grpc/grpc-js';
import { assert, must } from '../../base/assert.ts';
import { FairLimiter } from '../../base/collections/fair-limiter.ts';
import type { Pausing } from '../../base/collections/steps.ts';
import { type Failure, failure, isFailure, QuorateError, succeeded, throwFailure } from '../../base/error.ts';
import { type BoundUse, Limiter } from '../../base/limiter.ts';
import type { LeadershipTransferDone, QuorumChangeDone, Sender } from '../../engine/driver/ports.ts';
import type { GrpcLimits } from '../../net/channel/options.ts';
import type { ADMIN_SERVICE, BROKER_SERVICE } from '../../net/channel/service-definitions.ts';
import { failedCall } from '../../net/channel/status.ts';
import { asBuffer } from '../../net/channel/stream-writer.ts';
import { type AuditLogDescription, type AuditQuery, auditFilter, auditLogDescription } from '../../schema/audit.ts';
import { COMMANDS, type Command, declarationOf, isRead, type Reply } from '../../schema/commands/commands.ts';
import type { Declaration } from '../../schema/commands/declared.ts';
import {
  type ControllerDescription,
  controllerDescription,
  type ElectionHistory,
  electionHistory,
  type FailureHere,
  type LeaderAddress,
  leadershipTransfer,
  type Origin,
  quorumDescription,
} from '../../schema/descriptions.ts';
import { handBackProgress, handBackRequest, type PrepareHandBack } from '../../schema/hand-back.ts';
import { type Message, message } from '../../schema/message.ts';
import { type DescribeNode, nodeDescription, nodeQuery } from '../../schema/node-description.ts';
import { changeVoters, describeQuorum, transferLeadership } from '../../schema/quorum-requests.ts';
import { failureOf } from '../../schema/refuse.ts';
import { contextOf, otherClusterRefusal } from '../../schema/request-context.ts';
import type { Caller } from '../access/caller.ts';
import { givenBy } from '../access/mutation-client.ts';
import { withRequester } from '../access/requester.ts';
import { consultedOn, isPermittedHeartbeat, senderOf, submitFor } from '../access/submit-for.ts';
import { auditLogFor } from '../audit/entry-needs.ts';
import { callerOf } from './access-control.ts';
import { connectionOf } from './http2-connections.ts';
import { allowanceFor, decodeWithin, uncheckedSizeFor } from './large-command.ts';
import { EncodedParts, joinedReply, responseTooLarge } from './reply-parts.ts';

const EMPTY = message<object>({});

/** A stream with a single response: see `register` in server.ts. */
type UnaryCall = ServerWritableStream<Buffer, Buffer>;
type UnaryHandler = (call: UnaryCall) => void;
type UnaryName = Exclude<keyof typeof BROKER_SERVICE | keyof typeof ADMIN_SERVICE, 'Session' | 'Follow' | 'Commands'>;

/** The unary methods of BrokerService and AdminService, with a common limit. */
export class UnaryMethods {
  readonly #limits: GrpcLimits;
  readonly #inFlight: FairLimiter<UnaryCall>;
  readonly #responseBytes: Limiter;
  /** Bytes of responses that the clients have not read yet. */
  #unreadBytes = 0;
  /** The same for each principal or address that has any. */
  readonly #unreadOf = new Map<string, number>();

  constructor(limits: GrpcLimits) {
    this.#limits = limits;
    // A command cannot be taken back. So a call that gives way still gets its response, and only stops counting.
    this.#inFlight = new FairLimiter('unary_calls', limits.maxUnaryCalls, () => {});
    this.#responseBytes = new Limiter('unary_answer_bytes', limits.maxUnaryResponseBytes);
  }

  bounds(): readonly BoundUse[] {
    return [this.#inFlight.use(), this.#responseBytes.use(this.#unreadBytes)];
  }

  /** One handler for each method. The arguments return what this controller knows about itself. */
  handlers(
    history: () => ElectionHistory,
    description: () => ControllerDescription,
    audit: (filter: AuditQuery) => AuditLogDescription,
    prepareHandBack: PrepareHandBack,
    describeNode: DescribeNode,
  ): Readonly<Record<UnaryName, UnaryHandler>> {
    const kinds = Object.keys(COMMANDS) as Command['kind'][];
    const ofCommands = kinds.map((kind) => [kind, this.#command(declarationOf(kind))]);
    return {
      ...(Object.fromEntries(ofCommands) as Record<Command['kind'], UnaryHandler>),
      DescribeCluster: (call) => this.#send(call, controllerDescription.encode(description())),
      DescribeElectionHistory: (call) => this.#send(call, electionHistory.encode(history())),
      DescribeAuditLog: this.#bounded((call) => {
        auditLogFor(callerOf(call), audit, auditFilter.decode(call.request))
          .then((log) => auditLogDescription.encode(log))
          .then((bytes) => this.#reply(call, bytes))
          .catch((thrown: unknown) => this.#failWith(call, thrown));
      }),
      DescribeNode: this.#bounded((call) => {
        describeNode(nodeQuery.decode(call.request))
          .then((node) => nodeDescription.encode(node))
          .then((bytes) => this.#reply(call, bytes))
          .catch((thrown: unknown) => this.#failWith(call, thrown));
      }),
      PrepareHandBack: this.#bounded((call) =>
        this.#reply(call, handBackProgress.encode(prepareHandBack(handBackRequest.decode(call.request)))),
      ),
      DescribeQuorum: this.#bounded((call) => {
        const { consistency } = describeQuorum.decode(call.request);
        connectionOf(call).service.describeQuorum(
          (result) => this.#end(call, result, quorumDescription),
          consistency,
          this.#senderOf(call),
        );
      }),
      ChangeVoters: this.#bounded((call) => {
        const { change, dryRun } = changeVoters.decode(call.request);
        const done: QuorumChangeDone = (problem) => this.#end(call, problem ?? {}, EMPTY);
        connectionOf(call).service.changeVoters(change, dryRun, done, this.#senderOf(call));
      }),
      TransferLeadership: this.#bounded((call) => {
        const { to, dryRun } = transferLeadership.decode(call.request);
        const done: LeadershipTransferDone = (result) => this.#end(call, result, leadershipTransfer);
        connectionOf(call).service.transferLeadership(to, dryRun, done, this.#senderOf(call));
      }),
    };
  }

  #command({ kind, request, reply: replyOf }: Declaration<Command, Reply>): UnaryHandler {
    const submit = (call: UnaryCall, caller: Caller | null, command: Command): void => {
      const parts = new EncodedParts((reply) => replyOf.encode(reply));
      const done = parts.inTurns(connectionOf(call).account.containment, (result) => {
        if (result.kind === 'failed') {
          this.#fail(call, result.failure, result.leader);
          return;
        }
        assert(result.reply.kind === kind, 'the reply is not of the same kind as its command');
        this.#reply(call, joinedReply(parts.end(result.reply)), result.reply);
      });
      const origin = this.#originOf(call);
      if (isPermittedHeartbeat(caller, command)) connectionOf(call).unary.noteHeartbeat(command.brokerId);
      submitFor(caller, connectionOf(call).service, {
        command: givenBy(command, origin.principal),
        origin,
        done,
        parts,
      });
    };
    const consultAndSubmit = (call: UnaryCall, caller: Caller | null, sent: Command): void => {
      const command = withRequester(caller, sent);
      if (caller?.consult === undefined) submit(call, caller, command);
      else
        consultedOn(caller, command)
          .then((client) => {
            if (call.cancelled) this.#fail(call, failure('UNREACHABLE', 'the call was cancelled'));
            else submit(call, client, command);
          })
          .catch((thrown: unknown) => this.#failWith(call, thrown));
    };
    const submitLarge = async (call: UnaryCall, caller: Caller): Promise<void> => {
      const steps = decodeWithin(await allowanceFor(caller, kind), request, call.request);
      this.#inTurns(call, steps, (sent) => consultAndSubmit(call, caller, sent));
    };
    return this.#bounded((call) => {
      const caller = callerOf(call);
      const submitDecoded = (sent: Command | null): void => {
        if (sent !== null) consultAndSubmit(call, caller, sent);
        else
          submitLarge(call, must(caller, 'only a client with a caller has a limit')).catch((thrown: unknown) =>
            this.#failWith(call, thrown),
          );
      };
      const steps = request.decodeInSteps(call.request, uncheckedSizeFor(caller));
      const first = steps.next();
      if (first.done === true) submitDecoded(first.value);
      else this.#inTurns(call, steps, submitDecoded);
    });
  }

  /** Takes the steps in turns with the work of other connections, and reports errors to the client. */
  #inTurns<T>(call: UnaryCall, steps: Pausing<T>, done: (result: T) => void): void {
    connectionOf(call).account.run(() => {
      try {
        const step = steps.next();
        if (step.done !== true) return true;
        done(step.value);
      } catch (thrown) {
        this.#failWith(call, thrown);
      }
      return false;
    });
  }

  /** Throws if the client may send nothing. */
  #senderOf(call: UnaryCall): Sender {
    return succeeded(senderOf(callerOf(call), this.#originOf(call)));
  }

  /** Throws if the client means another cluster. */
  #originOf(call: UnaryCall): Origin {
    const { systemUser, consoleUser, clusterId } = contextOf(call.request);
    if (clusterId !== null) throwFailure(otherClusterRefusal(clusterId, connectionOf(call).service.status()));
    const caller = callerOf(call);
    const isForwarded = consoleUser !== null && caller?.isAnonymous === false;
    const origin = { principal: caller?.name ?? null, address: isForwarded ? consoleUser.address : call.getPeer() };
    return systemUser === null ? origin : { ...origin, systemUser };
  }

  /** Ends a call that is not a command with its result. */
  #end<T extends object>(call: UnaryCall, result: T | FailureHere, response: Message<T>): void {
    if (isFailure(result)) this.#fail(call, result, result.leader);
    else this.#reply(call, response.encode(result));
  }

  /** Counts the call against the limit, and reports errors of `run` to the client. */
  #bounded(run: UnaryHandler): UnaryHandler {
    return (call) => {
      if (!this.#inFlight.tryAdd(connectionOf(call).account.owner, call))
        throw new QuorateError(
          'OVERLOADED',
          `${this.#inFlight.limit} unary calls are in flight already; try again later`,
        );
      try {
        run(call);
      } catch (error) {
        this.#failWith(call, error);
      }
    };
  }

  /** `reply`: the reply to a command, which may have written records. */
  #reply(call: UnaryCall, bytes: Uint8Array, reply: Reply | null = null): void {
    const { maxResponseBytes } = this.#limits;
    const { limit } = this.#responseBytes;
    if (bytes.length > maxResponseBytes) this.#fail(call, responseTooLarge(reply, bytes.length, maxResponseBytes));
    else if ((reply === null || isRead(reply)) && this.#exceedsShare(call, bytes.length)) {
      this.#responseBytes.noteRefused();
      this.#fail(call, failure('OVERLOADED', `${limit} bytes of responses are unread on this listener already`));
    } else {
      this.#inFlight.delete(call);
      this.#send(call, bytes);
    }
  }

  /** At the limit of unread responses, only the clients that have at least the average get no further ones. */
  #exceedsShare(call: UnaryCall, bytes: number): boolean {
    const own = this.#unreadOf.get(connectionOf(call).account.owner) ?? 0;
    const average = this.#unreadBytes / Math.max(1, this.#unreadOf.size);
    return this.#unreadBytes + bytes > this.#responseBytes.limit && own >= average;
  }

  #countUnread(owner: string, bytes: number): void {
    this.#unreadBytes += bytes;
    const own = (this.#unreadOf.get(owner) ?? 0) + bytes;
    if (own === 0) this.#unreadOf.delete(owner);
    else this.#unreadOf.set(owner, own);
  }

  #send(call: UnaryCall, bytes: Uint8Array): void {
    const { owner } = connectionOf(call).account;
    let left = bytes.length;
    const taken = (): void => {
      this.#countUnread(owner, -left);
      left = 0;
    };
    this.#countUnread(owner, left);
    call.on('close', taken);
    call.write(asBuffer(bytes), taken);
    call.end();
  }

  /** What is not a typed error is a bug, and ends the connection. */
  #failWith(call: UnaryCall, thrown: unknown): void {
    this.#inFlight.delete(call);
    connectionOf(call).account.containment.run(() => this.#fail(call, failureOf(thrown)));
  }

  #fail(call: UnaryCall, problem: Failure, leader: LeaderAddress | null = null): void {
    this.#inFlight.delete(call);
    call.emit('error', failedCall(problem, leader));
  }
}
