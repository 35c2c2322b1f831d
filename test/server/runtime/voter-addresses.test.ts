import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { VoterAddresses } from '../../../src/server/runtime/voter-addresses.ts';

const VOTERS = ['10.0.0.1', 'two.example', 'gone.example'].map((host, at) => ({
  id: at + 1,
  endpoints: [{ name: 'QUORATE', host, port: 9093 }],
}));

test('knows a voter by its address, or by the addresses of its name once that is resolved', async () => {
  const problems: unknown[] = [];
  const resolve = async (name: string): Promise<readonly string[]> => {
    if (name !== 'two.example') throw new Error('ENOTFOUND');
    return ['10.0.0.2'];
  };
  const { identify } = new VoterAddresses(
    () => VOTERS,
    (_level, _event, { peer }) => void problems.push(peer),
    resolve,
  );
  expect([identify(1, '10.0.0.1'), identify(1, '10.0.0.9'), identify(9, '10.0.0.1')]).toEqual([
    'voter at its address',
    'voter elsewhere',
    'no voter',
  ]);
  for (const id of [2, 3]) {
    expect(identify(id, '10.0.0.2')).toBe('voter elsewhere');
    await nextTurn();
  }
  expect([identify(2, '10.0.0.2'), identify(3, '10.0.0.2')]).toEqual(['voter at its address', 'voter elsewhere']);
  expect(problems).toEqual(['gone.example']);
});
