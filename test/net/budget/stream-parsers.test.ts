import type { Socket } from 'node:net';
import { PassThrough } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { accountOf } from '../../../src/net/budget/connection-budget.ts';
import { PeerFrames } from '../../../src/net/peer/peer-frames.ts';
import { MessageMeter } from '../../../src/server/grpc/metered-streams.ts';

/** The bytes in three pieces, cut at each pair of positions. */
function* cutEverywhere(bytes: Buffer): Generator<Buffer[]> {
  for (let a = 1; a < bytes.length; a++)
    for (let b = a + 1; b < bytes.length; b++) yield [bytes.subarray(0, a), bytes.subarray(a, b), bytes.subarray(b)];
}

test.each([true, false])('reads frames that are split at any byte (with a budget: %s)', async (hasBudget) => {
  for (const pieces of cutEverywhere(Buffer.from('\0\0\0\x03\0abc\0\0\0\0\x02\0\0\0\x02\x01de'))) {
    const socket = Object.assign(new PassThrough(), { setNoDelay: () => {} }) as unknown as Socket;
    const frames: string[] = [];
    const frame = (kind: string, bytes: Buffer): void => void frames.push(`${kind} ${bytes}`);
    new PeerFrames(socket, { frame, closed: () => {} }, 100, hasBudget ? accountOf(socket) : null);
    for (const piece of pieces) socket.emit('data', piece);
    while (frames.length < 3) await setImmediate();
    expect(frames).toEqual(['fetch abc', 'ping ', 'epoch de']);
  }
});

test('finds the ends of gRPC messages that are split at any byte', () => {
  for (const pieces of cutEverywhere(Buffer.from('\0\0\0\0\x03abc\0\0\0\0\0\0\0\0\0\x02de'))) {
    const meter = new MessageMeter(100);
    for (const piece of pieces) meter.push(piece);
    expect(meter.incomplete).toBe(0);
    meter.push(Buffer.from('\0\0\0\0\x02d'));
    expect(meter.incomplete).toBeGreaterThan(0);
  }
});
