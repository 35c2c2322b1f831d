/**
 * Tests calls of an AdminClient that fail: closed, aborted, with values that cannot be encoded, or without a response.
 */
import { createServer } from 'node:net';
import { status as Status, type sendUnaryData } from '@grpc/grpc-js';
import { afterEach, describe, expect, test } from 'vitest';
import { failure } from '../../src/base/error.ts';
import { AdminClient, type AdminClientOptions } from '../../src/client/admin-client.ts';
import { failedCall } from '../../src/net/channel/status.ts';
import type { Command } from '../../src/schema/commands/commands.ts';
import type { CommandResult } from '../../src/schema/descriptions.ts';
import { FakeController } from './fake-controller.ts';
import { codeOf, namedUuid } from './fixtures.ts';

type Done = sendUnaryData<Buffer>;

const REMOVAL = { kind: 'remove', id: 3, directoryId: namedUuid('three') } as const;
const NO_TOPICS: CommandResult = { kind: 'reply', reply: { kind: 'ListTopics', topics: [] } };

const closing: (() => void)[] = [];
afterEach(() => {
  for (const close of closing.splice(0).reverse()) close();
});

async function controller(): Promise<FakeController> {
  const fake = await FakeController.start();
  closing.push(() => fake.stop());
  fake.respond = ({ kind }: Command) => (kind === 'ListTopics' ? NO_TOPICS : null);
  return fake;
}

function client(bootstrap: readonly string[], options: Partial<AdminClientOptions> = {}): AdminClient {
  const admin = AdminClient.connect({ bootstrap, timeoutMs: 90_000, retryBackoffMs: 5, ...options });
  closing.push(() => void admin.close());
  return admin;
}

/** An address that accepts connections and never responds. */
function silentAddress(): Promise<string> {
  const server = createServer(() => {});
  closing.push(() => server.close());
  return new Promise((resolve) =>
    server.listen(0, '127.0.0.1', () => resolve(`127.0.0.1:${(server.address() as { port: number }).port}`)),
  );
}

describe('AdminClient', () => {
  test('follow ends without opening a stream if it is aborted while it looks up the start offset', async () => {
    const fake = await controller();
    const abort = new AbortController();
    fake.onDescribe = () => abort.abort();
    const records = client([fake.address]).follow({ signal: abort.signal })[Symbol.asyncIterator]();
    expect((await records.next()).done).toBe(true);
    expect(fake.followPositions).toEqual([]);
  });

  test('follow ends without opening a stream if the client closes while it looks up the start offset', async () => {
    const fake = await controller();
    const admin = client([fake.address]);
    fake.onDescribe = () => void admin.close();
    const records = admin.follow()[Symbol.asyncIterator]();
    expect((await records.next()).done).toBe(true);
    expect(fake.followPositions).toEqual([]);
  });

  test.each([
    ['a negative controller id', (admin: AdminClient) => admin.changeVoters({ ...REMOVAL, id: -1 })],
    ['an invalid directory id', (admin: AdminClient) => admin.changeVoters({ kind: 'remove', id: 1 } as never)],
    ['a fractional partition index', (admin: AdminClient) => admin.createTopics([{ name: 't', partitions: 0.5 }])],
    ['a fractional broker id', (admin: AdminClient) => admin.describeBrokers([0.5], { consistency: 'local' })],
  ])('rejects %s with INVALID_REQUEST, and stays usable', async (_case, call) => {
    const admin = client([(await controller()).address]);
    let thrown: unknown = null;
    try {
      expect(await codeOf(call(admin))).toBe('INVALID_REQUEST');
    } catch (error) {
      thrown = error;
    }
    expect(thrown).toBeNull();
    expect((await admin.listTopics()).topics).toEqual([]);
  });

  test('close fails pending and later requests to single controllers with SHUTTING_DOWN', async () => {
    const [first, second] = [await silentAddress(), await silentAddress()];
    const admin = client([first, second], { unreachableAfterMs: 60_000 });
    const asked = [
      admin.describeCluster(),
      admin.describeCluster({ address: second, timeoutMs: 60_000 }),
      admin.describeElectionHistory(),
      admin.listTopics({ consistency: 'local' }),
    ];
    const codes = Promise.all(asked.map(codeOf));
    await admin.close();
    const down = 'SHUTTING_DOWN';
    expect(await codes).toEqual([down, down, down, down]);
    expect(await codeOf(admin.describeCluster())).toBe(down);
  });

  test.each([
    ['too late, while other responses arrive', () => {}],
    ['by a proxy that lost the controller', (done: Done) => done({ code: Status.UNAVAILABLE, details: 'proxy' })],
    ['by a proxy that timed out', (done: Done) => done({ code: Status.DEADLINE_EXCEEDED, details: 'proxy' })],
  ])('a voter change fails with OUTCOME_UNKNOWN if it is answered %s', async (_case, response) => {
    const fake = await controller();
    fake.changeVoters = response;
    const admin = client([fake.address], { silenceTimeoutMs: 300 });
    const others = setInterval(() => void admin.listTopics().catch(() => {}), 50);
    closing.push(() => clearInterval(others));
    await admin.listTopics();
    expect(await codeOf(admin.changeVoters(REMOVAL))).toBe('OUTCOME_UNKNOWN');
  });

  test("a voter change fails with the controller's own error if the controller rejects it", async () => {
    const fake = await controller();
    fake.changeVoters = (done) => done(failedCall(failure('REQUEST_TIMED_OUT', 'not committed yet')));
    expect(await codeOf(client([fake.address]).changeVoters(REMOVAL))).toBe('REQUEST_TIMED_OUT');
  });

  test('snapshot accepts a timeout that is fractional or too long for a timer', async () => {
    const admin = client([(await controller()).address]);
    expect(await codeOf(admin.snapshot({ timeoutMs: 1_000.5 }))).toBe('REQUEST_TIMED_OUT');
    const long = codeOf(admin.snapshot({ timeoutMs: Number.POSITIVE_INFINITY }));
    await admin.close();
    expect(await long).toBe('SHUTTING_DOWN');
  });
});
