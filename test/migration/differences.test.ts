import { expect, test } from 'vitest';
import { differencesAround } from '../../src/migration/differences.ts';

test.each([true, false])('adopt names kept topics and early fencing on a node with a broker: %s', (hasBroker) => {
  const listed = differencesAround({ hasBroker, hasAuthorizer: false, hasPlugins: false, writesLogFiles: true });
  expect(listed).toContainEqual(expect.stringMatching(/deleted topic stay on the disks .*six hours.*topics purge/));
  expect(listed).toContainEqual(expect.stringMatching(/fenced before its session ends.*quorate.timers.fastFencing/));
});
