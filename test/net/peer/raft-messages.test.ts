import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { QuorateError } from '../../../src/base/error.ts';
import { epoch, offset } from '../../../src/base/ids.ts';
import { uuidToBytes, ZERO_UUID } from '../../../src/base/uuid.ts';
import {
  decodeRaftRequest,
  decodeRaftResponse,
  decodeRequestFrame,
  decodeResponseFrame,
  encodeRaftRequest,
  encodeRaftResponse,
  encodeRequestFrame,
  encodeResponseFrame,
  raftStreamOf,
} from '../../../src/net/peer/raft-messages.ts';
import type { RaftResponse } from '../../../src/raft/messages.ts';
import { fetchResponse } from '../../fixtures/raft-messages.ts';
import { sent } from '../../schema/proto.ts';
import { aRaftRequest, aRaftResponse, someBatches } from './arbitraries.ts';

const number = fc.nat(2 ** 32 - 1);

test('any request round-trips', async () => {
  await fc.assert(
    fc.property(aRaftRequest, (request) => {
      expect(decodeRaftRequest(encodeRaftRequest(request))).toEqual(request);
    }),
  );
});

test('any response round-trips', async () => {
  await fc.assert(
    fc.property(aRaftResponse, (response) => {
      expect(plain(decodeRaftResponse(encodeRaftResponse(response)))).toEqual(plain(response));
    }),
  );
});

test('a frame keeps its correlation id and message on the stream for its kind', async () => {
  await fc.assert(
    fc.property(aRaftRequest, aRaftResponse, number, (request, response, correlationId) => {
      const requestFrame = encodeRequestFrame(correlationId, request);
      expect(decodeRequestFrame(raftStreamOf(request.kind), requestFrame)).toEqual({
        correlationId,
        message: request,
      });
      const frame = decodeResponseFrame(encodeResponseFrame(correlationId, response, []));
      expect(frame.correlationId).toBe(correlationId);
      expect(plain(must(frame.message, 'a message'))).toEqual(plain(response));
    }),
  );
});

test.each([
  ['too many state hashes', { stateHashes: Array.from({ length: 65 }, () => ({ hash: 'h' })) }],
  ['a state hash that is too long', { stateHashes: [{ hash: 'h'.repeat(65) }] }],
  ['too many endpoints', { endpoints: Array.from({ length: 17 }, () => ({ name: 'A', host: 'h', port: 1 })) }],
  ['a host name that is too long', { endpoints: [{ name: 'A', host: 'h'.repeat(256), port: 1 }] }],
  ['a listener name that is too long', { endpoints: [{ name: 'A'.repeat(256), host: 'h', port: 1 }] }],
])('rejects a request with %s', (_what, fetch) => {
  const head = { clusterId: 'c', replicaId: 1, directoryId: uuidToBytes(ZERO_UUID) };
  const bytes = sent('RaftRequest', { ...head, fetch: { maxBytes: 1, ...fetch } });
  expect(() => decodeRaftRequest(bytes)).toThrow(expect.objectContaining({ code: 'INVALID_REQUEST' }));
});

test('rejects a request whose cluster id is too long', () => {
  const head = { clusterId: 'c'.repeat(1001), replicaId: 1, directoryId: uuidToBytes(ZERO_UUID) };
  const bytes = sent('RaftRequest', { ...head, readOffset: {} });
  expect(() => decodeRaftRequest(bytes)).toThrow(expect.objectContaining({ code: 'INVALID_REQUEST' }));
});

test('rejects a request on the wrong stream', async () => {
  await fc.assert(
    fc.property(aRaftRequest, (request) => {
      const other = raftStreamOf(request.kind) === 'fetch' ? 'epoch' : 'fetch';
      expect(() => decodeRequestFrame(other, encodeRequestFrame(1, request))).toThrow(/does not belong on the/);
    }),
  );
});

test('decodes the records of a fetch response as verified batches in order', () => {
  const batches = someBatches(3, 7);
  const bytes = encodeRaftResponse(
    responseWith({ kind: 'records', fetchOffset: offset(7), endOffset: offset(10), maxBytes: 1000 }),
    batches.map((batch) => batch.bytes),
  );
  const decoded = decodeRaftResponse(bytes);
  expect(plain(decoded)).toEqual(plain(responseWith({ kind: 'batches', batches })));
});

test('a small batch does not keep a large receive buffer alive', () => {
  const bytes = encodeRaftResponse(responseWith({ kind: 'batches', batches: someBatches(1) }));
  const buffer = new Uint8Array(100_000);
  buffer.set(bytes, 500);
  const decoded = decodeRaftResponse(buffer.subarray(500, 500 + bytes.length));
  const content = decoded.kind === 'Fetch' ? decoded.content : null;
  expect(content?.kind === 'batches' ? content.batches[0]?.bytes.buffer.byteLength : 0).toBeLessThan(1000);
});

test('rejects a fetch response whose batch has a flipped bit', () => {
  const [batch] = someBatches(1);
  const flipped = new Uint8Array(batch?.bytes ?? []);
  flipped[flipped.length - 1] = (flipped[flipped.length - 1] ?? 0) ^ 1;
  const records = { kind: 'records', fetchOffset: offset(0), endOffset: offset(1), maxBytes: 1000 } as const;
  const bytes = encodeRaftResponse(responseWith(records), [flipped]);
  expect(() => decodeRaftResponse(bytes)).toThrow(expect.objectContaining({ code: 'MALFORMED_MESSAGE' }));
});

test('random bytes decode to a message or a typed error', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 60 }), (bytes) => {
      for (const read of [decodeRaftRequest, decodeRaftResponse]) typedErrorOrValue(() => read(bytes));
    }),
    { numRuns: 500 },
  );
});

test('an altered or truncated message decodes to a message or a typed error', async () => {
  await fc.assert(
    fc.property(aRaftRequest, fc.nat(), fc.nat(255), fc.boolean(), (request, at, byte, cut) => {
      const bytes = new Uint8Array(encodeRaftRequest(request));
      if (cut) typedErrorOrValue(() => decodeRaftRequest(bytes.subarray(0, at % bytes.length)));
      bytes[at % bytes.length] = byte;
      typedErrorOrValue(() => decodeRaftRequest(bytes));
    }),
    { numRuns: 500 },
  );
});

test.each([
  ['no body', { replicaId: 1, directoryId: uuidToBytes(ZERO_UUID) }, /no body/],
  ['a directory id of 15 bytes', { directoryId: new Uint8Array(15), fetch: {} }, /directory id must have 16 bytes/],
  ['no directory id', { fetch: {} }, /directory id is missing/],
  ['a negative replica id', { replicaId: -1, fetch: {} }, /must not be negative/],
  ['a vote that names no voter', { directoryId: uuidToBytes(ZERO_UUID), vote: {} }, /voter is missing/],
])('rejects a request with %s and names the fault', (_case, fields, problem) => {
  const bytes = sent('RaftRequest', fields);
  expect(() => decodeRaftRequest(bytes)).toThrow(expect.objectContaining({ code: 'INVALID_REQUEST' }));
  expect(() => decodeRaftRequest(bytes)).toThrow(problem);
});

function responseWith(content: Extract<RaftResponse, { kind: 'Fetch' }>['content']): RaftResponse {
  return fetchResponse({ epoch: epoch(3), highWatermark: offset(9), content });
}

/** Bytes as plain arrays: a Buffer and a Uint8Array of the same bytes are the same here. */
function plain(response: RaftResponse): unknown {
  if (response.kind !== 'Fetch' || response.content.kind !== 'batches') return response;
  const batches = response.content.batches.map((batch) => ({ ...batch, bytes: [...batch.bytes] }));
  return { ...response, content: { kind: 'batches', batches } };
}

function typedErrorOrValue(read: () => unknown): void {
  try {
    read();
  } catch (error) {
    expect(error).toBeInstanceOf(QuorateError);
  }
}
