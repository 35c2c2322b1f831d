import { option } from '../options.ts';

export const ALLOW_OLDER = option(
  '--allow-older',
  "continue although this node's broker has newer metadata; it may lose the partitions that only it knows",
);
