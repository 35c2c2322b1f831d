/** `quorate partitions …`: elect leaders, explain who can lead, and move partitions to other brokers. */
import { command, group, named } from '../command.ts';
import { CONSISTENCY } from '../consistency.ts';
import { argument } from '../options.ts';
import { ELECT_COMMAND } from './elect-command.ts';
import { explainPartition } from './explain-commands.ts';
import { REASSIGN_COMMANDS } from './reassign-commands.ts';

export const PARTITIONS_COMMANDS = group(
  ELECT_COMMAND,
  command(
    'explain',
    'show which brokers can lead a partition, and what an election would do',
    [CONSISTENCY, argument('<topic-partition>', 'such as t-0')],
    explainPartition,
  ),
  named('reassign', 'move partitions to other brokers', REASSIGN_COMMANDS),
);
