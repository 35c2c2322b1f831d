import { expect, test } from 'vitest';
import { SeededRandom } from '../../../src/base/random.ts';
import { randomUuid } from '../../../src/base/uuid.ts';
import { DeletedNames } from '../../../src/controller/topics/deleted-names.ts';

test('remembers the last thousand names, and forgets much older ones', () => {
  const [names, random] = [new DeletedNames(), new SeededRandom(1, 'ids')];
  const topics = Array.from({ length: 2_001 }, (_, at) => ({ id: randomUuid(random), name: `topic-${at}` }));
  for (const topic of topics) names.note(topic);
  expect(topics.filter(({ id, name }) => names.get(id) === name)).toEqual(topics.slice(1_000));
});
