/** The symptoms of sick brokers, in words. */
import type { Symptom } from './commands/sickness.ts';

/** Each is part of a sentence about the broker. */
export const SYMPTOM_TEXTS: Readonly<Record<Symptom, string>> = {
  DISK_HUNG: 'its disk hangs',
  DISK_SLOW: 'its disk is very slow',
  FROZEN: 'its process does not respond',
  LOST: 'nothing comes from it',
  UNREACHABLE: 'other nodes cannot reach it',
  LINK_BROKEN: 'its link to another node is broken',
  LINK_SLOW: 'its link is very slow',
  FOLLOWERS_LOST: 'its followers do not copy from it',
  METADATA_STALLED: 'it has stopped fetching the metadata',
};
