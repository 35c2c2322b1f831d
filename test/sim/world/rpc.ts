/**
 * Connections of clients (admin client, brokers) to controllers. Commands go in one direction, results and metadata in
 * the other, in order, as bytes from the real codecs. When a connection breaks, commands without an answer have an
 * unknown outcome.
 */
import { must } from '../../../src/base/assert.ts';
import type { BrokerEvidence, FetchEvidence } from '../../../src/base/brokers/broker-evidence.ts';
import { crc32c } from '../../../src/base/crc32c.ts';
import { type ErrorCode, isFailure } from '../../../src/base/error.ts';
import type { NodeId, OffsetAndEpoch } from '../../../src/base/ids.ts';
import { ConnectedBroker } from '../../../src/engine/driver/connected-broker.ts';
import { Driver } from '../../../src/engine/driver/driver.ts';
import type {
  ControllerService,
  FollowHandle,
  FollowSink,
  LeadershipTransferDone,
  QuorumChangeDone,
} from '../../../src/engine/driver/ports.ts';
import type { VoterChange } from '../../../src/raft/membership/voter-changes.ts';
import {
  decodeCommandFrame,
  decodeResultFrame,
  encodeCommandFrame,
  encodeResultFrame,
} from '../../../src/schema/command-frames.ts';
import { type Command, isBrokerCommand } from '../../../src/schema/commands/commands.ts';
import type { CommandResult } from '../../../src/schema/descriptions.ts';
import { followRequest } from '../../../src/schema/follow-messages.ts';
import { changeVoters } from '../../../src/schema/quorum-requests.ts';
import { type CallerIdentity, withRequester } from '../../../src/server/access/requester.ts';
import type { Turns } from '../../../src/server/kafka/turns.ts';
import { ServedConnection } from '../../server/kafka/served-connection.ts';
import { deliver, framing } from './follow-frames.ts';
import type { Links } from './links.ts';
import { Pipe } from './pipe.ts';
import type { SimProcess } from './process.ts';
import type { Timeline } from './timeline.ts';

/** With this reason, nothing can have reached the controller. */
export const CONNECTION_REFUSED = 'connection refused';

/** The process that runs at a controller's address now. */
export interface Served {
  readonly process: SimProcess;
  readonly service: ControllerService;
}

/** What a connection in Kafka's protocol needs of that process. */
interface KafkaServer {
  readonly process: Pick<SimProcess, 'nodeId' | 'run'>;
  readonly service: ControllerService;
}

/** Watches messages between clients and controllers. */
export interface RpcTap {
  /**
   * A command has reached a controller. The returned function is called with the controller's answer, if there is one.
   */
  submitted(client: number, controller: number, command: Command): (result: CommandResult) => void;
  /** A broker's connection to a controller has opened or closed. */
  evidenceSeen(controller: number, evidence: BrokerEvidence | FetchEvidence): void;
  /** A message as it was sent, and as it was received. */
  carried(sent: unknown, received: unknown): void;
  /** A request about the quorum has reached a controller. The returned function gets its error, or null for success. */
  quorumAsked(controller: number, request: string): (error: ErrorCode | null) => void;
  /** A client asks a controller to change the voters. */
  votersAsked(change: VoterChange): void;
  /** A client follows a controller's log. The returned sink replaces the client's. */
  followed(client: number, position: OffsetAndEpoch | null, sink: FollowSink): FollowSink;
}

/** For a world whose clients reach the controllers in another way. */
export const NO_CLIENTS: RpcTap = {
  submitted: () => () => {},
  evidenceSeen: () => {},
  carried: () => {},
  quorumAsked: () => () => {},
  votersAsked: () => {},
  followed: (_client, _position, sink) => sink,
};

/** For events that are not messages in the product. */
const EMPTY = new Uint8Array(0);

const SOME_CALLER: CallerIdentity = { name: null, isAnonymous: false, isSuper: false };

/** After this many messages, a follower must confirm that it has read them. */
const FOLLOW_WINDOW = 4;

/** The process that serves a node id; null: none. */
export type Directory = (nodeId: number) => Served | null;

export class RpcLinks {
  readonly #timeline: Timeline;
  readonly #links: Links;
  readonly #directory: Directory;
  readonly #tap: RpcTap;
  readonly #open = new Set<RpcConnection>();

  constructor(timeline: Timeline, links: Links, directory: Directory, tap: RpcTap) {
    this.#timeline = timeline;
    this.#links = links;
    this.#directory = directory;
    this.#tap = tap;
  }

  /**
   * Starts to connect. `onOpen` is called when the connection is open. `onLost` is called once, unless the client
   * closes it first.
   */
  connect(
    client: SimProcess,
    to: number,
    onLost: (reason: string) => void,
    onOpen: (() => void) | null = null,
  ): RpcConnection {
    const connection = new RpcConnection(this.#timeline, this.#links, this.#tap, client, to, (reason) => {
      this.#open.delete(connection);
      if (reason !== null) client.run(() => onLost(reason));
    });
    this.#open.add(connection);
    const from = client.nodeId;
    const cut = this.#links.isCut(from, to) || this.#links.isCut(to, from);
    const delay = cut
      ? this.#links.parameters.connectTimeoutMs
      : this.#links.delayMs(from, to) + this.#links.delayMs(to, from);
    this.#timeline.after(delay, 'rpc.connect', from, () => {
      const served = cut ? null : this.#directory(to);
      if (served === null) connection.lose(CONNECTION_REFUSED);
      else {
        connection.opened(served);
        if (onOpen !== null) client.run(onOpen);
      }
    });
    return connection;
  }

  /** Breaks all connections between a client and a controller. Either id may be the client. */
  reset(a: number, b: number): void {
    for (const connection of [...this.#open])
      if (connection.isBetween(a, b)) connection.lose('the connection was reset');
  }

  /** The process has died. The other ends notice it now, or after a timeout. */
  died(process: SimProcess, silently: boolean): void {
    for (const connection of [...this.#open]) {
      if (!connection.involves(process)) continue;
      const delay = silently
        ? this.#links.parameters.keepAliveMs
        : this.#links.delayMs(process.nodeId, connection.peerOf(process));
      this.#timeline.after(delay, 'rpc.peerGone', connection.peerOf(process), () =>
        connection.lose('the peer is gone'),
      );
    }
  }
}

export class RpcConnection {
  readonly #timeline: Timeline;
  readonly #tap: RpcTap;
  readonly #client: SimProcess;
  readonly #to: number;
  readonly #onEnd: (reason: string | null) => void;
  readonly #up: Pipe;
  readonly #down: Pipe;
  readonly #follows = new Set<FollowHandle>();
  #queue: (() => void)[] = [];
  #served: Served | null = null;
  #broker: ConnectedBroker | null = null;
  #hasAskedToFollow = false;
  #hasSentForBroker = false;
  #calls = 0;
  #kafka: ServedConnection | null = null;
  #ended = false;

  constructor(
    timeline: Timeline,
    links: Links,
    tap: RpcTap,
    client: SimProcess,
    to: number,
    onEnd: (reason: string | null) => void,
  ) {
    this.#timeline = timeline;
    this.#tap = tap;
    this.#client = client;
    this.#to = to;
    this.#onEnd = onEnd;
    this.#up = new Pipe(timeline, links, client.nodeId, to, () => this.lose('no answer'));
    this.#down = new Pipe(timeline, links, to, client.nodeId, () => this.lose('no answer'));
  }

  isBetween(a: number, b: number): boolean {
    const client = this.#client.nodeId;
    return (client === a && this.#to === b) || (client === b && this.#to === a);
  }

  involves(process: SimProcess): boolean {
    return this.#client === process || this.#served?.process === process;
  }

  peerOf(process: SimProcess): number {
    return this.#client === process ? this.#to : this.#client.nodeId;
  }

  opened(served: Served): void {
    if (this.#ended) return;
    this.#served = served;
    this.#broker = new ConnectedBroker({
      noteEvidence: (evidence) => {
        if (served.process.alive) this.#tap.evidenceSeen(this.#to, evidence);
        served.service.noteEvidence(evidence);
      },
    });
    const queue = this.#queue;
    this.#queue = [];
    for (const send of queue) send();
  }

  /**
   * `done` is called at most once, and never after the connection was lost or closed. `who` is the authenticated
   * client.
   */
  call(command: Command, done: (result: CommandResult) => void, who: CallerIdentity = SOME_CALLER): void {
    const stream = isBrokerCommand(command) ? 'session' : 'commands';
    this.#hasSentForBroker ||= stream === 'session';
    const number = ++this.#calls;
    const request = encodeCommandFrame(number, command);
    this.#send(`rpc.${command.kind}`, request, (service) => {
      const settled = this.#tap.submitted(this.#client.nodeId, this.#to, withRequester(who, command));
      const received = only(decodeCommandFrame(stream, request));
      this.#tap.carried({ number, command }, received);
      this.#broker?.noteCommand(command);
      const respond = (result: CommandResult): void => {
        this.#broker?.noteResult(command, result);
        if (this.#served?.process.alive === true) settled(result);
        const frame = encodeResultFrame(number, result);
        const take = (): void => {
          const responded = only(decodeResultFrame(stream, frame));
          this.#tap.carried({ number, result }, responded);
          done(responded.result);
        };
        this.#respond('rpc.result', frame, take, () => `${command.kind}: ${describeResult(result)}`);
      };
      if (isFailure(received.command)) respond({ kind: 'failed', failure: received.command, leader: null });
      else service.submit(withRequester(who, received.command), respond);
    });
  }

  describeQuorum(done: (result: Parameters<Parameters<ControllerService['describeQuorum']>[0]>[0]) => void): void {
    this.#send('rpc.describeQuorum', EMPTY, (service) =>
      service.describeQuorum(this.#quorumResponder('DescribeQuorum', done)),
    );
  }

  changeVoters(change: VoterChange, done: QuorumChangeDone, dryRun = false): void {
    const request = changeVoters.encode({ change, dryRun });
    this.#send('rpc.changeVoters', request, (service) => {
      const { change: received } = changeVoters.decode(request);
      this.#tap.carried(change, received);
      if (!dryRun) this.#tap.votersAsked(received);
      service.changeVoters(received, dryRun, this.#quorumResponder('ChangeVoters', done));
    });
  }

  transferLeadership(to: NodeId | null, done: LeadershipTransferDone, dryRun = false): void {
    this.#send('rpc.transferLeadership', EMPTY, (service) =>
      // Success of a real transfer only says that the handover has begun.
      service.transferLeadership(to, dryRun, this.#quorumResponder('TransferLeadership', done, dryRun)),
    );
  }

  /** Returns a callback that shows the controller's response to the oracles and sends it to the client. */
  #quorumResponder<Result extends object | null>(
    request: string,
    done: (result: Result) => void,
    checksSuccess = true,
  ): (result: Result) => void {
    const responded = this.#tap.quorumAsked(this.#to, request);
    return (result) => {
      const error = result !== null && isFailure(result) ? (result.code as ErrorCode) : null;
      if (this.#served?.process.alive === true && (checksSuccess || error !== null)) responded(error);
      this.#respond('rpc.result', EMPTY, () => done(result), null);
    };
  }

  /** Sends a request of a Kafka broker of this release. `done` gets null if the controller closes the connection. */
  askKafka(release: string, frame: Uint8Array, done: (response: Uint8Array | null) => void): void {
    this.#hasAskedToFollow = true;
    this.#send('rpc.kafka', frame, () => {
      this.#kafka ??= kafkaConnection(this.#timeline, must(this.#served, 'the connection is open'), release);
      this.#kafka.send(frame, (response) =>
        this.#respond(
          'rpc.kafkaAnswer',
          response ?? EMPTY,
          () => done(response),
          () => `${response?.length ?? 'no'} bytes`,
        ),
      );
    });
  }

  /** Ends with the connection, or when the returned function is called. */
  follow(position: OffsetAndEpoch | null, followerName: string, sink: FollowSink, brokerId?: number): () => void {
    let handle: FollowHandle | null = null;
    let stopped = false;
    this.#hasAskedToFollow = true;
    const observed = this.#tap.followed(this.#client.nodeId, position, sink);
    const asked = { position, followerName, unfolded: false, ...(brokerId !== undefined && { brokerId }) };
    const request = followRequest.encode(asked);
    this.#send('rpc.follow', request, (service) => {
      if (stopped) return;
      const received = followRequest.decode(request);
      this.#tap.carried(asked, received);
      const send = (frame: Uint8Array, take: () => void, what: string): void =>
        this.#respond(
          'rpc.followed',
          frame,
          () => stopped || take(),
          () => what,
        );
      // The server sends a few frames, then waits until the last of them was read.
      let underWay = 0;
      const wasRead = (): void => {
        underWay = 0;
        handle?.resume();
      };
      const pass = (frame: Uint8Array, what: string): boolean => {
        const isFull = ++underWay >= FOLLOW_WINDOW;
        const take = (): void => {
          deliver(frame, observed);
          if (isFull) this.#send('rpc.read', EMPTY, wasRead);
        };
        send(frame, take, what);
        return !isFull;
      };
      const failed: FollowSink['failed'] = (why) => send(EMPTY, () => observed.failed(why), why.code);
      handle = service.follow(received, framing(pass, failed));
      this.#follows.add(handle);
    });
    return () => {
      stopped = true;
      this.#send('rpc.unfollow', EMPTY, () => {
        if (handle === null) return;
        this.#follows.delete(handle);
        handle.cancel();
      });
    };
  }

  /** The client closes the connection. */
  close(): void {
    this.#end(null);
  }

  lose(reason: string): void {
    this.#end(reason);
  }

  #end(reason: string | null): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#up.close();
    this.#down.close();
    const served = this.#served;
    // A paused controller may process a request to follow only after this. So check whether one was sent, not whether
    // it is being served.
    if (served !== null && (this.#hasAskedToFollow || this.#hasSentForBroker)) {
      this.#timeline.after(0, 'rpc.followsEnd', this.#to, () =>
        served.process.run(() => {
          for (const handle of this.#follows) handle.cancel();
          this.#kafka?.close();
          this.#broker?.close();
        }),
      );
    }
    this.#onEnd(reason);
  }

  #send(kind: string, bytes: Uint8Array, run: (service: ControllerService) => void): void {
    if (this.#ended || !this.#client.alive) return;
    const served = this.#served;
    if (served === null) {
      this.#queue.push(() => this.#send(kind, bytes, run));
      return;
    }
    const detail = (): string => `${this.#client.nodeId}→${this.#to}`;
    const arrive = (): void => served.process.run(() => run(served.service));
    this.#up.send(kind, arrive, detail, crc32c(bytes), bytes.length);
  }

  #respond(kind: string, bytes: Uint8Array, take: () => void, detail: (() => string) | null): void {
    if (this.#ended || this.#served?.process.alive !== true) return;
    const arrive = (): unknown => this.#ended || this.#client.run(() => this.#ended || take());
    this.#down.send(kind, arrive, detail, crc32c(bytes), bytes.length);
  }
}

/** The item of a frame that has only one. */
function only<T>(items: readonly T[]): T {
  return must(items[0], 'a frame holds the item that it was made of');
}

/** A short description of a result. */
export function describeResult(result: CommandResult): string {
  if (result.kind === 'reply') return 'ok';
  return result.leader === null ? result.failure.code : `${result.failure.code} (leader ${result.leader.id})`;
}

/** Space for a small part of the log's end. */
const CACHE_BYTES = 10_000;
/** The duration of a turn of the event loop. */
const TURN_MS = 0.001;

/**
 * The controller's end of a connection that uses Kafka's protocol, in simulated time. `release` is that of the broker.
 */
export function kafkaConnection(
  timeline: Timeline,
  { process, service }: KafkaServer,
  release: string,
): ServedConnection {
  const turns: Turns = {
    nowMs: () => timeline.nowMs,
    defer: (callback) => void timeline.after(TURN_MS, 'kafka.turn', process.nodeId, () => process.run(callback)),
    after: (ms, callback) => {
      const event = timeline.after(ms, 'kafka.timer', process.nodeId, () => process.run(callback));
      return () => {
        event.cancelled = true;
      };
    },
  };
  if (!(service instanceof Driver)) return new ServedConnection(service, turns, release, undefined, CACHE_BYTES);
  return new ServedConnection(service, turns, release, undefined, CACHE_BYTES, {
    checkPosition: (fetch) => service.losses.checkKafkaFetch(fetch),
    noteEpoch: (seen) => service.noteEpoch(seen),
  });
}
