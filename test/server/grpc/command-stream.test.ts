import { EventEmitter } from 'node:events';
import { Socket } from 'node:net';
import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { failure } from '../../../src/base/error.ts';
import { accountOf } from '../../../src/net/budget/connection-budget.ts';
import { resolveGrpcLimits } from '../../../src/net/channel/options.ts';
import { decodeResultFrame, encodeCommandFrame } from '../../../src/schema/command-frames.ts';
import { CommandStreams } from '../../../src/server/grpc/command-streams.ts';
import { FakeService } from './fake-service.ts';

/** The stream of a client that reads every response at once. */
class Call extends EventEmitter {
  responses = 0;
  #isPaused = false;

  constructor(service: FakeService) {
    super();
    new CommandStreams(service, resolveGrpcLimits()).serve('commands', this, null, accountOf(new Socket()));
  }

  write(bytes: Buffer, written: () => void): boolean {
    this.responses += decodeResultFrame('commands', bytes).length;
    queueMicrotask(written);
    return true;
  }

  isPaused(): boolean {
    return this.#isPaused;
  }

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    this.#isPaused = false;
  }

  end(): void {}

  getPeer(): string {
    return '127.0.0.1:1';
  }
}

test('handles a frame of 200,000 empty commands in many turns of the event loop', async () => {
  const call = new Call(new FakeService());
  call.emit('data', Buffer.alloc(400_000, Buffer.of(0x0a, 0)));
  expect(call.isPaused()).toBe(true);
  let turns = 0;
  for (; call.responses < 200_000; turns++) await setImmediate();
  expect(turns).toBeGreaterThan(10);
  expect(call.responses).toBe(200_000);
});

const { maxReadsPerStream, maxPendingBytes } = resolveGrpcLimits();
const READ = encodeCommandFrame(1, { kind: 'ListTopics' });
const READS = Buffer.concat(Array.from({ length: 100 }, () => READ));
const RESULT = { kind: 'failed', failure: failure('NOT_CONTROLLER', 'node 2 leads'), leader: null } as const;

/** Each turn does at least one step, so these are enough for all commands of a test. */
async function passTurns(): Promise<void> {
  for (let turn = 0; turn < 500; turn++) await setImmediate();
}

test('submits a limited number of reads at a time, and keeps the order of the commands', async () => {
  const service = new FakeService();
  const call = new Call(service);
  call.emit('data', Buffer.concat([READS, encodeCommandFrame(2, { kind: 'DeleteTopics', topics: [{ name: 't' }] })]));
  await passTurns();
  expect(service.submitted).toHaveLength(maxReadsPerStream);
  service.respond = () => RESULT;
  for (const { done } of [...service.submitted]) done(RESULT);
  while (call.responses < 101) await setImmediate();
  expect(service.submitted.map(({ command }) => command.kind)).toEqual([
    ...Array(100).fill('ListTopics'),
    'DeleteTopics',
  ]);
});

test('drops the waiting reads of a closed connection', async () => {
  const service = new FakeService();
  const call = new Call(service);
  call.emit('data', READS);
  await passTurns();
  call.emit('close');
  for (const { done } of service.submitted) done(RESULT);
  await passTurns();
  expect(service.submitted).toHaveLength(maxReadsPerStream);
});

test('keeps receiving while a read waits, up to a limit', async () => {
  const call = new Call(new FakeService());
  call.emit('data', READS);
  await passTurns();
  expect(call.isPaused()).toBe(false);
  call.emit('data', Buffer.alloc(maxPendingBytes, READ));
  expect(call.isPaused()).toBe(true);
});
