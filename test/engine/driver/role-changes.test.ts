import { expect, test } from 'vitest';
import type { Epoch } from '../../../src/base/ids.ts';
import { RoleChangeWatch } from '../../../src/engine/driver/role-changes.ts';
import type { RoleChange } from '../../../src/schema/descriptions.ts';

type Change = Pick<RoleChange, 'from' | 'to' | 'epoch' | 'reason'>;
const CAMPAIGNS: Change = { from: 'unattached', to: 'prospective', epoch: 3 as Epoch, reason: 'no leader' };
const LOSES: Change = { from: 'prospective', to: 'unattached', epoch: 3 as Epoch, reason: 'refused' };

test('treats a role change as new only once while the same cycle repeats', () => {
  const watch = new RoleChangeWatch();
  expect([CAMPAIGNS, LOSES, CAMPAIGNS, LOSES, CAMPAIGNS].map((change) => watch.noteIfNew(change))).toEqual([
    true,
    true,
    false,
    false,
    false,
  ]);
});

test('treats a role change with another reason or role as new', () => {
  const watch = new RoleChangeWatch();
  watch.noteIfNew(LOSES);
  expect(watch.noteIfNew({ ...LOSES, reason: 'no answers in time' })).toBe(true);
  expect(watch.noteIfNew({ ...LOSES, to: 'follower' })).toBe(true);
  expect(watch.noteIfNew({ ...LOSES, from: 'candidate' })).toBe(true);
});

test('treats every role change as new in a new epoch', () => {
  const watch = new RoleChangeWatch();
  watch.noteIfNew(CAMPAIGNS);
  expect(watch.noteIfNew({ ...CAMPAIGNS, epoch: 4 as Epoch })).toBe(true);
  expect(watch.noteIfNew({ ...CAMPAIGNS, epoch: 4 as Epoch })).toBe(false);
});
