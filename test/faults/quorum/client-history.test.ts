import { expect, test } from 'vitest';
import { type ErrorCode, QuorateError } from '../../../src/base/error.ts';
import { ZERO_UUID } from '../../../src/base/uuid.ts';
import type { AdminClient } from '../../../src/client/admin-client.ts';
import type { Command, Reply } from '../../../src/schema/commands/commands.ts';
import { ClientHistory } from './client-history.ts';

const CREATE: Command = {
  kind: 'CreateTopics',
  topics: [{ name: 't', partitions: 1, replicationFactor: 1, assignments: null, configs: [] }],
  validateOnly: false,
};
const CREATED: Reply = {
  kind: 'CreateTopics',
  topics: [{ name: 't', result: { topicId: ZERO_UUID, partitions: 1, replicationFactor: 1 } }],
};
const LIST: Command = { kind: 'ListTopics' };
const LISTED: Reply = { kind: 'ListTopics', topics: [{ name: 't', topicId: ZERO_UUID, partitions: 1 }] };
const NONE: Reply = { kind: 'ListTopics', topics: [] };

class Scripted {
  readonly history = new ClientHistory(() => this.#nowMs);
  #nowMs = 0;

  /** Sends a command at one time, and gets the reply or error code at another. */
  async ask(command: Command, receivedMs: number, response: Reply | ErrorCode, completedMs: number) {
    const execute = (): Promise<never> => {
      this.#nowMs = completedMs;
      if (typeof response === 'string') return Promise.reject(new QuorateError(response, 'test'));
      return Promise.resolve(response as never);
    };
    this.#nowMs = receivedMs;
    await this.history.execute({ execute } as Pick<AdminClient, 'execute'>, 1, command);
  }
}

test('accepts a read that shows an acknowledged write', async () => {
  const s = new Scripted();
  await s.ask(CREATE, 0, CREATED, 10);
  await s.ask(LIST, 11, LISTED, 12);
  expect(s.history.problem()).toBeNull();
});

test('rejects a read that misses an acknowledged write', async () => {
  const s = new Scripted();
  await s.ask(CREATE, 0, CREATED, 10);
  await s.ask(LIST, 11, NONE, 12);
  expect(s.history.problem()).toMatch(/topic t/);
});

test('a write with an unknown outcome may be visible, but a rejected write must not be', async () => {
  for (const shown of [LISTED, NONE]) {
    const s = new Scripted();
    await s.ask(CREATE, 0, 'OUTCOME_UNKNOWN', 10);
    await s.ask(LIST, 50, shown, 51);
    expect(s.history.problem()).toBeNull();
  }
  const refused = new Scripted();
  await refused.ask(CREATE, 0, 'REQUEST_TIMED_OUT', 10);
  await refused.ask(LIST, 50, LISTED, 51);
  expect(refused.history.problem()).toMatch(/topic t/);
});

test('counts what succeeded and what failed', async () => {
  const s = new Scripted();
  await s.ask(CREATE, 0, CREATED, 10);
  await s.ask(LIST, 20, LISTED, 21);
  await s.ask(LIST, 30, 'UNREACHABLE', 31);
  expect(s.history.succeeded).toEqual([
    { atMs: 10, client: 1, isWrite: true },
    { atMs: 21, client: 1, isWrite: false },
  ]);
  expect([...s.history.failures]).toEqual([['UNREACHABLE', 1]]);
});
