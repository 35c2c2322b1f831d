/** Runs before each quick test file, in a process that has run others. */
import { reuseKeys } from '../net/tls/test-keys.ts';
import { clearOwnTimers } from './own-timers.ts';

// A timer of an earlier file would fire during this one. It may then start itself again on a fake clock, without end.
clearOwnTimers();
reuseKeys();
