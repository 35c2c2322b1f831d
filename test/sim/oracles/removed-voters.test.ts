/** The law on removed voters: the smallest history that breaks it, and a valid one. */
import { test } from 'vitest';
import { ONE_UUID } from '../../../src/base/uuid.ts';
import { breaks } from './fixture.ts';
import { RemovedVoters } from './voter-laws.ts';

const voter = { id: 3, directoryId: ONE_UUID, endpoints: [], kraftVersion: { min: 0, max: 1 } };

for (const isAdded of [false, true])
  test(`R24: who was removed votes again: ${isAdded ? 'somebody has added it: silent' : 'fires'}`, () => {
    let voters = [1, 2, 3];
    const oracle = new RemovedVoters({ committed: () => voters });
    const becomes = (next: number[]): void => {
      voters = next;
      oracle.afterEvent();
    };
    becomes([1, 2]);
    becomes([1, 2, 4]);
    if (isAdded) oracle.changeAsked({ kind: 'add', voter });
    if (isAdded) becomes([1, 2, 3, 4]);
    else breaks('R24', () => becomes([1, 2, 3, 4]));
  });
