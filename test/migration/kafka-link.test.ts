import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { SaslUser } from '../../src/base/sasl.ts';
import type { Address } from '../../src/config/address.ts';
import { KafkaConnections } from '../../src/migration/kafka-link.ts';
import { ChannelTls } from '../../src/net/channel/channel-tls.ts';
import { BLOCKED_FEATURE, type PeerProgram, STAND_IN_FEATURE } from '../../src/net/kafka/peer-program.ts';
import { decodeRequest, encodeResponse, type Request } from '../../src/net/kafka/wire/frames.ts';
import { until } from '../e2e/until.ts';

const USER: SaslUser = { mechanism: 'PLAIN', name: 'node', password: 'secret' };

/** A controller that answers ApiVersions, logins and DescribeQuorum. */
class FakeController {
  program: PeerProgram = 'kafka';
  isBlocked = false;
  maxApiVersions = 4;
  quorumVersions = { minVersion: 0, maxVersion: 1 };
  sessionLifetimeMs = 0;
  /** Replaces the response to DescribeQuorum. */
  onDescribe: ((socket: Socket, response: Buffer) => void) | null = null;
  readonly requests: string[] = [];
  readonly sockets: Socket[] = [];
  readonly server = createServer((socket) => this.#serve(socket));
  address: Address = { host: '127.0.0.1', port: 0 };

  static async start(): Promise<FakeController> {
    const fake = new FakeController();
    await once(fake.server.listen(0, '127.0.0.1'), 'listening');
    fake.address = { ...fake.address, port: (fake.server.address() as AddressInfo).port };
    onTestFinished(() => fake.stop());
    return fake;
  }

  async stop(): Promise<void> {
    for (const socket of this.sockets) socket.destroy();
    await new Promise((done) => this.server.close(done));
  }

  #serve(socket: Socket): void {
    this.sockets.push(socket);
    socket.on('error', () => socket.destroy());
    socket.on('data', (bytes: Buffer) => {
      const request = decodeRequest(bytes.subarray(4));
      this.requests.push(`${request.api} ${request.apiVersion}`);
      const frame = this.#respond(request);
      const response = Buffer.concat([Buffer.alloc(4), frame]);
      response.writeInt32BE(frame.length);
      if (request.api === 'DescribeQuorum' && this.onDescribe !== null) this.onDescribe(socket, response);
      else socket.write(response);
    });
  }

  #respond(request: Request): Uint8Array {
    const { apiVersion: version, correlationId: id } = request;
    if (request.api === 'SaslHandshake')
      return encodeResponse('SaslHandshake', version, id, { errorCode: 0, mechanisms: ['PLAIN'] });
    if (request.api === 'SaslAuthenticate') {
      const isRight = Buffer.from(request.body.authBytes).toString().endsWith('\0secret');
      const result = isRight ? { errorCode: 0, errorMessage: null } : { errorCode: 58, errorMessage: 'wrong password' };
      const body = { ...result, authBytes: new Uint8Array(), sessionLifetimeMs: this.sessionLifetimeMs };
      return encodeResponse('SaslAuthenticate', version, id, body);
    }
    if (request.api !== 'ApiVersions')
      return encodeResponse('DescribeQuorum', version, id, { errorCode: 7, topics: [] });
    if (version > this.maxApiVersions) return encodeResponse('ApiVersions', 0, id, { errorCode: 35, apiKeys: [] });
    const registration = this.program === 'kafka' ? [{ apiKey: 70, minVersion: 0, maxVersion: 0 }] : [];
    return encodeResponse('ApiVersions', version, id, {
      errorCode: 0,
      apiKeys: [{ apiKey: 55, ...this.quorumVersions }, ...registration],
      supportedFeatures:
        this.program === 'standIn' ? [STAND_IN_FEATURE, ...(this.isBlocked ? [BLOCKED_FEATURE] : [])] : [],
    });
  }
}

async function linked(user: SaslUser | null = null) {
  const fake = await FakeController.start();
  const link = new KafkaConnections(new ChannelTls(null, user));
  onTestFinished(() => link.close());
  const request = (timeoutMs = 10_000): Promise<object> =>
    new Promise((done) => link.request(fake.address, 'DescribeQuorum', { topics: [] }, timeoutMs, done));
  const probe = (): Promise<object> => new Promise((done) => link.probe(fake.address, 10_000, done));
  return { fake, link, request, probe };
}

const RESPONSE = { body: { errorCode: 7 } };

describe('KafkaConnections', () => {
  it('sends the newest common version, and uses its connection again', async () => {
    const { fake, request } = await linked();
    expect([await request(), await request()]).toMatchObject([RESPONSE, RESPONSE]);
    expect(fake.requests).toEqual(['ApiVersions 4', 'DescribeQuorum 1', 'DescribeQuorum 1']);
  });

  it('asks an older Kafka for its versions again', async () => {
    const { fake, probe } = await linked();
    fake.maxApiVersions = 3;
    expect(await probe()).toEqual({ program: 'kafka' });
    expect(fake.requests).toEqual(['ApiVersions 4', 'ApiVersions 3']);
  });

  it('names a request of which there is no common version', async () => {
    const { fake, request } = await linked();
    fake.quorumVersions = { minVersion: 40, maxVersion: 41 };
    expect(await request()).toEqual({
      failure: 'rejected',
      message: expect.stringContaining('no version of DescribeQuorum'),
    });
  });

  it("asks again at each probe, and sends no request to Quorate's controller", async () => {
    const { fake, request, probe } = await linked();
    fake.program = 'standIn';
    expect(await Promise.all([probe(), probe()])).toEqual([{ program: 'standIn' }, { program: 'standIn' }]);
    fake.isBlocked = true;
    expect(await probe()).toEqual({ program: 'standIn', isBlocked: true });
    fake.program = 'quorate';
    expect(await probe()).toEqual({ program: 'quorate' });
    expect(await Promise.all([request(), request()])).toMatchObject([{ failure: 'quorate' }, { failure: 'quorate' }]);
    expect(fake.requests).not.toContain('DescribeQuorum 1');
  });

  it('answers probes and requests while another request is held', async () => {
    const { fake, link, request, probe } = await linked();
    fake.onDescribe = () => {
      fake.onDescribe = null;
    };
    const held = request();
    await until(() => fake.onDescribe === null, 'the request to be held');
    expect([await probe(), await request()]).toMatchObject([{ program: 'kafka' }, RESPONSE]);
    link.close();
    expect([await held, await request()]).toMatchObject([{ failure: 'silent' }, { failure: 'silent' }]);
  });

  it('gives up a request at its timeout, and then uses a new connection', async () => {
    const { fake, request, probe } = await linked();
    await probe();
    fake.onDescribe = () => {};
    expect(await request(20)).toEqual({
      failure: 'silent',
      message: expect.stringContaining('no response within 20 ms'),
    });
    fake.onDescribe = null;
    expect(await request()).toMatchObject(RESPONSE);
    expect(fake.sockets).toHaveLength(2);
  });

  it('reports a closed port', async () => {
    const { fake, probe } = await linked();
    await fake.stop();
    expect(await probe()).toMatchObject({ failure: 'closed' });
  });

  it('joins a response that arrives byte by byte', async () => {
    const { fake, request } = await linked();
    fake.onDescribe = async (socket, response) => {
      socket.setNoDelay(true);
      for (const byte of response) await new Promise((done) => socket.write(Buffer.of(byte), () => setImmediate(done)));
    };
    expect(await request()).toMatchObject(RESPONSE);
  });

  it.each([
    ['a size above the limit', '7fffffff', "does not respond in Kafka's protocol"],
    ['a negative size', 'ffffffff', "does not respond in Kafka's protocol"],
    ['an alert of TLS', '15030300020250', 'expects TLS'],
    ['another correlation id', '0000000400000063', 'a response to no request'],
    ['a response that ends too early', '0000000400000002', 'DescribeQuorum response'],
  ])('rejects %s', async (_what, hex, message) => {
    const { fake, request } = await linked();
    fake.onDescribe = (socket) => socket.write(Buffer.from(hex, 'hex'));
    expect(await request()).toEqual({ failure: 'rejected', message: expect.stringContaining(message) });
  });

  it('names a wrong password without showing it', async () => {
    const { fake, request } = await linked({ ...USER, password: 'guess' });
    const message = `127.0.0.1:${fake.address.port}: the authentication failed: wrong password`;
    expect(await request()).toEqual({ failure: 'rejected', message });
  });

  it('logs in again before a login ends, and not otherwise', async () => {
    const { fake, request } = await linked(USER);
    const logins = (): number => fake.requests.filter((name) => name.startsWith('SaslAuthenticate')).length;
    fake.sessionLifetimeMs = 1;
    await until(async () => 'body' in (await request()) && logins() === 2, 'a second login');
    fake.sessionLifetimeMs = 3_600_000;
    await until(async () => 'body' in (await request()) && logins() === 3, 'a third login');
    expect([await request(), await request(), logins()]).toMatchObject([RESPONSE, RESPONSE, 3]);
  });
});
