/** One user's way into a controller in each protocol. A call returns the response, or a failure with a `code`. */
import type { ServiceError } from '@grpc/grpc-js';
import { failure, QuorateError } from '../../../../../src/base/error.ts';
import { ZERO_EPOCH } from '../../../../../src/base/ids.ts';
import { AdminConnection } from '../../../../../src/client/admin-connection.ts';
import { ControllerConnection } from '../../../../../src/client/controller-connection.ts';
import type { ConnectionEvents } from '../../../../../src/client/pipeline.ts';
import { ChannelTls } from '../../../../../src/net/channel/channel-tls.ts';
import { ClientChannel } from '../../../../../src/net/channel/client-channel.ts';
import { ADMIN_SERVICE, BROKER_SERVICE, RAFT_SERVICE } from '../../../../../src/net/channel/service-definitions.ts';
import { callFailureOf } from '../../../../../src/net/channel/status.ts';
import { APIS } from '../../../../../src/net/kafka/wire/apis.ts';
import { decodeResponse, encodeRequest } from '../../../../../src/net/kafka/wire/frames.ts';
import { encodePrincipal } from '../../../../../src/net/kafka/wire/principal.ts';
import { FramedConnection } from '../../../../../src/net/peer/framed-connection.ts';
import { encodeRequestFrame } from '../../../../../src/net/peer/raft-messages.ts';
import { GREETINGS } from '../../../../../src/net/port/detect-protocol.ts';
import { type Command, declarationOf } from '../../../../../src/schema/commands/commands.ts';
import { followRequest } from '../../../../../src/schema/follow-messages.ts';
import { TIMEOUT_MS } from '../../../../e2e/until.ts';
import { type KafkaRequest, SOME_ID } from '../requests.ts';
import { asKafkaClient, atConsole, loginOf, type User } from '../staff.ts';
import { FORWARDED_HOST } from './acl-sets.ts';
import { CLOSED } from './differences.ts';

const METHODS = { ...ADMIN_SERVICE, ...BROKER_SERVICE };
const TIMES = { keepaliveIntervalMs: TIMEOUT_MS, keepaliveTimeoutMs: TIMEOUT_MS };
/** It is for another cluster, so it has no effect. */
const RAFT_REQUEST = encodeRequestFrame(1, {
  kind: 'ReadOffset',
  clusterId: SOME_ID,
  replica: { id: 999, directoryId: SOME_ID },
  incarnationId: null,
  epoch: ZERO_EPOCH,
});

export async function inKafkasProtocol(user: User, address: string, { api, body }: KafkaRequest): Promise<unknown> {
  return asKafkaClient(user, address, (connection) =>
    connection.request(api, body).catch((thrown: unknown) => {
      if (thrown instanceof QuorateError && /closed/.test(thrown.message)) return { code: CLOSED };
      throw thrown;
    }),
  );
}

/** A broker forwards the request for the user, who is at {@link FORWARDED_HOST}. */
export function inEnvelope(name: User, address: string, { api, body }: KafkaRequest): Promise<unknown> {
  return asKafkaClient('node', address, async (connection) => {
    const theirs = connection.versions.apiKeys.find(({ apiKey }) => apiKey === APIS[api].key);
    const version = Math.min(APIS[api].versions[1], theirs?.maxVersion ?? -1);
    const { errorCode, responseData } = await connection.request('Envelope', {
      requestData: encodeRequest(api, version, 1, 'test', body),
      requestPrincipal: encodePrincipal({ type: 'User', name, tokenAuthenticated: false }),
      clientHostAddress: Uint8Array.from(FORWARDED_HOST.split('.'), Number),
    });
    return responseData?.length ? decodeResponse(api, version, responseData).body : { errorCode };
  });
}

/** A GET, or with `change` a POST. */
export async function overHttp(user: User, address: string, path: string, change?: object): Promise<unknown> {
  const response = await atConsole(user, address, path, change);
  const text = await response.text();
  return response.ok || !text.startsWith('{"code"') ? { code: `HTTP ${response.status}`, text } : JSON.parse(text);
}

/** Sends commands on one stream, and opens another if that has ended. */
class CommandStream {
  readonly #connect: (events: ConnectionEvents) => AdminConnection | ControllerConnection;
  readonly #waiting = new Map<number, (response: unknown) => void>();
  #connection: AdminConnection | ControllerConnection | null = null;
  #opened: Promise<void> = Promise.resolve();
  #count = 0;

  constructor(connect: (events: ConnectionEvents) => AdminConnection | ControllerConnection) {
    this.#connect = connect;
  }

  send(command: Command): Promise<unknown> {
    const number = ++this.#count;
    if (this.#connection === null) this.#open();
    const connection = this.#connection;
    void this.#opened.then(() => connection?.send(number, command));
    return new Promise((resolve) => this.#waiting.set(number, resolve));
  }

  close(): void {
    this.#connection?.close();
  }

  #open(): void {
    this.#opened = new Promise((open) => {
      this.#connection = this.#connect({
        open,
        onResult: (number, result) =>
          this.#waiting.get(number)?.(result.kind === 'reply' ? result.reply : result.failure),
        lost: (why) => {
          this.#connection = null;
          for (const resolve of this.#waiting.values()) resolve(why);
        },
      });
    });
  }
}

/** Quorate's own protocols. */
export class OwnClient {
  readonly frames: CommandStream;
  readonly grpcStream: CommandStream;
  readonly #address: string;
  readonly #tls: ChannelTls;
  readonly #channel: ClientChannel;

  constructor(user: User, address: string) {
    const tls = new ChannelTls(null, loginOf(user));
    this.#address = address;
    this.#tls = tls;
    this.#channel = new ClientChannel(address, tls, {});
    this.frames = new CommandStream((events) => new AdminConnection(address, tls, events));
    this.grpcStream = new CommandStream((events) => new ControllerConnection(address, tls, 'commands', events));
  }

  unaryCommand(command: Command): Promise<unknown> {
    const { request, reply } = declarationOf(command.kind);
    return this.unary(command.kind, request.encode(command), reply.decode);
  }

  /** Without `decode`, the response is read as text, in which names can be found. */
  unary(name: keyof typeof METHODS, bytes: Uint8Array, decode: (bytes: Buffer) => unknown = asText): Promise<unknown> {
    return new Promise((resolve) =>
      this.#channel.unary(METHODS[name], Buffer.from(bytes), Date.now() + TIMEOUT_MS, (error, response) =>
        resolve(error === null ? decode(response ?? Buffer.alloc(0)) : callFailureOf(error).failure),
      ),
    );
  }

  follow(): Promise<unknown> {
    const request = followRequest.encode({ position: null, followerName: 'test', unfolded: false });
    return firstResponse(this.#channel.serverStream(BROKER_SERVICE.Follow, Buffer.from(request)));
  }

  raftByGrpc(): Promise<unknown> {
    const stream = this.#channel.duplex(RAFT_SERVICE.Epoch);
    stream.write(Buffer.from(RAFT_REQUEST));
    return firstResponse(stream);
  }

  raftByFrames(): Promise<unknown> {
    return new Promise((resolve) => {
      const connection = new FramedConnection(GREETINGS.peer, this.#address, this.#tls, TIMEOUT_MS, TIMES, {
        ready: () => connection.send('epoch', RAFT_REQUEST),
        frame: () => {
          connection.close();
          resolve({});
        },
        // The refusal of a controller has a text, but no code.
        ended: (wasAccepted, reason, why) =>
          resolve(wasAccepted ? why : failure('CLUSTER_AUTHORIZATION_FAILED', reason)),
        unknown: () => resolve({ code: CLOSED }),
      });
    });
  }

  close(): void {
    this.frames.close();
    this.grpcStream.close();
    this.#channel.close();
  }
}

function asText(bytes: Buffer): string {
  return bytes.toString('latin1').replace(/[^ -~]/g, ' ');
}

function firstResponse(stream: NodeJS.EventEmitter & { cancel(): void }): Promise<unknown> {
  return new Promise((resolve) => {
    stream.on('error', (error: ServiceError) => resolve(callFailureOf(error).failure));
    stream.once('data', () => {
      resolve({});
      stream.cancel();
    });
  });
}
