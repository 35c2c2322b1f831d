/** Tests Ctrl-C at awkward moments. */
import { EventEmitter } from 'node:events';
import { PassThrough } from 'node:stream';
import { afterEach, expect, test, vi } from 'vitest';
import { interruption } from '../../../examples/log-broker/src/cli-flags.ts';
import { messages } from '../../../examples/log-broker/src/produce-command.ts';

const FLAGS = { bootstrap: [], topic: 't', acks: -1, timeoutMs: 1, rate: 0 } as const;

afterEach(() => {
  vi.restoreAllMocks();
});

test('produce does not wait for input if it is interrupted before reading', async () => {
  const read: unknown[] = [];
  for await (const message of messages(FLAGS, AbortSignal.abort(), new PassThrough())) read.push(message);
  expect(read).toEqual([]);
}, 5_000);

test('produce ends after the lines read so far if it is interrupted', async () => {
  const controller = new AbortController();
  const input = new PassThrough();
  input.write('a\n');
  const read: string[] = [];
  for await (const { value } of messages(FLAGS, controller.signal, input)) {
    read.push(Buffer.from(value).toString());
    controller.abort();
  }
  expect(read).toEqual(['a']);
}, 5_000);

test('the first signal stops cleanly, an immediate duplicate is ignored, and a later one exits at once', () => {
  let nowMs = 1000;
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  const exits: number[] = [];
  const own = Object.assign(new EventEmitter(), { exit: (code: number) => void exits.push(code) });
  const interrupted = interruption(own);
  expect(interrupted.aborted).toBe(false);
  own.emit('SIGINT');
  own.emit('SIGINT');
  expect({ aborted: interrupted.aborted, exits }).toEqual({ aborted: true, exits: [] });
  nowMs += 1000;
  own.emit('SIGTERM');
  expect(exits).toEqual([143]);
});

test('stops cleanly when the terminal closes, even if SIGHUP arrives twice', () => {
  const exits: number[] = [];
  const own = Object.assign(new EventEmitter(), { exit: (code: number) => void exits.push(code) });
  const interrupted = interruption(own);
  own.emit('SIGHUP');
  own.emit('SIGHUP');
  expect([interrupted.aborted, exits]).toEqual([true, []]);
});
