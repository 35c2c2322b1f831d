import { expect, test } from 'vitest';
import { Queue } from '../../../src/base/collections/queue.ts';
import { SeededRandom } from '../../../src/base/random.ts';

test('a queue behaves like an array while it grows, shrinks and runs empty', () => {
  const random = new SeededRandom(1);
  const queue = new Queue<number>();
  const array: number[] = [];
  for (let step = 0; step < 20_000; step++) {
    const choice = random.nextInt(10);
    if (choice < (step < 8000 ? 7 : 3)) {
      queue.push(step);
      array.push(step);
    } else if (choice === 9) expect(queue.pop()).toBe(array.pop());
    else expect(queue.shift()).toBe(array.shift());
    expect([queue.size, queue.first, queue.at(2), queue.last]).toEqual([
      array.length,
      array[0],
      array[2],
      array.at(-1),
    ]);
  }
});
