/** The context of a request: who sends it, and how it is answered. */

import { type Pausing, runInSteps } from '../../base/collections/steps.ts';
import { ERROR_NUMBERS, type Failure, succeeded } from '../../base/error.ts';
import type { OffsetAndEpoch } from '../../base/ids.ts';
import type { Role } from '../../base/roles.ts';
import type { FetchAdmission } from '../../brokers/core/restore-guard.ts';
import type { Address } from '../../config/address.ts';
import type { ConnectedBroker } from '../../engine/driver/connected-broker.ts';
import {
  type KafkaFetch,
  type ReplyParts,
  type Sender,
  type ServiceForClients,
  THIS_NODE,
} from '../../engine/driver/ports.ts';
import type { ApiName, ResponseFields } from '../../net/kafka/wire/apis.ts';
import type { EncodedList } from '../../net/kafka/wire/coder.ts';
import { type Request, type RequestOf, responseList } from '../../net/kafka/wire/frames.ts';
import type { EpochSeen } from '../../raft/events.ts';
import type { PositionVerdict } from '../../raft/identity/broker-positions.ts';
import type { Command, DescribeBrokersCommand, Replies } from '../../schema/commands/commands.ts';
import type { CommandResult, LeaderAddress, Origin } from '../../schema/descriptions.ts';
import type { Caller, RequestHead } from '../access/caller.ts';
import { consultedOn, noteBroker, senderOf, submitFor } from '../access/submit-for.ts';
import type { BrokerFollower } from './broker-follower.ts';
import type { BrokerPositions } from './broker-positions.ts';
import { kafkaError } from './errors.ts';
import type { OwnNode } from './own-node.ts';
import type { SaslSession } from './sasl-session.ts';
import type { Turns } from './turns.ts';

export interface Context {
  readonly service: ServiceForClients;
  /** The rights of the client; null: it may do everything. */
  readonly caller: Caller | null;
  /** The broker that has sent the request in an Envelope; left out: none has. */
  readonly forwarder?: Caller | null;
  /** Left out: the listener has no Java plug-ins. */
  readonly plugins?: RequestPlugins;
  /** The login of this connection; null: it has none, or a broker forwards the request. */
  readonly sasl: SaslSession | null;
  /** The client, for the log. */
  readonly origin: Origin;
  /** The client has used a delegation token, and so cannot get further ones. */
  readonly isTokenAuthenticated: boolean;
  readonly turns: Turns;
  readonly node: OwnNode;
  /** The listener name under which Kafka's brokers look up controllers. */
  readonly listenerName: string;
  readonly client: {
    /** The name and version in its first request, such as `apache-kafka-java` and `4.4.0`; empty: not given. */
    software: { readonly name: string; readonly version: string };
    /** A response on this connection has named a leader. */
    hasLearnedLeader?: boolean;
  };
  /** The connection uses TLS. */
  readonly isSecure: boolean;
  /** The positions of all brokers that follow this controller. */
  readonly positions: BrokerPositions;
  /** The position of this connection's broker in the log. */
  readonly follower: BrokerFollower;
  /** Tells the controller which broker uses this connection. */
  readonly broker: ConnectedBroker;
  /** Decides about a broker's Fetch after a restore. If left out, each is served. */
  readonly admitFetch?:
    | ((brokerId: number, position: OffsetAndEpoch, quorumEpoch: number) => FetchAdmission)
    | undefined;
  /** Compares the position of a Fetch with the log. If left out, each is admitted. */
  readonly checkPosition?: ((fetch: KafkaFetch) => PositionVerdict) | undefined;
  /** Reports that the client is in an epoch that this controller has not reached. */
  readonly noteEpoch?: ((seen: Omit<EpochSeen, 'kind'>) => void) | undefined;
  /** Reports a request of the controller of Kafka with this id. */
  readonly noteKafkaController?: (id: number) => void;
  /** Left out: all requests have their usual handlers. */
  readonly interceptor?: Interceptor | undefined;
  /** Logs why a request is not served. */
  readonly refused: (message: string) => void;
  /** Ends the connection for an exception that is a bug. If left out, it counts as a refusal. */
  readonly failed?: (thrown: unknown) => void;
  /** Called if only the leader can answer, and this controller does not lead. */
  readonly notLeading?: () => void;
  /** The connection has ended, and no response is needed any more. */
  readonly isOver: () => boolean;
}

export interface RequestPlugins {
  readonly head: RequestHead;
  /** Continues with a result of the plug-ins, unless the connection has ended. */
  after<T>(result: Promise<T>, next: (value: T) => void): void;
}

/** Takes the response; null ends the connection instead. Called once. */
export type Respond<A extends ApiName> = (fields: ResponseFields<A> | null) => void;

export type Handler<A extends ApiName> = (request: RequestOf<A>, context: Context, respond: Respond<A>) => void;

/** A handler that takes several steps to make the command of a large request. */
export function handlerInSteps<A extends ApiName>(
  handler: (...args: Parameters<Handler<A>>) => Pausing<void>,
): Handler<A> {
  return (request, context, respond) => inTurns(context, handler(request, context, respond), () => {});
}

/** Takes the first step at once, and the others in later turns. */
export function inTurns<T>({ turns }: Context, work: Pausing<T>, done: (result: T) => void): void {
  runInSteps(work, (step) => turns.defer(step), done);
}

export type Handlers = { readonly [A in ApiName]: Handler<A> };

/** Changes how the requests of one connection are served, after they have passed the login and the guards. */
export interface Interceptor {
  /** These replace the usual handlers. */
  readonly handlers: Partial<Handlers>;
  /** Makes the checks that `route` will make, so that plug-ins can be consulted first. */
  check?(request: Request, context: Context, caller: Caller): void;
  /** Calls `serveHere`, or else `done` with a response from elsewhere; null ends the connection. */
  route(
    request: Request,
    frame: Uint8Array,
    context: Context,
    done: (frame: Uint8Array | null) => void,
    serveHere: () => void,
  ): void;
  /** The connection has ended. */
  close(): void;
}

/** Takes the reply to a command, or the reason for its failure. */
type Done<C extends Command> = (reply: Replies[C['kind']] | null, failure: Failure) => void;

/** Runs a command. `orRole`: a role that is sufficient too. */
export function run<C extends Command>(context: Context, command: C, done: Done<C>, orRole?: Role | undefined): void {
  submit(context, command, done, { orRole });
}

/** The client of a request that has passed its guard, for the driver. */
export function senderIn({ caller, origin, forwarder }: Context): Sender {
  return succeeded(senderOf(caller, origin, forwarder));
}

/**
 * Runs a query whose response may be long, and passes each part to `add` as soon as it is made. So no step converts all
 * of it. `begin` creates what collects the parts. It is called again if the response starts again. After a failure,
 * `done` gets an empty one.
 */
export function ask<C extends Command, T>(
  context: Context,
  command: C,
  begin: () => T,
  add: (into: T, part: Replies[C['kind']]) => void,
  done: (collected: T, failure: Failure | null) => void,
): void {
  let collected = begin();
  const parts: ReplyParts = {
    begin: () => {
      collected = begin();
    },
    add: (part) => add(collected, part as Replies[C['kind']]),
  };
  const ended: Done<C> = (last, failure) => {
    if (last === null) done(begin(), failure);
    else {
      add(collected, last);
      done(collected, null);
    }
  };
  submit(context, command, ended, { parts });
}

/** Like {@link ask}, for a response that becomes the array `field` of the response. `itemsOf` converts one part. */
export function askForList<A extends ApiName, C extends Command, T>(
  request: RequestOf<A>,
  field: keyof ResponseFields<A> & string,
  context: Context,
  command: C,
  itemsOf: (part: Replies[C['kind']], firstIndex: number) => readonly T[],
  done: (list: EncodedList<T>, failure: Failure | null) => void,
): void {
  const begin = (): EncodedList<T> => responseList(request, field);
  ask(context, command, begin, (list, part) => list.add(itemsOf(part, list.count)), done);
}

/** All brokers. Every client that gets a response may know their addresses. */
export function describeBrokers(context: Context, done: Done<DescribeBrokersCommand>): void {
  const command = { kind: 'DescribeBrokers', brokerIds: null, consistency: 'local' } as const;
  context.service.submit(command, resultHandler(context, command, done), THIS_NODE);
}

function submit<C extends Command>(
  context: Context,
  command: C,
  done: Done<C>,
  { orRole, parts }: { readonly orRole?: Role | undefined; readonly parts?: ReplyParts },
): void {
  const { caller, plugins, service, broker, origin, forwarder } = context;
  const submitAs = (client: Caller | null): void => {
    noteBroker(broker, client, command);
    submitFor(client, service, {
      command,
      origin,
      done: resultHandler(context, command, done),
      parts,
      orRole,
      forwarder,
    });
  };
  if (caller === null || plugins === undefined) submitAs(caller);
  else plugins.after(consultedOn(caller, command, plugins.head), submitAs);
}

function resultHandler<C extends Command>(
  context: Context,
  command: C,
  done: Done<C>,
): (result: CommandResult) => void {
  return (result) => {
    context.broker.noteResult(command, result);
    if (result.kind === 'reply') done(result.reply as Replies[C['kind']], NO_FAILURE);
    else {
      if (isNotLeading(result.failure)) context.notLeading?.();
      done(null, result.failure);
    }
  };
}

/** Whether the error tells Kafka's brokers and clients to ask the leader instead. */
export function isNotLeading(problem: Failure | null): boolean {
  return kafkaError(problem) === ERROR_NUMBERS.NOT_CONTROLLER;
}

const NO_FAILURE: Failure = { code: 'NONE', message: '' };

/** A controller's endpoint for Kafka's brokers and clients; null: there is none. */
export function endpointOf({ endpoints }: Pick<LeaderAddress, 'endpoints'>, listenerName: string): Address | null {
  return endpoints.find(({ name }) => name === listenerName) ?? endpoints[0] ?? null;
}
