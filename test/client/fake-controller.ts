/** A gRPC server whose responses a test controls. */

import {
  Server,
  ServerCredentials,
  type ServerDuplexStream,
  type ServerUnaryCall,
  type ServerWritableStream,
  type sendUnaryData,
} from '@grpc/grpc-js';
import { failure, isFailure } from '../../src/base/error.ts';
import { epoch, offset } from '../../src/base/ids.ts';
import { type MetadataRecord, totalOffsetSpan } from '../../src/metadata/records.ts';
import { ADMIN_SERVICE, BROKER_SERVICE } from '../../src/net/channel/service-definitions.ts';
import { failedCall } from '../../src/net/channel/status.ts';
import { readBatchHeader } from '../../src/schema/bytes/batch.ts';
import { encodeRecords } from '../../src/schema/bytes/records.ts';
import { type CommandStreamName, decodeCommandFrame, encodeResultFrame } from '../../src/schema/command-frames.ts';
import { COMMANDS, type Command } from '../../src/schema/commands/commands.ts';
import {
  type CommandResult,
  type ControllerDescription,
  controllerDescription,
  type LeaderAddress,
  type QuorumDescription,
  quorumDescription,
} from '../../src/schema/descriptions.ts';
import { encodeBatches, followRequest } from '../../src/schema/follow-messages.ts';
import { controllerDescription as aDescription } from '../fixtures/descriptions.ts';
import { sealed } from '../fixtures/stored.ts';
import { namedUuid } from './fixtures.ts';

type Duplex = ServerDuplexStream<Buffer, Buffer>;
type Follow = ServerWritableStream<Buffer, Buffer>;
type Unary = ServerUnaryCall<Buffer, Buffer>;

export class FakeController {
  readonly commands: Command[] = [];
  /** How many commands came in each frame. */
  readonly frames: number[] = [];
  readonly followPositions: (number | null)[] = [];
  /** Returns the response; null: it never responds. */
  respond: (command: Command) => CommandResult | null = () => null;
  /** null: not the leader. */
  quorum: QuorumDescription | null = null;
  active = true;
  /** Called before it responds to a request to describe itself. */
  onDescribe: () => void = () => {};
  /** How it answers ChangeVoters. */
  changeVoters: (done: sendUnaryData<Buffer>) => void = (done) => done(failedCall(failure('INVALID_REQUEST', 'test')));
  port = 0;
  readonly #server = new Server();
  readonly #follows = new Set<Follow>();
  readonly #duplexes = new Set<Duplex>();
  readonly #log: Buffer[] = [];
  #endOffset = 0;

  static async start(port = 0): Promise<FakeController> {
    const controller = new FakeController();
    controller.#serve();
    controller.port = await new Promise<number>((resolve, reject) => {
      controller.#server.bindAsync(`127.0.0.1:${port}`, ServerCredentials.createInsecure(), (error, bound) => {
        if (error === null) resolve(bound);
        else reject(error);
      });
    });
    return controller;
  }

  get address(): string {
    return `127.0.0.1:${this.port}`;
  }

  get leaderAddress(): LeaderAddress {
    return { id: 1, epoch: epoch(2), endpoints: [{ name: 'QUORATE', host: '127.0.0.1', port: this.port }] };
  }

  get endOffset(): number {
    return this.#endOffset;
  }

  /** Appends a batch and sends it to all followers. */
  append(records: readonly MetadataRecord[]): void {
    const payload = encodeRecords(records);
    const bytes = sealed({
      baseOffset: this.#endOffset,
      offsetSpan: totalOffsetSpan(records),
      recordCount: records.length,
      payload,
    });
    this.#endOffset += totalOffsetSpan(records);
    this.#log.push(Buffer.from(bytes));
    for (const follow of this.#follows) this.#sendBatches(follow, [bytes]);
  }

  /** Breaks every connection, as a killed process does. */
  stop(): void {
    this.#server.forceShutdown();
  }

  /** Breaks the command streams, but not the connection. */
  breakStreams(): void {
    for (const duplex of this.#duplexes) duplex.emit('error', failedCall(failure('SHUTTING_DOWN', 'test')));
    this.#duplexes.clear();
  }

  /** Breaks the follow streams. */
  breakFollows(code: 'SHUTTING_DOWN' | 'POSITION_OUT_OF_RANGE'): void {
    for (const follow of this.#follows) follow.emit('error', failedCall(failure(code, 'test')));
    this.#follows.clear();
  }

  #serve(): void {
    const unused = (_call: Unary, done: sendUnaryData<Buffer>): void =>
      done(failedCall(failure('INVALID_REQUEST', 'test')));
    const { RegisterBroker, BrokerHeartbeat, AlterPartition, Session, Follow } = BROKER_SERVICE;
    this.#server.addService(
      { RegisterBroker, BrokerHeartbeat, AlterPartition, Session, Follow },
      {
        RegisterBroker: unused,
        BrokerHeartbeat: unused,
        AlterPartition: unused,
        Session: (call: Duplex) => this.#stream('session', call),
        Follow: (call: Follow) => this.#follow(call),
      },
    );
    const { Commands, ListTopics, DescribeQuorum, DescribeCluster, ChangeVoters } = ADMIN_SERVICE;
    this.#server.addService(
      { Commands, ListTopics, DescribeQuorum, DescribeCluster, ChangeVoters },
      {
        ListTopics: (call: Unary, done: sendUnaryData<Buffer>) => this.#listTopics(call, done),
        Commands: (call: Duplex) => this.#stream('commands', call),
        DescribeQuorum: (_call: Unary, done: sendUnaryData<Buffer>) => {
          if (this.quorum === null) done(failedCall(failure('NOT_CONTROLLER', 'test'), null));
          else done(null, Buffer.from(quorumDescription.encode(this.quorum)));
        },
        ChangeVoters: (_call: Unary, done: sendUnaryData<Buffer>) => this.changeVoters(done),
        DescribeCluster: (_call: Unary, done: sendUnaryData<Buffer>) => {
          this.onDescribe();
          done(null, Buffer.from(controllerDescription.encode(this.#status())));
        },
      },
    );
  }

  #listTopics(call: Unary, done: sendUnaryData<Buffer>): void {
    const command = COMMANDS.ListTopics.request.decode(call.request);
    this.commands.push(command);
    const result = this.respond(command);
    if (result?.kind === 'failed') done(failedCall(result.failure, result.leader));
    else if (result?.reply.kind === 'ListTopics')
      done(null, Buffer.from(COMMANDS.ListTopics.reply.encode(result.reply)));
  }

  #stream(name: CommandStreamName, call: Duplex): void {
    this.#duplexes.add(call);
    call.on('data', (bytes: Buffer) => {
      const items = decodeCommandFrame(name, bytes);
      this.frames.push(items.length);
      for (const { number, command } of items) {
        if (isFailure(command)) throw new Error(command.message);
        this.commands.push(command);
        const result = this.respond(command);
        if (result !== null) call.write(Buffer.from(encodeResultFrame(number, result)));
      }
    });
    call.on('end', () => call.end());
    call.on('cancelled', () => this.#duplexes.delete(call));
  }

  #follow(call: Follow): void {
    const { position } = followRequest.decode(call.request);
    this.followPositions.push(position?.offset ?? null);
    this.#follows.add(call);
    call.on('cancelled', () => this.#follows.delete(call));
    const from = position?.offset ?? 0;
    const rest = this.#log.filter((bytes) => readBatchHeader(bytes).endOffset > from);
    this.#sendBatches(call, rest);
  }

  #sendBatches(call: Follow, batches: readonly Uint8Array[]): void {
    const progress = { stableEndOffset: offset(this.#endOffset), leader: null };
    call.write(Buffer.from(encodeBatches(batches, progress)));
  }

  #status(): ControllerDescription {
    const role = this.active ? 'leader' : 'follower';
    const { active } = this;
    return aDescription(this.#endOffset, {
      clusterId: 'cluster',
      directoryId: namedUuid('controller'),
      role,
      active,
      leader: active ? this.leaderAddress : null,
    });
  }
}
