import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isOfNodeProgram } from '../../../src/server/admission/node-program.ts';
import { versionsRequest } from './clients.ts';

test.each(['quorate', 'quorate-relay', 'raft-client-12', '101', null])('knows the client id %s of a node', (id) => {
  expect(isOfNodeProgram(versionsRequest(id))).toBe(true);
});

test.each(['', 'adminclient-1', 'quorates', `${'1'.repeat(60)}x`])("takes the client id '%s' for a client's", (id) => {
  expect(isOfNodeProgram(versionsRequest(id))).toBe(false);
});

test("knows Quorate's own protocols, but not HTTP/1", () => {
  const starts = ['QPR1', 'QPC1', 'PRI * HTTP/2.0', 'GET / HTTP/1.1\r\n'];
  expect(starts.map((text) => isOfNodeProgram(Buffer.from(text)))).toEqual([true, true, true, false]);
});

test('takes a request that ends within its client id for that of a client', async () => {
  const request = versionsRequest('101');
  await fc.assert(fc.property(fc.nat(16), (length) => !isOfNodeProgram(request.subarray(0, length))));
});
