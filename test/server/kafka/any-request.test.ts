/**
 * Requests of every API with any content, and random bytes, at a real state machine. `QUORATE_FUZZ_RUNS` says how many.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { APIS, type ApiName } from '../../../src/net/kafka/wire/apis.ts';
import { encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import { WireError } from '../../../src/net/kafka/wire/wire-error.ts';
import { SmallCluster } from '../../engine/driver/small-cluster.ts';
import { anyStruct } from '../../net/kafka/wire/any-message.ts';
import { FollowingBroker, TestConnection } from './following-broker.ts';

const RUNS = Number(process.env.QUORATE_FUZZ_RUNS ?? 600);
/** Longer than any request may wait. */
const TIMEOUT_MS = 31_000;

const request = fc.constantFrom(...(Object.keys(APIS) as ApiName[])).chain((api) => {
  const { versions, request: schema } = APIS[api];
  return fc.integer({ min: versions[0], max: versions[1] }).chain((version) =>
    anyStruct(schema, version).map((fields) => ({
      what: `${api} ${version} ${JSON.stringify(fields)}`,
      frame: encodeRequest(api, version, 1, 'fuzz', fields as never),
    })),
  );
});
const cutOrChanged = fc
  .tuple(request, fc.nat(), fc.nat({ max: 255 }), fc.boolean())
  .map(([{ what, frame }, at, byte, cut]) => {
    const bytes = frame.slice(0, cut ? at % frame.length : frame.length);
    if (!cut) bytes[at % bytes.length] = byte;
    return { what: `${cut ? 'cut' : 'changed'} at ${at % frame.length}: ${what}`, frame: bytes };
  });
const noise = fc.uint8Array({ maxLength: 200 }).map((frame) => ({ what: `noise ${frame}`, frame }));

test('any request gets a response or a closed connection, without harming the node or a broker', async () => {
  const cluster = new SmallCluster([1], []);
  const broker = new FollowingBroker(cluster);
  broker.catchUp();
  const requests = await fc.sample(fc.oneof({ weight: 4, arbitrary: request }, cutOrChanged, noise), { numRuns: RUNS });
  const open: { readonly what: string; responses: number }[] = [];
  for (const { what, frame } of requests) {
    const connection = new TestConnection(cluster, 1);
    const asked = { what, responses: 0 };
    try {
      connection.send(frame, () => asked.responses++);
      open.push(asked);
    } catch (thrown) {
      // The listener ends the connection.
      expect(thrown, what).toBeInstanceOf(WireError);
    }
    try {
      cluster.advance(1);
    } catch (thrown) {
      throw new Error(`after ${what}`, { cause: thrown });
    }
  }
  cluster.advance(TIMEOUT_MS);
  expect(open.filter(({ responses }) => responses !== 1).map(({ what }) => what)).toEqual([]);
  const [shown, held] = broker.images();
  expect(shown).toEqual(held);
  expect(broker.client.errors).toEqual([]);
});
