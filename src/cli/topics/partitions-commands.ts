/** `quorate partitions …`: elect leaders, explain who can lead, and move partitions to other brokers. */
import { command, group, named } from '../command.ts';
import { REBALANCE_COMMAND } from '../moves/move-commands.ts';
import { ELECT, elect } from './elect-command.ts';
import { explainPartition, PARTITION } from './explain-commands.ts';
import { REASSIGN_COMMANDS } from './reassign-commands.ts';

export const PARTITIONS_COMMANDS = group(
  command('elect', 'elect new leaders for partitions', ELECT, elect),
  command(
    'explain',
    'show which brokers can lead a partition, and what an election would do',
    PARTITION,
    explainPartition,
  ),
  REBALANCE_COMMAND,
  named('reassign', 'move partitions to other brokers', REASSIGN_COMMANDS),
);
