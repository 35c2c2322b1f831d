/** Says which commands give way to a fencing or an election, if they are too large for one batch. */
import { type Command, isBrokerCommand } from '../schema/commands/commands.ts';

/** The first is a fencing itself. The second uses up what the nodes have prepared, so it cannot be decided twice. */
const NEVER_GIVE_WAY: ReadonlySet<Command['kind']> = new Set<Command['kind']>(['UnregisterBroker', 'RestoreTopic']);

/** Whether a broker or a node sends it. Such a command need not wait for an administrator's second attempt. */
export function isOfNode(command: Command): boolean {
  return isBrokerCommand(command) || command.kind === 'ReportNode';
}

/** Such a command can be decided again after its records were rolled back. */
export function mayGiveWay(command: Command): boolean {
  return !isOfNode(command) && !NEVER_GIVE_WAY.has(command.kind);
}
