import { expect, test } from 'vitest';
import type { Uuid } from '../../../src/base/uuid.ts';
import { DIRECTORY_LOST } from '../../../src/metadata/partitions/directory-table.ts';
import { whyOffline } from '../../../src/metadata/partitions/replica-availability.ts';

const ONLINE = 'b25saW5lLWRpcmVjdG9yeQ' as Uuid;
const FAILED = 'ZmFpbGVkLWRpcmVjdG9yeQ' as Uuid;
const ACTIVE = { fenced: false, inControlledShutdown: false, logDirs: [ONLINE] };

test.each([
  ['an unknown broker', undefined, ONLINE, 'unregistered'],
  ['a fenced broker', { ...ACTIVE, fenced: true }, ONLINE, 'fenced'],
  ['a broker that is shutting down', { ...ACTIVE, inControlledShutdown: true }, ONLINE, 'shutting-down'],
  ['a broker that has shut down', { ...ACTIVE, fenced: true, inControlledShutdown: true }, ONLINE, 'fenced'],
  ['a failed disk', ACTIVE, FAILED, 'failed-directory'],
  ['a disk that the broker has reported as lost', ACTIVE, DIRECTORY_LOST, 'failed-directory'],
  ['a failed disk of a fenced broker', { ...ACTIVE, fenced: true }, FAILED, 'fenced'],
])('a replica on %s is offline', (_, broker, directory, reason) => {
  expect(whyOffline(broker, directory)).toBe(reason);
});

test('a replica on an active broker may lead, also before it has a directory', () => {
  expect([whyOffline(ACTIVE, ONLINE), whyOffline(ACTIVE)]).toEqual([null, null]);
});
