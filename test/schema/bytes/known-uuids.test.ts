import { expect, test } from 'vitest';
import { SeededRandom } from '../../../src/base/random.ts';
import { randomUuid, uuidFromBytes, uuidToBytes } from '../../../src/base/uuid.ts';
import { KnownUuids } from '../../../src/schema/bytes/known-uuids.ts';

test('reads uuids correctly when they collide in the cache', () => {
  const random = new SeededRandom(1);
  const known = new KnownUuids();
  const uuids = Array.from({ length: 3_000 }, () => randomUuid(random));
  const read = uuids.flatMap((uuid) => [known.read(uuidToBytes(uuid), 0), known.read(uuidToBytes(uuid), 0)]);
  expect(read).toEqual(uuids.flatMap((uuid) => [uuid, uuid]));
});

test('encodes more uuids than it keeps, without changing earlier results', () => {
  const random = new SeededRandom(1);
  const known = new KnownUuids();
  const uuids = Array.from({ length: 17_000 }, () => randomUuid(random));
  const encoded = uuids.flatMap((uuid) => [known.bytesOf(uuid), known.bytesOf(uuid)]);
  expect(encoded.map((bytes) => uuidFromBytes(bytes))).toEqual(uuids.flatMap((uuid) => [uuid, uuid]));
});
