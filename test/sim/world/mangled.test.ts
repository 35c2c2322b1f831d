import { expect, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import { decodeRaftResponse, encodeRaftResponse } from '../../../src/net/peer/raft-messages.ts';
import type { FetchContent, RaftResponse } from '../../../src/raft/messages.ts';
import { fetchResponse } from '../../fixtures/raft-messages.ts';
import { sealed } from '../../fixtures/stored.ts';
import { mangled } from './mangled.ts';

const PAYLOAD = 600;

const BATCH = sealed({ epoch: 3, appendTimeMs: 1, payload: new Uint8Array(PAYLOAD).fill(7) });

function response(content: FetchContent): RaftResponse {
  return fetchResponse({ epoch: epoch(3), content });
}

/** An answer that consists mostly of records. */
function responseWith(): Uint8Array {
  const content: FetchContent = { kind: 'records', fetchOffset: offset(0), endOffset: offset(1), maxBytes: 1000 };
  return encodeRaftResponse(response(content), [BATCH]);
}

test('the codec detects any flipped bit in the records', () => {
  const sent = responseWith();
  expect(decodeRaftResponse(sent).kind).toBe('Fetch');
  for (let bit = (sent.length - PAYLOAD) * 8; bit < sent.length * 8; bit += 101) {
    const place = (bit + 0.5) / (sent.length * 8);
    expect(mangled(sent, { how: 'flip', place }, decodeRaftResponse)).toBe('codec');
  }
});

test('reports a decoder that accepts corrupt records', () => {
  const sent = responseWith();
  const blind = (bytes: Uint8Array): RaftResponse => {
    const batch = { baseOffset: offset(0), endOffset: offset(1), epoch: epoch(3), control: null, bytes };
    return response({ kind: 'batches', batches: [batch] });
  };
  expect(() => mangled(sent, { how: 'flip', place: 0.9 }, blind)).toThrow('taken for good');
});
