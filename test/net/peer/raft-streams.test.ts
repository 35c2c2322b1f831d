import { EventEmitter } from 'node:events';
import { expect, test } from 'vitest';
import { resolveGrpcLimits } from '../../../src/net/channel/options.ts';
import { encodeRequestFrame } from '../../../src/net/peer/raft-messages.ts';
import { RaftStreams, raftStreamLimiters } from '../../../src/net/peer/raft-streams.ts';
import { FakeInbox, FETCH } from '../../server/grpc/fake-service.ts';

test('logs a refused stream once for each host and kind of error', () => {
  const lines: unknown[] = [];
  const streams = new RaftStreams((_level, event, fields) => lines.push({ event, ...fields }));
  streams.attach(new FakeInbox());
  const bounds = raftStreamLimiters(resolveGrpcLimits({ maxRaftRequestsPerStream: 1 }));
  let refused = 0;
  const send = (peer: string, ...frames: readonly Uint8Array[]): void => {
    const call = Object.assign(new EventEmitter(), {
      sendMetadata: () => {},
      write: () => {},
      end: () => {},
      getPeer: () => peer,
    });
    call.on('error', () => refused++);
    streams.serve('fetch', call, bounds);
    for (const frame of frames) call.emit('data', Buffer.from(frame));
  };
  const fetch = encodeRequestFrame(1, FETCH);
  for (let port = 1; port <= 20; port++) {
    send(`a:${port}`, Buffer.of(0xff));
    send(`a:${port}`, fetch, fetch);
    send(`b:${port}`, Buffer.of(0xff));
  }
  expect(refused).toBe(60);
  const event = 'raft-stream-refused';
  expect(lines).toMatchObject([
    { event, peer: 'a:1', code: 'MALFORMED_MESSAGE' },
    { event, peer: 'a:1', code: 'OVERLOADED' },
    { event, peer: 'b:1', code: 'MALFORMED_MESSAGE' },
  ]);
  expect(JSON.stringify(lines)).not.toContain('message message');
});

test('admits a controller although another host has taken all streams', () => {
  const streams = new RaftStreams(() => {});
  streams.attach(new FakeInbox());
  const bounds = raftStreamLimiters(resolveGrpcLimits({ maxRaftStreams: 3 }));
  const ended: string[] = [];
  for (const peer of ['a:1', 'a:2', 'a:3', 'a:4', 'b:1']) {
    const methods = { sendMetadata: () => {}, write: () => {}, end: () => {}, getPeer: () => peer };
    const call = Object.assign(new EventEmitter(), methods).on('error', () => ended.push(peer));
    streams.serve('fetch', call, bounds);
  }
  expect(ended).toEqual(['a:4', 'a:1']);
});
