import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  decodeRaftRequest,
  decodeRaftResponse,
  encodeRaftRequest,
  encodeRaftResponse,
} from '../../../src/net/peer/raft-messages.ts';
import { aRaftRequest, aRaftResponse } from '../../net/peer/arbitraries.ts';
import { withoutNewFields, withUnknownFields } from './former-release.ts';

test('skips the fields of a later release in any message, inside and outside its body', async () => {
  await fc.assert(
    fc.property(aRaftRequest, aRaftResponse, (request, response) => {
      const asked = encodeRaftRequest(request);
      expect(withUnknownFields(asked).length).toBeGreaterThan(asked.length + 40);
      expect(decodeRaftRequest(withUnknownFields(asked))).toEqual(request);
      const responded = encodeRaftResponse(response);
      expect(decodeRaftResponse(withUnknownFields(responded))).toEqual(decodeRaftResponse(responded));
    }),
  );
});

test('an older release sends no incarnation id, join flag or state hashes', async () => {
  await fc.assert(
    fc.property(aRaftRequest, (request) => {
      const reported = withoutNewFields(request);
      expect(reported).toMatchObject({ kind: request.kind, incarnationId: null, epoch: request.epoch });
      if (reported.kind === 'Fetch') expect(reported).toMatchObject({ joins: false, stateHashes: [] });
      expect(decodeRaftRequest(encodeRaftRequest(reported))).toEqual(reported);
    }),
  );
});
