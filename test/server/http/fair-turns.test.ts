import { expect, test } from 'vitest';
import { type Claim, FairTurns } from '../../../src/server/http/fair-turns.ts';

const OPEN = { destroyed: false };
const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

function turnsWith(maxPerOwner: number, max: number) {
  const turns = new FairTurns({ maxPerOwner, max });
  const ends = new Map<string, () => void>();
  /** The first letter of a name is its owner. */
  const take = (name: string, claim: Partial<Claim> = {}): Promise<unknown> =>
    turns.take({ owner: name.charAt(0), socket: OPEN, ...claim }).then((end) => ends.set(name, end));
  const end = async (name: string): Promise<void> => {
    await settled();
    ends.get(name)?.();
    await settled();
  };
  return { take, end, begun: () => [...ends.keys()] };
}

test('lets others pass an owner that is at its limit', async () => {
  const { take, end, begun } = turnsWith(2, 10);
  for (const name of ['a1', 'a2', 'a3', 'b1']) void take(name);
  await end('b1');
  expect(begun()).toEqual(['a1', 'a2', 'b1']);
  await end('a1');
  expect(begun().at(-1)).toBe('a3');
});

test('gives a free turn to the owner that has the fewest, and then to the lowest rank', async () => {
  const { take, end, begun } = turnsWith(5, 2);
  for (const name of ['a1', 'a2', 'a3']) void take(name);
  void take('b1', { rank: 2 });
  void take('b2', { rank: 1 });
  await end('a1');
  expect(begun()).toEqual(['a1', 'a2', 'b2']);
});

test('passes over a client that has left', async () => {
  const { take, end, begun } = turnsWith(1, 1);
  const socket = { destroyed: false };
  void take('a1');
  const left = expect(take('a2', { socket })).rejects.toThrow('the client has left');
  void take('a3');
  socket.destroyed = true;
  await end('a1');
  await left;
  expect(begun()).toEqual(['a1', 'a3']);
});
