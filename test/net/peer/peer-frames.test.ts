import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import * as fc from 'fast-check';
import { afterEach, expect, test } from 'vitest';
import { MAX_PEER_MESSAGE_BYTES } from '../../../src/net/channel/options.ts';
import { type FrameKind, PeerFrames } from '../../../src/net/peer/peer-frames.ts';
import { MAX_STORED_BATCH_BYTES } from '../../../src/schema/bytes/batch.ts';

const open: { destroy(): unknown }[] = [];

afterEach(() => {
  for (const socket of open.splice(0)) socket.destroy();
});

/** The two ends of a connection. */
async function pair(): Promise<readonly [Socket, Socket]> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const near = connect((server.address() as { readonly port: number }).port, '127.0.0.1');
  const [far] = (await once(server, 'connection')) as [Socket];
  server.close();
  open.push(near, far);
  return [near, far];
}

interface Heard {
  readonly frames: [FrameKind, string][];
  readonly closed: Promise<string>;
}

function hear(socket: Socket): Heard {
  const frames: [FrameKind, string][] = [];
  const closed = new Promise<string>((resolve) => {
    new PeerFrames(socket, {
      frame: (kind, bytes) => void frames.push([kind, bytes.toString('hex')]),
      closed: resolve,
    });
  });
  return { frames, closed };
}

const frame = fc.record({
  kind: fc.constantFrom<FrameKind>('fetch', 'epoch', 'ping'),
  message: fc.oneof(fc.uint8Array({ maxLength: 40 }), fc.uint8Array({ minLength: 20_000, maxLength: 40_000 })),
});

test('delivers frames of any size whole and in order, however the bytes are split', async () => {
  await fc.assert(
    fc.asyncProperty(
      fc.array(frame, { maxLength: 6 }),
      fc.iterator(fc.integer({ min: 1, max: 9000 })),
      async (sent, cuts) => {
        const [near, middle] = await pair();
        const frames = new PeerFrames(near, { frame: () => {}, closed: () => {} });
        for (const { kind, message } of sent) frames.send(kind, message);
        near.end();
        const chunks: Buffer[] = [];
        for await (const chunk of middle) chunks.push(chunk as Buffer);
        const bytes = Buffer.concat(chunks);
        const [again, far] = await pair();
        const heard = hear(far);
        for (let at = 0; at < bytes.length;) {
          const size = cuts.next().value ?? bytes.length;
          await new Promise((done) => again.write(bytes.subarray(at, at + size), done));
          at += size;
        }
        again.end();
        await heard.closed;
        expect(heard.frames).toEqual(sent.map(({ kind, message }) => [kind, Buffer.from(message).toString('hex')]));
      },
    ),
    { numRuns: 25 },
  );
});

test('closes the connection with an error on an invalid or oversized frame', async () => {
  const wrong = [
    [[0, 0, 0, 1, 99, 0], 'not a frame'],
    [[255, 255, 255, 255, 0], 'a message has 4294967295 bytes'],
  ] as const;
  for (const [bytes, why] of wrong) {
    const [near, far] = await pair();
    const heard = hear(far);
    near.write(Buffer.from(bytes));
    expect(await heard.closed).toContain(why);
  }
});

test('the largest batch fits into a frame, with its envelope', () => {
  expect(MAX_PEER_MESSAGE_BYTES).toBe(MAX_STORED_BATCH_BYTES + 1024 * 1024);
});
