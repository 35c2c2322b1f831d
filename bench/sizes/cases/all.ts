/** All cases, in the order in which they run. It needs few untimed steps between them. */
import type { Case } from '../case.ts';
import { ACLS } from './acls.ts';
import { BROKERS } from './brokers.ts';
import { CLUSTER } from './cluster.ts';
import { CONFIGS } from './configs.ts';
import { FILES } from './files.ts';
import { MOVES } from './moves.ts';
import { TOPIC_CHANGES } from './topic-changes.ts';
import { TOPIC_READS } from './topic-reads.ts';
import { USERS } from './users.ts';

export const CASES: readonly Case[] = [
  ...TOPIC_READS,
  ...CLUSTER,
  ...FILES,
  ...CONFIGS,
  ...ACLS,
  ...USERS,
  ...BROKERS,
  ...MOVES,
  ...TOPIC_CHANGES,
];
