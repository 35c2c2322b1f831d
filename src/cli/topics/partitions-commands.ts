/** `quorate partitions …`: elect leaders, explain who can lead, give up lost partitions, and move partitions. */
import { command, group, named } from '../command.ts';
import { REBALANCE_COMMAND } from '../moves/move-commands.ts';
import { ELECT, elect } from './elect-command.ts';
import { explainPartition, PARTITION } from './explain-commands.ts';
import { GIVE_UP_COMMAND } from './give-up-command.ts';
import { REASSIGN_COMMANDS } from './reassign-commands.ts';

export const PARTITIONS_COMMANDS = group(
  command('elect', 'elect new leaders for partitions', ELECT, elect),
  command(
    'explain',
    'show which brokers can lead a partition, and what an election would do',
    PARTITION,
    explainPartition,
  ),
  GIVE_UP_COMMAND,
  REBALANCE_COMMAND,
  named('reassign', 'move partitions to other brokers', REASSIGN_COMMANDS),
);
