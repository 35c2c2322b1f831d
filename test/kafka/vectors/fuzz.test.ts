/**
 * Reads Kafka's messages after changing, removing, adding and moving bytes. `KAFKA_FUZZ=2000000 npx vitest run
 * --project unit test/kafka/vectors/fuzz` runs longer; `KAFKA_FUZZ_SEED` chooses other bytes, and a failure names the
 * seed of its run.
 */
import { expect, it } from 'vitest';
import { type Random, SeededRandom } from '../../../src/base/random.ts';
import { readBatches } from '../../../src/net/kafka/log/read-batches.ts';
import type { ApiName } from '../../../src/net/kafka/wire/apis.ts';
import { decodeRequest, decodeResponse } from '../../../src/net/kafka/wire/frames.ts';
import { decodePrincipal } from '../../../src/net/kafka/wire/principal.ts';
import { WireReader } from '../../../src/net/kafka/wire/reader.ts';
import { readRecord } from '../../../src/net/kafka/wire/records.ts';
import { naming, WireError } from '../../../src/net/kafka/wire/wire-error.ts';
import { VECTORS, type Vector } from './read-vectors.ts';

const RUNS = Number(process.env.KAFKA_FUZZ ?? 5000);
const SEED = Number(process.env.KAFKA_FUZZ_SEED ?? 1);

/** Wrong lengths, as varints and as numbers of 16 and 32 bits. */
const LENGTHS = [
  [0xff, 0xff, 0xff, 0xff, 0x0f],
  [0x80, 0x80, 0x80, 0x80, 0x08],
  [0x7f, 0xff, 0xff, 0xff],
  [0x80, 0x00, 0x00, 0x00],
  [0xff, 0xff, 0xff, 0xff],
  [0x7f, 0xff],
  [0x00],
];

it(`each of ${RUNS} corrupted messages gives a typed error or no more elements than bytes`, () => {
  const outcomes = { read: 0, refused: 0 };
  for (let run = 0; run < RUNS; run++) {
    const random = new SeededRandom(SEED, run);
    const vector = VECTORS[random.nextInt(VECTORS.length)] as Vector;
    const bytes = changed(vector.bytes, random);
    const where = `seed ${SEED}, run ${run}: ${vector.kind} ${vector.name} ${vector.version}`;
    try {
      expect(elementsIn(decoded(vector, bytes)), where).toBeLessThanOrEqual(bytes.length);
      outcomes.read++;
    } catch (thrown) {
      if (!(thrown instanceof WireError)) throw new Error(where, { cause: thrown });
      if (thrown.code === 'MALFORMED_MESSAGE') expect(thrown.message, where).toMatch(/\(byte \d+ of \d+\)$/);
      outcomes.refused++;
    }
  }
  expect(outcomes.read).toBeGreaterThan(RUNS / 50);
  expect(outcomes.refused).toBeGreaterThan(RUNS / 50);
});

function decoded({ kind, name, version }: Vector, bytes: Uint8Array): unknown {
  switch (kind) {
    case 'request':
      return decodeRequest(bytes).body;
    case 'response':
      return decodeResponse(name as ApiName, version, bytes).body;
    case 'principal':
      return decodePrincipal(bytes);
    case 'batch':
      return readBatches(bytes);
    default:
      return naming('a record', null, () => readRecord(new WireReader(bytes)));
  }
}

function changed(original: Uint8Array, random: Random): Uint8Array {
  let bytes: Uint8Array = original.slice();
  for (let changes = 1 + random.nextInt(3); changes > 0; changes--) {
    const at = random.nextInt(bytes.length + 1);
    const length = 1 + random.nextInt(8);
    const choice = random.nextInt(6);
    if (choice === 0) bytes = bytes.slice(0, at);
    else if (choice === 1) bytes = joined(bytes.subarray(0, at), bytes.subarray(at + length));
    else if (choice === 2) bytes = joined(bytes.subarray(0, at), random.bytes(length), bytes.subarray(at));
    else if (choice === 3) bytes = joined(bytes.subarray(0, at), bytes.subarray(random.nextInt(at + 1)));
    else if (choice === 4) bytes.set([random.nextInt(256)].slice(0, bytes.length - at), at);
    else bytes.set((LENGTHS[random.nextInt(LENGTHS.length)] ?? []).slice(0, bytes.length - at), at);
  }
  return bytes;
}

function joined(...parts: readonly Uint8Array[]): Uint8Array {
  return new Uint8Array(Buffer.concat(parts));
}

/** The number of elements in all arrays. */
function elementsIn(value: unknown): number {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return 0;
  const inner = Object.values(value).reduce((sum: number, member) => sum + elementsIn(member), 0);
  return inner + (Array.isArray(value) ? value.length : 0);
}
