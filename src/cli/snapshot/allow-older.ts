import { option } from '../options.ts';

export const ALLOW_OLDER = option(
  '--allow-older',
  "continue even if this node's broker has newer metadata; " +
    'the broker may then lose the partitions that are missing from the older metadata',
);
